// SPDX-License-Identifier: Apache-2.0
// Goal: if one disk of a broker fails, other brokers lead the partitions on it, and no empty
// replica leads while another one has a copy. Method: heartbeats and reports of a broker with two
// disks.
#include "broker/controller/core/replica_directories.h"

#include <gtest/gtest.h>

#include "broker/controller/core/broker_lifecycle.h"

namespace faultline::controller {
namespace {

using wire::KafkaError;

const Uuid kTopic = Uuid::from_words(7, 7);

Uuid disk(int32_t number) { return Uuid::from_words(5, static_cast<uint64_t>(number)); }

// Broker 1 has the disks 1 and 2, and broker 2 has disk 3. Each of the two partitions is on one
// disk of broker 1, which leads both.
class TwoDisks : public ::testing::Test {
 protected:
  TwoDisks() {
    image.features["eligible.leader.replicas.version"] = 1;
    image.topic_names[kTopic] = "t";
    metadata::TopicImage& topic = image.topics["t"];
    topic.name = "t";
    topic.id = kTopic;
    image.brokers[1] = {.id = 1, .epoch = 1, .log_dirs = {disk(1), disk(2)}, .is_fenced = false};
    image.brokers[2] = {.id = 2, .epoch = 2, .log_dirs = {disk(3)}, .is_fenced = false};
    for (const int32_t index : {0, 1}) {
      metadata::PartitionImage& partition = topic.partitions[index];
      partition.replicas = {1, 2};
      partition.directories = {disk(index + 1), disk(3)};
      partition.isr = {1, 2};
      partition.leader = 1;
    }
  }

  const metadata::PartitionImage& partition(int32_t index) {
    return *image.find_partition("t", index);
  }
  void take(const std::vector<metadata::MetadataRecord>& records) {
    for (const metadata::MetadataRecord& record : records)
      image = *metadata::apply(std::move(image), record);
  }
  size_t lose(int32_t number) {
    wire::BrokerHeartbeatRequest heartbeat;
    heartbeat.broker_id = 1;
    heartbeat.broker_epoch = 1;
    heartbeat.current_metadata_offset = 100;
    heartbeat.offline_log_dirs = {disk(number)};
    const HeartbeatDecision decision = decide_heartbeat(heartbeat, image, 0, -1, {}, {});
    EXPECT_EQ(decision.response.error_code, KafkaError::kNone);
    EXPECT_FALSE(decision.response.is_fenced);
    take(decision.records);
    return decision.records.size();
  }
  KafkaError assign(int32_t index, int32_t number, int64_t epoch = 1) {
    wire::AssignReplicasToDirsRequest request;
    request.broker_id = 1;
    request.broker_epoch = epoch;
    request.directories = {{disk(number), {{kTopic, {{index}}}}}};
    const AssignDirectoriesDecision decision = decide_assign_directories(request, image, {}, {});
    take(decision.records);
    if (decision.response.error_code != KafkaError::kNone) return decision.response.error_code;
    return decision.response.directories.at(0).topics.at(0).partitions.at(0).error_code;
  }

