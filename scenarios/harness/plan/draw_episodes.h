// SPDX-License-Identifier: Apache-2.0
// Draws episodes: a few overlapping faults around one leader, coordinator or controller. They name
// roles and triggers, so they mean the same on both kinds of broker.
#pragma once

#include <vector>

#include "broker/base/prng.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// Returns the faults of all episodes. If the scenario has a budget of random faults, they are of
// its kinds.
std::vector<Fault> draw_episodes(const Scenario& scenario, uint64_t seed);

// Returns a time of which each order of magnitude is about equally likely.
Duration draw_length(Draws& draws, Duration least, Duration most);

}  // namespace faultline::scenarios
