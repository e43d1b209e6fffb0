// SPDX-License-Identifier: Apache-2.0
// Stage: what is visible of a run in progress: machines with their logs, clients with their
// accounts, and the records sent since the last call of show(). The brokers report the state of
// their logs; the rest comes from events.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/explain/report/journal.h"
#include "analysis/explain/report/log_lines.h"
#include "analysis/explain/story/acked_records.h"
#include "analysis/web/playground/captions.h"
#include "analysis/web/playground/group_stage.h"
#include "analysis/web/playground/record_keys.h"
#include "broker/server/server_events.h"
#include "scenarios/harness/run/session.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/trace/recorder.h"

namespace faultline::playground {

class Stage final : public sim::EventObserver {
 public:
  explicit Stage(const scenarios::Scenario& scenario);

  void on_event(const sim::EventView& event) override;
  // Returns a JSON object, which src/scene.ts describes.
  std::string show(const scenarios::Session& session);
  // Returns what the tour about groups shows, or nothing if the scenario does not fit it.
  std::optional<std::string> show_group(int64_t begin_ns) const;

 private:
  struct Machine {
    std::string name;
    bool only_controls = false;
    std::string state = "off";  // "up", "stopped", "killed", "dark" (no power), "paused"
    int cuts = 0;               // active faults that isolate it
    std::string writer;         // the client whose request it handles
    std::vector<scenarios::ReplicaView> replicas;  // as it last reported them
    int32_t vote = -1;                             // the candidate for which it last voted
    int64_t voted_ns = 0;
  };
  struct Client {
    std::string name;
    std::string group;  // of a consumer; empty: none
    bool writes = false;
    bool wants_acks = true;
    uint64_t sent = 0;
    uint64_t acked = 0;
    std::map<std::string, uint64_t> refused;
    uint64_t read = 0;
    uint64_t read_in_vain = 0;                               // no longer in the log
    std::map<report::AckedRecords::Partition, Offset> next;  // the next offset to read
    int64_t answered_ns = -1;                                // time of the last answer
    std::string error;                                       // the last one since its last success
    int64_t patience_ns = 0;                                 // how long it waits for an answer
    // For records that have had no answer yet.
    bool is_asking = false;
    int64_t heard_ns = -1;  // its last heartbeat at a coordinator
  };
  struct Move {
    uint64_t count = 0;
    std::string error;
  };
  using Partition = report::AckedRecords::Partition;
  struct Range {
    Offset from = 0;
    Offset to = 0;  // exclusive
  };

  using Leaders = std::map<Partition, const scenarios::ReplicaView*>;

  void on(const history::NodeStarted& event);
  void on(const history::NodeCrashed& event);
  void on(const history::NodeStopped& event);
  void on(const history::FaultInjected& event);
  void on(const history::FaultHealed& event);
  void on(const history::LeaderBegan& event);
  void on(const history::VoteGiven& event);
  void on(const server::RequestReceived& event);
  void on(const server::RequestRefused& event);
  void on(const history::LogAppended& event);
  void on(const history::SendInvoked& event);
  void on(const history::SendAcked& event);
  void on(const history::SendFailed& event);
  void on(const history::SendUnknown& event);
  void on(const history::FetchSent& event);
  void on(const history::Polled& event);
  void on(const history::PositionReset& event);

  Partition answered(int64_t send_id, const std::string& error);
  void move(const std::string& from, const std::string& to, std::string what, uint64_t count,
            const std::string& error = {});
  // Returns the offsets of records that a client had been promised, or had read, and that a later
  // leader did not have. New records may have reused the first of these offsets.
  Range lost_range(const Partition& partition) const;
  Leaders leaders_now() const;
  bool is_in_sync(int32_t node, const scenarios::ReplicaView& replica) const;
  std::string leader_of(const Partition& partition) const;
  // These three return JSON, whose header is too heavy for this one.
  auto logs_json(int32_t node, const Leaders& leaders) const;
  auto broker_json(int32_t node, const scenarios::Session& session, const Leaders& leaders) const;
  auto client_json(int32_t node, int64_t now_ns) const;

  int32_t node_ = -1;  // of the current event
  int64_t time_ns_ = 0;
  std::map<int32_t, Machine> brokers_;
  std::map<int32_t, Client> clients_;
  report::AckedRecords records_;
  std::map<Partition, Range> read_in_vain_;
  std::map<std::pair<int32_t, int64_t>, Partition> sends_;  // sends that have had no answer yet
  std::map<std::tuple<std::string, std::string, std::string>, Move> moves_;
  report::LogLines logs_;
  report::Journal journal_;
  Captions captions_;
  RecordKeys keys_;
  std::map<std::string, GroupStage> groups_;  // by group.id
  const bool fits_group_tour_;
};

}  // namespace faultline::playground
