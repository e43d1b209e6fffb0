// SPDX-License-Identifier: Apache-2.0
// Turns a finding of a run with many episodes into a scenario with few.
#pragma once

#include "analysis/search/outcome.h"

namespace faultline::search {

// Tries the episode of the finding alone, and then with more and more of those before it. Returns
// the first scenario that shows the finding, with its seed and expectation; the last resort is the
// whole run.
scenarios::Scenario shorten(const scenarios::Scenario& scenario, uint64_t seed,
                            const EpisodeFinding& finding);

}  // namespace faultline::search
