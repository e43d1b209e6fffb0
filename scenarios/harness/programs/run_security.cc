// SPDX-License-Identifier: Apache-2.0
// Chooses the credentials of each process, and configures the login and access control of brokers.
#include "scenarios/harness/programs/run_security.h"

#include <algorithm>

#include "scenarios/harness/programs/users.h"

namespace faultline::scenarios {
namespace {

const sasl::Credentials kMaster{"PLAIN", "faultline", "secret of faultline"};

access::Policy policy_of(const Security& security) {
  access::Policy policy;
  policy.super_users.insert("User:" + kMaster.user);
  for (const User& user : security.users)
    if (user.may.empty()) policy.super_users.insert("User:" + user.name);
  return policy;
}

}  // namespace

RunSecurity::RunSecurity(const Scenario& scenario, uint64_t seed, const RunSignals& signals)
    : scenario_(scenario),
      signals_(signals),
      tls_(scenario.security.has_tls() ? std::make_unique<RunTls>(scenario, seed, signals)
                                       : nullptr) {}

rpc::Security RunSecurity::client(Env& env, const std::string& name) const {
  rpc::Security security;
  security.is_encrypted = tls_ != nullptr;
  if (tls_) security.encrypt = tls_->client(env);
  if (!scenario_.security.has_logins()) return security;
  const auto user = std::ranges::find(scenario_.security.users, name, &User::name);
  if (user == scenario_.security.users.end()) {
    security.login = rpc::login_as(kMaster);
    return security;
  }
  security.login = [&env, &signals = signals_, user = &*user] {
    const bool has_new =
        user->new_password &&
        env.clock.now() >= signals.begin + *user->new_password + user->clients_follow;
    return sasl::Credentials{std::string(kUserMechanism), user->name, password_of(*user, has_new)};
  };
  return security;
}

Network* RunSecurity::broker(Env& env, server::BrokerConfig& config) const {
  const Security& security = scenario_.security;
  std::vector<Endpoint> listens;
  for (server::ClientListener& listener : config.listeners) {
    listener.security_protocol = static_cast<int16_t>(security.protocol);
    listens.push_back(listener.listen);
  }
  if (config.controller_listen.port != 0) listens.push_back(config.controller_listen);
  if (security.has_logins()) {
    server::LoginConfig login;
    login.mechanisms = {kMaster.mechanism, std::string(kUserMechanism)};
    login.passwords = {{kMaster.user, kMaster.password}};
    for (server::ClientListener& listener : config.listeners) listener.login = login;
    config.nodes.login = login;
    config.access = policy_of(security);
  }
  if (!config.is_alone()) config.nodes.to_brokers = config.nodes.to_controllers = client(env, "");
  if (listens.empty() || !tls_) return nullptr;
  return tls_->broker(env, listens.front().host, listens);
}

}  // namespace faultline::scenarios
