// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/lasting_causes.h"

#include <algorithm>

#include <fmt/format.h>

#include "scenarios/harness/run/quorum_facts.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::scenarios {

namespace {

// Returns whether a finding is about a client that waits for the coordinator of this internal
// topic.
bool waits_for(const std::string& topic, std::string_view property, const check::Finding& finding) {
  if (topic.starts_with("share")) return property == "Sg4";
  if (finding.subject.name.starts_with("transactional.id "))
    return topic.starts_with("transaction");
  return topic.starts_with("offsets") && finding.subject.name.starts_with("group ");
}

// Each of these functions returns a cause, or an empty string.

std::string missing_internal_topic(const Scenario& scenario, const check::PropertyResult& result) {
  constexpr int64_t kSegmentMin = 1 << 20;  // KIP-1030
  for (const std::string topic :
       {"offsets.topic", "transaction.state.log", "share.coordinator.state.topic"}) {
    if (std::ranges::any_of(result.findings, [&](const check::Finding& each) {
          return each.kind == check::Finding::Kind::kViolation &&
                 !waits_for(topic, result.property.id, each);
        }))
      continue;
    const std::string copies = topic + ".replication.factor";
    if (scenario.cluster.config.contains(copies) &&
        broker_integer(scenario, copies) > std::ssize(scenario.cluster.brokers))
      return copies + " exceeds the number of brokers";
    if (broker_integer(scenario, topic + ".segment.bytes") < kSegmentMin)
      return topic + ".segment.bytes is below the least segment.bytes of a topic";
  }
  return {};
}

std::string expiring_timeout(const Scenario& scenario) {
  constexpr int64_t kQuorumFetchWaitMs = 500;
  const int64_t trip_ms =
      (scenario.cluster.network.latency.p99 * 2 + scenario.cluster.disk.fsync.p99).to_ms();
  const auto ms = [&](const std::string& name) { return broker_integer(scenario, name); };
  if (ms("controller.quorum.fetch.timeout.ms") - trip_ms <= kQuorumFetchWaitMs)
    return "controller.quorum.fetch.timeout.ms expires during an idle fetch";
  if (ms("initial.broker.registration.timeout.ms") < ms("broker.session.timeout.ms"))
    return "initial.broker.registration.timeout.ms expires before the session of the previous "
           "process";
  for (const std::string kind : {"broker", "group.consumer", "group.share"})
    if (ms(kind + ".session.timeout.ms") - trip_ms <= ms(kind + ".heartbeat.interval.ms"))
      return kind + ".session.timeout.ms expires between two heartbeats";
  return {};
}

std::string outdated_node(const Scenario& scenario) {
  if (!scenario.cluster.has_own_brokers() || scenario.cluster.release == sim::BrokerRelease::k40 ||
      std::ranges::count(scenario.operations, OperationKind::kSetRelease, &Operation::kind) > 0)
    return {};
  const auto goes_back = [](const Fault& fault) {
    return fault.release == sim::BrokerRelease::k40;
  };
  return std::ranges::any_of(scenario.faults.timeline, goes_back)
             ? "a node of release 4.0 cannot start while cluster.release is newer"
             : "";
}

std::string lost_quorum(const Scenario& scenario, const check::Timeline& timeline) {
  const std::vector<Broker> nodes = scenario.cluster.nodes();
  const std::vector<int32_t> voters = controllers_of(scenario);
  const auto emptied = std::ranges::count_if(voters, [&](int32_t voter) {
    return std::ranges::any_of(timeline.marks, [&](const check::Timeline::Mark& mark) {
      return mark.node == nodes[static_cast<size_t>(voter) - 1].id &&
             (mark.what == "disk_replaced" ||
              (mark.what == "disk_death" && scenario.cluster.disk.count == 1));
    });
  });
  return 2 * emptied < std::ssize(voters)
             ? ""
             : fmt::format("{} of {} controllers have lost their metadata", emptied, voters.size());
}

void permit_all(check::PropertyResult& result, std::string sentence) {
  result.excused["error-demanded"] += std::exchange(result.violations, 0);
  result.violations_in.clear();
  result.too_short_ns = 0;
  std::erase_if(result.findings, [](const check::Finding& each) {
    return each.kind == check::Finding::Kind::kViolation;
  });
  result.verdict = check::Verdict::kUnknown;
  result.permissions.insert(std::move(sentence));
}

}  // namespace

void permit_lasting_causes(const Scenario& scenario, check::CheckReport& report) {
  constexpr std::string_view kOfProgress[] = {"L1", "L2", "L3", "L4", "Gp5", "Gp7", "T7", "Sg4"};
  const auto is_vote = [](const check::Finding& each) {
    return each.rule == "no-vote-after-disk-loss";
  };
  const bool may_vote = scenario.rules != RuleSet::kFaultline &&
                        std::ranges::count(scenario.rules_on, "forgetful_observe") == 0;
  for (check::PropertyResult& result : report.properties) {
    if (result.violations == 0) continue;
    if (may_vote && result.property.id == "I9" && std::ranges::all_of(result.findings, is_vote))
      permit_all(
          result,
          "a controller voted with a new disk: controller.quorum.voters has no directory ids");
    if (std::ranges::count(kOfProgress, result.property.id) == 0) continue;
    for (const std::string& cause :
         {missing_internal_topic(scenario, result), expiring_timeout(scenario),
          outdated_node(scenario), lost_quorum(scenario, report.timeline)})
      if (!cause.empty()) permit_all(result, "the cluster does not recover: " + cause);
  }
}

}  // namespace faultline::scenarios
