// SPDX-License-Identifier: Apache-2.0
#include "analysis/review/service/sighting.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/review/service/service.h"
#include "model/state/events.h"
#include "scenarios/harness/run/derive_plan.h"
#include "scenarios/harness/run/simulation.h"

namespace faultline::review {

namespace {

bool is_instance(const Service& service, const std::string& name) {
  return name == service.main.name || name == service.main.name + std::string(kSecondInstance);
}

// Reads the habits of a service from the events of its requests. Its times are those of the run.
class Habits final : public sim::EventObserver {
 public:
  Habits(const Service& service, const scenarios::Scenario& scenario, Sighting& seen)
      : service_(service), seen_(seen) {
    for (const auto& [name, node] : scenarios::number_nodes(scenario)) names_[node.value] = name;
  }

  void on_event(const sim::EventView& event) override {
    using namespace history;
    now_ns_ = event.header.time_ns;
    const auto name = names_.find(event.header.node);
    if (name == names_.end()) return;
    name_ = &name->second;
    take<TopicMissed, PartitionDecided, FaultInjected, ProgramEnded, SendInvoked>(event);
    if (is_instance(service_, *name_))
      take<GroupJoining, GroupEntering, GroupAssigned, PositionReset, Polled, CommitSent,
           TransactionBegun, SendAcked>(event);
  }

  std::string leader() const {
    const auto leader = leaders_.find(first_written_.value_or(first_read_));
    return leader == leaders_.end() || leader->second < 0 ? "b1" : names_.at(leader->second);
  }

 private:
  template <class... Events>
  void take(const sim::EventView& event) {
    ((event.header.kind == Events::kType.id &&
      with_payload<Events>(event.contents(), [this](const Events& each) { on(each); })) ||
     ...);
  }
  void note_time(std::vector<int64_t>& times) const {
    if (times.empty() || now_ns_ - times.back() >= milliseconds(10).ns) times.push_back(now_ns_);
  }

  void on(const history::TopicMissed& event) { seen_.missed.insert(event.topic); }
  void on(const history::PartitionDecided& event) {
    leaders_[{event.topic, event.partition}] = event.leader;
  }
  void on(const history::FaultInjected&) { seen_.was_struck = true; }
  void on(const history::ProgramEnded& event) {
    constexpr int kTerminated = 128 + 15;
    if (!event.reason.empty() && seen_.error.empty()) seen_.error = *name_ + ": " + event.reason;
    if (!is_instance(service_, *name_)) return;
    seen_.has_finished = event.code == 0;
    if (event.code != 0 && event.code != kTerminated) seen_.crashes_ns.push_back(now_ns_);
  }
  void on(const history::SendInvoked& event) {
    if (std::ranges::count(service_.others, *name_, &Program::name) > 0)
      seen_.written_by_others[*name_].insert(event.topic);
    seen_.has_weak_acks |= event.acks != -1;
    if (!is_instance(service_, *name_)) return;
    seen_.written.insert(event.topic);
    if (!first_written_) first_written_ = {event.topic, event.partition};
    note_time(seen_.sends_ns);
  }
  void on(const history::SendAcked&) { seen_.last_ack_ns = now_ns_; }
  void on(const history::GroupJoining& event) {
    seen_.groups.insert(event.group);
    seen_.session_ms = std::max(seen_.session_ms, event.session_timeout_ms);
  }
  void on(const history::GroupEntering&) { seen_.has_epochs = true; }
  void on(const history::GroupAssigned& event) {
    for (const history::GroupPartition& each : event.partitions)
      seen_.subscribed.insert(each.topic);
  }
  void on(const history::PositionReset& event) {
    if (seen_.fetched.insert(event.topic).second) seen_.ready_ns = now_ns_;
  }
  void on(const history::Polled& event) {
    if (event.records.empty()) return;
    if (seen_.reads_ns.empty()) first_read_ = {event.topic, event.partition};
    note_time(seen_.reads_ns);
  }
  void on(const history::CommitSent&) { seen_.has_commits = true; }
  void on(const history::TransactionBegun&) { seen_.has_transactions = true; }

  const Service& service_;
  Sighting& seen_;
  std::map<int32_t, std::string> names_;  // by node
  const std::string* name_ = nullptr;     // of the present event's node
  int64_t now_ns_ = 0;
  std::map<TopicPartition, int32_t> leaders_;
  std::optional<TopicPartition> first_written_;
  TopicPartition first_read_;
};

void add_instance(check::ClientAccount& client, Sighting& seen) {
  seen.libraries.merge(client.libraries);
  seen.skipped += client.balance.skipped();
  seen.read_again += client.read_again;
  for (check::Intake& intake : client.intakes) {
    seen.is_followed |= intake.is_followed();
    for (const auto& [topic, output] : intake.outputs)
      seen.written.insert(topic);  // by any program
    seen.delay_ns = std::max(seen.delay_ns, intake.delay_max_ns);
    if (intake.inputs > 0) seen.inputs[intake.topic] = std::move(intake.each);
  }
  if (seen.fetched.empty()) {
    seen.own_records = std::move(client.own_records);
    seen.delay_ns = std::max(client.latency_max_ns, client.longest_silence.length_ns);
  }
  if (!client.ends.crash.empty())
    seen.crash = fmt::format("{}: {}", client.ended_with, fmt::join(client.ends.crash, "; "));
  if (seen.crash.empty())
    seen.crash = client.ended_with.empty() ? client.ends.last_line : client.ended_with;
  if (seen.reads_ns.empty() && seen.sends_ns.empty()) seen.crash += client.ends.missed;
}

void shift_times(int64_t begin_ns, Sighting& seen) {
  for (int64_t* time : {&seen.ready_ns, &seen.last_ack_ns, &seen.end_ns}) *time -= begin_ns;
  for (std::vector<int64_t>* times : {&seen.reads_ns, &seen.sends_ns, &seen.crashes_ns})
    for (int64_t& time : *times) time -= begin_ns;
  for (check::FollowedInput& record : seen.own_records) record.acked_ns -= begin_ns;
}

}  // namespace

Sighting sight(const Service& service, const std::string& scenario) {
  scenarios::ParseOutcome parsed = scenarios::parse_scenario(scenario, "scenario");
  for (const scenarios::Diagnostic& each : parsed.diagnostics)
    if (each.severity == scenarios::Severity::kError)
      return {.error = each.path + ": " + each.message};
  parsed.scenario.host = service.host;
  Sighting seen;
  Habits habits(service, parsed.scenario, seen);
  scenarios::RunResult result =
      run_scenario(parsed.scenario, {.observer = &habits, .keep_choices = false});
  if (seen.error.empty()) seen.error = result.stopped_because;
  seen.fingerprint = result.recorder->fingerprint().to_string();
  if (!parsed.scenario.errors.empty()) seen.was_struck = !result.failed_requests.empty();
  seen.leader = habits.leader();
  seen.end_ns = result.simulated.ns;
  for (const scenarios::PassedPlace& each : result.places)
    if (each.client == service.main.name) seen.places[each.place] = each.middle.ns;
  for (check::ClientAccount& client : result.report.account) {
    if (is_instance(service, client.name)) add_instance(client, seen);
    const auto check = std::ranges::find(service.checks, client.name, &Program::name);
    const int64_t exit = client.ends.count == 0 ? -1 : client.ends.exit_code;
    if (check != service.checks.end())
      seen.checks.push_back({exit == check->exit, exit, client.ends.last_line});
  }
  shift_times(result.begin.ns, seen);
  return seen;
}

}  // namespace faultline::review
