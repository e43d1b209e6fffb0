// SPDX-License-Identifier: Apache-2.0
// What a swarm with `extremes` draws besides its knobs, so that the search reaches code that needs
// more nodes, more time or rare requests:
//
//   - more brokers, voters and disks, dedicated controllers, racks, and counters near their end;
//   - short timers and tight limits (extreme_settings.h);
//   - errors of single kinds of files, a pause just within a session, and an outage of one role
//   that
//     outlasts every timeout;
//   - with `workloads`: quiet producers, groups that become empty, a share group, and each
//   operation
//     with each of its options.
//
// Each of these has its own chance and its own stream of draws.
#pragma once

#include <vector>

#include "scenarios/harness/schema/parse.h"

namespace faultline::scenarios {

// Returns whole sections of the scenario, which include all that draw_settings() draws otherwise.
std::vector<Override> draw_extremes(const Scenario& scenario, uint64_t seed);

}  // namespace faultline::scenarios
