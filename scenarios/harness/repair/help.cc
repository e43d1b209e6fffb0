// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/repair/help.h"

#include <fmt/format.h>

namespace faultline::scenarios {

Toll toll_of(const check::CheckReport& report, int64_t target) {
  Toll toll{target, report.harm(), backlog_of(report)};
  toll.harm.never_processed -= toll.backlog;
  // A resource may drain in the last seconds, because the producers have stopped.
  const int64_t run_ns = report.timeline.step_ns * std::ssize(report.timeline.steps);
  for (const check::Bottleneck& each : report.load.full)
    if (each.lasts || 2 * each.full_ns > run_ns)
      toll.saturated[fmt::format("{} {} {}", each.resource, each.node, each.peer)] = each.text();
  return toll;
}

Help help_of(check::Rank rank, const Toll& before, const Toll& after) {
  const bool is_less = rank == check::Rank::kStall ? after.target < before.target / 5 * 4
                                                   : 2 * after.target <= before.target;
  Help help{after.target == 0 ? Help::kRemoves : is_less ? Help::kLessens : Help::kNone};
  const auto has_grown = [](uint64_t old, uint64_t now) { return now > old + old / 4; };
  const auto add = [&](const std::string& text, bool is_too_bad) {
    help.worse.push_back("then " + text);
    if (is_too_bad) help.degree = Help::kNone;
  };
  // A loss may hide among the records that could not be read back.
  for (const check::HarmKind& kind : check::kHarmKinds)
    if (const uint64_t now = after.harm.*kind.count; has_grown(before.harm.*kind.count, now))
      add(count_text(kind, now), kind.rank <= rank || kind.count == &check::Harm::not_read_back);
  // Records that were never processed are better off in a backlog.
  if (has_grown(before.backlog, after.backlog) &&
      has_grown(before.backlog + before.harm.never_processed,
                after.backlog + after.harm.never_processed))
    add(fmt::format("the backlog at the end is {}", after.backlog), check::Rank::kStall <= rank);
  if (after.has_worse_stall && check::Rank::kStall <= rank) help.degree = Help::kNone;
  for (const auto& [key, text] : after.saturated)
    if (!before.saturated.contains(key)) {
      add(text + " stays saturated", /*is_too_bad=*/true);
      break;
    }
  return help;
}

std::string count_text(const check::HarmKind& kind, uint64_t count) {
  if (kind.count == &check::Harm::lost)
    return count == 0 ? "loses none"
                      : fmt::format("loses {} record{}", count, count == 1 ? "" : "s");
  return fmt::format("{} {}{} {}", count == 0 ? "no" : std::to_string(count), kind.noun,
                     count == 1 ? " is" : "s are", kind.limit.outcome);
}

}  // namespace faultline::scenarios
