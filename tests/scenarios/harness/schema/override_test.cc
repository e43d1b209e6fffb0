// SPDX-License-Identifier: Apache-2.0
// Goal: --set reaches every part of a scenario, and errors point into the option's value. Method:
// examples of each form of path.
#include "scenarios/harness/schema/override.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "scenarios/harness/schema/parse.h"

namespace faultline::scenarios {
namespace {

constexpr std::string_view kOverridden = R"({
  "version": 1,
  "cluster": { "brokers": ["b1"] },
  "topics": { "orders": {}, "a.b": {} },
  "clients": [{ "id": "p1", "type": "producer", "topic": "orders" }]
})";

ParseOutcome parse(std::vector<std::string> sets) {
  std::vector<Override> overrides;
  for (const std::string& set : sets) overrides.push_back(parse_override(set));
  return parse_scenario(kOverridden, "s.json", overrides);
}

std::string errors(std::string set) {
  const ParseOutcome outcome = parse({std::move(set)});
  EXPECT_FALSE(outcome.ok());
  return outcome.to_string();
}

TEST(Override, a_path_makes_what_is_missing) {
  const auto outcome = parse({"until.time=5s", "seed=9", "clients[0].keys.count=3",
                              "faults.timeline=[{\"at\": \"1s\", \"kind\": \"kill\"}]"});
  ASSERT_TRUE(outcome.ok()) << outcome.to_string();
  EXPECT_EQ(outcome.scenario.time, seconds(5));
  EXPECT_EQ(outcome.scenario.seed, 9u);
  EXPECT_EQ(outcome.scenario.clients[0].keys.count, 3);
  ASSERT_EQ(outcome.scenario.faults.timeline.size(), 1u);
  EXPECT_EQ(outcome.scenario.faults.timeline[0].node, "b1");
}

TEST(Override, a_key_can_be_added_to_a_short_form) {
  const auto outcome = parse({"expect=unknown", "expect.harm_needs_cause=true",
                              R"(cluster.brokers=["b1", "b2"])", "cluster.brokers.b2.rack=east"});
  ASSERT_TRUE(outcome.ok()) << outcome.to_string();
  EXPECT_EQ(outcome.scenario.expect.verdict, Verdict::kUnknown);
  EXPECT_TRUE(outcome.scenario.expect.harm_needs_cause);
  EXPECT_EQ(outcome.scenario.cluster.brokers.at(1).rack, "east");
  EXPECT_TRUE(parse({"seed=2", "seed.first=1"}).to_string().contains("has no keys"));
}

TEST(Override, the_name_of_an_existing_topic_may_have_dots) {
  const auto dotted = parse({"topics.a.b.partitions=7", "topics.a.b.config.flush.messages=1"});
  ASSERT_TRUE(dotted.ok()) << dotted.to_string();
  ASSERT_EQ(dotted.scenario.topics.size(), 2u);
  EXPECT_EQ(std::ranges::find(dotted.scenario.topics, "a.b", &Topic::name)->partitions, 7);
  EXPECT_TRUE(errors("topics.a.c.partitions=7").contains("unknown key \"c\""));
}

TEST(Override, a_kafka_name_after_config_keeps_its_dots) {
  const auto outcome = parse({"topics.orders.config.flush.messages=1"});
  ASSERT_TRUE(outcome.ok()) << outcome.to_string();
  EXPECT_EQ(outcome.scenario.topics[1].config.at("flush.messages"), "1");
}

TEST(Override, an_item_is_found_by_a_key_and_a_key_may_be_quoted) {
  const auto outcome = parse({"clients[id=p1].acks=1", "topics[\"a.b\"].partitions=3"});
  ASSERT_TRUE(outcome.ok()) << outcome.to_string();
  EXPECT_EQ(outcome.scenario.clients[0].config.at("acks"), "1");
  EXPECT_EQ(outcome.scenario.topics[0].partitions, 3);
}

TEST(Override, an_id_or_a_number_names_an_item_like_a_key) {
  for (const char* set : {"clients.p1.acks=1", "clients.0.acks=1"}) {
    const auto outcome = parse({set});
    ASSERT_TRUE(outcome.ok()) << outcome.to_string();
    EXPECT_EQ(outcome.scenario.clients[0].config.at("acks"), "1");
  }
  EXPECT_EQ(errors("clients.p2.acks=1"),
            "--set error  clients: the list has no item with id \"p2\"; did you mean \"p1\"?\n"
            "       | clients.p2.acks=1\n"
            "       |         ^\n"
            "       = valid values: p1\n");
}

TEST(Override, a_whole_item_takes_the_place_of_its_namesake_or_stands_behind_all) {
  const std::string item = R"({"id":"NAME","type":"consumer","topic":"orders"})";
  for (const std::string name : {"p1", "c1"}) {
    std::string set = "clients[id=" + name + "]=" + item;
    set.replace(set.find("NAME"), 4, name);
    const auto outcome = parse({set});
    ASSERT_TRUE(outcome.ok()) << outcome.to_string();
    EXPECT_EQ(outcome.scenario.clients.size(), name == "p1" ? 1u : 2u);
    EXPECT_EQ(outcome.scenario.clients.back().id, name);
    EXPECT_EQ(outcome.scenario.clients.back().type, ClientType::kConsumer);
  }
}

TEST(Override, a_topic_that_nobody_uses_is_doubted) {
  const auto outcome = parse({"topics.ordes.config.flush.messages=1"});
  ASSERT_TRUE(outcome.ok()) << outcome.to_string();
  EXPECT_TRUE(outcome.to_string().starts_with(
      "--set warning  topics.ordes: no client uses topic \"ordes\"; did you mean \"orders\"?\n"))
      << outcome.to_string();
  EXPECT_EQ(parse({"topics.orders.config.flush.messages=1"}).to_string(), "");
}

TEST(Override, the_last_one_wins) { EXPECT_EQ(parse({"seed=1", "seed=2"}).scenario.seed, 2u); }

TEST(Override, a_mistake_points_into_the_flag) {
  EXPECT_EQ(errors("clients[id=p2].acks=1"),
            "--set error  clients: the list has no item with id \"p2\"; did you mean \"p1\"?\n"
            "       | clients[id=p2].acks=1\n"
            "       |        ^\n"
            "       = valid values: p1\n");
  EXPECT_EQ(errors("topics.orders.partitions=0"),
            "--set error  topics.orders.partitions: must be at least 1\n"
            "       | topics.orders.partitions=0\n"
            "       |                          ^\n");
  EXPECT_EQ(errors("topics.orders.partitons=2"),
            "--set error  topics.orders: unknown key \"partitons\"; did you mean \"partitions\"?\n"
            "       | topics.orders.partitons=2\n"
            "       |               ^\n"
            "       = valid keys: partitions, replication, replicas, config, site, count\n");
}

TEST(Override, a_path_that_leads_nowhere_is_refused) {
  EXPECT_NE(errors("clients[3].acks=1").find("the list has 1 items"), std::string::npos);
  EXPECT_NE(errors("cluster[0]=1").find("an object is not a list"), std::string::npos);
  EXPECT_NE(errors("seed").find("expected PATH=VALUE"), std::string::npos);
  EXPECT_NE(errors("clients[0=1").find("expected PATH=VALUE"), std::string::npos);
  EXPECT_NE(errors("clients[x]=1").find("expected [NUMBER]"), std::string::npos);
  EXPECT_NE(errors("a..b=1").find("expected a key"), std::string::npos);
}

}  // namespace
}  // namespace faultline::scenarios
