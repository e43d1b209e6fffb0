// SPDX-License-Identifier: Apache-2.0
// Goal: a join may miss a row that arrived at the same time as the record, and no other row.
// Method: one click, and rows before and after it.
#include "scenarios/harness/judge/join_races.h"

#include <gtest/gtest.h>

#include "broker/base/time.h"

namespace faultline::scenarios {
namespace {

streams::Record record_at(int64_t time_ms, std::string_view value) {
  return {.key = Slice::copy_of("lamp"), .value = Slice::copy_of(value), .time_ms = time_ms};
}

// Returns the races of a click at 10 s that was readable immediately. Rows are given as {timestamp,
// time at which they could be read}.
std::vector<JoinRace> races_with(const std::vector<std::pair<int64_t, int64_t>>& rows_ms) {
  const streams::Topology topology{
      .name = "s",
      .from = {"clicks"},
      .steps = {{.kind = streams::StepKind::kJoin, .field = "rows", .is_outer = true}},
      .to = "out"};
  SeenLog rows;
  for (const auto& [time_ms, seen_ms] : rows_ms) {
    rows.records.push_back(record_at(time_ms, std::to_string(time_ms)));
    rows.seen_ns.push_back(milliseconds(seen_ms).ns);
  }
  const SeenLog clicks{.records = {record_at(10'000, "{}")}, .seen_ns = {milliseconds(10'010).ns}};
  return join_races(topology, streams::stages_of(topology).front(), {rows, clicks});
}

std::string value_of(const std::vector<streams::Record>& results) {
  return results.size() == 1 ? std::string(results.front().value->text()) : "(none)";
}

TEST(JoinRaces, what_was_there_long_before_is_never_missed) {
  EXPECT_TRUE(races_with({{1000, 1010}, {5000, 5010}}).empty());
  EXPECT_TRUE(races_with({{20'000, 20'010}}).empty())
      << "records that were written much later are no race either";
}

TEST(JoinRaces, a_row_of_the_same_moment_may_be_missed) {
  const std::vector<JoinRace> races = races_with({{1000, 1010}, {9990, 10'050}});
  ASSERT_EQ(races.size(), 1);
  EXPECT_EQ(value_of(races[0].usual), R"({"rows":9990})");
  ASSERT_EQ(races[0].others.size(), 1);
  EXPECT_EQ(value_of(races[0].others[0]), R"({"rows":1000})");
}

TEST(JoinRaces, a_row_just_behind_it_may_have_been_there) {
  const std::vector<JoinRace> races = races_with({{10'001, 10'005}});
  ASSERT_EQ(races.size(), 1);
  EXPECT_EQ(value_of(races[0].usual), R"({"rows":null})");
  EXPECT_EQ(value_of(races[0].others.at(0)), R"({"rows":10001})");
}

}  // namespace
}  // namespace faultline::scenarios
