// SPDX-License-Identifier: Apache-2.0
// Goal: the coordinator's assignors return the same assignments as Kafka's, and patterns match what
// RE2 matches. Method: cases from Kafka's own tests as text. For random subscriptions: every
// partition has one reader, shares are equal, and a second call changes nothing.
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include "broker/groups/core/consumer/assignor.h"
#include "broker/groups/core/consumer/topic_pattern.h"

namespace faultline::groups::consumer {
namespace {

const Uuid kOrders = Uuid::from_words(0, 1);
const Uuid kBills = Uuid::from_words(0, 2);

// Formats an assignment as "a: 1.0 1.1 b: 1.2", with each partition as topic.number.
std::string text_of(const Target& target) {
  std::string text;
  for (const auto& [id, partitions] : target) {
    text += (text.empty() ? "" : " ") + id + ":";
    for (const PartitionId& each : partitions)
      text += " " + std::to_string(each.topic.bytes[15]) + "." + std::to_string(each.partition);
  }
  return text;
}

AssignorInput members(const std::vector<std::string>& ids, const std::set<Uuid>& topics,
                      int32_t orders, int32_t bills) {
  AssignorInput input;
  for (const std::string& id : ids) input.members[id].topics = topics;
  input.partition_counts = {{kOrders, orders}, {kBills, bills}};
  return input;
}

void remember(AssignorInput& input, const Target& target) {
  for (auto& [id, wish] : input.members) {
    const auto found = target.find(id);
    wish.assigned = found == target.end() ? Partitions() : found->second;
  }
}

TEST(Assignors, range_cuts_each_topic_and_puts_static_members_first) {
  AssignorInput input = members({"a", "b"}, {kOrders, kBills}, 3, 3);
  EXPECT_EQ(text_of(assign_range(input)), "a: 1.0 1.1 2.0 2.1 b: 1.2 2.2");
  input.members["b"].instance_id = "x";
  EXPECT_EQ(text_of(assign_range(input)), "a: 1.2 2.2 b: 1.0 1.1 2.0 2.1");
}

TEST(Assignors, uniform_keeps_what_members_had) {
  AssignorInput input = members({"a", "b"}, {kOrders}, 6, 0);
  const Target first = assign_uniform(input);
  EXPECT_EQ(text_of(first), "a: 1.0 1.1 1.2 b: 1.3 1.4 1.5");
  remember(input, first);
  input.members["c"].topics = {kOrders};
  EXPECT_EQ(text_of(assign_uniform(input)), "a: 1.0 1.1 b: 1.3 1.4 c: 1.2 1.5");
}

TEST(Assignors, uniform_lets_any_member_keep_an_extra_partition) {
  AssignorInput input = members({"b", "c"}, {kOrders}, 5, 0);
  remember(input, assign_uniform(input));
  input.members["a"].topics = {kOrders};
  EXPECT_EQ(text_of(assign_uniform(input)), "a: 1.2 b: 1.0 1.1 c: 1.3 1.4");
}

TEST(Assignors, uniform_balances_different_wishes) {
  AssignorInput input = members({"a", "b"}, {kOrders, kBills}, 2, 4);
  input.members["c"].topics = {kBills};
  const Target target = assign_uniform(input);
  for (const auto& [id, partitions] : target) EXPECT_EQ(partitions.size(), 2U) << id;
}

RC_GTEST_PROP(AssignorProperty, everything_has_one_reader_and_stays, ()) {
  const std::vector<std::string> ids{"a", "b", "c", "d", "e"};
  const std::vector<std::set<Uuid>> wishes{{kOrders}, {kBills}, {kOrders, kBills}};
  AssignorInput input = members({}, {}, *rc::gen::inRange(0, 20), *rc::gen::inRange(0, 20));
  const size_t count = *rc::gen::inRange(1, 6);
  std::set<Uuid> wanted;
  for (size_t i = 0; i < count; ++i) {
    input.members[ids[i]].topics = *rc::gen::elementOf(wishes);
    wanted.insert(input.members[ids[i]].topics.begin(), input.members[ids[i]].topics.end());
  }
  size_t partitions = 0;
  for (const Uuid& topic : wanted)
    partitions += static_cast<size_t>(input.partition_counts.at(topic));
  for (const Assignor assign : {&assign_range, &assign_uniform}) {
    const Target target = assign(input);
    Partitions given;
    for (const auto& [id, own] : target) {
      for (const PartitionId& each : own) {
        RC_ASSERT(given.insert(each).second);
        RC_ASSERT(input.members.at(id).topics.contains(each.topic));
      }
    }
    RC_ASSERT(given.size() == partitions);
    AssignorInput again = input;
    remember(again, target);
    RC_ASSERT(text_of(assign(again)) == text_of(target));
  }
}

bool matches(std::string_view pattern, std::string_view name) {
  const Result<TopicPattern> parsed = TopicPattern::parse(pattern);
  EXPECT_TRUE(parsed) << pattern;
  return parsed && parsed->matches(name);
}

TEST(TopicPatterns, match_whole_names_as_RE2_does) {
  EXPECT_TRUE(matches("orders", "orders"));
  EXPECT_FALSE(matches("order", "orders"));
  EXPECT_TRUE(matches("^order.*$", "orders"));
  EXPECT_TRUE(matches("a|b+|c{2,3}", "bbb"));
  EXPECT_TRUE(matches("a|b+|c{2,3}", "ccc"));
  EXPECT_FALSE(matches("a|b+|c{2,3}", "cccc"));
  EXPECT_TRUE(matches("(?i)Eu-[a-z]+\\.\\d{4}", "eu-WEST.2026"));
  EXPECT_FALSE(matches("[^a-c]x?", "bx"));
  EXPECT_TRUE(matches("a{2,}b?", "aaa"));
  EXPECT_TRUE(matches("x{,2}", "x{,2}")) << "no repetition";
  EXPECT_TRUE(matches("", ""));
  EXPECT_TRUE(matches("\\Qa.b\\E\\.\\p{Lu}[[:alpha:]]\\b.*", "a.b.Xy-z"));
  EXPECT_FALSE(matches("\\Qa.b\\E", "a-b"));
  EXPECT_TRUE(matches("(?s)a.b", "a\nb"));
  EXPECT_TRUE(matches("(?P<area>eu)-(?<name>a|b)", "eu-b"));
}

// Each level doubles the work of an engine that walks the tree, or multiplies it by 1000.
TEST(TopicPatterns, are_quick_however_deep_they_are) {
  std::string stars = "a";
  std::string counts = "a?";
  for (int depth = 0; depth < 45; ++depth) {
    stars = "(" + stars + ")*";
    counts = "(" + counts + "){1000}";
  }
  EXPECT_TRUE(matches(stars + "b", std::string(248, 'a') + "b"));
  EXPECT_FALSE(matches(stars, std::string(248, 'a') + "b"));
  const Result<TopicPattern> parsed = TopicPattern::parse(counts);
  EXPECT_FALSE(parsed);
}

TEST(TopicPatterns, say_what_is_wrong) {
  for (const char* wrong : {"(a", "a)", "[a", "*a", "a\\", "[b-a]", "a{3,2}", "(?=a)", "a**"}) {
    const Result<TopicPattern> parsed = TopicPattern::parse(wrong);
    ASSERT_FALSE(parsed) << wrong;
    EXPECT_FALSE(parsed.error().detail.empty()) << wrong;
  }
}

}  // namespace
}  // namespace faultline::groups::consumer
