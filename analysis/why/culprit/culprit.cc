// SPDX-License-Identifier: Apache-2.0
#include "analysis/why/culprit/culprit.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "analysis/why/culprit/suspects.h"

namespace faultline::why {
namespace {

using check::RuleId;

// The rules that a node breaks in a single step. The last event of their findings is that step.
constexpr RuleId kOfSteps[] = {
    // logs
    "ack-after-fsync", "failed-fsync-not-durable", "log-offsets-gapless", "acked-offsets-in-log",
    "high-watermark-in-log", "log-head-kept", "deleted-records-stay-deleted",
    "recovered-batches-gapless", "recovered-batches-were-written", "recovered-end-after-batches",
    "recovered-end-between-batches", "flushed-records-kept", "retention-respected",
    "rebuilt-state-matches-log", "time-search-finds-first",
    // replicas and controllers
    "follower-log-start-in-bounds", "leader-waits-for-in-sync", "leader-commits-first",
    "reads-below-high-watermark", "leader-was-eligible", "new-leader-new-epoch",
    "one-leader-per-epoch", "snapshot-equals-metadata", "stored-epoch-kept",
    "no-vote-after-disk-loss", "one-vote-per-epoch", "vote-stored-before-sent",
    "leader-was-elected", "vote-for-complete-log", "majority-has-committed",
    "own-epoch-committed-first",
    // transactions
    "one-producer-per-epoch", "fenced-producer-writes-nothing", "forced-abort-fences",
    "transaction-states-in-order", "stored-decisions-kept", "transactions-get-their-time",
    "stable-offset-in-high-watermark", "stable-offset-waits", "markers-match-decision",
    "complete-after-markers", "complete-after-committed-markers", "aborted-transactions-listed",
    // groups and their members
    "generations-rise", "one-owner-per-generation", "subscribed-topics-only",
    "all-partitions-assigned", "planned-partitions-received", "one-assignment-per-generation",
    "epochs-rise", "changed-group-rebalances", "only-members-commit", "committed-offset-retained",
    "committed-was-delivered", "commits-go-forward", "start-asks-the-group", "start-after-reset",
    "start-at-committed-offset", "reader-continues", "read-offsets-gapless", "group-skips-nothing",
    "one-worker-per-record", "finished-record-stays-so", "deliveries-limited"};

// The rules that are broken by waiting too long for a partition or a coordinator.
constexpr RuleId kOfWaits[] = {"dead-leader-replaced",
                               "elected-leader-leads",
                               "slow-replica-leaves-in-sync",
                               "recovered-replica-back-in-sync",
                               "working-partition-acks",
                               "committed-records-served",
                               "working-group-reads",
                               "sends-acked-in-time",
                               "acked-records-readable",
                               "reader-reaches-end",
                               "works-after-faults",
                               "coordinators-answer",
                               "joined-member-assigned",
                               "record-arrives-in-time",
                               "partition-has-reader",
                               "acked-records-consumed",
                               "transactions-end",
                               "operations-end"};

bool is_one_of(std::span<const RuleId> rules, const std::string& rule) {
  return std::ranges::any_of(rules, [&](const RuleId& each) { return std::string(each) == rule; });
}

std::optional<Decision> step_of(const RunEvents& events, const check::Finding& finding) {
  if (finding.events.empty() || !is_one_of(kOfSteps, finding.rule)) return std::nullopt;
  const std::optional<uint64_t> index = events.find(finding.events.back());
  if (!index) return std::nullopt;
  const EventHeader header = events.header(*index);
  return Decision{.index = *index,
                  .time_ns = header.time_ns,
                  .who = events.node_name(header.node),
                  .what = fmt::format("{}: {} (expected: {})", finding.subject.to_string(),
                                      finding.observed, finding.expectation()),
                  .kind = finding.rule,
                  .is_wrong = true,
                  .is_finding = true};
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

std::optional<Decision> find_culprit(const RunEvents& events, const Failure& failure) {
  std::optional<Decision> first;
  const auto consider = [&](std::optional<Decision> step) {
    if (step && step->index <= failure.last && (!first || step->index < first->index))
      first = std::move(step);
  };
  for (const check::Subject& subject : subjects_of(failure))
    for (Decision& decision : decisions_of(events, subject, failure.last))
      if (decision.is_wrong) consider(std::move(decision));
  if (failure.violations.empty()) return first;
  for (const auto search : {suspect_of_writes, suspect_of_coordinators, suspect_of_controllers})
    consider(search(events, failure));
  for (const check::Finding& violation : failure.violations) consider(step_of(events, violation));
  if (first || !is_one_of(kOfWaits, failure.finding.rule)) return first;
  return awaited_by_partitions(events, failure).or_else([&] {
    return awaited_by_clients(events, failure);
  });
}

}  // namespace faultline::why
