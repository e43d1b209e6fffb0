// SPDX-License-Identifier: Apache-2.0
// Goal: a client that exceeds its quota learns how long it is throttled, and the broker does not
// read from it for that long. Quotas are those that were set, also after a restart. Method:
// requests to a broker in memory whose clock the test moves.
#include "broker/wire/messages/alter_client_quotas.h"
#include "broker/wire/messages/describe_client_quotas.h"
#include "tests/broker/server/requests.h"

namespace faultline::server {
namespace {

using Entity = std::map<std::string, std::optional<std::string>>;
const Entity kTestClient = {{"client-id", "test"}};
const Entity kAnyClient = {{"client-id", std::nullopt}};

class Quotas : public BrokerTest {
 protected:
  void SetUp() override {
    start();
    make_topic("t");
  }
  KafkaError alter(const Entity& who, const std::string& name, std::optional<double> value,
                   bool validate_only = false) {
    wire::AlterClientQuotasRequest request;
    request.validate_only = validate_only;
    auto& entry = request.entries.emplace_back();
    for (const auto& [type, whose] : who) entry.entity.push_back({type, whose});
    entry.ops.push_back({name, value.value_or(0), !value});
    return client_->call(1, request).entries.at(0).error_code;
  }
  // "client-id=test producer_byte_rate=100", one entity per line.
  std::string told(bool strict = false) {
    wire::DescribeClientQuotasRequest request;
    request.components.push_back({"client-id", 2, std::nullopt});
    request.strict = strict;
    std::string text;
    const auto response = client_->call(1, request);
    for (const auto& entry : *response.entries) {
      for (const auto& part : entry.entity)
        text += part.entity_type + "=" + part.entity_name.value_or("<default>") + " ";
      for (const auto& quota : entry.values)
        text += quota.key + "=" + std::to_string(static_cast<int64_t>(quota.value)) + "\n";
    }
    return text;
  }
  int32_t throttled() {
    return client_->call(12, produce_request("t", make_batch({std::string(5000, 'x')})))
        .throttle_time_ms;
  }
};

TEST_F(Quotas, who_writes_too_much_is_not_heard_for_a_while) {
  EXPECT_EQ(throttled(), 0);
  ASSERT_EQ(alter(kTestClient, "producer_byte_rate", 250), KafkaError::kNone);
  const int32_t wait_ms = throttled();  // 5 kB are worth 20 s, of which the window covers 10
  EXPECT_GT(wait_ms, 10'000);
  EXPECT_LT(wait_ms, 12'000);
  client_->post(12, fetch_request("t", 0));
  machine_.advance(milliseconds(wait_ms - 100));
  EXPECT_FALSE(client_->receive().has_value());
  machine_.advance(milliseconds(200));
  EXPECT_TRUE(client_->receive().has_value());
}

TEST_F(Quotas, who_reads_too_much_is_told) {
  throttled();
  ASSERT_EQ(alter(kAnyClient, "consumer_byte_rate", 250), KafkaError::kNone);
  const auto answer = client_->call(12, fetch_request("t", 0));
  EXPECT_GT(only(answer).records->size(), 5000u);
  EXPECT_GT(answer.throttle_time_ms, 10'000);
}

TEST_F(Quotas, who_reads_gets_no_more_at_once_than_the_window_covers) {
  for (int i = 0; i < 5; ++i) put("t", make_batch({std::string(1000, 'x')}));
  ASSERT_EQ(alter(kTestClient, "consumer_byte_rate", 250), KafkaError::kNone);
  wire::FetchRequest request = fetch_request("t", 0, 500);
  request.min_bytes = 4000;
  const auto answer = client_->call(12, request);
  EXPECT_EQ(values_in(*only(answer).records).size(), 2u);
  EXPECT_EQ(answer.throttle_time_ms, 0);
}

TEST_F(Quotas, the_most_special_one_counts) {
  ASSERT_EQ(alter(kAnyClient, "producer_byte_rate", 1), KafkaError::kNone);
  ASSERT_EQ(alter(kTestClient, "producer_byte_rate", 1'000'000), KafkaError::kNone);
  EXPECT_EQ(throttled(), 0);
  ASSERT_EQ(alter({{"user", std::nullopt}}, "producer_byte_rate", 1), KafkaError::kNone);
  EXPECT_GT(throttled(), 0) << "quotas of users take precedence over those of clients";
}

TEST_F(Quotas, the_greatest_number_is_no_limit) {
  const auto greatest = static_cast<double>(INT64_MAX);
  ASSERT_EQ(alter(kAnyClient, "producer_byte_rate", 1), KafkaError::kNone);
  ASSERT_EQ(alter(kTestClient, "producer_byte_rate", greatest), KafkaError::kNone);
  EXPECT_EQ(throttled(), 0);
}

TEST_F(Quotas, are_kept_and_can_be_taken_back) {
  ASSERT_EQ(alter(kTestClient, "producer_byte_rate", 100, true), KafkaError::kNone);
  EXPECT_EQ(told(), "") << "the request was only validated";
  alter(kTestClient, "producer_byte_rate", 100);
  alter({{"user", "ann"}, {"client-id", "test"}}, "consumer_byte_rate", 7);
  kill_and_start();
  EXPECT_EQ(
      told(),
      "client-id=test producer_byte_rate=100\nclient-id=test user=ann consumer_byte_rate=7\n");
  EXPECT_EQ(told(true), "client-id=test producer_byte_rate=100\n");
  alter(kTestClient, "producer_byte_rate", std::nullopt);
  EXPECT_EQ(told(true), "");
}

TEST_F(Quotas, that_make_no_sense_are_refused) {
  const auto is_refused = [this](const Entity& who, const std::string& name, double value) {
    return alter(who, name, value) == KafkaError::kInvalidRequest;
  };
  EXPECT_TRUE(is_refused({}, "producer_byte_rate", 1));
  EXPECT_TRUE(is_refused({{"planet", "mars"}}, "producer_byte_rate", 1));
  EXPECT_TRUE(is_refused({{"client-id", ""}}, "producer_byte_rate", 1));
  EXPECT_TRUE(is_refused({{"ip", "127.0.0.1"}, {"user", "ann"}}, "connection_creation_rate", 1));
  EXPECT_TRUE(is_refused(kTestClient, "bytes", 1));
  EXPECT_TRUE(is_refused(kTestClient, "producer_byte_rate", 0));
  EXPECT_TRUE(is_refused(kTestClient, "producer_byte_rate", 0.5));
  EXPECT_EQ(alter(kTestClient, "request_percentage", 0.5), KafkaError::kNone);
}

}  // namespace
}  // namespace faultline::server
