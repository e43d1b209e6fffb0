// SPDX-License-Identifier: Apache-2.0
#include "analysis/review/service/outcome.h"

#include <algorithm>
#include <ranges>

namespace faultline::review {

namespace {

using check::FollowedInput;
using Inputs = std::vector<FollowedInput>;

bool are_uniform(const Inputs& inputs) {
  return std::ranges::all_of(inputs, [&](const FollowedInput& each) {
    return each.results == inputs.front().results && each.copies == inputs.front().copies;
  });
}

void compare_results(const FollowedInput& input, const FollowedInput& healthy, Outcome& outcome) {
  uint32_t missing = 0;
  uint32_t surplus = 0;
  std::set<std::string> lacking;
  for (const auto& [topic, count] : healthy.results) {
    const uint32_t each = std::max(1U, count / healthy.copies);
    const uint32_t due = count * input.copies / healthy.copies;
    const uint32_t got = input.results.contains(topic) ? input.results.at(topic) : 0;
    missing = std::max(missing, (due - std::min(due, got) + each - 1) / each);
    if (got < due) lacking.insert(topic);
    surplus = std::max(surplus, got - std::min(due, got));
  }
  missing = std::min(missing, input.copies);
  outcome.repeated = outcome.repeated.value_or(0) + std::min(surplus, input.copies);
  if (std::ranges::any_of(
          input.results, [&](const auto& each) { return !healthy.results.contains(each.first); })) {
    outcome.diverted += missing;
    return;
  }
  outcome.lacking.merge(lacking);
  const uint32_t waiting = std::min(missing, input.open);
  outcome.waiting += waiting;
  outcome.dropped = outcome.dropped.value_or(0) + missing - waiting;
}

void compare_inputs(const Inputs& inputs, const Inputs& healthy, Insight insight,
                    Outcome& outcome) {
  std::map<uint64_t, const FollowedInput*> known;
  for (const FollowedInput& each : healthy) known[each.digest] = &each;
  const FollowedInput* const usual =
      !healthy.empty() && are_uniform(healthy) ? healthy.data() : nullptr;
  for (const FollowedInput& input : inputs) {
    const FollowedInput* const before = known.contains(input.digest) ? known[input.digest] : usual;
    outcome.inputs += input.copies;
    if (insight == Insight::kCommits)
      outcome.waiting += input.open;
    else if (before != nullptr)
      compare_results(input, *before, outcome);
    else if (input.results.empty() && input.open > 0)
      outcome.waiting += input.open;
    else
      outcome.unjudged += input.copies;
  }
}

// Adds the topics in which an input has a result besides all those that it should have.
void add_moved(const Inputs& inputs, const Inputs& healthy, std::set<std::string>& moved) {
  std::map<uint64_t, const FollowedInput*> known;
  for (const FollowedInput& each : healthy) known[each.digest] = &each;
  for (const FollowedInput& input : inputs) {
    if (!known.contains(input.digest)) continue;
    const auto& due = known[input.digest]->results;
    if (!std::ranges::includes(std::views::keys(input.results), std::views::keys(due))) continue;
    for (const auto& [topic, count] : input.results)
      if (!due.contains(topic)) moved.insert(topic);
  }
}

uint64_t open_inputs(const Sighting& seen) {
  uint64_t open = 0;
  for (const auto& [topic, inputs] : seen.inputs)
    for (const FollowedInput& input : inputs) open += input.open;
  return open;
}

void compare_own_records(const Sighting& seen, const Sighting& healthy, Insight insight,
                         Outcome& outcome) {
  const auto is_repeated = [](const FollowedInput& each) { return each.result_count() > 1; };
  std::set<uint64_t> sent;
  uint64_t dropped = 0;
  for (const FollowedInput& record : seen.own_records) {
    sent.insert(record.digest);
    const bool is_in_flight = !seen.has_finished && seen.end_ns - record.acked_ns < seconds(10).ns;
    dropped += record.results.empty() && !is_in_flight ? 1 : 0;
  }
  outcome.inputs = seen.own_records.size();
  // A record that expires inside a library leaves a gap among those of the healthy run.
  bool is_passed = seen.has_finished && healthy.has_finished;
  if (insight == Insight::kSameRecords)
    for (const FollowedInput& record : std::views::reverse(healthy.own_records)) {
      is_passed |= sent.contains(record.digest);
      if (!is_passed || sent.contains(record.digest)) continue;
      ++dropped;
      ++outcome.inputs;
    }
  if (std::ranges::any_of(healthy.own_records, is_repeated))
    return;  // equal records have no identity
  outcome.dropped = dropped;
  outcome.repeated = std::ranges::count_if(seen.own_records, is_repeated);
}

}  // namespace

bool is_uniform(const Sighting& seen) {
  return std::ranges::all_of(std::views::values(seen.inputs), are_uniform);
}

std::set<std::string> forget_unsteady(std::span<Sighting> others, Sighting& healthy) {
  std::set<std::string> unsteady;
  for (auto& [source, inputs] : healthy.inputs) {
    std::set<std::string> moved;
    for (Sighting& other : others) add_moved(other.inputs[source], inputs, moved);
    for (const std::string& topic : moved) {
      size_t erased = 0;
      for (FollowedInput& input : inputs) erased += input.results.erase(topic);
      if (erased == 0) continue;
      unsteady.insert(topic);
      for (Sighting& other : others)
        for (FollowedInput& input : other.inputs[source]) input.results.erase(topic);
    }
  }
  return unsteady;
}

Outcome outcome_of(const Sighting& seen, const Sighting& healthy, Insight insight, int64_t end_ns) {
  Outcome outcome{.read_again = seen.read_again, .delay_ns = seen.delay_ns, .checks = seen.checks};
  // It may have to wait for its database at first.
  const std::vector<int64_t>& work_ns =
      healthy.reads_ns.empty() ? healthy.sends_ns : healthy.reads_ns;
  outcome.crashes = static_cast<uint64_t>(std::ranges::count_if(
      seen.crashes_ns, [&](int64_t ns) { return work_ns.empty() || ns >= work_ns.front(); }));
  if (outcome.crashes > 0) outcome.crash = seen.crash;
  if (insight == Insight::kOwnRecords || insight == Insight::kSameRecords) {
    compare_own_records(seen, healthy, insight, outcome);
    outcome.topics = healthy.written;
    outcome.is_stuck = healthy.has_finished
                           ? !seen.has_finished
                           : healthy.last_ack_ns > end_ns && seen.last_ack_ns < end_ns;
    return outcome;
  }
  if (insight == Insight::kResults) outcome.dropped = outcome.repeated = 0;
  for (const auto& [topic, inputs] : seen.inputs) {
    const auto harm = [&] {
      return std::tuple(outcome.dropped, outcome.repeated, outcome.waiting);
    };
    const auto before = harm();
    compare_inputs(inputs, healthy.inputs.contains(topic) ? healthy.inputs.at(topic) : Inputs{},
                   insight, outcome);
    if (harm() != before) outcome.topics.insert(topic);
  }
  if (insight == Insight::kCommits) {
    // Some clients never commit the last record of a partition.
    outcome.waiting -= std::min(outcome.waiting, open_inputs(healthy));
    if (seen.skipped > 0) outcome.dropped = seen.skipped;
  }
  outcome.is_stuck = outcome.waiting > 0;
  return outcome;
}

}  // namespace faultline::review
