// SPDX-License-Identifier: Apache-2.0
// Goal: members of a share group (KIP-932) read the same partition side by side, over the wire.
// Method: requests to a broker in memory; tests/broker/share tests the states of records, and
// tests/clients/share_groups_test.py does this with Kafka's own client.
#include "broker/wire/messages/alter_share_group_offsets.h"
#include "broker/wire/messages/delete_groups.h"
#include "broker/wire/messages/describe_share_group_offsets.h"
#include "broker/wire/messages/end_txn.h"
#include "broker/wire/messages/incremental_alter_configs.h"
#include "broker/wire/messages/read_share_group_state.h"
#include "broker/wire/messages/share_acknowledge.h"
#include "broker/wire/messages/share_fetch.h"
#include "broker/wire/messages/share_group_describe.h"
#include "broker/wire/messages/share_group_heartbeat.h"
#include "tests/broker/server/cluster_fixture.h"
#include "tests/broker/server/requests.h"

namespace faultline::server {
namespace {

constexpr int8_t kShareGroupResource = 32;

class ShareGroups : public BrokerTest {
 protected:
  void SetUp() override {
    start();
    make_topic("t", {{"retention.ms", "-1"}});  // the records are of 1970
    configure("share.auto.offset.reset", "earliest");
    ASSERT_EQ(find_coordinator(*client_, "g", 0).error_code, KafkaError::kNone);
    put("t", make_batch({"a", "b", "c"}));
    for (const char* member : {"m1", "m2"}) topic_ = join(member);
    // The first request creates __share_group_state.
    fetch("m0", 0);
    machine_.advance(seconds(1));
  }
  void configure(const std::string& name, const std::string& value,
                 KafkaError expected = KafkaError::kNone) {
    wire::IncrementalAlterConfigsRequest request;
    auto& resource = request.resources.emplace_back();
    resource.resource_type = kShareGroupResource;
    resource.resource_name = "g";
    resource.configs.push_back({name, 0, value});
    ASSERT_EQ(client_->call(1, request).responses.at(0).error_code, expected)
        << name << "=" << value;
  }
  // Returns the id of the topic.
  Uuid join(const std::string& member, int32_t epoch = 0) {
    wire::ShareGroupHeartbeatRequest request;
    request.group_id = "g";
    request.member_id = member;
    request.member_epoch = epoch;
    if (epoch == 0) request.subscribed_topic_names = {"t"};
    const auto response = client_->call(1, request);
    EXPECT_EQ(response.error_code, KafkaError::kNone) << response.error_message.value_or("");
    if (epoch != 0) return {};
    EXPECT_EQ(response.assignment->topic_partitions.size(), 1u) << "several members share it";
    return response.assignment->topic_partitions.at(0).topic_id;
  }
  wire::ShareFetchRequest share_request(const std::string& member, int32_t epoch,
                                        int32_t records = 1) {
    wire::ShareFetchRequest request;
    request.group_id = "g";
    request.member_id = member;
    request.share_session_epoch = epoch;
    request.max_records = records;
    request.share_acquire_mode = 1;  // no more than that
    if (epoch == 0) request.topics.push_back({topic_, {{0, {}}}});
    return request;
  }
  wire::ShareFetchResponse fetch(const std::string& member, int32_t epoch, int32_t records = 1) {
    return client_->call(2, share_request(member, epoch, records));
  }
  // Returns the acquired offsets as "0-2 4-4 ".
  static std::string acquired(const wire::ShareFetchResponse& response) {
    std::string text;
    for (const auto& topic : response.responses)
      for (const auto& each : topic.partitions.at(0).acquired_records)
        text += std::to_string(each.first_offset) + "-" + std::to_string(each.last_offset) + " ";
    return text;
  }
  // Makes the following requests read a new topic "u".
  void use_new_topic(int32_t partitions) {
    make_topic("u", {{"retention.ms", "-1"}}, partitions);
    topic_ = client_->call(12, metadata_request("u")).topics.at(0).topic_id;
  }
  // Writes one record in a transaction. Returns the request that ends it.
  wire::EndTxnRequest write_in_transaction(const std::string& id, bool commits) {
    find_coordinator(*client_, id, 1);
    wire::InitProducerIdRequest init;
    init.transactional_id = id;
    init.transaction_timeout_ms = 60'000;
    const auto producer = client_->call(5, init);
    wire::EndTxnRequest end;
    wire::BatchOptions options;
    end.producer_id = options.producer_id = producer.producer_id;
    end.producer_epoch = options.producer_epoch = producer.producer_epoch;
    end.committed = commits;
    options.base_sequence = 0;
    options.transactional = true;
    auto request = produce_request("t", make_batch({id}, 1000, options));
    request.transactional_id = end.transactional_id = id;
    EXPECT_EQ(only(client_->call(12, request)).error_code, KafkaError::kNone);
    return end;
  }
  // Returns the offset that the member has acquired, or -1.
  int64_t take(const std::string& member, int32_t epoch = 0) {
    const auto response = fetch(member, epoch);
    EXPECT_EQ(response.error_code, KafkaError::kNone);
    if (response.responses.empty()) return -1;
    return response.responses.at(0).partitions.at(0).acquired_records.at(0).first_offset;
  }
  KafkaError judge(const std::string& member, int32_t epoch, int64_t offset, int8_t verdict) {
    wire::ShareAcknowledgeRequest request;
    request.group_id = "g";
    request.member_id = member;
    request.share_session_epoch = epoch;
    request.topics.push_back({topic_, {{0, {{offset, offset, {verdict}}}}}});
    const auto response = client_->call(2, request);
    if (response.error_code != KafkaError::kNone) return response.error_code;
    return response.responses.at(0).partitions.at(0).error_code;
  }
  wire::DescribeShareGroupOffsetsResponse::Group::Topic::Partition describe(
      const std::string& group = "g") {
    wire::DescribeShareGroupOffsetsRequest request;
    request.groups.emplace_back().group_id = group;
    return client_->call(1, request).groups.at(0).topics.at(0).partitions.at(0);
  }
  int64_t progress() { return describe().start_offset; }

