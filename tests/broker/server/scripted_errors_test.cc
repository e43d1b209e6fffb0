// SPDX-License-Identifier: Apache-2.0
// Goal: errors on demand reach the requests that they name, in the form that clients expect.
// Method: a broker on ports in memory. tests/clients/scripted_errors_test.py does the same with
// stock clients.
#include "broker/server/scripted_errors.h"

#include <map>

#include "broker/server/api_limits.h"
#include "broker/wire/messages/list_groups.h"
#include "broker/wire/messages/offset_commit.h"
#include "broker/wire/messages/offset_delete.h"
#include "broker/wire/messages/offset_fetch.h"
#include "tests/broker/server/requests.h"

namespace faultline::server {
namespace {

class ScriptedErrorsTest : public BrokerTest {
 protected:
  void SetUp() override {
    machine_.config.scripted_errors = &errors_;
    start();
    make_topic("t");
  }
  void fail(ScriptedError error) { ASSERT_TRUE(errors_.add(std::move(error))); }
  int64_t triggered() const { return errors_.errors().at(0).triggered; }

  ScriptedErrors errors_;
};

TEST_F(ScriptedErrorsTest, a_fetch_session_gets_only_the_errors_of_its_partitions_and_goes_on) {
  wire::FetchRequest full = fetch_request("t", 0);
  full.session_epoch = 0;
  wire::FetchRequest incremental;
  incremental.session_id = client_->call(12, full).session_id;
  incremental.session_epoch = 0;
  const auto next = [&] {
    ++incremental.session_epoch;
    const auto response = client_->call(12, incremental);
    EXPECT_EQ(response.error_code, KafkaError::kNone);
    return response;
  };
  fail({.api = "Fetch", .topic = "other"});
  EXPECT_TRUE(next().responses.empty());
  fail({.error = KafkaError::kNotLeaderOrFollower, .api = "Fetch", .topic = "t", .times = 2});
  EXPECT_EQ(only(next()).error_code, KafkaError::kNotLeaderOrFollower);
  put("t", make_batch({"a"}));
  EXPECT_EQ(only(next()).error_code, KafkaError::kNotLeaderOrFollower);
  EXPECT_EQ(values_in(only(next()).records.value_or(Slice())).size(), 1u);
  fail({.api = "Fetch", .topic = "t"});
  incremental.forgotten_topics_data.push_back({"t", Uuid(), {0}});
  EXPECT_TRUE(next().responses.empty());
  EXPECT_EQ(errors_.triggered().size(), 2u);
}

TEST_F(ScriptedErrorsTest, the_other_partitions_of_a_produce_are_written) {
  make_topic("two", {}, 2);
  wire::ProduceRequest request = produce_request("t", make_batch({"a"}));
  request.topic_data.push_back({"two", Uuid(), {{1, make_batch({"a"})}}});
  const auto ends = [&] {
    wire::ListOffsetsRequest second = list_request("two", -1);
    second.topics[0].partitions[0].partition_index = 1;
    return std::vector{list("two", -1).offset,
                       client_->call(9, second).topics.at(0).partitions.at(0).offset};
  };
  fail({.api = "Produce", .topic = "two", .partition = 0});
  client_->call(12, request);
  EXPECT_EQ(triggered(), 0) << "it has the topic and the number, but not together";
  request.topic_data[1].partition_data.push_back({0, make_batch({"a"})});
  EXPECT_EQ(client_->call(12, request).responses.size(), 2u) << "each topic once";
  EXPECT_EQ(ends(), (std::vector<int64_t>{0, 2}));
  fail({.takes_effect = true, .api = "Produce", .topic = "two", .partition = 0});
  client_->call(12, request);
  EXPECT_EQ(ends(), (std::vector<int64_t>{1, 3}));
  fail({.api = "Produce", .topic = "two", .partition = 0});
  request.acks = 0;
  TestClient hasty(machine_);
  hasty.post(12, request);
  EXPECT_TRUE(hasty.is_closed());
  EXPECT_EQ(ends(), (std::vector<int64_t>{1, 4}));
}

TEST_F(ScriptedErrorsTest, an_error_of_a_topic_waits_for_a_request_with_a_topic) {
  fail({.api = "Metadata"});
  wire::MetadataRequest brokers;
  brokers.topics.emplace();
  client_->call(12, brokers);
  EXPECT_EQ(triggered(), 0);
  client_->call(12, metadata_request("t"));
  EXPECT_EQ(triggered(), 1);
}

TEST_F(ScriptedErrorsTest, a_request_for_all_offsets_gets_the_error_for_those_committed) {
  find_coordinator(*client_, "g");
  fail({.error = KafkaError::kUnstableOffsetCommit, .api = "OffsetFetch"});
  wire::OffsetFetchRequest all;
  all.group_id = "g";
  client_->call(7, all);
  EXPECT_EQ(triggered(), 0);
  wire::OffsetCommitRequest commit;
  commit.group_id = "g";
  commit.topics.emplace_back().name = "t";
  commit.topics[0].partitions.emplace_back();
  client_->call(8, commit);
  EXPECT_EQ(client_->call(7, all).topics.at(0).partitions.at(0).error_code,
            KafkaError::kUnstableOffsetCommit);
}

TEST_F(ScriptedErrorsTest, a_delay_or_throttle_has_an_effect_or_is_refused) {
  using enum ScriptedError::Kind;
  EXPECT_FALSE(errors_.add({.kind = kDelay}));
  EXPECT_FALSE(errors_.add({.kind = kThrottle, .delay = seconds(1), .api = "SaslHandshake"}));
  fail({.kind = kThrottle, .delay = milliseconds(300), .times = 0});
  client_->call(0, wire::ListGroupsRequest{});
  EXPECT_EQ(triggered(), 0) << "this version has no throttle time";
  const auto time_of = [&](int version, const auto& request) {
    machine_.advance(seconds(1));
    return client_->call(version, request).throttle_time_ms;
  };
  EXPECT_EQ(time_of(2, wire::ListGroupsRequest{}), 300);
  EXPECT_EQ(time_of(5, wire::ListGroupsRequest{}), 300);
  EXPECT_EQ(time_of(2, wire::ApiVersionsRequest{}), 300);
  EXPECT_EQ(time_of(0, wire::OffsetDeleteRequest{}), 300);
  EXPECT_EQ(time_of(12, produce_request("t", make_batch({"a"}))), 300);
}

TEST_F(ScriptedErrorsTest, a_request_for_all_topics_gets_the_error_for_each_and_the_brokers) {
  fail({.error = KafkaError::kLeaderNotAvailable, .api = "Metadata"});
  const auto response = client_->call(12, wire::MetadataRequest{});
  EXPECT_EQ(response.brokers.size(), 1u);
  ASSERT_EQ(response.topics.size(), 1u);
  EXPECT_EQ(response.topics[0].name, "t");
  EXPECT_EQ(response.topics[0].error_code, KafkaError::kLeaderNotAvailable);
  fail({.error = KafkaError::kLeaderNotAvailable, .api = "Metadata"});
  EXPECT_EQ(client_->call(12, metadata_request("new")).topics.at(0).error_code,
            KafkaError::kLeaderNotAvailable);
  EXPECT_EQ(client_->call(12, wire::MetadataRequest{}).topics.size(), 1u) << "it had no effect";
}

TEST_F(ScriptedErrorsTest, messages_do_not_speak_of_permissions) {
  fail({.error = KafkaError::kPolicyViolation, .api = "CreateTopics"});
  const auto answer = client_->call(7, create_request("new")).topics.at(0);
  EXPECT_EQ(answer.error_code, KafkaError::kPolicyViolation);
  EXPECT_EQ(answer.error_message, "A test has requested this error.");
}

TEST_F(ScriptedErrorsTest, older_versions_name_topics_in_other_fields) {
  fail({.error = KafkaError::kRequestTimedOut, .api = "DeleteTopics", .topic = "t"});
  wire::DeleteTopicsRequest request;
  request.topic_names = {"t"};
  EXPECT_EQ(client_->call(5, request).responses.at(0).error_code, KafkaError::kRequestTimedOut);
  EXPECT_EQ(client_->call(5, request).responses.at(0).error_code, KafkaError::kNone);
}

TEST_F(ScriptedErrorsTest, only_nodes_of_the_cluster_are_left_alone) {
  fail({.error = KafkaError::kLeaderNotAvailable, .api = "Metadata", .times = 0});
  const auto ask_as = [&](const char* client) {
    wire::RequestHeader header{.api_version = 12};
    header.client_id = client;
    client_->send(wire::encode_request(header, metadata_request("t")));
    EXPECT_TRUE(client_->receive());
  };
  ask_as("broker-2");
  EXPECT_EQ(triggered(), 0);
  ask_as("broker-service");
  ask_as("replica-");
  EXPECT_EQ(triggered(), 2);
}

TEST_F(ScriptedErrorsTest, the_other_partitions_of_a_fetch_are_read) {
  make_topic("other");
  fail({.error = KafkaError::kNotLeaderOrFollower, .api = "Fetch", .topic = "t", .times = 0});
  wire::FetchRequest both = fetch_request("t", 0);
  both.topics.push_back(fetch_request("other", 0).topics.at(0));
  both.max_wait_ms = 60'000;
  std::map<std::string, KafkaError> errors;
  for (const auto& topic : client_->call(12, both).responses)
    errors[topic.topic] = topic.partitions.at(0).error_code;
  const std::map<std::string, KafkaError> expected = {{"other", KafkaError::kNone},
                                                      {"t", KafkaError::kNotLeaderOrFollower}};
  EXPECT_EQ(errors, expected);
}

TEST_F(ScriptedErrorsTest, a_throttled_client_is_told_to_wait_and_then_ignored) {
  EXPECT_FALSE(errors_.add({.kind = ScriptedError::Kind::kThrottle})) << "it needs a delay";
  fail({.kind = ScriptedError::Kind::kThrottle, .delay = seconds(2), .api = "Metadata"});
  const auto throttled = client_->call(12, metadata_request("t"));
  EXPECT_EQ(throttled.throttle_time_ms, 2000);
  EXPECT_EQ(throttled.topics.at(0).error_code, KafkaError::kNone);
  client_->post(12, metadata_request("t"));
  machine_.advance(milliseconds(1900));
  EXPECT_FALSE(client_->receive());
  machine_.advance(milliseconds(200));
  EXPECT_EQ(client_->take<wire::MetadataRequest>(12).throttle_time_ms, 0);
}

TEST(ApiLimits, are_read_by_name) {
  const Result<ApiLimits> limits = ApiLimits::parse("Fetch:11, Produce:5-8,EndTxn:none");
  ASSERT_TRUE(limits);
  const auto versions_of = [&](wire::ApiKey api, const char* client) {
    const ServedApi& served = *find_served_api(static_cast<int16_t>(api));
    const ApiVersionRange range = limits->versions_for(client, served);
    EXPECT_EQ(limits->allow(client, served, 8), range.contains(8));
    return std::pair<int, int>(range.min, range.max);
  };
  EXPECT_EQ(versions_of(wire::ApiKey::kFetch, "shop"), std::pair(4, 11));
  EXPECT_EQ(versions_of(wire::ApiKey::kProduce, "shop"), std::pair(5, 8));
  EXPECT_EQ(versions_of(wire::ApiKey::kEndTxn, "shop").second, -1);
  EXPECT_GT(versions_of(wire::ApiKey::kFetch, "broker-2").second, 11) << "another node";
  for (const char* wrong : {"Fetch", "Fetch:", "Fetch:x", "Fetch:5-4", "Fetch:-1", "Fetches:3"})
    EXPECT_FALSE(ApiLimits::parse(wrong)) << wrong;
}

TEST_F(ScriptedErrorsTest, a_silent_broker_can_stop) {
  fail({.kind = ScriptedError::Kind::kSilence, .api = "Metadata"});
  client_->post(12, metadata_request("t"));
  client_->post(12, metadata_request("t"));
  EXPECT_FALSE(client_->receive());
  EXPECT_FALSE(client_->is_closed());
  machine_.stop();
  EXPECT_TRUE(client_->is_closed());
}

}  // namespace
}  // namespace faultline::server
