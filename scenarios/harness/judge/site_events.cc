// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/judge/site_events.h"

#include <algorithm>

#include "broker/history/clients.h"
#include "broker/history/machines.h"
#include "broker/history/programs.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "sim/world/site_numbers.h"

namespace faultline::scenarios {

SiteEvents::SiteEvents(const Scenario& whole) {
  const std::map<std::string, NodeId> global = number_nodes(whole);
  for (const Scenario& part : whole.parts) {
    const std::map<std::string, NodeId> local = number_nodes(part);
    for (const Client& client : part.clients)
      if (client.is_visitor) visitors_[global.at(client.id).value] = local.at(client.id).value;
  }
}

bool SiteEvents::is_far(const EventHeader& header) const {
  return header.entity >> 32 == kFarClients >> 32 && visitors_.contains(header.node);
}

size_t SiteEvents::site_of(const EventHeader& header) const {
  return is_far(header) ? 1 - sim::site_of(header.node) : sim::site_of(header.node);
}

std::optional<sim::EventView> SiteEvents::seen_at(size_t site, sim::EventView event) const {
  constexpr uint16_t kOfLife[] = {
      history::NodeStarted::kType.id,   history::NodeCrashed::kType.id,
      history::NodeStopped::kType.id,   history::ClientStarted::kType.id,
      history::ClientStopped::kType.id, history::ProgramEnded::kType.id,
      history::FaultInjected::kType.id, history::FaultHealed::kType.id};
  EventHeader& header = event.header;
  if (site_of(header) != site &&
      (std::ranges::count(kOfLife, header.kind) == 0 || !visitors_.contains(header.node)))
    return std::nullopt;
  if (is_far(header)) header.entity -= kFarClients;
  header.node =
      sim::site_of(header.node) == site ? sim::local_node(header.node) : visitors_.at(header.node);
  return event;
}

}  // namespace faultline::scenarios
