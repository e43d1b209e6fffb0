// SPDX-License-Identifier: Apache-2.0
// `faultline shrink`: finds the smallest scenario that fails like a given run.
#include "analysis/search/shrink/shrink.h"

#include <chrono>

#include <fmt/format.h>

#include "analysis/cli/alerts.h"
#include "analysis/cli/files.h"
#include "analysis/cli/interrupt.h"
#include "analysis/cli/long_run.h"
#include "analysis/cli/regression.h"
#include "analysis/cli/symptom_option.h"
#include "analysis/cli/verbs.h"
#include "analysis/cli/verdict_text.h"
#include "analysis/cli/waiting_line.h"
#include "analysis/search/shrink/signature.h"
#include "analysis/support/output/shell_text.h"
#include "scenarios/harness/schema/parse.h"
#include "scenarios/harness/schema/releases.h"
#include "scenarios/harness/schema/units.h"
#include "scenarios/harness/schema/yaml_text.h"

namespace faultline::cli {
namespace {

using Clock = std::chrono::steady_clock;
constexpr std::chrono::seconds kFirstRunTime{10};

size_t records_per_second(const scenarios::Scenario& scenario) {
  size_t rate = 0;
  for (const scenarios::Client& client : scenario.clients)
    if (client.type == scenarios::ClientType::kProducer)
      rate += static_cast<size_t>(client.rate.count * seconds(1).ns / client.rate.per.ns);
  return rate;
}

std::string size_text(const scenarios::Scenario& scenario, size_t faults, size_t errors) {
  const size_t rate = records_per_second(scenario);
  const auto counted = [](size_t count, const char* noun) {
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
  };
  return fmt::format("{}, {}{}, {}for {}", counted(faults, "fault"),
                     errors == 0 ? "" : counted(errors, "error") + ", ",
                     counted(scenario.clients.size(), "client"),
                     rate == 0 ? "" : counted(rate, "record") + " per second ",
                     scenarios::format_duration(scenario.time));
}

std::string size_text(const scenarios::Scenario& scenario) {
  return size_text(scenario, scenario.faults.timeline.size(), scenario.errors.size());
}

// Without a symptom or a broken promise, returns the worst harm or stall.
std::optional<symptom::Symptom> unasked_symptom(const Past& past,
                                                const check::CheckReport& report) {
  if (auto recorded = symptom::symptom_of(past.failure)) return recorded;
  const check::HarmKind* const worst = check::worst_harm_of(report);
  if (!past.scenario.expect.violated.empty() || report.verdict == check::Verdict::kViolated)
    return std::nullopt;
  // As in `why`, what a program has left unread only follows from its failure to recover.
  const bool has_hung = std::ranges::any_of(report.account, [](const check::ClientAccount& each) {
    return each.has_spoken && each.harm().unrecovered > 0;
  });
  if (has_hung && (worst == nullptr || worst->rank >= check::Rank::kFailure ||
                   worst->count == &check::Harm::never_processed))
    return symptom::symptom_of(check::kind_of(&check::Harm::unrecovered));
  if (worst != nullptr) return symptom::symptom_of(*worst);
  if (report.stalls.empty()) return std::nullopt;
  return symptom::Symptom{.word = symptom::Word::kStuck, .is_any_stall = true};
}

std::string summary_text(const Past& past, const shrink::Shrunk& shrunk, double seconds,
                         const Console& console) {
  const std::string_view end = shrunk.is_minimal ? "each remaining fault is necessary"
                               : InterruptGuard::was_interrupted()
                                   ? "interrupted, more may be possible"
                                   : "stopped by the time limit, more may be possible";
  std::string text = fmt::format(
      "SHRUNK    {}  seed {}  {}\n"
      "  from      {}\n"
      "  to        {}\n"
      "  by        {} runs in {:.1f} s; {}\n",
      past.scenario.name, past.seed, shrink::words_of(shrunk.failure.effect),
      size_text(past.scenario, shrunk.faults_before, shrunk.errors_before),
      size_text(shrunk.scenario), shrunk.runs, seconds, end);
  if (!shrunk.failure.because.empty())
    text += fmt::format("  kept      {}\n", wrapped(shrunk.failure.because, console.columns, 12));
  text += shrunk.other_seeds == 0
              ? "  seeds     no time was left to run other seeds\n"
              : fmt::format("  seeds     also happens with {} of {} other seeds\n",
                            shrunk.failing_seeds, shrunk.other_seeds);
  if (const std::string older = older_defaults_text(past.scenario); !older.empty())
    text += fmt::format("  defaults  {}\n", wrapped(older, console.columns, 12));
  if (!shrunk.is_lasting && shrunk.scenario.expect.verdict == scenarios::Verdict::kViolated)
    text += fmt::format("  remark    the run does not fail if it has {} more to settle\n",
                        scenarios::format_duration(shrink::kMoreTime));
  if (!shrunk.report.stalls.empty())
    text += outcome_text(report::stall_lines(shrunk.report), console);
  return text;
}

// What the user has asked to keep.
struct ShrinkGoal {
  std::optional<symptom::Symptom> symptom;
  const Alerts& alerts;
};

// Shrinks the run until `end`, with a line of progress.
Result<shrink::Shrunk> shrink_until(Clock::time_point end, const Past& past, ShrinkGoal goal,
                                    const ShrinkVerbOptions& options, const Console& console) {
  auto& symptom = goal.symptom;
  const Alerts& alerts = goal.alerts;
  // There is no result without the first run, so it gets some time with any budget.
  std::optional<TimeLimit> limit(std::in_place, std::max(end, Clock::now() + kFirstRunTime));
  const auto may_run = [] { return !LongRun::is_interrupted(); };
  const scenarios::RunResult run = alerts.runner()(
      past.scenario, {.seed = past.seed, .goes_on = [&](const auto&) { return may_run(); }});
  if (run.stopped_because.ends_with("interrupted"))
    return fail(ErrorCode::kCancelled,
                "--budget ended before the first run did; raise it, or shorten until.settle");
  limit.emplace(end);
  shrink::ShrinkOptions own{.property = options.property,
                            .preferred = past.failure,
                            .may_run = may_run,
                            .run = alerts.runner()};
  const bool is_of_alert =
      options.alerts.is_given() &&
      (options.property.empty() || options.property == monitoring::kQuietAlerts.id);
  if (is_of_alert && !ask_for_alert(run.report, own))
    return fail(ErrorCode::kInvalidArgument,
                run.report.doubts.empty()
                    ? "no alert fires in this run; `check --alerts` searches other seeds"
                    : run.report.doubts.front());
  if (!options.alerts.is_given() &&
      shrink::property_of(past.failure.effect) == monitoring::kQuietAlerts.id)
    return fail(ErrorCode::kInvalidArgument, "this run was recorded for an alert; add --alerts");
  if (!is_of_alert && !symptom && options.property.empty())
    symptom = unasked_symptom(past, run.report);
  if (symptom && symptom::felt(*symptom, past.scenario, run).empty())
    return fail(ErrorCode::kInvalidArgument,
                "the run does not show this symptom: " + symptom::to_string(*symptom));
  if (symptom) ask_for(*symptom, own);
  WaitingLine line(console, 0);
  const Clock::duration reserve = (end - Clock::now()) / 10;  // for other seeds
  uint64_t runs = 0;
  std::string smallest = "the faults of the seed";
  own.keep_going = [&] {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - Clock::now());
    line.show([&](int64_t) {
      return fmt::format("{} runs  {}  at most {} left", runs, smallest, span_text(left.count()));
    });
    ++runs;
    return may_run() && Clock::now() < end - reserve;
  };
  // Slow runs, such as those of real programs, get fewer seeds.
  own.may_try_seeds = [&, until = std::optional<Clock::time_point>()]() mutable {
    if (!until) until = Clock::now() + 2 * reserve;
    return may_run() && Clock::now() < *until;
  };
  bool has_shrunk = false;
  const bool is_kept = !options.out.empty() && is_rewritable(options.out);
  own.on_progress = [&](std::string_view, const auto& scenario, uint64_t) {
    smallest = size_text(scenario);
    has_shrunk = true;
    // SIGKILL leaves the smallest one so far. Errors are reported when the last one is saved.
    if (is_kept) (void)write_file(options.out, shrink::to_text(scenario));
  };
  Result<shrink::Shrunk> shrunk = shrink::shrink(past.scenario, run, own);
  line.clear();
  if (shrunk && !has_shrunk && InterruptGuard::was_interrupted())
    return fail(ErrorCode::kCancelled);
  return shrunk;
}

}  // namespace

