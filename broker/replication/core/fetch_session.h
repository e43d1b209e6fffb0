// SPDX-License-Identifier: Apache-2.0
// FetchSession: the follower's side of a fetch session (KIP-227). The leader remembers the fetched
// partitions, so a request only lists those whose position has changed since the last one. Pure: a
// value.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "broker/base/ids.h"
#include "broker/base/indexed_map.h"

namespace faultline::replication {

// The end of the follower's log, and the other fields that the leader needs.
struct FetchPoint {
  LeaderEpoch leader_epoch = 0;
  Offset offset = 0;
  LeaderEpoch last_epoch = -1;  // of the last record before `offset`
  Offset log_start = 0;
  bool operator==(const FetchPoint&) const = default;
};

class FetchSession {
 public:
  using Key = std::pair<Uuid, int32_t>;  // the topic's id, and the partition
  // The next request. It has a FetchPoint for each partition in `named`.
  struct Question {
    int32_t session_id = 0;
    int32_t session_epoch = 0;
    std::vector<Key> named;
    std::vector<Key> forgotten;
    bool operator==(const Question&) const = default;
  };

  void fetch_from(const Key& key, const FetchPoint& point);
  void forget(const Key& key);
  // Returns null if the partition is not fetched.
  const FetchPoint* point_of(const Key& key) const;
  bool is_empty() const { return points_.empty(); }

  Question ask();
  // Handles the response to the last request. `session_id` 0: the leader has no room for a session.
  void answered(int32_t session_id);
  // Makes the next request open a new session. Call it after a response was not used, because the
  // leader tells a session each high watermark only once.
  void start_over() { epoch_ = 0; }

  bool operator==(const FetchSession&) const = default;

 private:
  int32_t id_ = 0;
  int32_t epoch_ = 0;       // of the next request; 0: a new session, which lists all partitions
  int32_t next_epoch_ = 0;  // epoch after the next response
  IndexedMap<Key, FetchPoint> points_;
  std::set<Key> moved_;      // partitions to list in the next request
  std::set<Key> forgotten_;  // partitions to remove with the next request
};

}  // namespace faultline::replication
