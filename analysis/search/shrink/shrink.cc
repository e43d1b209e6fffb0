// SPDX-License-Identifier: Apache-2.0
#include "analysis/search/shrink/shrink.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>

#include "analysis/search/shrink/oracle.h"
#include "analysis/search/shrink/passes.h"
#include "analysis/search/shrink/signature.h"
#include "scenarios/harness/run/derive_plan.h"
#include "scenarios/harness/run/simulation.h"
#include "scenarios/harness/schema/description.h"
#include "scenarios/harness/schema/parse.h"

namespace faultline::shrink {
namespace {

using scenarios::Scenario;

// Faults come first: a few runs remove halves of them, and people want to know which ones matter.
// Next is what makes later runs steadier or cheaper; then client operations, nodes, topics and
// configs; then remaining random choices; and last, appearance.
constexpr Pass kPasses[] = {
    {"faults", with_fewer_faults},         {"schedule", with_plainer_schedule},
    {"time", with_shorter_time},           {"earlier faults", with_earlier_faults},
    {"time", with_shorter_time},           {"administration", with_less_administration},
    {"operations", with_fewer_operations}, {"clients", with_fewer_clients},
    {"topics", with_fewer_topics},         {"replicas", with_fewer_replicas},
    {"brokers", with_fewer_brokers},       {"configs", with_fewer_configs},
    {"machines", with_plainer_machines},   {"fault parameters", with_plainer_faults},
    {"fault ids", with_faults_renumbered}, {"seed", with_plainer_seed},
    {"round times", with_rounder_faults},
};

// Takes each candidate that still fails, until none does. After a success it continues at the same
// position of the new list: the bolder candidates before it were rejected for a larger scenario, so
// they are tried again last.
bool run_pass(const Pass& pass, Oracle& oracle,
              const std::function<void(std::string_view pass, const Scenario&)>& on_success,
              Scenario& current) {
  bool has_changed = false;
  Candidates candidates = pass.make(current);
  for (size_t at = 0, refused = 0; refused < candidates.size() && !oracle.is_stopped();) {
    at %= candidates.size();
    std::optional<Scenario> smaller = oracle.fails(candidates[at]);
    if (!smaller) {
      ++at;
      ++refused;
      continue;
    }
    current = std::move(*smaller);
    has_changed = true;
    on_success(pass.name, current);
    candidates = pass.make(current);
    refused = 0;
  }
  return has_changed;
}

std::set<std::string_view> broken_promises(const check::CheckReport& report) {
  std::set<std::string_view> broken;
  for (const check::PropertyResult& result : report.properties)
    if (result.verdict == check::Verdict::kViolated) broken.insert(result.property.id);
  return broken;
}

Result<std::string> wanted_signature(const Scenario& scenario, uint64_t seed,
                                     const std::string& property, const ShrinkOptions& options) {
  const scenarios::RunResult result = scenarios::run_scenario(scenario, {.seed = seed});
  if (options.shows && options.shows(scenario, result)) return options.symptom;
  if (options.shows)
    return fail(ErrorCode::kInvalidArgument,
                "the run does not show this symptom: " + options.symptom);
  const std::vector<std::string> all = signatures_of(result.report);
  const bool is_violated = result.report.verdict == check::Verdict::kViolated;
  if (property.empty() && !is_violated)
    return fail(ErrorCode::kInvalidArgument, "the run is " +
                                                 std::string(to_string(result.report.verdict)) +
                                                 "; there is nothing to shrink");
  if (property.empty()) return all.front();
  for (const std::string& signature : all)
    if (property_of(signature) == property) return signature;
  return fail(ErrorCode::kInvalidArgument, "the run has no finding of " + property);
}

// Returns whether the failure was seen before the faults ended. The time to settle comes later, so
// it cannot change that.
bool was_seen_early(const Scenario& scenario, const scenarios::RunResult& run,
                    const std::string& signature) {
  const int64_t end_ns = (run.begin + scenario.time).ns;
  for (const check::PropertyResult& property : run.report.properties)
    for (const check::Finding& finding : property.findings)
      if (finding.detected_ns < end_ns && signature_of(property, finding) == signature) return true;
  return false;
}

Scenario with_more_time(const Scenario& scenario, Duration settle_min) {
  Scenario patient = scenario;
  patient.settle = std::max(scenario.settle, settle_min) + kMoreTime;
  return patient;
}

void say_what_is_expected(const std::string& signature, Scenario& scenario) {
  scenario.expect = scenario.expect.limits();
  // A permitted loss or a note, not a violation.
  if (!signature.starts_with(property_of(signature))) return;
  scenario.expect.verdict = scenarios::Verdict::kViolated;
  for (const scenarios::Word& word : scenarios::property_words())
    if (scenarios::property_id(word.name) == property_of(signature))
      scenario.expect.violated = word.name;
}

}  // namespace

std::string to_text(const Scenario& scenario) {
  Scenario plain = scenario;
  for (size_t i = 0; i < plain.faults.timeline.size(); ++i) {
    scenarios::Fault& fault = plain.faults.timeline[i];
    if (fault.id == static_cast<int64_t>(i) + 1) fault.id = 0;
    if (fault.node == plain.cluster.brokers.front().id) fault.node.clear();
  }
  return scenarios::to_json(plain);
}

Result<Shrunk> shrink(const Scenario& scenario, uint64_t seed, const ShrinkOptions& options) {
  std::string wanted = options.property;
  if (wanted.empty() && !scenario.expect.violated.empty())
    wanted = scenarios::property_id(scenario.expect.violated);
  TRY_ASSIGN(const std::string signature, wanted_signature(scenario, seed, wanted, options));
  Shrunk shrunk;
  shrunk.signature = signature;
  Scenario start = scenarios::make_concrete(scenario, seed);
  shrunk.faults_before = start.faults.timeline.size();
  start.expect = scenario.expect.limits();
  start.notes.clear();
  start.properties.clear();
  // The smaller scenario should show one failure only. It may violate any property that the
  // starting point violates; a candidate that violates another one is a different failure.
  std::optional<std::set<std::string_view>> broken;
  const auto has_it = [&](const Scenario& candidate, const scenarios::RunResult& run) {
    return options.shows ? options.shows(candidate, run) : has_signature(run.report, signature);
  };
  const auto lasts = [&](const Scenario& candidate, const scenarios::RunResult& run) {
    if (!options.shows && was_seen_early(candidate, run, signature)) return true;
    const Scenario patient = with_more_time(candidate, scenario.settle);
    return has_it(patient, scenarios::run_scenario(patient, {.seed = patient.seed}));
  };
  const auto is_alike = [&](const Scenario& candidate, const scenarios::RunResult& run) {
    if (!has_it(candidate, run)) return false;
    const std::set<std::string_view> now = broken_promises(run.report);
    if (!broken) {
      broken = now;
      shrunk.is_lasting = lasts(candidate, run);
      return true;
    }
    return std::ranges::includes(*broken, now) && (!shrunk.is_lasting || lasts(candidate, run));
  };
  Oracle oracle(is_alike, options.keep_going, options.accepts);
  // The starting point must fail, too, when it is read back from a file.
  std::optional<Scenario> current = oracle.fails(start);
  if (!current && !oracle.is_stopped())
    return fail(ErrorCode::kInvalidArgument,
                "the run does not fail in this way when the plan of its seed is written out");
  if (!current) current = std::move(start);
  const auto finished = [&](Scenario smaller) {
    smaller.name = scenario.name + "-shrunk";
    if (!options.shows) say_what_is_expected(signature, smaller);
    return smaller;
  };
  const auto on_success = [&](std::string_view pass, const Scenario& smaller) {
    if (options.on_progress) options.on_progress(pass, finished(smaller), oracle.runs());
  };
  for (bool goes_on = true; goes_on && !oracle.is_stopped();) {
    goes_on = false;
    for (const Pass& pass : kPasses) goes_on |= run_pass(pass, oracle, on_success, *current);
  }
  shrunk.scenario = finished(std::move(*current));
  shrunk.runs = oracle.runs();
  shrunk.is_minimal = !oracle.is_stopped();
  return shrunk;
}

}  // namespace faultline::shrink