  Uuid topic_;
};

TEST_F(ShareGroups, share_the_records_of_one_partition) {
  EXPECT_EQ(take("m1"), 0);
  EXPECT_EQ(take("m2"), 1);
  EXPECT_EQ(judge("m2", 1, 1, 1), KafkaError::kNone);
  EXPECT_EQ(judge("m2", 2, 0, 1), KafkaError::kInvalidRecordState) << "it is m1's";
  EXPECT_EQ(progress(), 0);
  EXPECT_EQ(judge("m1", 1, 0, 1), KafkaError::kNone);
  EXPECT_EQ(progress(), 2);
}

TEST_F(ShareGroups, lag_by_the_records_that_are_not_finished) {
  EXPECT_EQ(take("m1"), 0);
  EXPECT_EQ(take("m2"), 1);
  EXPECT_EQ(describe().lag, 3);
  EXPECT_EQ(judge("m2", 1, 1, 1), KafkaError::kNone);
  EXPECT_EQ(progress(), 0);
  EXPECT_EQ(describe().lag, 2) << "one behind the start is finished";
}

TEST_F(ShareGroups, give_the_records_of_a_slow_member_to_another) {
  EXPECT_EQ(take("m1"), 0);
  machine_.advance(seconds(31));
  EXPECT_EQ(take("m2"), 0);
  EXPECT_EQ(judge("m1", 1, 0, 1), KafkaError::kInvalidRecordState);
}

TEST_F(ShareGroups, give_the_records_of_a_lost_connection_to_another) {
  EXPECT_EQ(take("m1"), 0);
  client_ = std::make_unique<TestClient>(machine_);
  machine_.advance(milliseconds(10));
  EXPECT_EQ(take("m2"), 0);
}

TEST_F(ShareGroups, go_on_after_the_broker_was_killed) {
  EXPECT_EQ(take("m1"), 0);
  EXPECT_EQ(judge("m1", 1, 0, 1), KafkaError::kNone);
  kill_and_start();
  machine_.advance(seconds(1));
  join("m1", 1);
  EXPECT_EQ(fetch("m1", 2).error_code, KafkaError::kShareSessionNotFound);
  EXPECT_EQ(take("m1"), 1);
}

TEST_F(ShareGroups, deliver_a_record_alone_the_last_time_unless_the_rule_is_off) {
  configure("share.delivery.count.limit", " 3");
  const auto fail_once = [this] {
    std::string offsets = acquired(fetch("m1", 0, 10));
    fetch("m1", -1);
    return offsets;
  };
  for (const char* expected : {"0-2 ", "0-2 ", "0-0 "}) EXPECT_EQ(fail_once(), expected);
  machine_.config.cluster_rules.share.isolate_failing_records = false;
  kill_and_start();
  machine_.advance(seconds(1));
  for (const char* expected : {"1-2 ", ""}) EXPECT_EQ(fail_once(), expected);
}

TEST_F(ShareGroups, read_their_partitions_in_turn) {
  use_new_topic(2);
  auto request = share_request("m1", 0);
  request.topics.at(0).partitions = {{0, {}}, {1, {}}};
  for (int32_t partition = 0; partition < 2; ++partition) {
    auto produce = produce_request("u", make_batch(std::vector<std::string>(20, "x")));
    produce.topic_data.at(0).partition_data.at(0).index = partition;
    client_->call(12, produce);
  }
  int from_second = 0;
  for (int32_t epoch = 0; epoch < 40; epoch += 2) {
    request.share_session_epoch = epoch;
    from_second += client_->call(2, request).responses.at(0).partitions.at(0).partition_index;
    judge("m1", epoch + 1, 0, 4);  // uses up an epoch
  }
  EXPECT_NEAR(from_second, 10, 2);
}

TEST_F(ShareGroups, wait_for_min_bytes_until_max_wait) {
  auto request = share_request("m1", 0, 10);
  request.min_bytes = 1000;
  request.max_wait_ms = 2000;
  client_->post(2, request);
  machine_.advance(milliseconds(1999));
  EXPECT_FALSE(client_->receive());
  machine_.advance(milliseconds(1));
  EXPECT_EQ(acquired(client_->take<wire::ShareFetchRequest>(2)), "0-2 ");
  request.share_session_epoch = 1;
  client_->post(2, request);
  TestClient producer(machine_);
  for (int i = 0; i < 2; ++i) {
    EXPECT_FALSE(client_->receive());
    producer.call(12, produce_request("t", make_batch({std::string(600, 'x')})));
  }
  EXPECT_EQ(acquired(client_->take<wire::ShareFetchRequest>(2)), "3-3 4-4 ");
}

TEST_F(ShareGroups, skip_aborted_and_wait_for_open_transactions_if_they_read_committed) {
  configure("share.isolation.level", "read_committed");
  const auto first = write_in_transaction("at-3", false);
  const auto second = write_in_transaction("at-4", true);
  const auto third = write_in_transaction("at-5", false);
  EXPECT_EQ(acquired(fetch("m1", 0, 10)), "0-2 ");
  client_->call(5, first);
  EXPECT_EQ(acquired(fetch("m1", 1, 10)), "");
  client_->call(5, second);
  client_->call(5, third);
  std::string offsets;  // a read ends with its segment, and the first marker begins a new one
  for (int32_t epoch = 2; epoch < 5; ++epoch) offsets += acquired(fetch("m1", epoch, 10));
  EXPECT_EQ(offsets, "4-4 6-6 7-7 8-8 ") << "clients skip the three markers";
  for (int32_t i = 0; i < 3; ++i) EXPECT_EQ(judge("m1", 5 + i, i, 1), KafkaError::kNone);
  EXPECT_EQ(judge("m1", 8, 4, 1), KafkaError::kNone);
  EXPECT_EQ(progress(), 6);
}

TEST_F(ShareGroups, can_begin_with_records_of_a_certain_age) {
  for (const std::string wrong : {"", "P", "PT", "P1H", "PT-1S", "PT1S1M", "PT1.5H", "1h"})
    configure("share.auto.offset.reset", "by_duration:" + wrong, KafkaError::kInvalidConfig);
  configure("share.auto.offset.reset", "by_duration:P1DT1h1M1.5S");
  use_new_topic(1);
  const int64_t since_ms = machine_.env.clock.wall_now().to_ms() - 90'061'500;
  for (const int64_t ms : {-1, 0, 1}) put("u", make_batch({"a"}, since_ms + ms));
  EXPECT_EQ(take("m1"), 1);
}

TEST_F(ShareGroups, have_settings_within_the_bounds_of_the_broker) {
  for (const metadata::ConfigDef& def : metadata::group_config_defs()) {
    configure(std::string(def.name), std::string(def.default_value.value_or("")));
    configure(std::string(def.name), "600000", KafkaError::kInvalidConfig);
  }
  configure("share.auto.offset.reset", "earliest");
  configure("share.record.lock.duration.ms", "2000", KafkaError::kInvalidConfig);
  machine_.config.configs["group.share.min.record.lock.duration.ms"] = "1000";
  kill_and_start();
  configure("share.record.lock.duration.ms", "2000");
  machine_.config.configs.erase("group.share.min.record.lock.duration.ms");
  kill_and_start();
  configure("share.delivery.count.limit", "3");  // the stored duration is no obstacle
  EXPECT_EQ(fetch("m1", 0).acquisition_lock_timeout_ms, 2000);
}

TEST_F(ShareGroups, obey_their_own_settings) {
  configure("share.partition.max.record.locks", "100");
  for (int i = 0; i < 2; ++i) put("t", make_batch(std::vector<std::string>(97, "x")));
  EXPECT_EQ(acquired(fetch("m1", 0, 500)), "0-2 3-99 ");
  EXPECT_EQ(judge("m1", 1, 0, 4), KafkaError::kNone);
  configure("share.renew.acknowledge.enable", "FALSE");
  EXPECT_EQ(judge("m1", 2, 0, 4), KafkaError::kInvalidRecordState);

  configure("share.heartbeat.interval.ms", "6000");
  configure("share.session.timeout.ms", "60000");
  wire::ShareGroupHeartbeatRequest request;
  request.group_id = "g";
  request.member_id = "m3";
  request.subscribed_topic_names = {"t"};
  const auto response = client_->call(1, request);
  EXPECT_EQ(response.heartbeat_interval_ms, 6000);
  machine_.advance(seconds(55));
  join("m3", response.member_epoch);
}

TEST_F(ShareGroups, sessions_have_consecutive_epochs) {
  EXPECT_EQ(take("m1"), 0);
  EXPECT_EQ(fetch("m1", 5).error_code, KafkaError::kInvalidShareSessionEpoch);
  EXPECT_EQ(take("m1", 1), 1);
  EXPECT_EQ(fetch("m1", -1).error_code, KafkaError::kNone) << "ends the session";
  EXPECT_EQ(take("m2"), 0) << "released";
}

TEST_F(ShareGroups, can_be_moved_while_they_have_no_members) {
  EXPECT_EQ(take("m1"), 0);
  EXPECT_EQ(judge("m1", 1, 0, 1), KafkaError::kNone);
  wire::AlterShareGroupOffsetsRequest request;
  request.group_id = "g";
  request.topics.push_back({"t", {{0, 2}}});
  EXPECT_EQ(client_->call(0, request).error_code, KafkaError::kNonEmptyGroup);
  fetch("m1", -1);
  for (const char* member : {"m1", "m2"}) join(member, -1);
  const auto response = client_->call(0, request);
  EXPECT_EQ(response.responses.at(0).partitions.at(0).error_code, KafkaError::kNone);
  EXPECT_EQ(progress(), 2);
  join("m1");
  EXPECT_EQ(take("m1"), 2);
}

// m0 still has a session, so the leader does not read the state again by itself.
TEST_F(ShareGroups, lose_their_progress_when_they_are_deleted) {
  EXPECT_EQ(take("m1"), 0);
  EXPECT_EQ(judge("m1", 1, 0, 1), KafkaError::kNone);
  wire::DeleteGroupsRequest request;
  request.groups_names = {"g"};
  EXPECT_EQ(client_->call(2, request).results.at(0).error_code, KafkaError::kNonEmptyGroup);
  EXPECT_EQ(progress(), 1);
  for (const char* member : {"m1", "m2"}) join(member, -1);
  EXPECT_EQ(client_->call(2, request).results.at(0).error_code, KafkaError::kNone);
  join("m1");
  EXPECT_EQ(take("m1"), 0);
}

TEST_F(ShareGroups, are_created_when_their_offsets_are_set) {
  wire::AlterShareGroupOffsetsRequest request;
  request.topics.push_back({"t", {{0, 2}, {7, 2}}});
  EXPECT_EQ(client_->call(0, request).error_code, KafkaError::kInvalidGroupId);
  request.group_id = "new";
  const auto response = client_->call(0, request);
  ASSERT_EQ(response.error_code, KafkaError::kNone);
  const auto& partitions = response.responses.at(0).partitions;
  EXPECT_EQ(partitions.at(0).error_code, KafkaError::kNone);
  EXPECT_EQ(partitions.at(1).error_code, KafkaError::kUnknownTopicOrPartition);
  EXPECT_EQ(describe("new").start_offset, 2);
  kill_and_start();
  machine_.advance(seconds(1));
  EXPECT_EQ(describe("new").start_offset, 2);
}

// Returns the broker that coordinates a group (type 0) or its progress in a partition (type 2),
// once there is one.
int keeper_in(TestCluster& cluster, const std::string& key, int8_t key_type) {
  int keeper = -1;
  cluster.wait_for([&] {
    wire::FindCoordinatorRequest request;
    request.key_type = key_type;
    request.coordinator_keys = {key};
    const auto response = cluster.call(1, request);
    const bool is_known = response && response->coordinators.at(0).error_code == KafkaError::kNone;
    if (is_known) keeper = response->coordinators[0].node_id;
    return is_known;
  });
  return keeper;
}

TEST(ShareGroupsOfClusters, can_be_moved_if_another_broker_has_their_progress) {
  TestCluster cluster(3);
  cluster.configure("offsets.topic.num.partitions", "10");
  cluster.configure("share.coordinator.state.topic.num.partitions", "10");
  cluster.start_all();
  cluster.make_topic("t", 1);
  const Uuid topic = cluster.call(1, wire::MetadataRequest{})->topics.at(0).topic_id;
  std::string group = "g";
  const auto progress_keeper = [&] {
    return keeper_in(cluster, group + ":" + topic.to_string() + ":0", 2);
  };
  while (keeper_in(cluster, group, 0) == progress_keeper()) group += "g";

  wire::ReadShareGroupStateRequest read;  // as the leader of the partition sends it
  read.group_id = group;
  read.topics.push_back({topic, {{0, 5}}});
  wire::ReadShareGroupStateResponse::Result::Partition state;
  const auto can_read = [&] {
    const auto response = cluster.call(progress_keeper(), read);
    if (response) state = response->results.at(0).partitions.at(0);
    return response && state.error_code == KafkaError::kNone;
  };
  ASSERT_TRUE(cluster.wait_for(can_read));

  wire::AlterShareGroupOffsetsRequest move;
  move.group_id = group;
  move.topics.push_back({"t", {{0, 2}}});
  std::optional<wire::AlterShareGroupOffsetsResponse> moved;
  ASSERT_TRUE(cluster.wait_for([&] {
    moved = cluster.call(keeper_in(cluster, group, 0), move);
    return moved && moved->error_code == KafkaError::kNone;
  }));
  EXPECT_EQ(moved->responses.at(0).partitions.at(0).error_code, KafkaError::kNone);
  ASSERT_TRUE(cluster.wait_for(can_read));
  EXPECT_EQ(state.start_offset, 2);
}

}  // namespace
}  // namespace faultline::server
