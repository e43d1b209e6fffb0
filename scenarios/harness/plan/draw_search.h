// SPDX-License-Identifier: Apache-2.0
// Draws what a seed of a search plays: its cluster, its clients, and the faults and operations of
// its episodes. Each trait is on in only some seeds, because one can suppress the bugs of another.
#pragma once

#include <vector>

#include "scenarios/harness/schema/parse.h"

namespace faultline::scenarios {

// For a scenario with faults.episodes. Returns overrides of whole sections, with a timeline in
// place of the episodes. Leaves out the traits that the scenario cannot take.
std::vector<Override> draw_search(const Scenario& scenario, uint64_t seed);

}  // namespace faultline::scenarios
