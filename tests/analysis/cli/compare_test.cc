// SPDX-License-Identifier: Apache-2.0
// Goal: a comparison begins with what differs. Method: a pause that only acks=1 loses records to.
#include <gtest/gtest.h>

#include "tests/analysis/cli/captured.h"

namespace faultline::cli {
namespace {

TEST(Compared, begins_with_what_differs) {
  const Scratch scratch;
  const std::string file = scratch.write("paused.json", kPaused);
  const Captured compared =
      faultline({"compare", file, "--seeds", "1..3", "--set", "clients.meters.acks=all", "--versus",
                 "clients.meters.acks=1"});
  EXPECT_TRUE(
      compared.out.starts_with("With acks=1, 3 of 3 runs lose records; with acks=all, none.\n"))
      << compared.out;
  const Captured equal = faultline(
      {"compare", file, "--seeds", "1..2", "--versus", "topics.t.config.flush.ms=100000"});
  EXPECT_TRUE(equal.out.starts_with("No difference")) << equal.out;
}

TEST(Compared, does_not_ascribe_a_shared_setting_to_one_side) {
  const Scratch scratch;
  const std::string file = scratch.write("paused.json", kPaused);
  const auto headline = [&](const char* set, const char* versus) {
    const Captured compared =
        faultline({"compare", file, "--seeds", "1..3", "--set", "topics.t.config.flush.ms=100000",
                   "--set", set, "--versus", versus});
    return compared.out.substr(0, compared.out.find('\n'));
  };
  EXPECT_EQ(headline("clients.meters.acks=all", "clients.meters.acks=1"),
            "With acks=1, 3 of 3 runs lose records; with acks=all, none.");
  EXPECT_EQ(headline("name=other", "clients.meters.acks=all"),
            "Without acks=all, 3 of 3 runs lose records; with acks=all, none.");
}

}  // namespace
}  // namespace faultline::cli
