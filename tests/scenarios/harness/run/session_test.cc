// SPDX-License-Identifier: Apache-2.0
// Goal: a run does not depend on the steps in which it advances, or on the moment at which a fault
// is added. Method: the same scenarios in one go and step by step, over several seeds.
#include "scenarios/harness/run/session.h"

#include <gtest/gtest.h>

#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/schema/parse.h"

namespace faultline::scenarios {
namespace {

constexpr std::string_view kLone = R"({
  "name": "lone", "cluster": { "brokers": ["b1"] }, "topics": { "orders": {} },
  "clients": [ { "id": "p1", "type": "producer", "topic": "orders", "rate": "50/s" },
               { "id": "c1", "type": "consumer", "topic": "orders" } ],
  "faults": { "random": { "budget": { "kill": 1, "power_loss": 1, "fsync_error": 1, "disk_stall": 1, "clock_step": { "count": 1, "by": "-3s" },
      "connection_reset": 2, "link_stall": 1, "pause": 1 } } },
  "until": { "time": "10s", "settle": "5s" } })";

constexpr std::string_view kCluster = R"({
  "name": "three", "cluster": { "brokers": ["b1", "b2", "b3"] },
  "topics": { "orders": { "replication": 3, "config": { "min.insync.replicas": 2 } } },
  "clients": [ { "id": "p1", "type": "producer", "topic": "orders", "rate": "50/s", "acks": "all" },
               { "id": "c1", "type": "consumer", "topic": "orders" } ],
  "faults": { "random": { "budget": { "kill": { "count": 1, "restart_after": "4s" }, "link_stall": 1 } } },
  "until": { "time": "12s", "settle": "20s" } })";

Scenario concrete(std::string_view text, uint64_t seed) {
  const ParseOutcome outcome = parse_scenario(text, "test.json");
  EXPECT_TRUE(outcome.ok()) << outcome.to_string();
  return make_concrete(outcome.scenario, seed);
}

void expect_same(const RunResult& played, const RunResult& whole, uint64_t seed) {
  EXPECT_EQ(played.recorder->fingerprint(), whole.recorder->fingerprint()) << "seed " << seed;
  EXPECT_EQ(check::report_json(played.report), check::report_json(whole.report)) << "seed " << seed;
  EXPECT_EQ(played.effects, whole.effects) << "seed " << seed;
  EXPECT_EQ(played.plan_class, whole.plan_class) << "seed " << seed;
}

TEST(Session, slices_of_time_change_nothing) {
  for (const std::string_view text : {kLone, kCluster}) {
    for (uint64_t seed = 1; seed <= 4; ++seed) {
      const Scenario scenario = concrete(text, seed);
      const RunResult whole = run_scenario(scenario, {.seed = seed});
      Session session(scenario, {.seed = seed});
      while (session.now() < scenario.time) session.advance(session.now() + milliseconds(16));
      expect_same(session.finish(), whole, seed);
    }
  }
}

TEST(Session, a_fault_that_comes_late_is_as_one_of_the_plan) {
  for (const std::string_view text : {kLone, kCluster}) {
    for (uint64_t seed = 1; seed <= 6; ++seed) {
      const Scenario scenario = concrete(text, seed);
      const sim::FaultPlan plan = derive_plan(scenario, seed);
      ASSERT_FALSE(plan.faults.empty());
      const RunResult whole = run_scenario(scenario, {.seed = seed});
      Session session(scenario, {.seed = seed, .plan = sim::FaultPlan{}},
                      Session::LateFaults::kExpected);
      for (const sim::PlannedFault& fault : plan.faults) {
        session.advance(fault.at - Instant{} - nanoseconds(1));
        session.inject(fault);
      }
      expect_same(session.finish(), whole, seed);
    }
  }
}

TEST(Session, what_is_brought_back_is_as_if_the_fault_had_said_when) {
  for (const FaultKind kind : {FaultKind::kKill, FaultKind::kPowerLoss, FaultKind::kStop}) {
    for (const std::string_view text : {kLone, kCluster}) {
      Scenario scenario = concrete(text, 3);
      Fault fault;
      fault.id = 1;
      fault.kind = kind;
      fault.node = "b1";
      fault.at = fault.at_latest = seconds(3);
      scenario.faults.timeline = {fault};
      sim::FaultPlan plan = derive_plan(scenario, 3);
      plan.faults[0].restart_after = milliseconds(2500) + nanoseconds(1);
      const RunResult whole = run_scenario(scenario, {.seed = 3, .plan = plan});
      plan.faults[0].restart_after.reset();
      Session session(scenario, {.seed = 3, .plan = plan});
      session.advance(milliseconds(5500));
      session.bring_back(1);
      const RunResult played = session.finish();
      expect_same(played, whole, 3);
      EXPECT_EQ(played.plan.faults[0].restart_after, milliseconds(2500) + nanoseconds(1));
    }
  }
}

TEST(Session, brokers_tell_of_their_replicas) {
  const Scenario scenario = concrete(kCluster, 1);
  Session session(scenario, {.seed = 1, .plan = sim::FaultPlan{}});
  session.advance(seconds(5));
  int leaders = 0;
  for (int32_t node = 1; node <= 3; ++node) {
    for (const ReplicaView& replica : session.replicas(NodeId{node})) {
      if (replica.topic != "orders") continue;
      EXPECT_GT(replica.high_watermark, 100);
      EXPECT_GE(replica.end, replica.high_watermark);
      leaders += replica.is_leader ? 1 : 0;
      EXPECT_EQ(replica.in_sync.size(), replica.is_leader ? 3u : 0u);
    }
  }
  EXPECT_EQ(leaders, 1);
}

}  // namespace
}  // namespace faultline::scenarios
