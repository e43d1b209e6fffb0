// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/programs/monitor_program.h"

#include <algorithm>

#include <fmt/format.h>

#include "broker/base/in_order.h"
#include "broker/env/scope.h"
#include "broker/history/commits.h"
#include "broker/rpc/peer.h"
#include "broker/wire/messages/consumer_group_describe.h"
#include "broker/wire/messages/describe_groups.h"
#include "broker/wire/messages/describe_quorum.h"
#include "broker/wire/messages/elect_leaders.h"
#include "broker/wire/messages/list_transactions.h"
#include "broker/wire/messages/offset_fetch.h"

namespace faultline::scenarios {

namespace {

std::string monitored_name(const std::vector<Broker>& nodes, int32_t node) {
  return node >= 1 && node <= std::ssize(nodes) ? nodes[static_cast<size_t>(node) - 1].id
                                                : std::to_string(node);
}

class MonitorProgram final : public sim::Program {
 public:
  MonitorProgram(Env& env, const Scenario& scenario, client::ConnectionConfig config,
                 MonitorSignals& signals)
      : env_(env),
        scenario_(scenario),
        nodes_(scenario.cluster.nodes()),
        signals_(signals),
        config_(std::move(config)),
        scope_(env.executor) {
    config_.request_timeout = seconds(1) + scenario.cluster.network.latency.p99 * 20;
    for (const Endpoint& broker : config_.bootstrap_servers)
      for (auto* const peers : {&brokers_, &hasty_})
        peers->push_back(std::make_unique<rpc::Peer>(env, config_, broker));
  }

  Task<void> run() override {
    // Without require_stable, the offsets of a transaction show only after its marker.
    std::map<std::string, bool> may_use_transactions;  // by group
    for (const Client& client : scenario_.clients)
      if (const auto id = client.config.find("group.id"); id != client.config.end() &&
                                                          !id->second.empty() &&
                                                          client.type != ClientType::kShareConsumer)
        may_use_transactions[id->second] |= client.type != ClientType::kConsumer;
    for (const auto& [group, may] : may_use_transactions) {
      scope_.spawn(watch_offsets(group, kNumber));
      if (!may) scope_.spawn(watch_offsets(group, kHastyMonitor));
    }
    while (true) {
      const Result<void> slept = co_await env_.sleep(kLookEvery);
      if (!slept) co_return;
      if (!signals_.is_asked) continue;
      Unhealed health = co_await ask_brokers();
      if (health.rule.empty()) health = co_await ask_quorum();
      if (health.rule.empty() && signals_.wants_preferred && !signals_.has_preferred) {
        const auto elected = co_await brokers_.front()->call(wire::ElectLeadersRequest());
        (void)elected;  // the next look shows it
        health = {"preferred leaders can be elected", "other replicas still lead"};
      }
      signals_.health = std::move(health);
      signals_.is_asked = false;
    }
  }

 private:
  using Error = wire::KafkaError;
  static constexpr uint64_t kNumber = 1;  // of the monitor in events
  static constexpr Duration kLookEvery = milliseconds(250);
  static constexpr int kOneGroupVersion = 7;  // of OffsetFetch

  Task<Unhealed> ask_brokers() {
    MetadataRound round{nodes_, std::ssize(brokers_)};
    Unhealed health;
    for (size_t i = 0; i < brokers_.size() && health.rule.empty(); ++i) {
      const auto known = co_await brokers_[i]->call(wire::MetadataRequest());
      health = known ? round.judge(nodes_[i].id, *known)
                     : Unhealed{"all brokers respond", nodes_[i].id + " does not"};
    }
    signals_.has_preferred = round.has_preferred;
    co_return health;
  }

  // A voter may lag by the few records that are on their way.
  Task<Unhealed> ask_quorum() {
    constexpr int64_t kLagMax = 2;
    Unhealed health;
    if (scenario_.cluster.is_alone()) co_return health;
    wire::DescribeQuorumRequest request;
    request.topics.push_back({"__cluster_metadata", {{0}}});
    const auto known = co_await brokers_.front()->call(std::move(request));
    if (!known || known->topics.empty() || known->topics[0].partitions.empty() ||
        known->topics[0].partitions[0].error_code != Error::kNone) {
      health = {"the controllers have a leader", nodes_.front().id + " reaches none"};
      co_return health;
    }
    const auto& quorum = known->topics[0].partitions[0];
    for (const auto& voter : quorum.current_voters)
      if (voter.log_end_offset + kLagMax < quorum.high_watermark)
        health = {"all controllers catch up",
                  fmt::format("{} is at offset {} of {}", monitored_name(nodes_, voter.replica_id),
                              voter.log_end_offset, quorum.high_watermark)};
    co_return health;
  }