Exit shrink(const ShrinkVerbOptions& options, const Console& console) {
  const auto past = load_past(options.run, options.seed, console, options.sets);
  if (!past) return past.error();
  const std::optional<Duration> budget = scenarios::parse_duration(options.budget);
  if (!budget || budget->ns <= 0) {
    console.complain(
        fmt::format("faultline: --budget {}: expected a time such as 60s\n", options.budget));
    return Exit::kBadUsage;
  }
  if (!options.test.empty() && options.test == options.out) {
    console.complain("faultline: --test and --out need different files\n");
    return Exit::kBadUsage;
  }
  for (const std::string& file : {options.out, options.test})
    if (!file.empty() && !can_save(file, Content::kScenario, console)) return Exit::kNoInput;
  const auto symptom = read_symptom(options.symptom, past->scenario, console);
  if (!symptom) return symptom.error();
  const auto alerts = load_properties(options.alerts, past->scenario, console);
  if (!alerts) return alerts.error();
  const Clock::time_point begin = Clock::now();
  const InterruptGuard guard;
  const Result<shrink::Shrunk> shrunk = shrink_until(begin + std::chrono::nanoseconds(budget->ns),
                                                     *past, {*symptom, *alerts}, options, console);
  const Exit exit = InterruptGuard::was_interrupted() ? Exit::kInterrupted : Exit::kHeld;
  if (!shrunk) {
    console.complain(exit == Exit::kInterrupted
                         ? "interrupted before a smaller scenario was found\n"
                         : fmt::format("faultline: {}: {}\n", options.run, shrunk.error().detail));
    return exit == Exit::kInterrupted ? exit : Exit::kUnknown;
  }
  const double spent = std::chrono::duration<double>(Clock::now() - begin).count();
  const std::string text = shrink::to_text(shrunk->scenario);
  std::string summary = summary_text(*past, *shrunk, spent, console);
  if (options.out.empty() && options.test.empty()) {
    console.complain(summary);
    console.print(text);
    return exit;
  }
  if (!options.out.empty()) {
    if (!save(options.out, Content::kScenario, scenarios::text_for(options.out, text), console))
      return Exit::kNoInput;
    const std::string file = shell_quoted(options.out) + permission_for(shrunk->scenario);
    summary +=
        fmt::format("  see       faultline run {}{}\n", file,
                    options.alerts.is_given() ? options.alerts.text() : "; faultline why " + file);
  }
  console.print(summary);
  const Exit written =
      options.test.empty() ? Exit::kHeld : write_test(*shrunk, options.test, console);
  return written == Exit::kHeld ? exit : written;
}

}  // namespace faultline::cli
