// SPDX-License-Identifier: Apache-2.0
// WindowCounts: an application that counts the records of each partition in time windows, by their
// timestamps. It reports a count when the next window begins, and commits offsets only up to there.
// So another member that takes over the partition counts the open window from its first record.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "broker/client/consumer.h"
#include "broker/env/env.h"

namespace faultline::scenarios {

class WindowCounts {
 public:
  // `consumer`: its number in events.
  WindowCounts(Env& env, uint64_t consumer, Duration length)
      : env_(env), consumer_(consumer), length_ms_(length.to_ms()) {}

  // Drops the open windows of partitions that other members may have had in the meantime. `terms`
  // must be those of the consumer right after a poll.
  void follow(std::map<TopicPartition, uint64_t> terms);
  // Counts the records. Returns the offsets at which windows have ended, for partitions where one
  // has.
  client::GroupPositions take(const std::vector<client::ConsumedRecord>& records);

 private:
  struct Window {
    int64_t number = INT64_MIN;
    int64_t count = 0;
    Offset next_offset = -1;
    LeaderEpoch epoch = -1;  // of the last counted record
  };

  Env& env_;
  const uint64_t consumer_;
  const int64_t length_ms_;
  std::map<TopicPartition, uint64_t> terms_;
  std::map<TopicPartition, Window> open_;
};

}  // namespace faultline::scenarios
