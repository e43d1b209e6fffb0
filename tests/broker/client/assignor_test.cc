// SPDX-License-Identifier: Apache-2.0
// Goal: partitions are assigned as by Kafka's assignors. Method: stories in text, one word for each
// member; and for random groups: each partition has one reader, shares are even, and no partition
// moves without need.
#include "broker/client/assignor.h"

#include <set>
#include <sstream>

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include "broker/client/group_protocol.h"

namespace faultline::client {
namespace {

using Counts = std::map<std::string, int32_t>;
using Members = std::vector<GroupSubscriber>;

// "a:t,u b:t=t0,t1@3": b reads topic t, and owned t-0 and t-1 in generation 3.
Members members_of(const std::string& text) {
  Members members;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    GroupSubscriber& member = members.emplace_back();
    const size_t colon = word.find(':');
    const size_t equals = word.find('=');
    const size_t at = word.find('@');
    member.member_id = word.substr(0, colon);
    std::istringstream topics(word.substr(colon + 1, equals - colon - 1));
    for (std::string topic; std::getline(topics, topic, ',');) member.topics.push_back(topic);
    if (equals == std::string::npos) continue;
    member.generation = at == std::string::npos ? 1 : std::stoi(word.substr(at + 1));
    std::istringstream owned(word.substr(equals + 1, at - equals - 1));
    for (std::string each; std::getline(owned, each, ',');)
      member.owned.push_back({each.substr(0, 1), std::stoi(each.substr(1))});
  }
  return members;
}

// "a=t0,t1 b=t2"
std::string to_text(const GroupAssignment& assignment) {
  std::string text;
  for (const auto& [member, partitions] : assignment) {
    text += (text.empty() ? "" : " ") + member + "=";
    for (size_t i = 0; i < partitions.size(); ++i)
      text += (i == 0 ? "" : ",") + partitions[i].topic + std::to_string(partitions[i].partition);
  }
  return text;
}

std::string assigned(Assignor assignor, const Counts& counts, const std::string& members) {
  return to_text(assign_partitions(assignor, counts, members_of(members)));
}

TEST(Assignor, range_gives_each_topics_rest_to_the_first_members) {
  EXPECT_EQ(assigned(Assignor::kRange, {{"t", 3}, {"u", 3}}, "b:t,u a:t,u"),
            "a=t0,t1,u0,u1 b=t2,u2");
  EXPECT_EQ(assigned(Assignor::kRange, {{"t", 3}, {"u", 2}}, "a:t b:t,u c:t"),
            "a=t0 b=t1,u0,u1 c=t2");
  EXPECT_EQ(assigned(Assignor::kRange, {{"t", 0}}, "a:t b:t"), "a= b=");
}

TEST(Assignor, round_robin_deals_all_topics_in_one_round) {
  EXPECT_EQ(assigned(Assignor::kRoundRobin, {{"t", 3}, {"u", 3}}, "a:t,u b:t,u"),
            "a=t0,t2,u1 b=t1,u0,u2");
  // Kafka's own example of unequal subscriptions.
  EXPECT_EQ(assigned(Assignor::kRoundRobin, {{"t", 1}, {"u", 2}, {"v", 3}}, "a:t b:t,u c:t,u,v"),
            "a=t0 b=u0 c=u1,v0,v1,v2");
}

TEST(Assignor, static_members_come_first_whatever_their_ids) {
  Members members = members_of("a:t b:t");
  members[1].instance_id = "one";
  EXPECT_EQ(to_text(assign_partitions(Assignor::kRange, {{"t", 3}}, members)), "a=t2 b=t0,t1");
}

TEST(Assignor, sticky_moves_as_little_as_it_can) {
  const Counts six{{"t", 6}};
  EXPECT_EQ(assigned(Assignor::kSticky, six, "a:t b:t c:t"), "a=t0,t3 b=t1,t4 c=t2,t5");
  // One member dies: the others keep their partitions.
  EXPECT_EQ(assigned(Assignor::kSticky, six, "a:t=t0,t3 c:t=t2,t5"), "a=t0,t1,t3 c=t2,t4,t5");
  // One member joins: it gets its share and no more.
  EXPECT_EQ(assigned(Assignor::kSticky, six, "a:t=t0,t1,t3 c:t=t2,t4,t5 d:t"),
            "a=t0,t1 c=t2,t4 d=t3,t5");
}

TEST(Assignor, sticky_believes_the_newest_claim) {
  const Counts two{{"t", 2}};
  EXPECT_EQ(assigned(Assignor::kSticky, two, "a:t=t0,t1@3 b:t=t1@5"), "a=t0 b=t1");
  EXPECT_EQ(assigned(Assignor::kSticky, two, "a:t=t1@5 b:t=t0,t1@3"), "a=t1 b=t0");
}

TEST(Assignor, cooperative_hands_nothing_over_that_somebody_still_reads) {
  const Counts four{{"t", 4}};
  EXPECT_EQ(assigned(Assignor::kCooperativeSticky, four, "a:t=t0,t1,t2,t3 b:t"), "a=t0,t1 b=");
  EXPECT_EQ(assigned(Assignor::kCooperativeSticky, four, "a:t=t2,t3@2 b:t"), "a=t2,t3 b=t0,t1");
  // Two members of one generation claim it: unassigned until both have revoked it.
  EXPECT_EQ(assigned(Assignor::kCooperativeSticky, {{"t", 2}}, "a:t=t0 b:t=t0,t1"), "a= b=t1");
}

TEST(Assignor, is_found_by_the_names_that_configurations_use) {
  EXPECT_EQ(parse_assignor("org.apache.kafka.clients.consumer.CooperativeStickyAssignor"),
            Assignor::kCooperativeSticky);
  EXPECT_EQ(parse_assignor("RangeAssignor"), Assignor::kRange);
  EXPECT_EQ(parse_assignor("roundrobin"), Assignor::kRoundRobin);
  EXPECT_EQ(parse_assignor("StickyAssigner"), std::nullopt);
}

struct Group {
  Counts counts;
  Members members;
};

Group any_group(bool reads_all) {
  Group group;
  for (const char* topic : {"t", "u", "v"}) group.counts[topic] = *rc::gen::inRange(0, 12);
  const int count = *rc::gen::inRange(1, 9);
  for (int i = 0; i < count; ++i) {
    GroupSubscriber& member = group.members.emplace_back();
    member.member_id = "m" + std::to_string(i);
    for (const auto& [topic, partitions] : group.counts)
      if (reads_all || *rc::gen::inRange(0, 3) > 0) member.topics.push_back(topic);
    member.generation = *rc::gen::inRange(1, 4);
    for (const auto& [topic, partitions] : group.counts)
      for (int32_t p = 0; p < partitions; ++p)
        if (*rc::gen::inRange(0, 3) == 0) member.owned.push_back({topic, p});
  }
  return group;
}

bool reads(const GroupSubscriber& member, const std::string& topic) {
  return std::ranges::find(member.topics, topic) != member.topics.end();
}

// Each partition of a subscribed topic has exactly one reader, which subscribes to the topic.
void check_complete(const Group& group, const GroupAssignment& assignment) {
  std::set<TopicPartition> given;
  for (const GroupSubscriber& member : group.members)
    for (const TopicPartition& partition : assignment.at(member.member_id)) {
      RC_ASSERT(reads(member, partition.topic));
      RC_ASSERT(given.insert(partition).second);
    }
  size_t wanted = 0;
  for (const auto& [topic, count] : group.counts)
    if (std::ranges::any_of(group.members,
                            [&](const auto& member) { return reads(member, topic); }))
      wanted += static_cast<size_t>(count);
  RC_ASSERT(given.size() == wanted);
}

RC_GTEST_PROP(Assignor, gives_every_partition_to_one_subscriber, ()) {
  const Group group = any_group(*rc::gen::arbitrary<bool>());
  for (const Assignor assignor : {Assignor::kRange, Assignor::kRoundRobin, Assignor::kSticky})
    check_complete(group, assign_partitions(assignor, group.counts, group.members));
}

RC_GTEST_PROP(Assignor, sticky_is_even_and_then_stays, ()) {
  Group group = any_group(*rc::gen::arbitrary<bool>());
  const GroupAssignment first = assign_partitions(Assignor::kSticky, group.counts, group.members);
  for (const auto& [owner, partitions] : first)
    for (const TopicPartition& partition : partitions)
      for (const GroupSubscriber& other : group.members)
        if (reads(other, partition.topic))
          RC_ASSERT(first.at(other.member_id).size() + 1 >= partitions.size());
  for (GroupSubscriber& member : group.members) {
    member.owned = first.at(member.member_id);
    member.generation = 9;
  }
  RC_ASSERT(assign_partitions(Assignor::kSticky, group.counts, group.members) == first);
}

RC_GTEST_PROP(Assignor, who_stays_keeps_all_when_another_leaves, ()) {
  Group group = any_group(true);
  RC_PRE(group.members.size() > 1);
  const GroupAssignment first = assign_partitions(Assignor::kSticky, group.counts, group.members);
  group.members.pop_back();
  for (GroupSubscriber& member : group.members) {
    member.owned = first.at(member.member_id);
    member.generation = 9;
  }
  const GroupAssignment next = assign_partitions(Assignor::kSticky, group.counts, group.members);
  for (const GroupSubscriber& member : group.members)
    for (const TopicPartition& partition : member.owned) {
      const auto& kept = next.at(member.member_id);
      RC_ASSERT(std::ranges::find(kept, partition) != kept.end());
    }
}

RC_GTEST_PROP(Assignor, cooperative_never_overlaps_and_is_complete_in_the_end, ()) {
  Group group = any_group(*rc::gen::arbitrary<bool>());
  for (int round = 0; round < 3; ++round) {
    const GroupAssignment given =
        assign_partitions(Assignor::kCooperativeSticky, group.counts, group.members);
    for (const GroupSubscriber& member : group.members)
      for (const TopicPartition& partition : given.at(member.member_id))
        for (const GroupSubscriber& other : group.members)
          if (&other != &member && other.generation >= member.generation)
            RC_ASSERT(std::ranges::find(other.owned, partition) == other.owned.end());
    for (GroupSubscriber& member : group.members) {
      member.owned = given.at(member.member_id);
      member.generation = 10 + round;
    }
    if (round == 2) check_complete(group, given);
  }
}

RC_GTEST_PROP(Assignor, what_members_say_of_themselves_survives_the_way, ()) {
  const Group group = any_group(false);
  const GroupSubscriber& member = group.members.front();
  for (const Assignor assignor : {Assignor::kSticky, Assignor::kCooperativeSticky}) {
    const auto read = decode_subscription(assignor, encode_subscription(assignor, member));
    RC_ASSERT(read.has_value());
    RC_ASSERT(read->topics == member.topics);
    RC_ASSERT(read->owned == member.owned);
    RC_ASSERT(read->generation == member.generation);
  }
  const auto assignment = decode_assignment(encode_assignment(member.owned));
  RC_ASSERT(assignment.has_value() && *assignment == member.owned);
}

TEST(GroupProtocol, refuses_bytes_that_are_none) {
  const Slice nothing = Slice::copy_of("\x01");
  EXPECT_FALSE(decode_subscription(Assignor::kRange, nothing).has_value());
  EXPECT_FALSE(decode_assignment(nothing).has_value());
  EXPECT_TRUE(decode_assignment(Slice())->empty());
}

}  // namespace
}  // namespace faultline::client
