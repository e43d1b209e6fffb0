// SPDX-License-Identifier: Apache-2.0
// The leader of one partition: decides which replicas are in sync and which records are committed.
// Follows Kafka's Partition and AlterPartition (KIP-497, KIP-841, KIP-903, KIP-966). Pure: a value,
// inputs and outputs. The driver keeps the time and reports lagging followers. The controller
// accepts or rejects changes of the ISR.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "broker/epochs/divergence.h"
#include "broker/replication/core/replication_rules.h"

namespace faultline::replication {

struct Follower {
  int32_t id = -1;
  Offset end_offset = -1;     // has the records before it; -1: no fetch in this leader epoch
  int64_t broker_epoch = -1;  // in that fetch
  // The log end at its last fetch. A follower keeps up if its next fetch reaches it.
  Offset met_end = -1;
  bool keeps_up = false;
  bool is_eligible = false;  // the follower's broker is alive and can join the ISR
  bool operator==(const Follower&) const = default;
};

struct LeaderState {
  int32_t id = -1;
  LeaderEpoch epoch = -1;  // -1: has not led yet
  int32_t partition_epoch = -1;
  Offset epoch_start = 0;
  Offset high_watermark = 0;
  int32_t min_isr = 1;       // min.insync.replicas, at most the number of replicas
  std::vector<int32_t> isr;  // sorted; the last one that the controller decided
  // ISRs that were proposed for this partition epoch. The controller may have accepted any of them.
  std::vector<std::vector<int32_t>> proposed;
  bool is_waiting = false;          // for the response to the last proposal
  std::vector<Follower> followers;  // sorted

  bool operator==(const LeaderState&) const = default;
  // Returns all replicas that are in the ISR or may be.
  std::vector<int32_t> maximal_isr() const;
  bool is_under_min_isr() const { return static_cast<int32_t>(isr.size()) < min_isr; }
};

// The state of the partition in the metadata. Sets are in any order.
struct PartitionFacts {
  LeaderEpoch leader_epoch = 0;
  int32_t partition_epoch = 0;
  std::vector<int32_t> replicas;
  std::vector<int32_t> isr;
  int32_t min_isr = 1;
};

// Inputs.

struct Elected {  // this broker leads in a new epoch
  PartitionFacts facts;
};
struct ImageChanged {
  PartitionFacts facts;
};
struct Appended {};
struct Fetched {
  int32_t replica = -1;
  int64_t broker_epoch = -1;
  LeaderEpoch leader_epoch = -1;
  Offset offset = 0;
  LeaderEpoch last_epoch = -1;
  bool is_eligible = true;  // the metadata has this broker epoch, and the broker is not fenced
};
// The follower has not kept up for replica.lag.time.max.ms.
struct FollowerLags {
  int32_t replica = -1;
};
// A proposal was accepted or finally rejected. In the second case `accepted` is none, and the
// metadata will bring the newer state of the partition. If there is no response, the driver must
// send the same proposal again.
struct ProposalAnswered {
  int32_t partition_epoch = 0;  // as in the proposal
  std::optional<PartitionFacts> accepted;
  // The partition has not changed, but a proposed member cannot join because its broker is fenced.
  bool is_ineligible = false;
};

using LeaderInput =
    std::variant<Elected, ImageChanged, Appended, Fetched, FollowerLags, ProposalAnswered>;

// Outputs.

struct HighWatermark {
  Offset offset = 0;
  bool operator==(const HighWatermark&) const = default;
};
struct IsrMember {
  int32_t id = -1;
  int64_t broker_epoch = -1;  // in the fetch that proves it; -1 for present members
  bool operator==(const IsrMember&) const = default;
};
struct ProposeIsr {
  LeaderEpoch leader_epoch = 0;
  int32_t partition_epoch = 0;
  std::vector<IsrMember> isr;
  bool operator==(const ProposeIsr&) const = default;
};
struct KeepsUp {  // restarts the clock of its lag
  int32_t replica = -1;
  bool had_all = false;  // has only what the log had one fetch ago: lag starts there
  bool operator==(const KeepsUp&) const = default;
};

using LeaderOutput = std::variant<HighWatermark, ProposeIsr, KeepsUp>;
using LeaderOutputs = std::vector<LeaderOutput>;

// Returns whether a follower that fetches from `offset` is sent the point of divergence. `leaders`:
// the end of the last common epoch in the leader's log.
bool must_report_divergence(const ReplicationRules& rules, const epochs::EpochEnd& leaders,
                            Offset offset);

// Returns the replicas that the high watermark waits for, sorted. Does not include those that are
// about to join.
std::vector<int32_t> waited_for(const LeaderState& state, const ReplicationRules& rules);

LeaderOutputs step(LeaderState& state, const ReplicationRules& rules, const epochs::LogView& log,
                   const LeaderInput& input);

}  // namespace faultline::replication
