// SPDX-License-Identifier: Apache-2.0
// The single decision about a partition's leader, replicas and ISR: takes the present state and the
// wanted change, and returns the record to write. Follows Kafka's PartitionChangeBuilder with
// eligible leader replicas (KIP-966). Pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "broker/controller/core/controller_rules.h"
#include "broker/metadata/image.h"

namespace faultline::controller {

// Values in the records of partitions.
inline constexpr int32_t kNoLeader = -1;
inline constexpr int32_t kNoChange = -2;  // the leader stays
inline constexpr int8_t kRecovering = 1;

enum class ElectionKind : uint8_t {
  kOnline,     // the present leader if it can stay, otherwise the first replica that can lead
  kPreferred,  // the first replica, if it can lead
  kUnclean,    // a replica that lost records, if there is no other
};

// The replicas of a partition, including a reassignment in progress (KIP-455).
struct ReplicaPlan {
  std::vector<int32_t> replicas;  // the target, then the replicas that will be removed
  std::vector<Uuid> directories;  // of each replica
  std::vector<int32_t> adding;
  std::vector<int32_t> removing;

  bool operator==(const ReplicaPlan&) const = default;
};
ReplicaPlan plan_of(const metadata::PartitionImage& partition);

struct Election {
  ElectionKind kind = ElectionKind::kOnline;
  std::vector<int32_t> isr;      // the new ISR
  std::vector<int32_t> unclean;  // replicas that may have lost records when they last stopped
  // Replicas that lost their copy with their disk, while others still have one. They must not lead:
  // the others would truncate their logs to nothing.
  std::vector<int32_t> without_copy;
  std::vector<int32_t> offline;       // those of them whose disk may return
  std::vector<int32_t> unplaced;      // returning replicas whose directory in the metadata is gone
  std::vector<int32_t> unregistered;  // may return with a copy, but are not waited for
  int32_t min_isr = 1;                // min.insync.replicas, at most the number of replicas
  std::optional<int8_t> leader_recovery_state;  // set by the leader; none: unchanged
  std::optional<ReplicaPlan> plan;              // none: unchanged
  // KIP-966 is a feature of the cluster (eligible.leader.replicas.version).
  bool has_eligible_leaders = true;
};

// Brokers that can lead, sorted: neither fenced nor shutting down.
using ActiveBrokers = std::vector<int32_t>;

// Returns the change without the topic id and the partition index, or none if nothing changes.
// Completes a reassignment as soon as possible.
std::optional<wire::PartitionChangeRecord> decide_partition_change(
    const metadata::PartitionImage& partition, const Election& election,
    const ActiveBrokers& active, const ControllerRules& rules);

// Returns the elements of `set` that are not in `others`, in order.
std::vector<int32_t> without(std::vector<int32_t> set, const std::vector<int32_t>& others);

}  // namespace faultline::controller
