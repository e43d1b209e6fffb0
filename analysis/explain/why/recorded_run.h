// SPDX-License-Identifier: Apache-2.0
// Provides a run with all its events in memory, from a scenario, or from the file of a run that was
// recorded without them. Runs are deterministic: repeating one restores its events.
#pragma once

#include <optional>
#include <string>

#include "broker/base/result.h"
#include "scenarios/harness/run/branch.h"
#include "scenarios/harness/run/simulation.h"
#include "sim/trace/run_file.h"

namespace faultline::why {

// Turns a run that kept its events into a run file. Moves the events out of `result`. `branch` is
// set if the run was one of several futures (run_branch).
sim::RunFile to_run_file(const scenarios::Scenario& scenario, scenarios::RunResult& result,
                         const std::optional<scenarios::Branch>& branch = std::nullopt);
std::optional<scenarios::Branch> branch_of(const sim::RunFile& run);
// Runs a scenario and keeps all events. The verdict is in info.verdict.
sim::RunFile record_run(const scenarios::Scenario& scenario, const scenarios::RunOptions& options);

// Repeats a run of `scenario` with its seed and choices, and otherwise with these options. Fails
// with kCorrupt if the run differs from the recorded one in this build.
Result<sim::RunFile> repeat(const sim::RunFile& run, const scenarios::Scenario& scenario,
                            scenarios::RunOptions options);

// Restores the events of a run whose file lacks some, by repeating it. `host` starts its
// applications, if it has any. Fails with kInvalidArgument if the scenario is not valid in this
// build, with kDenied if an application may not start, and with kCorrupt if the run differs from
// the recorded one in this build.
Result<sim::RunFile> with_events(sim::RunFile run,
                                 const scenarios::ApplicationHost* host = nullptr);

// Returns the scenario of a run. Errors use `name` as the name of the file.
Result<scenarios::Scenario> scenario_of(const sim::RunFile& run, const std::string& name);
// Returns its text. If an earlier release has recorded the run, the text names that release.
std::string scenario_text_of(const sim::RunInfo& run);

}  // namespace faultline::why
