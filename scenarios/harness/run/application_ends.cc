// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/application_ends.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "broker/history/machines.h"
#include "broker/history/programs.h"
#include "scenarios/harness/run/derive_plan.h"

namespace faultline::scenarios {
namespace {

// `but`: how it ended instead. It is part of the rule, because each way to end is a different
// failure. Result files contain the words of this rule, so they must not change.
check::Finding wrong_end(const EventHeader& header, const std::string& name, int64_t expected,
                         std::string_view but, std::string observed) {
  return {.subject = {.name = name},
          .since_ns = header.time_ns,
          .detected_ns = header.time_ns,
          .rule = fmt::format("it ends with exit code {}, not {}", expected, but),
          .expected = fmt::format("it ends with exit code {}", expected),
          .observed = std::move(observed),
          .events = {header.id}};
}

}  // namespace

int64_t expected_exit(const Scenario& scenario, const Client& client) {
  if (client.type != ClientType::kApplication) return kAnyExit;
  return client.exit != kAnyExit ? client.exit : scenario.expect.exit;
}

bool is_awaited(const Scenario& scenario, const Client& client) {
  if (client.exit != kAnyExit) return true;
  const auto has_own = [](const Client& each) { return each.exit != kAnyExit; };
  return expected_exit(scenario, client) != kAnyExit &&
         std::ranges::none_of(scenario.clients, has_own);
}

ApplicationEnds::ApplicationEnds(const Scenario& scenario) {
  result_.property = check::property("A1");
  const std::map<std::string, NodeId> nodes = number_nodes(scenario);
  for (const Client& client : scenario.clients) {
    if (client.type != ClientType::kApplication) continue;
    Application& application = applications_[nodes.at(client.id).value];
    application.name = client.id;
    application.expected = expected_exit(scenario, client);
    application.must_end = client.exit != kAnyExit;
  }
}

void ApplicationEnds::on_event(const sim::EventView& event) {
  if (applications_.empty()) return;
  last_ = event.header;
  const auto found = applications_.find(event.header.node);
  if (found == applications_.end()) return;
  Application& application = found->second;
  if (event.header.kind == history::LinePrinted::kType.id)
    with_payload<history::LinePrinted>(event.contents(), [&](const history::LinePrinted& line) {
      if (!line.text.empty()) application.ends.last_line = line.text;
    });
  if (event.header.kind == history::CallRefused::kType.id)
    with_payload<history::CallRefused>(event.contents(), [&](const history::CallRefused& call) {
      const std::string missed = fmt::format("; not simulated: {} ({})", call.call, call.advice);
      if (!application.ends.missed.contains(missed)) application.ends.missed += missed;
    });
  if (event.header.kind == history::FaultInjected::kType.id)
    with_payload<history::FaultInjected>(
        event.contents(), [&](const history::FaultInjected& fault) {
          if (!fault.detail.empty() && (fault.what == "kill" || fault.what == "power_loss"))
            strikes_.push_back(fmt::format("; {} {} {}", application.name,
                                           fault.what == "kill" ? "was killed" : "lost power",
                                           fault.detail));
        });
  if (event.header.kind == history::PolledInVain::kType.id) ++application.ends.busy_seconds;
  if (event.header.kind == history::ProgramEnded::kType.id)
    with_payload<history::ProgramEnded>(event.contents(), [&](const history::ProgramEnded& end) {
      application.could_not = end.reason;
      if (!end.reason.empty()) return;
      ++application.ends.count;
      application.ends.exit_code = end.code;
      constexpr int kTerminated = 128 + 15;  // it was asked to stop
      if (end.code != 0 && end.code != application.expected && end.code != kTerminated)
        application.error = fmt::format("exit code {}", end.code);
      judge(event, application, end.code);
    });
}

void ApplicationEnds::judge(const sim::EventView& event, Application& application, int64_t code) {
  if (application.expected == kAnyExit) return;
  ++result_.checks;
  if (code == application.expected) return;
  ++result_.violations;
  const std::string& line = application.ends.last_line;
  std::string last = line.empty() ? line : "; last output: " + line;
  constexpr size_t kStrikesShown = 4;
  for (size_t i = 0; i < std::min(strikes_.size(), kStrikesShown); ++i) last += strikes_[i];
  if (strikes_.size() > kStrikesShown)
    last += fmt::format("; {} more faults", strikes_.size() - kStrikesShown);
  result_.findings.push_back(
      wrong_end(event.header, application.name, application.expected, std::to_string(code),
                fmt::format("it ended with {}{}{}", code, last, application.ends.missed)));
}

void ApplicationEnds::add_to(check::CheckReport& report) const {
  check::PropertyResult result = result_;
  const bool has_one_ended =
      std::ranges::any_of(applications_, [](const auto& each) { return each.second.has_ended(); });
  for (const auto& [node, application] : applications_) {
    const auto account =
        std::ranges::find(report.account, application.name, &check::ClientAccount::name);
    if (account != report.account.end()) {
      account->ends = application.ends;
      account->ended_with = application.error;
    }
    if (!application.could_not.empty())
      report.doubts.insert(report.doubts.begin(),
                           fmt::format("{}: {}", application.name, application.could_not));
    const bool is_service = !application.must_end && has_one_ended;
    if (application.expected == kAnyExit || application.has_ended() || is_service) continue;
    ++result.checks;
    ++result.violations;
    result.findings.push_back(wrong_end(last_, application.name, application.expected,
                                        "with the run", "it was still running when the run ended"));
  }
  if (result.checks > 0) {
    result.verdict = result.violations > 0 ? check::Verdict::kViolated : check::Verdict::kHeld;
    report.properties.push_back(std::move(result));
  }
}

}  // namespace faultline::scenarios
