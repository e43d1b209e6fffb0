// SPDX-License-Identifier: Apache-2.0
// Chooses the episodes of a run. Faultline's own broker can rehearse many candidates in the time
// that Kafka needs for one.
#pragma once

#include <vector>

#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// Returns the faults of all episodes. With several candidates for each, every fifth episode is
// still random, because the own broker has none of Kafka's coding mistakes.
std::vector<Fault> choose_episodes(const Scenario& scenario, uint64_t seed);

}  // namespace faultline::scenarios
