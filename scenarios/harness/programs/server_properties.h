// SPDX-License-Identifier: Apache-2.0
// The configuration of a broker or controller that runs as a program of its own, in the format of
// Kafka's server.properties.
#pragma once

#include <span>
#include <string>

#include "broker/env/network.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// The endpoints at which others reach a node, and those on which it listens. They differ if there
// are proxies in between.
struct NodeEndpoints {
  Endpoint clients;
  Endpoint controllers;
  Endpoint own_clients;
  Endpoint own_controllers;
};

// Returns the log directory of a broker in the simulator on this disk, counted from 1.
std::string guest_log_directory(int64_t disk);

// Returns the configuration of node number `index` of Cluster::nodes(), counted from 0. `nodes` has
// the endpoints of all nodes. `data` is the value of log.dirs. Settings of the scenario's
// cluster.config take precedence.
std::string server_properties(const Scenario& scenario, size_t index,
                              std::span<const NodeEndpoints> nodes, const std::string& data);

// Returns the settings as a file of Java properties.
std::string properties_text(const ConfigValues& settings);

}  // namespace faultline::scenarios
