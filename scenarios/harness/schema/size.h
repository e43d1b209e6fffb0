// SPDX-License-Identifier: Apache-2.0
// How large a scenario is, and may be.
#pragma once

#include <cstdint>

#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

inline constexpr int64_t kPartitionsMax = 200'000;
inline constexpr int64_t kTopicsMax = 20'000;
inline constexpr int64_t kClientsMax = 10'000;

struct ScenarioSize {
  int64_t partitions = 0;
  int64_t replicas = 0;
  double records = 0;        // that its producers send
  double memory = 0;         // in bytes: an estimate for a run that keeps no events
  double events_memory = 0;  // what keeping them adds
};

ScenarioSize size_of(const Scenario& scenario);

}  // namespace faultline::scenarios
