// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/program_needs.h"

#include <fmt/format.h>

#include "broker/history/results.h"

namespace faultline::scenarios {

void ProgramNeeds::note_address(const std::string& host, uint16_t port, std::string_view outcome) {
  if (reported_.insert(fmt::format("{}:{} {}", host, port, outcome)).second)
    emit(probe_, 0, history::AddressUsed{host, port, std::string(outcome)});
}

void ProgramNeeds::reject(std::string_view api, const std::string& text) {
  if (reported_.emplace(api).second)
    emit(probe_, 0, history::RequestUnsupported{std::string(api), text});
}

void ProgramNeeds::sent_to_broker(const guest::Connection& connection, const std::string& broker,
                                  std::string_view bytes) {
  constexpr std::string_view kHandshakeOfTls = "\x16\x03";
  if (is_plaintext_ && begun_.insert(connection.number).second &&
      bytes.starts_with(kHandshakeOfTls))
    reject("TLS", fmt::format("it speaks TLS to {}:{}, but the simulated brokers do not (set "
                              "security.protocol=PLAINTEXT for this test)",
                              connection.meant_host.empty() ? broker : connection.meant_host,
                              connection.peer_port));
}

void ProgramNeeds::on_request(const Exchange& exchange, const Slice&) {
  if (is_plaintext_ && exchange.api == wire::ApiKey::kSaslHandshake)
    reject("SaslHandshake",
           "it authenticates with SASL, but the simulated brokers have no users (set "
           "security.protocol=PLAINTEXT for this test)");
}

// A client may try a version of ApiVersions that is too new; it then gets the supported ones.
void ProgramNeeds::on_unknown_version(const wire::ApiInfo& api, int version) {
  if (has_own_brokers_ && api.key != wire::ApiKey::kApiVersions)
    reject(api.name,
           fmt::format("Kafka 4 rejects version {} of {} (it accepts {} to {}; upgrade the client "
                       "library, or set the version of Kafka in its configuration to 2.1 or later)",
                       version, api.name, api.min, api.max));
}

}  // namespace faultline::scenarios
