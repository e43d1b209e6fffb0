// SPDX-License-Identifier: Apache-2.0
// RunSecurity: authentication and encryption between the processes of a run. Brokers and internal
// tools log in as a superuser; clients log in as their configured users.
#pragma once

#include <memory>
#include <string>

#include "broker/server/broker_config.h"
#include "scenarios/harness/programs/run_tls.h"

namespace faultline::scenarios {

class RunSecurity {
 public:
  // All arguments must outlive this object.
  RunSecurity(const Scenario& scenario, uint64_t seed, const RunSignals& signals);

  // An empty name means the superuser.
  rpc::Security client(Env& env, const std::string& user) const;
  // Adds the security settings to the broker's configuration. Returns the network that the broker
  // must use, or null for its usual one.
  Network* broker(Env& env, server::BrokerConfig& config) const;

 private:
  const Scenario& scenario_;
  const RunSignals& signals_;
  const std::unique_ptr<RunTls> tls_;  // null: no encryption
};

// Creates the users and their permissions.
Task<Result<void>> make_users(Env* env, const Scenario* scenario, client::ConnectionConfig config);
// Creates the program that changes passwords, revokes permissions and reports when certificates
// expire, as the scenario describes.
std::unique_ptr<sim::Program> make_users_program(Env& env, const Scenario& scenario,
                                                 client::ConnectionConfig config,
                                                 const RunSignals& signals);
bool has_security_changes(const Scenario& scenario);

}  // namespace faultline::scenarios
