// SPDX-License-Identifier: Apache-2.0
// Goal: racks and whole clusters fail as a unit, and a broker whose disk was replaced returns with
// an empty disk and without a vote. Method: plans of many seeds, and short runs of three brokers.
#include <set>

#include <gtest/gtest.h>

#include "scenarios/harness/plan/budget.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/run/simulation.h"
#include "scenarios/harness/schema/parse.h"
#include "tests/scenarios/harness/run/parsed.h"

namespace faultline::scenarios {
namespace {

std::string cluster_with_outage(const std::string& faults, const std::string& more = "") {
  return R"({ "name": "outages", "cluster": { "brokers": [
      { "id": "b1", "rack": "east" }, { "id": "b2", "rack": "west" }, { "id": "b3", "rack": "north" },
      { "id": "b4", "rack": "west" } ] },
    "topics": { "orders": { "replication": 3, "config": { "min.insync.replicas": 2 } } },
    "clients": [
      { "id": "p1", "type": "producer", "topic": "orders", "rate": "50/s", "acks": "all" },
      { "id": "c1", "type": "consumer", "topic": "orders", "config": { "auto.offset.reset": "earliest" } } ],
    "faults": )" +
         faults + R"(, "until": { "time": "25s", "settle": "30s" })" + more + " }";
}

std::set<int32_t> hit_by(const Scenario& scenario, uint64_t seed) {
  std::set<int32_t> nodes;
  for (const sim::PlannedFault& fault : derive_plan(scenario, seed).faults)
    nodes.insert(fault.node.value);
  return nodes;
}

TEST(Outages, of_a_rack_hit_each_of_its_brokers_at_one_instant) {
  const Scenario west = parsed(cluster_with_outage(
      R"({ "timeline": [ { "between": ["3s", "9s"], "kind": "power_loss", "rack": "west" } ] })"));
  const sim::FaultPlan plan = derive_plan(west, 5);
  ASSERT_EQ(plan.faults.size(), 2u);
  EXPECT_EQ(plan.faults[0].at, plan.faults[1].at);
  EXPECT_NE(plan.faults[0].id, plan.faults[1].id);
  EXPECT_EQ(hit_by(west, 5), (std::set{2, 4}));
  EXPECT_EQ(
      hit_by(parsed(cluster_with_outage(
                 R"({ "timeline": [ { "at": "3s", "kind": "power_loss", "rack": "all" } ] })")),
             5),
      (std::set{1, 2, 3, 4}));
}

TEST(Outages, of_any_rack_hit_one_that_the_seed_draws) {
  const Scenario any = parsed(cluster_with_outage(
      R"({ "random": { "budget": { "power_loss": { "count": 1, "rack": "any" } } } })"));
  std::set<std::set<int32_t>> seen;
  for (uint64_t seed = 1; seed <= 50; ++seed) seen.insert(hit_by(any, seed));
  EXPECT_EQ(seen, (std::set<std::set<int32_t>>{{1}, {2, 4}, {3}}));
}

TEST(Outages, cut_a_rack_off_as_a_whole) {
  const Scenario cut = parsed(cluster_with_outage(
      R"({ "timeline": [ { "at": "3s", "kind": "partition", "rack": "west", "for": "5s" } ] })"));
  const sim::FaultPlan plan = derive_plan(cut, 1);
  ASSERT_EQ(plan.faults.size(), 1u);
  const std::vector<std::vector<NodeId>> groups = {{NodeId{2}, NodeId{4}}, {NodeId{1}, NodeId{3}}};
  EXPECT_EQ(plan.faults[0].groups, groups);
}

// Copies are spread over racks, so one rack may lose what it has not synced.
TEST(Outages, in_budget_hit_racks_that_hold_no_more_copies_than_an_ack_can_spare) {
  const Scenario scenario = parsed(cluster_with_outage("{}"));
  std::set<std::set<NodeId>> seen;
  for (uint64_t seed = 1; seed <= 50; ++seed) seen.insert(expendable_brokers(scenario, seed));
  EXPECT_EQ(seen, (std::set<std::set<NodeId>>{{NodeId{1}}, {NodeId{2}, NodeId{4}}, {NodeId{3}}}));
}

