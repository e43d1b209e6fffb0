// SPDX-License-Identifier: Apache-2.0
// What a running broker returns to clients about its cluster.
#pragma once

#include <string>

#include "broker/env/env.h"
#include "broker/env/task.h"

namespace faultline {

// Errors on demand leave requests of nodes alone, and so also those with this client id.
inline constexpr char kTestClientId[] = "broker-0";

// Returns how many brokers of its cluster this one knows. Fails with network errors.
Task<Result<size_t>> count_brokers(Env* env, Endpoint broker);

// Returns the node id of the leader of a partition, or -1 if it has none. Fails with kNotFound if
// the partition does not exist, and with network errors.
Task<Result<int32_t>> find_leader(Env* env, Endpoint broker, std::string topic, int32_t partition);

}  // namespace faultline
