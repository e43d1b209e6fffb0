// SPDX-License-Identifier: Apache-2.0
// CatchUps: follows the replicas that are not in sync, and measures how long each broker needs to
// catch up. It ends when the records are read back, because the disks then lose their limits.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "model/judge/harm/waits.h"
#include "model/judge/load/load.h"
#include "model/judge/state/event_bus.h"

namespace faultline::check {

class CatchUps : public ClusterReader {
 public:
  // Both must outlive this object.
  CatchUps(const Scale& scale, Waits& waits) : scale_(scale), waits_(waits) {}

  void on(const Moment& moment, const TimePassed&);
  void on(const Moment& moment, const history::ReplicasDecided& event);
  void on(const Moment& moment, const Applied<history::PartitionDecided>& event);
  void on(const Moment& moment, const history::LogAppended& event);
  void on(const Moment& moment, const history::LogRecovered& event);
  void on(const Moment& moment, const history::LogDeleted& event);
  void on(const Moment& moment, const history::DiskDamaged& event);
  void on(const Moment& moment, const history::NodeStarted&);
  void on(const Moment& moment, const history::NodeCrashed&) { go_down(moment.header.node); }
  void on(const Moment& moment, const history::NodeStopped&) { go_down(moment.header.node); }
  void on(const Moment&, const history::ReadBegun&) { is_over_ = true; }

  std::vector<CatchUp> list() const;  // the longest first
  // Returns the brokers that have had a replica of the partition.
  std::vector<int32_t> holders(const PartitionState& partition) const;
  // Returns a broker that copies the partition and was in sync after this time, or -1.
  int32_t recent_follower(const PartitionState& partition, int64_t time_ns) const;
  // Returns a broker that is in sync with some partitions of this leader, and copies others; or -1.
  int32_t partial_follower(int32_t leader) const;
  // Returns the topic of which a broker lacks most, by the leader from which it copies it.
  std::map<int32_t, std::string> copies_to(int32_t node) const;
  // Returns the bytes that a broker has appended so far, by topic.
  std::map<std::string, int64_t> written_by(int32_t node) const;
  // Returns e.g. "clicks-17 got 81% of its topic's traffic, 39 times the mean", for the busiest
  // partition of a broker if it has twice the mean of its topic and a tenth of the broker's writes.
  // With `is_led`, only its leaders count. Otherwise returns an empty string.
  std::string hot_partition(int32_t node, bool is_led) const;

 private:
  struct Replica {
    bool is_assigned = false;
    Offset end = 0;
    int64_t left_ns = -1;   // when it last left the in-sync replicas
    int64_t began_ns = -1;  // when it last appended the first record of the log
    bool is_behind = false;
    int64_t* written = nullptr;  // in Node::written
  };
  struct Partition {
    const PartitionState* state = nullptr;
    ByNode<Replica> replicas;
    bool is_under_replicated = false;
    bool is_offline = false;
    // What leaders have appended, and when they did so first and last.
    int64_t bytes = 0;
    int64_t first_ns = -1;
    int64_t last_ns = 0;
  };
  struct Progress {
    int64_t time_ns = 0;
    int64_t missing = 0;  // records
  };
  struct Open {
    CatchUp result;
    int32_t node = 0;
    int64_t first_copy_ns = -1;
    // While producers were sending: the worst, and the latest.
    Progress worst{};
    Progress latest{};
  };
  struct Node {
    std::set<uint32_t> behind;  // partitions, by number
    std::optional<Open> open;
    int64_t returned_ns = -1;   // when it restarted; -1 once it has caught up
    bool has_new_disk = false;  // until it has caught up
    std::map<std::string, int64_t> written;
  };

  Partition& partition_of(const PartitionState& state);
  void update(Partition& partition);
  void fall_behind(int32_t node, bool is_new);
  void go_down(int32_t node);
  int64_t missing(const Partition& partition, int32_t node) const;
  CatchUp result_of(const Open& open, bool is_done) const;

  const Scale& scale_;
  Waits& waits_;
  std::vector<Partition> partitions_;  // by number
  std::map<int32_t, Node> nodes_;
  std::vector<CatchUp> ended_;
  int64_t under_replicated_ = 0;
  int64_t offline_ = 0;
  int64_t now_ns_ = 0;
  int64_t looked_ns_ = 0;
  bool is_over_ = false;
};

}  // namespace faultline::check
