// SPDX-License-Identifier: Apache-2.0
// A partition makes progress in a fixed order: a dead leader is fenced, the elected replica begins
// to lead, followers copy its records, the leader commits them and proposes a new in-sync set, and
// the controllers accept it. Finds the first of these steps that is overdue.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "analysis/why/culprit/reader.h"
#include "analysis/why/culprit/suspects.h"

namespace faultline::why {
namespace {

using namespace history;

class WaitsReader : public FaultAwareReader {
 public:
  using FaultAwareReader::FaultAwareReader;
  using FaultAwareReader::on;

  void on(const NodeStarted&) { machines_[node()] = {.is_up = true, .since = index_}; }
  void on(const NodeCrashed&) { machines_[node()] = {.is_up = false, .since = index_}; }
  void on(const NodeStopped&) { machines_[node()] = {.is_up = false, .since = index_}; }
  void on(const BrokerDecided& event) { brokers_[event.broker] = event.state; }

  void on(const PartitionDecided& event) {
    Partition& partition = partitions_[id_of(event)];
    partition.decided = event;
    partition.decided_at = index_;
    partition.proposed_at.reset();
  }
  void on(const LeaderBegan& event) {
    Partition& partition = partitions_[id_of(event)];
    partition.led_epoch = std::max(partition.led_epoch, event.epoch);
    partition.led_at = index_;
  }
  void on(const InSyncProposed& event) {
    Partition& partition = partitions_[id_of(event)];
    if (node() == partition.decided.leader && !partition.proposed_at)
      partition.proposed_at = index_;
  }
  void on(const WatermarkMoved& event) {
    Partition& partition = partitions_[id_of(event)];
    partition.copies[node()].watermark = event.offset;
    partition.min_in_sync = event.min_in_sync;
  }
  void on(const LogAppended& event) { move_end(event, event.batch.last_offset + 1); }
  void on(const LogTruncated& event) { move_end(event, event.end_offset); }
  void on(const LogRecovered& event) {
    move_end(event, event.end_offset);
    partitions_[id_of(event)].copies[node()].watermark = event.high_watermark;
  }
  void on(const LogDeleted& event) { partitions_[id_of(event)].copies.erase(node()); }

  // Prefers the partition of the finding. Others count only if no fault can explain their wait.
  std::optional<Decision> awaited(const TopicPartition& subject) const {
    if (const auto own = partitions_.find(subject); own != partitions_.end())
      if (std::optional<Decision> step = awaited_in(own->second)) return step;
    std::optional<Decision> oldest;
    for (const auto& [id, partition] : partitions_) {
      std::optional<Decision> step = has_faults() ? std::nullopt : awaited_in(partition);
      if (step && (!oldest || step->index < oldest->index)) oldest = std::move(step);
    }
    return oldest;
  }

 private:
  struct Machine {
    bool is_up = false;
    uint64_t since = 0;
  };
  struct Copy {
    // Returns the event since which the log has had this offset, if it has it.
    std::optional<uint64_t> has_since(Offset offset) const {
      const auto found = ends.upper_bound(offset);
      return found == ends.end() ? std::nullopt : std::optional(found->second);
    }
    Offset end() const { return ends.empty() ? 0 : ends.rbegin()->first; }

    std::map<Offset, uint64_t> ends;  // each end of the log, with the event that reached it
    Offset watermark = 0;
  };
  struct Partition {
    PartitionDecided decided;
    uint64_t decided_at = 0;
    int32_t led_epoch = -1;
    uint64_t led_at = 0;
    int32_t min_in_sync = 1;
    std::optional<uint64_t> proposed_at;  // a proposal without a decision
    std::map<int32_t, Copy> copies;       // by node
  };

  void move_end(const auto& event, Offset end) {
    std::map<Offset, uint64_t>& ends = partitions_[id_of(event)].copies[node()].ends;
    ends.erase(ends.upper_bound(end), ends.end());
    ends.emplace(end, index_);
  }
  Machine machine(int32_t node) const {
    const auto found = machines_.find(node);
    return found == machines_.end() ? Machine{} : found->second;
  }
  bool is_active(int32_t node) const {
    const auto found = brokers_.find(node);
    return found != brokers_.end() && found->second == BrokerDecided::kActive;
  }
  std::optional<Decision> owed(uint64_t since, std::string who, std::string what) const {
    if (now_ns() - events_.header(since).time_ns < kPatienceNs) return std::nullopt;
    Decision step = wrong_step(since, std::move(who), std::move(what));
    step.is_omission = true;
    return step;
  }

