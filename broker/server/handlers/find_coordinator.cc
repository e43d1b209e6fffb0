// SPDX-License-Identifier: Apache-2.0
// FindCoordinator (10): which broker coordinates a group or a transactional id. A lone broker
// coordinates all of them, once the internal topic that stores them exists. The first request
// triggers its creation, and the client retries.
#include <algorithm>

#include "broker/metadata/topic_name.h"
#include "broker/server/cluster_node.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/partition_host.h"

namespace faultline::server {
namespace {

using wire::FindCoordinatorResponse;
using wire::KafkaError;
constexpr const char* kMalformed =
    "This most likely occurs because of a request being malformed by the client library or the "
    "message was sent to an incompatible broker. See the broker logs for more details.";
constexpr int8_t kGroupKey = 0;
constexpr int8_t kTransactionKey = 1;
constexpr int8_t kShareKey = 2;  // "group:topic id:partition"

// An internal topic, and the partition in it that stores a key.
struct Keeper {
  std::string topic;
  int32_t partition = 0;
};

Keeper keeper_of(const BrokerContext& broker, const std::string& key, int8_t key_type) {
  if (key_type == kShareKey)
    return {std::string(metadata::kShareStateTopicName),
            broker.share_coordinator.partition_of(key)};
  if (key_type == kTransactionKey)
    return {std::string(metadata::kTransactionsTopicName), broker.transactions.partition_of(key)};
  return {std::string(metadata::kOffsetsTopicName), broker.groups.config().partition_of(key)};
}

FindCoordinatorResponse::Coordinator find(BrokerContext& broker, std::string_view listener,
                                          const std::string& key, int8_t key_type) {
  FindCoordinatorResponse::Coordinator found;
  found.key = key;
  found.node_id = -1;
  found.port = -1;
  const bool is_malformed = key_type == kShareKey && std::ranges::count(key, ':') < 2;
  if (key_type < kGroupKey || key_type > kShareKey || is_malformed) {
    found.error_code = KafkaError::kInvalidRequest;
    found.error_message = kMalformed;
    return found;
  }
  const Keeper keeper = keeper_of(broker, key, key_type);
  // This also applies while the topic exists but this broker does not know its number of
  // partitions.
  if (broker.host.find_topic(keeper.topic) == nullptr) {
    broker.cluster.topic_maker.make(broker, "FindCoordinator", {keeper.topic});
    found.error_code = KafkaError::kCoordinatorNotAvailable;
    return found;
  }
  const metadata::MetadataImage& image = broker.metadata.image();
  const metadata::PartitionImage* place = image.find_partition(keeper.topic, keeper.partition);
  const auto leader = place == nullptr ? image.brokers.end() : image.brokers.find(place->leader);
  const auto* endpoint =
      leader == image.brokers.end() ? nullptr : endpoint_of(leader->second, listener);
  if (endpoint == nullptr) {
    found.error_code = KafkaError::kCoordinatorNotAvailable;
    return found;
  }
  found.error_message = "";
  found.node_id = leader->first;
  found.host = endpoint->host;
  found.port = endpoint->port;
  return found;
}

}  // namespace

Task<FindCoordinatorResponse> handle_find_coordinator(BrokerContext& broker, RequestInfo info,
                                                      wire::FindCoordinatorRequest request) {
  FindCoordinatorResponse response;
  if (info.version < 4) request.coordinator_keys = {request.key};
  for (const std::string& key : request.coordinator_keys)
    response.coordinators.push_back(find(broker, info.listener, key, request.key_type));
  if (info.version >= 4) co_return response;
  const FindCoordinatorResponse::Coordinator& only = response.coordinators.front();
  response.error_code = only.error_code;
  const bool is_found = only.error_code == KafkaError::kNone;
  response.error_message = is_found ? "NONE" : only.error_message;  // as in Kafka
  response.node_id = only.node_id;
  response.host = only.host;
  response.port = only.port;
  co_return response;
}

}  // namespace faultline::server
