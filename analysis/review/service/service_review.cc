// SPDX-License-Identifier: Apache-2.0
#include "analysis/review/service/service_review.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/review/player.h"

namespace faultline::review {

namespace {

constexpr int kRoundsMax = 8;

bool has_failed_check(const Outcome& outcome) {
  return !std::ranges::all_of(outcome.checks, &CheckEnd::has_passed);
}

bool has_results(const Sighting& seen) {
  return !std::ranges::all_of(
      seen.inputs | std::views::values | std::views::join,
      [](const check::FollowedInput& input) { return input.results.empty(); });
}

auto gravity_of(const ServiceRow& row) {
  const Outcome& outcome = row.outcome;
  return std::tuple(row.is_weak, outcome.dropped.value_or(0) + outcome.waiting,
                    outcome.repeated.value_or(outcome.read_again), outcome.delay_ns);
}

class Examination {
 public:
  Examination(ServiceReview& review, size_t jobs,
              const std::function<void(size_t, size_t)>& progress)
      : review_(review),
        service_(review.service),
        healthy_(review.healthy),
        jobs_(jobs),
        progress_(progress) {}

  void run() {
    learn();
    if (const std::string why = why_unhealthy(); !why.empty()) return stop(why);
    review_.insight = !review_.around.reads  ? Insight::kOwnRecords
                      : healthy_.is_followed ? Insight::kResults
                                             : Insight::kCommits;
    // Records or results that depend on timing cannot be compared between runs.
    const bool is_doubtful = review_.around.reads ? !is_uniform(healthy_) : service_.others.empty();
    std::vector<std::string> scenarios{review_.healthy_scenario};
    if (is_doubtful)
      scenarios.push_back(healthy_scenario(service_, review_.around, /*is_shifted=*/true));
    const size_t first = scenarios.size();
    const std::vector<ServiceFailure> failures =
        failures_of(service_, review_.around, healthy_, limits());
    for (const ServiceFailure& failure : failures)
      for (const auto& [where, scenario] : failure.scenarios) scenarios.push_back(scenario);
    std::vector<Sighting> seen = play(scenarios, /*is_last=*/true);
    if (seen[0].fingerprint != healthy_.fingerprint)
      return stop(
          "two runs differ, so failures could not be compared or replayed; the service may "
          "read a file that changes meanwhile, or one in /proc");
    unsteady_ = forget_unsteady(seen, healthy_);
    note_insight(is_doubtful ? &seen[1] : nullptr);
    review_.rows.push_back({.id = "no-failure",
                            .text = "nothing fails",
                            .runs = 1,
                            .scenario = review_.healthy_scenario,
                            .outcome = outcome_of(healthy_, healthy_, review_.insight, 0)});
    std::span<const Sighting> rest = std::span(seen).subspan(first);
    for (const ServiceFailure& failure : failures) {
      add_row(failure, rest.first(failure.scenarios.size()));
      rest = rest.subspan(failure.scenarios.size());
    }
    if (!service_.others.empty()) review_.untested.emplace_back("failures of the other programs");
    review_.untested.emplace_back("load, power losses, the order and the contents of results");
  }

 private:
  std::vector<Sighting> play(const std::vector<std::string>& scenarios, bool is_last = false) {
    const size_t before = std::exchange(played_, played_ + scenarios.size());
    std::vector<Sighting> all;
    for (const Result<std::string>& played : play_each(
             scenarios.size(), jobs_,
             [&](size_t i) { return encoded(sight(service_, scenarios[i])); },
             [&](size_t done) { progress_(before + done, is_last ? played_ : 0); }))
      all.push_back(played ? decoded_sighting(*played) : Sighting{.error = played.error().detail});
    return all;
  }

  void learn() {
    Surroundings next{.topics = service_.topics, .length_s = 20};
    for (const auto& [topic, samples] : service_.samples)
      if (!topic.empty()) next.topics.insert(topic);
    for (int round = 0; round < kRoundsMax && next != review_.around && healthy_.error.empty();
         ++round) {
      review_.around = next;
      review_.healthy_scenario = healthy_scenario(service_, next);
      healthy_ = play({review_.healthy_scenario}).front();
      next = adapted(service_, next, healthy_);
    }
  }

  std::string why_unhealthy() const {
    if (!healthy_.error.empty()) return healthy_.error;
    const Surroundings& around = review_.around;
    const Outcome outcome = outcome_of(healthy_, healthy_, Insight::kCommits, 0);
    const std::string said = healthy_.crash.empty() ? "" : "; last output: " + healthy_.crash;
    if (outcome.crashes > 0)
      return fmt::format("it crashes, with {}{}", healthy_.crash,
                         around.fed.empty() || !service_.samples.empty()
                             ? ""
                             : "; if it rejects the invented inputs, supply samples with --input");
    for (const auto& [topic, samples] : service_.samples)
      if (topic.empty() ? around.fed.empty() : !around.fed.contains(topic))
        return fmt::format(
            "--input is unused, because {} is fed; the service reads {}",
            topic.empty()
                ? "no topic"
                : "only a topic that the service reads and no program writes, not " + topic + ",",
            healthy_.fetched.empty() ? "nothing" + said
                                     : fmt::format("{}", fmt::join(healthy_.fetched, ", ")));
    if (around.reads ? healthy_.reads_ns.empty() : healthy_.last_ack_ns <= 0)
      return fmt::format(
          "it neither reads nor writes a record. It must use $BOOTSTRAP_SERVERS or localhost:9092, "
          "and --topic creates topics that it does not ask for by name{}",
          said);
    uint64_t left = 0;
    for (const auto& [topic, inputs] : healthy_.inputs)
      for (const check::FollowedInput& input : inputs)
        left += input.results.empty() ? input.open : 0;
    if (left * 4 > outcome.inputs)
      return fmt::format("it leaves {} of {} inputs unfinished{}", left, outcome.inputs, said);
    for (const CheckEnd& check : healthy_.checks)
      if (!check.has_passed)
        return fmt::format(
            "the check {}{}{}",
            check.exit < 0 ? "does not end" : fmt::format("ends with exit code {}", check.exit),
            check.output.empty() ? "" : "; last output: ", check.output);
    return {};
  }

