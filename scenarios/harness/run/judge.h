// SPDX-License-Identifier: Apache-2.0
// Configures the checkers of a run and computes its verdict. A recorded run gets the same verdict
// as the original run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/check/ledger.h"
#include "model/check/suite.h"
#include "scenarios/harness/run/branch.h"
#include "scenarios/harness/run/budget.h"
#include "scenarios/harness/schema/scenario.h"
#include "sim/faults/plan.h"
#include "sim/trace/event_log.h"

namespace faultline::scenarios {

// Returns the type under which the checkers keep the account of a client.
check::ClientType accounted_as(ClientType type);

// Returns what the checkers need to know about the scenario and its plan.
check::CheckSuite::Options check_options(const Scenario& scenario, const sim::FaultPlan& plan);

// Combines the results of the checkers and the ledger of acknowledged records.
// Keeps only the properties that the scenario selects.
check::CheckReport conclude(const Scenario& scenario, PlanClass plan,
                            const check::LedgerReport& ledger, check::CheckReport report);

// Removes all other properties from the report. `names` are names of
// scenario files; if there are none, all properties stay.
void keep_judged(const std::vector<std::string>& names, check::CheckReport& report);

// Judges the limits of `expect`, and decides the verdict. Call it once, when the report is
// complete.
void give_verdict(const Scenario& scenario, check::CheckReport& report);

// Judges a recorded run from all of its events. `scenario` is the scenario as written; the settings
// that the seed draws are drawn again.
check::CheckReport judge_recorded(const Scenario& scenario, uint64_t seed,
                                  const std::optional<Branch>& branch, const sim::EventLog& events);

}  // namespace faultline::scenarios
