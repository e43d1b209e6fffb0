// SPDX-License-Identifier: Apache-2.0
// Compares the decisions of the controllers about partitions with those about brokers.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "analysis/why/culprit/reader.h"
#include "analysis/why/culprit/suspects.h"

namespace faultline::why {
namespace {

using namespace history;

class ControllersReader : public Reader {
 public:
  using Reader::Reader;

  std::optional<Decision> search(uint64_t last) {
    for (uint64_t index = 0; index <= last && index < events_.size() && !suspect_; ++index) {
      // The events of one decision follow each other directly.
      const uint16_t kind = events_.header(index).kind;
      if (kind != PartitionDecided::kType.id && kind != BrokerDecided::kType.id) judge_changes();
      read(*this, index);
    }
    return suspect_;
  }

  void on(const PartitionDecided& event) {
    partitions_[id_of(event)] = event;
    changed_.insert(id_of(event));
    if (!decision_) decision_ = index_;
  }
  void on(const BrokerDecided& event) {
    Broker& broker = brokers_[event.broker];
    const bool is_new_process = broker.epoch >= 0 && broker.epoch != event.epoch;
    broker.is_unclean = is_new_process && std::exchange(broker.has_crashed, false);
    broker.epoch = event.epoch;
    broker.state = event.state;
    for (const auto& [id, partition] : partitions_) changed_.insert(id);
    if (!decision_) decision_ = index_;
  }
  void on(const NodeCrashed&) { brokers_[node()].has_crashed = true; }
  void on(const DiskDamaged&) { brokers_[node()].may_lack_disk = true; }
  void on(const FaultInjected& event) { has_failed_disks_ |= event.what == "disk_death"; }
  void on(const LogDeleted& event) { partitions_.erase(id_of(event)); }

 private:
  struct Broker {
    int64_t epoch = -1;
    std::string state;
    bool has_crashed = false;  // since its last registration
    bool is_unclean = false;   // the present decision registers it after a crash
    bool may_lack_disk = false;
  };

  void judge_changes() {
    if (!decision_) return;
    for (const TopicPartition& id : changed_) {
      const auto partition = partitions_.find(id);
      if (partition == partitions_.end() || suspect_) continue;
      if (std::string what = wrong_with(partition->second); !what.empty())
        suspect_ = wrong_step(*decision_, "controllers", std::move(what));
    }
    for (auto& [id, broker] : brokers_) broker.is_unclean = false;
    changed_.clear();
    decision_.reset();
  }

  std::string wrong_with(const PartitionDecided& partition) {
    const std::string id = name_of(partition);
    if (partition.leader >= 0 && brokers_[partition.leader].state == BrokerDecided::kFenced)
      return fmt::format("let {} lead {}, although it is fenced", name(partition.leader), id);
    for (const int32_t member : partition.in_sync)
      if (partition.in_sync.size() > 1 && brokers_[member].state == BrokerDecided::kFenced)
        return fmt::format("keep {} in the in-sync set of {}, although it is fenced", name(member),
                           id);
    for (const int32_t member : partition.eligible)
      if (brokers_[member].is_unclean)
        return fmt::format(
            "keep {} eligible to lead {}, although it may have lost records in a "
            "crash",
            name(member), id);
    if (partition.leader >= 0 || has_failed_disks_) return {};
    for (const int32_t member : partition.in_sync.empty() ? partition.eligible : partition.in_sync)
      if (brokers_[member].state == BrokerDecided::kActive && !brokers_[member].may_lack_disk)
        return fmt::format("leave {} without a leader, although {} is unfenced and may lead", id,
                           name(member));
    return {};
  }

  std::map<TopicPartition, PartitionDecided> partitions_;
  std::map<int32_t, Broker> brokers_;
  std::optional<uint64_t> decision_;  // the first event of the decision that is being read
  std::set<TopicPartition> changed_;  // by it
  bool has_failed_disks_ = false;
};

}  // namespace

std::optional<Decision> suspect_of_controllers(const RunEvents& events, const Failure& failure) {
  return ControllersReader(events).search(failure.last);
}

}  // namespace faultline::why