  void stop(const std::string& why) {
    review_.errors.push_back(
        fmt::format("{} cannot be reviewed. Even if nothing fails, {}", service_.main.name, why));
  }

  scenarios::Expectation limits() const {
    if (review_.insight != Insight::kResults || !is_uniform(healthy_)) return {};
    const check::FollowedInput& usual = healthy_.inputs.begin()->second.front();
    const bool is_relay = usual.result_count() == 1 && healthy_.inputs.size() == 1;
    if (!is_relay) return {};
    scenarios::Expectation limits{.waiting_max = 0};
    limits.harm_max[&check::Harm::dropped] = 0;
    if (review_.forbids_repeats()) limits.harm_max[&check::Harm::doubled] = 0;
    return limits;
  }

  void note_insight(const Sighting* shifted) {
    Insight& insight = review_.insight;
    const std::string remedy = service_.checks.empty() ? "; --check COMMAND can judge them" : "";
    if (insight == Insight::kCommits)
      review_.unmeasured =
          fmt::format("dropped and repeated inputs, because {}{}",
                      healthy_.written.empty() ? "the service writes no results to Kafka"
                                               : "no result has the id or the value of an input",
                      remedy);
    if (insight == Insight::kCommits && service_.checks.empty() && service_.samples.empty() &&
        !review_.around.fed.empty())
      review_.unmeasured += "; if it rejects the invented inputs, supply samples with --input";
    if (insight == Insight::kResults && shifted != nullptr) {
      const Outcome outcome = outcome_of(*shifted, healthy_, insight, 0);
      if (!unsteady_.empty())
        review_.unmeasured =
            fmt::format("results in {}, because they belong to other inputs in each run",
                        fmt::join(unsteady_, " and "));
      if (outcome.dropped == 0 && outcome.repeated == 0 && outcome.waiting == 0 &&
          has_results(healthy_))
        return;
      insight = Insight::kCommits;
      review_.unmeasured =
          "dropped and repeated inputs, because the results depend on when the inputs arrive" +
          remedy;
    }
    if (insight != Insight::kOwnRecords) return;
    const auto ids = [&](const Sighting& seen) {
      return seen.own_records | std::views::take(healthy_.own_records.size() * 3 / 4 + 1) |
             std::views::transform(&check::FollowedInput::digest);
    };
    if (!outcome_of(healthy_, healthy_, insight, 0).dropped)
      review_.unmeasured =
          "dropped and repeated records, because several records have the same id or value" +
          remedy;
    else if (shifted != nullptr && std::ranges::equal(ids(*shifted), ids(healthy_)))
      insight = Insight::kSameRecords;
    else
      review_.unmeasured =
          "records that expire inside the client library, because they differ from run to run" +
          remedy;
  }

  void add_row(const ServiceFailure& failure, std::span<const Sighting> seen) {
    std::vector<ServiceRow> runs;
    for (size_t i = 0; i < seen.size(); ++i) {
      if (!seen[i].error.empty())
        return review_.errors.push_back(
            fmt::format("cannot simulate that {}: {}", failure.text, seen[i].error));
      if (!seen[i].was_struck) continue;
      const Outcome outcome = outcome_of(seen[i], healthy_, review_.insight, failure.end_ns);
      runs.push_back({.id = failure.id,
                      .text = failure.text,
                      .where = failure.scenarios[i].first,
                      .scenario = failure.scenarios[i].second,
                      .outcome = outcome,
                      .is_weak = outcome.dropped > 0 || outcome.is_stuck ||
                                 has_failed_check(outcome) ||
                                 (outcome.repeated > 0 && review_.forbids_repeats())});
    }
    if (runs.empty())
      return review_.untested.push_back(
          fmt::format("{}: {}", failure.id,
                      failure.why_not.empty() ? "no request met the error" : failure.why_not));
    review_.rows.push_back(std::ranges::max(runs, {}, gravity_of));
    review_.rows.back().runs = runs.size();
  }

  ServiceReview& review_;
  const Service& service_;
  Sighting& healthy_;
  const size_t jobs_;
  const std::function<void(size_t, size_t)>& progress_;
  size_t played_ = 0;
  std::set<std::string> unsteady_;
};

}  // namespace

ServiceReview review_service(Service service, size_t jobs,
                             const std::function<void(size_t, size_t)>& progress) {
  ServiceReview review{.service = std::move(service)};
  Examination(review, jobs, progress).run();
  return review;
}

}  // namespace faultline::review
