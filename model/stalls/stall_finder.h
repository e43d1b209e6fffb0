// SPDX-License-Identifier: Apache-2.0
// StallFinder: follows what each producer and group waits for in each partition. Twice a second it
// asks for the cause of each wait, and it keeps those waits that become long. While records
// still trickle in, a wait is the age of the oldest waiting record (backlogs.cc).
#pragma once

#include <array>
#include <deque>
#include <map>
#include <set>

#include "broker/base/indexed_map.h"
#include "model/stalls/client_causes.h"
#include "model/stalls/timeline.h"
#include "model/state/by_partition.h"

namespace faultline::check {

class SentRecords;

class StallFinder : public ClusterReader {
 public:
  StallFinder(const EventBus& bus, const Setup& setup, ClientCauses& causes);

  void on(const Moment& moment, const TimePassed&);
  void on(const Moment& moment, const history::ClientStarted& event);
  void on(const Moment& moment, const history::ClientStopped& event);
  void on(const Moment& moment, const history::ClosingBegan&) {
    on(moment, history::ClientStopped{});
  }
  void on(const Moment& moment, const history::NodeCrashed& event);
  void on(const Moment& moment, const RecordSent& event);
  void on(const Moment& moment, const SendResolved& event);
  void on(const Moment& moment, const history::SendRefused& event);
  void on(const Moment& moment, const history::IdentityWanted& event);
  void on(const Moment& moment, const history::IdentityGiven& event);
  void on(const Moment& moment, const history::TransactionEnding& event);
  void on(const Moment& moment, const history::TransactionEnded& event);
  void on(const Moment& moment, const history::BrokerAcked& event);
  void on(const Moment& moment, const history::WatermarkMoved& event);
  void on(const Moment& moment, const TailRemoved& event);
  void on(const Moment& moment, const history::OperationAsked& event);
  void on(const Moment& moment, const history::GroupAssigned& event);
  void on(const Moment& moment, const history::FetchSent& event);
  void on(const Moment& moment, const history::Polled& event);
  void on(const Moment& moment, const history::PassedOver& event);
  void on(const Moment& moment, const history::WorkBegan& event);
  void on(const Moment& moment, const history::ShareBegan& event);
  void on(const Moment& moment, const history::ShareTaken& event);
  void on(const Moment& moment, const history::ShareEnded& event);
  void on(const Moment& moment, const history::CommitSent& event);
  void on(const Moment& moment, const history::CommitAnswered& event);
  void on(const Moment& moment, const history::FaultInjected& event);
  void on(const Moment& moment, const history::FaultHealed& event);
  void on(const Moment& moment, const history::TailStarted& event);

  // Returns the stalls so far, the longest first.
  std::vector<Stall> stalls() const;
  // Describes a wait that began before this time and still lasts. Returns "" if there is none.
  std::string wait_since(int64_t time_ns) const;
  // Returns the records that readers have left while they were far behind, by their first client.
  std::map<std::string, uint64_t> left_unread(const SentRecords& records) const;
  // Returns the longest waits so far, by client. The members of a group share theirs.
  std::map<std::string, Silences> silences() const;
  // Returns the longest time so far between the ack of a record and its read.
  int64_t lag_max_ns() const { return lag_max_ns_; }
  const Timeline& timeline() const { return timeline_; }

