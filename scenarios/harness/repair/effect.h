// SPDX-License-Identifier: Apache-2.0
// Compares a run with its repetition under a candidate repair. It simulates nothing.
#pragma once

#include <array>
#include <string>

#include "scenarios/harness/run/simulation.h"

namespace faultline::scenarios {

// What a repair is for. Exactly one member is set.
struct Target {
  const check::HarmKind* harm = nullptr;
  const check::Stall* stall = nullptr;
};

struct Effect {
  bool helps = false;
  // The least is the best: losses, duplicates, what remains of the target, whether the repair
  // weakens durability, failed records, the longest stall, and mild harm.
  std::array<int64_t, 7> score{};
  std::string text;  // "loses none; writes then stall for 31 s"
};

// Measures the target in both runs, and asks help_of(). The target of a harm is the part with the
// causes of the repair. A repetition proves nothing unless the same faults still hit, and the
// clients do at least half of their former work.
Effect effect_of(const Target& target, const check::Repair& repair, const RunResult& before,
                 const RunResult& after);

}  // namespace faultline::scenarios
