// SPDX-License-Identifier: Apache-2.0
// Checks operations: everything that they name must exist at that time.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "broker/metadata/topic_name.h"
#include "scenarios/harness/schema/config.h"
#include "scenarios/harness/schema/resolve.h"
#include "scenarios/harness/schema/units.h"

namespace faultline::scenarios {
namespace {

using enum OperationKind;

// Returns the number of partitions with which the brokers create an internal topic, or 0 for any
// other topic.
int64_t internal_partitions(const Scenario& scenario, const std::string& topic) {
  if (topic == metadata::kOffsetsTopicName)
    return broker_integer(scenario, "offsets.topic.num.partitions");
  if (topic == metadata::kTransactionsTopicName)
    return broker_integer(scenario, "transaction.state.log.num.partitions");
  if (topic == metadata::kShareStateTopicName)
    return broker_integer(scenario, "share.coordinator.state.topic.num.partitions");
  return 0;
}

class Checker {
 public:
  Checker(const Scenario& scenario, const Places& places, Report& report)
      : scenario_(scenario), places_(places), report_(report) {
    for (const Topic& topic : scenario.topics) partitions_[topic.name] = topic.partitions;
    for (const Operation& operation : scenario.operations)
      if (operation.kind == kCreateTopic) to_come_.insert(operation.topic);
  }

  void check(const Operation& operation, const std::string& path) {
    if (operation.episode > 0 && !scenario_.faults.has_episodes())
      error(path + ".episode", "the faults have no episodes");
    else if (operation.episode == 0 && scenario_.operations.back().episode > 0)
      error(path, "needs an \"episode\", because other operations have one");
    if (operation.at >= scenario_.time && !scenario_.faults.has_episodes())
      error(path + ".at",
            fmt::format("{} is too late: the workload ends at {}", format_duration(operation.at),
                        format_duration(scenario_.time)));
    if (!operation.topic.empty()) check_topic(operation, path);
    for (const AssignedPartition& each : operation.partitions) {
      check(each, path + ".partitions");
      const bool changes_offsets = operation.kind == kDeleteRecords ||
                                   operation.kind == kResetOffsets ||
                                   operation.kind == kDeleteGroup;
      if (changes_offsets && !operation.topic.empty() && each.topic != operation.topic)
        report_.warning(places_.find(path + ".topic"), path + ".topic",
                        fmt::format("has no effect, because `partitions` names {}-{}", each.topic,
                                    each.partition),
                        "set either `topic` or `partitions`");
      if (changes_offsets && internal_partitions(scenario_, each.topic) > 0)
        error(path + ".partitions",
              fmt::format(
                  "topic \"{}\" is internal: its partitions can only be moved or get other leaders",
                  each.topic));
    }
    for (const std::string& replica : operation.replicas) check(replica, path + ".replicas");
    if (operation.kind == kReassignPartitions && operation.replicas.empty())
      error(path + ".replicas", "name the brokers that get the partitions");
    if (operation.kind == kAlterConfigs && operation.config.empty())
      error(path + ".config", "name the settings to change");
    if (operation.kind == kMoveReplicas) check(operation.node, path + ".node");
    if (operation.kind == kResetOffsets || operation.kind == kDeleteGroup)
      check_group(operation, path);
    if (operation.kind == kAddController || operation.kind == kRemoveController)
      check_controller(operation, path);
  }

 private:
  // Tracks which topics exist, in the order of the operations.
  void check_topic(const Operation& operation, const std::string& path) {
    const std::string& topic = operation.topic;
    const auto partitions = partitions_.find(topic);
    if (partitions == partitions_.end())
      return error(path + ".topic", fmt::format("topic \"{}\" does not exist", topic),
                   operation.kind == kCreateTopic
                       ? "describe it in `topics`; the operation creates it at this time"
                       : "");
    if (deleted_.contains(topic))
      return error(path + ".topic", fmt::format("topic \"{}\" has been deleted by then", topic),
                   "a new topic needs another name");
    const bool is_to_come = to_come_.contains(topic);
    if (operation.kind == kCreateTopic) {
      to_come_.erase(topic);
      if (is_to_come) return warn_of_early_clients(operation, path);
      return error(path + ".topic", fmt::format("topic \"{}\" is created twice", topic));
    }
    if (is_to_come)
      return error(path + ".topic",
                   fmt::format("topic \"{}\" has not been created by then", topic));
    if (operation.kind == kDeleteTopic) check_deletion(topic, path);
    if (operation.kind == kDeleteRecords && is_only_compacted(topic))
      error(path + ".topic",
            fmt::format("topic \"{}\" is compacted: Kafka does not delete its records on request",
                        topic));
    if (operation.kind != kCreatePartitions) return;
    if (operation.partition_count > 0 && operation.partition_count <= partitions->second)
      error(path + ".partitions",
            fmt::format("topic \"{}\" already has {} partitions, and partitions cannot be removed",
                        topic, partitions->second));
    partitions->second = std::max(partitions->second, operation.partition_count);
  }

