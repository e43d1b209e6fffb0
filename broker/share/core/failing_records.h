// SPDX-License-Identifier: Apache-2.0
// Separates records that keep coming back from all others, so that one bad record does not use up
// the deliveries of good ones (KAFKA-17541).
#pragma once

#include <algorithm>

#include "broker/share/core/record_states.h"

namespace faultline::share {

// Returns the part of `batches` that one fetch may acquire. A record is failing once it has had
// half of its deliveries, and at least two. From then on, each delivery has half as many records as
// the one before, and the last has one.
inline std::vector<OffsetRange> isolate_failing(const RecordStates& states, const Limits& limits,
                                                std::vector<OffsetRange> batches) {
  const int failing_from = std::max(2, (limits.deliveries_max + 1) / 2);
  bool follows_others = false;
  for (const auto& [first, run] : states.runs()) {
    if (run.state != RecordState::kAvailable) continue;
    const auto batch = std::ranges::lower_bound(batches, first, {}, &OffsetRange::last);
    if (batch == batches.end() || batch->first > run.last) continue;
    if (run.deliveries < failing_from) {
      follows_others = true;
      continue;
    }
    const Offset from = std::max(first, batch->first);
    const int64_t whole = std::max(batch->last - batch->first, run.last - from) + 1;
    const bool is_last = run.deliveries + 1 >= limits.deliveries_max;
    const int64_t portion =
        is_last ? 1 : std::max<int64_t>(1, whole >> (run.deliveries - failing_from + 1));
    const Offset last = follows_others ? from - 1 : std::min(run.last, from + portion - 1);
    std::erase_if(batches, [last](const OffsetRange& each) { return each.first > last; });
    batches.back().last = std::min(batches.back().last, last);
    break;
  }
  return batches;
}

}  // namespace faultline::share
