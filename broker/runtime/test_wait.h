// SPDX-License-Identifier: Apache-2.0
// Waits until a topic has enough records, or a consumer group has read all of them. It sees what a
// read_committed consumer sees, and creates no topic and no group.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "broker/env/env.h"
#include "broker/env/task.h"
#include "broker/rpc/security.h"

namespace faultline {

struct WaitGoal {
  std::string topic;
  std::string group;  // empty: wait for `records`
  int64_t records = 0;
  Duration timeout = seconds(30);
};

// Parses {"topic": "orders", "records": 3} or {"topic": "orders", "group": "billing"}; either may
// have "timeout_ms". Fails with kInvalidArgument and a sentence for the user.
Result<WaitGoal> parse_wait_goal(std::string_view text);

// `brokers` are those with the node ids 1, 2 and so on, or a single one with any id. They may fail
// meanwhile. Fails with kTimedOut and a sentence that says what is missing.
Task<Result<void>> wait_for_goal(Env* env, std::vector<Endpoint> brokers, rpc::Security security,
                                 WaitGoal goal);

}  // namespace faultline
