// SPDX-License-Identifier: Apache-2.0
// `faultline shrink`: finds the smallest scenario that fails like a given run.
#include "analysis/search/shrink/shrink.h"

#include <chrono>

#include <fmt/format.h>

#include "analysis/cli/files.h"
#include "analysis/cli/interrupt.h"
#include "analysis/cli/symptom_option.h"
#include "analysis/cli/verbs.h"
#include "analysis/cli/verdict_text.h"
#include "analysis/cli/waiting_line.h"
#include "analysis/search/shrink/signature.h"
#include "analysis/support/output/shell_text.h"
#include "scenarios/harness/schema/parse.h"
#include "scenarios/harness/schema/units.h"

namespace faultline::cli {
namespace {

using Clock = std::chrono::steady_clock;

size_t records_per_second(const scenarios::Scenario& scenario) {
  size_t rate = 0;
  for (const scenarios::Client& client : scenario.clients)
    if (client.type == scenarios::ClientType::kProducer)
      rate += static_cast<size_t>(client.rate.count * seconds(1).ns / client.rate.per.ns);
  return rate;
}

std::string size_text(const scenarios::Scenario& scenario, size_t faults) {
  const size_t rate = records_per_second(scenario);
  return fmt::format("{} fault{}, {} client{}, {} record{} per second for {}", faults,
                     faults == 1 ? "" : "s", scenario.clients.size(),
                     scenario.clients.size() == 1 ? "" : "s", rate, rate == 1 ? "" : "s",
                     scenarios::format_duration(scenario.time));
}

// Keeps at least half of the original amount. Otherwise hours of records would shrink to a single
// one that was in flight.
// Without a symptom or a broken promise, it keeps the worst harm or stall.
void keep_half(std::optional<symptom::Symptom> symptom, const Past& failure,
               shrink::ShrinkOptions& options) {
  if (!symptom && (!options.property.empty() || !failure.scenario.expect.violated.empty())) return;
  const scenarios::RunResult run =
      scenarios::run_scenario(failure.scenario, {.seed = failure.seed});
  if (!symptom) {
    const check::HarmKind* const worst = check::worst_harm_of(run.report);
    if (run.report.verdict == check::Verdict::kViolated ||
        (worst == nullptr && run.report.stalls.empty()))
      return;
    symptom = worst != nullptr
                  ? symptom::symptom_of(*worst)
                  : symptom::Symptom{.word = symptom::Word::kStuck, .is_any_stall = true};
  }
  const std::vector<symptom::Observation> all = symptom::felt(*symptom, failure.scenario, run);
  options.symptom = symptom::to_string(*symptom);
  options.shows =
      symptom::at_least_half(*symptom, all.empty() ? symptom::Observation{} : all.front());
}

std::string summary_text(const Past& failure, const shrink::Shrunk& shrunk, double seconds) {
  const std::string_view end = shrunk.is_minimal ? "each remaining fault is necessary"
                               : InterruptGuard::was_interrupted()
                                   ? "interrupted, more may be possible"
                                   : "stopped by the time limit, more may be possible";
  const bool is_violation = shrunk.scenario.expect.verdict == scenarios::Verdict::kViolated;
  const std::string remark =
      shrunk.is_lasting || !is_violation
          ? ""
          : fmt::format("  remark    the run does not fail if it has {} more to settle\n",
                        scenarios::format_duration(shrink::kMoreTime));
  return fmt::format(
      "SHRUNK    {}  seed {}  {}\n"
      "  from      {}\n"
      "  to        {}\n"
      "  by        {} runs in {:.1f} s; {}\n{}",
      failure.scenario.name, failure.seed, shrink::words_of(shrunk.signature),
      size_text(failure.scenario, shrunk.faults_before),
      size_text(shrunk.scenario, shrunk.scenario.faults.timeline.size()), shrunk.runs, seconds, end,
      remark);
}

}  // namespace

Exit shrink(const ShrinkVerbOptions& options, const Console& console) {
  const auto failure = load_past(options.run, options.seed, console);
  if (!failure) return failure.error();
  const std::optional<Duration> budget = scenarios::parse_duration(options.budget);
  if (!budget || budget->ns <= 0) {
    console.complain(
        fmt::format("faultline: --budget {}: expected a time such as 60s\n", options.budget));
    return Exit::kBadUsage;
  }
  if (!options.out.empty() && !can_save(options.out, Content::kScenario, console))
    return Exit::kNoInput;
  const Clock::time_point begin = Clock::now();
  const Clock::time_point end = begin + std::chrono::nanoseconds(budget->ns);
  shrink::ShrinkOptions shrink_options;
  shrink_options.property = options.property;
  const auto symptom = read_symptom(options.symptom, failure->scenario, console);
  if (!symptom) return symptom.error();
  keep_half(*symptom, *failure, shrink_options);
  WaitingLine line(console, 0);
  uint64_t runs = 0;
  std::string smallest;
  const bool is_kept = !options.out.empty() && is_rewritable(options.out);
  shrink_options.keep_going = [&] {
    const Clock::time_point now = Clock::now();
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - now).count();
    line.show([&](int64_t) {
      return fmt::format("{} runs  {}  at most {} left", runs,
                         smallest.empty() ? "the faults of the seed" : smallest, span_text(left));
    });
    ++runs;
    return now < end && !InterruptGuard::was_interrupted();
  };
  shrink_options.on_progress = [&](std::string_view, const auto& scenario, uint64_t) {
    smallest = size_text(scenario, scenario.faults.timeline.size());
    // SIGKILL leaves the smallest one so far. Errors are reported when the last one is saved.
    if (is_kept) (void)write_file(options.out, shrink::to_text(scenario));
  };
  const InterruptGuard guard;
  const Result<shrink::Shrunk> shrunk =
      shrink::shrink(failure->scenario, failure->seed, shrink_options);
  line.clear();
  if (!shrunk) {
    console.complain(fmt::format("faultline: {}: {}\n", options.run, shrunk.error().detail));
    return Exit::kUnknown;
  }
  const Exit exit = InterruptGuard::was_interrupted() ? Exit::kInterrupted : Exit::kHeld;
  if (exit == Exit::kInterrupted && smallest.empty()) {
    console.complain("interrupted before a smaller scenario was found\n");
    return exit;
  }
  const double spent = std::chrono::duration<double>(Clock::now() - begin).count();
  const std::string text = shrink::to_text(shrunk->scenario);
  std::string summary = summary_text(*failure, *shrunk, spent);
  const check::CheckReport last =
      scenarios::run_scenario(shrunk->scenario, {.seed = shrunk->scenario.seed}).report;
  if (!last.stalls.empty()) summary += outcome_text(report::stall_lines(last), console);
  if (options.out.empty()) {
    console.complain(summary);
    console.print(text);
    return exit;
  }
  if (!save(options.out, Content::kScenario, text, console)) return Exit::kNoInput;
  console.print(summary + fmt::format("  see       faultline run {0}{1}; faultline why {0}{1}\n",
                                      shell_quoted(options.out), permission_for(shrunk->scenario)));
  return exit;
}

}  // namespace faultline::cli
