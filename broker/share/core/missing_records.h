// SPDX-License-Identifier: Apache-2.0
// Finishes records that compaction has removed after their first delivery. Otherwise every fetch
// would start at them again. Kafka does this in SharePartition.maybeArchiveStaleBatches().
#pragma once

#include <algorithm>

#include "broker/share/core/record_states.h"

namespace faultline::share {

// Archives the available offsets of a range, as if a member had acquired them and reported a gap.
inline void archive_available(RecordStates& states, OffsetRange range) {
  const Limits unlimited{.records_max = INT64_MAX};
  for (const Acquired& each :
       states.acquire({}, unlimited, "", {}, {&range, 1}, INT64_MAX, false)) {
    const wire::AcknowledgementBatch verdict{
        each.records.first, each.records.last, {static_cast<int8_t>(Verdict::kGap)}};
    states.judge({}, {}, "", {}, {&verdict, 1});
  }
}

// `batches` are those that a read at `from` has returned. Archives the available offsets before
// and between them.
inline void archive_missing(RecordStates& states, Offset from,
                            std::span<const OffsetRange> batches) {
  for (const OffsetRange& batch : batches) {
    const OffsetRange gap{from, std::min(batch.first, states.end()) - 1};
    from = batch.last + 1;
    if (gap.first <= gap.last) archive_available(states, gap);
  }
}

}  // namespace faultline::share
