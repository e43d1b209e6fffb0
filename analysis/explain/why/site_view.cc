// SPDX-License-Identifier: Apache-2.0
#include "analysis/explain/why/site_view.h"

#include <algorithm>

#include "scenarios/harness/judge/site_events.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/schema/sites.h"
#include "sim/trace/print.h"

namespace faultline::why {
namespace {

// The checkers only need to know which connections a fault of the link has disturbed.
scenarios::Scenario on_its_own(const scenarios::Scenario& part, uint64_t seed) {
  scenarios::Scenario own = make_concrete(part, seed);
  std::vector<std::vector<std::string>> sides(2);
  for (const scenarios::Broker& node : own.cluster.nodes()) sides[0].push_back(node.id);
  for (scenarios::Client& client : own.clients) {
    sides[client.is_visitor ? 1 : 0].push_back(client.id);
    client.site.clear();
    if (client.is_visitor) client.connectors.clear();
  }
  for (scenarios::Fault& fault : own.faults.timeline) {
    if (!is_of_link(fault)) continue;
    fault.kind = sim::FaultKind::kPartition;
    fault.groups = sides;
    fault.site.clear();
    fault.link.clear();
  }
  std::erase_if(own.faults.timeline, [](const scenarios::Fault& fault) {
    return std::ranges::any_of(fault.groups, [](const auto& group) { return group.empty(); });
  });
  for (scenarios::Topic& topic : own.topics) topic.site.clear();
  own.name += " in " + own.cluster.site;
  own.cluster.network = slowest_network(own);
  own.links.clear();
  own.copies.clear();
  own.expect = {};
  return own;
}

}  // namespace

sim::RunFile site_view(sim::RunFile run, const scenarios::Scenario& whole, size_t site) {
  const scenarios::SiteEvents router(whole);
  const sim::EventLog all = std::exchange(run.events, sim::EventLog());
  for (uint64_t i = all.first_index(); i < all.end_index(); ++i)
    if (const auto seen = router.seen_at(site, all.at(i)))
      run.events.append(seen->header, seen->payload);
  run.info.event_count = run.events.size();
  run.info.scenario = to_json(on_its_own(whole.parts[site], run.info.seed));
  run.info.more.clear();
  for (const auto& [name, node] : number_nodes(whole.parts[site]))
    run.info.more.emplace_back(sim::node_key(node.value), name);
  return run;
}

}  // namespace faultline::why
