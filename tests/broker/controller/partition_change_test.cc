// SPDX-License-Identifier: Apache-2.0
// Goal: leaders are elected, and the ISR and the eligible leaders maintained, as by Kafka's
// controller (KIP-966). Method: states of one partition and changes to it, with the records
// compared as text.
#include "broker/controller/core/partition_change.h"

#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "broker/controller/core/cluster_view.h"

namespace faultline::controller {
namespace {

using Set = std::vector<int32_t>;

metadata::PartitionImage partition_of(int32_t leader, Set isr, Set eligible = {}, Set last = {}) {
  metadata::PartitionImage partition;
  partition.replicas = {1, 2, 3};
  partition.leader = leader;
  partition.isr = std::move(isr);
  partition.eligible_leader_replicas = std::move(eligible);
  partition.last_known_eligible = std::move(last);
  return partition;
}

std::string text_of(const std::optional<wire::PartitionChangeRecord>& record) {
  if (!record) return "nothing";
  std::string text;
  const auto add = [&text](const char* name, const std::optional<Set>& set) {
    if (set) text += fmt::format(" {}[{}]", name, fmt::join(*set, " "));
  };
  if (record->leader != -2) text += fmt::format(" leader {}", record->leader);
  add("isr", record->isr);
  add("eligible", record->eligible_leader_replicas);
  add("last", record->last_known_elr);
  if (record->leader_recovery_state >= 0)
    text += fmt::format(" recovery {}", record->leader_recovery_state);
  return text.substr(1);
}

struct Change {
  metadata::PartitionImage partition;
  Set isr;
  ActiveBrokers active;
  ElectionKind kind = ElectionKind::kOnline;
  Set unclean = {};
  bool has_eligible_leaders = true;
  Set without_copy = {};
};

std::string decide(const Change& change, const ControllerRules& rules = {}) {
  Election election;
  election.kind = change.kind;
  election.isr = change.isr;
  election.unclean = change.unclean;
  election.min_isr = 2;
  election.has_eligible_leaders = change.has_eligible_leaders;
  election.without_copy = change.without_copy;
  return text_of(decide_partition_change(change.partition, election, change.active, rules));
}

TEST(PartitionChange, a_leader_that_goes_is_replaced_by_the_first_in_sync_replica) {
  EXPECT_EQ(decide({partition_of(1, {1, 2, 3}), {1, 2, 3}, {1, 2, 3}}), "nothing");
  EXPECT_EQ(decide({partition_of(1, {1, 2, 3}), {2, 3}, {2, 3}}), "leader 2 isr[2 3]");
  EXPECT_EQ(decide({partition_of(1, {1, 3}), {3}, {2, 3}}), "leader 3 isr[3] eligible[1]")
      << "2 is not in the ISR; 1 has all committed records, because only one replica is left in "
         "sync";
}

TEST(PartitionChange, who_left_a_small_set_may_lead_until_it_is_large_again) {
  EXPECT_EQ(decide({partition_of(1, {1}, {2}), {1, 3}, {1, 3}}), "isr[1 3] eligible[]");
  EXPECT_EQ(decide({partition_of(1, {1}, {2}), {}, {3}}), "leader -1 isr[] eligible[1 2] last[1]");
  EXPECT_EQ(decide({partition_of(-1, {}, {1, 2}, {1}), {}, {2, 3}}),
            "leader 2 isr[2] eligible[1] last[]");
}

TEST(PartitionChange, who_may_have_lost_records_is_in_no_set) {
  EXPECT_EQ(
      decide({.partition = partition_of(1, {1}, {2}), .isr = {}, .active = {3}, .unclean = {1}}),
      "leader -1 isr[] last[1]");
  EXPECT_EQ(decide({.partition = partition_of(-1, {}, {1}, {1}),
                    .isr = {},
                    .active = {2, 3},
                    .unclean = {1}}),
            "eligible[]");
  EXPECT_EQ(decide({partition_of(-1, {}, {}, {1}), {}, {1, 2}}),
            "leader 1 isr[1] last[] recovery 1")
      << "no replica is known to have all records; the last leader has the most";
}

TEST(PartitionChange, the_last_leader_is_known_though_others_were_in_sync_longer) {
  EXPECT_EQ(decide({partition_of(2, {2, 3}), {3}, {1}}), "leader -1 isr[3] eligible[2] last[2]");
  EXPECT_EQ(decide({.partition = partition_of(-1, {3}, {2}, {2}),
                    .isr = {},
                    .active = {1},
                    .unclean = {2, 3}}),
            "isr[] eligible[]");
}

TEST(PartitionChange, an_unclean_election_takes_anybody_rather_than_nobody) {
  const metadata::PartitionImage partition = partition_of(1, {1}, {});
  EXPECT_EQ(decide({partition, {}, {2, 3}}), "leader -1 isr[] eligible[1] last[1]");
  EXPECT_EQ(decide({partition, {}, {2, 3}, ElectionKind::kUnclean}), "leader 2 isr[2] recovery 1");
}

// The others would truncate their logs to match its empty one.
TEST(PartitionChange, who_has_got_a_new_disk_leads_nobody_who_still_has_a_copy) {
  Change change{.partition = partition_of(-1, {}, {}, {1}), .isr = {}, .without_copy = {1}};
  change.active = {1, 2};
  EXPECT_EQ(decide(change), "nothing") << "3 may have more records than 2";
  change.active = {1, 2, 3};
  EXPECT_EQ(decide(change), "leader 2 isr[2] last[] recovery 1");
  change.partition.adding_replicas = {2};
  EXPECT_EQ(decide(change), "leader 3 isr[3] last[] recovery 1") << "2 may have hardly any records";
  change.kind = ElectionKind::kUnclean;
  change.active = {1};
  EXPECT_EQ(decide(change), "nothing");
  change.active = {1, 2};
  EXPECT_EQ(decide(change), "leader 2 isr[2] last[] recovery 1");
}

// Apache Kafka 4.1 elects the last leader as soon as it is back.
TEST(PartitionChange, without_the_rule_a_broker_with_a_new_disk_leads_the_others) {
  const Change change{.partition = partition_of(-1, {}, {}, {1}),
                      .isr = {},
                      .active = {1, 2, 3},
                      .without_copy = {1}};
  EXPECT_EQ(decide(change), "leader 2 isr[2] last[] recovery 1");
  EXPECT_EQ(decide(change, {.lead_only_with_copy = false}), "leader 1 isr[1] last[] recovery 1");
}

TEST(PartitionChange, without_the_rule_an_unclean_election_takes_a_replica_that_is_being_added) {
  Change change{.partition = partition_of(-1, {}, {}), .isr = {}, .active = {1, 2, 3}};
  change.partition.adding_replicas = {1};
  change.kind = ElectionKind::kUnclean;
  EXPECT_EQ(decide(change), "leader 2 isr[2] recovery 1");
  EXPECT_EQ(decide(change, {.prefer_old_copies = false}), "leader 1 isr[1] recovery 1");
}

TEST(PartitionChange, only_a_replica_leads) {
  EXPECT_EQ(decide({partition_of(-1, {}, {}, {4}), {}, {1, 2, 4}}), "nothing");
  EXPECT_EQ(decide({partition_of(-1, {}, {}, {4}), {}, {1, 2, 3, 4}}),
            "leader 1 isr[1] last[] recovery 1");
}

TEST(PartitionChange, without_the_feature_the_last_one_stays_in_sync) {
  EXPECT_EQ(decide({.partition = partition_of(1, {1}),
                    .isr = {},
                    .active = {2, 3},
                    .has_eligible_leaders = false}),
            "leader -1");
}

TEST(PartitionChange, the_preferred_leader_leads_again_when_it_is_in_sync) {
  EXPECT_EQ(decide({partition_of(2, {1, 2}), {1, 2}, {1, 2, 3}}), "nothing");
  EXPECT_EQ(decide({partition_of(2, {1, 2}), {1, 2}, {1, 2, 3}, ElectionKind::kPreferred}),
            "leader 1");
}

TEST(ElectionOf, reads_configurations_as_clients_wrote_them) {
  using metadata::ConfigResourceType;
  metadata::MetadataImage image;
  metadata::TopicImage topic;
  topic.name = "t";
  metadata::ConfigMap& of_topic = image.configs[{ConfigResourceType::kTopic, "t"}];
  metadata::ConfigMap& of_all = image.configs[{ConfigResourceType::kBroker, ""}];
  const auto election = [&] {
    const Election found = election_of(image, topic, partition_of(1, {1, 2, 3}), {.min_isr = 3});
    const bool is_unclean = found.kind == ElectionKind::kUnclean;
    return std::to_string(found.min_isr) + (is_unclean ? " unclean" : "");
  };
  EXPECT_EQ(election(), "3");
  of_all = {{"min.insync.replicas", " 1"}, {"unclean.leader.election.enable", "True"}};
  EXPECT_EQ(election(), "1 unclean");
  of_topic = {{"min.insync.replicas", "2 "}, {"unclean.leader.election.enable", "FALSE"}};
  EXPECT_EQ(election(), "2");
  of_topic = of_all = {{"min.insync.replicas", "two"}};
  EXPECT_EQ(election(), "3") << "values that are not numbers are ignored";
}

}  // namespace
}  // namespace faultline::controller
