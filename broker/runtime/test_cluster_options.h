// SPDX-License-Identifier: Apache-2.0
// The settings of `faultline-broker --test-cluster N`, and what they mean for each broker. Parsing
// opens no file and no socket.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "broker/base/result.h"
#include "broker/env/network.h"
#include "broker/runtime/shared_errors.h"

namespace faultline {

struct TestClusterOptions {
  static constexpr int kBrokersMax = SharedErrors::kBrokersMax;

  int brokers = 1;
  std::string data;                 // empty: a new temporary directory
  Endpoint listen{"127.0.0.1", 0};  // of the first broker; the others have the next ports
  std::string advertised_host;      // empty: as `listen`
  Endpoint control{"127.0.0.1", 0};
  std::vector<std::string> settings;  // NAME=VALUE, for each broker
  bool is_verbose = false;
  std::string security = "PLAINTEXT";  // the protocol for clients

  // Whether brokers have a plain listener on loopback, for each other and for the test cluster.
  bool has_inner_listener() const { return brokers > 1 || security != "PLAINTEXT"; }
};

// `arguments` are those after --test-cluster. Fails with kInvalidArgument and a sentence for the
// user.
Result<TestClusterOptions> parse_test_cluster(std::span<const char* const> arguments);

// Where one broker listens. Other brokers reach the last two through relays, which have ports of
// their own.
struct TestBrokerPlaces {
  Endpoint clients;
  Endpoint advertised;  // for clients
  uint16_t brokers = 0;
  uint16_t brokers_relay = 0;
  uint16_t controllers = 0;
  uint16_t controllers_relay = 0;
};

// Returns the arguments of broker `id`, from 1, without the program and its files. `places` has one
// entry for each broker.
std::vector<std::string> test_broker_arguments(const TestClusterOptions& options,
                                               std::span<const TestBrokerPlaces> places, int id);

// Returns a sentence for each setting that a broker with these arguments ignores as unknown.
std::vector<std::string> unknown_settings(const std::vector<std::string>& arguments);

}  // namespace faultline
