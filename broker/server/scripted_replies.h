// SPDX-License-Identifier: Apache-2.0
// What a scripted error needs to know of a request, and responses that refuse it.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "broker/server/api_registry.h"
#include "broker/server/scripted_parts.h"
#include "broker/wire/error_codes.h"

namespace faultline::server {

// Returns whether plan_refusal() knows this API. It knows those that applications use.
bool can_refuse(wire::ApiKey api);

// Includes what the request only implies: all topics, or the partitions of its fetch session.
// Returns none if the body is malformed, and one without names if can_refuse() is false.
std::vector<RequestPart> parts_of_request(BrokerContext& broker, wire::ApiKey api,
                                          const RequestInfo& info, const Slice& body);

// The response must have this field: see has_throttle_time().
void set_throttle_time(wire::ApiKey api, const RequestInfo& info, Duration time, Reply& reply);

struct WantedRefusal {
  RequestPart filter;
  wire::KafkaError error = wire::KafkaError::kNone;
  bool takes_effect = false;
};

struct RefusalPlan {
  std::optional<Slice> to_serve;       // the body of the request that is handled, if any
  std::function<void(Reply&)> finish;  // puts the error into its reply, or into an empty one
};

// The request must have a part that the error hits.
RefusalPlan plan_refusal(BrokerContext& broker, wire::ApiKey api, const RequestInfo& info,
                         const Slice& body, const WantedRefusal& wanted);

}  // namespace faultline::server
