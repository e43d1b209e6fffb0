// SPDX-License-Identifier: Apache-2.0
// Goal: guests can find all machines by their addresses, however many there are.
#include "sim/guest/calls/addresses.h"

#include <gtest/gtest.h>

namespace faultline::guest {
namespace {

TEST(Addresses, name_each_machine_and_nobody_else) {
  const Addresses addresses({"b1", "b2", "app"}, "app");
  EXPECT_EQ(addresses.host_at(0x0a070002), "b2");
  EXPECT_EQ(addresses.address_of("b2"), 0x0a070002U);
  EXPECT_EQ(addresses.own(), 0x0a070003U);
  EXPECT_EQ(addresses.host_at(0x7f000001), "localhost");
  EXPECT_EQ(addresses.host_at(0x08080808), "8.8.8.8");
  EXPECT_FALSE(addresses.is_machine(0x08080808));
  EXPECT_EQ(addresses.hosts_file(),
            "127.0.0.1 localhost\n10.7.0.1 b1\n10.7.0.2 b2\n10.7.0.3 app\n");
}

TEST(Addresses, go_on_behind_the_255th) {
  const Addresses addresses(std::vector<std::string>(300, "b"), "app");
  EXPECT_NE(addresses.hosts_file().find("10.7.1.44 b\n"), std::string::npos);
  EXPECT_EQ(addresses.host_at(0x0a07012c), "b");
}

}  // namespace
}  // namespace faultline::guest
