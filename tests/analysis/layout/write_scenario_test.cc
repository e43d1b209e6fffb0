// SPDX-License-Identifier: Apache-2.0
// Goal: a running cluster becomes a scenario that can be played, whatever its topics and groups are
// called, and the notes say what differs. Method: made-up clusters; the scenario is parsed again.
#include "analysis/layout/sources/write_scenario.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "analysis/layout/read/read.h"
#include "scenarios/harness/schema/parse.h"

namespace faultline::layout {
namespace {

Cluster read(const std::string& text) {
  Draft draft;
  const Result<> read = read_layout(text, "now", draft);
  EXPECT_TRUE(read) << read.error().detail;
  Result<Cluster> cluster = draft.finish({});
  EXPECT_TRUE(cluster) << cluster.error().detail;
  return std::move(*cluster);
}

scenarios::Scenario parsed(const Imported& imported) {
  const scenarios::ParseOutcome outcome =
      scenarios::parse_scenario(to_json(imported.scenario), "imported.json");
  EXPECT_TRUE(outcome.ok()) << outcome.to_string();
  return outcome.scenario;
}

constexpr const char* kTwoTopics = R"({"version":1,"partitions":[
{"topic":"orders","partition":0,"replicas":[11,12,13],"leader":12,"isr":[11,12,13],"traffic":300},
{"topic":"orders","partition":1,"replicas":[12,13,11],"leader":12,"isr":[11,12,13],"traffic":300},
{"topic":"clicks","partition":0,"replicas":[13,11],"leader":13,"isr":[13,11],"traffic":200},
{"topic":"__consumer_offsets","partition":0,"replicas":[11],"leader":11,"isr":[11]}],
"brokers":{"11":{"rack":"a"},"12":{"rack":"b"},"13":{"rack":"c"}}})";

TEST(ImportedScenario, has_the_nodes_topics_and_settings_of_the_cluster) {
  LiveDetails details;
  details.brokers = {{"min.insync.replicas", "2"}, {"log.dirs", "/data"}, {"num.io.threads", "8"}};
  details.topics["orders"] = {{"cleanup.policy", "compact"}, {"remote.storage.enable", "false"}};
  details.controllers = {1, 2, 3};
  const Imported imported = scenario_of(read(kTwoTopics), details, "kafka-1:9092");
  const scenarios::Scenario scenario = parsed(imported);
  ASSERT_EQ(scenario.cluster.brokers.size(), 3U);
  EXPECT_EQ(scenario.cluster.brokers[1].id, "b12");
  EXPECT_EQ(scenario.cluster.brokers[1].rack, "b");
  EXPECT_EQ(scenario.cluster.controllers.size(), 3U);
  EXPECT_EQ(scenario.cluster.config,
            (scenarios::ConfigValues{{"min.insync.replicas", "2"},
                                     {"offsets.topic.num.partitions", "1"}}));
  ASSERT_EQ(scenario.topics.size(), 3U);
  EXPECT_EQ(scenario.topics[2].replicas[1], (std::vector<std::string>{"b12", "b13", "b11"}));
  EXPECT_EQ(scenario.topics[2].config, (scenarios::ConfigValues{{"cleanup.policy", "compact"}}));
  ASSERT_EQ(scenario.clients.size(), 2U);
  EXPECT_EQ(scenario.clients[0].rate.count, 150);  // orders gets three quarters of the traffic
  EXPECT_EQ(scenario.clients[1].rate.count, 50);
  ASSERT_EQ(scenario.faults.timeline.size(), 1U);
  EXPECT_EQ(scenario.faults.timeline[0].node, "b12");  // leads most
  ASSERT_EQ(imported.notes.size(), 1U);
  EXPECT_EQ(imported.notes[0],
            "settings without effect in the simulation: num.io.threads, remote.storage.enable");
}

TEST(ImportedScenario, keeps_a_default_that_overrides_the_brokers_and_is_valid) {
  LiveDetails details;
  details.brokers = {{"min.insync.replicas", "3"}};
  details.topics["orders"] = {{"min.insync.replicas", "1"}};
  details.groups = {{.name = "a", .members = 2, .lag = {{"orders", 0}, {"deleted", 0}}},
                    {.name = "a-1", .members = 1, .lag = {{"orders", 0}}}};
  const scenarios::Scenario scenario =
      parsed(scenario_of(read(kTwoTopics), details, "kafka-1:9092"));
  EXPECT_EQ(scenario.topics.at(2).config, (scenarios::ConfigValues{{"min.insync.replicas", "1"}}));
}

