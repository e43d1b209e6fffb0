// SPDX-License-Identifier: Apache-2.0
// DescribeCluster (60): the brokers that are up, from version 2 on also those that are down. On the
// controllers' listener it describes the controllers.
#include "broker/server/cluster_node.h"
#include "broker/server/controller_apis.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"

namespace faultline::server {
namespace {

using wire::DescribeClusterRequest;
using wire::DescribeClusterResponse;
using wire::KafkaError;

constexpr int8_t kBrokers = 1;
constexpr int8_t kControllers = 2;

// Rejects a request for the wrong type of endpoint. Version 0 always requests brokers.
DescribeClusterResponse refuse(int8_t endpoint_type) {
  DescribeClusterResponse response;
  const bool wants_controllers = endpoint_type == kControllers;
  if (wants_controllers || endpoint_type == kBrokers) {
    response.error_code = KafkaError::kMismatchedEndpointType;
    response.error_message = std::string("The request was sent to an endpoint of type ") +
                             (wants_controllers ? "BROKER" : "CONTROLLER") +
                             ", but we wanted an endpoint of type " +
                             (wants_controllers ? "CONTROLLER" : "BROKER");
  } else {
    response.error_code = KafkaError::kUnsupportedEndpointType;
    response.error_message = "Unsupported endpoint type " + std::to_string(endpoint_type);
  }
  return response;
}

DescribeClusterResponse describe_controllers(const BrokerContext& broker) {
  DescribeClusterResponse response;
  response.endpoint_type = kControllers;
  response.cluster_id = broker.cluster_id;
  response.controller_id = broker.cluster.metadata.leader();
  for (const auto& [id, voter] : broker.cluster.metadata.voters()) {
    DescribeClusterResponse::Broker& entry = response.brokers.emplace_back();
    entry.broker_id = id;
    entry.host = voter.endpoint.host;
    entry.port = voter.endpoint.port;
  }
  return response;
}

}  // namespace

Task<DescribeClusterResponse> handle_describe_cluster(BrokerContext& broker, RequestInfo info,
                                                      DescribeClusterRequest request) {
  const bool asks_controllers = info.listener == kControllerListener;
  if (request.endpoint_type != (asks_controllers ? kControllers : kBrokers))
    co_return refuse(request.endpoint_type);
  if (asks_controllers) co_return describe_controllers(broker);
  DescribeClusterResponse response;
  response.cluster_id = broker.cluster_id;
  response.controller_id = -1;
  for (const auto& [id, image] : broker.metadata.image().brokers) {
    const bool is_wanted = !image.is_fenced || request.include_fenced_brokers;
    const auto* endpoint = endpoint_of(image, info.listener);
    if (!is_wanted || endpoint == nullptr) continue;
    DescribeClusterResponse::Broker& entry = response.brokers.emplace_back();
    entry.broker_id = id;
    entry.host = endpoint->host;
    entry.port = endpoint->port;
    entry.rack = image.rack;
    entry.is_fenced = image.is_fenced;
    if (!image.is_fenced && (response.controller_id < 0 || id == broker.config.node_id))
      response.controller_id = id;
  }
  if (request.include_cluster_authorized_operations)
    response.cluster_authorized_operations = kClusterOperations;
  co_return response;
}

}  // namespace faultline::server
