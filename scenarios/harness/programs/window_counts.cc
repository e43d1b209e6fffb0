// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/programs/window_counts.h"

#include <algorithm>
#include <utility>

#include "broker/history/applications.h"

namespace faultline::scenarios {

void WindowCounts::follow(std::map<TopicPartition, uint64_t> terms) {
  if (terms == terms_) return;
  std::erase_if(open_, [&](const auto& entry) {
    const auto now = terms.find(entry.first);
    return now == terms.end() || now->second != terms_.at(entry.first);
  });
  terms_ = std::move(terms);
}

client::GroupPositions WindowCounts::take(const std::vector<client::ConsumedRecord>& records) {
  client::GroupPositions ends;
  for (const client::ConsumedRecord& record : records) {
    const TopicPartition partition{record.topic, record.partition};
    Window& open = open_[partition];
    if (record.offset < open.next_offset) open = {};  // the log was truncated and has new records
    const int64_t number = std::max(open.number, record.timestamp_ms / length_ms_);
    if (number > open.number && open.count > 0) {
      emit(env_.probe, consumer_,
           history::WindowCounted{.topic = record.topic,
                                  .partition = record.partition,
                                  .length_ms = length_ms_,
                                  .number = open.number,
                                  .count = open.count});
      ends[partition] = {.offset = record.offset, .leader_epoch = open.epoch};
      open.count = 0;
    }
    open.number = number;
    ++open.count;
    open.next_offset = record.offset + 1;
    open.epoch = record.leader_epoch;
  }
  return ends;
}

}  // namespace faultline::scenarios
