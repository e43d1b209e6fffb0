// SPDX-License-Identifier: Apache-2.0
// Turns a finding of a run with many episodes into a scenario with few.
#pragma once

#include <functional>
#include <optional>

#include "analysis/search/outcome.h"

namespace faultline::search {

// Tries the episode of the finding alone, and then with more and more of those before it. Returns
// the first scenario that shows the finding, with its seed and expectation; the last resort is the
// whole run. Returns nothing once `goes_on` has returned false.
std::optional<scenarios::Scenario> shorten(const scenarios::Scenario& scenario, uint64_t seed,
                                           const EpisodeFinding& finding,
                                           const std::function<bool()>& goes_on);

}  // namespace faultline::search
