// SPDX-License-Identifier: Apache-2.0
// Goal: each of several disks can fail without the others, and a log that moves between them keeps
// its records. Method: three disks in memory, of which the first has the metadata.
#include "broker/log/log_directories.h"

#include <gtest/gtest.h>

#include "broker/log/file_names.h"
#include "tests/broker/log/storage_fixture.h"

namespace faultline::log {
namespace {

const Uuid kTopic = Uuid::from_words(7, 7);

Task<Result<void>> fail_disk_if(bool fails) {
  if (fails) co_return fail(ErrorCode::kIo, "the disk is dead");
  co_return Result<void>{};
}

class LogDirectoriesTest : public ::testing::Test {
 protected:
  // Starts as after a restart of the process. Sets `error` if that fails.
  void start() {
    directories.reset();
    storage.disk.restart();
    std::vector<DirectoryPlace> places = {{.directory = "data"}};
    for (testing::MemoryDisk& disk : others) {
      if (!disk.is_dead()) disk.restart();
      places.push_back({.directory = "log", .path = "/disk" + std::to_string(places.size() + 1)});
      places.back().disk = &disk;
    }
    LogManagerOptions options;
    options.cluster_id = "c";
    options.node_id = 1;
    directories = std::make_unique<LogDirectories>(
        storage.env(), LogRules(), options, std::move(places),
        [this](const LogDirectory& lost) { failed += lost.place.name() + " "; });
    Result<void> done = storage.run(directories->open());
    if (done) done = storage.run(directories->load({}));
    error = done ? "" : done.error().to_string();
  }
  void SetUp() override { start(); }

  Log& create(const std::string& topic, Uuid wanted = {}) {
    return **storage.run(directories->create({topic, 0}, kTopic, LogConfig(), wanted));
  }
  Result<AppendResult> append(Log& log, LeaderEpoch epoch = 0) {
    Result<AppendResult> result =
        storage.run(log.append(client_append(make_batch({.records = 3}), epoch)));
    if (result) commit_all(log);
    return result;
  }
  // Returns the number of the directory that contains the topic, counted from 1; 0: none.
  ptrdiff_t place_of(const std::string& topic) {
    const LogDirectory* directory = directories->directory_of({topic, 0});
    return directory == nullptr ? 0 : directory - directories->all().data() + 1;
  }
  Uuid id(size_t number) { return directories->all()[number - 1].id(); }

