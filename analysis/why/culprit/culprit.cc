// SPDX-License-Identifier: Apache-2.0
#include "analysis/why/culprit/culprit.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/why/culprit/suspects.h"
#include "scenarios/check/rules.h"

namespace faultline::why {
namespace {

using check::Rule;

constexpr Search* kOfWrongSteps[] = {
    suspect_of_votes,           suspect_of_metadata,    suspect_of_controllers,
    suspect_of_in_sync_sets,    suspect_of_fetches,     suspect_of_writes,
    suspect_of_producers,       suspect_of_consumers,   suspect_of_coordinators,
    suspect_of_transactions,    suspect_of_offsets,     suspect_of_classic_groups,
    suspect_of_consumer_groups, suspect_of_share_groups};
// Each depends on those before it, so the first that is overdue explains the others.
constexpr Search* kOfOverdueSteps[] = {awaited_by_controllers,     awaited_by_partitions,
                                       awaited_by_coordinators,    awaited_by_classic_groups,
                                       awaited_by_consumer_groups, awaited_by_clients};

std::optional<Decision> step_of(const RunEvents& events, const check::Finding& finding) {
  if (finding.events.empty() || check::breach_of(finding.rule) != Rule::kStep) return std::nullopt;
  const std::optional<uint64_t> index = events.find(finding.events.back());
  if (!index) return std::nullopt;
  const EventHeader header = events.header(*index);
  return Decision{.index = *index,
                  .time_ns = header.time_ns,
                  .who = events.node_name(header.node),
                  .what = fmt::format("{}: {} (expected: {})", finding.subject.to_string(),
                                      finding.observed, finding.expectation()),
                  .kind = finding.rule,
                  .nature = Decision::kFinding};
}

// The culprit may be in any partition that has a violation.
std::vector<check::Subject> subjects_of(const Failure& failure) {
  std::vector<check::Subject> subjects{failure.finding.subject};
  for (const check::Finding& each : failure.violations) {
    const TopicPartition& id = each.subject.partition;
    if (!id.topic.empty() && std::ranges::count(subjects, id, &check::Subject::partition) == 0)
      subjects.push_back({.partition = id});
  }
  return subjects;
}

}  // namespace

uint64_t last_event_of(const RunEvents& events, const Failure& failure) {
  uint64_t last = std::min(failure.last, events.size() - 1);
  if (check::breach_of(failure.finding.rule) == Rule::kWait)
    while (last + 1 < events.size() &&
           events.header(last + 1).time_ns <= failure.finding.detected_ns)
      ++last;
  return last;
}

std::optional<Decision> find_culprit(const RunEvents& events, const Failure& failure) {
  const uint64_t last = last_event_of(events, failure);
  std::optional<Decision> first;
  const auto consider = [&](std::optional<Decision> step) {
    if (!step || step->index > last) return;
    if (!first || std::pair(step->index, step->time_ns) < std::pair(first->index, first->time_ns))
      first = std::move(step);
  };
  for (const check::Subject& subject : subjects_of(failure))
    for (Decision& decision : decisions_of(events, subject, last))
      if (decision.is_wrong()) consider(std::move(decision));
  if (failure.violations.empty()) return first;
  for (const check::Finding& violation : failure.violations) consider(step_of(events, violation));
  for (Search* const search : kOfWrongSteps) consider(search(events, failure));
  if (first || check::breach_of(failure.finding.rule) != Rule::kWait) return first;
  for (Search* const search : kOfOverdueSteps)
    if (std::optional<Decision> step = search(events, failure)) return step;
  return std::nullopt;
}

}  // namespace faultline::why
