// SPDX-License-Identifier: Apache-2.0
// GuestBroker: a real broker or controller as the process of a simulated node. The checkers learn
// of its actions from its files and connections, with the same events as from this project's own
// broker.
#pragma once

#include <memory>
#include <string>

#include "scenarios/harness/guest/broker_disks.h"
#include "scenarios/harness/guest/cluster_decisions.h"
#include "scenarios/harness/guest/log_watcher.h"
#include "scenarios/harness/guest/share_deliveries.h"
#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/guest/calls/options.h"
#include "sim/node/node.h"

namespace faultline::scenarios {

// Everything that a broker's process needs besides its command. The references must outlive it.
struct BrokerPlace {
  const Scenario& scenario;
  int32_t node_id = 0;
  BrokerDisks& disks;
  // Shared by all nodes of the run.
  ClusterDecisions& decisions;
  AllLogBounds& bounds;
  AllShareDeliveries& shares;
  const RunSignals& signals;
  std::string
      bootstrap;  // the features that the cluster must begin with (BrokerSoftware); empty: any
};

std::unique_ptr<sim::Program> make_guest_broker(Env& env, const BrokerPlace& place,
                                                guest::Options options);

}  // namespace faultline::scenarios