  metadata::MetadataImage image;
};

TEST_F(TwoDisks, other_brokers_lead_the_partitions_of_a_failed_disk) {
  EXPECT_EQ(lose(2), 2u) << "one partition and the registration";
  EXPECT_EQ(partition(1).leader, 2);
  EXPECT_EQ(partition(1).isr, std::vector<int32_t>{2});
  EXPECT_EQ(partition(0).leader, 1) << "the other disk still works";
  EXPECT_EQ(partition(0).isr, (std::vector<int32_t>{1, 2}));
  EXPECT_EQ(image.brokers[1].log_dirs, std::vector<Uuid>{disk(1)});
  EXPECT_EQ(lose(2), 0u) << "the broker repeats the list with each heartbeat";
}

TEST_F(TwoDisks, a_replica_on_a_failed_disk_does_not_lead_when_its_broker_could) {
  lose(2);
  take(decide_fence_broker(2, image, {}, {}));
  EXPECT_EQ(partition(1).leader, -1) << "broker 1 is there, but its replica is not";
  EXPECT_EQ(partition(0).leader, 1);
}

TEST_F(TwoDisks, the_last_leader_is_awaited_if_it_registers_with_its_disk_again) {
  image.topics["t"].partitions[1].isr = {1};
  lose(2);
  take(decide_fence_broker(1, image, {}, {}));
  wire::BrokerRegistrationRequest request;
  request.broker_id = 1;
  request.incarnation_id = Uuid::from_words(9, 9);
  request.log_dirs = {disk(1), disk(2)};
  request.features.push_back({"eligible.leader.replicas.version", 0, 1});
  const RegisterBrokerDecision decision = decide_register_broker(request, image, 10, false, {}, {});
  ASSERT_EQ(decision.response.error_code, KafkaError::kNone);
  take(decision.records);
  EXPECT_EQ(partition(1).leader, -1) << "broker 2 lacks committed records";
}

TEST_F(TwoDisks, the_last_leader_is_awaited_until_its_failed_disk_is_replaced) {
  image.topics["t"].partitions[1].isr = {1};
  lose(2);
  for (const bool is_replaced : {false, true}) {
    take(decide_fence_broker(1, image, {}, {}));
    wire::BrokerRegistrationRequest request;
    request.broker_id = 1;
    request.incarnation_id = Uuid::from_words(9, is_replaced ? 8 : 9);
    request.log_dirs = {disk(1)};
    if (is_replaced) request.log_dirs.push_back(disk(4));
    request.features.push_back({"eligible.leader.replicas.version", 0, 1});
    const RegisterBrokerDecision decision =
        decide_register_broker(request, image, 10, false, {}, {});
    take(decision.records);
    wire::BrokerHeartbeatRequest heartbeat;
    heartbeat.broker_id = 1;
    heartbeat.broker_epoch = decision.response.broker_epoch;
    heartbeat.current_metadata_offset = 100;
    take(decide_heartbeat(heartbeat, image, 0, -1, {}, {}).records);
    ASSERT_FALSE(image.brokers[1].is_fenced);
    EXPECT_EQ(partition(1).leader, is_replaced ? 2 : -1);
  }
}

TEST_F(TwoDisks, only_directories_that_are_known_to_be_lost_are_offline) {
  const metadata::BrokerImage& broker = image.brokers[1];
  EXPECT_TRUE(broker.has_directory(disk(1)));
  EXPECT_FALSE(broker.has_directory(disk(9)));
  EXPECT_TRUE(broker.has_directory(Uuid())) << "assigned by Kafka 3.6 or older";
  EXPECT_TRUE(broker.has_directory(Uuid::from_words(0, 1))) << "not assigned";
  EXPECT_FALSE(broker.has_directory(Uuid::from_words(0, 2))) << "lost";
}

TEST_F(TwoDisks, a_broker_reports_where_it_has_put_a_replica) {
  EXPECT_EQ(assign(0, 2), KafkaError::kNone);
  EXPECT_EQ(partition(0).directories, (std::vector<Uuid>{disk(2), disk(3)}));
  EXPECT_EQ(partition(0).leader, 1);
  EXPECT_EQ(assign(0, 2, 9), KafkaError::kStaleBrokerEpoch);
  EXPECT_EQ(assign(7, 2), KafkaError::kUnknownTopicOrPartition);
  EXPECT_EQ(assign(0, 4), KafkaError::kNone) << "a disk that has failed meanwhile";
  EXPECT_EQ(partition(0).leader, 2);
}

TEST_F(TwoDisks, an_empty_replica_on_a_new_disk_waits_for_a_leader_with_a_copy) {
  lose(2);
  take(decide_fence_broker(2, image, {}, {}));
  image.brokers[1].log_dirs.push_back(disk(4));
  EXPECT_EQ(assign(1, 4), KafkaError::kNone);
  EXPECT_EQ(partition(1).leader, -1);
  EXPECT_EQ(partition(1).directory_on(1), disk(2)) << "which shows that the copy was lost";
}

}  // namespace
}  // namespace faultline::controller
