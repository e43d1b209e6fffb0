// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/plan/draw_search.h"

#include <algorithm>
#include <map>
#include <ranges>

#include <fmt/format.h>

#include "scenarios/harness/plan/draw_episodes.h"
#include "scenarios/harness/plan/episode_traits.h"
#include "scenarios/harness/schema/library_clients.h"
#include "scenarios/harness/schema/software.h"
#include "scenarios/harness/schema/writer.h"

namespace faultline::scenarios {
namespace {

// Leaves out what the file sets, and what its brokers do not have.
void suggest(Cluster& cluster, const ConfigValues& config) {
  for (const auto& each : config)
    if (!cluster.has_own_brokers() ||
        metadata::find_config(metadata::broker_config_defs(), each.first) != nullptr)
      cluster.config.insert(each);
}

// --- clusters ---

void vary_controllers(Scenario& scenario, Draws& draws) {
  Cluster& cluster = scenario.cluster;
  if (cluster.controllers.size() != 1 || !cluster.voters.empty()) return;
  if (cluster.brokers.size() >= 3 && draws.chance({2, 3})) return cluster.controllers.clear();
  for (const char* id : {"k2", "k3"}) cluster.controllers.push_back({id, {}});
}

void add_broker(Scenario& scenario, Draws&) {
  std::vector<Broker>& brokers = scenario.cluster.brokers;
  if (brokers.size() >= 3)
    brokers.push_back({fmt::format("b{}", brokers.size() + 1), brokers.front().rack});
}

void start_old(Scenario& scenario, Draws&) {
  const std::set<sim::BrokerRelease> releases = releases_to_draw(scenario);
  if (releases.empty()) return;
  scenario.cluster.software = software_of(scenario.cluster, *releases.begin());
  scenario.cluster.release = *releases.begin();
}

// Limits that a short run would never reach.
void shrink_limits(Scenario& scenario, Draws& draws) {
  constexpr std::pair<const char*, const char*> kLimits[] = {
      {"metadata.log.max.record.bytes.between.snapshots", "2048"},
      {"max.incremental.fetch.session.cache.slots", "2"},
      {"replica.fetch.max.bytes", "1024"},
      {"replica.fetch.backoff.ms", "100"},
      {"offsets.load.buffer.size", "1024"},
      {"transaction.state.log.load.buffer.size", "1024"},
      {"group.coordinator.append.linger.ms", "200"},
      {"log.flush.offset.checkpoint.interval.ms", "2000"}};
  for (const auto& [name, value] : kLimits)
    if (draws.chance({1, 2})) suggest(scenario.cluster, {{name, value}});
}

// --- workloads ---

// Returns a client of this type, without its settings except those that make episodes short.
Client client_like(const Client& model, ClientType type, std::string id) {
  Client client;
  client.id = std::move(id);
  client.type = type;
  client.library = model.library;
  client.topics = model.topics;
  for (const char* name : {"request.timeout.ms", "metadata.max.age.ms"})
    if (model.config.contains(name)) client.config[name] = model.config.at(name);
  return client;
}

// Returns one of the clients of this type, or null.
const Client* draw_client(const Scenario& scenario, ClientType type, Draws& draws) {
  std::vector<const Client*> all;
  for (const Client& each : scenario.clients)
    if (each.type == type && (type == ClientType::kProducer || is_subscriber(each)))
      all.push_back(&each);
  return all.empty() ? nullptr : all[draws.below(all.size())];
}

// Adds a topic with a producer of its own.
void add_written_topic(Scenario& scenario, Draws& draws, const std::string& name,
                       ConfigValues config) {
  const Client* const model = draw_client(scenario, ClientType::kProducer, draws);
  if (model == nullptr) return;
  Client writer = client_like(*model, ClientType::kProducer, name + "-writer");
  writer.topics = {name};
  writer.rate.count = 2;
  writer.keys.count = 5;
  if (config.contains("cleanup.policy") && !writer.is_program()) writer.keys.delete_every = 7;
  if (draws.chance({1, 3})) {
    writer.config.insert({{"transactional.id", writer.id}, {"transaction.timeout.ms", "5000"}});
    writer.transaction_size = 2;
    writer.abort_every = 3;
  }
  config["segment.ms"] = "4000";
  add_drawn_topic(scenario, name).config = std::move(config);
  scenario.clients.push_back(std::move(writer));
}

void add_compaction(Scenario& scenario, Draws& draws) {
  suggest(scenario.cluster,
          {{"log.cleaner.backoff.ms", "2000"}, {"log.cleaner.min.cleanable.ratio", "0.01"}});
  add_written_topic(scenario, draws, "compacted", {{"cleanup.policy", "compact"}});
}

void add_retention(Scenario& scenario, Draws& draws) {
  scenario.cluster.config.try_emplace("log.retention.check.interval.ms", "2000");
  add_written_topic(scenario, draws, "expiring", {{"retention.ms", "6000"}});
}

void enlarge_batches(Scenario& scenario, Draws& draws) {
  for (Client& client : scenario.clients) {
    if (client.type != ClientType::kProducer || client.config.contains("transactional.id"))
      continue;
    client.value_size.max = std::max<int64_t>(client.value_size.max, 4000);
    client.config.try_emplace("linger.ms", "1000");
    if (draws.chance({1, 2})) client.config.try_emplace("compression.type", "gzip");
  }
}

// A new member may be static, subscribe to another topic as well, or use the other protocol.
void add_members(Scenario& scenario, Draws& draws) {
  for (int64_t left = draws.between(1, 3); left > 0; --left) {
    const Client* const model = draw_client(scenario, ClientType::kConsumer, draws);
    if (model == nullptr) return;
    const Client& other = *draw_client(scenario, ClientType::kConsumer, draws);
    Client member = *model;
    member.id = fmt::format("member{}", left);
    member.config.erase("group.instance.id");
    if (draws.chance({1, 4})) member.config["group.instance.id"] = member.id;
    if (draws.chance({1, 3}) && std::ranges::count(member.topics, other.topics.front()) == 0)
      member.topics.push_back(other.topics.front());
    if (draws.chance({1, 2}))
      for (const char* name : {"group.protocol", "session.timeout.ms", "heartbeat.interval.ms"}) {
        member.config.erase(name);
        if (other.config.contains(name)) member.config[name] = other.config.at(name);
      }
    scenario.clients.push_back(std::move(member));
  }
}

void add_processor(Scenario& scenario, Draws& draws) {
  const Client* const model = draw_client(scenario, ClientType::kConsumer, draws);
  if (model == nullptr) return;
  Client processor = client_like(*model, ClientType::kProcessor, "processor");
  for (const auto& each : model->config)
    if (find_setting(config_defs_of(processor), each.first) != nullptr)
      processor.config.insert(each);
  for (const char* name : {"group.instance.id", "auto.commit.interval.ms"})
    processor.config.erase(name);
  processor.config["group.id"] = "processing";
  processor.config["transactional.id"] = processor.id;
  processor.config["transaction.timeout.ms"] = "5000";
  processor.abort_every = 6;
  processor.to = add_drawn_topic(scenario, "processed").name;
  scenario.clients.push_back(std::move(processor));
}

// Share groups are on by default since Kafka 4.2. No driver of a real library has them. Short
// sessions and locks keep episodes short.
void add_share_group(Scenario& scenario, Draws& draws) {
  const std::string software = software_of(scenario.cluster, sim::BrokerRelease::kSame);
  for (const char* old : {"3.", "4.0.", "4.1."})
    if (fmt::format("{}.", kafka_version(software)).starts_with(old)) return;
  const Client* const model = draw_client(scenario, ClientType::kProducer, draws);
  if (model == nullptr || scenario.cluster.release == sim::BrokerRelease::k40) return;
  suggest(scenario.cluster, {{"group.share.session.timeout.ms", "6000"},
                             {"group.share.min.session.timeout.ms", "6000"},
                             {"group.share.heartbeat.interval.ms", "1000"},
                             {"group.share.min.heartbeat.interval.ms", "1000"},
                             {"group.share.record.lock.duration.ms", "4000"},
                             {"group.share.min.record.lock.duration.ms", "4000"}});
  Client worker = client_like(*model, ClientType::kShareConsumer, "");
  worker.library = ClientLibrary::kBuiltIn;
  worker.config["group.id"] = "working";
  for (int64_t left = draws.between(1, 2); left > 0; --left)
    scenario.clients.emplace_back(worker).id = fmt::format("worker{}", left);
}

struct Trait {
  std::string_view name;  // keys its draws
  bool RandomFaults::* permission;
  Ratio chance;
  void (*add)(Scenario&, Draws&);
};
constexpr auto kOfCluster = &RandomFaults::clusters;
constexpr auto kOfWorkload = &RandomFaults::workloads;
constexpr Trait kTraitsOfSetUp[] = {
    {"controllers", kOfCluster, {2, 3}, &vary_controllers},
    {"broker", kOfCluster, {1, 6}, &add_broker},
    {"disks", kOfCluster, {1, 3}, &add_second_disk},
    {"releases", kOfCluster, {1, 3}, &start_old},
    {"limits", kOfCluster, {1, 2}, &shrink_limits},
    {"share group", kOfWorkload, {1, 2}, &add_share_group},
    {"compaction", kOfWorkload, {1, 2}, &add_compaction},
    {"retention", kOfWorkload, {1, 4}, &add_retention},
    {"batches", kOfWorkload, {1, 3}, &enlarge_batches},
    {"members", kOfWorkload, {2, 3}, &add_members},
    {"processor", kOfWorkload, {1, 3}, &add_processor},
};
constexpr Trait kTraitsOfEpisodes[] = {
    {"upgrades", kOfCluster, {1, 1}, &add_upgrades},
    {"disk faults", kOfCluster, {1, 2}, &add_disk_faults},
    {"clock faults", kOfCluster, {1, 3}, &add_clock_faults},
    {"member changes", kOfWorkload, {2, 3}, &add_member_changes},
    {"reassignments", kOfWorkload, {2, 3}, &add_reassignments},
    {"quorum changes", kOfWorkload, {1, 2}, &add_quorum_changes},
    {"disk moves", kOfWorkload, {2, 3}, &add_disk_moves},
    {"topic changes", kOfWorkload, {1, 2}, &add_topic_changes},
};

// The timeline takes the place of all that is drawn.
std::string text_to_play(Scenario scenario) {
  scenario.faults = {.timeline = std::move(scenario.faults.timeline), .random = {}};
  scenario.faults.random.quiet_after = scenario.time;
  std::ranges::sort(scenario.faults.timeline, {},
                    [](const Fault& each) { return std::pair(each.episode, each.id); });
  std::multimap<std::pair<int64_t, Duration>, Operation> by_time;
  for (const Operation& each : scenario.operations) by_time.insert({{each.episode, each.at}, each});
  std::ranges::copy(by_time | std::views::values, scenario.operations.begin());
  return to_json(scenario);
}

}  // namespace

std::vector<Override> draw_search(const Scenario& scenario, uint64_t seed) {
  Scenario drawn = scenario;
  const auto add = [&](const Trait& trait) {
    Draws draws(seed, stream_id("search.trait"), stream_id(trait.name));
    if (!(scenario.faults.random.*trait.permission) || !draws.chance(trait.chance)) return;
    Scenario next = drawn;
    trait.add(next, draws);
    if (parse_scenario(next.faults.timeline.empty() ? to_json(next) : text_to_play(next), next.name)
            .ok())
      drawn = std::move(next);
  };
  drawn.faults.timeline.clear();
  std::ranges::for_each(kTraitsOfSetUp, add);
  drawn.faults.timeline = draw_episodes(drawn, seed);
  std::ranges::for_each(kTraitsOfEpisodes, add);
  const JsonValue root = parse_json(text_to_play(drawn)).root;
  std::vector<Override> sections;
  for (const char* key : {"cluster", "topics", "clients", "operations", "faults"})
    if (const JsonMember* const section = root.find(key))
      sections.push_back({key, print_json(section->value)});
  return sections;
}

}  // namespace faultline::scenarios
