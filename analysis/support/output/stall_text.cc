// SPDX-License-Identifier: Apache-2.0
// The stalls of a run or a campaign in words.
#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/support/output/outcome_text.h"
#include "analysis/support/output/text.h"

namespace faultline::report {

namespace {

using check::Activity;
using check::Stall;

constexpr std::string_view kStalled = "STALLED";

OutcomeLine never_stalled() {
  return {kStalled, "no wait of " + check::length_text(check::kStallMinNs) + " or more"};
}

// Describes the other stalls that have the same cause.
std::string others_text(const Stall& worst, const std::vector<Stall>& stalls) {
  std::vector<std::pair<int64_t, int64_t>> times;
  std::map<Activity, int64_t> longest_ns;
  for (const Stall& each : stalls) {
    if (each.cause().root != worst.cause().root) continue;
    const auto overlaps = [&](const auto& time) {
      return time.first < each.to_ns() && each.from_ns < time.second;
    };
    if (each.activity == Activity::kCommits && worst.activity != each.activity) continue;
    if (each.activity != worst.activity)
      longest_ns.try_emplace(each.activity, each.length_ns);
    else if (std::ranges::none_of(times, overlaps))
      times.emplace_back(each.from_ns, each.to_ns());
  }
  std::string text = times.size() > 1 ? fmt::format("; the longest of {}", times.size()) : "";
  for (const auto& [activity, ns] : longest_ns)
    text += fmt::format("; {} for {}", to_string(activity), check::length_text(ns));
  return text;
}

}  // namespace

std::string stall_text(const Stall& stall) {
  std::string text = fmt::format("{} of {}", to_string(stall.activity),
                                 check::list_text({stall.clients.begin(), stall.clients.end()}));
  const bool is_total = stall.is_total() && stall.activity != Activity::kCommits;
  if (is_total)
    text = stall.activity == Activity::kWrites ? "all writes" : "all " + text;
  else if (stall.partitions.size() == 1)
    text += " in " + stall.partitions.begin()->to_string();
  else if (!stall.partitions.empty())
    text += fmt::format(" in {} partitions", grouped(stall.partitions.size()));
  if (is_total && stall.length_ns - stall.total_ns > check::kSecondNs)
    text += fmt::format(" for {}, some", check::length_text(stall.total_ns));
  text += fmt::format(" {} {}, from {}.{} s", stall.is_backlog ? "were late by up to" : "for",
                      check::length_text(stall.length_ns), stall.from_ns / check::kSecondNs,
                      stall.from_ns / 100'000'000 % 10);
  if (stall.is_endless)
    text += " until the end";
  else if (stall.outlasts_faults && !stall.is_backlog)
    text += " until the run healed all faults (until.time)";
  else if (stall.is_backlog)
    text += fmt::format(" to {}.{} s", stall.to_ns() / check::kSecondNs,
                        stall.to_ns() / 100'000'000 % 10);
  if (!stall.stuck.empty()) {
    const auto& [partition, stuck] = *stall.stuck.begin();
    text += fmt::format("; stuck at {}@{}", partition.to_string(), stuck.offset);
    if (stuck.fetches > 1) text += fmt::format(", which it fetched {} times", stuck.fetches);
    if (const size_t more = stall.stuck.size() - 1; more > 0)
      text += fmt::format(", and in {} more partition{}", more, more == 1 ? "" : "s");
  }
  if (stall.refused > 0)
    text +=
        fmt::format("; {} record{} refused", grouped(stall.refused), stall.refused == 1 ? "" : "s");
  if (stall.in_doubt > 0)
    text += fmt::format("{} {} in doubt", stall.refused > 0 ? "," : ";", grouped(stall.in_doubt));
  return text;
}

std::string cause_text(const Stall& stall) {
  std::string text;
  for (const check::Cause& cause : stall.causes) {
    if (!text.empty()) text += fmt::format("; for {}, ", check::length_text(cause.length_ns));
    text += cause ? cause.text : "unexplained: the state of the cluster shows no cause";
  }
  return text;
}

// Writes matter most, and commits least.
const Stall& worst_of(const std::vector<Stall>& stalls) {
  return *std::ranges::max_element(stalls, {}, [](const Stall& each) {
    return each.length_ns / (2 + static_cast<int>(each.activity));
  });
}

StallSummary summary_of(const std::vector<Stall>& stalls) {
  if (stalls.empty()) return {.longest_ns = 0};
  const Stall& worst = worst_of(stalls);
  StallSummary summary{worst.length_ns, stall_text(worst), cause_text(worst)};
  for (const OutcomeLine& line : advice_lines(worst.advice))
    if (line.label == "try") summary.advice = line.text;
  for (const Stall& each : stalls) summary.causes.emplace(to_string(each.cause().root));
  return summary;
}

OutcomeLines stall_lines(const check::CheckReport& report) {
  if (report.stalls.empty())
    return report.acked > 0 && !report.failover ? OutcomeLines{never_stalled()} : OutcomeLines{};
  const check::PropertyResult* const limits = report.property("A2");
  const Mood mood = limits != nullptr && limits->violations > 0 ? Mood::kBad : Mood::kWarning;
  OutcomeLines lines;
  std::vector<Stall> rest = report.stalls;
  std::erase_if(rest, [](const Stall& each) {
    return each.cause().kind == check::Cause::kSiteFailover;
  });  // see failover_lines()
  for (int shown = 0; shown < 2 && !rest.empty(); ++shown) {
    const Stall worst = worst_of(rest);
    std::string text = stall_text(worst) + others_text(worst, rest);
    std::erase_if(rest, [&](const Stall& each) { return each.cause().root == worst.cause().root; });
    if (shown == 1 && !rest.empty())
      text += fmt::format("; {} more with other causes", rest.size());
    lines.push_back({kStalled, text, mood});
    lines.push_back({"because", cause_text(worst)});
    if (shown == 0) std::ranges::move(advice_lines(worst.advice), std::back_inserter(lines));
  }
  return lines;
}

OutcomeLines stall_lines(const RunCounts& counts) {
  const StallSummary& worst = counts.worst_stall;
  if (worst.longest_ns < 0 || (worst.longest_ns == 0 && counts.held + counts.violated == 0))
    return {};
  if (worst.longest_ns == 0) return {never_stalled()};
  OutcomeLines lines{{kStalled,
                      fmt::format("in {} of {} run{}; at worst, with seed {}: {}",
                                  grouped(counts.runs_with_stall), grouped(counts.runs),
                                  counts.runs == 1 ? "" : "s", counts.worst_seed, worst.what),
                      Mood::kWarning},
                     {"because", worst.because}};
  if (!worst.advice.empty()) lines.push_back({"try", worst.advice});
  std::vector<std::string> causes;
  for (const auto& [cause, seeds] : counts.stalled_seeds) {
    const std::span first = std::span(seeds).first(std::min<size_t>(seeds.size(), 3));
    causes.push_back(fmt::format(
        "{}: {}{}", cause, fmt::join(first, ", "),
        seeds.size() > 3 ? fmt::format(" and {} more", grouped(seeds.size() - 3)) : ""));
  }
  lines.push_back({"seeds", fmt::format("{}", fmt::join(causes, "; "))});
  return lines;
}

}  // namespace faultline::report
