// SPDX-License-Identifier: Apache-2.0
// ClusterDecisions: the decisions of real controllers about partitions, collected from the copies
// of the metadata log on all nodes of a run. A decision counts when most controllers have it on
// disk, and their copies end in the same epoch. Until then, another leader may replace it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "broker/base/ids.h"
#include "broker/history/replicas.h"

namespace faultline::scenarios {

class ClusterDecisions {
 public:
  // `controllers` are the node ids of the voters.
  explicit ClusterDecisions(std::vector<int32_t> controllers);

  // The copy of this node has this decision at `offset`.
  void add(int32_t node, Offset offset, history::PartitionDecided decision);
  // The copy of this node may have been truncated, and is read again.
  void forget(int32_t node) { copies_[node].pending.clear(); }
  // A copy of the log lists these voters at `offset` (KIP-853). The latest list applies at once.
  void set_voters(Offset offset, LeaderEpoch epoch, std::vector<int32_t> voters);
  // The copy of this node now ends at `end`, in `epoch`. Returns the decisions that are committed
  // since the last call, in order.
  std::vector<history::PartitionDecided> advance(int32_t node, Offset end, LeaderEpoch epoch);

  // Returns the replicas in sync according to the latest committed decision.
  std::vector<int32_t> in_sync(const TopicPartition& partition) const;
  // Returns false if the node was already known to lead the partition in this epoch.
  bool is_new_leader(const TopicPartition& partition, LeaderEpoch epoch, int32_t node);

 private:
  struct Copy {
    LeaderEpoch epoch = -1;
    Offset end = 0;
    std::map<Offset, history::PartitionDecided> pending;
  };

  std::vector<int32_t> voters_;
  std::pair<LeaderEpoch, Offset> voters_since_{-1, -1};
  std::map<int32_t, Copy> copies_;  // by node
  Offset committed_end_ = 0;
  std::map<TopicPartition, std::vector<int32_t>> in_sync_;
  std::set<std::tuple<TopicPartition, LeaderEpoch, int32_t>> leaders_;
};

}  // namespace faultline::scenarios
