// SPDX-License-Identifier: Apache-2.0
// GroupStage: one consumer group, according to the events of its clients: which consumer reads each
// partition, how far it is, and what became of each record. The tour about groups shows all of it;
// the stage shows the offsets and the members.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "analysis/web/playground/record_keys.h"
#include "broker/history/clients.h"
#include "broker/history/groups.h"
#include "broker/history/machines.h"
#include "broker/history/replicas.h"
#include "broker/history/work.h"
#include "broker/server/server_events.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/trace/recorder.h"

namespace faultline::playground {

class GroupStage {
 public:
  // A member has received the records of [unfinished, position), and has yet to process them.
  struct Progress {
    Offset unfinished = 0;
    Offset position = 0;
  };
  struct Member {
    std::string name;
    bool works = false;                        // it has a record_time
    bool subscribes = true;                    // the group assigns its partitions
    std::string state = "absent";              // "joining", "member", "stopped", "killed"
    bool has_left = false;                     // it has sent LeaveGroup, and has not joined again
    int drifts = 0;                            // active faults that change its speed
    std::map<PartitionId, Progress> progress;  // by partition
    int64_t read = 0;                          // records that its application has received
    int64_t read_again = 0;                    // of these, the group had received so many before
    int64_t polled_ns = 0;                     // when its latest work began
    int64_t busy_until_ns = 0;
  };
  struct Offsets {
    PartitionId partition;
    int32_t owner = -1;     // a node; -1: none
    Offset position = -1;   // of the owner
    Offset committed = -1;  // -1: none
  };

  // Returns whether the scenario is like cafe/group.json: it has one topic, one producer with at
  // most 26 keys, and the members of one group, which have record_time and application.commit.
  static bool fits(const scenarios::Scenario& scenario);

  GroupStage(const scenarios::Scenario& scenario, std::string group);

  void on_event(const sim::EventView& event);
  // Returns null if the node is not a consumer of this group.
  const Member* member(int32_t node) const;
  std::vector<Offsets> offsets() const;
  // Returns a JSON object, which src/groups/group.ts describes. Its times count from `begin_ns`.
  // REQUIRE: the scenario fits.
  std::string show(const RecordKeys& keys, int64_t begin_ns) const;

 private:
  static constexpr int32_t kNoOwner = -1;

  struct Record {
    int reads = 0;  // how often a poll has returned it
    int processed = 0;
  };
  struct Handover {
    int64_t time_ns = 0;
    int32_t owner = kNoOwner;
  };
  struct Partition {
    int32_t owner() const { return handovers.empty() ? kNoOwner : handovers.back().owner; }
    Record& at(Offset offset);
    void hand_over(const Handover& handover);

    std::vector<Record> records;  // by offset
    std::vector<Handover> handovers;
    Offset position = -1;  // of the owner
    Offset committed = -1;
  };

  void on(const history::CommitSent& event);
  void on(const history::CommitAnswered& event);
  void on(const history::OffsetExpired& event);
  void on(const history::LeaderBegan& event);
  void on(const server::RequestReceived& event);

  void on(Member& member, const history::GroupJoining& event);
  void on(Member& member, const history::GroupAssigned& event);
  void on(Member& member, const history::GroupRevoked& event);
  void on(Member& member, const history::PositionReset& event);
  void on(Member& member, const history::Polled& event);
  void on(Member& member, const history::WorkBegan& event);
  void on(Member& member, const history::RecordProcessed& event);
  void on(Member& member, const history::CommittedFound& event);
  void on(Member& member, const history::ClientStopped& event);
  void on(Member& member, const history::NodeCrashed& event);
  void on(Member& member, const history::NodeStopped& event);
  void on(Member& member, const history::FaultInjected& event);
  void on(Member& member, const history::FaultHealed& event);

  // Notes that the application has received the records up to `end`. Returns how many of them the
  // group had received before.
  int64_t receive(Member& member, const PartitionId& id, Offset end);
  void release(const PartitionId& id, int32_t node);
  void end_process(Member& member, const char* state);
  // Returns a letter for each record: see Fate in src/groups/group.ts.
  std::string fates_of(const PartitionId& id, size_t count) const;
  std::string name_of(int32_t node) const;

  const std::string group_;
  EventHeader event_;                  // the current one
  std::map<int32_t, Member> members_;  // by node
  std::map<PartitionId, Partition> partitions_;
  std::map<EventId, std::vector<history::GroupOffset>> commits_;  // those without an answer
};

}  // namespace faultline::playground
