// SPDX-License-Identifier: Apache-2.0
// Goal: every row of the table follows the policy. tests/analysis/cli/advice_test.py simulates
// them.
#include "scenarios/harness/repair/remedies.h"

#include <gtest/gtest.h>

namespace faultline::scenarios {
namespace {

TEST(Remedies, each_timeout_has_a_price_and_no_election_is_unclean) {
  for (const Remedy& row : all_remedies()) {
    const auto is_time = [](const Change& each) {
      return each.setting.ends_with(".ms") || each.setting.ends_with(".seconds") ||
             each.setting.ends_with(".minutes");
    };
    if (const auto time = std::ranges::find_if(row.changes, is_time); time != row.changes.end())
      EXPECT_NE(time->price, "") << time->setting;
    for (const Change& each : row.changes)
      EXPECT_FALSE(each.setting.starts_with("unclean") && each.text != "false");
  }
}

}  // namespace
}  // namespace faultline::scenarios
