// SPDX-License-Identifier: Apache-2.0
// Formats verdicts for people and for programs.
#include "analysis/cli/verdict_text.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/explain/report/account_text.h"
#include "scenarios/harness/run/broker_program.h"
#include "scenarios/harness/schema/rule_sets.h"
#include "scenarios/harness/schema/sites.h"

namespace faultline::cli {
namespace {

constexpr size_t kFindingsShown = 3;  // of each property; the others are counted

Style style_of(report::Mood mood) {
  switch (mood) {
    case report::Mood::kPlain: return Style::kPlain;
    case report::Mood::kGood: return Style::kGreen;
    case report::Mood::kWarning: return Style::kYellow;
    case report::Mood::kBad: return Style::kRed;
  }
  return Style::kPlain;
}

std::string moment_text(int64_t ns) {
  return fmt::format("{}.{:03}s", ns / 1'000'000'000, ns / 1'000'000 % 1000);
}

std::string finding_text(const check::PropertyResult& property, const check::Finding& finding,
                         const Console& console) {
  const bool is_violation = finding.kind == check::Finding::Kind::kViolation;
  const std::string subject = finding.subject.to_string();
  std::string text = fmt::format(
      "  {}{}{}{} ({})\n",
      console.styled(is_violation ? Style::kRed : Style::kYellow, to_string(finding.kind)),
      subject.empty() ? "" : " ", subject,
      is_violation ? fmt::format(": {}", property.property.name) : "", property.property.id);
  if (!finding.expectation().empty())
    text += fmt::format("      expected  {}\n", finding.expectation());
  text += fmt::format("      observed  {} ({}, since {})\n", finding.observed,
                      moment_text(finding.detected_ns), moment_text(finding.since_ns));
  return text;
}

std::string faults_text(const scenarios::Scenario& scenario, const scenarios::RunResult& result) {
  std::map<NodeId, std::string> names;
  for (const auto& [name, node] : scenarios::number_nodes(scenario)) names[node] = name;
  std::map<int64_t, std::string> links;  // by fault
  for (int64_t place = 1; const scenarios::Fault& fault : scenario.faults.timeline) {
    if (is_of_link(fault) && scenario.faults.episodes == 0)
      links[fault.id != 0 ? fault.id : place] =
          fmt::format("{}{}", fault.site, fmt::join(fault.link, "-"));
    ++place;
  }
  std::string text;
  for (size_t i = 0; i < result.plan.faults.size(); ++i) {
    const sim::PlannedFault& fault = result.plan.faults[i];
    const sim::FaultEffects& effects = result.effects[i];
    const auto episode =
        std::ranges::find(result.episodes, fault.episode, &scenarios::PlayedEpisode::number);
    int64_t at_ns = (fault.at + fault.waited + result.begin).ns;
    if (fault.episode > 0) {
      if (episode == result.episodes.end()) continue;
      at_ns = std::max(at_ns, episode->began_ns + fault.at.ns);
      if (i == 0 || result.plan.faults[i - 1].episode != fault.episode)
        text += fmt::format("            episode {}, judged {} after its faults\n", fault.episode,
                            check::length_text(episode->recovery.ns));
    }
    std::string effect = "no effect";
    if (effects.count > 0)
      effect = fmt::format("{} effect{}", grouped(effects.count), effects.count == 1 ? "" : "s");
    if (effects.bytes > 0) effect += fmt::format(", {} bytes", grouped(effects.bytes));
    if (!fault.struck.empty()) effect += ", " + fault.struck;
    if (fault.waits_for_place() && !fault.within && fault.struck.empty())
      effect += fmt::format(": the program never came to the place \"{}\"", fault.place);
    if (!fault.role.empty()) effect += fmt::format(", targeted at the {}", fault.role);
    const std::string& target = links.contains(fault.id) ? links[fault.id] : names[fault.node];
    text += fmt::format("            {:>9}  {:<19} {:<6} {}\n", moment_text(at_ns),
                        to_string(fault.kind), fault.waits_for_role() ? "none" : target, effect);
  }
  return text;
}

// Lists the properties with this verdict, with their codes. Leaves out those with
// exceptions.
std::string properties_text(std::string_view title, check::Verdict verdict,
                            const check::CheckReport& report, const Console& console) {
  std::string names;
  for (const check::PropertyResult& result : report.properties) {
    if (result.verdict != verdict || result.permitted > 0) continue;
    names += fmt::format("{}{}", names.empty() ? "" : "; ", result.property.name);
    names += fmt::format(" ({})", result.property.id);
  }
  if (names.empty()) return {};
  return fmt::format("  {:<9} {}\n", title, wrapped(names, console.columns, 12));
}

// Lists the properties that were not violated, but do not cover everything that was lost.
std::string exceptions_text(const check::CheckReport& report, bool is_verbose) {
  std::string text;
  for (const check::PropertyResult& result : report.properties) {
    if (result.verdict == check::Verdict::kViolated || result.permitted == 0) continue;
    text += fmt::format("  permitted {} exception{} to \"{}\"", grouped(result.permitted),
                        result.permitted == 1 ? "" : "s", result.property.name);
    text += is_verbose ? fmt::format(" ({})\n", result.property.id) : "\n";
  }
  return text;
}

std::string excused_text(const check::CheckReport& report) {
  std::string text;
  for (const check::PropertyResult& result : report.properties)
    for (const auto& [reason, count] : result.excused)
      text += fmt::format("  {:<9} {:>7}  {:<4} {}: {}\n", text.empty() ? "excused" : "",
                          grouped(count), result.property.id, reason.id, reason.sentence);
  return text;
}

// Returns why real brokers did not become ready, or an empty string.
std::string start_failure_of(const scenarios::RunResult& result) {
  constexpr std::string_view kSetUp = "set-up: ";
  const bool has_failed =
      !result.played.cluster.has_own_brokers() && result.stopped_because.starts_with(kSetUp);
  return has_failed ? result.stopped_because.substr(kSetUp.size()) : std::string();
}

// Lists the requests that failed on demand. `--json` lists all.
std::string failed_requests_text(const scenarios::RunResult& result) {
  constexpr size_t kShown = 10;
  const size_t count = result.failed_requests.size();
  if (count == 0) return {};
  std::string text = fmt::format("  errors    {} {} failed on demand\n", grouped(count),
                                 count == 1 ? "request" : "requests");
  for (size_t i = 0; i < std::min(count, kShown); ++i) {
    const scenarios::FailedRequest& each = result.failed_requests[i];
    text += fmt::format("            {:>9}  {:<6} {} of {}: {}\n", moment_text(each.at.ns),
                        each.broker, each.api, each.client, each.error);
  }
  if (count > kShown) text += fmt::format("            and {} more\n", grouped(count - kShown));
  return text;
}

}  // namespace

Exit exit_of(check::Verdict verdict) {
  switch (verdict) {
    case check::Verdict::kHeld: return Exit::kHeld;
    case check::Verdict::kViolated: return Exit::kViolated;
    case check::Verdict::kUnknown: return Exit::kUnknown;
  }
  return Exit::kToolBug;
}

std::string outcome_text(const report::OutcomeLines& lines, const Console& console, size_t indent) {
  std::string text;
  for (const report::OutcomeLine& line : lines) {
    const std::string label = line.is_detail()
                                  ? fmt::format("  {:<7}", line.label)
                                  : console.styled(Style::kBold, fmt::format("{:<9}", line.label));
    const bool is_pasted = line.label == "try";
    text += fmt::format(
        "{}{} {}\n", std::string(indent, ' '), label,
        console.styled(style_of(line.mood),
                       is_pasted ? line.text : wrapped(line.text, console.columns, indent + 10)));
  }
  return text;
}

std::string verdict_text(const std::string& scenario, const scenarios::RunResult& result,
                         const Console& console) {
  const std::string failure = start_failure_of(result);
  report::OutcomeLines lines = report::outcome_of(result.report);
  std::erase_if(lines, [](const report::OutcomeLine& line) { return line.is_advice(); });
  const std::string outcome =
      failure.empty() ? outcome_text(lines, console)
                      : fmt::format("{}  {}\n  --app-output - prints all that the brokers wrote\n",
                                    console.styled(Style::kBold, "STOPPED "), failure);
  return outcome + fmt::format("{}  {}  seed {}  fingerprint {}\n",
                               console.styled(Style::kBold, "RUN     "), scenario, result.seed,
                               result.recorder->fingerprint().to_string());
}

std::string account_text(const check::Account& all, const Console& console) {
  const check::Account account = report::summed(all);
  size_t width = 9;
  for (const check::ClientAccount& client : account) width = std::max(width, width_of(client.name));
  std::string text;
  for (const check::ClientAccount& client : account)
    text += fmt::format("  {} {}\n", console.styled(Style::kBold, padded(client.name, width)),
                        wrapped(report::account_line(client), console.columns, width + 3));
  return text;
}

std::string rules_text(const scenarios::Scenario& scenario, const Console& console,
                       bool is_verbose) {
  using scenarios::RuleSet;
  const bool is_kafka = scenario.rules != RuleSet::kFaultline;
  const std::vector<std::string_view> missing = scenarios::missing_rules(scenario);
  std::string text = report::rules_words(rules_name(scenario.rules));
  if (!scenario.cluster.has_own_brokers()) text = "of the simulated clients only: " + text;
  const bool names_some = is_verbose || !is_kafka;
  if (!missing.empty() && names_some) text += fmt::format("; off: {}", fmt::join(missing, ", "));
  return fmt::format("  rules     {}\n", wrapped(text, console.columns, 12));
}

std::string run_text(const scenarios::Scenario& scenario, const scenarios::RunResult& result,
                     const Console& console, bool is_verbose) {
  const check::CheckReport& report = result.report;
  std::string text;
  if (!result.stopped_because.empty() && start_failure_of(result).empty())
    text += fmt::format("  stopped   {}\n", result.stopped_because);
  if (report.offsets_reused > 0)
    text +=
        fmt::format("  reused    {} offsets were assigned again\n", grouped(report.offsets_reused));
  if (!result.plan.faults.empty())
    text += fmt::format("  faults    {} planned, {} had an effect, {} during a write\n",
                        result.plan.faults.size(), report.faults, report.faults_overlapping) +
            faults_text(scenario, result);
  text += failed_requests_text(result);
  text += exceptions_text(report, is_verbose);
  if (is_verbose) {
    for (const check::Stall& stall : report.stalls)
      text += fmt::format("  stalled   {}\n",
                          wrapped(report::stall_text(stall) + ": " + report::cause_text(stall),
                                  console.columns, 12));
    text += excused_text(report) + properties_text("kept", check::Verdict::kHeld, report, console) +
            properties_text("untested", check::Verdict::kUnknown, report, console);
  }
  for (const check::PropertyResult& property : report.properties) {
    size_t shown = 0;
    for (const check::Finding& finding : property.findings) {
      const bool matters = finding.kind == check::Finding::Kind::kViolation ||
                           finding.kind == check::Finding::Kind::kPermittedLoss;
      if (matters && shown++ < kFindingsShown) text += finding_text(property, finding, console);
    }
    if (property.violations > kFindingsShown)
      text += fmt::format("      and {} more of this kind\n", property.violations - kFindingsShown);
  }
  if (!scenarios::is_as_expected(scenario, report))
    text += "  This is not what the scenario expects.\n";
  return text;
}

}  // namespace faultline::cli
