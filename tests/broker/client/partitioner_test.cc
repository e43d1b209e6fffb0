// SPDX-License-Identifier: Apache-2.0
// Goal: records are placed in the same partitions as by Apache Kafka. Method: the vectors of
// Kafka's own UtilsTest; all records of a topic that Kafka's Java client filled; small examples of
// the other strategies.
#include "broker/client/partitioner.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include <gtest/gtest.h>

#include "broker/wire/record.h"
#include "broker/wire/record_batch.h"
#include "tests/support/places.h"

namespace faultline::client {
namespace {

namespace fs = std::filesystem;

TEST(Partitioner, hashes_as_the_vectors_of_kafka_say) {
  const std::pair<const char*, int32_t> vectors[] = {
      {"21", -973932308},
      {"foobar", -790332482},
      {"a-little-bit-long-string", -985981536},
      {"a-little-bit-longer-string", -1486304829},
      {"lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", -58897971},
      {"abc", 479470107},
  };
  for (const auto& [key, hash] : vectors)
    EXPECT_EQ(static_cast<int32_t>(murmur2(as_bytes(key))), hash) << key;
}

// Checks every record of one segment, and returns their number.
int check_segment(const fs::path& path, int32_t partition) {
  std::ifstream in(path, std::ios::binary);
  const std::string text{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  const Slice bytes = Slice::copy_of(text);
  int count = 0;
  size_t at = 0;
  while (at < bytes.size()) {
    const auto batch = wire::parse_batch(bytes.view().subspan(at));
    EXPECT_TRUE(batch.has_value());
    if (!batch) break;
    const auto plain = wire::plain_records(bytes.subslice(at, batch->size()), 1 << 26);
    EXPECT_TRUE(plain.has_value());
    wire::RecordIterator records(plain->view(), batch->record_count());
    while (const auto record = records.next()) {
      EXPECT_TRUE(as_text(*record->key).starts_with("user-"));
      EXPECT_EQ(partition_for_key(*record->key, 6), partition) << as_text(*record->key);
      ++count;
    }
    EXPECT_TRUE(records.finished());
    at += batch->size();
  }
  return count;
}

TEST(Partitioner, puts_every_key_where_kafka_put_it) {
  const fs::path root = fs::path(places::golden_dir()) / "clean-shutdown";
  int records = 0;
  for (int32_t partition = 0; partition < 6; ++partition) {
    int here = 0;
    for (const auto& entry :
         fs::directory_iterator(root / ("six-partitions-" + std::to_string(partition))))
      if (entry.path().extension() == ".log") here += check_segment(entry.path(), partition);
    EXPECT_GT(here, 0) << partition;
    records += here;
  }
  EXPECT_GE(records, 60);
}

TEST(Partitioner, round_robin_goes_round_whatever_was_written) {
  KeylessPartitioner keyless(KeylessStrategy::kRoundRobin, 1000);
  for (const int32_t expected : {0, 1, 2, 0, 1, 2, 0}) {
    EXPECT_EQ(keyless.choose(3, expected == 1, 0), expected);
    keyless.on_appended(700);
  }
}

TEST(Partitioner, sticky_stays_for_a_batch_of_bytes_but_never_leaves_a_batch_half_full) {
  KeylessPartitioner keyless(KeylessStrategy::kSticky, 1000);
  EXPECT_EQ(keyless.choose(4, false, 2), 2);
  keyless.on_appended(999);
  EXPECT_EQ(keyless.choose(4, false, 1), 2);
  keyless.on_appended(1);
  EXPECT_EQ(keyless.choose(4, true, 1), 2) << "the batch of this partition is still open";
  keyless.on_appended(999);
  EXPECT_EQ(keyless.choose(4, true, 1), 2);
  keyless.on_appended(1);
  EXPECT_EQ(keyless.choose(4, true, 1), 1) << "after two batches, another partition is chosen";
  keyless.on_appended(1000);
  EXPECT_EQ(keyless.choose(4, false, 3), 3);
  EXPECT_EQ(keyless.choose(2, false, 4), 0) << "the topic has fewer partitions than before";
}

TEST(Partitioner, sticky_prefers_partitions_with_few_batches_waiting) {
  // Kafka's own example: queues of 0, 3 and 1 batches have 4, 1 and 3 chances out of 8.
  std::vector<int> chosen(4);
  for (uint64_t draw = 0; draw < 8; ++draw) {
    KeylessPartitioner keyless(KeylessStrategy::kSticky, 1);
    const std::vector<int32_t> waiting{0, 3, 1, -1};
    ++chosen[static_cast<size_t>(keyless.choose(4, false, draw, waiting))];
  }
  EXPECT_EQ(chosen, (std::vector<int>{4, 1, 3, 0})) << "the last partition has no leader";
}

}  // namespace
}  // namespace faultline::client
