// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/choose_episodes.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "model/state/event_bus.h"
#include "scenarios/harness/run/draw_episodes.h"
#include "scenarios/harness/run/simulation.h"

namespace faultline::scenarios {

namespace {

constexpr int64_t kRehearsedTogether = 20;
constexpr int64_t kRandomEvery = 5;
constexpr int64_t kWorthOfState = 1 << 20;  // that only one candidate reaches
constexpr int64_t kWorthOfViolation = 20 * kWorthOfState;
constexpr Duration kCostOfRestart = seconds(30);  // Kafka simulates so much for the same CPU time

struct Rehearsed {
  std::set<std::string> reached;  // violations begin with "!"
  Duration cost = seconds(5);
};
using Rehearsals = std::map<int64_t, Rehearsed>;  // by episode

// Notes which states each episode reaches, without names of nodes and of the user's topics.
class StateNotes final : public sim::EventObserver {
 public:
  explicit StateNotes(Rehearsals& all) : all_(all) {}

  void on_event(const sim::EventView& event) override {
    check::deliver(event, [&](const history::EpisodeBegan& began) { now_ = &all_[began.number]; });
    check::deliver(event, [&](const history::EpisodeEnded&) { now_ = nullptr; });
    check::deliver(event, [&](const history::PartitionDecided& now) {
      const auto before = std::exchange(decided_[{now.topic, now.partition}], now);
      note(now.topic, fmt::format("{} {} {} {} {}", before.in_sync.size(), now.in_sync.size(),
                                  before.leader < 0, now.leader < 0, now.leader == before.leader));
    });
    check::deliver(event, [&](const history::LogTruncated& cut) { note(cut.topic, cut.reason); });
    check::deliver(event, [&](const history::LogReached& mark) { note(mark.topic, mark.what); });
    check::deliver(event,
                   [&](const history::GroupRefused& no) { note("", no.request + no.error); });
    check::deliver(event,
                   [&](const history::TransactionRefused& no) { note("", no.request + no.error); });
    check::deliver(event, [&](const history::TransactionEnded& end) { note("", end.outcome); });
    check::deliver(event, [&](const history::CommitAnswered& end) { note("", end.error); });
  }

 private:
  void note(const std::string& topic, const std::string& state) {
    if (now_ != nullptr) now_->reached.insert(topic.starts_with("__") ? topic + state : state);
  }

  Rehearsals& all_;
  Rehearsed* now_ = nullptr;
  std::map<TopicPartition, history::PartitionDecided> decided_;
};

void rehearse(const Scenario& scenario, uint64_t seed, int64_t from, int64_t end, Rehearsals& all) {
  Scenario own = scenario;
  own.cluster.software = kOwnBroker;
  if (!scenario.cluster.has_own_brokers() && own.rules == RuleSet::kFaultline)
    own.rules = RuleSet::kKafka44;
  own.faults = {};
  for (int64_t number = from; number < end; ++number)
    for (Fault& fault : draw_episode(scenario, seed, number)) {
      fault.release = sim::BrokerRelease::kSame;
      if (sim::traits(fault.kind).course == sim::FaultCourse::kUntilStart)
        all[number].cost = all[number].cost + kCostOfRestart;
      own.faults.timeline.push_back(std::move(fault));
    }
  StateNotes notes(all);
  const RunResult result =
      run_scenario(own, {.seed = seed, .observer = &notes, .keep_choices = false});
  for (const PlayedEpisode& each : result.episodes)
    all[each.number].cost = all[each.number].cost + each.length;
  for (const check::PropertyResult& property : result.report.properties)
    for (const check::Finding& finding : property.findings) {
      const int64_t episode = episode_of(result.episodes, finding);
      if (episode > 0 && finding.kind == check::Finding::Kind::kViolation)
        all[episode].reached.insert("!" + finding.rule);
    }
}

// Returns the best episodes. A state is worth less the more candidates reach it, and the more of
// them have been taken.
std::vector<int64_t> best_episodes(Rehearsals all, int64_t count) {
  std::map<std::string, int64_t> worth;
  for (const auto& [number, episode] : all)
    for (const std::string& state : episode.reached) ++worth[state];
  for (auto& [state, value] : worth)
    value = state.starts_with('!') ? kWorthOfViolation : kWorthOfState / value;
  std::vector<int64_t> best;
  while (std::ssize(best) < count) {
    const auto next = std::ranges::max_element(all, {}, [&](const auto& each) {
      int64_t sum = 0;
      for (const std::string& state : each.second.reached) sum += worth.at(state);
      return sum * 1000 / each.second.cost.to_ms();
    });
    for (const std::string& state : next->second.reached) worth.at(state) /= 3;
    best.push_back(next->first);
    all.erase(next);
  }
  return best;
}

}  // namespace

std::vector<Fault> choose_episodes(const Scenario& scenario, uint64_t seed) {
  const int64_t count = scenario.faults.episodes;
  const int64_t end = count * scenario.faults.candidates + 1;
  Rehearsals all;
  for (int64_t number = count + 1; number < end; ++number) all[number];
  for (int64_t from = count + 1; from < end; from += kRehearsedTogether)
    rehearse(scenario, seed, from, std::min(end, from + kRehearsedTogether), all);
  const std::vector<int64_t> best =
      all.empty() ? std::vector<int64_t>() : best_episodes(std::move(all), count);
  std::vector<Fault> faults;
  auto next = best.begin();
  for (int64_t number = 1; number <= count; ++number) {
    const bool is_random = best.empty() || number % kRandomEvery == 0;
    for (Fault& fault : draw_episode(scenario, seed, is_random ? number : *next++)) {
      fault.episode = number;
      faults.push_back(std::move(fault));
    }
  }
  return faults;
}

}  // namespace faultline::scenarios
