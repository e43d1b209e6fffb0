// SPDX-License-Identifier: Apache-2.0
// The certificate and the login of a test cluster. They are new for each cluster, and in no file,
// so clients can also get them from a cluster in a container.
#pragma once

#include <string>
#include <vector>

#include "broker/env/env.h"

namespace faultline {

struct TestSecurity {
  std::string authority;  // the certificate that clients trust, in PEM; empty without TLS
  std::string user;       // has all permissions; empty without SASL
  std::string password;
  std::vector<std::string> settings;  // NAME=VALUE, for each broker
};

// `protocol` is a value of security.protocol. Clients reach the brokers at `host`. The result
// includes the test's own `settings`, which take precedence.
TestSecurity make_test_security(Env& env, const std::string& protocol, const std::string& host,
                                const std::vector<std::string>& settings);

}  // namespace faultline
