// SPDX-License-Identifier: Apache-2.0
// Waits for several partitions together.
#pragma once

#include <vector>

#include "broker/base/in_order.h"
#include "broker/server/broker_context.h"

namespace faultline::server {

// Returns when `settle` has returned true for every element of `pending`, at `deadline`, or when
// the broker stops. The unsettled elements stay in `pending` for the caller. Every element has a
// pinned `partition`. Settled elements are removed immediately: while a partition that was deleted
// or moved is pinned, this broker cannot apply any metadata.
// `settle` is a template argument because g++ 16 crashes on its pointer in a coroutine frame.
template <auto settle, class Pending>
Task<void> await_partitions(BrokerContext& broker, InOrder<std::vector<Pending>>* pending,
                            Instant deadline) {
  PartitionWaiter waiter(broker.env.timers);
  while (true) {
    pending->erase_if([&](const Pending& each) { return settle(broker, each); });
    const bool is_late = broker.env.clock.now() >= deadline || broker.is_stopping;
    if (pending->empty() || is_late) co_return;
    InOrder<std::vector<PartitionWatch>> watches;
    watches.reserve(pending->size());
    for (const Pending& each : *pending) watches.emplace_back(*each.partition, waiter);
    const Result<void> woken = co_await waiter.alarm.sleep_until(deadline);
    if (!woken) co_return;
  }
}

}  // namespace faultline::server
