// SPDX-License-Identifier: Apache-2.0
// ReplicaMoves: moves replicas between the log directories of this broker (KIP-113). The records
// are copied while the partition is in use. PartitionHost then replaces the log by the complete
// copy, which clients notice like a short change of the leader.
#pragma once

#include <map>
#include <set>

#include "broker/env/scope.h"
#include "broker/env/shared_alarm.h"
#include "broker/log/log_directories.h"
#include "broker/replication/replica_set.h"
#include "broker/replication/throttle.h"
#include "broker/server/settings.h"

namespace faultline::server {

class ReplicaMoves {
 public:
  using OnError = std::function<void(const Error&)>;  // for errors of the disk

  // `wakes_host` is rung when a copy is complete.
  ReplicaMoves(Env& env, const BrokerSettings& settings, log::LogDirectories& logs,
               replication::ReplicaSet& replicas, SharedAlarm& wakes_host, OnError on_error)
      : env_(env),
        settings_(settings),
        logs_(logs),
        replicas_(replicas),
        wakes_host_(wakes_host),
        on_error_(std::move(on_error)),
        scope_(env.executor) {}

  // Moves the partition to this directory, instead of to an earlier target. If this broker does not
  // have it yet, it will be created there. If it is there already, this cancels a move.
  void move(const TopicPartition& partition, const Uuid& directory);
  // Returns the directory that move() has set, or zero.
  Uuid target_of(const TopicPartition& partition) const;
  // The partitions that move, or wait until others have moved, with their new directories.
  const std::map<TopicPartition, Uuid>& targets() const { return targets_; }
  // Returns the partitions whose copies are complete, or nearly so.
  std::set<TopicPartition> take_copied() { return std::exchange(copied_, {}); }
  // Makes take_copied() return these partitions again.
  void postpone(std::set<TopicPartition> partitions) { copied_.merge(partitions); }
  bool has_copied() const { return !copied_.empty(); }
  // Ends the move, complete or not.
  void forget(const TopicPartition& partition) { targets_.erase(partition); }
  Task<Result<void>> abort();

 private:
  Task<void> copy_all();
  // Copies one partition. Returns early if it gets another target.
  Task<Result<void>> copy(TopicPartition partition, Uuid target);

  Env& env_;
  const BrokerSettings& settings_;
  log::LogDirectories& logs_;
  replication::ReplicaSet& replicas_;
  SharedAlarm& wakes_host_;
  const OnError on_error_;
  std::map<TopicPartition, Uuid> targets_;
  std::set<TopicPartition> waiting_;  // to be copied
  std::set<TopicPartition> copied_;
  bool is_copying_ = false;
  replication::ByteRate rate_;
  Scope scope_;  // last: its frames use the rest
};

}  // namespace faultline::server
