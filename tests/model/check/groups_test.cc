// SPDX-License-Identifier: Apache-2.0
// Goal: each checker of groups reports the violation that it exists for, and accepts what Kafka
// permits. Method: the events of two members, m3 on node 3 and m4 on node 4.
#include "broker/history/groups.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "broker/history/applications.h"
#include "broker/history/clients.h"
#include "broker/history/commits.h"
#include "broker/history/compaction.h"
#include "broker/history/operations.h"
#include "broker/history/replicas.h"
#include "broker/history/transactions.h"
#include "tests/model/check/expectations.h"

namespace faultline::check {
namespace {

using history::GroupOffset;
using history::GroupPartition;

class GroupStory : public Story {
 public:
  explicit GroupStory(const CheckSuite::Options& options = {.faults_expected = false})
      : Story(options) {
    write_records(*this, 3);
  }

  static std::string name(int32_t node) { return "m" + std::to_string(node); }
  static std::vector<GroupPartition> parts(const std::vector<int32_t>& numbers) {
    std::vector<GroupPartition> parts;
    for (const int32_t number : numbers) parts.push_back({"orders", number});
    return parts;
  }
  void join(int32_t node, int32_t generation) {
    tell(node, history::GroupJoining{"g", name(node), 100});
    tell(node, history::GroupJoined{"g", name(node), generation});
  }
  // Joins with the consumer protocol.
  void enter(int32_t node, int32_t epoch) {
    tell(node, history::GroupEntering{"g", name(node)});
    join(node, epoch);
  }
  void plan(int32_t generation, int32_t members, int32_t partitions) {
    tell(3, history::GroupPlanned{"g", generation, "range", members, partitions});
  }
  void assign(int32_t node, int32_t generation, const std::vector<int32_t>& numbers) {
    tell(node, history::GroupAssigned{"g", name(node), generation, {"orders"}, parts(numbers)});
  }
  void revoke(int32_t node, const std::vector<int32_t>& numbers) {
    tell(node,
         history::GroupRevoked{"g", name(node), history::RevokeReason::kRevoked, parts(numbers)});
  }
  EventId commit(int32_t node, int32_t generation, Offset offset) {
    return tell(node, history::CommitSent{"g", name(node), generation, {{"orders", 0, offset}}});
  }
  void answer(int32_t node, EventId commit, const char* error = "") {
    tell(node, history::CommitAnswered{"g", commit, error});
  }
  void find(int32_t node, Offset offset) {
    const EventId asked = tell(node, history::CommittedAsked{"g"});
    tell(node, history::CommittedFound{"g", asked, {{"orders", 0, offset}}});
  }
  // The committed offset expires after this many seconds, with offsets.retention.minutes=1.
  void expire(int64_t after_s) {
    time_ns += after_s * 1'000'000'000;
    tell(1, history::OffsetExpired{"g", "orders", 0, 3, 60'000});
  }
  // m3 has read all three records of orders-0 and committed their end.
  void make_reader() {
    join(3, 1);
    assign(3, 1, {0});
    find(3, -1);
    tell(3, history::PositionReset{"orders", 0, 0, history::ResetReason::kAutoOffsetReset});
    read(3, 0, {1, 2, 3});
    answer(3, commit(3, 1, 3));
  }
};

TEST(GroupCheckers, hold_while_partitions_change_hands_in_good_order) {
  GroupStory story;
  story.make_reader();
  story.revoke(3, {0});
  story.join(4, 2);
  story.join(3, 2);
  story.plan(2, 2, 1);
  story.assign(4, 2, {0});
  story.assign(3, 2, {});
  story.find(4, 3);
  story.tell(4, history::PositionReset{"orders", 0, 3, history::ResetReason::kCommittedOffset});
  story.tell(4, history::FetchSent{"orders", 0, 3});
  const CheckReport report = story.end();
  EXPECT_EQ(violated(report), "") << report_text(report);
  EXPECT_NE(report.property("Gp6"), nullptr);
}

TEST(GroupCheckers, Gp1_trips_on_two_readers_of_one_generation) {
  GroupStory story;
  story.make_reader();
  story.join(3, 2);
  story.join(4, 2);
  story.assign(4, 2, {0});  // m3 still has it
  expect_violated(story, "Gp1");
}

TEST(GroupCheckers, Gp1_only_notes_a_reader_that_does_not_know_yet_that_it_is_out) {
  GroupStory story;
  story.make_reader();
  story.join(4, 2);
  story.assign(4, 2, {0});
  const CheckReport report = story.end();
  EXPECT_EQ(violated(report), "");
  EXPECT_EQ(report.property("Gp1")->findings.size(), 1u);
}

TEST(GroupCheckers, Gp1_trips_on_a_member_that_shares_with_one_of_a_newer_epoch) {
  GroupStory story;
  story.enter(3, 1);
  story.assign(3, 1, {0});
  story.enter(4, 2);
  story.assign(4, 2, {0});
  story.revoke(3, {0});
  story.tell(3, history::GroupJoined{"g", "m3", 2});  // so it was a member all the time
  expect_violated(story, "Gp1");
}

TEST(GroupCheckers, Gp1_only_notes_a_member_that_was_fenced_in_an_older_epoch) {
  GroupStory story;
  story.enter(3, 1);
  story.assign(3, 1, {0});
  story.enter(4, 2);
  story.assign(4, 2, {0});
  story.revoke(3, {0});
  story.enter(3, 3);
  const CheckReport report = story.end();
  EXPECT_EQ(violated(report), "");
  EXPECT_EQ(report.property("Gp1")->findings.size(), 1u);
}

// All members of a classic group have been removed, and a member with the consumer protocol starts
// the group again.
TEST(GroupCheckers, let_a_group_count_anew_when_its_protocol_changes) {
  GroupStory story;
  story.join(3, 1);
  story.plan(1, 1, 1);
  story.assign(3, 1, {0});
  story.join(3, 2);
  story.enter(4, 1);
  story.assign(4, 1, {0});
  story.tell(
      3, history::GroupRevoked{"g", "m3", history::RevokeReason::kLost, GroupStory::parts({0})});
  story.tell(4, history::GroupJoined{"g", "m4", 1});
  EXPECT_EQ(violated(story.end()), "");
}

TEST(GroupCheckers, Gp2_trips_on_an_epoch_that_shrinks_and_takes_one_twice) {
  GroupStory shrinks;
  shrinks.enter(3, 4);
  shrinks.join(4, 4);
  shrinks.join(4, 4);  // a classic member with a larger share
  EXPECT_EQ(violated(shrinks.end()), "");

  GroupStory story;
  story.enter(3, 4);
  story.join(3, 3);
  expect_violated(story, "Gp2");
}

TEST(GroupCheckers, Gp2_trips_on_a_partition_that_is_given_twice_or_never) {
  GroupStory twice;
  twice.plan(1, 2, 2);
  twice.assign(3, 1, {0, 1});
  twice.revoke(3, {1});
  twice.assign(4, 1, {1});
  expect_violated(twice, "Gp2");

  GroupStory never;
  never.plan(1, 2, 3);
  never.assign(3, 1, {0});
  never.assign(4, 1, {1});
  expect_violated(never, "Gp2");
}

// The leader plans twice if it got no response. The coordinator keeps one of the plans.
TEST(GroupCheckers, Gp2_trips_on_a_member_that_gets_other_partitions_than_its_leader_has_planned) {
  for (const int32_t number : {0, 1, 2}) {
    GroupStory story;
    story.join(3, 1);
    story.plan(1, 1, 1);
    for (const int32_t planned : {0, 1})
      story.tell(3, history::SharePlanned{"g", 1, "m3", GroupStory::parts({planned})});
    story.assign(3, 1, {number});
    EXPECT_EQ(violated(story.end()), number == 2 ? "Gp2" : "") << number;
  }
}

TEST(GroupCheckers, Gp2_trips_on_a_generation_that_does_not_rise) {
  GroupStory again;
  again.join(3, 4);
  again.plan(4, 1, 2);
  again.assign(3, 4, {0, 1});
  again.revoke(3, {0, 1});
  again.join(3, 4);
  again.assign(3, 4, {0});
  expect_violated(again, "Gp2");

  GroupStory back;
  back.join(3, 4);
  back.plan(4, 1, 1);
  back.assign(3, 4, {0});
  back.join(3, 3);
  expect_violated(back, "Gp2");
}

// Kafka gives the same answer while it knows of no rebalance.
TEST(GroupCheckers, Gp2_allows_to_join_a_generation_again) {
  GroupStory unheard;
  unheard.join(3, 4);
  unheard.join(3, 4);  // the reply was lost; seed 2748 of click-stream
  unheard.plan(4, 1, 1);
  unheard.assign(3, 4, {0});
  EXPECT_EQ(violated(unheard.end()), "");

  GroupStory succeeded;  // the coordinator dies in a rebalance; seed 25 of work-queue
  succeeded.join(3, 4);
  succeeded.plan(4, 1, 1);
  succeeded.assign(3, 4, {0});
  succeeded.revoke(3, {0});
  succeeded.join(3, 4);
  succeeded.assign(3, 4, {0});
  succeeded.revoke(3, {0});
  succeeded.join(3, 5);
  succeeded.join(3, 4);  // another coordinator dies before any member got a share of it
  EXPECT_EQ(violated(succeeded.end()), "");
}

TEST(GroupCheckers, Gp3_trips_on_a_commit_that_is_gone) {
  GroupStory story;
  story.make_reader();
  story.find(4, 1);
  expect_violated(story, "Gp3");
}

TEST(GroupCheckers, Gp3_allows_what_may_still_be_under_way_and_what_a_power_loss_took) {
  for (const char* topic : {"__consumer_offsets", "payments"}) {
    GroupStory story;
    story.make_reader();
    story.write(4, 3);
    story.read(4, 3, {4});
    story.commit(3, 1, 4);  // the outcome is unknown
    story.find(4, 4);
    story.find(4, 3);
    story.lose_power(topic, 0);
    story.find(4, -1);
    EXPECT_EQ(violated(story.end()), std::string_view(topic) == "payments" ? "Gp3" : "");
  }
}

// A commit in a transaction is answered when the transaction ends.
TEST(GroupCheckers, Gp3_allows_that_a_commit_is_lost_before_it_is_answered) {
  GroupStory story;
  story.make_reader();
  const EventId commit = story.commit(3, 1, 3);
  story.lose_power("__consumer_offsets", 0);
  story.answer(3, commit);
  story.find(4, -1);
  EXPECT_EQ(violated(story.end()), "");
}

TEST(GroupCheckers, Gp3_lets_a_group_that_was_forgotten_count_its_generations_anew) {
  for (const char* why : {"", "it expired", "it is lost", "it is deleted"}) {
    GroupStory story;
    story.make_reader();
    story.join(4, 7);
    story.assign(4, 7, {0});
    story.answer(4, story.commit(4, 7, 3));
    story.revoke(4, {0});
    if (why == std::string_view("it expired")) story.expire(60);
    if (why == std::string_view("it is lost")) story.lose_power("__consumer_offsets", 0);
    if (why == std::string_view("it is deleted")) story.tell(9, history::GroupForgotten{"g", {}});
    story.tell(5, history::GroupAssigned{"g", "m5", 1, {"orders"}, story.parts({0})});
    story.answer(5, story.commit(5, 1, 3));
    EXPECT_EQ(story.end().property("Gp3")->violations > 0, std::string_view(why).empty()) << why;
  }
}

TEST(GroupCheckers, Gp3_allows_that_nothing_is_found_where_it_was_deleted) {
  for (const auto& deleted : {GroupStory::parts({}), GroupStory::parts({0})}) {
    GroupStory story;
    story.make_reader();
    story.tell(9, history::GroupForgotten{"g", deleted});
    story.find(4, -1);
    EXPECT_EQ(violated(story.end()), "");
  }
  GroupStory story;
  story.make_reader();
  story.tell(9, history::GroupForgotten{"g", GroupStory::parts({1})});
  story.find(4, -1);
  expect_violated(story, "Gp3");
}

TEST(GroupCheckers, Gp3_allows_that_offsets_expire_in_their_time) {
  GroupStory story;
  story.make_reader();
  story.expire(60);
  story.join(4, 2);
  story.assign(4, 2, {0});
  story.find(4, -1);
  EXPECT_EQ(violated(story.end()), "");
}

TEST(GroupCheckers, Gp3_trips_on_offsets_that_expire_too_early) {
  GroupStory story;
  story.make_reader();
  story.expire(30);
  expect_violated(story, "Gp3");
}

TEST(GroupCheckers, Gp3_trips_on_a_commit_of_a_former_generation_that_is_kept) {
  GroupStory story;
  story.make_reader();
  story.join(4, 2);
  story.assign(4, 2, {1});
  story.answer(3, story.commit(3, 1, 3));
  expect_violated(story, "Gp3");
}

TEST(GroupCheckers, Gp3_lets_a_member_commit_in_an_older_epoch_until_others_have_its_partition) {
  GroupStory story;
  story.make_reader();
  story.enter(4, 2);
  story.answer(3, story.commit(3, 1, 3));
  EXPECT_EQ(violated(story.end()), "");

  GroupStory late;
  late.make_reader();
  late.revoke(3, {0});
  late.enter(4, 2);
  late.assign(4, 2, {0});
  late.answer(3, late.commit(3, 1, 3));
  expect_violated(late, "Gp3");
}

// Seed 1121 of log-collection.
TEST(GroupCheckers, Gp3_lets_a_new_coordinator_find_what_the_former_one_was_writing) {
  GroupStory story;
  story.make_reader();
  story.write(4, 3);
  story.read(4, 3, {4});
  story.answer(3, story.commit(3, 1, 4), "NOT_COORDINATOR");
  story.find(3, 4);
  EXPECT_EQ(violated(story.end()), "");
}

TEST(GroupCheckers, Gp3_trips_on_a_commit_of_a_stranger_while_there_are_members) {
  for (const bool has_left : {false, true}) {
    GroupStory story;
    story.make_reader();
    story.tell(5, history::OffsetsReset{"g", {{"orders", 0, 0}}});
    story.answer(5, story.tell(5, history::CommitSent{"g", "", -1, {{"orders", 0, 0}}}));
    if (has_left) {
      story.join(3, 2);
      story.assign(3, 2, {0});
    }
    story.answer(3, story.commit(3, has_left ? 2 : 1, 3));
    EXPECT_EQ(violated(story.end()), has_left ? "" : "Gp3");
  }
}

TEST(GroupCheckers, Gp4_trips_on_a_member_that_does_not_begin_where_the_group_is) {
  GroupStory story;
  story.make_reader();
  story.revoke(3, {0});
  story.join(4, 2);
  story.assign(4, 2, {0});
  story.find(4, 3);
  story.tell(4, history::FetchSent{"orders", 0, 1});
  expect_violated(story, "Gp4");

  GroupStory unasked;
  unasked.join(4, 1);
  unasked.assign(4, 1, {0});
  unasked.tell(4, history::PositionReset{"orders", 0, 0, history::ResetReason::kAutoOffsetReset});
  unasked.tell(4, history::FetchSent{"orders", 0, 0});
  expect_violated(unasked, "Gp4");
}

// As kafka-python does, which keeps its position through a rebalance.
TEST(GroupCheckers, Gp4_lets_a_member_go_on_with_what_nobody_else_has_had) {
  for (const bool has_other : {false, true}) {
    GroupStory story;
    story.make_reader();
    story.revoke(3, {0});
    if (has_other) {
      story.join(4, 2);
      story.assign(4, 2, {0});
      story.revoke(4, {0});
    }
    story.join(3, 3);
    story.assign(3, 3, {0});
    story.tell(3, history::FetchSent{"orders", 0, 3});
    EXPECT_EQ(violated(story.end()), has_other ? "Gp4" : "");
  }
}

TEST(GroupCheckers, Gp4_lets_a_member_ask_its_group_again_before_its_first_fetch) {
  for (const bool asks_again : {false, true}) {
    GroupStory story;
    story.make_reader();
    story.revoke(3, {0});
    story.join(4, 2);
    story.assign(4, 2, {0});
    story.find(4, 3);
    story.tell(4, history::PositionReset{"orders", 0, 2, history::ResetReason::kLogTruncation});
    if (asks_again) story.find(4, 3);
    story.tell(4, history::FetchSent{"orders", 0, 3});
    EXPECT_EQ(story.end().property("Gp4")->violations, asks_again ? 0U : 1U);
  }
}

TEST(GroupCheckers, Gp4_lets_an_application_say_where_its_member_begins) {
  GroupStory story;
  story.join(4, 1);
  story.assign(4, 1, {0});
  story.tell(4, history::PositionReset{"orders", 0, 1, history::ResetReason::kSeek});
  story.tell(4, history::FetchSent{"orders", 0, 1});
  EXPECT_EQ(violated(story.end()), "");
}

// The wire does not show whether the application chose this, or its library lost the position.
TEST(GroupCheckers, Gp4_notes_an_application_that_begins_elsewhere_than_its_group) {
  for (const Offset from : {3, 1}) {
    GroupStory story;
    story.make_reader();
    story.revoke(3, {0});
    story.join(4, 2);
    story.assign(4, 2, {0});
    story.find(4, 3);
    story.tell(4, history::PositionReset{"orders", 0, from, history::ResetReason::kFirstFetch});
    story.tell(4, history::FetchSent{"orders", 0, from});
    const CheckReport report = story.end();
    EXPECT_EQ(violated(report), "");
    EXPECT_EQ(report.property("Gp4")->findings.size(), from == 3 ? 0U : 1U);
  }
}

TEST(GroupCheckers, Gp5_trips_on_a_member_that_waits_for_ever) {
  GroupStory story;
  story.tail();
  story.tell(4, history::GroupJoining{"g", "m4", 100});
  story.time_ns += 1'000'000'000;  // the bound; the session's 100 ms are still left
  story.read(3, 0, {1, 2, 3});
  story.read_through(3);
  story.time_ns += 200'000'000;
  expect_violated(story, "Gp5");
}

// A follower that waits for a reply on a dead connection delays what coordinators store.
TEST(GroupCheckers, Gp5_gives_followers_time_to_miss_a_dead_connection) {
  for (const char* fault : {"half_open", "kill"}) {
    GroupStory story;
    story.tell(4, history::GroupJoining{"g", "m4", 100});
    story.tell(Story::kBroker, history::FaultInjected{1, history::OtherWord{fault}, ""});
    story.tail();
    story.time_ns += 25'000'000'000;
    story.assign(4, 2, {0});
    const bool is_late = story.end().property("Gp5")->violations > 0;
    EXPECT_EQ(is_late, std::string_view(fault) == "kill");
  }
}

// Seed 12270575 of failover-storm: the partition swallows the reset.
TEST(GroupCheckers, Gp5_gives_followers_time_to_miss_a_lost_reset) {
  for (const bool is_lost : {false, true}) {
    GroupStory story;
    story.tell(4, history::GroupJoining{"g", "m4", 100});
    if (is_lost)
      story.tell(Story::kBroker, history::FaultInjected{1, history::FaultKind::kPartition, ""});
    story.tell(Story::kBroker, history::FaultInjected{2, history::FaultKind::kConnectionReset, ""});
    story.tail();
    story.time_ns += 25'000'000'000;
    story.assign(4, 2, {0});
    EXPECT_EQ(story.end().property("Gp5")->violations > 0, !is_lost);
  }
}

// Nothing tells the client of m4 that its request was lost, until its own timeout ends. This
// excuses neither a member that stays away after that, nor one whose coordinator is running.
TEST(GroupCheckers, Gp5_and_Gp7_give_a_client_time_to_miss_a_lost_join) {
  constexpr int32_t kOther = 9;
  struct Case {
    const char* how;
    int32_t coordinator;
    int64_t seconds;
    bool is_excused;
  };
  for (const Case& one :
       {Case{"power_loss", Story::kBroker, 50, true},
        Case{"power_loss", Story::kBroker, 400, false}, Case{"power_loss", kOther, 50, false},
        Case{"kill", Story::kBroker, 50, false}}) {
    GroupStory story({.faults_expected = false, .pace = {.join_wait_ns = 300'000'000'000}});
    story.tell(one.coordinator, history::LeaderBegan{"__consumer_offsets", 0, 1, 0});
    story.join(3, 1);
    story.assign(3, 1, {});
    story.tell(4, history::GroupJoining{"g", "m4", 100});
    story.crash(one.how);
    story.tail();
    story.time_ns += one.seconds * 1'000'000'000;
    const CheckReport report = story.end();
    const std::string name = fmt::format("{}, {} s", one.how, one.seconds);
    EXPECT_EQ(report.property("Gp5")->violations > 0, !one.is_excused) << name;
    EXPECT_EQ(report.property("Gp7")->violations > 0, !one.is_excused) << name;
  }
}

TEST(GroupCheckers, Gp5_counts_from_the_retry_of_a_lost_join) {
  for (const int64_t ms : {900, 1500}) {
    GroupStory story({.faults_expected = false, .pace = {.join_wait_ns = 300'000'000'000}});
    story.tell(Story::kBroker, history::LeaderBegan{"__consumer_offsets", 0, 1, 0});
    story.tell(4, history::GroupJoining{"g", "m4", 100});
    story.crash("power_loss");
    story.tail();
    story.time_ns += 900'000'000;
    story.tell(4, history::GroupJoining{"g", "m4", 100});
    story.time_ns += ms * 1'000'000;
    EXPECT_EQ(story.end().property("Gp5")->violations > 0, ms == 1500);
  }
}

TEST(GroupCheckers, Gp5_waits_for_no_member_that_was_closed_while_it_joined) {
  GroupStory story;
  story.tell(4, history::GroupJoining{"g", "m4", 100});
  story.tell(4, history::ClientStopped{"its time is up"});
  story.tail();
  story.time_ns += 1'000'000'000;
  story.read(3, 0, {1, 2, 3});
  story.read_through(3);
  story.time_ns += 200'000'000;
  EXPECT_EQ(violated(story.end()), "");
}

// Seeds 1076, 2060 and 2112 of exactly-once.
TEST(GroupCheckers, Gp5_counts_from_the_last_change_of_coordinators) {
  for (const char* topic : {"__consumer_offsets", "orders"}) {
    GroupStory story;
    story.tail();
    story.tell(4, history::GroupJoining{"g", "m4", 100});
    story.time_ns += 900'000'000;
    story.tell(Story::kBroker, history::LeaderBegan{topic, 0, 2, 0});
    story.time_ns += 900'000'000;
    story.assign(4, 2, {0});
    const bool is_late = story.end().property("Gp5")->violations > 0;
    EXPECT_EQ(is_late, std::string_view(topic) == "orders");
  }
}

TEST(GroupCheckers, Gp6_trips_on_commits_of_what_was_not_read_or_not_given) {
  GroupStory unread;
  unread.make_reader();
  unread.commit(3, 1, 5);
  expect_violated(unread, "Gp6");

  GroupStory dropped;
  dropped.make_reader();
  dropped.tell(3, history::RecordsDropped{"orders", 0, 2, 1});
  expect_violated(dropped, "Gp6");
}

TEST(GroupCheckers, Gp6_lets_a_member_pass_a_first_batch_that_compaction_has_emptied) {
  GroupStory story;
  story.assign(3, 1, {0});
  story.tell(3, history::PositionReset{"orders", 0, 0, history::ResetReason::kCommittedOffset});
  story.read(3, 0, {});
  story.fetch(1);
  story.commit(3, 1, 1);
  EXPECT_EQ(story.end().property("Gp6")->violations, 0U);
}

// Seed 54000120 of swarm-everything.
TEST(GroupCheckers, Gp6_lets_a_member_that_reads_again_pass_an_emptied_batch) {
  for (const bool is_compacted : {true, false}) {
    GroupStory story;
    story.make_reader();
    if (is_compacted) story.tell(1, history::LogCompacted{"orders", 0, 0, 4, {{3, 3, 2}}, {61}});
    story.read(6, 0, {1, 2});
    story.read(6, 4, {5, 6});
    story.commit(3, 1, 6);
    EXPECT_EQ(story.end().property("Gp6")->violations == 0, is_compacted);
  }
}

// Seed 2185 of exactly-once.
TEST(GroupCheckers, Gp6_lets_a_member_go_back_behind_a_commit_that_was_aborted) {
  for (const char* answer : {"ABORTED", ""}) {
    GroupStory story;
    story.make_reader();
    story.answer(3, story.commit(3, 1, 3), answer);
    story.tell(3, history::RecordsDropped{"orders", 0, 1, 2});
    EXPECT_EQ(story.end().property("Gp6")->violations > 0, std::string_view(answer).empty());
  }
}

// Seed 1274 of log-collection.
TEST(GroupCheckers, Gp6_counts_what_a_member_drops_as_read_if_another_one_has_read_it) {
  for (const bool has_other : {true, false}) {
    GroupStory story;
    story.assign(3, 1, {0});
    story.read(3, 0, {1, 2, 3});
    if (has_other) {
      constexpr uint64_t kOther = 2;
      story.tell(3, history::GroupAssigned{"g", "m4", 2, {"orders"}, story.parts({0})}, kOther);
      story.read(3, 0, {1, 2, 3}, kOther);
    }
    story.tell(3, history::RecordsDropped{"orders", 0, 1, 2});
    story.commit(4, 2, 3);
    const PropertyResult* skipping = story.end().property("Gp6");
    EXPECT_EQ(skipping->violations > 0, !has_other);
  }
}

// Seed 36 of three consumers behind a slow link.
TEST(GroupCheckers, Gp6_lets_a_member_drop_what_others_have_committed_since) {
  GroupStory story;
  story.make_reader();
  story.enter(4, 2);
  story.assign(4, 2, {0});
  story.answer(4, story.commit(4, 2, 3));
  story.tell(3, history::RecordsDropped{"orders", 0, 2, 1});
  EXPECT_EQ(violated(story.end()), "");
}

TEST(GroupCheckers, Gp6_lets_a_group_skip_where_an_administrator_has_it_go_on) {
  for (const bool is_told : {true, false}) {
    GroupStory story;
    story.make_reader();
    if (is_told) story.tell(9, history::OffsetsReset{"g", {{"orders", 0, 5}}});
    story.answer(9, story.commit(9, -1, 5));
    EXPECT_EQ(story.end().property("Gp6")->violations > 0, !is_told);
  }
}

// This holds even if the group has rebalanced since: its leader may still know the old number of
// partitions.
TEST(GroupCheckers, Gp7_gives_a_group_time_to_hear_of_new_partitions) {
  for (const bool plans_again : {false, true}) {
    for (const int64_t age_s : {0, 60}) {
      GroupStory story(
          {.faults_expected = false, .pace = {.metadata_age_ns = age_s * 1'000'000'000}});
      story.make_reader();
      story.plan(1, 1, 1);
      story.tell(Story::kBroker, history::LogFile{"orders", 1, "orders-1/0.log", 0});
      if (plans_again) story.plan(2, 1, 1);
      story.tail();
      story.time_ns += 10'000'000'000;
      story.read(3, 0, {1, 2, 3}, 2);
      story.read_through(3, 2);
      EXPECT_EQ(story.end().property("Gp7")->violations > 0, age_s == 0);
    }
  }
}

TEST(GroupCheckers, Gp7_knows_a_new_partition_although_it_gets_the_first_record) {
  GroupStory story({.faults_expected = false, .pace = {.metadata_age_ns = 60'000'000'000}});
  story.make_reader();
  for (const int32_t partition : {0, 1})
    story.tell(Story::kBroker, history::PartitionDecided{"later", partition, 1, 0, 0, {1}});
  for (const int32_t partition : {1, 0})
    story.tell(Story::kBroker, history::LogFile{"later", partition, "later/0.log", 0});
  story.plan(2, 1, 2);
  story.tell(
      3, history::GroupAssigned{"g", "m3", 2, {"orders", "later"}, {{"orders", 0}, {"later", 0}}});
  story.tail();
  story.time_ns += 10'000'000'000;
  story.read(3, 0, {1, 2, 3}, 2);
  story.read_through(3, 2);
  EXPECT_EQ(story.end().property("Gp7")->violations, 0u);
}

TEST(GroupCheckers, Gp7_trips_on_a_partition_that_nobody_reads) {
  GroupStory story;
  story.join(3, 1);
  story.assign(3, 1, {});
  story.tail();
  story.time_ns += 10'000'000'000;
  story.read(3, 0, {1, 2, 3}, 2);
  story.read_through(3, 2);
  expect_violated(story, "Gp7");
}

// If the new leader did not have the record, no reader can reach it.
TEST(GroupCheckers, Gp7_trips_on_what_was_written_before_the_end_of_the_faults) {
  for (const Offset kept : {3, 4}) {
    GroupStory story;
    story.make_reader();
    story.write(4, 3);
    story.tell(Story::kBroker, history::LeaderBegan{"orders", 0, 2, kept});
    story.tail();
    story.time_ns += 60'000'000'000;
    story.read(4, 0, {1, 2, 3, 4}, 2);
    story.read_through(4, 2);
    EXPECT_EQ(story.end().property("Gp7")->violations > 0, kept == 4);
  }
}

TEST(GroupCheckers, Gp7_counts_reading_again_as_progress_only_after_an_abort) {
  for (const bool aborts : {true, false}) {
    GroupStory story;
    story.make_reader();
    story.write(4, 3);
    story.tail();
    story.time_ns += 60'000'000'000;
    story.answer(3, story.commit(3, 1, 3), aborts ? "ABORTED" : "");
    story.read(3, 0, {1, 2, 3});
    story.read(4, 0, {1, 2, 3, 4}, 2);
    story.read_through(4, 2);
    EXPECT_EQ(story.end().property("Gp7")->violations == 0, aborts);
  }
}

// The lost records may include a transaction that the readers wait for. They are at offset 3, and
// were given records up to `stable`; -1: none.
void expect_wait(bool is_forgotten, bool is_careful, Offset stable) {
  GroupStory story;
  if (is_careful) story.tell(3, history::ReadsCommitted{});
  story.make_reader();
  story.tell(Story::kProducer, history::IdentityWanted{"till"});
  const history::PartitionDecided decided{"__transaction_state", 0, 1, 1, 1, {1}, {}, true};
  story.tell(Story::kBroker, decided);  // the new leader may have everything
  if (is_forgotten) story.lose_power("__transaction_state", 0);
  if (stable >= 0) story.tell(Story::kBroker, history::StableRead{"orders", 0, stable, 4});
  story.tell(-1, history::TailStarted{.settle_ns = 1'000'000'000, .bound_ns = 1'000'000'000});
  story.write(4, 3);
  story.time_ns += 60'000'000'000;
  story.read(4, 0, {1, 2, 3, 4}, 2);
  story.read_through(4, 2);
  const bool may_wait = is_forgotten && is_careful && stable < 4;
  EXPECT_EQ(story.end().property("Gp7")->violations > 0, !may_wait);
}

TEST(GroupCheckers, Gp7_expects_nobody_to_pass_a_transaction_that_was_forgotten) {
  for (const bool is_forgotten : {false, true})
    for (const bool is_careful : {false, true})
      for (const Offset stable : {-1, 3, 4}) expect_wait(is_forgotten, is_careful, stable);
}

// For example after a program has exited: its coordinator waits for transaction.timeout.ms.
TEST(GroupCheckers, Gp7_lets_a_group_wait_for_a_transaction_that_is_open) {
  for (const char* phase : {"Ongoing", "PrepareAbort"}) {
    GroupStory story;
    story.tell(3, history::ReadsCommitted{});
    story.make_reader();
    story.tell(Story::kBroker,
               history::TransactionDecided{"t", 7, 0, history::OtherWord{phase}, 60'000, "stored"});
    story.tell(Story::kBroker, history::LogTransaction{"orders", 0, 7, 0, 3, -1, "begun"});
    story.write(4, 3);
    story.tail();
    story.time_ns += 60'000'000'000;
    story.read(4, 0, {1, 2, 3, 4}, 2);
    story.read_through(4, 2);
    EXPECT_EQ(story.end().property("Gp7")->violations > 0, phase != std::string_view("Ongoing"));
  }
}

TEST(GroupCheckers, Gp7_trips_on_a_group_that_reads_nothing_of_what_was_written_before_it) {
  for (const int64_t time_s : {60, 1}) {
    GroupStory story;
    story.tail();
    story.time_ns += 60'000'000'000;
    story.join(3, 1);
    story.assign(3, 1, {0});
    story.time_ns += time_s * 1'000'000'000;
    story.read(3, 0, {1, 2, 3}, 2);
    story.read_through(3, 2);
    EXPECT_EQ(story.end().property("Gp7")->violations > 0, time_s == 60);
  }
}

TEST(GroupCheckers, Gp7_trips_on_a_record_that_comes_too_late_for_its_application) {
  GroupStory story;
  story.make_reader();
  story.tell(3, history::DeadlineSet{.within_ns = 50'000'000});
  story.tail();
  story.write(4, 3);
  story.time_ns += 100'000'000;
  story.read(4, 3, {4});
  story.read(4, 0, {1, 2, 3, 4}, 2);
  story.read_through(4, 2);
  expect_violated(story, "Gp7");
}

TEST(GroupCheckers, Gp8_trips_on_a_commit_of_what_was_left_behind) {
  GroupStory story;
  story.make_reader();
  story.revoke(3, {0});
  story.join(4, 2);
  story.assign(4, 2, {0});
  story.find(4, 3);
  story.commit(4, 2, 1);
  expect_violated(story, "Gp8");
}

TEST(GroupCheckers, Gp8_trips_on_a_commit_before_the_place_where_a_member_began_by_itself) {
  GroupStory story;
  story.assign(3, 1, {0});
  story.find(3, -1);
  story.tell(3, history::PositionReset{"orders", 0, 2, history::ResetReason::kAutoOffsetReset});
  story.commit(3, 1, 1);
  EXPECT_GT(story.end().property("Gp8")->violations, 0U);
}

TEST(GroupCheckers, Gp8_lets_a_member_go_back_to_where_it_had_committed_nothing_yet) {
  GroupStory story;
  story.assign(3, 1, {0});
  story.find(3, -1);
  story.tell(3, history::PositionReset{"orders", 0, 0, history::ResetReason::kAutoOffsetReset});
  story.tell(3, history::PositionReset{"orders", 0, 0, history::ResetReason::kLogTruncation});
  story.commit(3, 1, 3);
  story.commit(3, 1, 0);
  EXPECT_EQ(story.end().property("Gp8")->violations, 0U);
}

// The log was truncated while the records of an earlier poll were still being processed.
TEST(GroupCheckers, Gp8_lets_a_member_go_back_where_its_position_was_reset) {
  for (const Offset next : {1, 0}) {
    GroupStory story;
    story.make_reader();
    story.tell(3, history::PositionReset{"orders", 0, 1, history::ResetReason::kLogTruncation});
    story.commit(3, 1, 3);
    story.commit(3, 1, next);
    EXPECT_EQ(violated(story.end()), next == 1 ? "" : "Gp8");
  }
}

TEST(GroupCheckers, Gp9_excuses_wrong_counts_only_where_something_is_lost) {
  for (const char* topic : {"__consumer_offsets", "payments"}) {
    GroupStory story;
    story.make_reader();
    story.tell(3, history::WindowCounted{"orders", 0, 1000, 0, 1});
    story.lose_power(topic, 0);
    history::Polled all{"orders", 0, story.fetch(0, 2), 3, {}};
    all.records = {
        {0, Story::digest(1), 100}, {1, Story::digest(2), 900}, {2, Story::digest(3), 1700}};
    story.tell(3, all, 2);
    EXPECT_EQ(violated(story.end()), std::string_view(topic) == "payments" ? "Gp9" : "");
  }
}

TEST(GroupCheckers, Gp9_trips_on_a_window_that_lacks_a_record) {
  for (const int64_t count : {1, 2}) {
    GroupStory story;
    story.make_reader();
    story.tell(3, history::WindowCounted{"orders", 0, 1000, 0, count});
    history::Polled all{"orders", 0, story.fetch(0, 2), 3, {}};
    all.records = {
        {0, Story::digest(1), 100}, {1, Story::digest(2), 900}, {2, Story::digest(3), 1700}};
    story.tell(3, all, 2);
    EXPECT_EQ(violated(story.end()), count == 2 ? "" : "Gp9");
  }
}

}  // namespace
}  // namespace faultline::check
