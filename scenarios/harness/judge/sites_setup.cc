// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/judge/sites_setup.h"

#include <algorithm>

#include "scenarios/harness/judge/stalls.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/schema/config.h"
#include "scenarios/harness/schema/sites.h"
#include "scenarios/harness/schema/workers.h"

namespace faultline::scenarios {

check::SitesSetup sites_setup_of(const Scenario& whole) {
  check::SitesSetup setup{{whole.sites[0].site, whole.sites[1].site}};
  const std::map<std::string, NodeId> nodes = number_nodes(whole);
  for (const Scenario& part : whole.parts) {
    const check::Setup own = setup_of(part);
    setup.least = own.least;
    for (const auto& [node, client] : own.clients)
      setup.clients[nodes.at(client.name).value] = client;
    for (const Topic& topic : part.topics)
      if (!is_compacted(part, topic))
        setup.uncompacted_topics.insert(part.cluster.site + "/" + topic.name);
    for (const TopicCopy& copy : part.copies) setup.copies[copy.from] = copy.to;
  }
  const auto failover =
      std::ranges::find(whole.operations, OperationKind::kFailOver, &Operation::kind);
  if (failover == whole.operations.end()) return setup;
  const size_t to = site_index(whole, failover->site);
  constexpr const char* kJoinDelay = "group.initial.rebalance.delay.ms";
  setup.settings[kJoinDelay] = std::to_string(broker_integer(whole.parts[to], kJoinDelay));
  bool has_flow = false;
  for (const Client& client : whole.clients) {
    if (client.worker != WorkerKind::kMirrorMaker) continue;
    setup.mirrors.insert(nodes.at(client.id).value);
    if (has_flow) continue;
    has_flow = mirror_setting(whole, client, 1 - to, "enabled") == "true";
    for (const std::string& name : mirror_setting_names())
      setup.settings[name] = mirror_setting(whole, client, 1 - to, name);
  }
  if (!has_flow && !setup.mirrors.empty())
    setup.settings[setup.names[1 - to] + "->" + setup.names[to] + ".enabled"] = "false";
  return setup;
}

}  // namespace faultline::scenarios
