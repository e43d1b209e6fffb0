// SPDX-License-Identifier: Apache-2.0
// Goal: compaction removes superseded records and never loses the newest record of a key, whatever
// happens meanwhile. Method: logs with few keys in small segments, compared with a map of the
// newest values; a disk that fails at each operation of a compaction, with and without loss of the
// page cache.
#include "broker/log/compaction.h"

#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/broker/log/compacted_log.h"

namespace faultline::log {
namespace {

TEST(Compaction, keeps_the_newest_record_of_each_key) {
  CompactedLog story;
  story.fill(200);
  const Contents before = story.read();
  const Offset end = story.log->log_end_offset();
  const auto failures = story.compact();
  ASSERT_TRUE(failures && failures->has_value());
  EXPECT_TRUE((*failures)->empty());

  const Contents after = story.read();
  EXPECT_EQ(after.newest, before.newest);
  EXPECT_LT(after.offsets.size(), before.offsets.size() / 3);
  EXPECT_TRUE(std::ranges::is_sorted(after.offsets));
  EXPECT_EQ(story.log->log_end_offset(), end);

  const auto told = story.storage.probe.all<history::LogCompacted>();
  ASSERT_FALSE(told.empty());
  EXPECT_EQ(told.front().start_offset, 0);
}

// Seed 12270038 of compaction-under-fire: a power loss took the end of one segment and left the
// next, and recovery took the hole for the work of the cleaner.
TEST(Compaction, changes_nothing_during_a_pause) {
  CompactedLog table;
  table.fill(100);
  const auto batches = [&] { return read_all(table.storage, *table.log); };
  const auto before = batches();
  const DirtyRange range = *table.storage.run(table.log->find_dirty_range(0));
  ASSERT_TRUE(table.storage.run(table.log->pause_compaction()));
  ASSERT_TRUE(table.compact());
  EXPECT_EQ(*table.storage.run(table.log->compact(range, kKeysMax)), range.from) << "begun before";
  EXPECT_EQ(batches(), before);
  table.log->resume_compaction();
  ASSERT_TRUE(table.compact());
  EXPECT_LT(batches().size(), before.size());
}

TEST(Compaction, passes_a_batch_with_more_keys_than_its_table_holds) {
  CompactedLog table;
  table.append({{"a", "1"}, {"b", "1"}, {"c", "1"}});
  table.fill(100);
  const DirtyRange range = *table.storage.run(table.log->find_dirty_range(0));
  EXPECT_EQ(*table.storage.run(table.log->compact(range, 2)), 3);
}

TEST(Compaction, a_segment_is_durable_before_the_next_one_begins) {
  CompactedLog story;
  story.fill(200);
  Offset flushed = 0;
  int segments = 0;
  for (const auto& event : story.storage.probe.events) {
    if (event.kind == history::LogFlushed::kType.id)
      flushed = decode_event<history::LogFlushed>(event.payload.view())->end_offset;
    if (event.kind != history::LogFile::kType.id) continue;
    EXPECT_EQ(flushed, decode_event<history::LogFile>(event.payload.view())->base_offset);
    ++segments;
  }
  EXPECT_GT(segments, 5);
}

TEST(Compaction, leaves_the_newest_segment_and_comes_again_when_enough_is_new) {
  CompactedLog story;
  story.fill(200);
  ASSERT_TRUE(story.compact()->has_value());
  const Contents once = story.read();
  ASSERT_TRUE(story.compact()->has_value());
  EXPECT_EQ(story.read().offsets, once.offsets);  // there is nothing dirty
  const size_t segments = story.log->segment_count();
  story.fill(200, 2);
  const Table newest = story.read().newest;
  ASSERT_TRUE(story.compact()->has_value());
  EXPECT_EQ(story.read().newest, newest);
  EXPECT_LT(story.read().offsets.size(), 60u);
  EXPECT_LT(story.log->segment_count(), 2 * segments);  // small segments were merged
}

TEST(Compaction, begins_again_with_a_topic_that_was_deleted_in_the_middle_of_it) {
  CompactedLog story;
  story.fill(200);
  const auto compacted = story.compact_and_make_again();
  ASSERT_TRUE(compacted && *compacted);
  EXPECT_TRUE((*compacted)->empty()) << "deleting a topic is not a failure";
  story.fill(200);
  const size_t before = story.read().offsets.size();
  ASSERT_TRUE(story.compact()->has_value());
  EXPECT_LT(story.read().offsets.size(), before / 3);
}

// A replica that returns with records of the previous epoch must learn where to truncate.
TEST(Compaction, leaves_the_beginning_of_an_epoch_known_after_a_kill) {
  CompactedLog story;
  const auto put = [&story](const char* key, LeaderEpoch epoch) {
    story.append(client_append(keyed_batch({{key, "value"}}), epoch));
  };
  for (const char* key : {"a", "b", "c", "d"}) put(key, 1);
  for (int i = 0; i < 3; ++i) put("x", 2);  // none of these records remains
  for (int i = 0; i < 30; ++i) put("x", 3);
  const auto epochs = story.log->leader_epochs();
  ASSERT_TRUE(story.compact()->has_value());
  EXPECT_LT(story.read().offsets.size(), 20u);
  story.flush();
  story.stop();
  story.storage.disk.restart();
  story.start();
  EXPECT_EQ(story.log->leader_epochs(), epochs);
}

TEST(Compaction, survives_a_restart) {
  CompactedLog story;
  story.fill(200);
  ASSERT_TRUE(story.compact()->has_value());
  story.flush();
  const Contents before = story.read();
  story.stop();
  story.storage.disk.lose_power(1);
  story.start();
  EXPECT_EQ(story.read().offsets, before.offsets);
  EXPECT_EQ(story.read().newest, before.newest);
  EXPECT_TRUE(story.storage.disk.exists("data/cleaner-offset-checkpoint"));
}

TEST(Compaction, leaves_a_log_that_is_whole_under_another_policy) {
  CompactedLog story;
  story.fill(200);
  ASSERT_TRUE(story.compact()->has_value());
  const Contents before = story.read();
  story.stop();
  // The process was killed before it could write the cleaner checkpoint.
  story.storage.disk.restart();
  story.storage.disk.erase("data/cleaner-offset-checkpoint");
  story.start(false);
  EXPECT_EQ(story.read().offsets, before.offsets);
}

TEST(Compaction, may_die_at_any_operation) {
  constexpr uint64_t kPowerLosses = 8;  // each one keeps different names and bytes
  for (uint64_t power_loss = 0; power_loss <= kPowerLosses; ++power_loss) {
    bool was_whole = false;
    for (uint64_t dies_at = 1; !was_whole; ++dies_at) {
      ASSERT_LT(dies_at, 1000u);
      CompactedLog story;
      story.fill(60);
      story.flush();
      const Contents before = story.read();
      const Offset end = story.log->log_end_offset();
      story.storage.disk.die_at(story.storage.disk.op_count() + dies_at, dies_at);
      was_whole = story.compact().has_value();
      story.stop();
      if (power_loss > 0)
        story.storage.disk.lose_power(dies_at * kPowerLosses + power_loss, power_loss % 2 == 0);
      else
        story.storage.disk.restart();
      story.start();
      SCOPED_TRACE(fmt::format("operation {}, power loss {}", dies_at, power_loss));
      const Contents after = story.read();
      ASSERT_EQ(after.newest, before.newest);
      ASSERT_EQ(story.log->log_end_offset(), end);
      ASSERT_TRUE(std::ranges::is_sorted(after.offsets, std::less_equal()))
          << "no offset may appear twice";
      for (const std::string& path : story.storage.disk.paths())
        ASSERT_FALSE(path.ends_with(kCleanedSuffix) || path.ends_with(kSwapSuffix)) << path;
    }
  }
}

// File names may become durable before the contents of the files.
TEST(Compaction, loses_records_if_it_does_not_sync_first) {
  LogRules rules;
  rules.storage.sync_compacted_before_swap = false;
  bool has_lost = false;
  for (uint64_t seed = 1; !has_lost && seed <= 20; ++seed) {
    CompactedLog story(rules);
    story.fill(60);
    story.flush();
    const Table before = story.read().newest;
    ASSERT_TRUE(story.compact()->has_value());
    story.stop();
    story.storage.disk.lose_power(seed);
    story.start();
    has_lost = story.read().newest != before;
  }
  EXPECT_TRUE(has_lost);
}

TEST(Compaction, leaves_a_log_with_rot_alone) {
  // Flip a bit in the records of the first batch, and in each header field of the second.
  for (uint64_t byte = 70; byte < 170; byte += 4) {
    SCOPED_TRACE(byte);
    CompactedLog story;
    story.fill(100);
    const auto before = story.storage.disk.paths();
    story.storage.disk.flip_bit("data/t-0/00000000000000000000.log", byte, 3);
    const auto failures = story.compact();
    ASSERT_TRUE(failures && failures->has_value());
    ASSERT_EQ((*failures)->size(), 1u);
    EXPECT_EQ((*failures)->front().code, ErrorCode::kCorrupt);
    EXPECT_EQ(story.storage.disk.paths(), before);
  }
}

TEST(Compaction, keeps_compressed_batches_compressed) {
  CompactedLog story;
  for (int i = 0; i < 40; ++i)
    story.append(
        {{"k" + std::to_string(i % 3), std::string(100, 'x'), -1, -1, wire::Compression::kZstd},
         {"only" + std::to_string(i), "1"}});
  const Table newest = story.read().newest;
  ASSERT_TRUE(story.compact()->has_value());
  EXPECT_EQ(story.read().newest, newest);
}

// --- decisions ---

TEST(DirtyRange, ends_before_the_active_segment_the_stable_offset_and_what_is_young) {
  LogConfig config;
  CompactionInput input{.segments = {{0, 100, -1, 10}, {10, 100, -1, 20}, {20, 100, -1, 30}},
                        .active_base = 30,
                        .log_end_offset = 35,
                        .last_stable_offset = 35,
                        .now_ms = 40};
  EXPECT_EQ(find_dirty(input, config).to, 30);
  EXPECT_TRUE(find_dirty(input, config).is_due);
  input.last_stable_offset = 15;
  EXPECT_EQ(find_dirty(input, config).to, 10) << "later records may still be aborted";
  input.last_stable_offset = 35;
  config.min_compaction_lag_ms = 15;
  EXPECT_EQ(find_dirty(input, config).to, 20);
}

TEST(DirtyRange, is_due_by_its_share_or_its_age) {
  LogConfig config;
  CompactionInput input{.segments = {{0, 300, 1, 10}, {10, 100, 11, 20}},
                        .active_base = 20,
                        .log_end_offset = 25,
                        .last_stable_offset = 25,
                        .cleaned_end = 10,
                        .now_ms = 1000};
  EXPECT_EQ(find_dirty(input, config).dirty_ppm, 250'000);
  EXPECT_FALSE(find_dirty(input, config).is_due);
  config.max_compaction_lag_ms = 900;
  EXPECT_TRUE(find_dirty(input, config).is_due);
  input.cleaned_end = 99;  // left over from earlier content of the log
  EXPECT_EQ(find_dirty(input, config).from, 0);
}

TEST(CompactionGroups, fill_segments_and_respect_their_index) {
  const std::vector<FinishedSegment> segments = {{0, 40}, {10, 40}, {20, 40}, {30, 10}};
  EXPECT_EQ(group_segments(segments, 40, 100), (std::vector<size_t>{2, 2}));
  EXPECT_EQ(group_segments(segments, 25, 100), (std::vector<size_t>{2, 1}));
  const std::vector<FinishedSegment> far = {{0, 1}, {int64_t{1} << 31, 1}, {int64_t{1} << 32, 1}};
  EXPECT_EQ(group_segments(far, (int64_t{1} << 32) + 1, 100), (std::vector<size_t>{1, 1, 1}));
}

}  // namespace
}  // namespace faultline::log
