// SPDX-License-Identifier: Apache-2.0
// Receipts: which records each group, queue or lone consumer has received, by their values. From
// that follow the records that it has read again, skipped or left unfinished.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "broker/history/commits.h"
#include "broker/history/shares.h"
#include "model/harm/parties.h"
#include "model/harm/sent_records.h"

namespace faultline::check {

// What one client has read. ClientAccount describes the fields.
struct ReadCounts {
  uint64_t read = 0;
  uint64_t read_again = 0;
  uint64_t skipped = 0;
  uint64_t given_up = 0;
  uint64_t unfinished = 0;  // received, and far from being processed at the end
  uint64_t lag_max = 0;
  // Of a program: `read` and `read_again`, by group and topic.
  std::map<std::pair<std::string, std::string>, std::pair<uint64_t, uint64_t>> parts;
};

// By then, a group that has begun has a position in all existing partitions.
inline constexpr int64_t kStartsWithinNs = 10'000'000'000;

class Receipts {
 public:
  struct Receipt {
    bool is_of(uint64_t record) const {
      return times > 0 && digest == static_cast<uint32_t>(record);
    }

    uint32_t digest = 0;  // its lower half
    uint16_t reader = 0;  // the node that received it first
    uint8_t times = 0;
    bool is_passed : 1 = false;    // a marker, or aborted
    bool is_finished : 1 = false;  // a worker has accepted or rejected it
    bool is_last : 1 = false;      // the queue will not deliver it again
  };

  // Both must outlive this object.
  Receipts(Parties& parties, SentRecords& records) : parties_(parties), records_(records) {}

  void on(const Moment& moment, const history::ClientStarted&);
  void on(const Moment& moment, const history::ClientStopped&) { rest(moment); }
  void on(const Moment& moment, const ClientDied&) { rest(moment); }
  void on(const Moment& moment, const history::GroupAssigned& event);
  void on(const Moment& moment, const history::PositionReset& event);
  void on(const Moment& moment, const history::Polled& event);
  void on(const Moment& moment, const history::PassedOver& event);
  void on(const Moment& moment, const history::RecordsDropped& event);
  void on(const Moment& moment, const history::WorkBegan& event);
  void on(const Moment& moment, const history::ShareReceived& event);
  void on(const Moment& moment, const history::ShareWorked& event);
  void on(const Moment& moment, const history::ShareHeard& event);

  Receipt at(const Party& party, const SeenLog& log, Offset offset) const;
  // Returns the counts by node. `wanted`: see SentRecords.
  std::map<int32_t, ReadCounts> count(const std::vector<WantedRecords>& wanted,
                                      int64_t end_ns) const;

 private:
  struct Client {
    ReadCounts counts;
    bool is_at_work = false;
    uint64_t worked = 0;  // records, if its application takes time for them
    int64_t busy_until_ns = 0;
  };
  // The progress of a party in one partition.
  struct Progress {
    const Party* party = nullptr;
    const SeenLog* log = nullptr;
    ByOffset<Receipt> receipts;
    Offset position = -1;  // offset of the next record
    int32_t reader = -1;   // the node at this position
    Offset end = 0;        // after the highest offset that it has received
    Offset begin = 0;      // where it first started to read
    // Records below `begin` count as skipped only if they were acked after this time.
    int64_t known_ns = 0;
    bool is_queue = false;
    bool is_input = false;  // false: a stream reads it only to restore its state
  };

  // Returns null if the event is not from a client of the scenario.
  Progress* progress_of(const Moment& moment, const std::string& topic, int32_t partition);
  void rest(const Moment& moment);
  void receive(const Moment& moment, Progress& progress, const history::PolledRecord& record);
  void count_gaps(const Progress& progress, const WantedRecords& wanted, int64_t end_ns,
                  std::map<int32_t, ReadCounts>& counts) const;

  Parties& parties_;
  SentRecords& records_;
  IndexedMap<int32_t, Client> clients_;                           // by node
  IndexedMap<std::pair<uint32_t, uint32_t>, Progress> progress_;  // by party and log
  // When a party began to read a topic; with "", when it first started.
  std::map<std::pair<uint32_t, std::string>, int64_t> began_;
};

}  // namespace faultline::check
