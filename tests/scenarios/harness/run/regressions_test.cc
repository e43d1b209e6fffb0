// SPDX-License-Identifier: Apache-2.0
// Goal: bugs that random seeds have found stay fixed. Method: each scenario in regressions/ reaches
// its bug with a timeline, whatever the seed. `./dev mutants --fixes` shows that each test fails
// without its fix.
#include <fstream>
#include <sstream>

#include "broker/history/groups.h"
#include "broker/history/states.h"
#include "tests/broker/client/stories.h"
#include "tests/support/places.h"

namespace faultline::scenarios {
namespace {

// Returns runs with three seeds. Each must keep its promises and the limits in the file.
std::vector<RunResult> passes(const std::string& name) {
  const std::ifstream file(places::source_dir() + "/tests/scenarios/harness/run/regressions/" +
                           name);
  std::ostringstream text;
  text << file.rdbuf();
  std::vector<RunResult> runs;
  for (uint64_t seed = 1; seed <= 3; ++seed) runs.push_back(held(text.str(), seed));
  return runs;
}

TEST(Regressions, an_idle_follower_stays_in_sync_while_its_leader_syncs_a_batch) {
  constexpr int32_t kLeader = 1;
  for (const RunResult& run : passes("idle-follower.yaml")) {
    EXPECT_GT(run.report.account.at(1).latency_max_ns, 3 * check::kSecondNs)
        << "no check of lags met the sync";
    EXPECT_EQ(told<history::InSyncProposed>(run, kLeader).size(), 0U);
  }
}

TEST(Regressions, a_member_sends_heartbeats_without_waiting_for_metadata) {
  constexpr int32_t kMember = 3;
  for (const RunResult& run : passes("heartbeat-behind-metadata.yaml"))
    EXPECT_EQ(told<history::GroupJoined>(run, kMember).size(), 1U);
}

TEST(Regressions, a_share_consumer_looks_for_a_missing_leader) {
  passes("share-consumer-without-leader.yaml");
}

TEST(Regressions, a_consumer_fetches_while_a_lookup_hangs) { passes("hanging-lookup.yaml"); }

TEST(Regressions, a_commit_whose_response_was_lost_is_not_reported_as_aborted) {
  passes("commit-in-doubt.yaml");
}

TEST(Regressions, a_write_to_a_full_socket_times_out) { passes("blocked-write.yaml"); }

TEST(Regressions, a_move_between_disks_waits_until_the_isr_is_known) {
  passes("move-during-isr-change.yaml");
}

TEST(Regressions, records_that_retention_deletes_during_the_last_read_are_not_lost) {
  for (const RunResult& run : passes("retention-during-audit.yaml"))
    EXPECT_EQ(run.report.harm().lost, 0U);
}

}  // namespace
}  // namespace faultline::scenarios
