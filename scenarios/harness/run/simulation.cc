// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/simulation.h"

#include "scenarios/harness/run/session.h"
#include "scenarios/harness/schema/description.h"

namespace faultline::scenarios {

RunResult run_scenario(const Scenario& scenario, const RunOptions& options) {
  if (!options.late_plan) return Session(scenario, options).finish();
  RunOptions past = options;
  past.plan = sim::FaultPlan{};
  Session session(scenario, past);
  session.advance(options.late_plan->at);
  for (const sim::PlannedFault& fault : options.late_plan->choose().faults) session.inject(fault);
  return session.finish();
}

bool is_as_expected(const Scenario& scenario, const check::CheckReport& report) {
  const Expectation& expect = scenario.expect;
  if (report.verdict == check::Verdict::kUnknown) return true;
  const bool is_violated = report.verdict == check::Verdict::kViolated;
  if (is_violated != (expect.verdict == Verdict::kViolated)) return false;
  if (!is_violated || expect.violated.empty()) return true;
  const check::PropertyResult* property = report.property(property_id(expect.violated));
  return property != nullptr && property->verdict == check::Verdict::kViolated;
}

}  // namespace faultline::scenarios