  bool is_only_compacted(const std::string& topic) const {
    const auto found = std::ranges::find(scenario_.topics, topic, &Topic::name);
    const auto policy = found->config.find("cleanup.policy");
    return policy != found->config.end() && policy->second == "compact";
  }

  void check_deletion(const std::string& topic, const std::string& path) {
    for (const Stream& stream : scenario_.streams)
      if (std::ranges::count(streams::topics_of(stream.topology), topic) > 0)
        error(path + ".topic", fmt::format("stream \"{}\" needs this topic", stream.topology.name));
    deleted_.insert(topic);
  }

  // Warns about clients that start before their topic is created. Their metadata requests would
  // create it with the brokers' defaults.
  void warn_of_early_clients(const Operation& operation, const std::string& path) {
    const auto setting = scenario_.cluster.config.find("auto.create.topics.enable");
    if (setting != scenario_.cluster.config.end() && setting->second == "false") return;
    for (const Client& client : scenario_.clients) {
      const bool uses_it =
          client.to == operation.topic || std::ranges::count(client.topics, operation.topic) > 0;
      if (!uses_it || client.start >= operation.at) continue;
      return report_.warning(places_.find(path + ".topic"), path + ".topic",
                             fmt::format("client \"{}\" starts earlier, so its requests create the "
                                         "topic with the brokers' defaults",
                                         client.id),
                             "cluster.config: \"auto.create.topics.enable\": false");
    }
  }

  void check_group(const Operation& operation, const std::string& path) {
    const bool has_consumer = std::ranges::any_of(scenario_.clients, [&](const Client& client) {
      const auto group = client.config.find("group.id");
      return group != client.config.end() && group->second == operation.group;
    });
    if (!has_consumer && !operation.group.empty())
      error(path + ".group", fmt::format("no client has the group.id \"{}\"", operation.group));
    if (operation.to == NewPosition::kOffset && operation.offset < 0)
      error(path + ".offset", "set the offset at which the group continues");
  }

  void check_controller(const Operation& operation, const std::string& path) {
    const Cluster& cluster = scenario_.cluster;
    if (cluster.is_alone())
      error(path + ".do", "a single broker cannot add or remove controllers");
    else if (cluster.controllers.empty())
      check(operation.node, path + ".node");
    else if (std::ranges::find(cluster.controllers, operation.node, &Broker::id) ==
             cluster.controllers.end())
      error(path + ".node", fmt::format("controller \"{}\" does not exist", operation.node));
  }

  void check(const AssignedPartition& partition, const std::string& path) {
    if (partition.topic.empty()) return;  // reported when read
    const std::string& topic = partition.topic;
    const int64_t internal = internal_partitions(scenario_, topic);
    if (internal == 0 && !partitions_.contains(topic))
      return error(path, fmt::format("topic \"{}\" does not exist", topic));
    if (deleted_.contains(topic))
      return error(path, fmt::format("topic \"{}\" has been deleted by then", topic));
    const int64_t count = internal > 0 ? internal : partitions_[topic];
    if (partition.partition >= count)
      error(path, fmt::format("topic \"{}\" has only partitions 0 to {}", topic, count - 1));
  }
  void check(const std::string& broker, const std::string& path) {
    const auto& brokers = scenario_.cluster.brokers;
    if (std::ranges::find(brokers, broker, &Broker::id) == brokers.end())
      error(path, fmt::format("broker \"{}\" does not exist", broker));
  }
  void error(const std::string& path, std::string message, std::string hint = {}) {
    report_.error(places_.find(path), path, std::move(message), std::move(hint));
  }

  const Scenario& scenario_;
  const Places& places_;
  Report& report_;
  std::map<std::string, int64_t> partitions_;  // of each topic
  std::set<std::string> to_come_;              // topics that will be created
  std::set<std::string> deleted_;
};

}  // namespace

void resolve_operations(const Scenario& scenario, const Places& places, Report& report) {
  Checker checker(scenario, places, report);
  for (size_t i = 0; i < scenario.operations.size(); ++i)
    checker.check(scenario.operations[i], fmt::format("operations[{}]", i));
  const auto time_of = [](const Operation& each) { return std::pair(each.episode, each.at); };
  for (size_t i = 1; i < scenario.operations.size(); ++i) {
    const std::string path = fmt::format("operations[{}].at", i);
    if (time_of(scenario.operations[i]) < time_of(scenario.operations[i - 1]))
      report.error(places.find(path), path, "operations must be sorted by time", {});
  }
}

}  // namespace faultline::scenarios
