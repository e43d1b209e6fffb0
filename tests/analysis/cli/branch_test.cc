// SPDX-License-Identifier: Apache-2.0
// Goal: futures only answer for what they did themselves. Method: failures at a known time, and
// branches before and after it.
#include <gtest/gtest.h>

#include "tests/analysis/cli/captured.h"

namespace faultline::cli {
namespace {

TEST(Branched, a_loss_from_before_the_branch_is_no_failure_of_its_futures) {
  const Scratch scratch;
  const std::string file = scratch.write("paused.json", kPaused);
  const auto branch = [&](const std::string& at) {
    return faultline({"branch", file, "--at", at, "--seeds", "2", "--symptom", "lost"});
  };
  const Captured before = branch("10s");
  EXPECT_EQ(before.exit, Exit::kViolated);
  EXPECT_NE(before.out.find("2 of 2 continuations"), std::string::npos) << before.out;
  const Captured after = branch("44s");
  EXPECT_EQ(after.exit, Exit::kHeld);
  EXPECT_NE(after.out.find("0 of 2 continuations"), std::string::npos) << after.out;
  EXPECT_NE(after.out.find("2  had failed before 44s"), std::string::npos) << after.out;
}

// A broker continues after a failed fsync, which violates a promise at 3 s.
TEST(Branched, a_violation_from_before_the_branch_is_told_apart) {
  const Scratch scratch;
  const std::string file = scratch.write("fsync.json", R"({ "name": "fsync", "schedule": "fifo",
  "cluster": { "brokers": ["b1"] }, "topics": { "orders": { "config": { "flush.messages": 1 } } },
  "clients": [ { "id": "p1", "type": "producer", "topic": "orders", "rate": "50/s",
                 "config": { "request.timeout.ms": 2000 } } ],
  "faults": { "timeline": [ { "at": "3s", "kind": "fsync_error", "files": ".log" } ] },
  "until": { "time": "6s", "settle": "3s" }, "rules_off": ["fence_on_fsync_error"] })");
  const Captured after = faultline({"branch", file, "--at", "5s", "--seeds", "2"});
  EXPECT_EQ(after.exit, Exit::kHeld) << after.out;
  EXPECT_NE(after.out.find("2  had failed before 5s"), std::string::npos) << after.out;
  EXPECT_EQ(faultline({"branch", file, "--at", "2s", "--seeds", "2"}).exit, Exit::kViolated);
}

}  // namespace
}  // namespace faultline::cli
