// SPDX-License-Identifier: Apache-2.0
// StaleCopies: after a crash at the end of a move between disks, a broker recovers two copies of a
// log and keeps the longer one. If the shorter one comes second, checkers must not see its events.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "scenarios/check/event_bus.h"

namespace faultline::check {

class StaleCopies {
 public:
  // Returns whether the event is about such a copy. Call it for each event of the run.
  bool is_of_stale_copy(const sim::EventView& event) {
    using namespace history;
    const uint16_t kind = event.header.kind;
    const int32_t node = event.header.node;
    if (is_stale_ && (kind == LogRebuilt::kType.id || kind == LogFile::kType.id)) return true;
    is_stale_ = false;
    if (kind == LogRecovered::kType.id)
      with_payload<LogRecovered>(event.contents(), [&](const LogRecovered& recovered) {
        Offset& end = ends_[node][event.header.entity];
        is_stale_ = recovered.end_offset < end;
        end = std::max(end, recovered.end_offset);
      });
    if (kind == NodeStarted::kType.id) ends_.erase(node);
    if (kind == LogDeleted::kType.id || kind == LogTruncated::kType.id)
      ends_[node].erase(event.header.entity);
    return is_stale_;
  }

 private:
  // By node and entity: where the logs ended that its process has recovered, and has not cut since.
  std::map<int32_t, std::map<uint64_t, Offset>> ends_;
  bool is_stale_ = false;  // the last event was about a stale copy
};

}  // namespace faultline::check
