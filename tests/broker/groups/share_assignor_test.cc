// SPDX-License-Identifier: Apache-2.0
// Goal: the partitions of a share group are shared out evenly, and few of them move. Method:
// members join and leave groups of all small sizes.
#include <gtest/gtest.h>

#include "broker/groups/core/share/share_step.h"

namespace faultline::groups::share {
namespace {

// Every topic exists. Its name is one letter, repeated for each partition.
class LetterTopics final : public consumer::Topics {
 public:
  std::optional<consumer::KnownTopic> find(const std::string& name) const override {
    return consumer::KnownTopic{Uuid::from_words(0, static_cast<uint64_t>(name[0])),
                                static_cast<int32_t>(name.size())};
  }
  std::optional<std::string> name_of(const Uuid&) const override { return std::nullopt; }
  std::vector<std::string> names() const override { return {}; }
  int64_t version() const override { return 0; }
};

class ShareAssignor : public ::testing::Test {
 protected:
  // Returns the number of the member's partitions.
  size_t join(const std::string& member, const std::vector<std::string>& topics) {
    wire::ShareGroupHeartbeatRequest request;
    request.member_id = member;
    request.subscribed_topic_names = topics;
    for (const Record& record : heartbeat(group_, context_, {}, request).records)
      share::apply(replayed_, record);
    return group_.members.at(member).assigned.size();
  }
  void expect_even(size_t partitions) const {
    std::map<PartitionId, size_t> readers;
    std::set<size_t> sizes;
    for (const auto& [id, own] : group_.target) {
      sizes.insert(own.size());
      for (const PartitionId& each : own) ++readers[each];
    }
    EXPECT_EQ(readers.size(), partitions);
    for (const auto& [partition, count] : readers)
      EXPECT_EQ(count, (group_.members.size() + partitions - 1) / partitions);
    EXPECT_GE(*sizes.begin(), 1U);
    EXPECT_LE(*sizes.rbegin(), *sizes.begin() + 1);
    EXPECT_TRUE(assign(group_, topics_) == group_.target);
  }

  LetterTopics topics_;
  Context context_{{}, topics_};
  Group group_;
  Group replayed_;
};

TEST_F(ShareAssignor, is_even_and_moves_only_what_a_new_member_needs) {
  for (size_t partitions = 2; partitions <= 12; ++partitions) {
    group_ = {};
    for (size_t members = 1; members <= 9; ++members) {
      const auto before = group_.target;
      join(std::to_string(members * 7 % 10), {"a", std::string(partitions - 1, 'b')});
      expect_even(partitions);
      if (members == 1 || members > partitions) continue;
      size_t moved = 0;
      for (const auto& [id, own] : before)
        for (const PartitionId& each : own) moved += 1 - group_.target.at(id).count(each);
      EXPECT_EQ(moved, partitions / members);
    }
    for (int member = 1; member < 9; ++member) {
      share::remove(group_, context_, std::to_string(member));
      expect_even(partitions);
    }
  }
}

TEST_F(ShareAssignor, shares_each_topic_if_subscriptions_differ) {
  EXPECT_EQ(join("1", {"a", "bbbb"}), 5U);
  EXPECT_EQ(join("2", {"bbbb"}), 2U);
  EXPECT_EQ(join("3", {"a"}), 1U);
  EXPECT_EQ(group_.target.at("1").size(), 3U);
}

TEST_F(ShareAssignor, waits_for_the_interval_with_the_rules_of_kafka_4_4) {
  context_.assign_at_once = false;
  context_.wall_ms = 5000;
  EXPECT_EQ(join("1", {"aa"}), 2U);
  context_.wall_ms = 5999;
  EXPECT_EQ(join("2", {"aa"}), 0U);
  EXPECT_TRUE(replayed_ == group_);
  context_.wall_ms = 6000;
  EXPECT_EQ(join("2", {"aa"}), 1U);
}

}  // namespace
}  // namespace faultline::groups::share
