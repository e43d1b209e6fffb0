// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/test_security.h"

#include <fmt/format.h>

#include "broker/runtime/real_env.h"
#include "broker/tls/issuer.h"

namespace faultline {

TestSecurity make_test_security(Env& env, const std::string& protocol, const std::string& host,
                                const std::vector<std::string>& settings) {
  TestSecurity made;
  if (protocol.ends_with("SSL")) {
    constexpr int64_t kDayNs = 86'400'000'000'000;  // the clock of a container may be ahead
    const tls::Validity validity{WallTime{env.clock.wall_now().ns - kDayNs},
                                 seconds(int64_t{365} * 86'400)};
    tls::Issuer issuer("Faultline test authority", validity);
    const tls::Identity broker =
        issuer.issue("localhost", {"localhost", "127.0.0.1", host}, validity);
    made.authority = issuer.certificate();
    made.settings = {"ssl.keystore.type=PEM", "ssl.keystore.key=" + broker.key,
                     "ssl.keystore.certificate.chain=" + broker.chain};
  }
  if (protocol.starts_with("SASL_")) {
    made.user = "alice";
    made.password = fmt::format("{:016x}", SystemRandom().next(0));
    made.settings.insert(
        made.settings.end(),
        {"sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512",
         fmt::format("sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule "
                     "required user_{}=\"{}\";",
                     made.user, made.password),
         "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
         "super.users=User:" + made.user});
  }
  made.settings.insert(made.settings.end(), settings.begin(), settings.end());
  // Nodes reach each other without a login, on listeners of their own.
  for (std::string& each : made.settings)
    if (!made.user.empty() && each.starts_with("super.users=")) each += ";User:ANONYMOUS";
  return made;
}

}  // namespace faultline
