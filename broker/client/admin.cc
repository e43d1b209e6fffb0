// SPDX-License-Identifier: Apache-2.0
// Requests of the admin client.
#include "broker/client/admin.h"

#include "broker/wire/messages/create_partitions.h"
#include "broker/wire/messages/create_topics.h"
#include "broker/wire/messages/delete_groups.h"
#include "broker/wire/messages/delete_records.h"
#include "broker/wire/messages/delete_topics.h"
#include "broker/wire/messages/find_coordinator.h"
#include "broker/wire/messages/incremental_alter_configs.h"
#include "broker/wire/messages/metadata.h"
#include "broker/wire/messages/offset_commit.h"
#include "broker/wire/messages/offset_delete.h"

namespace faultline::client {
namespace {

constexpr int kDeleteByNameVersion = 5;  // version 6 adds topic ids
constexpr int kCommitByNameVersion = 9;  // from 10 on, topics are identified by id
constexpr int8_t kTopicResource = 2;
constexpr int8_t kSet = 0;  // an operation of IncrementalAlterConfigs

using wire::KafkaError;

ConnectionConfig without_creation(ConnectionConfig config) {
  config.creates_topics = false;
  return config;
}

}  // namespace

Admin::Admin(Env& env, ConnectionConfig config)
    : env_(env), config_(without_creation(std::move(config))), cluster_(env, config_) {}

template <wire::ApiRequest Request>
Task<Result<typename Request::Response>> Admin::ask(Request request) {
  const Instant deadline = env_.clock.now() + config_.request_timeout;
  constexpr int kCap =
      Request::kKey == wire::ApiKey::kDeleteTopics ? kDeleteByNameVersion : INT16_MAX;
  for (int attempt = 1;; ++attempt) {
    Result<Connection*> connection = co_await cluster_.any_connection();
    Error error(ErrorCode::kUnsupported, std::string(wire::api_of<Request>.name));
    if (!connection) {
      error = connection.error();
    } else {
      const int version = (*connection)->version_of(Request::kKey, kCap);
      if (version < 0) co_return std::unexpected(error);
      Result<typename Request::Response> response = co_await (*connection)->call(request, version);
      if (response) co_return response;
      error = response.error();
    }
    if (error.code == ErrorCode::kCancelled) co_return std::unexpected(error);
    const Instant retry_at = env_.clock.now() + cluster_.backoff(attempt);
    if (retry_at >= deadline) co_return fail(ErrorCode::kTimedOut, error.to_string());
    CO_TRY(co_await env_.timers.sleep_until(retry_at));
  }
}

Task<Result<std::vector<TopicResult>>> Admin::create_topics(std::vector<NewTopic> topics) {
  wire::CreateTopicsRequest request;
  request.timeout_ms = static_cast<int32_t>(config_.request_timeout.to_ms());
  for (const NewTopic& topic : topics) {
    auto& wanted = request.topics.emplace_back();
    wanted.name = topic.name;
    wanted.num_partitions = topic.partitions;
    wanted.replication_factor = topic.replication_factor;
    for (const std::vector<int32_t>& brokers : topic.replicas)
      wanted.assignments.push_back({static_cast<int32_t>(wanted.assignments.size()), brokers});
    if (!topic.replicas.empty()) wanted.num_partitions = wanted.replication_factor = -1;
    for (const auto& [name, value] : topic.configs) wanted.configs.push_back({name, value});
  }
  Result<wire::CreateTopicsResponse> response = co_await ask(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  std::vector<TopicResult> results;
  for (const auto& topic : response->topics)
    results.push_back({topic.name, topic.error_code, topic.error_message.value_or("")});
  co_return results;
}

Task<Result<std::vector<TopicResult>>> Admin::delete_topics(std::vector<std::string> names) {
  wire::DeleteTopicsRequest request;
  request.timeout_ms = static_cast<int32_t>(config_.request_timeout.to_ms());
  request.topic_names = std::move(names);
  Result<wire::DeleteTopicsResponse> response = co_await ask(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  std::vector<TopicResult> results;
  for (const auto& topic : response->responses)
    results.push_back(
        {topic.name.value_or(""), topic.error_code, topic.error_message.value_or("")});
  co_return results;
}

Task<Result<KafkaError>> Admin::create_partitions(std::string topic, int32_t count) {
  wire::CreatePartitionsRequest request;
  request.timeout_ms = static_cast<int32_t>(config_.request_timeout.to_ms());
  request.topics.push_back({std::move(topic), count, std::nullopt});
  const Result<wire::CreatePartitionsResponse> response = co_await ask(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  for (const auto& result : response->results)
    if (result.error_code != KafkaError::kNone) co_return result.error_code;
  co_return KafkaError::kNone;
}

Task<Result<KafkaError>> Admin::alter_topic(std::string name,
                                            std::map<std::string, std::string> configs) {
  wire::IncrementalAlterConfigsRequest request;
  auto& resource = request.resources.emplace_back();
  resource.resource_type = kTopicResource;
  resource.resource_name = std::move(name);
  for (auto& [setting, value] : configs) resource.configs.push_back({setting, kSet, value});
  const Result<wire::IncrementalAlterConfigsResponse> response = co_await ask(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  for (const auto& result : response->responses)
    if (result.error_code != KafkaError::kNone) co_return result.error_code;
  co_return KafkaError::kNone;
}

Task<Result<KafkaError>> Admin::delete_records(std::vector<TopicPartition> partitions,
                                               Offset offset) {
  std::map<int32_t, wire::DeleteRecordsRequest> by_leader;
  for (const TopicPartition& id : partitions) {
    CO_TRY_ASSIGN(const PartitionLeader leader,
                  co_await cluster_.leader_of(id.topic, id.partition));
    wire::DeleteRecordsRequest& request = by_leader[leader.broker_id];
    request.timeout_ms = static_cast<int32_t>(config_.request_timeout.to_ms());
    if (request.topics.empty() || request.topics.back().name != id.topic)
      request.topics.emplace_back().name = id.topic;
    request.topics.back().partitions.push_back({id.partition, offset});
  }
  KafkaError error = KafkaError::kNone;
  for (const auto& [leader, request] : by_leader) {
    CO_TRY_ASSIGN(Connection* const connection, co_await cluster_.connection_to(leader));
    const int version = connection->version_of(wire::ApiKey::kDeleteRecords);
    if (version < 0) co_return fail(ErrorCode::kUnsupported, "DeleteRecords");
    CO_TRY_ASSIGN(const wire::DeleteRecordsResponse response,
                  co_await connection->call(request, version));
    for (const auto& topic : response.topics) {
      for (const auto& partition : topic.partitions) {
        if (partition.error_code == KafkaError::kNone) continue;
        error = partition.error_code;
        cluster_.invalidate(topic.name);
      }
    }
  }
  co_return error;
}

Task<Result<Connection*>> Admin::coordinator_of(std::string group) {
  wire::FindCoordinatorRequest request;
  request.key = group;
  request.coordinator_keys = {group};
  CO_TRY_ASSIGN(const wire::FindCoordinatorResponse response, co_await ask(std::move(request)));
  Endpoint endpoint{response.host, static_cast<uint16_t>(response.port)};
  KafkaError error = response.error_code;
  if (!response.coordinators.empty()) {
    const auto& found = response.coordinators.front();
    endpoint = {found.host, static_cast<uint16_t>(found.port)};
    error = found.error_code;
  }
  if (error != KafkaError::kNone)
    co_return fail(ErrorCode::kNotFound, std::string(wire::to_string(error)));
  Result<Connection*> connection = co_await cluster_.open(std::move(endpoint));
  co_return connection;
}

Task<Result<KafkaError>> Admin::alter_offsets(std::string group, GroupPositions positions) {
  wire::OffsetCommitRequest request;
  request.group_id = group;
  for (const auto& [id, position] : positions) {
    if (request.topics.empty() || request.topics.back().name != id.topic)
      request.topics.emplace_back().name = id.topic;
    request.topics.back().partitions.push_back(
        {id.partition, position.offset, position.leader_epoch, ""});
  }
  CO_TRY_ASSIGN(Connection* const connection, co_await coordinator_of(std::move(group)));
  const int version = connection->version_of(wire::ApiKey::kOffsetCommit, kCommitByNameVersion);
  if (version < 0) co_return fail(ErrorCode::kUnsupported, "OffsetCommit");
  CO_TRY_ASSIGN(const wire::OffsetCommitResponse response,
                co_await connection->call(request, version));
  for (const auto& topic : response.topics)
    for (const auto& partition : topic.partitions)
      if (partition.error_code != KafkaError::kNone) co_return partition.error_code;
  co_return KafkaError::kNone;
}

Task<Result<KafkaError>> Admin::delete_group(std::string group,
                                             std::vector<TopicPartition> partitions) {
  CO_TRY_ASSIGN(Connection* const connection, co_await coordinator_of(group));
  const int version = connection->version_of(partitions.empty() ? wire::ApiKey::kDeleteGroups
                                                                : wire::ApiKey::kOffsetDelete);
  if (version < 0) co_return fail(ErrorCode::kUnsupported, "deleting groups or offsets");
  if (partitions.empty()) {
    wire::DeleteGroupsRequest request;
    request.groups_names = {group};
    CO_TRY_ASSIGN(const wire::DeleteGroupsResponse response,
                  co_await connection->call(request, version));
    co_return response.results.empty() ? KafkaError::kUnknownServerError
                                       : response.results.front().error_code;
  }
  wire::OffsetDeleteRequest request;
  request.group_id = group;
  for (const TopicPartition& id : partitions) {
    if (request.topics.empty() || request.topics.back().name != id.topic)
      request.topics.emplace_back().name = id.topic;
    request.topics.back().partitions.push_back({id.partition});
  }
  CO_TRY_ASSIGN(const wire::OffsetDeleteResponse response,
                co_await connection->call(request, version));
  for (const auto& topic : response.topics)
    for (const auto& partition : topic.partitions)
      if (partition.error_code != KafkaError::kNone) co_return partition.error_code;
  co_return response.error_code;
}

Task<Result<std::map<std::string, int32_t>>> Admin::topics() {
  wire::MetadataRequest request;  // without a list: all topics
  request.allow_auto_topic_creation = false;
  const Result<wire::MetadataResponse> response = co_await ask(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  std::map<std::string, int32_t> counts;
  for (const auto& topic : response->topics)
    if (topic.name && !topic.is_internal)
      counts[*topic.name] = static_cast<int32_t>(topic.partitions.size());
  co_return counts;
}

Task<Result<size_t>> Admin::broker_count() {
  wire::MetadataRequest request;
  request.topics.emplace();  // an empty list: no topics
  const Result<wire::MetadataResponse> response = co_await ask(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  co_return response->brokers.size();
}

Task<Result<wire::DescribeConfigsResponse>> Admin::describe_topic(std::string name) {
  wire::DescribeConfigsRequest request;
  auto& resource = request.resources.emplace_back();
  resource.resource_type = kTopicResource;
  resource.resource_name = std::move(name);
  Result<wire::DescribeConfigsResponse> response = co_await ask(std::move(request));
  co_return response;
}

}  // namespace faultline::client
