// SPDX-License-Identifier: Apache-2.0
// Draws the cluster for a seed of a swarm: the number of brokers, their racks, and the replication
// and acks of topics and producers. Returns overrides for values that the scenario leaves open.
#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/harness/schema/parse.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

std::vector<Override> draw_cluster(const Scenario& scenario, uint64_t seed);

}  // namespace faultline::scenarios
