// SPDX-License-Identifier: Apache-2.0
// What the operations of a scenario make of its topics, and how that differs from the report of a
// broker.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "broker/wire/messages/metadata.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// How the cluster has answered an operation.
enum class Confirmation : uint8_t {
  kAtOnce,
  kLate,  // an earlier attempt may still be on its way, and overtake the next operation
  kNever,
};

struct ExpectedTopic {
  // A client may have created a deleted topic again, but only with the defaults.
  bool is_deleted = false;
  int64_t partitions = 0;
  ConfigValues config;
  std::map<int32_t, std::vector<int32_t>> replicas;  // of reassigned partitions
};

// `confirmations`: one for each operation that has begun. Leaves out internal topics, and those
// whose state is in doubt.
std::map<std::string, ExpectedTopic> expected_topics(
    const Scenario& scenario, const std::vector<Confirmation>& confirmations);

struct Difference {
  std::string expected;  // "4 partitions"
  std::string reported;
};

// Returns the first difference. `config`: the settings of the topic itself, without defaults.
std::optional<Difference> difference_of(const ExpectedTopic& expected,
                                        const wire::MetadataResponse::Topic& reported,
                                        const ConfigValues& config);

}  // namespace faultline::scenarios