 private:
  struct Line;
  // A producer, a group, or a consumer that reads alone.
  struct Party {
    std::string name;
    std::vector<int32_t> clients;
    std::set<int32_t>
        wanting{};  // those that have started and not stopped, even if they have crashed
    bool has_committed = false;
    std::vector<Line*> lines{};
    std::vector<Line*> other_lines{};  // those without a partition
    int64_t wanted_ns = 0;             // since when `wanting` has not been empty
    bool has_failed = false;           // an error has ended its last client
    int64_t served_ns = 0;             // its latest ack or new record
    Silence longest{};
  };
  // A time in which the oldest waiting record of a line was always old.
  struct Backlog {
    int64_t from_ns = 0;
    int64_t age_ns = 0;      // the greatest, of a record that waited since from_ns
    int64_t stalled_ns = 0;  // the longest stall meanwhile
    int64_t inherited = 0;   // records from before its readers had started
    std::vector<Cause> causes{};
  };
  // One activity of a party in one partition, or in none.
  struct Line {
    Party* party = nullptr;
    const PartitionState* partition = nullptr;
    Activity activity = Activity::kWrites;
    // It is not certain that the party waits, so only the time that has a cause counts.
    bool needs_proof = false;
    bool needs_copies = false;
    Offset position = 0;    // after the newest record that has been read
    int64_t since_ns = -1;  // -1: it does not wait
    int64_t sign_ns = 0;    // when it was last known to wait
    size_t number = 0;
    bool is_listed = false;            // in waiting_
    Stall stall{};                     // the causes and refusals of this wait
    std::multiset<int64_t> sent_ns{};  // of the pending sends
    Backlog backlog{};
    int64_t served_ns = 0;
    int64_t unproved_ns = 0;  // how long it had waited before since_ns, without proof
    Silence longest{};
  };
  struct Log {
    Offset end = 0;  // of the acked records
    Offset watermark = 0;
    std::vector<std::pair<Offset, int64_t>> ends;  // each value of `end`, with its time
    bool has_readers = false;                      // those of the setup have their lines
    std::vector<Line*> lines;
  };

  Party* party_of(int32_t node, Activity activity);
  Line& line_of(Party& party, Activity activity, const PartitionState* partition);
  Line* line_of(const Moment& moment, Activity activity, const PartitionState* partition = nullptr);
  void grow(const PartitionState& partition, Offset end);
  void advance(Line& line, Offset position);
  void read(const Moment& moment, const PartitionState& partition, Offset end);
  void begin(Line* line, int64_t after_ns = 0);
  void end(Line* line, bool is_served = true);
  void keep(const Line& line, bool is_served, std::vector<Stall>& stalls) const;
  void refuse(const Moment& moment, Line& line, std::string_view error, uint64_t& count);
  void note_progress(Activity activity);
  Cause cause_of(const Line& line);
  void publish(const Moment& moment, const Line& line, const Cause& cause, int64_t length_ns) const;
  void blame(Line& line, Cause cause, int64_t length_ns);

  static void add_cause(Cause cause, int64_t length_ns, std::vector<Cause>& causes);
  Stall stall_of(const Line& line, Stall stall, int64_t from_ns, int64_t to_ns) const;
  void want(Party& party, int32_t node) const;
  void each_silence(const Line& line, bool is_served, const auto& use) const;
  void note_silence(Line& line, bool is_served);
  int64_t age_of(const Line& line) const;
  int64_t least_age_ns(const Line& line) const;
  void note_age(Line& line);
  void keep_backlog(const Line& line, std::vector<Stall>& stalls) const;

  const EventBus& bus_;
  const Setup& setup_;
  ClientCauses& causes_;
  std::map<std::string, Party> parties_;                // by name
  IndexedMap<int32_t, std::array<Party*, 2>> by_node_;  // as a writer, and as a reader
  std::deque<Line> lines_;
  mutable ByPartition<Log> logs_;  // a look-up adds a missing entry
  std::vector<size_t> waiting_;    // the lines that have waited since the last look
  std::map<std::string, std::set<int32_t>>
      readers_;                    // by topic, or by assigned partition after "="
  std::set<std::string> deleted_;  // topics
  std::vector<Stall> stalls_;
  // By activity: the latest progress of any party, and the long times without any.
  std::array<int64_t, 3> progress_ns_{};
  std::array<std::vector<std::pair<int64_t, int64_t>>, 3> gaps_;
  Timeline timeline_;
  int64_t now_ns_ = 0;
  int64_t lag_max_ns_ = 0;
  int64_t looked_ns_ = 0;
  int64_t tail_ns_ = -1;
  int64_t fault_ended_ns_ = -1;
  int64_t healed_ns_ = -1;  // when the run ended faults that still lasted
};

}  // namespace faultline::check
