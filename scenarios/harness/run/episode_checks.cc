// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/episode_checks.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/state/event_bus.h"

namespace faultline::scenarios {

int64_t episode_of(std::span<const PlayedEpisode> episodes, const check::Finding& finding) {
  if (episodes.empty()) return 0;
  const bool is_late = finding.detected_ns > episodes.back().began_ns + episodes.back().length.ns;
  int64_t number = 0;
  for (const PlayedEpisode& each : episodes)
    if (each.began_ns <= (is_late ? finding.since_ns : finding.detected_ns)) number = each.number;
  return number;
}

EpisodeChecks::EpisodeChecks(const Scenario& scenario)
    : expected_(scenario.cluster.expected_exceptions) {
  recoveries_.property = check::property("Ep1");
  exceptions_.property = check::property("Ep2");
  const std::string_view word = exceptions_.property.word;
  const bool is_named =
      scenario.expect.violated == word || std::ranges::count(scenario.properties, word) > 0;
  if (scenario.cluster.has_own_brokers() || (!is_named && !scenario.faults.has_episodes())) return;
  int32_t node = 0;
  for (const Broker& each : scenario.cluster.nodes()) outputs_[++node].name = each.id;
  exceptions_.checks = outputs_.size();
}

void EpisodeChecks::on_event(const sim::EventView& event) {
  const EventHeader& header = event.header;
  check::deliver(event, [&](const history::EpisodeBegan& began) {
    episodes_.push_back({began.number, header.time_ns});
  });
  check::deliver(event, [&](const history::EpisodeEnded& ended) {
    if (episodes_.empty()) return;
    PlayedEpisode& episode = episodes_.back();
    episode.length = Duration{header.time_ns - episode.began_ns};
    episode.recovery = Duration{ended.recovery_ns};
    ++recoveries_.checks;
    if (ended.rule.empty()) return;
    ++recoveries_.violations;
    recoveries_.findings.push_back({.subject = {.name = fmt::format("episode {}", episode.number)},
                                    .since_ns = header.time_ns - ended.recovery_ns,
                                    .detected_ns = header.time_ns,
                                    .rule = ended.rule,
                                    .observed = ended.observed,
                                    .events = {header.id},
                                    .bound = ended.bound});
  });
  check::deliver(event, [&](const history::LinePrinted& line) {
    const auto output = outputs_.find(header.node);
    if (output == outputs_.end()) return;
    read(output->second, line.text);
    output->second.last = header;
  });
}

// Keeps the first finding of each kind.
void EpisodeChecks::read(Output& output, std::string_view line) {
  constexpr size_t kMessageMax = 300;
  const std::optional<JavaException> found = output.reader.read(line);
  if (!found || found->is_expected()) return;
  const std::string rule = "no " + found->key();
  const std::string text =
      fmt::format("{}: {} at {}", found->type, found->message.substr(0, kMessageMax), found->frame);
  if (std::ranges::any_of(expected_, [&](const std::string& each) {
        return text.contains(each) || rule.contains(each);
      }))
    return;
  ++exceptions_.violations;
  if (std::ranges::count(exceptions_.findings, rule, &check::Finding::rule) > 0) return;
  exceptions_.findings.push_back({.subject = {.name = output.name},
                                  .since_ns = output.last.time_ns,
                                  .detected_ns = output.last.time_ns,
                                  .rule = rule,
                                  .observed = text,
                                  .events = {output.last.id}});
}

check::CheckReport EpisodeChecks::added_to(check::CheckReport report) {
  for (auto& [node, output] : outputs_) read(output, {});
  for (check::PropertyResult* result : {&recoveries_, &exceptions_}) {
    result->verdict = result->violations > 0 ? check::Verdict::kViolated : check::Verdict::kHeld;
    if (result->checks > 0) report.properties.push_back(*result);
  }
  return report;
}

}  // namespace faultline::scenarios
