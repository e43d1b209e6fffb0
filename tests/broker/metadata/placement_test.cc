// SPDX-License-Identifier: Apache-2.0
// Goal: the replicas of a partition are spread over all racks, and leaders over all brokers.
// Method: small clusters, with the assignments as text.
#include "broker/metadata/placement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace faultline::metadata {
namespace {

// `racks` has the rack of each broker, starting with broker 1. "" is no rack; a leading "!" marks a
// broker that is down.
std::string place(const std::vector<std::string>& racks, PlacementSpec spec) {
  spec.ring_start = spec.ring_start.value_or(0);  // tests/kafka/policies covers the other method
  MetadataImage image;
  for (std::string rack : racks) {
    const auto id = static_cast<int32_t>(image.brokers.size() + 1);
    image.brokers[id].id = id;
    image.brokers[id].is_fenced = rack.starts_with('!');
    if (image.brokers[id].is_fenced) rack.erase(0, 1);
    if (!rack.empty()) image.brokers[id].rack = rack;
  }
  std::string text;
  for (const Assignment& assignment : place_partitions(spec, image).assignments)
    text += fmt::format("{}{}", text.empty() ? "" : ", ", fmt::join(assignment.brokers, " "));
  return text;
}

TEST(Placement, goes_round_the_brokers) {
  const PlacementSpec spec{.count = 3, .replication_factor = 2, .ring_start = 4};
  EXPECT_EQ(place({"", "", ""}, spec), "2 3, 3 1, 1 2");
}

TEST(Placement, puts_the_copies_into_different_racks) {
  const PlacementSpec spec{.count = 4, .replication_factor = 2};
  EXPECT_EQ(place({"a", "a", "b", "b"}, spec), "1 3, 3 2, 2 4, 4 1");
}

TEST(Placement, shares_them_out_evenly_where_racks_are_few_or_small) {
  const PlacementSpec spec{.count = 5, .replication_factor = 3};
  EXPECT_EQ(place({"a", "a", "a", "a", "b"}, spec), "1 5 2, 5 2 3, 2 5 3, 3 5 4, 4 5 1");
  EXPECT_EQ(place({"a", "a", "b", "b", "c"}, spec), "1 3 5, 3 5 2, 5 2 4, 2 4 5, 4 1 5");
}

// The broker gets its replica when it is back (KAFKA-13841).
TEST(Placement, takes_brokers_that_are_down_where_there_are_too_few_and_never_to_lead) {
  const PlacementSpec all{.count = 3, .replication_factor = 3};
  EXPECT_EQ(place({"", "!", ""}, all), "1 3 2, 3 1 2, 1 3 2");
  const PlacementSpec two{.count = 3, .replication_factor = 2};
  EXPECT_EQ(place({"", "!", ""}, two), "1 3, 3 1, 1 3");
  EXPECT_EQ(place({"a", "a", "!b"}, two), "1 3, 2 3, 1 3") << "a different rack is more important";
  EXPECT_EQ(place({"!", "!", "!"}, two), "");
}

}  // namespace
}  // namespace faultline::metadata
