// SPDX-License-Identifier: Apache-2.0
// AccountKeeper: keeps the account of a run (account.h) while the run goes on. Its memory grows
// with the number of clients and partitions, not of records: the fate of each record is in the
// histories.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "broker/base/indexed_map.h"
#include "broker/history/programs.h"
#include "model/check/account.h"
#include "model/check/duration_counts.h"
#include "model/check/read_offsets.h"
#include "model/state/by_partition.h"
#include "model/state/event_bus.h"
#include "model/state/partition_histories.h"

namespace faultline::check {

struct RecordCounts;

class AccountKeeper : public ClusterReader {
 public:
  explicit AccountKeeper(const std::vector<AccountedClient>& clients);

  void on(const Moment& moment, const RecordSent& event);
  void on(const Moment& moment, const SendResolved& event);
  void on(const Moment& moment, const ReaderPolled& event);
  void on(const Moment& moment, const InPartition<history::PositionReset>& event);
  void on(const Moment& moment, const InPartition<history::RecordsDropped>& event);
  void on(const Moment& moment, const InPartition<history::PassedOver>& event);
  void on(const Moment& moment, const history::SendRefused& event);
  void on(const Moment& moment, const history::WorkBegan& event);
  void on(const Moment& moment, const InPartition<history::OldTimestamp>& event);
  void on(const Moment& moment, const history::ClientStarted&);
  void on(const Moment& moment, const history::ClientStopped& event);
  void on(const Moment& moment, const InPartition<history::LogStartMoved>& event);
  void on(const Moment& moment, const history::LogAppended& event);
  void on(const Moment& moment, const history::LeaderBegan& event);
  void on(const Moment& moment, const TailRemoved& event);
  void on(const Moment& moment, const ByReader<history::ReadThrough>& event);
  void on(const Moment& moment, const history::NodeCrashed&);
  // The group of an application is known only when it joins.
  void on(const Moment& moment, const history::GroupJoining& event);
  void on(const Moment& moment, const PartitionDeleted& event);

  // Returns the account of a run that has reached `end_ns`.
  Account close(const ClientHistory& clients, const PartitionHistories& logs,
                const RecordCounts& records, int64_t end_ns) const;

 private:
  struct Client {
    ClientAccount account;
    uint32_t group = 0;  // index of its group, if it reads
    bool is_at_work = false;
    uint64_t worked = 0;  // records, if its application takes time for them
    DurationCounts latency;
  };
  // The progress of a group in one partition.
  struct Progress {
    // Returns how many records in the unread range [from, end) it should have read.
    uint64_t missed(const PartitionHistory& log, Offset from, Offset end) const;

    ReadOffsets read;
    ReadOffsets passed;    // offsets without a record for it: markers and aborted records
    Offset position = -1;  // offset of the next record
    uint32_t reader = 0;   // client at this position
    Offset begin = 0;      // where auto.offset.reset first put it
    // Records below `begin` count as missed only if they were acked after this time.
    int64_t known_ns = 0;
  };
  struct Log {
    // Returns whether a cut removed the record that was at `offset` in this incarnation.
    bool was_cut(Offset offset, uint32_t incarnation) const;

    // (incarnation that the cut ended, first offset removed), both ascending. A later cut replaces
    // those that removed less.
    std::vector<std::pair<uint32_t, Offset>> cuts;
    std::map<uint32_t, Progress> progress;  // by group
    Offset shown_end = 0;                   // the end that the last reader was shown
    int64_t made_ns = 0;                    // when it was created again after a deletion
    bool has_old_timestamps = false;
    // Unread records that retention.ms deleted, by offset. Only those that were sent before this
    // time had been in the log for so long.
    std::map<Offset, int64_t> expired_unread;
  };

  Client* client_of(int32_t node);
  // Returns the time at which the group began to read the topic.
  int64_t began(uint32_t group, const PartitionHistory& log, int64_t now_ns) {
    return began_.emplace(std::pair(group, log.name().topic), now_ns).first->second;
  }
  Log& log_of(const PartitionHistory& log);
  // Returns whether retention.ms deleted the unread record although it had been sent more recently.
  bool was_deleted_for_its_timestamp(const Send& send) const;
  // Returns the progress of the client's group, and makes the client its reader.
  Progress& take_over(Client& client, const PartitionHistory& log);
  void close_reading(const std::vector<const PartitionHistory*>& logs,
                     std::vector<Client>& clients) const;
  void close_losses(const ClientHistory& history, const std::vector<const PartitionHistory*>& logs,
                    const RecordCounts& records, std::vector<Client>& clients) const;
  void close_order(const ClientHistory& history, int64_t end_ns,
                   std::vector<Client>& clients) const;

  std::vector<Client> clients_;
  IndexedMap<int32_t, uint32_t> by_node_;
  uint32_t group_count_ = 0;
  std::map<std::string, uint32_t> groups_;                     // by name
  std::map<std::pair<uint32_t, std::string>, int64_t> began_;  // by group and topic
  std::deque<Log> logs_;                                       // by PartitionHistory::number()
  mutable ByPartition<Offset> leaders_ends_;                   // a look-up adds a missing entry
  std::set<EventId> old_sends_;                                // of records with old timestamps
};

}  // namespace faultline::check
