// SPDX-License-Identifier: Apache-2.0
// ProgramPlaces: the places that applications pass, just before and after their effects on the
// outside. It decides at which of them a waiting kill or power loss strikes.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "scenarios/harness/run/simulation.h"
#include "sim/world/world.h"

namespace faultline::scenarios {

class ProgramPlaces {
 public:
  explicit ProgramPlaces(sim::World& world) : world_(world) {}

  // Notes that an application is about to have an effect, such as "the Produce to orders", or has
  // just had it. Returns true if a fault strikes here: the program must then do nothing more.
  bool pass(NodeId node, const std::string& effect, bool is_after);
  void restart(NodeId node) { programs_[node].last.clear(); }
  // Returns each kind of place that was passed so far, in the order of time.
  std::vector<PassedPlace> list(Instant begin) const;

 private:
  struct Kind {
    uint64_t count = 0;
    Instant last{};
    std::vector<Instant> times;  // of every `stride`-th passage
    uint64_t stride = 1;
    std::string next;  // the effect that followed it the last time
  };
  struct Program {
    std::map<std::string, Kind> kinds;
    std::string last;  // the place after the latest effect of the present process
  };

  bool draws(const Program& program, const std::string& place, uint32_t fault) const;

  sim::World& world_;
  std::map<NodeId, Program> programs_;
};

}  // namespace faultline::scenarios
