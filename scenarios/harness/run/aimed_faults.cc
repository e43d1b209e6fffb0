// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/aimed_faults.h"

#include <algorithm>

#include "broker/groups/group_place.h"
#include "broker/history/machines.h"
#include "broker/metadata/topic_name.h"
#include "model/state/event_bus.h"
#include "scenarios/harness/run/broker_program.h"
#include "scenarios/harness/run/quorum_facts.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::scenarios {
namespace {

// Returns the partition in which the coordinator of this group or transactional.id stores its
// state.
AssignedPartition kept_in(const Scenario& scenario, const std::string& client) {
  const auto is_producer = [&](const Client& each) {
    const auto id = each.config.find("transactional.id");
    return id != each.config.end() && id->second == client;
  };
  const bool is_transactional = std::ranges::any_of(scenario.clients, is_producer);
  const char* const count =
      is_transactional ? "transaction.state.log.num.partitions" : "offsets.topic.num.partitions";
  const auto partitions = static_cast<int32_t>(broker_integer(scenario, count));
  return {std::string(is_transactional ? metadata::kTransactionsTopicName
                                       : metadata::kOffsetsTopicName),
          groups::partition_of_group(client, partitions)};
}

std::optional<LeaderEpoch> epoch_of_leader(const sim::Program* broker,
                                           const AssignedPartition& partition) {
  for (const ReplicaView& view : replicas_of(broker))
    if (view.is_leader && view.topic == partition.topic && view.partition == partition.partition)
      return view.epoch;
  return std::nullopt;
}

}  // namespace

std::optional<NodeId> find_holder(const Scenario& scenario, const sim::World& world,
                                  const Role& role) {
  const AssignedPartition led =
      role.kind == Role::Kind::kCoordinator ? kept_in(scenario, role.client) : role.partition;
  const size_t nodes = scenario.cluster.nodes().size();
  std::optional<NodeId> holder;
  std::optional<LeaderEpoch> last;
  for (size_t i = 0; i < nodes; ++i) {  // brokers and controllers come first
    sim::Node& node = world.machines()[i]->node;
    const std::optional<LeaderEpoch> epoch = role.kind == Role::Kind::kController
                                                 ? controller_epoch_of(node.program())
                                                 : epoch_of_leader(node.program(), led);
    if (!epoch || epoch <= last) continue;
    holder = node.id();
    last = epoch;
  }
  return holder;
}

void AimedFaults::on_event(const sim::EventView& event) {
  check::deliver(event, [&](const history::FaultInjected& injected) {
    const auto fault = std::ranges::find(plan_.faults, injected.fault, &sim::PlannedFault::id);
    if (fault == plan_.faults.end()) return;
    if (fault->waits_for_place()) {
      fault->struck = injected.detail;
      fault->waited = Instant{event.header.time_ns} - begin_ - fault->at;
    }
    if (!fault->waits_for_role()) return;
    fault->node = NodeId{event.header.node};
    fault->at = Instant{event.header.time_ns} - begin_;
    const auto [of_controllers, of_machines] = disturbances_of(scenario_, *fault);
    checks_.expect(of_controllers, of_machines);
  });
}

}  // namespace faultline::scenarios