  Task<void> watch_offsets(std::string group, uint64_t number) {
    constexpr int64_t kDescribeEvery = 4;
    for (int64_t round = 1;; ++round) {
      const Result<void> slept = co_await env_.sleep(kLookEvery * 2);
      if (!slept) co_return;
      for (int32_t node = 1; node <= std::ssize(brokers_); ++node) {
        if (!signals_.is_coordinator(group, node)) continue;
        co_await read_offsets(group, node, number);
        if (number == kNumber && round % kDescribeEvery == 0) co_await describe(group, node);
      }
    }
  }

  // Only the exceptions that these requests cause are judged.
  Task<void> describe(std::string group, int32_t node) {
    rpc::Peer& broker = *brokers_[static_cast<size_t>(node) - 1];
    wire::DescribeGroupsRequest classic;
    wire::ConsumerGroupDescribeRequest consumer;
    classic.groups = consumer.group_ids = {group};
    [[maybe_unused]] const auto members = co_await broker.call(std::move(classic));
    [[maybe_unused]] const auto consumers = co_await broker.call(std::move(consumer));
    [[maybe_unused]] const auto transactions =
        co_await broker.call(wire::ListTransactionsRequest());
  }

  Task<void> read_offsets(std::string group, int32_t node, uint64_t number) {
    wire::OffsetFetchRequest request;
    request.group_id = group;
    request.require_stable = number != kHastyMonitor;
    rpc::Peer& broker =
        *(request.require_stable ? brokers_ : hasty_)[static_cast<size_t>(node) - 1];
    history::CommittedFound found{.group = group, .asked = 0, .offsets = {}};
    found.asked = emit(env_.probe, number, history::CommittedAsked{.group = group});
    const auto known = co_await broker.call(std::move(request), kOneGroupVersion);
    if (known && known->error_code == Error::kNone && signals_.is_coordinator(group, node))
      for (const auto& topic : known->topics)
        for (const auto& each : topic.partitions)
          if (each.error_code == Error::kNone)
            found.offsets.push_back({topic.name, each.partition_index, each.committed_offset});
    emit(env_.probe, number, found);
  }

  Env& env_;
  const Scenario& scenario_;
  const std::vector<Broker> nodes_;
  MonitorSignals& signals_;
  client::ConnectionConfig config_;
  InOrder<std::vector<std::unique_ptr<rpc::Peer>>> brokers_;
  // A request with require_stable may wait, and then blocks its connection.
  InOrder<std::vector<std::unique_ptr<rpc::Peer>>> hasty_;
  Scope scope_;  // last member: its tasks use the others
};

}  // namespace

Unhealed MetadataRound::judge(const std::string& broker, const wire::MetadataResponse& known) {
  for (int32_t id = 1; id <= brokers; ++id)
    if (std::ranges::count(known.brokers, id, &wire::MetadataResponse::Broker::node_id) == 0)
      return {"all brokers are in the cluster",
              fmt::format("{} does not list {}", broker, monitored_name(nodes, id))};
  for (const auto& topic : known.topics)
    for (const auto& each : topic.partitions) {
      const TopicPartition id{topic.name.value_or(""), each.partition_index};
      const auto says = [&](const std::string& what) {
        return fmt::format("{} reports that {}-{} {}", broker, id.topic, id.partition, what);
      };
      if (each.leader_id < 0 || each.replica_nodes.empty())
        return {"all partitions have a leader", says("has none")};
      for (const int32_t replica : each.replica_nodes)
        if (std::ranges::count(each.isr_nodes, replica) == 0)
          return {"all replicas are in sync", says("lacks " + monitored_name(nodes, replica))};
      if (epochs.emplace(id, each.leader_epoch).first->second != each.leader_epoch)
        return {"all brokers have the same metadata",
                says(fmt::format("has epoch {}, not {}", each.leader_epoch, epochs[id]))};
      has_preferred &= each.leader_id == each.replica_nodes.front();
    }
  return {};
}

std::unique_ptr<sim::Program> make_monitor_program(Env& env, const Scenario& scenario,
                                                   client::ConnectionConfig config,
                                                   MonitorSignals& signals) {
  return std::make_unique<MonitorProgram>(env, scenario, std::move(config), signals);
}

}  // namespace faultline::scenarios
