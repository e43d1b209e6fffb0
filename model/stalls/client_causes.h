// SPDX-License-Identifier: Apache-2.0
// ClientCauses: why a producer, consumer or group gets nothing now. It follows the members of
// groups, and asks ClusterCauses about partitions and coordinators.
#pragma once

#include <map>
#include <set>
#include <string>

#include "broker/base/indexed_map.h"
#include "model/stalls/cluster_causes.h"
#include "model/state/open_transactions.h"

namespace faultline::check {

class ClientCauses : public ClusterReader {
 public:
  // A wait of one producer, or of the consumers that share their work.
  struct Waiting {
    const std::vector<int32_t>& clients;
    const PartitionState* partition;  // null: for metadata, or for a coordinator
    int64_t since_ns;
    bool needs_copies;
    Offset position;  // of readers
    bool is_write;
  };

  ClientCauses(const Setup& setup, const ClusterCauses& causes, const Reachability& reach,
               const OpenTransactions& transactions)
      : setup_(setup), causes_(causes), reach_(reach), transactions_(transactions) {}

  void on(const Moment& moment, const TimePassed&) { now_ns_ = moment.header.time_ns; }
  void on(const Moment& moment, const history::ClientStarted& event);
  void on(const Moment& moment, const history::ClientStopped& event);
  void on(const Moment& moment, const history::NodeCrashed& event);
  void on(const Moment& moment, const history::GroupJoining& event);
  void on(const Moment& moment, const history::GroupAssigned& event);
  void on(const Moment& moment, const history::GroupRevoked& event);
  void on(const Moment& moment, const history::GroupRefused& event);
  void on(const Moment& moment, const history::WorkBegan& event);
  void on(const Moment& moment, const history::ShareTaken& event);
  void on(const Moment& moment, const history::ReadsCommitted& event);
  void on(const Moment& moment, const history::IdentityWanted& event);
  void on(const Moment& moment, const history::FetchSent& event);
  // Notes that a broker has rejected a login or a request of this client, or of an unknown one.
  void deny(const EventHeader& event, int32_t client, std::string text);

  Cause of_writes(const Waiting& waiting) const;
  Cause of_reads(const Waiting& waiting) const;
  Cause of_commits(const Waiting& waiting) const;
  int64_t unnoticed_until() const { return reach_.unnoticed_until(); }

 private:
  struct Member {
    std::string group;
    std::string transactional_id;
    bool is_running = false;
    bool is_joining = false;
    bool has_position = false;  // it has fetched since its last assignment
    bool reads_committed = false;
    std::set<uint32_t> partitions;  // by number
    int64_t session_ns = 0;
    int64_t missed_ns = 0;  // until when its coordinator may wait for its last process
    EventId ended = 0;      // the end of that process
    int64_t busy_until_ns = 0;
    int64_t work_ns = 0;  // of its last poll
    int64_t work_records = 0;
    EventId worked = 0;
  };

  const Member& member(int32_t node) const;
  Cause of_group(const Waiting& waiting, int32_t reader) const;
  Cause of_late_polls(const std::vector<int32_t>& clients) const;
  Cause of_reader(const Waiting& waiting, int32_t reader) const;
  Cause of_connections(const Waiting& waiting, int32_t client) const;
  Cause of_fault(const SeenFault& fault, const Waiting& waiting, int32_t client) const;

  const Setup& setup_;
  const ClusterCauses& causes_;
  const Reachability& reach_;
  const OpenTransactions& transactions_;
  IndexedMap<int32_t, Member> members_;                   // all clients, by node
  std::map<int32_t, std::pair<int64_t, Cause>> denials_;  // the latest with its time, by client
  int64_t now_ns_ = 0;
};

}  // namespace faultline::check
