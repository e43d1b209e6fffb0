// SPDX-License-Identifier: Apache-2.0
// The errors that Kafka can send to a correct client at any time, because a leader or coordinator
// is moving or is slow. Errors that need a state, such as UNKNOWN_MEMBER_ID or FENCED_LEADER_EPOCH,
// are not among them: faults cause these.
#pragma once

#include <span>

#include "broker/base/byte_chain.h"
#include "broker/wire/api.h"
#include "broker/wire/error_codes.h"

namespace faultline::server {

struct RealisticError {
  wire::ApiKey api;
  wire::KafkaError error;
  bool takes_effect = false;
};
std::span<const RealisticError> realistic_errors();

// Returns whether Kafka can answer this very request with the error. For example, only a request
// with acks=all can get NOT_ENOUGH_REPLICAS.
bool can_answer(const RealisticError& error, int version, const Slice& request);

}  // namespace faultline::server