TEST(ImportedScenario, has_the_groups_that_are_at_work_whatever_they_are_called) {
  LiveDetails details;
  details.groups = {
      {.name = "billing / EU", .members = 2, .lag = {{"orders", 7}}},
      {.name = "billing . EU", .is_new_protocol = true, .members = 1, .lag = {{"clicks", 9}}},
      {.name = "billing - EU", .members = 1, .lag = {{"clicks", 0}}},
      {.name = "stopped", .members = 0, .lag = {{"clicks", 100}}},
      {.name = "monitor", .members = 1, .lag = {{"__consumer_offsets", 5}}}};
  const Imported imported = scenario_of(read(kTwoTopics), details, "kafka-1:9092");
  std::string clients;
  for (const scenarios::Client& client : parsed(imported).clients)
    if (client.type == scenarios::ClientType::kConsumer)
      clients += fmt::format("{}={} ", client.id, client.config.at("group.id"));
  EXPECT_EQ(clients,
            "group-billing-.-EU=billing . EU group-billing---EU-1=billing / EU "
            "group-billing---EU-2=billing / EU group-billing---EU-=billing - EU ");
  ASSERT_EQ(imported.notes.size(), 1U);
  EXPECT_EQ(imported.notes[0], "1 group without members is not part of the scenario");
}

TEST(ImportedScenario, keeps_the_topics_of_coordinators_and_names_the_dropped_ones) {
  LiveDetails details;
  details.topics["__consumer_offsets"] = {{"min.insync.replicas", "2"}};
  const Imported imported = scenario_of(read(R"({"version":1,"partitions":[
{"topic":"__consumer_offsets","partition":0,"replicas":[2,1]},{"topic":"__canary","partition":0,"replicas":[1]},
{"topic":"orders","partition":0,"replicas":[1]}]})"),
                                        details, "kafka-1:9092");
  const scenarios::Scenario scenario = parsed(imported);
  EXPECT_EQ(scenario.topics.at(0).replicas.at(0), (std::vector<std::string>{"b2", "b1"}));
  EXPECT_EQ(scenario.topics.at(0).config.at("min.insync.replicas"), "2");
  EXPECT_EQ(scenario.cluster.config.at("offsets.topic.num.partitions"), "1");
  EXPECT_EQ(scenario.clients.size(), 1U);
  EXPECT_EQ(imported.notes.at(0), "the internal topic __canary is not part of the scenario");
}

TEST(ImportedScenario, begins_with_all_brokers_and_says_so) {
  const Imported imported = scenario_of(read(R"({"version":1,"partitions":[
{"topic":"orders","partition":0,"replicas":[1,2],"leader":1,"isr":[1]}],
"brokers":{"1":{"rack":null},"2":{"gone":true}}})"),
                                        {}, "kafka-1:9092");
  EXPECT_EQ(parsed(imported).cluster.brokers.size(), 2U);
  ASSERT_EQ(imported.notes.size(), 1U);
  EXPECT_EQ(imported.notes[0], "broker 2 is down; in the scenario it is up until a fault hits it");
}

// During a reassignment, and after a change of the replication factor that was never finished.
TEST(ImportedScenario, lets_the_controller_place_partitions_with_different_numbers_of_replicas) {
  const Imported imported = scenario_of(read(R"({"version":1,"partitions":[
{"topic":"orders","partition":0,"replicas":[1,2,3]},{"topic":"orders","partition":1,"replicas":[2]}]})"),
                                        {}, "kafka-1:9092");
  const scenarios::Scenario scenario = parsed(imported);
  EXPECT_EQ(scenario.topics[0].replication, 3);
  EXPECT_EQ(scenario.topics[0].partitions, 2);
  ASSERT_EQ(imported.notes.size(), 1U);
  EXPECT_TRUE(imported.notes[0].starts_with("the partitions of orders have 1 to 3 replicas"));
}

TEST(ImportedScenario, of_a_large_cluster_has_few_clients) {
  std::string text = R"({"version":1,"partitions":[)";
  LiveDetails details;
  for (int i = 0; i < 300; ++i) {
    text +=
        fmt::format(R"({}{{"topic":"t{}","partition":0,"replicas":[1,2]}})", i == 0 ? "" : ",", i);
    details.groups.push_back(
        {.name = fmt::format("g{}", i), .members = 50, .lag = {{fmt::format("t{}", i), i}}});
  }
  const Imported imported = scenario_of(read(text + "]}"), details, "kafka-1:9092");
  const scenarios::Scenario scenario = parsed(imported);
  EXPECT_EQ(scenario.clients.size(), 11U + 20 * 3);
  size_t written = 0;
  for (const scenarios::Client& client : scenario.clients)
    if (client.type == scenarios::ClientType::kProducer) written += client.topics.size();
  EXPECT_EQ(written, 300U);
  ASSERT_EQ(imported.notes.size(), 1U);
  EXPECT_EQ(imported.notes[0],
            "20 of 300 groups are part of the scenario, those that are furthest behind");
}

}  // namespace
}  // namespace faultline::layout
