// SPDX-License-Identifier: Apache-2.0
// Formats the outcome of a run: first each harm, then whether the run has passed, then the details.
#pragma once

#include <string>

#include "analysis/cli/console.h"
#include "analysis/cli/verbs.h"
#include "analysis/support/output/outcome_text.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/run/simulation.h"

namespace faultline::cli {

Exit exit_of(check::Verdict verdict);

// Returns "LOST      562 of 2,055 acknowledged records" and the like, indented by `indent`.
std::string outcome_text(const report::OutcomeLines& lines, const Console& console,
                         size_t indent = 0);
// Returns the outcome, and which run it is: "RUN       first-light  seed 7  fingerprint ...".
std::string verdict_text(const std::string& scenario, const scenarios::RunResult& result,
                         const Console& console, const report::OutcomeLines& warnings = {});
// Returns a line WARNING if the simulated brokers do not follow the rules of a release of Kafka.
report::OutcomeLines rules_warning(const scenarios::Scenario& scenario);
// Returns the line that names what the built-in brokers and clients model, and points to -v.
std::string models_text(const scenarios::Scenario& scenario, const Console& console);
// Returns one line for each client, with what it experienced.
std::string account_text(const check::Account& account, const Console& console);
// Says which safety rules the simulated brokers and clients had; names those that were off if
// `is_verbose`.
std::string rules_text(const scenarios::Scenario& scenario, const Console& console,
                       bool is_verbose);
// Returns the evidence of violations. With `is_verbose`, also what each fault did and what was
// checked.
std::string run_text(const scenarios::Scenario& scenario, const scenarios::RunResult& result,
                     const Console& console, bool is_verbose = false);

}  // namespace faultline::cli
