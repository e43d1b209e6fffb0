// SPDX-License-Identifier: Apache-2.0
// Admin: one-shot requests about topics, configs and group offsets. A request that any broker can
// answer is retried after network errors; no attempt starts later than request.timeout.ms after the
// call.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "broker/client/cluster.h"
#include "broker/client/membership.h"
#include "broker/wire/error_codes.h"
#include "broker/wire/messages/describe_configs.h"

namespace faultline::client {

struct NewTopic {
  std::string name;
  int32_t partitions = -1;          // -1: the broker's default
  int16_t replication_factor = -1;  // -1: the broker's default
  // The brokers of each partition, the preferred leader first. If empty, the controller chooses.
  std::vector<std::vector<int32_t>> replicas;
  std::map<std::string, std::string> configs;
};

// The broker's result for one topic; kNone means success.
struct TopicResult {
  std::string name;
  wire::KafkaError error = wire::KafkaError::kNone;
  std::string message;
};

class Admin {
 public:
  // Its metadata requests never create topics, whatever `config` says.
  Admin(Env& env, ConnectionConfig config);

  // Fail with a network error or kTimedOut. An error that concerns one topic is in its result.
  Task<Result<std::vector<TopicResult>>> create_topics(std::vector<NewTopic> topics);
  Task<Result<std::vector<TopicResult>>> delete_topics(std::vector<std::string> names);
  // The next five functions return the first error of any topic or partition; kNone means success.
  // Grows the topic to a total of `count` partitions.
  Task<Result<wire::KafkaError>> create_partitions(std::string topic, int32_t count);
  // Sets these configs and leaves the topic's other configs unchanged (KIP-339).
  Task<Result<wire::KafkaError>> alter_topic(std::string name,
                                             std::map<std::string, std::string> configs);
  // Deletes all records before `offset`, or all committed records if it is -1.
  Task<Result<wire::KafkaError>> delete_records(std::vector<TopicPartition> partitions,
                                                Offset offset);
  // Sets the committed offsets of a group. Rejected while the group has active members.
  Task<Result<wire::KafkaError>> alter_offsets(std::string group, GroupPositions positions);
  // Deletes the group, which must have no members. If partitions are given, deletes only their
  // offsets, which requires that no member has subscribed to them.
  Task<Result<wire::KafkaError>> delete_group(std::string group,
                                              std::vector<TopicPartition> partitions);

  // Returns the number of partitions of each topic, without internal topics.
  Task<Result<std::map<std::string, int32_t>>> topics();
  // Returns the number of live brokers.
  Task<Result<size_t>> broker_count();
  // Returns all configs of one topic as the broker reports them.
  Task<Result<wire::DescribeConfigsResponse>> describe_topic(std::string name);

 private:
  template <wire::ApiRequest Request>
  Task<Result<typename Request::Response>> ask(Request request);
  Task<Result<Connection*>> coordinator_of(std::string group);

  Env& env_;
  const ConnectionConfig config_;
  Cluster cluster_;
};

}  // namespace faultline::client
