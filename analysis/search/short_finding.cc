// SPDX-License-Identifier: Apache-2.0
#include "analysis/search/short_finding.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/search/shrink/signature.h"
#include "scenarios/harness/run/derive_plan.h"

namespace faultline::search {

scenarios::Scenario shorten(const scenarios::Scenario& scenario, uint64_t seed,
                            const EpisodeFinding& finding) {
  scenarios::Scenario whole = scenario;
  whole.seed = seed;
  whole.notes =
      fmt::format("Found in episode {} of seed {}. {}", finding.episode, seed, finding.detail);
  whole.expect = scenario.expect.limits();
  whole.expect.verdict = scenarios::Verdict::kViolated;
  whole.expect.violated = check::property(shrink::property_of(finding.signature)).word;
  const scenarios::Scenario concrete = scenarios::make_concrete(whole, seed);
  const int64_t last = std::max<int64_t>(1, finding.episode);
  int64_t first = INT64_MAX;
  for (int64_t count = 1; first > 1; count *= 3) {
    first = std::max<int64_t>(1, last - count + 1);
    scenarios::Scenario part = concrete;
    std::erase_if(part.faults.timeline,
                  [&](const auto& each) { return each.episode < first || each.episode > last; });
    for (scenarios::Fault& each : part.faults.timeline) each.episode -= first - 1;
    const scenarios::RunResult result = scenarios::run_scenario(part, {.seed = seed});
    if (std::ranges::count(shrink::signatures_of(result.report), finding.signature) > 0)
      return part;
  }
  return whole;
}

}  // namespace faultline::search
