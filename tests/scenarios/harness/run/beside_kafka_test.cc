// SPDX-License-Identifier: Apache-2.0
// Goal: where this broker or its clients are safer than Apache Kafka, a run with the rules
// kafka-4.1 or kafka-4.4 still ends as on real nodes. Method: stories that were played with Kafka
// itself, with each set of rules.
#include <fstream>
#include <map>
#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "scenarios/harness/run/simulation.h"
#include "tests/scenarios/harness/run/parsed.h"
#include "tests/support/places.h"

namespace faultline::scenarios {
namespace {

using check::Verdict;

Verdict verdict_of(const RunResult& run, std::string_view property) {
  const check::PropertyResult* found = run.report.property(property);
  return found == nullptr ? Verdict::kUnknown : found->verdict;
}

// All brokers die at once, and one returns with an empty disk.
RunResult run_with_new_disk(int broker, std::string_view rules) {
  std::string faults;
  for (int id = 1; id <= 3; ++id)
    faults +=
        fmt::format(R"({}{{ "at": "10s", "kind": "{}", "node": "b{}", "restart_after": "20s" }})",
                    id == 1 ? "" : ", ", id == broker ? "disk_replaced" : "kill", id);
  return run_scenario(parsed(fmt::format(R"({{ "version": 1, "name": "new-disk", "rules": "{}",
    "cluster": {{ "brokers": ["b1", "b2", "b3"], "controllers": ["k1", "k2", "k3"] }},
    "topics": {{ "orders": {{ "replication": 3, "config": {{ "min.insync.replicas": 2 }} }} }},
    "clients": [ {{ "id": "p1", "type": "producer", "topic": "orders", "rate": "20/s" }} ],
    "faults": {{ "timeline": [ {} ] }}, "until": {{ "time": "60s", "settle": "60s" }} }})",
                                         rules, faults)),
                      {.seed = 1});
}

// The controllers fence one broker after the other. Kafka elects the last one as soon as it is
// back, and the others truncate their logs to match its empty one.
TEST(BesideKafka, all_records_are_lost_if_the_broker_that_was_fenced_last_has_a_new_disk) {
  std::map<std::string_view, int> lost;
  for (int broker = 1; broker <= 3; ++broker)
    for (const std::string_view rules : {"faultline", "kafka-4.1", "kafka-4.4"})
      if (verdict_of(run_with_new_disk(broker, rules), "H2") != Verdict::kHeld) ++lost[rules];
  EXPECT_EQ(lost["faultline"], 0);
  EXPECT_EQ(lost["kafka-4.1"], 1);
  EXPECT_EQ(lost["kafka-4.4"], 1);
}

TEST(BesideKafka, the_scenario_of_the_docs_loses_everything) {
  std::ifstream file(places::source_dir() + "/scenarios/new-disk.json");
  std::stringstream text;
  text << file.rdbuf();
  const Scenario scenario = parsed(text.str());
  const RunResult run = run_scenario(scenario, {.seed = scenario.seed});
  EXPECT_TRUE(is_as_expected(scenario, run.report)) << check::report_text(run.report);
}

// Three brokers, and the coordinator of the group is lost at 20 s.
RunResult run_failover(std::string_view clients, std::string_view faults) {
  return run_scenario(parsed(fmt::format(R"({{ "version": 1, "name": "failover",
    "cluster": {{ "brokers": ["b1", "b2", "b3"], "controllers": ["k1", "k2", "k3"] }},
    "topics": {{ "orders": {{ "partitions": 1, "replication": 3 }} }},
    "clients": [ {{ "id": "p1", "type": "producer", "topic": "orders", "rate": "50/s" }}, {} ],
    "faults": {{ "timeline": [ {} ] }}, "until": {{ "time": "80s", "settle": "30s" }} }})",
                                         clients, faults)),
                      {.seed = 1});
}

