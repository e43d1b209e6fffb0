// SPDX-License-Identifier: Apache-2.0
// Fetch sessions (KIP-227): the broker remembers which partitions a client reads, so that requests
// name only what changed and responses contain only partitions with news. Pure: time and random
// numbers are arguments. To serve a fetch, call begin(), read every target of the plan, and call
// finish(). A partition that was read to its end rests until it changes, so the cost of a fetch
// depends on the amount of new data, not on the number of partitions. Memory is bounded: if there
// is no room for a session, none is opened, which clients understand, and a session that outgrows
// the limit is removed.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "broker/base/ids.h"
#include "broker/base/indexed_map.h"
#include "broker/base/time.h"
#include "broker/replication/partition.h"
#include "broker/wire/messages/fetch.h"

namespace faultline::server {

struct FetchTarget {
  std::string topic;  // if the request names it by id
  Uuid topic_id;
  wire::FetchRequest::Topic::Partition partition;
};

struct FetchPlan {
  enum class Kind : uint8_t { kSessionless, kFull, kIncremental };
  wire::KafkaError error = wire::KafkaError::kNone;  // if set, there is nothing to read
  Kind kind = Kind::kSessionless;
  int32_t session_id = 0;
  int32_t session_epoch = -1;  // of the request
  bool has_ids = false;
  bool is_follower = false;
  std::vector<FetchTarget> targets;
  // The caller sets this for finish(), one entry for each target: true if the target was read to
  // its end and on_change() will report its next change. Empty: no target may rest.
  std::vector<bool> may_rest;
};

class FetchSessionCache final : public replication::PartitionListener {
 public:
  struct Limits {
    size_t sessions = 1'000;  // max.incremental.fetch.session.cache.slots
    size_t bytes = 64 << 20;  // of all that is remembered, roughly
    // A session that was unused for longer may be evicted by any other.
    Duration stale = milliseconds(120'000);
  };
  explicit FetchSessionCache(Limits limits) : limits_(limits) {}

  // `has_ids`: whether the version of the request names topics by id.
  FetchPlan begin(const wire::FetchRequest& request, bool has_ids, Instant now);

  // Returns all partitions that the request reads: those that it names, and those that its session
  // remembers. Returns none if begin() would refuse it.
  std::vector<FetchTarget> read_by(const wire::FetchRequest& request, bool has_ids) const;

  using Answer = wire::FetchResponse::Topic::Partition;
  struct Outcome {
    wire::KafkaError error = wire::KafkaError::kNone;
    int32_t session_id = 0;
    std::vector<size_t> kept;  // indexes of the targets whose answers are sent, in order
  };
  // `answers` must be in the order of the plan's targets. `chance` is a random number from which
  // the id of a new session is derived.
  Outcome finish(const FetchPlan& plan, const std::vector<Answer>& answers, uint64_t chance,
                 Instant now);

  // Removes a session. The next request of its client fails with an error, and the client opens a
  // new one.
  void remove(int32_t id);

  // Wakes the partition in every session where it rests.
  void on_change(const replication::Partition& partition) override;
  // Adds the targets that have woken since begin().
  void add_woken(FetchPlan& plan) const;
  // While a Watch exists, `waiter` is notified when a partition of the plan's session wakes.
  class Watch {
   public:
    Watch(FetchSessionCache& cache, const FetchPlan& plan, replication::PartitionWaiter& waiter);
    Watch(const Watch&) = delete;
    Watch& operator=(const Watch&) = delete;
    ~Watch();

   private:
    FetchSessionCache& cache_;
    const int32_t session_id_;
    replication::PartitionWaiter& waiter_;
  };

  size_t size() const { return sessions_.size(); }
  size_t partition_count() const;
  size_t bytes() const { return bytes_; }

 private:
  using Key = std::tuple<Uuid, std::string, int32_t>;
  using KeyView = std::tuple<const Uuid&, const std::string&, int32_t>;
  struct Resting {
    std::vector<int32_t> sessions;  // in which the partition rests
    size_t users = 0;               // those in which it has ever rested
  };
  struct Cached {
    FetchTarget target;
    int64_t high_watermark = -1;
    int64_t log_start_offset = -1;
    bool is_resting = false;
    std::vector<int32_t>* rests_with = nullptr;  // Resting::sessions
  };
  struct Session {
    int32_t id = 0;
    int32_t epoch = 1;  // expected in the next request
    bool has_ids = false;
    bool is_follower = false;
    Instant created;
    Instant used;
    Instant ranked;          // its time in by_use_, which evict_one() brings up to date
    size_t ranked_size = 0;  // the size by which it is ranked in evictable_by_...
    size_t bytes = 0;
    std::list<Cached> partitions;  // to be read; a partition that had records moves to the end
    std::list<Cached> resting;
    IndexedMap<Key, std::list<Cached>::iterator> index;  // of both lists
    replication::PartitionWaiter* waiter = nullptr;
  };
  // The order of eviction: consumers before followers, small sessions before large ones.
  using Rank = std::tuple<bool, size_t, int32_t>;

  static KeyView key_of(const FetchTarget& target);
  static Rank rank_of(const Session& session);
  void put(Session& session, const FetchTarget& target);
  void forget(Session& session, const Key& key);
  void mark_idle(Session& session, const FetchPlan& plan);
  void wake(Session& session, std::list<Cached>::iterator cached);
  void release(const Cached& cached);
  void wake_everywhere(const KeyView& key);
  void update(Session& session, const wire::FetchRequest& request,
              const std::vector<FetchTarget>& targets);
  int32_t open(const FetchPlan& plan, const std::vector<Answer>& answers, uint64_t chance,
               Instant now);
  bool make_room(const FetchPlan& plan, size_t bytes, Instant now);
  bool evict_one(bool is_follower, size_t size, Instant now);
  void rank(Session& session, Instant now);
  void unrank(const Session& session);

  const Limits limits_;
  size_t bytes_ = 0;
  IndexedMap<int32_t, Session> sessions_;
  IndexedMap<Key, Resting> resting_;
  std::set<std::pair<Instant, int32_t>> by_use_;
  std::set<Rank> evictable_by_all_;  // not new; consumers never evict followers
  std::set<Rank> evictable_by_followers_;
};

}  // namespace faultline::server
