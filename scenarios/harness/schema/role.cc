// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/role.h"

#include "scenarios/harness/schema/values.h"

namespace faultline::scenarios {

static std::optional<Role> parse_holder(std::string_view text) {
  constexpr std::string_view kLeader = "leader of ";
  constexpr std::string_view kCoordinator = "coordinator of ";
  if (text == "controller") return Role{};
  if (text.starts_with(kCoordinator) && text.size() > kCoordinator.size())
    return Role{.kind = Role::Kind::kCoordinator,
                .partition = {},
                .client = std::string(text.substr(kCoordinator.size()))};
  if (!text.starts_with(kLeader)) return std::nullopt;
  const auto partition = parse_partition(text.substr(kLeader.size()));
  if (!partition) return std::nullopt;
  return Role{.kind = Role::Kind::kLeader, .partition = *partition, .client = {}};
}

std::optional<Role> parse_role(std::string_view text) {
  constexpr std::pair<std::string_view, int> kFollowers[] = {{"follower of ", 1},
                                                             {"last follower of ", -1}};
  for (const auto& [words, step] : kFollowers) {
    if (!text.starts_with(words)) continue;
    const std::string rest(text.substr(words.size()));
    std::optional<Role> role = parse_holder(rest);
    if (!role) role = parse_holder("leader of " + rest);
    if (role) role->follower = step;
    return role;
  }
  return parse_holder(text);
}

}  // namespace faultline::scenarios
