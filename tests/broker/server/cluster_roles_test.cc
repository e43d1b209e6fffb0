// SPDX-License-Identifier: Apache-2.0
// Goal: controllers that are not brokers store the metadata of a cluster, and none of its other
// data. Method: three of them and three brokers, on a network in memory, as in cluster_test.cc.
#include <gtest/gtest.h>

#include "broker/metadata/releases.h"
#include "broker/metadata/topic_name.h"
#include "broker/server/handlers/handlers.h"
#include "broker/wire/messages/describe_quorum.h"
#include "broker/wire/messages/update_features.h"
#include "tests/broker/server/cluster_fixture.h"

namespace faultline::server {
namespace {

using wire::KafkaError;
using Quorum = wire::DescribeQuorumResponse::Topic::Partition;
using Ids = std::vector<int32_t>;

class ControllersApart : public ::testing::Test {
 protected:
  void SetUp() override { cluster.start_all(); }

  Quorum quorum() {
    wire::DescribeQuorumRequest request;
    request.topics.push_back({std::string(metadata::kClusterMetadataTopic), {{0}}});
    const auto response = cluster.call(1, std::move(request));
    if (!response || response->topics.empty()) return {};
    return response->topics[0].partitions[0];
  }

  static Ids ids(const auto& replicas) {
    Ids found;
    for (const auto& each : replicas) found.push_back(each.replica_id);
    std::ranges::sort(found);
    return found;
  }

  TestCluster cluster{3, {}, 3};
};

TEST_F(ControllersApart, are_the_quorum_and_no_brokers) {
  cluster.make_topic("t", 3);
  EXPECT_EQ(ids(quorum().current_voters), (Ids{4, 5, 6}));
  EXPECT_EQ(ids(quorum().observers), (Ids{1, 2, 3}));
  wire::MetadataRequest request;
  const auto metadata = cluster.call(1, request, 12);
  ASSERT_TRUE(metadata);
  Ids brokers;
  for (const auto& broker : metadata->brokers) brokers.push_back(broker.node_id);
  EXPECT_EQ(brokers, (Ids{1, 2, 3}));
  ASSERT_EQ(metadata->topics.size(), 1u);
  Ids replicas = metadata->topics[0].partitions[0].replica_nodes;
  std::ranges::sort(replicas);
  EXPECT_EQ(replicas, (Ids{1, 2, 3}));
}

TEST_F(ControllersApart, another_one_goes_on_when_the_active_one_is_killed) {
  cluster.make_topic("before", 3);
  const int32_t active = quorum().leader_id;
  ASSERT_GE(active, 4);
  cluster.kill(active);
  EXPECT_EQ(cluster.produce(cluster.leader_of("before", 1), "before", "a"), KafkaError::kNone)
      << "producing does not need a controller";
  EXPECT_TRUE(cluster.wait_for([&] {
    const int32_t next = quorum().leader_id;
    return next >= 4 && next != active;
  }));
  cluster.make_topic("after", 3);
  EXPECT_EQ(cluster.produce(cluster.leader_of("after", 1), "after", "b"), KafkaError::kNone);
  cluster.start(active);
  EXPECT_TRUE(cluster.wait_for([&] { return cluster.is_ready(active); }));
}

TEST_F(ControllersApart, stop_at_once_and_leave_a_clean_directory) {
  const Instant begin = cluster.clock.now();
  cluster.stop(5);
  EXPECT_LT(cluster.clock.now() - begin, seconds(1))
      << "a controller has no partitions to hand over";
  cluster.start(5);
  EXPECT_TRUE(cluster.wait_for([&] { return cluster.is_ready(5); }));
  EXPECT_TRUE(cluster.was_clean(5));
}

TEST(OneController, ServesBrokersBesideIt) {
  TestCluster cluster(2, {}, 1);
  cluster.start_all();
  cluster.make_topic("t", 2);
  EXPECT_EQ(cluster.produce(cluster.leader_of("t", 1), "t", "a"), KafkaError::kNone);
}

// Otherwise its partitions would have no leader while the other brokers are down, because its
// copies would count as unclean.
TEST(Cluster, a_broker_that_stops_before_it_finds_the_others_stays_clean) {
  TestCluster cluster(3);
  cluster.start_all();
  cluster.make_topic("t", 3);
  for (const int broker : {1, 2, 3}) cluster.stop(broker);
  cluster.start(1);
  cluster.advance(seconds(3));
  EXPECT_FALSE(cluster.is_ready(1));
  cluster.stop(1);
  cluster.start(1);
  EXPECT_TRUE(cluster.was_clean(1));
}

TEST(Upgrades, wait_for_every_controller) {
  TestCluster cluster(1, {}, 3);
  const auto install = [&cluster](int16_t level) {
    cluster.change_all([level](BrokerConfig& config) { config.metadata_version_max = level; });
  };
  const auto restart = [&cluster](int node) {
    cluster.kill(node);
    cluster.advance(seconds(10));
    cluster.start(node);
    cluster.advance(seconds(5));
  };
  const auto upgrade = [&cluster]() -> std::string {
    wire::UpdateFeaturesRequest request;
    request.feature_updates.push_back({"metadata.version", metadata::kMetadataVersionOf41});
    const auto response = cluster.call(1, request);
    if (!response) return "no answer";
    return response->error_code == wire::KafkaError::kNone ? "done"
                                                           : response->error_message.value_or("");
  };
  install(metadata::kMetadataVersionOf40);
  cluster.start_all();
  install(metadata::kMetadataVersionOf41);
  for (const int node : {1, 2, 3}) restart(node);
  cluster.kill(4);
  cluster.advance(seconds(10));
  EXPECT_PRED_FORMAT2(::testing::IsSubstring, "Controller 4 does not answer", upgrade());
  install(metadata::kMetadataVersionOf40);
  cluster.start(4);
  cluster.advance(seconds(5));
  EXPECT_PRED_FORMAT2(::testing::IsSubstring, "Controller 4 only supports versions 25", upgrade());
  install(metadata::kMetadataVersionOf41);
  restart(4);
  EXPECT_EQ(upgrade(), "done");
}

}  // namespace
}  // namespace faultline::server
