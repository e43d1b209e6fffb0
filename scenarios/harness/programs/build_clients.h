// SPDX-License-Identifier: Apache-2.0
// Creates the programs of a scenario's clients, its set-up, its audit and its administrator. They
// run in the simulator or on real ports.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/node/node.h"

namespace faultline::scenarios {

// The settings of a client that reads and writes in one process.
struct ClientHalves {
  client::ProducerConfig producer;
  client::ConsumerConfig consumer;
};
// Assigns each setting to the half that has it. `id` becomes the transactional.id if none is set.
Result<ClientHalves> split_settings(client::Properties settings, std::string_view id);

class ClientBuilder {
 public:
  // `brokers`: their addresses, in the order of the scenario. Scenario and signals must outlive the
  // builder and all programs that it creates.
  ClientBuilder(const Scenario& scenario, uint64_t seed, std::vector<Endpoint> brokers,
                RunSignals& signals);

  std::unique_ptr<sim::Program> client(Env& env, const Client& client) const;
  std::unique_ptr<sim::Program> set_up(Env& env) const;
  std::unique_ptr<sim::Program> audit(Env& env) const;
  std::unique_ptr<sim::Program> admin(Env& env) const;  // carries out the operations
  std::unique_ptr<sim::Program> stream_reader(Env& env) const;
  std::unique_ptr<sim::Program> users(Env& env) const;  // changes passwords and rights
  client::ConnectionConfig tool_connection(Env& env, const std::string& name) const;

 private:
  ClientHalves halves_of(Env& env, const Client& processor) const;
  // Returns how a client authenticates as this user. An empty name means a superuser.
  rpc::Security security_of(Env& env, const std::string& user) const;
  std::unique_ptr<sim::Program> stream(Env& env, const Client& client) const;
  std::map<std::string, int64_t> compacted_topics() const;  // with their delete.retention.ms
  client::Properties properties_of(const Client& client) const;
  std::vector<TopicPartition> partitions_of(const Client& client) const;

  const Scenario& scenario_;
  const uint64_t seed_;
  const std::vector<Endpoint> brokers_;
  RunSignals& signals_;
};

}  // namespace faultline::scenarios
