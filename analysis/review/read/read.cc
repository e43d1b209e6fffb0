// SPDX-License-Identifier: Apache-2.0
// Runs the readers, gives each client to its cluster, and checks the values that matter.
#include "analysis/review/read/read.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/deployment/identity.h"
#include "analysis/deployment/read/signs.h"
#include "analysis/deployment/read/sources.h"
#include "model/stalls/libraries.h"
#include "scenarios/harness/schema/description.h"

namespace faultline::review {

using namespace deployment;

namespace {

// The settings that decide what a failure does. Those of brokers, topics and clients are told apart
// by their definitions.
constexpr const char* kPlayed[] = {"default.replication.factor",
                                   "offsets.topic.replication.factor",
                                   "transaction.state.log.replication.factor",
                                   "transaction.state.log.min.isr",
                                   "min.insync.replicas",
                                   "unclean.leader.election.enable",
                                   "broker.session.timeout.ms",
                                   "broker.heartbeat.interval.ms",
                                   "replica.lag.time.max.ms",
                                   "controlled.shutdown.enable",
                                   "controller.quorum.fetch.timeout.ms",
                                   "controller.quorum.election.timeout.ms",
                                   "log.flush.interval.messages",
                                   "log.flush.interval.ms",
                                   "log.flush.scheduler.interval.ms",
                                   "flush.messages",
                                   "flush.ms",
                                   "acks",
                                   "enable.idempotence",
                                   "retries",
                                   "delivery.timeout.ms",
                                   "request.timeout.ms",
                                   "retry.backoff.ms",
                                   "reconnect.backoff.max.ms",
                                   "transactional.id",
                                   "transaction.timeout.ms",
                                   "transaction.max.timeout.ms"};

Result<> keep_played(Sources& sources, std::span<const metadata::ConfigDef> defs,
                     Settings& settings) {
  Settings kept;
  for (const std::string name : kPlayed) {
    const metadata::ConfigDef* const def = metadata::find_config(defs, name);
    if (def == nullptr) continue;
    Value value = find(settings, name);
    if (defs.data() != metadata::topic_config_defs().data())
      value = sources.given(name).value_or(value);
    if (value.key.empty()) continue;
    if (name == "transactional.id") value = {value.key, "set", value.file, value.line};
    TRY_ASSIGN(value, sources.need(value));
    if (name == "retries" && value.text.empty()) continue;
    const Result<std::string> checked = metadata::check_config(*def, lower(value.text));
    if (!checked)
      return mistake(
          value, fmt::format("{0} has no valid value; supply one with --set {0}=VALUE", value.key));
    value.text = name == "acks" && *checked == "-1" ? "all" : *checked;
    if (name.ends_with(".factor")) TRY(sources.count(value));
    kept[name] = value;
  }
  settings = std::move(kept);
  return {};
}

// The simulator has one configuration for all brokers, so the smallest number of replicas counts.
Result<> merge_settings(Sources& sources, Deployment& deployment) {
  std::map<std::string, std::map<std::pair<size_t, std::string>, Value>> variants;
  std::set<std::string> places;
  for (Node& node : deployment.nodes) {
    Settings settings = deployment.settings;
    overlay(settings, std::exchange(node.settings, {}));
    if (!node.is_broker) continue;
    TRY(keep_played(sources, metadata::broker_config_defs(), settings));
    for (const auto& [name, usual] : {std::pair("default.replication.factor", "1"),
                                      {"min.insync.replicas", "1"},
                                      {"offsets.topic.replication.factor", "3"},
                                      {"transaction.state.log.replication.factor", "3"},
                                      {"transaction.state.log.min.isr", "2"}})
      settings.try_emplace(name, Value{name, usual, deployment.file, 0, "Kafka"});
    for (const auto& [name, value] : settings) {
      variants[name].try_emplace({value.text.size(), value.text}, value);
      if (places.insert(name + value.place()).second) deployment.written.emplace(name, value);
    }
  }
  deployment.settings.clear();
  for (const auto& [name, values] : variants) {
    const Value& worst = deployment.settings[name] =
        name.ends_with(".factor") ? values.begin()->second : values.rbegin()->second;
    if (values.size() > 1)
      deployment.assumed.push_back(fmt::format("the brokers differ in {}; all have {} ({})", name,
                                               worst.text, worst.place()));
  }
  return {};
}

Result<> check_topic(Sources& sources, const Deployment& deployment, Topic& topic) {
  if (topic.replicas.key.empty() || topic.replicas.text == "-1")
    topic.replicas = deployment.settings.at("default.replication.factor");
  TRY_ASSIGN(const int replicas, sources.count(topic.replicas));
  if (replicas == 0) return mistake(topic.replicas, topic.replicas.key + " must be at least 1");
  return keep_played(sources, metadata::topic_config_defs(), topic.config);
}

// Removes the items that fail, so that the rest is still reviewed.
template <class Item>
void keep_valid(Sources& sources, std::vector<Item>& items, const auto& check) {
  for (Item& item : std::exchange(items, {})) {
    const Result<> checked = check(item);
    checked ? items.push_back(std::move(item)) : sources.add(std::unexpected(checked.error()));
  }
}

void check_topics(Sources& sources, Deployment& deployment, bool creates_topics) {
  std::set<std::string> names;
  for (const Topic& topic : deployment.topics) names.insert(topic.name);
  const bool has_real = !names.empty();
  // A name that is computed may be that of any topic.
  const auto is_computed = [](const std::string& name) { return !matches(name, R"(^[\w.-]+$)"); };
  const bool has_computed = std::ranges::any_of(names, is_computed);
  for (const Client& client : deployment.clients)
    for (const std::string& name : client.topics) {
      if ((has_real && is_computed(name)) || !names.insert(name).second) continue;
      if (creates_topics && !has_computed)
        deployment.topics.push_back({name});
      else
        deployment.untested.push_back(
            fmt::format("the topic {} of {}: no file creates it", name, client.file));
    }
  keep_valid(sources, deployment.topics,
             [&](Topic& each) { return check_topic(sources, deployment, each); });
  if (has_real && creates_topics && deployment.settings["default.replication.factor"].text == "1")
    deployment.untested.emplace_back(
        "topics that no file names: created automatically, they get one replica");
  if (!deployment.topics.empty()) return;
  Value replicas = deployment.settings["default.replication.factor"];
  if (creates_topics && !has_real) {
    deployment.assumed.emplace_back("topics have the brokers' defaults, as no file describes one");
  } else {
    const auto brokers = std::ranges::count_if(deployment.nodes, &Node::is_broker);
    replicas = {"the replication factor", std::to_string(std::min<ptrdiff_t>(3, brokers)),
                deployment.file, 0, "this review"};
    deployment.assumed.push_back(
        fmt::format("topics are created with a replication factor of {}", replicas.text));
  }
  deployment.topics.push_back({"any-topic", replicas});
}

// A producer that does not start cannot be simulated.
Result<> check_transactions(const Client& client, const Deployment& deployment) {
  if (!client.writes || !client.config.contains("transactional.id")) return {};
  for (const auto& [name, text] :
       {std::pair("acks", "0"), {"acks", "1"}, {"retries", "0"}, {"enable.idempotence", "false"}})
    if (const Value value = find(client.config, name); value.text == text)
      return mistake(value, fmt::format("a transactional producer does not start if {} is {}",
                                        value.key, text));
  const Value timeout = find(client.config, "transaction.timeout.ms");
  const Value most = find(deployment.settings, "transaction.max.timeout.ms");
  if ((timeout.key.empty() ? 60'000 : std::stoll(timeout.text)) <=
      (most.key.empty() ? 900'000 : std::stoll(most.text)))
    return {};
  return mistake(timeout.key.empty() ? most : timeout,
                 "the producer does not start: transaction.timeout.ms exceeds the brokers' "
                 "transaction.max.timeout.ms");
}

// Returns for which library the simulated clients stand, and names one whose settings a file has.
std::string library_assumed(const Deployment& deployment) {
  const std::string assumed = "clients wait like Java's";
  for (const Client& client : deployment.clients)
    for (const check::Library& library : check::libraries())
      for (const check::Library::Setting& each : library.settings)
        if (each.name != each.meaning && client.config.contains(std::string(each.name)))
          return fmt::format("{}, although {} has {} of {} (`run --clients {}` plays that)",
                             assumed, client.file, each.name, library.id, library.id);
  return assumed;
}

Result<Deployment> finish(Sources& sources, Deployment deployment) {
  std::erase_if(deployment.nodes, [](const Node& node) { return !node.is_broker && !node.votes; });
  if (std::ranges::none_of(deployment.nodes, &Node::is_broker))
    return mistake({.file = deployment.file}, "this cluster has no broker");
  const auto count = [&](Value& value, const char* key, bool Node::* role) {
    const std::string all = std::to_string(std::ranges::count_if(deployment.nodes, role));
    if (value.key.empty())
      value = {key, all, deployment.file};
    else if (value.text != all && matches(value.text, R"(\A\d+\z)"))  // one of several pools
      value = {key, all, value.file, value.line};
  };
  count(deployment.brokers, "the number of brokers", &Node::is_broker);
  count(deployment.voters, "the number of controllers", &Node::votes);
  if (std::ranges::none_of(deployment.nodes, &Node::votes)) {
    deployment.nodes.push_back(
        {.name = "controller", .is_broker = false, .votes = true, .can_fail = false});
    deployment.untested.emplace_back("failures of controllers: they are not in these files");
  }
  const bool creates_topics = std::ranges::any_of(deployment.nodes, [&](const Node& node) {
    constexpr const char* kName = "auto.create.topics.enable";
    return node.is_broker &&
           lower(find(node.settings.contains(kName) ? node.settings : deployment.settings, kName)
                     .text) != "false";
  });
  TRY(merge_settings(sources, deployment));
  const std::string library = library_assumed(deployment);
  const bool has_producer = std::ranges::any_of(deployment.clients, &Client::writes);
  const auto check = [&](Client& client) -> Result<> {
    const auto type =
        client.writes ? scenarios::ClientType::kProducer : scenarios::ClientType::kConsumer;
    std::ranges::move(client.assumed, std::back_inserter(deployment.assumed));
    TRY(keep_played(sources, scenarios::client_config_defs(type), client.config));
    return check_transactions(client, deployment);
  };
  keep_valid(sources, deployment.clients, check);
  if (std::ranges::none_of(deployment.clients, &Client::writes))
    TRY(check(deployment.clients.emplace_back()));
  if (!has_producer && !sources.given("acks"))
    deployment.assumed.emplace_back("acks=all, as no file describes a producer");
  deployment.assumed.push_back(library);
  check_topics(sources, deployment, creates_topics);
  return deployment;
}

// A client belongs to the clusters whose host it names, and among them to those in the nearest
// folder.
std::pair<bool, ptrdiff_t> affinity(const Client& client, const Deployment& deployment) {
  const auto is_named = [&](const std::string& host) {
    return host == deployment.name + "-kafka-bootstrap" ||
           std::ranges::any_of(deployment.nodes, [&](const Node& node) {
             return node.name == host || node.name == host + "-0";
           });
  };
  return {
      std::ranges::any_of(split(find(client.config, "bootstrap.servers").text, ",.:/ "), is_named),
      nearness(client.file, deployment.file)};
}

// Returns a cluster that has no weakness of its own, for topics and clients without one.
Deployment assumed_cluster(const std::string& file, std::vector<Topic> topics) {
  Deployment deployment{.name = file,
                        .format = "topics and clients, in an assumed cluster",
                        .file = file,
                        .topics = std::move(topics)};
  const auto assume = [&](Settings& settings, const char* name, const char* text) {
    return settings.try_emplace(name, Value{name, text, file, 0, "this review"}).second;
  };
  assume(deployment.settings, "default.replication.factor", "3");
  assume(deployment.settings, "min.insync.replicas", "2");
  deployment.assumed.emplace_back(
      "a sound cluster in three zones, as no file describes its brokers");
  size_t brokers = 3;
  for (Topic& topic : deployment.topics) {
    if (matches(topic.replicas.text, "^[4-9]$"))
      brokers = std::max<size_t>(brokers, std::stoul(topic.replicas.text));
    if (topic.replicas.text == "2" && assume(topic.config, "min.insync.replicas", "1"))
      deployment.assumed.emplace_back(
          "min.insync.replicas=1 for topics with two replicas; with 2, each restart stops them");
  }
  add_nodes(deployment, {.name = "broker", .rack = {"broker.rack", "", file}},
            static_cast<int>(brokers));
  return deployment;
}

// Gives each client and each loose topic to the clusters that it fits best.
void distribute(Sources& sources) {
  std::vector<Deployment>& all = sources.reading.deployments;
  std::vector<Topic> homeless;
  std::string file =
      all.empty() && !sources.clients.empty() ? sources.clients[0].file : sources.hosted;
  for (const LooseTopic& topic : sources.topics) {
    const auto fit = [&](const Deployment& each) {
      const bool may_fit = topic.home == LooseTopic::kAnywhere ||
                           (topic.home == LooseTopic::kNotCompose && each.format != "Compose");
      // A cluster of Terraform is named after its file of variables.
      return may_fit ? nearness(topic.file, each.file) +
                           (each.name.starts_with(topic.file + ":") ? 1000 : 0)
                     : -1;
    };
    int best = -1;
    for (const Deployment& each : all) best = std::max(best, fit(each));
    for (Deployment& each : all)
      if (best >= 0 && fit(each) == best) each.topics.push_back(topic);
    if (best >= 0) continue;
    if (homeless.empty()) file = topic.file;
    homeless.push_back(topic);
  }
  if (!file.empty()) all.push_back(assumed_cluster(file, std::move(homeless)));
  for (const Client& client : sources.clients) {
    std::pair<bool, ptrdiff_t> best;
    for (const Deployment& each : all) best = std::max(best, affinity(client, each));
    for (Deployment& each : all)
      if (affinity(client, each) == best) each.clients.push_back(client);
  }
}

// Streams, Connect, Flink and the rights of users show transactions without showing their producer.
void note_transactions(Sources& sources) {
  std::vector<Deployment>& all = sources.reading.deployments;
  for (const File& file : sources.files()) {
    const std::string line = capture(
        file.text,
        R"((?i)^([^#/*\n]*(?:guarantee.*exactly.once|exactly.once.source.support\W+enabled|)"
        R"(transactional[._-]?id(?:_config)?(?:[^._\w-]|$)|init_?transactions|isolation.?level.*read.?committed)))");
    if (line.empty() || is_of_tests(file.path) || file.text.contains("CustomResourceDefinition"))
      continue;
    const auto breaks =
        std::ranges::count(std::string_view(file.text).substr(0, file.text.find(line)), '\n');
    int best = 0;
    for (const Deployment& each : all) best = std::max(best, nearness(file.path, each.file));
    for (Deployment& each : all)
      if (nearness(file.path, each.file) == best)
        each.transactions = {"transactional.id", "set", file.path, static_cast<int>(breaks) + 1,
                             "this review"};
  }
}

// Returns whether a file is in a folder with a cluster or a topic, or names one.
bool refers_to_kafka(const File& file, const Reading& reading) {
  std::set<std::string> folders;
  for (const Deployment& each : reading.deployments) {
    folders.insert({folder_of(each.file), folder_of(each.brokers.file)});
    for (const Topic& topic : each.topics) folders.insert(folder_of(topic.replicas.file));
  }
  return folders.contains(folder_of(file.path)) ||
         std::ranges::any_of(split(file.text, "\n"), [&](const std::string& line) {
           const std::string target =
               capture(line, R"(^[^#]*\b(?:source *=|chart:) *["']?([^"'\s]+))");
           return !target.empty() && (is_named_like_kafka(target) ||
                                      folders.contains(as_folder(path_from(file.path, target))));
         });
}

void note_unused(Sources& sources) {
  for (const File& file : sources.files()) {
    if (sources.is_used(file)) continue;
    const bool has_rules = matches(file.text, R"(\bexpr"?:)");  // alarms.cc reads those
    const int line = has_rules ? 0 : line_that_matters(file.path, file.text);
    // A pattern of the shell also names Services, Namespaces and the like.
    const bool is_other =
        has_rules || (matches(file.text, "^kind:") &&
                      (!deploys_kafka(file.text) || !file.text.contains("StatefulSet")));
    if (is_of_other_tool(file.path) && refers_to_kafka(file, sources.reading))
      sources.unread({.file = file.path},
                     "its values were not applied; review the output of its tool");
    else if (line > 0)
      sources.unread(
          {.file = file.path, .line = line},
          "this may describe brokers or topics, and no reader has used it (docs/review.md)");
    else if (file.is_named && !is_other)
      sources.unread({.file = file.path},
                     "this file was named, but no reader has used it (docs/review.md)");
    else if (!file.is_named && !matches(file.text, "(?i)kafka"))
      continue;
    sources.reading.skipped.push_back(file.path);
  }
}

}  // namespace

Reading read_deployments(std::vector<File> files, const std::map<std::string, std::string>& sets,
                         std::vector<Deployment> known, Machine machine) {
  Sources sources(std::move(files), sets, std::move(machine));
  Reading& reading = sources.reading;
  reading.deployments = std::move(known);
  read_all(sources);
  read_layouts(sources);
  distribute(sources);
  note_transactions(sources);
  std::set<std::string> seen;
  for (Deployment& each : std::exchange(reading.deployments, {}))
    if (Result<Deployment> done = finish(sources, std::move(each));
        !done || seen.insert(identity_of(*done) + behavior_of(*done)).second)
      sources.add(std::move(done));
  if (reading.errors.empty() && !reading.deployments.empty())
    for (const std::string& name : sources.unused_sets())
      reading.errors.push_back("--set: nothing that is reviewed uses " + name);
  if (reading.errors.empty() && reading.deployments.empty())
    reading.errors.emplace_back(
        "no file describes Kafka brokers, topics or clients in a known format (docs/review.md)");
  note_unused(sources);
  std::erase_if(reading.errors, [&](const std::string& each) { return !seen.insert(each).second; });
  return std::move(reading);
}

}  // namespace faultline::review
