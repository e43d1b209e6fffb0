// SPDX-License-Identifier: Apache-2.0
// The parts of a request, and which of them a scripted error hits. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "broker/wire/api.h"
#include "broker/wire/error_codes.h"

namespace faultline::server {

// An entry of the innermost list of a message, with the names of the entries around it. A message
// without entries is one part. As a filter, empty strings and -1 stand for all.
struct RequestPart {
  std::string topic;
  int32_t partition = -1;
  std::string group;
  std::string transactional_id;
  bool is_entry = false;

  bool operator==(const RequestPart&) const = default;
};

// Where Kafka puts an error in a response.
enum class ErrorPlace : uint8_t {
  kNowhere,   // this version has no field for it
  kResponse,  // the request fails as a whole
  kEntry,     // each group, member, key or resource
  kTopic,
  kPartition,
};

ErrorPlace place_of_error(wire::ApiKey api, int version, wire::KafkaError error);

// Returns whether the filter names the part, and the part can get an error in this place.
bool hits_part(const RequestPart& filter, ErrorPlace place, const RequestPart& part);

// Returns the name of a field of the filter that no request of the API can match, or "".
std::string_view unusable_filter(wire::ApiKey api, const RequestPart& filter);

// Returns whether the response has throttle_time_ms.
bool has_throttle_time(wire::ApiKey api, int version);

}  // namespace faultline::server
