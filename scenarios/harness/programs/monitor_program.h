// SPDX-License-Identifier: Apache-2.0
// The monitor of a run with episodes. It uses only Kafka's protocol: it asks all brokers whether
// the cluster has recovered, and reads the offsets of the groups, as a monitor of lag does.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "broker/client/client_config.h"
#include "broker/wire/messages/metadata.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/node/node.h"

namespace faultline::scenarios {

// The number of the monitor in events when it asks for offsets without require_stable.
inline constexpr uint64_t kHastyMonitor = 1002;

// A condition of recovery that does not hold. Result files contain the words of the rule.
struct Unhealed {
  std::string rule;  // empty: all hold
  std::string observed;
};

// Compares the metadata of all brokers, one after the other.
struct MetadataRound {
  // Returns the first condition that this response breaks.
  Unhealed judge(const std::string& broker, const wire::MetadataResponse& known);

  std::vector<Broker> nodes;
  int64_t brokers = 0;  // the first nodes
  std::map<TopicPartition, LeaderEpoch> epochs{};
  bool has_preferred = true;  // leaders, in all responses so far
};

// State that the monitor shares with the run.
struct MonitorSignals {
  bool is_asked = false;
  bool wants_preferred = false;  // leaders, which the monitor then has elected
  bool has_preferred = false;
  std::optional<Unhealed> health;  // the answer
  // Kafka lets a coordinator that has been replaced without knowing it return old offsets.
  std::function<bool(const std::string& group, int32_t node)> is_coordinator;
};

std::unique_ptr<sim::Program> make_monitor_program(Env& env, const Scenario& scenario,
                                                   client::ConnectionConfig config,
                                                   MonitorSignals& signals);

}  // namespace faultline::scenarios
