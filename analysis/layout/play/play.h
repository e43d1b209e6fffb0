// SPDX-License-Identifier: Apache-2.0
// Simulates failures of a layout with the real broker code, and compares the fate of each partition
// with the prediction of the score.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/layout/read/cluster.h"
#include "broker/base/time.h"
#include "scenarios/harness/schema/parse.h"

namespace faultline::layout {

enum class Fate : uint8_t {
  kServed,    // has a leader and accepts acks=all
  kRefusing,  // has a leader, but too few running in-sync replicas for acks=all
  kOffline,   // no broker can lead it
};

inline constexpr uint32_t kNobody = UINT32_MAX;

// The state of each partition of the layout after a failure.
struct Aftermath {
  std::vector<Fate> fates;
  std::vector<uint32_t> leaders;  // indices of brokers in the layout, or kNobody

  size_t count(Fate fate) const;
};

struct PlayedFailure {
  std::vector<uint32_t> down;
  std::optional<uint32_t> rack;  // set if a whole rack fails
  bool loses_majority = false;   // of the controllers
  Aftermath predicted;
  Aftermath played;
  uint64_t lost = 0;                // as `faultline run` counts them
  std::string stopped_because;      // why the run did not finish
  std::vector<uint32_t> differing;  // partitions whose fate differs from the prediction

  bool is_as_predicted() const { return differing.empty() && lost == 0 && stopped_because.empty(); }
};

struct PlayTerms {
  std::vector<size_t> sizes = {1, 2};  // how many brokers fail together
  bool racks = false;                  // also simulate the failure of each whole rack
  Duration time = seconds(60);         // limit of real time for the failures that may be left out
  size_t jobs = 1;
  std::vector<scenarios::Override> settings;  // overrides for the scenario
  // Simulates every shards-th failure, beginning with the shard-th. Together, the shards cover all
  // failures, on as many machines.
  uint64_t shard = 1;
  uint64_t shards = 1;
  std::function<bool()> is_interrupted;  // if it returns true, no further failure begins
  // Called after each failure, and occasionally before the first one.
  std::function<void(size_t played, size_t of, size_t differing)> on_progress;
};

struct Playing {
  std::vector<uint32_t> leaders;        // leader of each partition before any failure
  std::vector<PlayedFailure> failures;  // ordered by predicted harm, worst first
  size_t asked = 0;                     // including the failures that did not fit into the time
  std::string stopped_because;          // why the cluster did not even start
  std::vector<std::string> notes;       // of the layout, and what the simulation assumed or dropped

  size_t differing() const;
  size_t leaders_moved(const Aftermath& aftermath) const;
  // Returns the first failure that differs from its prediction, otherwise the worst one; null if
  // none was simulated.
  const PlayedFailure* most_telling() const;
};

// Simulates all failures of one broker or one rack, and at least the 100 worst of the others. Fails
// with kInvalidArgument if the layout cannot be simulated or a setting does not exist.
Result<Playing> play(const Cluster& cluster, const PlayTerms& terms);

// Returns the scenario of one failure, for `faultline run`.
Result<std::string> failure_scenario(const Cluster& cluster, const PlayTerms& terms,
                                     const PlayedFailure& failure);

std::string playing_text(const Cluster& cluster, const Playing& playing);
std::string playing_json(const Cluster& cluster, const Playing& playing);

}  // namespace faultline::layout
