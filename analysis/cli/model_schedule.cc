// SPDX-License-Identifier: Apache-2.0
// `faultline model schedule`: turns a counterexample of a model into a scenario for the simulator.
#include <fmt/format.h>

#include "analysis/cli/files.h"
#include "analysis/cli/verbs.h"
#include "model/specs/quorum_schedule.h"
#include "model/specs/replicas_schedule.h"
#include "scenarios/harness/run/simulation.h"
#include "scenarios/harness/schema/parse.h"
#include "scenarios/harness/schema/releases.h"

namespace faultline::cli {
namespace {

constexpr uint64_t kSeedsMax = 100;

// For a model of a cluster, uses the first seed with which the run ends as the model says.
Result<std::string> scenario_of(const sim::RunFile& run, model::RulesInForce rules) {
  const bool is_of_quorum = run.info.scenario.starts_with("quorum/");
  if (!is_of_quorum && !run.info.scenario.starts_with("replicas/"))
    return model::idempotence_schedule(run, rules);
  const auto schedule = is_of_quorum ? model::quorum_schedule : model::replicas_schedule;
  for (uint64_t seed = 1; seed <= kSeedsMax; ++seed) {
    TRY_ASSIGN(const std::string text, schedule(run, model::RulesInForce::kAsInTheModel, seed));
    const scenarios::ParseOutcome outcome =
        scenarios::parse_scenario(scenarios::with_release(text), "schedule");
    ASSERT(outcome.ok());
    const check::CheckReport report =
        scenarios::run_scenario(outcome.scenario, {.seed = seed}).report;
    const bool is_violated = report.verdict == check::Verdict::kViolated;
    if (is_violated && scenarios::is_as_expected(outcome.scenario, report))
      return schedule(run, rules, seed);
  }
  return fail(
      ErrorCode::kNotFound,
      fmt::format("no seed up to {} leads the simulated cluster to this failure", kSeedsMax));
}

}  // namespace

Exit model_schedule(const ModelOptions& options, const Console& console) {
  const Result<std::string> bytes = read_file(options.name);
  if (!bytes) {
    console.complain(
        fmt::format("faultline: cannot read {}: {}\n", options.name, bytes.error().detail));
    return Exit::kNoInput;
  }
  const Result<sim::RunFile> run = sim::decode_run(as_bytes(*bytes));
  if (!run) {
    console.complain(
        fmt::format("faultline: {} is not a recorded run: {}\n", options.name, run.error().detail));
    return Exit::kBadUsage;
  }
  const auto rules =
      options.all_rules ? model::RulesInForce::kAll : model::RulesInForce::kAsInTheModel;
  const Result<std::string> text = scenario_of(*run, rules);
  if (!text) {
    console.complain(
        fmt::format("faultline model schedule: {}: {}\n", options.name, text.error().detail));
    return Exit::kBadUsage;
  }
  console.print(scenarios::with_release(*text));
  return Exit::kHeld;
}

}  // namespace faultline::cli
