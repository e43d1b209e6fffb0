// SPDX-License-Identifier: Apache-2.0
// Checks that users, permissions and certificates fit together.
#include <algorithm>

#include <fmt/format.h>

#include "scenarios/harness/schema/resolve.h"
#include "scenarios/harness/schema/rights.h"

namespace faultline::scenarios {

void resolve_security(const Scenario& scenario, const Places& places, Report& report) {
  const Security& security = scenario.security;
  const auto error = [&](const std::string& path, std::string message, std::string hint = {}) {
    report.error(places.find(path), path, std::move(message), std::move(hint));
  };
  if (!security.users.empty() && !security.has_logins())
    error("security.users", "users need a protocol with authentication",
          "set \"protocol\": \"SASL_SSL\"");
  if ((security.valid || security.renewed) && !security.has_tls())
    error("security.certificates", "certificates need a protocol with TLS",
          "set \"protocol\": \"SASL_SSL\"");
  for (const User& user : security.users)
    for (const std::string& right : user.may)
      if (!parse_right(right))
        error(fmt::format("security.users.{}.may", user.name),
              fmt::format("\"{}\" is not a permission", right),
              "use an operation, a type of resource and its name, such as \"write topic orders\"");
  for (size_t i = 0; i < scenario.clients.size(); ++i) {
    const Client& client = scenario.clients[i];
    const std::string path = fmt::format("clients[{}]", i);
    const bool is_known = std::ranges::count(security.users, client.user, &User::name) > 0;
    if (!client.user.empty() && !is_known)
      error(path + ".user", fmt::format("user \"{}\" does not exist", client.user));
    if (client.type == ClientType::kApplication && security.protocol != Protocol::kPlaintext)
      error(path + ".type", "applications only support \"protocol\": \"PLAINTEXT\"");
    if (client.library != ClientLibrary::kBuiltIn && security.protocol != Protocol::kPlaintext)
      error(path + ".library", "drivers only support \"protocol\": \"PLAINTEXT\"");
  }
}

}  // namespace faultline::scenarios