TEST(BesideKafka, a_consumer_that_is_closed_during_a_failover_repeats_its_commit) {
  const RunResult run = run_failover(
      R"({ "id": "c1", "type": "consumer", "topic": "orders",
           "config": { "group.id": "g", "auto.offset.reset": "earliest" } })",
      R"({ "at": "20s", "kind": "kill", "role": "coordinator of g", "restart_after": "60s" },
         { "at": "23s", "kind": "stop", "node": "c1", "restart_after": "25s" })");
  const check::ClientAccount& reader = run.report.account.at(1);
  EXPECT_GT(reader.read, 3'000u);
  EXPECT_EQ(reader.read_again, 0u);
  const int64_t restarted_ns = (run.begin + seconds(23 + 25)).ns;
  EXPECT_LT(reader.longest_silence.from_ns + reader.longest_silence.length_ns - restarted_ns,
            15'000'000'000)
      << "its old session was over";
}

TEST(BesideKafka, a_group_with_short_sessions_outlives_a_silent_coordinator) {
  const RunResult run = run_failover(
      R"({ "id": "c1", "type": "consumer", "topic": "orders", "config": {
           "group.id": "g", "session.timeout.ms": 10000, "auto.offset.reset": "earliest" } })",
      R"({ "at": "20s", "kind": "power_loss", "role": "coordinator of g", "restart_after": "50s" })");
  EXPECT_EQ(run.report.account.at(1).read_again, 0u) << "the member was removed";
}

constexpr std::string_view kClerk = R"({ "version": 1, "name": "stuck-group",
  "cluster": { "brokers": ["b1"], "network": { "model": "jittery" },
    "config": { "offsets.topic.num.partitions": 1,
    "transaction.state.log.num.partitions": 1,
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1000 } },
  "topics": { "orders": {}, "stock": {} },
  "clients": [ { "id": "shop", "type": "producer", "topic": "orders", "rate": "20/s" },
    { "id": "clerk", "type": "processor", "topic": "orders", "to": "stock", "config": {
      "group.id": "clerks", "auto.offset.reset": "earliest", "isolation.level": "read_committed",
      "session.timeout.ms": 6000, "transaction.timeout.ms": 5000, "request.timeout.ms": 3000,
      "max.poll.interval.ms": 8000 } } ],
  "faults": { "random": { "from": "4s", "quiet_after": "14s",
    "budget": { "power_loss": { "count": 2, "restart_after": "1s" } } } },
  RULES "until": { "time": "16s", "settle": "40s" } })";

// In these runs the coordinators lose their log, and __consumer_offsets its end: it has the offsets
// of a transaction without the marker. Nobody else would ever send that again.
constexpr std::string_view kLostMarkers[] = {
    R"({ "seed": 58, "timeline": [
      { "kind": "power_loss", "at": "5.495338567s", "node": "b1", "id": 200001 },
      { "kind": "power_loss", "at": "7.459126296s", "node": "b1", "id": 200000 } ] })",
    R"({ "seed": 119, "timeline": [
      { "kind": "power_loss", "at": "8.104502409s", "node": "b1", "id": 200000 },
      { "kind": "power_loss", "at": "11.668094702s", "node": "b1", "id": 200001 } ] })",
    R"({ "seed": 279, "timeline": [
      { "kind": "power_loss", "at": "11.989841713s", "node": "b1", "id": 200000 },
      { "kind": "power_loss", "at": "12.953041126s", "node": "b1", "id": 200001 } ] })"};

RunResult run_clerk(std::string_view plan, std::string_view rules) {
  std::string text(kClerk);
  text.replace(text.find("RULES"), 5, rules);
  const PlanText planned{std::string(plan), "plan.json"};
  const Scenario scenario = parsed(text, &planned);
  return run_scenario(scenario, {.seed = scenario.seed});
}

TEST(BesideKafka, a_group_stops_for_ever_if_the_marker_of_its_transaction_was_lost) {
  int stuck_with_kafka = 0;
  for (const std::string_view plan : kLostMarkers) {
    const RunResult ours = run_clerk(plan, "");
    EXPECT_NE(verdict_of(ours, "Gp7"), Verdict::kViolated) << check::report_text(ours.report);
    const RunResult kafka = run_clerk(plan, R"("rules_off": ["replace_lost_markers"],)");
    if (verdict_of(kafka, "Gp7") == Verdict::kViolated) ++stuck_with_kafka;
  }
  EXPECT_GT(stuck_with_kafka, 0);
}

RunResult run_one_fault(std::string_view rules, std::string_view cluster, std::string_view topic,
                        std::string_view fault) {
  return run_scenario(parsed(fmt::format(R"({{ "version": 1, "name": "one-fault", "rules": "{}",
    "cluster": {{ {} }}, "topics": {{ "orders": {{ {} }} }},
    "clients": [ {{ "id": "p1", "type": "producer", "topic": "orders", "rate": "10/s" }} ],
    "faults": {{ "timeline": [ {{ "at": "3s", "node": "b1", {} }} ] }},
    "until": {{ "time": "45s", "settle": "20s" }} }})",
                                         rules, cluster, topic, fault)),
                      {.seed = 1});
}

