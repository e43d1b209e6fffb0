// SPDX-License-Identifier: Apache-2.0
// Plays the advice of a run before it is given.
#pragma once

#include "model/check/report.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// Repeats the run with the settings that its stalls propose, and removes those that do not shorten
// their stall by a fifth. Does nothing if the run has real programs. Marks advice as not tried if
// the run has so many `events` that this would take more than a few seconds.
void drop_useless_advice(const Scenario& scenario, uint64_t seed, uint64_t events,
                         check::CheckReport& report);

}  // namespace faultline::scenarios
