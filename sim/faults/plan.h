// SPDX-License-Identifier: Apache-2.0
// FaultPlan: everything that will go wrong in a run, as plain data with absolute times and node
// numbers. It is made before the run and can be edited (design decision D5). A fault keeps its id
// when others are removed, and its draws are keyed by that id, so the remaining faults happen as
// before.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "broker/base/ids.h"
#include "broker/base/prng.h"
#include "broker/base/time.h"
#include "sim/faults/kinds.h"
#include "sim/faults/thread_choice.h"

namespace faultline::sim {

// What a fault does, independent of when and where. One flat struct; each kind reads only the
// fields listed in FaultTraits::parameters.
struct FaultSettings {
  FaultKind kind = FaultKind::kKill;
  Duration duration;  // "for" in scenario files; 0: until healed
  // Delay before the restart after kill, power loss, stop or read-only; not set: when healed.
  std::optional<Duration> restart_after;
  Ratio keep{1, 2};         // chance that an unsynced page was already on the platter
  Ratio reorder{1, 2};      // chance that an arbitrary subset of the writes survives, not a prefix
  Ratio torn{1, 10};        // chance that a surviving page is torn between two sectors
  int64_t times = 1;        // operations, sectors or bits to hit
  std::string files;        // hits only files whose names end with this (".log"); empty: any file
  int64_t after_bytes = 0;  // how many bytes still fit before the disk is full
  Duration by;              // clock step; may be negative
  int64_t ppm = 0;          // clock drift; may be negative
  int64_t factor = 10;      // disk slow: how many times as long each operation takes
  int64_t disk = 0;         // disk faults: the number of the disk, from 1; 0: the last one
  BrokerRelease release = BrokerRelease::kSame;  // stop: with which the process returns
  LinkDirection direction = LinkDirection::kBoth;
  bool one_way = false;  // partition: only what the first group sends is lost
  bool hang = false;     // refuse connections: connection attempts hang instead
  // Kill or power loss of an application: it waits for such a place in the program, such as "before
  // the Produce to orders".
  std::string place;
  std::optional<Duration> within;  // after this time it strikes anywhere; not set: never
  Trigger after = Trigger::kNone;  // it waits for this, likewise
  Duration delay;                  // after the trigger
  int64_t episode = 0;             // if not 0, its time counts from the beginning of this episode
  ThreadChoice thread;
  CutFrom cut_from = CutFrom::kAll;

  static constexpr std::string_view kAnyPlace = "any";
  static constexpr std::string_view kNoPlace = "none";
  bool waits_for_place() const { return !place.empty() && place != kNoPlace; }
};

struct PlannedFault : FaultSettings {
  uint32_t id = 0;  // from 1; unique in the plan and stable when the plan is edited
  NodeId node;
  std::string role;  // if set, the fault hits the node that has this role at that time
  NodeId peer;       // network faults; none (-1) means every other node
  Instant at;        // true time
  Duration latency_p50, latency_p99;        // link slow: latency to add
  std::vector<std::vector<NodeId>> groups;  // partition; empty: isolates the node from all others

  std::string struck;  // after the run: where a fault with a place has struck, and
  Duration waited;     // how long after `at`

  bool waits_for_role() const { return !role.empty() && node.value < 0; }
  // Sets the node. With `cut_from`, the second group has the nodes of that kind.
  void aim_at(NodeId target) {
    node = target;
    if (cut_from == CutFrom::kAll) return;
    groups[0] = {target};
    std::erase(groups[1], target);
  }
};

struct FaultPlan {
  std::vector<PlannedFault> faults;  // ordered by (at, id)
};

// The observed effects of a fault. A fault without any effect proves nothing and must not count as
// coverage.
struct FaultEffects {
  uint32_t fault = 0;
  uint64_t count = 0;  // operations failed, segments held, frames destroyed, ...
  uint64_t bytes = 0;  // dropped, torn or corrupted; 0 for kinds that affect no bytes
  bool operator==(const FaultEffects&) const = default;
};

}  // namespace faultline::sim