TEST(BesideKafka, a_single_node_waits_for_its_old_session_after_a_crash) {
  const auto stalls = [](std::string_view rules, std::string_view fault) {
    const RunResult run = run_one_fault(rules, R"("brokers": 1)", "", fault);
    EXPECT_EQ(run.report.verdict, Verdict::kHeld) << check::report_text(run.report);
    return run.report.stalls.size();
  };
  EXPECT_EQ(stalls("kafka-4.4", R"("kind": "kill")"), 1u);
  EXPECT_EQ(stalls("kafka-4.4", R"("kind": "stop")"), 0u);
  EXPECT_EQ(stalls("faultline", R"("kind": "kill")"), 0u);
}

TEST(BesideKafka, a_leader_waits_for_a_follower_whose_disk_has_died) {
  const auto run = [](std::string_view rules) {
    return run_one_fault(rules, R"("brokers": 3, "disk": { "count": 2 })",
                         R"("partitions": 6, "replication": 3)",
                         R"("kind": "disk_death", "restart_after": "never")")
        .report;
  };
  const check::CheckReport kafka = run("kafka-4.4");
  EXPECT_EQ(kafka.verdict, Verdict::kHeld) << check::report_text(kafka);
  ASSERT_FALSE(kafka.stalls.empty());
  EXPECT_GT(kafka.stalls.front().length_ns, 29 * check::kSecondNs);
  EXPECT_EQ(kafka.stalls.front().cause().kind, check::Cause::kDisk);
  const check::CheckReport ours = run("faultline");
  for (const check::Stall& stall : ours.stalls) EXPECT_LT(stall.length_ns, 15 * check::kSecondNs);
}

// The broker never runs for 30 s.
TEST(BesideKafka, retention_begins_half_a_minute_after_the_start) {
  const auto deletes = [](std::string_view rules) {
    const RunResult run = run_one_fault(
        rules, R"("brokers": 1, "config": { "log.retention.check.interval.ms": 1000 })",
        R"("config": { "retention.ms": 2000, "segment.ms": 1000 })",
        R"("kind": "stop", "restart_after": "41s")");
    return verdict_of(run, "S4") == Verdict::kHeld;
  };
  EXPECT_TRUE(deletes("faultline"));
  EXPECT_FALSE(deletes("kafka-4.4"));
}

// The features go up and down again, and then a broker returns with the older release.
RunResult run_downgrade(std::string_view rules, std::string_view config) {
  return run_scenario(parsed(fmt::format(R"({{ "version": 1, "name": "downgrade", "rules": "{}",
    "cluster": {{ "brokers": ["b1", "b2", "b3"], "release": "4.0", "config": {{ {} }} }},
    "topics": {{ "orders": {{ "replication": 3 }} }},
    "clients": [ {{ "id": "p1", "type": "producer", "topic": "orders", "rate": "20/s" }} ],
    "operations": [ {{ "at": "50s", "do": "set-release", "release": "4.1" }},
                    {{ "at": "55s", "do": "set-release", "release": "4.0" }} ],
    "faults": {{ "timeline": [ {{ "at": "1s", "kind": "stop", "node": "b1", "release": "4.1" }},
                               {{ "at": "16s", "kind": "stop", "node": "b2", "release": "4.1" }},
                               {{ "at": "31s", "kind": "stop", "node": "b3", "release": "4.1" }},
                               {{ "at": "70s", "kind": "stop", "node": "b1", "release": "4.0" }} ] }},
    "until": {{ "time": "75s", "settle": "20s" }} }})",
                                         rules, config)),
                      {.seed = 1});
}

// Apache Kafka 4.0.0 exits when it replays the record that raised metadata.version.
TEST(BesideKafka, a_broker_of_the_older_release_only_returns_after_a_snapshot) {
  const RunResult kafka = run_downgrade("kafka-4.1", "");
  EXPECT_EQ(verdict_of(kafka, "L1"), Verdict::kViolated);
  EXPECT_TRUE(check::report_text(kafka.report).contains("times since the last fault ended"));
  const char* const snapshots = R"("metadata.log.max.snapshot.interval.ms": 5000)";
  EXPECT_EQ(verdict_of(run_downgrade("kafka-4.1", snapshots), "L1"), Verdict::kHeld);
  EXPECT_EQ(verdict_of(run_downgrade("faultline", ""), "L1"), Verdict::kHeld);
}

}  // namespace
}  // namespace faultline::scenarios
