// SPDX-License-Identifier: Apache-2.0
// Roles that a fault can target instead of a node. The fault hits the node that has the role when
// it starts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

struct Role {
  enum class Kind : uint8_t { kController, kLeader, kCoordinator };

  Kind kind = Kind::kController;
  AssignedPartition partition;  // for kLeader
  std::string client;           // for kCoordinator: the group or transactional.id that it serves
  // 0: that node itself. 1 and -1: the running replica or voter after and before it, in the order
  // of the nodes.
  int follower = 0;
};

// Parses "controller", "leader of orders-0" or "coordinator of billing". The followers of these are
// "follower of controller", "follower of orders-0" and "last follower of coordinator of billing".
std::optional<Role> parse_role(std::string_view text);

}  // namespace faultline::scenarios
