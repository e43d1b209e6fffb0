// SPDX-License-Identifier: Apache-2.0
// ProgramNeeds: reports the addresses that a program uses, and what it sends that the brokers never
// accept: TLS or SASL on a listener without them, and versions of requests that Kafka 4 has
// removed.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "broker/env/probe.h"
#include "scenarios/harness/guest/wire_tap.h"
#include "sim/guest/calls/options.h"

namespace faultline::scenarios {

class ProgramNeeds final : public WireListener {
 public:
  // Other brokers than ours may accept older versions.
  ProgramNeeds(Probe& probe, bool is_plaintext, bool has_own_brokers)
      : probe_(probe), is_plaintext_(is_plaintext), has_own_brokers_(has_own_brokers) {}

  // `outcome`: see history::AddressUsed.
  void note_address(const std::string& host, uint16_t port, std::string_view outcome);
  void sent_to_broker(const guest::Connection& connection, const std::string& broker,
                      std::string_view bytes);

  void on_request(const Exchange& exchange, const Slice&) override;
  void on_answer(const Exchange&, const Slice&) override {}
  void on_unknown_version(const wire::ApiInfo& api, int version) override;

 private:
  void reject(std::string_view api, const std::string& text);

  Probe& probe_;
  const bool is_plaintext_;
  const bool has_own_brokers_;
  std::set<std::string> reported_;
  std::set<uint64_t> begun_;  // connections
};

}  // namespace faultline::scenarios
