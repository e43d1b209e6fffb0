// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/programs/expected_topics.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "broker/metadata/topic_name.h"
#include "scenarios/harness/programs/topic_operations.h"

namespace faultline::scenarios {
namespace {

using enum OperationKind;

bool moves_partitions(const Operation& operation) {
  return operation.kind == kReassignPartitions || operation.kind == kCancelReassignment;
}

// Returns the topics whose metadata the operation changes.
std::set<std::string> changed_by(const Scenario& scenario, const Operation& operation) {
  const OperationKind kind = operation.kind;
  if (kind == kCreateTopic || kind == kDeleteTopic || kind == kCreatePartitions ||
      kind == kAlterConfigs)
    return {operation.topic};
  std::set<std::string> topics;
  if (moves_partitions(operation))
    for (const TopicPartition& each : partitions_of(scenario, operation)) topics.insert(each.topic);
  return topics;
}

void apply(const Scenario& scenario, const Operation& operation,
           std::map<std::string, ExpectedTopic>& topics) {
  if (operation.kind == kDeleteTopic) {
    topics[operation.topic] = {};
    topics[operation.topic].is_deleted = true;
  }
  if (operation.kind == kCreatePartitions)
    topics[operation.topic].partitions = operation.partition_count;
  for (const auto& [name, value] : operation.config) topics[operation.topic].config[name] = value;
  if (!moves_partitions(operation)) return;
  // A cancellation may come too late, so the replicas are unknown after it.
  for (const TopicPartition& each : partitions_of(scenario, operation)) {
    topics[each.topic].replicas.erase(each.partition);
    for (const std::string& name : operation.replicas)
      topics[each.topic].replicas[each.partition].push_back(broker_number(scenario, name));
  }
}

std::string setting_in(const ConfigValues& config, const std::string& name) {
  const auto found = config.find(name);
  return found == config.end() ? "the default of " + name : name + "=" + found->second;
}

// A reassignment ends as soon as all of its replicas are in sync.
bool has_reached(const wire::MetadataResponse::Topic::Partition& partition,
                 const std::vector<int32_t>& target) {
  const auto includes_target = [&](const std::vector<int32_t>& nodes) {
    return std::ranges::all_of(target, [&](int32_t id) { return std::ranges::count(nodes, id); });
  };
  return includes_target(partition.isr_nodes) ? partition.replica_nodes == target
                                              : includes_target(partition.replica_nodes);
}

}  // namespace

std::map<std::string, ExpectedTopic> expected_topics(
    const Scenario& scenario, const std::vector<Confirmation>& confirmations) {
  std::map<std::string, ExpectedTopic> topics;
  std::set<std::string> doubtful;
  std::set<std::string> late;
  for (const Topic& topic : scenario.topics) {
    topics[topic.name].partitions = topic.partitions;
    topics[topic.name].config = topic.config;
    // A client may have created it first.
    if (is_made_later(scenario, topic.name)) doubtful.insert(topic.name);
  }
  for (size_t i = 0; i < confirmations.size(); ++i) {
    apply(scenario, scenario.operations[i], topics);
    for (const std::string& name : changed_by(scenario, scenario.operations[i])) {
      const bool is_open = confirmations[i] == Confirmation::kNever || late.contains(name);
      if (is_open || metadata::is_internal_topic(name)) doubtful.insert(name);
      if (confirmations[i] == Confirmation::kLate) late.insert(name);
    }
  }
  for (const std::string& name : doubtful) topics.erase(name);
  return topics;
}

std::optional<Difference> difference_of(const ExpectedTopic& expected,
                                        const wire::MetadataResponse::Topic& reported,
                                        const ConfigValues& config) {
  if (!expected.is_deleted && std::ssize(reported.partitions) != expected.partitions)
    return Difference{fmt::format("{} partitions", expected.partitions),
                      fmt::format("{} partitions", reported.partitions.size())};
  for (const ConfigValues* const settings : {&expected.config, &config})
    for (const auto& [name, value] : *settings)
      if (setting_in(expected.config, name) != setting_in(config, name))
        return Difference{setting_in(expected.config, name), setting_in(config, name)};
  for (const auto& partition : reported.partitions) {
    const auto target = expected.replicas.find(partition.partition_index);
    if (target == expected.replicas.end() || has_reached(partition, target->second)) continue;
    const auto text_of = [&](const std::vector<int32_t>& nodes) {
      return fmt::format("the replicas {} for partition {}", fmt::join(nodes, ", "), target->first);
    };
    return Difference{text_of(target->second), text_of(partition.replica_nodes)};
  }
  return std::nullopt;
}

}  // namespace faultline::scenarios
