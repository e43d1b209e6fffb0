// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/judge/request_errors.h"

#include <fmt/format.h>

#include "broker/server/server_events.h"
#include "scenarios/harness/plan/derive_plan.h"

namespace faultline::scenarios {

server::ScriptedError to_scripted(const RequestError& error) {
  server::ScriptedError scripted;
  const bool is_known = server::set_by_name(error.error, scripted);
  ASSERT(is_known);  // schema/resolve_errors.cc has checked it
  scripted.from = error.at;
  scripted.takes_effect = error.takes_effect;
  scripted.is_realistic = error.is_realistic;
  scripted.delay = error.delay;
  scripted.api = error.api;
  scripted.client = error.client;
  scripted.topic = error.topic;
  scripted.partition = static_cast<int32_t>(error.partition);
  scripted.group = error.group;
  scripted.transactional_id = error.transactional_id;
  scripted.skip = error.skip;
  scripted.times = error.times;
  scripted.probability = static_cast<double>(error.probability.numerator) /
                         static_cast<double>(error.probability.denominator);
  return scripted;
}

FailedRequests::FailedRequests(const Scenario& scenario)
    : errors_(scenario.errors), counts_(scenario.errors.size()) {
  for (const auto& [name, node] : number_nodes(scenario)) brokers_[node.value] = name;
}

void FailedRequests::on_event(const sim::EventView& event) {
  if (event.header.kind != server::RequestFailed::kType.id) return;
  with_payload<server::RequestFailed>(event.contents(), [&](const server::RequestFailed& failed) {
    if (failed.number >= 1 && failed.number <= counts_.size()) ++counts_[failed.number - 1];
    if (list_.size() < kListedMax)
      list_.push_back({nanoseconds(event.header.time_ns), brokers_[event.header.node], failed.api,
                       failed.client_id, failed.error, failed.number - 1});
  });
}

void FailedRequests::add_to(check::CheckReport& report) const {
  for (size_t i = 0; i < errors_.size(); ++i) {
    const Ratio& chance = errors_[i].probability;
    if (counts_[i] > 0 || errors_[i].is_realistic || chance.numerator < chance.denominator)
      continue;
    report.doubts.push_back(fmt::format("errors[{}]: no request met this error", i));
  }
}

}  // namespace faultline::scenarios
