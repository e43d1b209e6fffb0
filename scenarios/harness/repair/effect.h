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

// A repair helps if the same faults still hit, the clients do at least half of their former work,
// it halves the harm or shortens the stall by a fifth, and it adds no harm of the same or a worse
// Rank.
Effect effect_of(const Target& target, const check::Repair& repair, const RunResult& before,
                 const RunResult& after);

}  // namespace faultline::scenarios
