// SPDX-License-Identifier: Apache-2.0
// The passwords of a scenario's users.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/harness/schema/security.h"

namespace faultline::scenarios {

inline constexpr std::string_view kUserMechanism = "SCRAM-SHA-256";

inline std::string password_of(const User& user, bool is_new) {
  return (is_new ? "new secret of " : "secret of ") + user.name;
}

}  // namespace faultline::scenarios
