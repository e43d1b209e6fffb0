// SPDX-License-Identifier: Apache-2.0
// ShareHost: serves the partitions that this broker leads to share groups (KIP-932). It knows which
// member reads in which session and has which records, and stores each change with the share
// coordinator before a member learns of it.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "broker/env/scope.h"
#include "broker/env/sync.h"
#include "broker/server/share_progress.h"
#include "broker/share/core/record_states.h"

namespace faultline::server {

struct BrokerContext;

struct SharedPartition {
  std::optional<share::RecordStates> states;  // none: not loaded yet
  share::ShareState stored;                   // what the coordinator has
  uint64_t loads = 0;                         // how often the state was loaded
  Mutex turn;                                 // held while the state is loaded or stored
};

// A group's own configurations, or else the broker's.
struct ShareGroupSettings {
  share::Limits limits;
  Duration lock_duration;  // the time that a member has for a record
  bool is_read_committed = false;
  bool may_renew = true;
};

class ShareHost {
 public:
  using Error = wire::KafkaError;
  using PartitionId = std::pair<Uuid, int32_t>;

  explicit ShareHost(BrokerPeers& peers) : peers_(peers), progress_(peers) {}
  // Call it before the first request. `broker` must outlive this object.
  void set_broker(BrokerContext& broker);
  Task<Result<void>> abort();

  // A member's session at this broker: the partitions that it reads here.
  struct Session {
    int32_t epoch = 1;  // of the next request
    std::set<PartitionId> partitions;
    uint64_t connection = 0;
  };
  struct Opened {
    Error error = Error::kNone;
    Session* session = nullptr;  // null: the request ends the session
  };
  static constexpr int32_t kFirstEpoch = 0;
  static constexpr int32_t kLastEpoch = -1;
  // Opens the session, or checks that the request is the next one in it. Valid until the next
  // await.
  Opened open_session(const std::string& group, const std::string& member, int32_t epoch,
                      uint64_t connection);
  // Returns null if the session has ended.
  const Session* find_session(const std::string& group, const std::string& member) const;
  // Ends the session, and gives the member's records to others.
  void end_session(const std::string& group, const std::string& member);
  // Ends the sessions of a connection, as Kafka does: its client has gone.
  void disconnected(uint64_t connection);

  // Loads the state of a partition that this broker leads, takes back the records whose time is
  // over, and forgets those that the log has deleted. Afterwards find() returns the state.
  Task<Error> refresh(share::ShareKey key);
  // Returns null unless the state was loaded in the present leader epoch. Valid until the next
  // await.
  share::RecordStates* find(const share::ShareKey& key);
  // Stores the present state. If that fails, it is read again before it is used.
  Task<Error> store(share::ShareKey key);
  // Emits what members have taken, or lost without a verdict, since `before`.
  void tell(const share::ShareKey& key, const share::RecordStates& before,
            const share::RecordStates& after, std::string_view reason) const;
  // Deletes what a group has finished, in all these partitions at the same time. Returns an error
  // if it remains in one of them.
  Task<Error> remove(std::vector<share::ShareKey> keys);
  // Forgets a state that an administrator has changed or deleted elsewhere.
  void forget(const share::ShareKey& key);

  // What the share coordinators know, for administrators.
  ShareProgress& progress() { return progress_; }
  BrokerPeers& peers() { return peers_; }
  const share::ShareRules& rules() const;
  ShareGroupSettings settings_of(const std::string& group) const;

 private:
  Task<Error> load(share::ShareKey key, log::Log* log, LeaderEpoch epoch);
  Task<Error> start_states(share::ShareKey key, log::Log* log, SharedPartition* shared);
  void release(const std::string& group, const std::string& member);
  Task<void> try_store(share::ShareKey key);
  Task<void> remove_one(share::ShareKey key, Error* error);

  BrokerPeers& peers_;
  ShareProgress progress_;
  BrokerContext* broker_ = nullptr;
  std::map<share::ShareKey, SharedPartition> shared_;
  std::map<std::pair<std::string, std::string>, Session> sessions_;  // by group and member
  std::optional<Scope> releases_;  // last: its fibers use the rest
};

}  // namespace faultline::server
