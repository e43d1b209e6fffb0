// SPDX-License-Identifier: Apache-2.0
// GroupStage: what the story about groups shows of a run, according to the events of its clients:
// which consumer reads each partition, how far it is, and what became of each record.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "broker/history/compaction.h"
#include "broker/history/groups.h"
#include "broker/history/machines.h"
#include "broker/history/sends.h"
#include "broker/history/work.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/trace/recorder.h"

namespace faultline::playground {

class GroupStage {
 public:
  // Returns whether the scenario is like cafe/group.json: it has one topic, one producer with at
  // most 26 keys, and the members of one group, which have record_time and application.commit.
  static bool fits(const scenarios::Scenario& scenario);

  // REQUIRE: fits(scenario).
  explicit GroupStage(const scenarios::Scenario& scenario);

  void on_event(const sim::EventView& event);
  // Returns a JSON object, which src/groups/group.ts describes. Its times count from `begin_ns`.
  std::string show(int64_t begin_ns) const;

 private:
  static constexpr int32_t kNoOwner = -1;

  struct Record {
    char key = '?';  // 'A' is key-0. Producers report keys only for compacted topics.
    int reads = 0;   // how often a poll has returned it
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
  // A member has received the records of [unfinished, position), and has yet to process them.
  struct Progress {
    Offset unfinished = 0;
    Offset position = 0;
  };
  struct Member {
    std::string name;
    std::string state = "absent";              // "joining", "member", "stopped", "killed"
    int drifts = 0;                            // active faults that change its speed
    std::map<int32_t, Progress> progress;      // by partition
    std::vector<history::GroupOffset> commit;  // the latest; it waits for each answer
  };
  struct Send {
    int32_t partition = 0;
    char key = '?';
  };

  void on(const history::RecordKeyed& event);
  void on(const history::SendInvoked& event);
  void on(const history::SendAcked& event);

  void on(Member& member, const history::GroupJoining& event);
  void on(Member& member, const history::GroupAssigned& event);
  void on(Member& member, const history::GroupRevoked& event);
  void on(Member& member, const history::PositionReset& event);
  void on(Member& member, const history::WorkBegan& event);
  void on(Member& member, const history::RecordProcessed& event);
  void on(Member& member, const history::CommitSent& event);
  void on(Member& member, const history::CommitAnswered& event);
  void on(Member& member, const history::CommittedFound& event);
  void on(Member& member, const history::NodeCrashed& event);
  void on(Member& member, const history::NodeStopped& event);
  void on(Member& member, const history::FaultInjected& event);
  void on(Member& member, const history::FaultHealed& event);

  void release(int32_t number);
  void end_process(Member& member, const char* state);
  // Returns a letter for each record: see Fate in src/groups/group.ts.
  std::string fates_of(int32_t number) const;
  std::string name_of(int32_t node) const;

  int32_t node_ = -1;  // of the current event
  int64_t time_ns_ = 0;
  std::map<int32_t, Member> members_;  // by node
  std::map<int32_t, Partition> partitions_;
  std::map<uint64_t, char> letters_;  // by the hash of the key
  std::map<uint64_t, char> unsent_;   // keys, by the digest of their record
  std::map<int64_t, Send> sends_;     // those without an ack
};

}  // namespace faultline::playground
