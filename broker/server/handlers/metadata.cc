// SPDX-License-Identifier: Apache-2.0
// Metadata (3): the brokers, and topics by name or id, which are created on demand if that is
// allowed. Null topics mean all and an empty list none, except in version 0, where an empty list
// means all. A topic that is being created on demand is reported as unknown, as in Kafka, and the
// client retries.
#include <algorithm>

#include "broker/metadata/topic_name.h"
#include "broker/server/cluster_node.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"

namespace faultline::server {
namespace {

using wire::KafkaError;
using wire::MetadataRequest;
using wire::MetadataResponse;

// What the answer for a topic depends on.
struct TopicQuestion {
  const metadata::MetadataImage& image;
  const RequestInfo& info;
  bool with_operations;
};

// Returns whether the leader has no address on the listener that the client uses.
bool is_out_of_reach(const TopicQuestion& question, int32_t leader) {
  const auto found = question.image.brokers.find(leader);
  return found != question.image.brokers.end() &&
         endpoint_of(found->second, question.info.listener) == nullptr;
}

MetadataResponse::Topic describe(const TopicQuestion& question, const metadata::TopicImage& topic) {
  MetadataResponse::Topic answer;
  answer.name = topic.name;
  answer.topic_id = topic.id;
  answer.is_internal = metadata::is_internal_topic(topic.name);
  if (question.with_operations) answer.topic_authorized_operations = kTopicOperations;
  for (const auto& [index, partition] : topic.partitions) {
    MetadataResponse::Topic::Partition& entry = answer.partitions.emplace_back();
    entry.error_code = partition.leader < 0 ? KafkaError::kLeaderNotAvailable : KafkaError::kNone;
    entry.partition_index = index;
    entry.leader_id = partition.leader;
    entry.leader_epoch = partition.leader_epoch;
    entry.replica_nodes = partition.replicas;
    entry.isr_nodes = partition.isr;
    entry.offline_replicas = offline_replicas(question.image, partition, question.info.listener);
    if (!is_out_of_reach(question, partition.leader)) continue;
    entry.leader_id = -1;
    entry.error_code =
        question.info.version < 6 ? KafkaError::kLeaderNotAvailable : KafkaError::kListenerNotFound;
  }
  return answer;
}

MetadataResponse::Topic unknown(const MetadataRequest::Topic& topic, KafkaError error) {
  MetadataResponse::Topic answer;
  answer.error_code = error;
  answer.name = topic.name;
  answer.topic_id = topic.topic_id;
  answer.is_internal = metadata::is_internal_topic(topic.name.value_or(""));
  return answer;
}

MetadataResponse::Topic answer_topic(const TopicQuestion& question,
                                     const MetadataRequest::Topic& topic) {
  const metadata::MetadataImage& image = question.image;
  if (!topic.topic_id.is_zero()) {
    const metadata::TopicImage* by_id = image.find_topic(topic.topic_id);
    if (by_id == nullptr) return unknown({topic.topic_id, {}}, KafkaError::kUnknownTopicId);
    return describe(question, *by_id);
  }
  if (!topic.name) return unknown(topic, KafkaError::kInvalidRequest);
  const metadata::TopicImage* found = image.find_topic(*topic.name);
  if (found != nullptr) return describe(question, *found);
  const bool is_legal = metadata::topic_name_problem(*topic.name).empty();
  MetadataResponse::Topic answer = unknown(
      topic, is_legal ? KafkaError::kUnknownTopicOrPartition : KafkaError::kInvalidTopicException);
  if (question.with_operations) answer.topic_authorized_operations = kTopicOperations;
  return answer;
}

// Returns whether this broker must lead a part of the topic but is not ready yet. A client that
// learns of the topic writes immediately.
bool is_about_to_lead(const BrokerContext& broker, const std::string& name) {
  const metadata::TopicImage* topic = broker.metadata.image().find_topic(name);
  if (topic == nullptr) return false;
  return std::ranges::any_of(topic->partitions, [&](const auto& each) {
    const auto& [index, partition] = each;
    if (partition.leader != broker.config.node_id) return false;
    const Partition* const hosted = broker.replicas.find(name, index);
    return hosted == nullptr || !hosted->leads;
  });
}

// Returns the names of unknown topics that could be created.
std::vector<std::string> missing_topics(const MetadataResponse& response) {
  std::vector<std::string> names;
  for (const MetadataResponse::Topic& topic : response.topics)
    if (topic.error_code == KafkaError::kUnknownTopicOrPartition) names.push_back(*topic.name);
  return names;
}

void describe_cluster(BrokerContext& broker, const RequestInfo& info,
                      const MetadataRequest& request, MetadataResponse& response) {
  for (const auto& [id, image] : broker.metadata.image().brokers) {
    const auto* endpoint = endpoint_of(image, info.listener);
    if (image.is_fenced || endpoint == nullptr) continue;
    MetadataResponse::Broker& entry = response.brokers.emplace_back();
    entry.node_id = id;
    entry.host = endpoint->host;
    entry.port = endpoint->port;
    entry.rack = image.rack;
  }
  response.cluster_id = broker.cluster_id;
  // As in Kafka, it is one of the listed brokers, also if this one is fenced.
  response.controller_id = -1;
  for (const MetadataResponse::Broker& each : response.brokers)
    if (response.controller_id < 0 || each.node_id == broker.config.node_id)
      response.controller_id = each.node_id;
  if (request.include_cluster_authorized_operations)
    response.cluster_authorized_operations = kClusterOperations;
}

// Versions 10 and 11 have ids in their requests, but no broker accepts them: the whole request is
// invalid.
bool has_illegal_ids(const MetadataRequest& request, int version) {
  if (version >= 12 || !request.topics) return false;
  for (const MetadataRequest::Topic& topic : *request.topics)
    if (!topic.topic_id.is_zero() || !topic.name) return true;
  return false;
}

MetadataResponse refuse_all(const MetadataRequest& request) {
  MetadataResponse response;
  if (!request.topics) return response;
  for (const MetadataRequest::Topic& topic : *request.topics)
    response.topics.push_back(unknown(topic, KafkaError::kInvalidRequest));
  return response;
}

}  // namespace

Task<MetadataResponse> handle_metadata(BrokerContext& broker, RequestInfo info,
                                       MetadataRequest request) {
  if (has_illegal_ids(request, info.version)) co_return refuse_all(request);
  MetadataResponse response;
  const bool wants_all = !request.topics || (info.version == 0 && request.topics->empty());
  const metadata::MetadataImage& image = broker.metadata.image();
  const TopicQuestion question{image, info, request.include_topic_authorized_operations};
  if (wants_all) {
    for (const auto& [name, topic] : image.topics)
      response.topics.push_back(describe(question, topic));
    describe_cluster(broker, info, request, response);
    co_return response;
  }
  const bool is_early = std::ranges::any_of(*request.topics, [&](const auto& topic) {
    return topic.name && is_about_to_lead(broker, *topic.name);
  });
  if (is_early) co_await await_logs(broker);
  for (const MetadataRequest::Topic& topic : *request.topics)
    response.topics.push_back(answer_topic(question, topic));
  describe_cluster(broker, info, request, response);
  const bool may_create = request.allow_auto_topic_creation && broker.settings.auto_create_topics;
  if (may_create) broker.cluster.topic_maker.make(broker, "Metadata", missing_topics(response));
  co_return response;
}

}  // namespace faultline::server
