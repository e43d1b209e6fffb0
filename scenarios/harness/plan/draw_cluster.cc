// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/plan/draw_cluster.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "broker/base/prng.h"
#include "scenarios/harness/schema/json_tree.h"

namespace faultline::scenarios {
namespace {

constexpr int64_t kBrokersDrawnMax = 9;
constexpr int64_t kCopiesDrawnMax = 5;
constexpr Ratio kHalf{1, 2};
constexpr Ratio kSeldom{1, 8};

Draws draws_for(uint64_t seed, std::string_view what) {
  return Draws(seed, stream_id("swarm.cluster"), stream_id(what));
}

bool is_id(const Scenario& scenario, const std::string& name) {
  const std::vector<Broker> nodes = scenario.cluster.nodes();
  return std::ranges::find(nodes, name, &Broker::id) != nodes.end() ||
         std::ranges::find(scenario.clients, name, &Client::id) != scenario.clients.end();
}

// Keeps the brokers of the file in front, so that faults that name them still hit them.
std::vector<Broker> draw_brokers(const Scenario& scenario, uint64_t seed) {
  Draws draws = draws_for(seed, "brokers");
  std::vector<Broker> brokers = scenario.cluster.brokers;
  const auto least = static_cast<int64_t>(brokers.size());
  const int64_t count =
      draws.chance(kHalf) ? least : draws.between(least, std::max(least, kBrokersDrawnMax));
  for (int64_t number = 1; static_cast<int64_t>(brokers.size()) < count; ++number) {
    const std::string id = fmt::format("b{}", number);
    if (!is_id(scenario, id)) brokers.push_back({id, {}});
  }
  const bool has_racks = std::ranges::any_of(
      scenario.cluster.brokers, [](const Broker& broker) { return !broker.rack.empty(); });
  if (has_racks || draws.chance(kHalf)) return brokers;
  const uint64_t racks = 2 + draws.below(2);
  for (size_t i = 0; i < brokers.size(); ++i) brokers[i].rack = fmt::format("r{}", i % racks + 1);
  return brokers;
}

std::string to_json(const std::vector<Broker>& brokers) {
  std::vector<std::string> texts;
  for (const Broker& broker : brokers)
    texts.push_back(fmt::format(R"({{"id": {}, "rack": {}}})", json_quoted(broker.id),
                                json_quoted(broker.rack)));
  return fmt::format("[{}]", fmt::join(texts, ", "));
}

void draw_topic(const Scenario& scenario, const Topic& topic, int64_t brokers, uint64_t seed,
                std::vector<Override>& settings) {
  Draws draws = draws_for(seed, "topic " + topic.name);
  const std::string path = fmt::format("topics[{}]", json_quoted(topic.name));
  int64_t copies = topic.replication;
  if (copies == 1) {
    copies = draws.chance(kHalf) ? std::min<int64_t>(3, brokers)
                                 : draws.between(1, std::min(brokers, kCopiesDrawnMax));
    settings.push_back({path + ".replication", std::to_string(copies)});
  }
  constexpr const char* kMinIsr = "min.insync.replicas";
  if (topic.config.contains(kMinIsr) || scenario.cluster.config.contains(kMinIsr)) return;
  const int64_t in_sync =
      draws.chance(kHalf) ? std::max<int64_t>(1, copies - 1) : draws.between(1, copies);
  settings.push_back({fmt::format("{}.config.{}", path, kMinIsr), std::to_string(in_sync)});
}

}  // namespace

std::vector<Override> draw_cluster(const Scenario& scenario, uint64_t seed) {
  std::vector<Override> settings;
  const std::vector<Broker> brokers = draw_brokers(scenario, seed);
  settings.push_back({"cluster.brokers", to_json(brokers)});
  for (const Topic& topic : scenario.topics)
    draw_topic(scenario, topic, static_cast<int64_t>(brokers.size()), seed, settings);
  for (const Client& client : scenario.clients) {
    const bool is_open = client.type == ClientType::kProducer && !client.config.contains("acks") &&
                         !client.config.contains("enable.idempotence");
    if (!is_open) continue;
    constexpr const char* kAcks[] = {"all", "all", "1", "0"};
    Draws draws = draws_for(seed, "acks " + client.id);
    settings.push_back(
        {fmt::format("clients[id={}].config.acks", client.id), kAcks[draws.below(4)]});
  }
  Draws draws = draws_for(seed, "settings");
  const auto draw_config = [&](const std::string& name, Ratio chance, const char* value) {
    const bool is_drawn = draws.chance(chance);
    if (is_drawn && !scenario.cluster.config.contains(name))
      settings.push_back({"cluster.config." + name, value});
  };
  draw_config("replica.lag.time.max.ms", kHalf, "3000");
  draw_config("unclean.leader.election.enable", kSeldom, "true");
  return settings;
}

}  // namespace faultline::scenarios