  std::optional<Decision> awaited_in(const Partition& partition) const {
    const PartitionDecided& decided = partition.decided;
    if (decided.topic.empty() || decided.leader < 0) return fenced_in_vain(partition);
    const Machine leader = machine(decided.leader);
    const std::string id = name_of(decided);
    if (!leader.is_up)
      return owed(
          leader.since, "controllers",
          fmt::format("do not fence {}, which is down and leads {}", name(decided.leader), id));
    if (partition.led_epoch < decided.epoch)
      return owed(partition.decided_at, name(decided.leader),
                  fmt::format("does not begin to lead {} in epoch {}", id, decided.epoch));
    if (!partition.copies.contains(decided.leader)) return std::nullopt;
    if (partition.proposed_at)
      if (auto step = owed(*partition.proposed_at, "controllers",
                           fmt::format("do not accept the in-sync set that {} proposes for {}",
                                       name(decided.leader), id)))
        return step;
    if (std::optional<Decision> step = uncommitted(partition)) return step;
    for (const auto& [follower, copy] : partition.copies)
      if (std::optional<Decision> step = awaited_of(follower, partition)) return step;
    return fenced_in_vain(partition);
  }

  std::optional<Decision> uncommitted(const Partition& partition) const {
    const PartitionDecided& decided = partition.decided;
    if (std::ssize(decided.in_sync) < partition.min_in_sync) return std::nullopt;
    const Offset offset = partition.copies.at(decided.leader).watermark;
    uint64_t since = partition.decided_at;
    for (const int32_t member : decided.in_sync) {
      const auto copy = partition.copies.find(member);
      const auto has =
          copy == partition.copies.end() ? std::nullopt : copy->second.has_since(offset);
      if (!has || !machine(member).is_up) return std::nullopt;
      since = std::max(since, *has);
    }
    return owed(since, name(decided.leader),
                fmt::format("leads {} and does not commit offset {}, which all in-sync replicas "
                            "have",
                            name_of(decided), offset));
  }

  std::optional<Decision> awaited_of(int32_t follower, const Partition& partition) const {
    const PartitionDecided& decided = partition.decided;
    if (follower == decided.leader) return std::nullopt;
    const std::string id = name_of(decided);
    const Offset end = partition.copies.at(follower).end();
    const std::optional<uint64_t> lacks_since = partition.copies.at(decided.leader).has_since(end);
    const bool is_behind =
        lacks_since && now_ns() - events_.header(*lacks_since).time_ns > kPatienceNs;
    const bool is_sound = !has_faults() && machine(follower).is_up && is_active(follower);
    const uint64_t since = std::max({partition.led_at, machine(follower).since, last_healed()});
    if (is_behind && is_sound)
      return owed(
          std::max(since, *lacks_since), name(follower),
          fmt::format("does not copy offset {} of {} from {}", end, id, name(decided.leader)));
    if (is_behind && contains(decided.in_sync, follower))
      return owed(std::max(partition.decided_at, *lacks_since), name(decided.leader),
                  fmt::format("leads {} and does not propose to remove {} from the in-sync set, "
                              "although it lacks offset {}",
                              id, name(follower), end));
    if (is_behind || !is_sound || contains(decided.in_sync, follower)) return std::nullopt;
    return owed(std::max(since, partition.decided_at), name(decided.leader),
                fmt::format("leads {} and does not propose to add {} to the in-sync set, although "
                            "it has caught up",
                            id, name(follower)));
  }

  std::optional<Decision> fenced_in_vain(const Partition& partition) const {
    if (has_faults() || partition.decided.topic.empty()) return std::nullopt;
    for (const auto& [node, copy] : partition.copies)
      if (machine(node).is_up && brokers_.contains(node) && !is_active(node))
        return owed(std::max(machine(node).since, last_healed()), "controllers",
                    fmt::format("do not unfence {}, which is running", name(node)));
    return std::nullopt;
  }

  std::map<int32_t, Machine> machines_;     // by node
  std::map<int32_t, std::string> brokers_;  // their states, by node
  std::map<TopicPartition, Partition> partitions_;
};

}  // namespace

std::optional<Decision> awaited_by_partitions(const RunEvents& events, const Failure& failure) {
  WaitsReader reader(events);
  for (uint64_t index = 0; index <= failure.last && index < events.size(); ++index)
    reader.read(reader, index);
  return reader.awaited(failure.finding.subject.partition);
}

}  // namespace faultline::why