TEST(Outages, of_everything_end_and_what_was_flushed_is_there) {
  Scenario scenario = parsed(cluster_with_outage(
      R"({ "timeline": [ { "at": "10s", "kind": "power_loss", "rack": "all", "keep": 0 } ] })"));
  scenario.topics[0].config["flush.messages"] = "1";
  const RunResult result = run_scenario(scenario, {.seed = 3});
  EXPECT_EQ(result.report.verdict, check::Verdict::kHeld) << check::report_text(result.report);
  EXPECT_EQ(result.report.records_lost_permitted, 0u);
}

constexpr const char* kNewDisk =
    R"({ "timeline": [ { "at": "8s", "kind": "disk_replaced", "node": "b2" },
                       { "at": "16s", "kind": "kill", "node": "b1", "restart_after": "4s" } ] })";

TEST(Outages, a_new_disk_is_filled_from_the_other_replicas) {
  const RunResult result = run_scenario(parsed(cluster_with_outage(kNewDisk)), {.seed = 3});
  EXPECT_EQ(result.report.verdict, check::Verdict::kHeld) << check::report_text(result.report);
  EXPECT_EQ(result.report.records_lost_permitted, 0u);
  EXPECT_GT(result.effects.at(0).bytes, 0u) << "the old disk contained data";
}

// B55: the controller loses its earlier votes with the disk.
TEST(Outages, a_controller_with_a_new_disk_that_votes_is_noticed) {
  const Scenario scenario =
      parsed(cluster_with_outage(kNewDisk, R"(, "rules_off": ["forgetful_observe"])"));
  uint64_t found = 0;
  for (uint64_t seed = 1; seed <= 20 && found == 0; ++seed) {
    const RunResult result = run_scenario(scenario, {.seed = seed});
    if (result.report.property("I9")->verdict == check::Verdict::kViolated) found = seed;
  }
  EXPECT_GT(found, 0u);
}

TEST(Outages, that_cannot_be_are_refused) {
  const auto complaint = [](const std::string& fault) {
    return parse_scenario(
               cluster_with_outage(R"({ "timeline": [ { "at": "3s", )" + fault + " } ] }"),
               "test.json")
        .to_string();
  };
  EXPECT_NE(complaint(R"("kind": "power_loss", "rack": "wets")").find("did you mean \"west\"?"),
            std::string::npos);
  EXPECT_NE(
      complaint(R"("kind": "kill", "rack": "west", "node": "b1")").find("cannot be combined with"),
      std::string::npos);
  EXPECT_NE(complaint(R"("kind": "partition", "rack": "all")").find("on the other side"),
            std::string::npos);
}

// A swarm draws a valid cluster for every seed.
TEST(Outages, drawn_clusters_differ_and_are_valid) {
  const std::string text =
      R"({ "cluster": { "brokers": ["b1", "b2", "b3"] }, "topics": { "orders": {} },
    "clients": [ { "id": "b5", "type": "producer", "topic": "orders" } ],
    "faults": { "random": { "profile": "swarm", "clusters": true, "budget": { "disk_replaced": 1 } } } })";
  const Scenario open = parsed(text);
  std::set<size_t> sizes;
  std::set<int64_t> copies;
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    const Scenario drawn = make_concrete(open, seed);
    const ParseOutcome again = parse_scenario(to_json(drawn), "test.json");
    ASSERT_TRUE(again.ok()) << again.to_string();
    sizes.insert(drawn.cluster.brokers.size());
    copies.insert(drawn.topics[0].replication);
  }
  EXPECT_EQ(sizes, (std::set<size_t>{3, 4, 5, 6, 7, 8, 9}));
  EXPECT_EQ(copies, (std::set<int64_t>{1, 2, 3, 4, 5}));
}

}  // namespace
}  // namespace faultline::scenarios
