// SPDX-License-Identifier: Apache-2.0
// RunTls: the certificates of a run, issued by its own authority. Their contents and expiry depend
// only on the seed and on virtual time.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "broker/env/env.h"
#include "broker/rpc/security.h"
#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

class RunTls {
 public:
  // Returns whether this build supports TLS. The WebAssembly build does not.
  static bool is_there();
  // All arguments must outlive this object.
  RunTls(const Scenario& scenario, uint64_t seed, const RunSignals& signals);
  ~RunTls();

  // Returns TLS for the outgoing connections of a process, or null if this build has no TLS.
  rpc::Security::Encrypt client(Env& env) const;
  // Returns a network for a broker's process that uses TLS for listeners on the addresses `at`, or
  // null if this build has no TLS. The network lives as long as this object.
  Network* broker(Env& env, const std::string& name, const std::vector<Endpoint>& at);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace faultline::scenarios
