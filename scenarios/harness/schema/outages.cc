// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/outages.h"

#include <algorithm>
#include <ranges>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/harness/schema/role.h"
#include "scenarios/harness/schema/suggest.h"

namespace faultline::scenarios {
namespace {

// The controllers must still have a majority without the one that lost its disk.
constexpr size_t kControllersForNewDisk = 3;

void check_rack(const Fault& fault, const Cluster& cluster, std::vector<Objection>& found) {
  std::vector<std::string_view> racks{kAnyRack, kAllRacks};
  const std::vector<Broker> nodes = cluster.nodes();  // `racks` refers to them
  for (const Broker& node : nodes)
    if (!node.rack.empty() && std::ranges::find(racks, node.rack) == racks.end())
      racks.push_back(node.rack);
  if (std::ranges::find(racks, fault.rack) == racks.end())
    found.push_back(
        {".rack",
         fmt::format("rack \"{}\" does not exist{}", fault.rack, did_you_mean(fault.rack, racks)),
         fmt::format("racks: {}", fmt::join(racks, ", "))});
  if (!fault.node.empty()) found.push_back({".rack", "cannot be combined with \"node\"", {}});
  if (!fault.groups.empty()) found.push_back({".rack", "cannot be combined with \"groups\"", {}});
  if (fault.kind == FaultKind::kPartition && fault.rack == kAllRacks)
    found.push_back({".rack", "a partition of all racks leaves no node on the other side", {}});
}

// Group and transactional ids in the file. Applications may use others, which the file does not
// name.
std::vector<std::string_view> coordinated(const Scenario& scenario) {
  std::vector<std::string_view> names;
  for (const Client& client : scenario.clients) {
    if (!client.stream.empty()) names.push_back(client.stream);
    for (const char* const key : {"group.id", "transactional.id"})
      if (const auto found = client.config.find(key); found != client.config.end())
        names.push_back(found->second);
  }
  return names;
}

void check_role(const Fault& fault, const Scenario& scenario, std::vector<Objection>& found) {
  const std::optional<Role> role = parse_role(fault.role);
  if (!role)
    return found.push_back(
        {".role", fmt::format("\"{}\" is not a role", fault.role),
         R"(roles: "controller", "leader of TOPIC-PARTITION", "coordinator of GROUP", "follower of TOPIC-PARTITION")"});
  const bool is_about_others = !fault.node.empty() || !fault.rack.empty() || !fault.groups.empty();
  if (is_about_others)
    found.push_back({".role", "cannot be combined with \"node\", \"rack\" or \"groups\"", {}});
  std::vector<std::string_view> names;
  std::string_view name;
  if (role->kind == Role::Kind::kLeader) {
    name = role->partition.topic;
    for (const Topic& topic : scenario.topics) names.push_back(topic.name);
  } else if (role->kind == Role::Kind::kCoordinator) {
    name = role->client;
    names = coordinated(scenario);
    std::ranges::sort(names);
    names.erase(std::ranges::unique(names).begin(), names.end());
  }
  const bool has_applications =
      std::ranges::count(scenario.clients, ClientType::kApplication, &Client::type) > 0;
  const bool may_be_unknown = has_applications && role->kind == Role::Kind::kCoordinator;
  const auto topic = std::ranges::find(scenario.topics, name, &Topic::name);
  const auto grows = [&](const Operation& operation) {
    return operation.kind == OperationKind::kCreatePartitions && operation.topic == name;
  };
  if (role->kind == Role::Kind::kLeader && topic != scenario.topics.end() &&
      role->partition.partition >= topic->partitions &&
      std::ranges::none_of(scenario.operations, grows))
    found.push_back(
        {".role",
         fmt::format("topic \"{}\" has only partitions 0 to {}", name, topic->partitions - 1),
         {}});
  if (!name.empty() && !may_be_unknown && std::ranges::find(names, name) == names.end())
    found.push_back({".role",
                     fmt::format("\"{}\" does not exist{}", name, did_you_mean(name, names)),
                     names.empty() ? "" : fmt::format("available: {}", fmt::join(names, ", "))});
}

void check_parameters(const Fault& fault, const Scenario& scenario, std::vector<Objection>& found) {
  if (fault.cut_from != sim::CutFrom::kAll && (!fault.groups.empty() || !fault.rack.empty()))
    found.push_back({".cut_from", R"(cannot be combined with "groups" or "rack")", {}});
  if (fault.after != sim::Trigger::kNone && fault.waits_for_place())
    found.push_back({".after", "cannot be combined with \"place\"", {}});
  if (fault.after == sim::Trigger::kNone && fault.delay > Duration{})
    found.push_back({".delay", "needs \"after\"", {}});
  if (scenario.cluster.has_remote_storage && fault.node == kRemoteNode &&
      (!fault.peer.empty() || (fault.kind != FaultKind::kKill && fault.kind != FaultKind::kPause &&
                               fault.kind != FaultKind::kLinkSlow)))
    found.push_back(
        {"", "this fault cannot hit the remote store",
         "for all brokers, kill makes it fail, pause makes it hang, and link_slow makes it slow"});
  else if (scenario.cluster.has_remote_storage &&
           (fault.peer == kRemoteNode ||
            std::ranges::count(fault.groups | std::views::join, kRemoteNode) > 0))
    found.push_back({"", "the remote store can only be the \"node\" of a fault", {}});
  if (fault.kind != FaultKind::kThreadPause) return;
  const auto client = std::ranges::find(scenario.clients, fault.node, &Client::id);
  if (client == scenario.clients.end() ? scenario.cluster.has_own_brokers() : !client->is_program())
    found.push_back(
        {"",
         "thread_pause needs a real program; Faultline's own brokers and clients have no threads",
         "name an application as the \"node\", or use --brokers kafka"});
}

}  // namespace

std::vector<Objection> objections_to(const Fault& fault, const Scenario& scenario) {
  const Cluster& cluster = scenario.cluster;
  std::vector<Objection> found;
  if (!fault.rack.empty()) check_rack(fault, cluster, found);
  if (!fault.role.empty()) check_role(fault, scenario, found);
  check_parameters(fault, scenario, found);
  const bool are_apart = !cluster.controllers.empty() || !cluster.voters.empty();
  const std::vector<Broker> nodes = cluster.nodes();
  std::vector<std::string> voters;
  for (size_t i = 0; i < nodes.size(); ++i)
    if (cluster.is_voter(i)) voters.push_back(nodes[i].id);
  const bool hits_voter =
      !are_apart || fault.node.empty() || std::ranges::count(voters, fault.node) > 0;
  const bool are_too_few = voters.size() < kControllersForNewDisk;
  const bool hits_metadata =
      fault.kind == FaultKind::kDiskReplaced ||
      (fault.kind == FaultKind::kDiskDeath && (cluster.disk.count == 1 || fault.disk == 1));
  // With Kafka's rules, a voter votes again with its new disk.
  const bool needs_others =
      scenario.rules == RuleSet::kFaultline || fault.kind == FaultKind::kDiskDeath;
  if (hits_metadata && hits_voter && are_too_few && needs_others)
    found.push_back({"",
                     fmt::format("{} needs at least three {}", to_string(fault.kind),
                                 are_apart ? "controllers" : "brokers"),
                     "a controller that lost its disk cannot vote"});
  return found;
}

}  // namespace faultline::scenarios
