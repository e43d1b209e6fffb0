// SPDX-License-Identifier: Apache-2.0
// LostMarkers: looks for transactions that a former leader left open in the partitions of this
// broker, and ends those whose marker was lost (broker/transactions/core/lost_transaction.h). It
// asks the coordinators as the tools of Apache Kafka do (KIP-664).
#pragma once

#include <map>
#include <set>
#include <vector>

#include "broker/server/broker_peers.h"
#include "broker/transactions/core/lost_transaction.h"

namespace faultline::server {

struct BrokerContext;

class LostMarkers {
 public:
  // REQUIRE: both outlive this object.
  LostMarkers(BrokerContext& broker, BrokerPeers& peers) : broker_(broker), peers_(peers) {}

  // Call it periodically. Does nothing if no such transaction is open.
  Task<Result<void>> replace();

 private:
  struct Found {
    transactions::OpenTransaction open;
    Offset first_offset = -1;
    int32_t coordinator_epoch = -1;
  };
  using Known = std::map<ProducerId, transactions::Transaction>;

  std::vector<Found> find();
  // Adds what the broker coordinates for these producers. Returns whether it coordinates all
  // partitions of __transaction_state in `partitions`.
  Task<bool> ask(int32_t coordinator, std::set<int32_t> partitions, std::vector<int64_t> producers,
                 Known* known);
  Task<void> end(Found found, transactions::Producer by, bool is_commit);

  BrokerContext& broker_;
  BrokerPeers& peers_;
  // Producers that no coordinator knew the last time. A coordinator may just have moved to a broker
  // that did not list its transactions yet, so the answer must be the same twice.
  std::set<ProducerId> unknown_;
  std::optional<uint64_t> all_closed_at_;  // ReplicaSet::openings() when no transaction was open
};

}  // namespace faultline::server
