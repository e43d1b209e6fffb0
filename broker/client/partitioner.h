// SPDX-License-Identifier: Apache-2.0
// How a producer chooses the partition of a record. A record with a key is placed by the murmur2
// hash of the key exactly as in the Java client, so that both agree. Records without a key stay
// with one partition for batch.size bytes (KIP-794), or go round robin.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "broker/base/bytes.h"

namespace faultline::client {

// Austin Appleby's MurmurHash2, 32 bits, with Kafka's seed 0x9747b28c.
uint32_t murmur2(Bytes key);

// Returns the partition of a record with this key. Requires `partitions` > 0.
int32_t partition_for_key(Bytes key, int32_t partitions);

enum class KeylessStrategy : uint8_t { kSticky, kRoundRobin };

// Chooses partitions of one topic for records that are not placed by a key. The caller draws the
// random number `draw`; it is used only when the sticky strategy switches partitions.
class KeylessPartitioner {
 public:
  KeylessPartitioner(KeylessStrategy strategy, int64_t batch_bytes)
      : strategy_(strategy), batch_bytes_(std::max<int64_t>(1, batch_bytes)) {}

  // The partition of the last record; -1 before the first.
  int32_t current() const { return current_; }
  // Returns whether the next record goes to another partition. This happens after batch.size bytes,
  // but not while a batch is open, and at the latest after twice as many bytes (KIP-794).
  bool moves_on(int32_t partitions, bool is_batch_open) const;
  // Returns the partition of the next record. `waiting` has the number of batches queued for each
  // partition, or -1 if it has no leader: the shorter the queue, the likelier the partition is
  // chosen. If `waiting` is empty, all partitions are equally likely. Both strategies avoid the
  // partitions without a leader, unless none has one.
  int32_t choose(int32_t partitions, bool is_batch_open, uint64_t draw,
                 std::span<const int32_t> waiting = {});
  void on_appended(int64_t bytes) { bytes_ += bytes; }

 private:
  const KeylessStrategy strategy_;
  const int64_t batch_bytes_;
  int32_t current_ = -1;
  int64_t bytes_ = 0;  // since it became the current one
};

}  // namespace faultline::client
