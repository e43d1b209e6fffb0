// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/plan/draw_errors.h"

#include <algorithm>

#include "broker/server/realistic_errors.h"
#include "scenarios/harness/schema/json_tree.h"
#include "scenarios/harness/schema/short_forms.h"
#include "scenarios/harness/schema/writer.h"

namespace faultline::scenarios {
namespace {

using wire::ApiKey;

struct Target {
  ApiKey api;
  bool is_rare = false;  // a client may send it only when it starts
};

// Returns the requests that the clients probably send. A program may send all of them.
std::vector<Target> targets_of(const Scenario& scenario) {
  bool writes = false;
  bool reads = false;
  bool has_transactions = false;
  for (const Client& client : scenario.clients) {
    writes |= client.type != ClientType::kConsumer;
    reads |= client.type != ClientType::kProducer;
    has_transactions |=
        client.config.contains("transactional.id") ||
        (client.type != ClientType::kConsumer && client.type != ClientType::kProducer);
  }
  std::vector<Target> targets = {{ApiKey::kMetadata, true}, {ApiKey::kApiVersions, true}};
  const auto add = [&](bool applies, std::initializer_list<Target> more) {
    if (applies) targets.insert(targets.end(), more);
  };
  add(writes, {{ApiKey::kProduce}, {ApiKey::kProduce}, {ApiKey::kInitProducerId, true}});
  add(reads || has_transactions, {{ApiKey::kFindCoordinator, true}});
  add(reads, {{ApiKey::kFetch},
              {ApiKey::kFetch},
              {ApiKey::kListOffsets, true},
              {ApiKey::kOffsetForLeaderEpoch, true},
              {ApiKey::kJoinGroup, true},
              {ApiKey::kSyncGroup, true},
              {ApiKey::kHeartbeat},
              {ApiKey::kConsumerGroupHeartbeat},
              {ApiKey::kOffsetCommit},
              {ApiKey::kOffsetFetch, true}});
  add(has_transactions, {{ApiKey::kAddPartitionsToTxn}, {ApiKey::kEndTxn}});
  add(has_transactions && reads, {{ApiKey::kAddOffsetsToTxn}, {ApiKey::kTxnOffsetCommit}});
  return targets;
}

bool only_reads(ApiKey api) {
  constexpr ApiKey kReads[] = {
      ApiKey::kMetadata,    ApiKey::kApiVersions,          ApiKey::kFindCoordinator, ApiKey::kFetch,
      ApiKey::kListOffsets, ApiKey::kOffsetForLeaderEpoch, ApiKey::kOffsetFetch};
  return std::ranges::count(kReads, api) > 0;
}

RequestError draw_error(const Scenario& scenario, const Target& target, Draws& draws) {
  const wire::ApiInfo& api = wire::api_info(target.api);
  RequestError error;
  error.api = api.name;
  error.is_realistic = true;
  const RandomFaults& random = scenario.faults.random;
  const int64_t last_ms = std::min(random.quiet_after, scenario.time).to_ms() - 1;
  error.at = milliseconds(draws.between(std::min(random.from.to_ms(), last_ms), last_ms));
  if (target.is_rare && draws.chance({1, 2})) {
    error.at = {};
    error.skip = draws.between(0, 2);
  }
  error.times = draws.chance({1, 2}) ? 1 : draws.between(2, 10);
  std::vector<server::RealisticError> answers;
  for (const server::RealisticError& each : server::realistic_errors())
    if (each.api == target.api) answers.push_back(each);
  if (!answers.empty() && draws.chance({2, 3})) {
    const server::RealisticError& answer = answers[draws.below(answers.size())];
    error.error = wire::to_string(answer.error);
    error.takes_effect = answer.takes_effect;
    return error;
  }
  constexpr const char* kMishaps[] = {"disconnect", "lose_response", "delay", "throttle"};
  const bool has_quota = target.api == ApiKey::kProduce || target.api == ApiKey::kFetch;
  error.error = kMishaps[draws.below(has_quota ? 4 : 3)];
  if (error.error == "delay" || error.error == "throttle") {
    // Some delays exceed request.timeout.ms.
    error.delay = milliseconds(draws.between(100, draws.chance({1, 4}) ? 40'000 : 5000));
    error.times = 1;
  }
  // A write that takes effect long after its retry is a failure of the broker, not of the client.
  if (error.error == "delay" && error.delay > seconds(5) && !only_reads(target.api)) {
    error.error = "silence";
    error.delay = {};
  }
  return error;
}

}  // namespace

std::vector<Override> draw_errors(const Scenario& scenario, uint64_t seed) {
  if (scenario.faults.random.errors == 0) return {};
  Scenario drawn = scenario;
  const std::vector<Target> targets = targets_of(scenario);
  const int64_t count =
      Draws(seed, stream_id("errors.count"), 0).between(1, scenario.faults.random.errors);
  for (int64_t number = 0; number < count && drawn.errors.size() < 1000; ++number) {
    Draws draws(seed, stream_id("errors.random"), static_cast<uint64_t>(number));
    drawn.errors.push_back(draw_error(scenario, targets[draws.below(targets.size())], draws));
  }
  const JsonValue file = parse_tree(to_json(drawn), "").root;
  return {{"faults.random.errors", "0"}, {"errors", print_json(file.find("errors")->value)}};
}

}  // namespace faultline::scenarios