  Storage storage;
  testing::MemoryDisk others[2];
  std::unique_ptr<LogDirectories> directories;
  std::string failed;
  std::string error;
};

TEST_F(LogDirectoriesTest, a_new_log_goes_where_the_fewest_are) {
  create("__cluster_metadata");  // which does not count
  for (const char* topic : {"a", "b", "c", "d"}) create(topic);
  EXPECT_EQ(place_of("a"), 1);
  EXPECT_EQ(place_of("b"), 2);
  EXPECT_EQ(place_of("c"), 3);
  EXPECT_EQ(place_of("d"), 1);
  create("wanted", id(1));
  EXPECT_EQ(place_of("wanted"), 1);
  start();
  EXPECT_EQ(place_of("b"), 2) << "it is found again";
}

TEST_F(LogDirectoriesTest, only_the_disk_that_has_failed_is_lost) {
  Log& lost = create("lost", id(2));
  Log& kept = create("kept", id(3));
  others[0].break_down();
  const Result<AppendResult> appended = append(lost);
  ASSERT_FALSE(appended);
  EXPECT_TRUE(directories->isolate(appended.error()));
  EXPECT_EQ(failed, "/disk2 ");
  EXPECT_TRUE(directories->isolate(appended.error())) << "a late error changes nothing";
  EXPECT_EQ(failed, "/disk2 ");
  EXPECT_EQ(directories->find({"lost", 0}), nullptr);
  EXPECT_EQ(place_of("lost"), 2) << "it is known where it was";
  EXPECT_TRUE(append(kept));
  const auto flush = [](LogManager& logs) { return logs.checkpoint_recovery_points(); };
  EXPECT_TRUE(storage.run(directories->each(flush)));
  start();
  EXPECT_EQ(error, "");
  EXPECT_EQ(failed, "/disk2 /disk2 ");
  EXPECT_NE(directories->find({"kept", 0}), nullptr);
}

TEST_F(LogDirectoriesTest, a_disk_that_fails_with_an_unfinished_copy_is_lost_alone) {
  Log& log = create("t", id(1));
  ASSERT_TRUE(append(log));
  ASSERT_TRUE(*storage.run(directories->copy(&log, id(2))));
  others[0].break_down();
  EXPECT_TRUE(storage.run(directories->remove({"t", 0})));
  EXPECT_EQ(failed, "/disk2 ");
  EXPECT_EQ(place_of("t"), 0);
}

TEST_F(LogDirectoriesTest, the_first_disk_is_needed) {
  Log& log = create("t", id(1));
  storage.disk.break_down();
  const Result<AppendResult> appended = append(log);
  ASSERT_FALSE(appended);
  EXPECT_FALSE(directories->isolate(appended.error()));
}

TEST_F(LogDirectoriesTest, the_first_disk_is_needed_even_after_another_one_has_failed) {
  const LogManager* const second = directories->all()[1].logs.get();
  EXPECT_TRUE(storage.run(
      directories->each([second](LogManager& logs) { return fail_disk_if(&logs == second); })));
  EXPECT_EQ(failed, "/disk2 ");
  const LogManager* const first = &directories->first();
  const Result<void> done = storage.run(
      directories->each([first](LogManager& logs) { return fail_disk_if(&logs == first); }));
  ASSERT_FALSE(done);
  EXPECT_FALSE(directories->isolate(done.error()));
}

TEST_F(LogDirectoriesTest, the_metadata_log_must_be_in_the_first_directory) {
  create("__cluster_metadata", id(2));
  start();
  EXPECT_TRUE(error.contains("/disk2 contains the metadata log")) << error;
}

TEST_F(LogDirectoriesTest, a_stop_was_clean_only_if_no_disk_is_missing) {
  const auto close = [](LogManager& logs) { return logs.close(5); };
  ASSERT_TRUE(storage.run(directories->each(close)));
  start();
  EXPECT_TRUE(directories->was_clean());
  ASSERT_TRUE(storage.run(directories->each(close)));
  others[0].break_down();
  start();
  EXPECT_FALSE(directories->was_clean());
}

TEST_F(LogDirectoriesTest, a_log_moves_with_all_its_records) {
  Log& old = create("t", id(2));
  for (int i = 0; i < 50; ++i) ASSERT_TRUE(append(old, i / 20));
  ASSERT_TRUE(storage.run(old.delete_records_before(7)));  // within a batch
  ASSERT_TRUE(*storage.run(directories->copy(&old, id(3))));
  ASSERT_TRUE(append(old, 3));  // while the copy waits for its turn
  const std::vector<StoredBatch> before = read_all(storage, old);
  const epochs::LeaderEpochCache epochs = old.leader_epochs();
  ASSERT_TRUE(storage.run(directories->finish_move({"t", 0}, id(3))));
  EXPECT_EQ(place_of("t"), 3);
  Log* moved = directories->find({"t", 0});
  ASSERT_NE(moved, nullptr);
  EXPECT_EQ(read_all(storage, *moved), before);
  EXPECT_EQ(moved->log_start_offset(), 7);
  EXPECT_EQ(moved->high_watermark(), 153);
  EXPECT_EQ(moved->leader_epochs().latest(), epochs.latest());
  EXPECT_EQ(moved->topic_id(), kTopic);
  others[0].break_down();
  EXPECT_TRUE(append(*moved, 3)) << "it does not need its old disk";
  start();
  EXPECT_EQ(directories->find({"t", 0})->log_end_offset(), 156);
}

// Otherwise recovery would treat them as data loss, and end the log there.
TEST_F(LogDirectoriesTest, offsets_that_compaction_has_removed_may_be_missing_after_a_move) {
  Log& old = create("t", id(2));
  for (const Offset base : {0, 9}) {
    AppendRequest request;
    request.batches = join(wire::place_batch(make_batch({.records = 3}), {base, 1}));
    request.origin = AppendOrigin::kReplication;
    ASSERT_TRUE(storage.run(old.append(std::move(request))));
  }
  ASSERT_TRUE(storage.run(directories->finish_move({"t", 0}, id(3))));
  EXPECT_EQ(directories->find({"t", 0})->log_end_offset(), 12);
  EXPECT_TRUE(others[1].exists("log/t-0/" + std::string(kGapsMarkerFile)));
}

TEST_F(LogDirectoriesTest, a_log_is_not_compacted_while_it_is_copied) {
  Log& source = create("t", id(2));
  ASSERT_TRUE(append(source));
  ASSERT_TRUE(storage.run(directories->copy(&source, id(3))));
  EXPECT_TRUE(source.is_compaction_paused());
  ASSERT_TRUE(storage.run(directories->all()[2].logs->futures().remove({"t", 0})));
  EXPECT_FALSE(source.is_compaction_paused());
}

TEST_F(LogDirectoriesTest, a_copy_follows_when_its_source_is_truncated) {
  Log& old = create("t", id(2));
  for (int i = 0; i < 10; ++i) ASSERT_TRUE(append(old, 1));
  ASSERT_TRUE(*storage.run(directories->copy(&old, id(1))));
  ASSERT_TRUE(storage.run(directories->truncate({"t", 0}, 15)));
  for (int i = 0; i < 10; ++i) ASSERT_TRUE(append(old, 2));  // others at the same offsets
  const std::vector<StoredBatch> before = read_all(storage, old);
  ASSERT_TRUE(storage.run(directories->finish_move({"t", 0}, id(1))));
  EXPECT_EQ(read_all(storage, *directories->find({"t", 0})), before);
}

TEST_F(LogDirectoriesTest, after_a_crash_the_longer_of_two_logs_is_kept) {
  ASSERT_TRUE(append(create("t", id(2))));
  // As if the process had died between the last two steps of a move.
  LogManager& third = *directories->all()[2].logs;
  Log& copy = **storage.run(third.create({"t", 0}, kTopic, LogConfig()));
  for (int i = 0; i < 2; ++i) ASSERT_TRUE(append(copy));
  start();
  EXPECT_EQ(place_of("t"), 3);
  EXPECT_EQ(directories->find({"t", 0})->log_end_offset(), 6);
}

TEST_F(LogDirectoriesTest, only_the_copy_that_is_kept_emits_events) {
  for (const bool is_first_longer : {false, true}) {
    const std::string topic = is_first_longer ? "a" : "b";
    Log& first = create(topic, id(2));
    LogManager& third = *directories->all()[2].logs;
    Log& second = **storage.run(third.create({topic, 0}, kTopic, LogConfig()));
    ASSERT_TRUE(append(first) && append(second) && append(is_first_longer ? first : second));
    storage.probe.events.clear();
    start();
    ASSERT_TRUE(append(*directories->find({topic, 0})));
    std::vector<Offset> ends;
    for (const auto& each : storage.probe.all<history::LogRecovered>())
      if (each.topic == topic) ends.push_back(each.end_offset);
    EXPECT_EQ(ends, std::vector<Offset>{6});
    EXPECT_EQ(storage.probe.all<history::LogAppended>().size(), 1u);
    EXPECT_TRUE(storage.probe.all<history::LogDeleted>().empty());
  }
}

TEST_F(LogDirectoriesTest, a_disk_that_returns_with_an_old_copy_does_not_replace_the_present_one) {
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(append(create("t", id(2)), 1));
  LogManager& third = *directories->all()[2].logs;
  ASSERT_TRUE(append(**storage.run(third.create({"t", 0}, kTopic, LogConfig())), 2));
  start();
  EXPECT_EQ(place_of("t"), 3) << "it is shorter, but of a later epoch";
  EXPECT_EQ(directories->find({"t", 0})->log_end_offset(), 3);
}

// PartitionHost knows which of the topics still exists.
TEST_F(LogDirectoriesTest, logs_of_two_topics_with_the_same_name_are_both_kept) {
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(append(create("t", id(2))));
  LogManager& third = *directories->all()[2].logs;
  const Uuid other = Uuid::from_words(8, 8);
  ASSERT_TRUE(append(**storage.run(third.create({"t", 0}, other, LogConfig()))));
  start();
  EXPECT_NE(directories->all()[1].logs->find({"t", 0}), nullptr);
  EXPECT_NE(directories->all()[2].logs->find({"t", 0}), nullptr);
}

}  // namespace
}  // namespace faultline::log
