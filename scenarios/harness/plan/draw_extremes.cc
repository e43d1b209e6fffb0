// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/plan/draw_extremes.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <span>
#include <string>

#include <fmt/format.h>

#include "scenarios/harness/plan/episode_traits.h"
#include "scenarios/harness/plan/extreme_settings.h"
#include "scenarios/harness/plan/knobs.h"
#include "scenarios/harness/schema/config.h"
#include "scenarios/harness/schema/json_tree.h"
#include "scenarios/harness/schema/writer.h"

namespace faultline::scenarios {
namespace {

constexpr Ratio kOften{1, 2};
constexpr const char* kSpareTopic = "spare";
constexpr const char* kVisitors = "visitors";

template <class Range>
const auto& any_in(const Range& all, Draws& draws) {
  return *std::next(std::begin(all), static_cast<ptrdiff_t>(draws.below(std::size(all))));
}

// Returns a time in the window of the random faults.
Duration any_moment(const Scenario& scenario, Draws& draws) {
  const RandomFaults& random = scenario.faults.random;
  const int64_t last_ms = std::min(random.quiet_after.to_ms(), scenario.time.to_ms() - 1);
  return milliseconds(draws.between(std::min(random.from.to_ms(), last_ms), last_ms));
}

bool is_deleted(const Scenario& scenario, const std::string& topic) {
  return std::ranges::any_of(scenario.operations, [&](const Operation& each) {
    return each.topic == topic &&
           (each.kind == OperationKind::kDeleteTopic || each.kind == OperationKind::kCreateTopic);
  });
}

// Returns a topic that exists during the whole run, if the scenario has one.
Topic lasting_topic(const Scenario& scenario, Draws& draws) {
  std::vector<Topic> all = scenario.topics;
  std::erase_if(all, [&](const Topic& each) { return is_deleted(scenario, each.name); });
  return any_in(all.empty() ? scenario.topics : all, draws);
}

AssignedPartition any_partition(const Scenario& scenario, Draws& draws) {
  const Topic topic = lasting_topic(scenario, draws);
  return {topic.name, draws.between(0, topic.partitions - 1)};
}

// --- nodes ---

void add_nodes(Scenario& scenario, Draws& draws) {
  Cluster& cluster = scenario.cluster;
  if (cluster.brokers.size() < 3) return;
  const size_t count = std::max<size_t>(cluster.brokers.size(), 4 + draws.below(2));
  while (!scenario.faults.random.clusters && cluster.brokers.size() < count)
    cluster.brokers.push_back(
        {fmt::format("b{}", cluster.brokers.size() + 1), cluster.brokers.front().rack});
  if (!cluster.controllers.empty() || !cluster.voters.empty() || draws.chance(kOften)) return;
  if (cluster.brokers.size() == 5)
    for (const Broker& broker : cluster.brokers) cluster.voters.push_back(broker.id);
  else
    cluster.controllers = {{"k1", {}}, {"k2", {}}, {"k3", {}}};
}

void add_racks(Scenario& scenario, Draws&) {
  std::vector<Broker>& brokers = scenario.cluster.brokers;
  if (brokers.size() < 3 || !brokers.front().rack.empty() || scenario.faults.random.clusters)
    return;
  for (size_t i = 0; i < brokers.size(); ++i) brokers[i].rack = fmt::format("r{}", i % 3 + 1);
}

void advance_counters(Scenario& scenario, Draws& draws) {
  if (scenario.cluster.counter_room == 0) scenario.cluster.counter_room = draws.between(1, 25);
}

void allow_request_errors(Scenario& scenario, Draws&) {
  if (scenario.faults.random.errors == 0) scenario.faults.random.errors = 16;
}

// --- clients ---

Client& add_client(Scenario& scenario, ClientType type, std::string id, const std::string& topic) {
  Client& client = scenario.clients.emplace_back();
  client.id = std::move(id);
  client.type = type;
  client.topics = {topic};
  client.rate.count = 4;
  client.keys.count = 8;
  client.config["request.timeout.ms"] = "5000";
  return client;
}

Operation& add_operation(Scenario& scenario, OperationKind kind, Duration at) {
  return scenario.operations.emplace_back(
      Operation{.at = std::min(at, scenario.time - milliseconds(1)), .kind = kind});
}

Fault& add_timed_fault(Scenario& scenario, FaultKind kind, Duration at) {
  Fault& fault = scenario.faults.timeline.emplace_back();
  fault.kind = kind;
  fault.at = fault.at_latest = at;
  return fault;
}

void add_spare_topic(Scenario& scenario, Draws& draws) {
  constexpr const char* kPolicies[] = {"delete", "compact", "compact,delete"};
  const std::string policy = any_in(kPolicies, draws);
  Topic& topic = add_drawn_topic(scenario, kSpareTopic);
  topic.partitions = draws.between(1, 3);
  topic.config["cleanup.policy"] = policy;
  Client& writer = add_client(scenario, ClientType::kProducer, "spare-writer", kSpareTopic);
  if (policy == "delete") writer.keys.distribution = KeyDistribution::kNone;
  if (policy != "delete") writer.keys.delete_every = 4;
  if (draws.chance({1, 3})) {
    writer.config.insert({{"transactional.id", writer.id}, {"transaction.timeout.ms", "8000"}});
    writer.transaction_size = 2;
    writer.abort_every = 3;
  }
  add_client(scenario, ClientType::kConsumer, "spare-reader", kSpareTopic);
  const Duration at = any_moment(scenario, draws);
  if (!draws.chance({1, 3})) return;
  scenario.cluster.config.try_emplace("auto.create.topics.enable", "false");
  add_operation(scenario, OperationKind::kCreateTopic, at).topic = kSpareTopic;
}

// The group is empty for most of the run, and an administrator may change it meanwhile.
void add_visitors(Scenario& scenario, Draws& draws) {
  const Topic topic = lasting_topic(scenario, draws);
  const Duration left = scenario.faults.random.from + seconds(4);
  const bool counts_epochs = draws.chance({1, 3});
  for (const char* id : {"visitor1", "visitor2"}) {
    Client& client = add_client(scenario, ClientType::kConsumer, id, topic.name);
    client.config.insert({{"group.id", kVisitors},
                          {"auto.commit.interval.ms", "500"},
                          {"max.poll.interval.ms", "8000"}});
    client.config.insert(counts_epochs ? std::pair("group.protocol", "consumer")
                                       : std::pair("session.timeout.ms", "6000"));
  }
  scenario.clients.end()[-2].stop = left;
  scenario.clients.back().start = scenario.time - milliseconds(1);
  if (draws.chance({1, 4})) return;
  const bool resets = draws.chance(kOften);
  // It comes last: if the second visitor is there first, the cluster rejects it until the end.
  Duration at = std::max(left + seconds(1), any_moment(scenario, draws));
  for (const Operation& each : scenario.operations) at = std::max(at, each.at);
  Operation& operation = add_operation(
      scenario, resets ? OperationKind::kResetOffsets : OperationKind::kDeleteGroup, at);
  operation.group = kVisitors;
  const uint64_t scope = draws.below(resets ? 2 : 4);
  if (scope == 0) operation.topic = topic.name;
  if (scope == 1) operation.partitions = {{topic.name, 0}};
  if (resets) operation.to = static_cast<NewPosition>(draws.below(3));
  if (operation.to == NewPosition::kOffset) operation.offset = draws.between(0, 3);
}

// The members of this group subscribe to different topics, may be static or in racks, and are
// restarted or paused beyond their sessions.
void add_mixed_group(Scenario& scenario, Draws& draws) {
  constexpr const char* kAssignors[] = {"range", "roundrobin", "sticky", "cooperative-sticky"};
  const std::string assignor = any_in(kAssignors, draws);
  const std::string common = lasting_topic(scenario, draws).name;
  const uint64_t with_epochs = draws.below(4);  // so many members use the consumer protocol
  const bool has_racks = scenario.cluster.brokers.front().rack == "r1";
  for (uint64_t i = 0; i < 3; ++i) {
    const std::string other = lasting_topic(scenario, draws).name;
    Client& member =
        add_client(scenario, ClientType::kConsumer, fmt::format("mixed{}", i + 1), common);
    if (other != common) member.topics.push_back(other);
    member.config.insert({{"group.id", "mixed"}, {"max.poll.interval.ms", "8000"}});
    if (draws.chance(kOften)) member.config["group.instance.id"] = member.id;
    if (has_racks) member.config["client.rack"] = fmt::format("r{}", i + 1);
    if (i < with_epochs && with_epochs > 1)
      member.config["group.protocol"] = "consumer";
    else
      member.config.insert(
          {{"partition.assignment.strategy", assignor}, {"session.timeout.ms", "6000"}});
    constexpr FaultKind kKinds[] = {FaultKind::kKill, FaultKind::kStop, FaultKind::kPause};
    for (int64_t left = draws.between(0, 2); left > 0; --left) {
      const FaultKind kind = any_in(kKinds, draws);
      Fault& fault = add_timed_fault(scenario, kind, any_moment(scenario, draws));
      fault.node = member.id;
      const Duration length = draws.chance(kOften) ? milliseconds(100) : seconds(7);
      if (kind == FaultKind::kPause)
        fault.duration = length;
      else
        fault.restart_after = length;
    }
  }
}

void add_workers(Scenario& scenario, Draws& draws) {
  const Topic topic = lasting_topic(scenario, draws);
  scenario.cluster.config.insert({{"share.coordinator.state.topic.num.partitions", "2"},
                                  {"group.share.min.record.lock.duration.ms", "2000"},
                                  {"group.share.record.lock.duration.ms", "3000"},
                                  {"group.share.min.session.timeout.ms", "6000"},
                                  {"group.share.session.timeout.ms", "6000"},
                                  {"group.share.min.heartbeat.interval.ms", "1000"},
                                  {"group.share.heartbeat.interval.ms", "1000"}});
  for (const char* id : {"worker1", "worker2"}) {
    Client& worker = add_client(scenario, ClientType::kShareConsumer, id, topic.name);
    worker.config["group.id"] = "workers";
    if (draws.chance({1, 4})) worker.config["share.acquire.mode"] = "record_limit";
    if (draws.chance({1, 4})) worker.config["application.release.every"] = "7";
  }
}

void quieten_producers(Scenario& scenario, Draws& draws) {
  for (Client& client : scenario.clients) {
    const Duration from = any_moment(scenario, draws);
    const Duration length = seconds(draws.between(3, 20));
    if (!draws.chance(kOften) || client.type != ClientType::kProducer || client.is_program() ||
        client.quiet_for > Duration{})
      continue;
    client.quiet_from = from;
    client.quiet_for = length;
  }
}

// --- operations ---

// Moves a partition or a coordinator, and may change its mind.
void add_move(Scenario& scenario, Draws& draws) {
  std::vector<std::string> brokers;
  for (const Broker& broker : scenario.cluster.brokers) brokers.push_back(broker.id);
  for (size_t i = brokers.size(); i > 1; --i) std::swap(brokers[i - 1], brokers[draws.below(i)]);
  AssignedPartition partition = any_partition(scenario, draws);
  const int64_t copies =
      std::ranges::find(scenario.topics, partition.topic, &Topic::name)->replication;
  const uint64_t wanted = static_cast<uint64_t>(std::max<int64_t>(copies, 3)) + draws.below(2);
  brokers.resize(std::min(brokers.size(), static_cast<size_t>(wanted)));
  const bool has_groups = std::ranges::any_of(scenario.clients, is_subscriber);
  if (draws.chance({1, 4}) && has_groups) partition = {"__consumer_offsets", 0};
  const Duration at = any_moment(scenario, draws);
  Operation& move = add_operation(scenario, OperationKind::kReassignPartitions, at);
  move.partitions = {partition};
  move.replicas = brokers;
  if (draws.chance(kOften) && !partition.topic.starts_with("__")) move.throttle = 3000;
  if (draws.chance(kOften))
    add_operation(scenario, OperationKind::kCancelReassignment,
                  at + milliseconds(draws.between(0, 500)))
        .partitions = {partition};
}

void add_election(Scenario& scenario, Draws& draws) {
  const AssignedPartition partition = any_partition(scenario, draws);
  Operation& election =
      add_operation(scenario, OperationKind::kElectLeaders, any_moment(scenario, draws));
  election.partitions = {partition};
  election.is_unclean = draws.chance(kOften);
}

void add_log_moves(Scenario& scenario, Draws& draws) {
  for (int64_t left = draws.between(1, 3); left > 0 && scenario.cluster.disk.count > 1; --left) {
    const AssignedPartition partition = any_partition(scenario, draws);
    Operation& move =
        add_operation(scenario, OperationKind::kMoveReplicas, any_moment(scenario, draws));
    move.node = any_in(scenario.cluster.brokers, draws).id;
    move.disk = draws.between(1, scenario.cluster.disk.count);
    if (draws.chance(kOften)) move.partitions = {partition};
  }
}

void add_record_deletion(Scenario& scenario, Draws& draws) {
  const Topic topic = lasting_topic(scenario, draws);
  if (is_compacted(scenario, topic)) return;
  Operation& deletion =
      add_operation(scenario, OperationKind::kDeleteRecords, any_moment(scenario, draws));
  deletion.partitions = {{topic.name, 0}};
  deletion.offset = draws.between(1, 5);
}

void add_release_changes(Scenario& scenario, Draws& draws) {
  for (const sim::BrokerRelease release : {sim::BrokerRelease::k40, sim::BrokerRelease::k41})
    if (scenario.cluster.release == sim::BrokerRelease::kSame)
      add_operation(scenario, OperationKind::kSetRelease, any_moment(scenario, draws)).release =
          release;
}

// --- faults ---

// Most errors hit an append. These wait for rarer work: a roll, a compaction, a recovery.
Fault& add_file_fault(Scenario& scenario, Draws& draws, FaultKind kind, Duration at) {
  // The first five can be rebuilt. A broker whose metadata is damaged never starts again.
  constexpr const char* kFiles[] = {".index",    ".timeindex",  ".txnindex",
                                    ".snapshot", "-checkpoint", ".checkpoint",
                                    ".log",      ".cleaned",    ".tmp"};
  Fault& fault = add_timed_fault(scenario, kind, at);
  fault.files = kFiles[draws.below(kind == FaultKind::kBitRot ? 5 : std::size(kFiles))];
  fault.times = draws.between(1, 2);
  fault.disk = draws.between(1, scenario.cluster.disk.count);
  return fault;
}

void add_file_errors(Scenario& scenario, Draws& draws) {
  if (scenario.faults.random.limit == FaultLimit::kInBudget) return;
  constexpr FaultKind kKinds[] = {FaultKind::kWriteError, FaultKind::kFsyncError,
                                  FaultKind::kReadError};
  const std::string node = any_in(scenario.cluster.brokers, draws).id;
  for (int64_t left = draws.between(1, 3); left > 0; --left) {
    const FaultKind kind = any_in(kKinds, draws);
    const Duration at = any_moment(scenario, draws);
    add_file_fault(scenario, draws, kind, at).node = node;
  }
}

// The disk is slow first, so that its failure finds work in progress.
void add_disk_failure(Scenario& scenario, Draws& draws) {
  if (scenario.faults.random.limit == FaultLimit::kInBudget) return;
  using enum FaultKind;
  constexpr FaultKind kKinds[] = {kReadOnly, kReadOnly, kDiskFull};
  const Duration at = any_moment(scenario, draws);
  Fault& slow = add_timed_fault(scenario, kDiskSlow, at);
  slow.node = any_in(scenario.cluster.brokers, draws).id;
  slow.disk = draws.between(1, scenario.cluster.disk.count);
  slow.factor = 100;
  Fault failure = slow;
  failure.kind = any_in(kKinds, draws);
  failure.at = failure.at_latest = at + milliseconds(draws.between(200, 900));
  scenario.faults.timeline.push_back(std::move(failure));
}

// One broker restarts several times, and finds damage or meets an error while it opens its logs.
void add_troubled_starts(Scenario& scenario, Draws& draws) {
  if (scenario.faults.random.limit == FaultLimit::kInBudget) return;
  using enum FaultKind;
  constexpr FaultKind kEnds[] = {kKill, kKill, kStop, kPowerLoss};
  constexpr FaultKind kTroubles[] = {kReadError, kWriteError, kFsyncError, kBitRot, kBitRot};
  const std::string node = any_in(scenario.cluster.brokers, draws).id;
  Duration at = any_moment(scenario, draws);
  for (int64_t left = draws.between(1, 3); left > 0 && at + seconds(1) < scenario.time; --left) {
    Fault& end = add_timed_fault(scenario, any_in(kEnds, draws), at);
    end.node = node;
    end.restart_after = milliseconds(600);
    add_file_fault(scenario, draws, any_in(kTroubles, draws), at + milliseconds(500)).node = node;
    at = at + seconds(2);
  }
}

// After the other faults, a broker or a member falls silent for most of its session.
void add_short_silence(Scenario& scenario, Draws& draws) {
  const Client& client = any_in(scenario.clients, draws);
  const bool is_member =
      is_subscriber(client) && client.config.contains("session.timeout.ms") && !client.is_program();
  const int64_t session_ms = is_member ? client_integer(client, "session.timeout.ms")
                                       : broker_integer(scenario, "broker.session.timeout.ms");
  const Duration at = scenario.time + seconds(15);
  Fault& pause = add_timed_fault(scenario, FaultKind::kPause, at);
  pause.node = is_member ? client.id : any_in(scenario.cluster.brokers, draws).id;
  pause.duration = milliseconds(session_ms * draws.between(4, 8) / 10);
  scenario.time = at + pause.duration + seconds(1);
}

std::string any_role(const Scenario& scenario, Draws& draws) {
  const AssignedPartition partition = any_partition(scenario, draws);
  const std::string name = fmt::format("{}-{}", partition.topic, partition.partition);
  std::vector<std::string> coordinators;
  for (const Client& client : scenario.clients)
    for (const char* key : {"group.id", "transactional.id"})
      if (client.config.contains(key))
        coordinators.push_back("coordinator of " + client.config.at(key));
  std::vector<std::string> roles = {"controller", "leader of " + name};
  if (!scenario.cluster.is_alone())
    roles.insert(roles.end(), {"follower of controller", "follower of " + name});
  for (int i = 0; i < 2 && !coordinators.empty(); ++i) roles.push_back(any_in(coordinators, draws));
  return any_in(roles, draws);
}

void add_long_outage(Scenario& scenario, Draws& draws) {
  using enum FaultKind;
  constexpr FaultKind kKinds[] = {kKill, kStop, kPause, kPartition, kLinkStall, kDiskStall};
  constexpr Duration kOutage = kLongestTimeout + seconds(10);
  const std::string role = any_role(scenario, draws);
  const FaultKind kind = any_in(kKinds, draws);
  Fault& fault = add_timed_fault(scenario, kind, any_moment(scenario, draws));
  fault.role = role;
  if (kind == kKill || kind == kStop)
    fault.restart_after = kOutage;
  else
    fault.duration = kOutage;
  const Duration end = fault.at + kOutage + seconds(5);
  for (Client& client : scenario.clients) {
    if (client.id == "visitor2") client.start = end - seconds(1);
    // A backlog of so long must not take longer than the settle time.
    if (client.rate.per * 10 < seconds(1) * client.rate.count) client.rate = {.count = 10};
  }
  scenario.time = std::max(scenario.time, end);
  shorten_timeouts(scenario);
}

// Seeds differ in how many settings they vary.
template <void (*kVary)(Scenario&, Draws&, Ratio)>
void vary_settings(Scenario& scenario, Draws& draws) {
  kVary(scenario, draws, draws.chance(kOften) ? Ratio{1, 8} : Ratio{1, 3});
}

struct Extreme {
  std::string_view name;
  Ratio chance;
  void (*add)(Scenario&, Draws&);
  bool needs_workloads = false;
};
// The knobs and the workload depend on these.
constexpr Extreme kOfNodes[] = {
    {"nodes", {1, 3}, &add_nodes},
    {"racks", {1, 4}, &add_racks},
    {"disks", {1, 4}, &add_second_disk},
    {"counters", {1, 3}, &advance_counters},
    {"errors", {1, 3}, &allow_request_errors, true},
};
constexpr Extreme kOfRuns[] = {
    {"spare topic", {1, 3}, &add_spare_topic, true},
    {"mixed group", {1, 3}, &add_mixed_group, true},
    {"workers", {1, 6}, &add_workers, true},
    {"quiet", {1, 2}, &quieten_producers, true},
    {"move", {1, 4}, &add_move, true},
    {"election", {1, 6}, &add_election, true},
    {"log moves", {1, 1}, &add_log_moves, true},
    {"deletion", {1, 6}, &add_record_deletion, true},
    {"releases", {1, 10}, &add_release_changes, true},
    {"visitors", {1, 3}, &add_visitors, true},
    {"brokers", {3, 4}, &vary_settings<vary_broker_settings>},
    {"topics", {3, 4}, &vary_settings<vary_topic_settings>},
    {"clients", {3, 4}, &vary_settings<vary_client_settings>},
    {"files", {1, 4}, &add_file_errors},
    {"disk failure", {1, 5}, &add_disk_failure},
    {"starts", {1, 4}, &add_troubled_starts},
    {"silence", {1, 8}, &add_short_silence},
    {"outage", {1, 7}, &add_long_outage},
};

std::string text_in_order(Scenario scenario) {
  std::multimap<Duration, Operation> by_time;
  for (const Operation& each : scenario.operations) by_time.emplace(each.at, each);
  std::ranges::copy(by_time | std::views::values, scenario.operations.begin());
  return to_json(scenario);
}

// An extreme that does not fit the scenario is left out. That is rare, so the first try checks only
// the result.
Scenario with_extremes(const Scenario& scenario, uint64_t seed, std::span<const Extreme> all) {
  const auto is_valid = [](const Scenario& each) {
    return parse_scenario(text_in_order(each), each.name).ok();
  };
  for (const bool checks_each : {false, true}) {
    Scenario drawn = scenario;
    for (const Extreme& extreme : all) {
      Draws draws(seed, stream_id("swarm.extreme"), stream_id(extreme.name));
      if (!draws.chance(extreme.chance) ||
          (extreme.needs_workloads && !scenario.faults.random.workloads))
        continue;
      Scenario next = drawn;
      extreme.add(next, draws);
      if (!checks_each || is_valid(next)) drawn = std::move(next);
    }
    if (checks_each || is_valid(drawn)) return drawn;
  }
  return scenario;
}

}  // namespace

std::vector<Override> draw_extremes(const Scenario& scenario, uint64_t seed) {
  Scenario drawn = scenario;
  drawn.faults.random.extremes = false;
  if (drawn.topics.empty() || drawn.clients.empty()) return draw_settings(drawn, seed);
  drawn = with_extremes(drawn, seed, kOfNodes);
  drawn = parse_scenario(to_json(drawn), drawn.name, draw_settings(drawn, seed)).scenario;
  const JsonValue root = parse_json(text_in_order(with_extremes(drawn, seed, kOfRuns))).root;
  std::vector<Override> sections;
  for (const char* key :
       {"cluster", "topics", "clients", "operations", "errors", "faults", "until"})
    if (const JsonMember* const section = root.find(key))
      sections.push_back({key, print_json(section->value)});
  return sections;
}

}  // namespace faultline::scenarios
