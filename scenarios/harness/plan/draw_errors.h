// SPDX-License-Identifier: Apache-2.0
// Draws the errors of faults.random.errors: those of broker/server/realistic_errors.h, lost
// connections and responses, delays and throttles.
#pragma once

#include <vector>

#include "scenarios/harness/schema/parse.h"

namespace faultline::scenarios {

// Returns the settings that add them to `errors` and leave none to draw.
std::vector<Override> draw_errors(const Scenario& scenario, uint64_t seed);

}  // namespace faultline::scenarios
