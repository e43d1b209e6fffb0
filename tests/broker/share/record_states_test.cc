// SPDX-License-Identifier: Apache-2.0
// Goal: members of a share group get records for a limited time, and only what the holder of a
// record says counts. Method: examples. The model share-group explores all short runs.
#include "broker/share/core/record_states.h"

#include <gtest/gtest.h>

#include "broker/share/core/failing_records.h"
#include "broker/share/core/missing_records.h"

namespace faultline::share {
namespace {

constexpr Instant kSoon = Instant() + seconds(30);

class RecordStatesTest : public ::testing::Test {
 protected:
  std::vector<Acquired> take(const std::string& member, std::vector<OffsetRange> batches,
                             int64_t count = 500, bool is_exact = false) {
    return states_.acquire({}, limits_, member, kSoon, batches, count, is_exact);
  }
  bool judge(const std::string& member, Offset first, Offset last, Verdict verdict) {
    const wire::AcknowledgementBatch batch{first, last, {static_cast<int8_t>(verdict)}};
    return states_.judge({}, limits_, member, kSoon, {&batch, 1});
  }

  Limits limits_{.deliveries_max = 2, .records_max = 10};
  RecordStates states_{100};
};

TEST_F(RecordStatesTest, two_members_get_different_records) {
  const std::vector<Acquired> of_a = {{{100, 104}, 1}};
  const std::vector<Acquired> of_b = {{{105, 109}, 1}};
  EXPECT_EQ(take("a", {{100, 104}, {105, 109}}, 3), of_a) << "the rest of its batch, too";
  EXPECT_EQ(states_.next(), 105);
  EXPECT_EQ(take("b", {{105, 109}}), of_b);
  EXPECT_TRUE(take("b", {{100, 104}, {105, 109}}).empty());
}

TEST_F(RecordStatesTest, an_exact_member_gets_no_more_than_it_asks_for) {
  const std::vector<Acquired> of_a = {{{100, 102}, 1}};
  const std::vector<Acquired> of_b = {{{103, 104}, 1}};
  EXPECT_EQ(take("a", {{100, 104}}, 3, true), of_a);
  EXPECT_EQ(take("b", {{100, 104}}, 3, true), of_b);
}

TEST_F(RecordStatesTest, available_records_that_compaction_has_removed_are_archived) {
  take("a", {{100, 109}});
  ASSERT_TRUE(judge("a", 100, 105, Verdict::kRelease));
  archive_missing(states_, 101, std::vector<OffsetRange>{{103, 103}, {120, 129}});
  std::string states;
  for (Offset offset = 100; offset <= 106; ++offset)
    states += std::string(to_string(states_.at(offset).state)) + " ";
  EXPECT_EQ(states, "available archived archived available archived archived acquired ");
}

TEST_F(RecordStatesTest, a_bad_record_takes_no_good_ones_with_it) {
  for (const Offset size : {1, 10, 100}) {
    std::vector<OffsetRange> batches;
    for (Offset first = 0; first < 100; first += size) batches.push_back({first, first + size - 1});
    for (int16_t limit = 3; limit <= 25; ++limit) {
      limits_ = {.deliveries_max = limit};
      states_ = RecordStates(0);
      std::vector<int64_t> polls;
      int64_t accepted = 0;
      while (states_.start() < 100) {
        const std::vector<Acquired> got = take("a", isolate_failing(states_, limits_, batches));
        ASSERT_FALSE(got.empty());
        const Offset first = got.front().records.first;
        const Offset last = got.back().records.last;
        const bool fails = first <= 37 && 37 <= last;
        ASSERT_TRUE(judge("a", first, last, fails ? Verdict::kRelease : Verdict::kAccept));
        polls.push_back(last - first + 1);
        if (!fails) accepted += polls.back();
      }
      EXPECT_EQ(accepted, 99) << size << " " << limit;
      if (limit != 5) continue;
      polls.resize(6);
      EXPECT_EQ(polls, (std::vector<int64_t>{100, 100, 100, 50, 1, 1})) << "as with Kafka 4.4";
    }
  }
}

TEST_F(RecordStatesTest, failing_records_are_not_added_to_others) {
  const RecordStates states(0, {{0, {4, RecordState::kAvailable, 1, {}, {}}},
                                {5, {9, RecordState::kAvailable, 3, {}, {}}}});
  EXPECT_EQ(isolate_failing(states, {}, {{0, 9}, {10, 19}}), (std::vector<OffsetRange>{{0, 4}}));
}

TEST_F(RecordStatesTest, finished_records_move_the_start) {
  take("a", {{100, 104}});
  EXPECT_TRUE(judge("a", 102, 104, Verdict::kAccept));
  EXPECT_EQ(states_.start(), 100);
  EXPECT_TRUE(judge("a", 100, 101, Verdict::kReject));
  EXPECT_EQ(states_.start(), 105);
  EXPECT_TRUE(states_.runs().empty());
}

TEST_F(RecordStatesTest, only_the_holder_of_all_records_is_heard) {
  take("a", {{100, 104}});
  take("b", {{105, 109}});
  const RecordStates before = states_;
  EXPECT_FALSE(judge("b", 100, 104, Verdict::kAccept));
  EXPECT_FALSE(judge("a", 104, 105, Verdict::kAccept)) << "one of them is b's";
  EXPECT_FALSE(judge("a", 100, 200, Verdict::kAccept)) << "beyond the end";
  EXPECT_FALSE(judge("a", 104, 100, Verdict::kAccept));
  const wire::AcknowledgementBatch odd{100, 104, {1, 1}};
  EXPECT_FALSE(states_.judge({}, limits_, "a", kSoon, {&odd, 1})) << "two verdicts for five";
  const wire::AcknowledgementBatch unknown{100, 104, {5}};
  EXPECT_FALSE(states_.judge({}, limits_, "a", kSoon, {&unknown, 1}));
  EXPECT_EQ(states_, before);
}

TEST_F(RecordStatesTest, each_record_can_have_its_own_verdict) {
  take("a", {{100, 103}});
  const wire::AcknowledgementBatch batch{100, 103, {1, 2, 2, 3}};
  EXPECT_TRUE(states_.judge({}, limits_, "a", kSoon, {&batch, 1}));
  EXPECT_EQ(states_.at(100).state, RecordState::kArchived) << "before the start";
  EXPECT_EQ(states_.at(101).state, RecordState::kAvailable);
  EXPECT_EQ(states_.at(103).state, RecordState::kArchived);
  const std::vector<Acquired> again = {{{101, 102}, 2}};
  EXPECT_EQ(take("b", {{100, 103}}), again);
}

TEST_F(RecordStatesTest, a_late_member_loses_its_records_and_the_limit_ends_them) {
  take("a", {{100, 101}});
  EXPECT_EQ(states_.next_timeout(), kSoon);
  EXPECT_FALSE(states_.expire({}, limits_, kSoon - seconds(1)));
  EXPECT_TRUE(states_.expire({}, limits_, kSoon));
  EXPECT_FALSE(judge("a", 100, 101, Verdict::kAccept));
  take("b", {{100, 101}});
  EXPECT_TRUE(states_.release({}, limits_, "b"));
  EXPECT_EQ(states_.start(), 102) << "two deliveries are the limit";
}

TEST_F(RecordStatesTest, more_time_can_be_asked_for) {
  take("a", {{100, 100}});
  const wire::AcknowledgementBatch batch{100, 100, {static_cast<int8_t>(Verdict::kRenew)}};
  EXPECT_TRUE(states_.judge({}, limits_, "a", kSoon + seconds(30), {&batch, 1}));
  EXPECT_FALSE(states_.expire({}, limits_, kSoon));
}

TEST_F(RecordStatesTest, there_is_a_limit_to_the_records_in_work) {
  take("a", {{100, 109}});
  EXPECT_TRUE(take("b", {{110, 119}}).empty());
  EXPECT_TRUE(judge("a", 100, 100, Verdict::kAccept));
  EXPECT_FALSE(take("b", {{110, 119}}).empty());
}

TEST_F(RecordStatesTest, offsets_without_records_are_not_waited_for) {
  take("a", {{100, 101}, {105, 106}});
  EXPECT_TRUE(judge("a", 100, 101, Verdict::kAccept));
  EXPECT_EQ(states_.start(), 105);
  states_.delete_before(300);
  EXPECT_EQ(states_, RecordStates(300));
}

TEST_F(RecordStatesTest, the_next_leader_knows_all_but_who_has_which_record) {
  take("a", {{100, 103}});
  const wire::AcknowledgementBatch batch{101, 102, {1, 2}};
  EXPECT_TRUE(states_.judge({}, limits_, "a", kSoon, {&batch, 1}));
  const auto restored = RecordStates::restore(states_.start(), states_.to_stored());
  ASSERT_TRUE(restored);
  EXPECT_EQ(restored->at(100), (share::Run{100, RecordState::kAvailable, 0, {}, {}}));
  EXPECT_EQ(restored->at(101).state, RecordState::kAcknowledged);
  EXPECT_EQ(restored->at(102).deliveries, 1);
  EXPECT_EQ(restored->to_stored(), states_.to_stored());
  const std::vector<wire::ShareStateBatch> wrong = {{5, 9, 0, 1}, {7, 8, 2, 1}};
  EXPECT_FALSE(RecordStates::restore(5, wrong));
}

}  // namespace
}  // namespace faultline::share
