// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/cluster_decisions.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace faultline::scenarios {

ClusterDecisions::ClusterDecisions(std::vector<int32_t> controllers)
    : voters_(std::move(controllers)) {}

void ClusterDecisions::set_voters(Offset offset, LeaderEpoch epoch, std::vector<int32_t> voters) {
  if (voters.empty() || std::pair(epoch, offset) < voters_since_) return;
  voters_since_ = {epoch, offset};
  voters_ = std::move(voters);
}

void ClusterDecisions::add(int32_t node, Offset offset, history::PartitionDecided decision) {
  if (offset >= committed_end_) copies_[node].pending[offset] = std::move(decision);
}

std::vector<history::PartitionDecided> ClusterDecisions::advance(int32_t node, Offset end,
                                                                 LeaderEpoch epoch) {
  Copy& copy = copies_[node];
  copy.end = end;
  copy.epoch = epoch;
  copy.pending.erase(copy.pending.begin(), copy.pending.lower_bound(committed_end_));
  std::vector<Offset> ends;
  for (const int32_t voter : voters_)
    ends.push_back(copies_[voter].epoch == epoch ? copies_[voter].end : 0);
  std::ranges::sort(ends, std::greater());
  committed_end_ = std::max(committed_end_, std::min(end, ends[ends.size() / 2]));
  std::vector<history::PartitionDecided> committed;
  for (const auto& [offset, decision] : copy.pending) {
    if (offset >= committed_end_) break;
    in_sync_[{decision.topic, decision.partition}] = decision.in_sync;
    committed.push_back(decision);
  }
  return committed;
}

std::vector<int32_t> ClusterDecisions::in_sync(const TopicPartition& partition) const {
  const auto found = in_sync_.find(partition);
  return found == in_sync_.end() ? std::vector<int32_t>() : found->second;
}

bool ClusterDecisions::is_new_leader(const TopicPartition& partition, LeaderEpoch epoch,
                                     int32_t node) {
  return leaders_.emplace(partition, epoch, node).second;
}

}  // namespace faultline::scenarios
