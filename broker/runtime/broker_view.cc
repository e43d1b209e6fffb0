// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/broker_view.h"

#include "broker/env/deadline.h"
#include "broker/rpc/connection.h"
#include "broker/wire/messages/metadata.h"

namespace faultline {
namespace {

constexpr Duration kPatience = seconds(5);

Task<Result<wire::MetadataResponse>> read_metadata(Env* env, Endpoint broker,
                                                   wire::MetadataRequest request) {
  const rpc::ConnectionOptions options{.client_id = kTestClientId};
  rpc::Connection connection(*env, options, std::move(broker));
  CO_TRY(co_await connection.open());
  const int version = connection.version_of(wire::MetadataRequest::kKey);
  Result<wire::MetadataResponse> response = co_await connection.call(request, version);
  co_return response;
}

Task<Result<wire::MetadataResponse>> metadata_in_time(Env* env, Endpoint broker,
                                                      wire::MetadataRequest request) {
  request.allow_auto_topic_creation = false;
  const Instant deadline = env->clock.now() + kPatience;
  Task<Result<wire::MetadataResponse>> reading =
      read_metadata(env, std::move(broker), std::move(request));
  Result<wire::MetadataResponse> response =
      co_await with_deadline(env->executor, env->timers, deadline, std::move(reading));
  co_return response;
}

}  // namespace

Task<Result<size_t>> count_brokers(Env* env, Endpoint broker) {
  wire::MetadataRequest request;
  request.topics.emplace();
  CO_TRY_ASSIGN(const wire::MetadataResponse response,
                co_await metadata_in_time(env, std::move(broker), std::move(request)));
  co_return response.brokers.size();
}

Task<Result<int32_t>> find_leader(Env* env, Endpoint broker, std::string topic, int32_t partition) {
  wire::MetadataRequest request;
  request.topics.emplace().emplace_back().name = topic;
  CO_TRY_ASSIGN(const wire::MetadataResponse response,
                co_await metadata_in_time(env, std::move(broker), std::move(request)));
  for (const auto& each : response.topics)
    for (const auto& found : each.partitions)
      if (found.partition_index == partition) co_return found.leader_id;
  co_return fail(ErrorCode::kNotFound, "there is no " + topic + "-" + std::to_string(partition));
}

}  // namespace faultline
