// SPDX-License-Identifier: Apache-2.0
// Draws the behaviour of clients and administrators for a seed of a swarm, where the scenario
// leaves it open: transactions, how groups assign partitions, timeouts, the speed of each client,
// when it starts and stops, and operations on topics.
#pragma once

#include <vector>

#include "scenarios/harness/schema/override.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// Depends on its arguments only. The returned overrides are valid for the scenario.
std::vector<Override> draw_workload(const Scenario& scenario, uint64_t seed);

}  // namespace faultline::scenarios
