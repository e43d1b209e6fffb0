// SPDX-License-Identifier: Apache-2.0
#include "analysis/deployment/identity.h"

#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace faultline::deployment {

const std::string& home_of(const Deployment& deployment) {
  return deployment.environment.empty() ? deployment.file : deployment.environment;
}

std::string identity_of(const Deployment& deployment) {
  return fmt::format("{}\n{}\n{}", home_of(deployment), deployment.space, deployment.name);
}

std::string behavior_of(const Deployment& deployment) {
  std::multiset<std::string> parts;
  const auto add = [&](std::string text, const Settings& settings) {
    for (const auto& [key, value] : settings) text += fmt::format(" {}={}", key, value.text);
    parts.insert(std::move(text));
  };
  add(deployment.space + " " + deployment.transactions.text, deployment.settings);
  for (const Node& node : deployment.nodes) {
    parts.insert(fmt::format("node {} {} {} {} {} {}", node.name, node.is_broker, node.votes,
                             node.is_durable(), node.rack.text, node.storage_class.text));
    add(node.name + " classes", node.volume_classes);
    for (const Value& volume : node.volumes) parts.insert(node.name + " on " + volume.text);
  }
  for (const Topic& topic : deployment.topics)
    add(fmt::format("topic {} {} {}", topic.name, topic.replicas.text, topic.placement),
        topic.config);
  for (const Client& client : deployment.clients)
    add(client.writes ? "producer" : "consumer", client.config);
  return fmt::format("{}", fmt::join(parts, "\n"));
}

}  // namespace faultline::deployment
