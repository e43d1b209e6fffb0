// SPDX-License-Identifier: Apache-2.0
// Events of a run with episodes. See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>

#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

struct EpisodeBegan {
  static constexpr MessageSpec kSpec = event_spec("run.episode_began");
  static constexpr EventType kType = event_type<EpisodeBegan>(0x12b2, kSpec);
  int64_t number = 0;
  void wire(auto& a) { a.field("number", number); }
};

// The cluster has recovered from the faults of an episode, or its time for that is over.
struct EpisodeEnded {
  static constexpr MessageSpec kSpec = event_spec("run.episode_ended");
  static constexpr EventType kType = event_type<EpisodeEnded>(0x12b3, kSpec);
  int64_t recovery_ns = 0;
  std::string rule;  // the condition of recovery that does not hold; empty: all hold
  std::string observed;
  std::string bound;
  void wire(auto& a) {
    a.field("recovery_ns", recovery_ns);
    a.field("rule", rule);
    a.field("observed", observed);
    a.field("bound", bound);
  }
};

}  // namespace faultline::history
