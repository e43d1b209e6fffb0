// SPDX-License-Identifier: Apache-2.0
#include "model/judge/load/catch_ups.h"

#include <algorithm>

#include <fmt/format.h>

namespace faultline::check {

CatchUps::Partition& CatchUps::partition_of(const PartitionState& state) {
  if (state.number >= partitions_.size()) partitions_.resize(state.number + 1);
  partitions_[state.number].state = &state;
  return partitions_[state.number];
}

// --- the replicas that are behind ---

void CatchUps::on(const Moment&, const history::ReplicasDecided& event) {
  Partition& partition = partition_of(cluster().at(event));
  if (event.partition_epoch < partition.state->decided.partition_epoch) return;
  for (auto& [node, replica] : partition.replicas) replica.is_assigned = false;
  for (const int32_t node : event.replicas) partition.replicas[node].is_assigned = true;
}

void CatchUps::on(const Moment&, const Applied<history::PartitionDecided>& event) {
  Partition& partition = partition_of(event.partition);
  if (event.partition.decided.partition_epoch == 0)  // a new topic
    for (auto& [node, replica] : partition.replicas) replica.is_assigned = false;
  for (const int32_t node : event.partition.decided.in_sync)
    partition.replicas[node].is_assigned = true;
  update(partition);
}

void CatchUps::on(const Moment& moment, const history::LogDeleted& event) {
  Partition& partition = partition_of(cluster().at(event));
  partition.replicas[moment.header.node].end = 0;
  if (!cluster().ends_with_log_of(moment.header.node, *partition.state)) return;
  for (auto& [node, replica] : partition.replicas) replica.is_assigned = false;
  update(partition);
}

void CatchUps::update(Partition& partition) {
  if (is_over_) return;
  const PartitionState& state = *partition.state;
  bool is_under = false;
  for (auto& [number, replica] : partition.replicas) {
    const bool is_behind =
        replica.is_assigned && std::ranges::count(state.decided.in_sync, number) == 0;
    is_under |= is_behind;
    if (std::exchange(replica.is_behind, is_behind) == is_behind) continue;
    Node& node = nodes_[number];
    if (is_behind) {
      const bool is_new = std::ranges::count(state.decided_before.in_sync, number) == 0;
      replica.left_ns = is_new ? -1 : now_ns_;
      node.behind.insert(state.number);
      if (cluster().node(number).is_up) fall_behind(number, is_new);
      continue;
    }
    node.behind.erase(state.number);
    if (!node.behind.empty() || !node.open) continue;
    // Otherwise the move was cancelled, or the topic deleted.
    if (replica.is_assigned) ended_.push_back(result_of(*node.open, /*is_done=*/true));
    node.open.reset();
    node.returned_ns = -1;
    node.has_new_disk = false;
  }
  const auto count = [](int64_t& sum, bool& was, bool is) {
    if (std::exchange(was, is) != is) sum += is ? 1 : -1;
  };
  count(under_replicated_, partition.is_under_replicated, is_under);
  count(offline_, partition.is_offline, is_under && state.decided.leader < 0);
}

// After a quick restart, a broker leaves the in-sync replicas only when its old session has ended.
void CatchUps::fall_behind(int32_t node, bool is_new) {
  Node& own = nodes_[node];
  if (own.open) return;
  CatchUp result{cluster().node(node).name, is_new ? CatchUp::kReassigned : CatchUp::kFellBehind,
                 now_ns_};
  if (!is_new && own.returned_ns >= 0 && now_ns_ <= own.returned_ns + bounds().recovery.ns())
    result = {result.node, CatchUp::kReturned, own.returned_ns};
  own.open = {std::move(result), node};
}

void CatchUps::on(const Moment& moment, const history::DiskDamaged& event) {
  using enum history::DamageKind;
  if (event.why == kDiskReplaced || event.why == kDiskLost)
    nodes_[moment.header.node].has_new_disk = true;
}

void CatchUps::on(const Moment& moment, const history::NodeStarted&) {
  const auto node = nodes_.find(moment.header.node);
  if (node == nodes_.end() || is_over_) return;
  node->second.returned_ns = now_ns_;
  if (!node->second.behind.empty()) fall_behind(node->first, /*is_new=*/false);
}

// A broker that shuts down leaves the in-sync replicas shortly before. That is no catch-up.
void CatchUps::go_down(int32_t node) {
  const auto found = nodes_.find(node);
  if (found == nodes_.end() || is_over_) return;
  const std::optional<Open> open = std::exchange(found->second.open, {});
  if (open && open->first_copy_ns >= 0 && now_ns_ - open->first_copy_ns >= kStallMinNs)
    ended_.push_back(result_of(*open, /*is_done=*/false));
}

// --- progress ---

void CatchUps::on(const Moment& moment, const history::LogRecovered& event) {
  partition_of(cluster().at(event)).replicas[moment.header.node].end = event.end_offset;
}

void CatchUps::on(const Moment& moment, const history::LogAppended& event) {
  Partition& partition = partition_of(cluster().at(event));
  Replica& replica = partition.replicas[moment.header.node];
  const int64_t bytes = event.bytes * scale_.weight_of(event.topic);
  if (partition.state->is_claimed_by(moment.header.node)) {
    partition.bytes += partition.first_ns < 0 ? 0 : bytes;
    if (partition.first_ns < 0) partition.first_ns = now_ns_;
    partition.last_ns = now_ns_;
  }
  replica.end = next_offset(event.batch.last_offset);
  if (event.batch.base_offset == 0) replica.began_ns = now_ns_;
  if (replica.written == nullptr)
    replica.written = &nodes_[moment.header.node].written[event.topic];
  *replica.written += bytes;
  if (!replica.is_behind || is_over_) return;
  if (std::optional<Open>& open = nodes_[moment.header.node].open) {
    open->result.bytes += bytes;
    if (open->first_copy_ns < 0) open->first_copy_ns = now_ns_;
  }
}

int64_t CatchUps::missing(const Partition& partition, int32_t node) const {
  const auto leader = partition.replicas.find(partition.state->last_elected());
  if (leader == partition.replicas.end()) return 0;
  return std::max<int64_t>(0, leader->second.end - partition.replicas.find(node)->second.end) *
         scale_.of(partition.state->name.topic);
}

void CatchUps::on(const Moment& moment, const TimePassed&) {
  if (is_over_) return;
  now_ns_ = moment.header.time_ns;
  if (now_ns_ < looked_ns_ + kSecondNs / 2) return;
  const bool has_traffic = waits_.last_send_ns() >= std::exchange(looked_ns_, now_ns_);
  if (under_replicated_ == 0) return;
  Timeline::Step& step = waits_.timeline().at(now_ns_);
  step.under_replicated = std::max(step.under_replicated, under_replicated_);
  step.offline = std::max(step.offline, offline_);
  for (auto& [number, node] : nodes_) {
    std::optional<Open>& open = node.open;
    if (!open || !has_traffic) continue;
    open->latest = {now_ns_, 0};
    for (const uint32_t each : node.behind)
      open->latest.missing += missing(partitions_[each], number);
    if (open->latest.missing >= open->worst.missing) open->worst = open->latest;
  }
}

CatchUp CatchUps::result_of(const Open& open, bool is_done) const {
  CatchUp result = open.result;
  result.is_done = is_done;
  result.length_ns = now_ns_ - result.from_ns;
  result.copying_ns = open.first_copy_ns < 0 ? 0 : now_ns_ - open.first_copy_ns;
  result.missing = open.latest.missing;
  // A power loss may also empty the young logs of a run, but takes only the end of a full one.
  const bool is_empty = result.reason == CatchUp::kReassigned || nodes_.at(open.node).has_new_disk;
  for (const Partition& each : partitions_) {
    const auto own = each.replicas.find(open.node);
    const int64_t written_ms = (each.last_ns - each.first_ns) / 1'000'000;
    if (is_empty && own != each.replicas.end() && own->second.began_ns >= result.from_ns &&
        each.first_ns < result.from_ns && written_ms > 0)
      result.refilled.emplace_back(each.state->name.topic, each.bytes * 1000 / written_ms);
  }
  const int64_t gained = open.worst.missing - open.latest.missing;
  const int64_t gaining_ns = open.latest.time_ns - open.worst.time_ns;
  result.estimate_ns = -1;
  // Fetches come in bursts, so a short decline proves nothing.
  if (gained > 0 && gaining_ns >= result.copying_ns / 10) {
    const auto rest_ns = static_cast<__int128>(gaining_ns) * result.missing / gained;
    result.estimate_ns = std::max(
        result.length_ns, open.latest.time_ns - result.from_ns +
                              static_cast<int64_t>(std::min<__int128>(rest_ns, Excuse::kAny)));
  }
  return result;
}

// --- questions ---

std::vector<CatchUp> CatchUps::list() const {
  std::vector<CatchUp> all = ended_;
  for (const auto& [number, node] : nodes_)
    if (const std::optional<Open>& open = node.open)
      all.push_back(result_of(*open, /*is_done=*/false));
  for (CatchUp& each : all)
    if (each.is_done && each.from_ns + each.length_ns <= waits_.last_send_ns() + kSecondNs)
      each.missing = 0;
  std::ranges::sort(all, [](const CatchUp& a, const CatchUp& b) {
    return std::tie(b.length_ns, a.from_ns, a.node) < std::tie(a.length_ns, b.from_ns, b.node);
  });
  return all;
}

std::vector<int32_t> CatchUps::holders(const PartitionState& partition) const {
  std::vector<int32_t> nodes;
  if (partition.number < partitions_.size())
    for (const auto& [node, replica] : partitions_[partition.number].replicas)
      nodes.push_back(node);
  return nodes;
}

int32_t CatchUps::recent_follower(const PartitionState& partition, int64_t time_ns) const {
  if (partition.number >= partitions_.size()) return -1;
  for (const auto& [node, replica] : partitions_[partition.number].replicas) {
    if (!replica.is_behind || replica.left_ns < std::max<int64_t>(time_ns, 0)) continue;
    const std::optional<Open>& open = nodes_.at(node).open;
    if (open && open->result.reason == CatchUp::kReturned) return node;
  }
  return -1;
}

int32_t CatchUps::partial_follower(int32_t leader) const {
  for (const auto& [number, node] : nodes_) {
    if (!node.open || !copies_to(number).contains(leader)) continue;
    for (const Partition& each : partitions_)
      if (each.state != nullptr && each.state->decided.leader == leader &&
          std::ranges::count(each.state->decided.in_sync, number) > 0)
        return number;
  }
  return -1;
}

std::map<int32_t, std::string> CatchUps::copies_to(int32_t node) const {
  std::map<int32_t, std::string> topics;
  std::map<int32_t, int64_t> most;
  if (!nodes_.contains(node)) return topics;
  for (const uint32_t number : nodes_.at(node).behind) {
    const PartitionState& state = *partitions_[number].state;
    const int64_t records = missing(partitions_[number], node);
    if (records <= most[state.decided.leader]) continue;
    most[state.decided.leader] = records;
    topics[state.decided.leader] = state.name.topic;
  }
  return topics;
}

std::map<std::string, int64_t> CatchUps::written_by(int32_t node) const {
  return nodes_.contains(node) ? nodes_.at(node).written : std::map<std::string, int64_t>{};
}

std::string CatchUps::hot_partition(int32_t node, bool is_led) const {
  const Partition* busiest = nullptr;
  int64_t own_bytes = 0;
  for (const Partition& each : partitions_) {
    const auto replica = each.replicas.find(node);
    if (replica == each.replicas.end() || !replica->second.is_assigned ||
        each.state->name.topic.starts_with("__") || (is_led && each.state->last_elected() != node))
      continue;
    own_bytes += each.bytes;
    if (busiest == nullptr || each.bytes > busiest->bytes) busiest = &each;
  }
  if (busiest == nullptr || busiest->bytes <= own_bytes / 10) return {};
  double bytes = 0;
  double partitions = 0;
  for (const Partition& each : partitions_)
    if (each.state != nullptr && each.state->name.topic == busiest->state->name.topic) {
      bytes += static_cast<double>(each.bytes);
      ++partitions;
    }
  const double share = static_cast<double>(busiest->bytes) / bytes;
  if (share * partitions < 2) return {};
  return fmt::format("{}-{} got {:.0f}% of its topic's traffic, {:.{}f} times the mean",
                     busiest->state->name.topic, busiest->state->name.partition, 100 * share,
                     share * partitions, share * partitions < 10 ? 1 : 0);
}

}  // namespace faultline::check
