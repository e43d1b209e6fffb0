// SPDX-License-Identifier: Apache-2.0
#include "analysis/explain/why/nearest_run.h"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/explain/why/recorded_run.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/plan/knobs.h"
#include "scenarios/harness/run/branch.h"
#include "scenarios/harness/run/session.h"

namespace faultline::why {
namespace {

constexpr Duration kCloseEnough = milliseconds(1);
constexpr uint64_t kFirstTries = 6;  // futures from the start of the scenario
constexpr uint64_t kLaterTries = 3;  // futures from each later moment
constexpr Duration kShifts[] = {milliseconds(10), milliseconds(100), seconds(1)};

class Nearest {
 public:
  Nearest(const scenarios::Scenario& scenario, uint64_t seed, const NearestSearch& search)
      : scenario_(scenarios::played_by(seed, scenario)),
        seed_(seed),
        search_(search),
        begin_(scenarios::Session(
                   scenario_,
                   {.seed = seed, .watch = scenarios::Watch::kNothing, .plan = sim::FaultPlan{}})
                   .begin()),
        until_(std::clamp(search.until - begin_, Duration{}, scenario.time)),
        plan_(scenarios::derive_plan(scenario_, seed)) {}

  NearestFound find() {
    if (!holds_from(Duration{}, kFirstTries)) {
      move_faults();
      return std::move(found_);
    }
    Duration held{};
    Duration failed = until_;
    while (failed - held > kCloseEnough && found_.runs < search_.runs_max) {
      const Duration middle = held + (failed - held) / 2;
      (holds_from(middle, kLaterTries) ? held : failed) = middle;
    }
    return std::move(found_);
  }

 private:
  // Tries other random choices from `at` on. Keeps the first run that holds.
  bool holds_from(Duration at, uint64_t tries) {
    for (uint64_t i = 1; i <= tries; ++i)
      if (holds(plan_, scenarios::Branch{at, seed_ + i},
                "the timing differs from " + time_text(at) + " on"))
        return true;
    return false;
  }

  // The smallest shifts come first, and of those the latest faults.
  void move_faults() {
    std::vector<size_t> early;
    for (size_t i = 0; i < plan_.faults.size(); ++i)
      if (plan_.faults[i].at - Instant{} <= until_) early.insert(early.begin(), i);
    for (const Duration shift : kShifts)
      for (const size_t i : early)
        for (const Duration by : {shift, -shift})
          if (holds_with_shift(i, by)) return;
    for (const size_t i : early) {
      sim::FaultPlan plan = plan_;
      plan.faults.erase(plan.faults.begin() + static_cast<std::ptrdiff_t>(i));
      if (holds(plan, std::nullopt, name_of(i) + " is missing")) return;
    }
  }

  bool holds_with_shift(size_t fault, Duration by) {
    sim::FaultPlan plan = plan_;
    const Instant at = plan.faults[fault].at + by;
    if (at <= Instant{} || at - Instant{} >= scenario_.time) return false;
    plan.faults[fault].at = at;
    std::ranges::sort(plan.faults, {},
                      [](const auto& each) { return std::pair(each.at, each.id); });
    return holds(plan, std::nullopt,
                 fmt::format("{} comes {} ms {}", name_of(fault), std::abs(by.to_ms()),
                             by.ns > 0 ? "later" : "earlier"));
  }

  // Returns when something happens that the scenario has at `at`.
  std::string time_text(Duration at) const {
    const int64_t ms = (begin_ - Instant{} + at).to_ms();
    return fmt::format("{}.{:03} s", ms / 1000, ms % 1000);
  }

  std::string name_of(size_t fault) const {
    const sim::PlannedFault& planned = plan_.faults[fault];
    return fmt::format("fault {} ({} at {})", planned.id, to_string(planned.kind),
                       time_text(planned.at - Instant{}));
  }

  // Runs the scenario with this plan, and from the branch on with its random choices.
  bool holds(const sim::FaultPlan& plan, const std::optional<scenarios::Branch>& branch,
             std::string change) {
    if (found_.runs >= search_.runs_max) return false;
    ++found_.runs;
    scenarios::Session session(scenario_, {.seed = seed_, .keep_events = true, .plan = plan});
    if (branch) session.advance(branch->at);
    if (branch && session.stopped_because().empty()) session.reseed(branch->seed);
    scenarios::RunResult result = session.finish();
    if (!result.stopped_because.empty() || !search_.holds(result)) return false;
    found_.nearest = {std::move(change), to_run_file(scenario_, result)};
    if (search_.on_held) search_.on_held(found_.nearest->run);
    return true;
  }

  const scenarios::Scenario scenario_;  // with the settings that the seed draws
  const uint64_t seed_;
  const NearestSearch& search_;
  const Instant begin_;   // of the scenario
  const Duration until_;  // since then
  const sim::FaultPlan plan_;
  NearestFound found_;
};

}  // namespace

NearestFound find_nearest(const scenarios::Scenario& scenario, uint64_t seed,
                          const NearestSearch& search) {
  return Nearest(scenario, seed, search).find();
}

}  // namespace faultline::why
