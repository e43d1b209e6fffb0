// SPDX-License-Identifier: Apache-2.0
// SeenLog: one partition as its clients have seen it: what they sent to it, and what acks and reads
// have shown at each offset.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "broker/base/ids.h"

namespace faultline::check {

enum class TransactionEnd : uint8_t { kNone, kUnknown, kCommitted, kAborted };

struct SentRecord {
  uint64_t digest = 0;
  Offset offset = -1;     // in its ack
  int64_t acked_ns = -1;  // -1: not acked
  uint32_t number = 0;    // among all sends of the run
  int32_t client = -1;
  int16_t acks = 0;
  TransactionEnd transaction = TransactionEnd::kNone;
  bool is_idempotent = false;
  bool is_deleted = false;  // with its topic
};

struct SeenOffset {
  uint64_t digest = 0;  // according to the latest ack or read
  bool has_record = false;
  bool is_final = false;  // the last reader has found this record, or a marker
  // What readers of committed records did with it.
  bool is_delivered = false;
  bool is_withheld = false;
};

class SeenOffsets {
 public:
  SeenOffset& operator[](Offset offset) { return blocks_[offset >> kBits][index_of(offset)]; }
  SeenOffset at(Offset offset) const {
    const auto block = blocks_.find(offset >> kBits);
    return block == blocks_.end() ? SeenOffset{} : block->second[index_of(offset)];
  }
  // Calls use(offset, seen) in ascending order, for at least all offsets that were seen.
  void for_each(const auto& use) const {
    for (const auto& [number, block] : blocks_)
      for (size_t i = 0; i < block.size(); ++i)
        use((number << kBits) + static_cast<Offset>(i), block[i]);
  }

 private:
  static constexpr int kBits = 5;
  static size_t index_of(Offset offset) { return static_cast<size_t>(offset) % (1U << kBits); }

  std::map<Offset, std::array<SeenOffset, 1U << kBits>> blocks_;
};

struct SeenLog {
  std::vector<SentRecord> records;  // in the order of sending
  SeenOffsets offsets;
  bool may_compact = false;
  bool is_doomed = false;  // a client has asked to delete its topic, and it has not begun again

  // What the last reader was shown.
  bool is_read = false;
  int64_t read_ns = INT64_MAX;  // when it began
  Offset start = 0;
  Offset end = 0;
  std::vector<std::pair<Offset, Offset>> unanswered;  // [from, end)
};

}  // namespace faultline::check
