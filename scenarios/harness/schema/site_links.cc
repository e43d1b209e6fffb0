// SPDX-License-Identifier: Apache-2.0
// Checks the names of sites and racks: in links, topics, clients, faults and operations.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/harness/schema/sites.h"
#include "scenarios/harness/schema/suggest.h"

namespace faultline::scenarios {
namespace {

// Each machine that a fault hits gets an id of its own, with eight bits for the machine.
constexpr int64_t kSiteMachinesMax = 255;

class SiteNames {
 public:
  SiteNames(const Scenario& scenario, const Places& places, Report& report)
      : scenario_(scenario), places_(places), report_(report) {
    for (const Cluster& cluster : scenario.sites)
      machines_[cluster.site] = std::ssize(cluster.nodes());
    for (const Broker& node : scenario.cluster.nodes())
      if (!node.rack.empty()) ++machines_[node.rack];
  }

  void check_all() {
    std::set<std::set<std::string>> linked;
    for (size_t i = 0; i < scenario_.links.size(); ++i) {
      const std::vector<std::string>& ends = scenario_.links[i].between;
      const std::string path = fmt::format("links[{}].between", i);
      check_pair(ends, path);
      if (!linked.emplace(ends.begin(), ends.end()).second)
        error(path, "an earlier link has the same ends");
    }
    for (size_t i = 0; i < scenario_.clients.size(); ++i)
      check(scenario_.clients[i].site, fmt::format("clients[{}].site", i));
    for (const Topic& topic : scenario_.topics)
      if (!topic.site.empty() && has_sites("topics." + topic.name + ".site"))
        check(topic.site, "topics." + topic.name + ".site");
    for (size_t i = 0; i < scenario_.faults.timeline.size(); ++i)
      check_fault(scenario_.faults.timeline[i], fmt::format("faults.timeline[{}]", i));
    if (!scenario_.copies.empty()) has_sites("copies");
    check_failovers();
  }

 private:
  void error(const std::string& path, std::string message, std::string hint = {}) {
    report_.error(places_.find(path), path, std::move(message), std::move(hint));
  }
  bool has_sites(const std::string& path) {
    if (scenario_.sites.empty()) error(path, "needs two clusters, in `sites`");
    return !scenario_.sites.empty();
  }

  void check(const std::string& name, const std::string& path) {
    if (name.empty() || machines_.contains(name)) return;
    std::vector<std::string_view> names;
    names.reserve(machines_.size());
    for (const auto& [each, count] : machines_) names.push_back(each);
    error(path, fmt::format("site \"{}\" does not exist{}", name, did_you_mean(name, names)),
          names.empty() ? "a site is one of `sites`, or the rack of a broker"
                        : fmt::format("sites: {}", fmt::join(names, ", ")));
  }

  void check_pair(const std::vector<std::string>& ends, const std::string& path) {
    if (ends.size() != 2 || ends[0] == ends[1] || ends[0].empty() || ends[1].empty())
      return error(path, "expected two different sites or racks", "such as [east, west]");
    for (const std::string& each : ends) check(each, path);
  }

  void check_fault(const Fault& fault, const std::string& path) {
    using enum FaultKind;
    if (fault.site.empty() && fault.link.empty()) return;
    const std::string key = path + (fault.link.empty() ? ".site" : ".link");
    check(fault.site, key);
    if (!fault.link.empty()) check_pair(fault.link, key);
    const bool is_aimed = !fault.role.empty() || !fault.rack.empty();
    if (is_aimed && fault.link.empty() && !scenario_.sites.empty()) return;
    if (is_aimed || !fault.node.empty() || !fault.peer.empty() || !fault.groups.empty() ||
        fault.cut_from != sim::CutFrom::kAll || fault.direction != sim::LinkDirection::kBoth ||
        (!fault.site.empty() && !fault.link.empty()))
      return error(key, "cannot be combined with another target, or with \"direction\"");
    if (is_of_link(fault)) {
      if (fault.after != sim::Trigger::kNone && !scenario_.sites.empty())
        error(path + ".after", "a fault of the link between two clusters needs a fixed time");
    } else if (!fault.link.empty() || (sim::traits(fault.kind).parameters & sim::kTakesRack) == 0) {
      error(key,
            fmt::format("{} cannot hit a whole {}", to_string(fault.kind),
                        fault.link.empty() ? "site" : "link"),
            "a site: kill, power_loss, stop, pause; its link: partition, link_slow, link_stall");
    } else if (machines_.contains(fault.site) &&
               machines_[fault.site] + clients_at(fault.site) > kSiteMachinesMax) {
      error(key, fmt::format("a fault can hit at most {} machines", kSiteMachinesMax),
            "`rack` hits only the brokers");
    }
  }
  // With two clusters, any client may get to the site.
  int64_t clients_at(const std::string& site) const {
    return scenario_.sites.empty() ? std::ranges::count(scenario_.clients, site, &Client::site)
                                   : std::ssize(scenario_.clients);
  }

  void check_failovers() {
    std::string target;
    for (size_t i = 0; i < scenario_.operations.size(); ++i) {
      const Operation& operation = scenario_.operations[i];
      const std::string path = fmt::format("operations[{}]", i);
      if (operation.kind != OperationKind::kFailOver || !has_sites(path + ".do")) continue;
      check(operation.site, path + ".to");
      if (target.empty()) target = operation.site;
      if (operation.site != target)
        error(path + ".to", "all clients must move to the same site; a run cannot fail back");
    }
    const Expectation& expect = scenario_.expect;
    for (const auto& [key, is_set] :
         {std::pair("expect.recovery_point_max", expect.recovery_point_max.has_value()),
          {"expect.recovery_time_max", expect.recovery_time_max.has_value()}})
      if (is_set && target.empty() && !report_.has_errors())
        error(key, "this limit needs the operation fail-over");
  }

  const Scenario& scenario_;
  const Places& places_;
  Report& report_;
  std::map<std::string, int64_t> machines_;  // the brokers and controllers of each site
};

}  // namespace

void resolve_links(const Scenario& scenario, const Places& places, Report& report) {
  SiteNames(scenario, places, report).check_all();
}

bool is_of_link(const Fault& fault) {
  using enum FaultKind;
  return (!fault.site.empty() || !fault.link.empty()) && fault.role.empty() && fault.rack.empty() &&
         (fault.kind == kPartition || fault.kind == kLinkSlow || fault.kind == kLinkStall);
}

NetworkModel slowest_network(const Scenario& scenario) {
  NetworkModel network = scenario.cluster.network;
  for (const SiteLink& link : scenario.links) {
    if (link.latency.p99 > network.latency.p99) network.latency = link.latency;
    network.bandwidth = std::min(network.bandwidth, link.bandwidth);
  }
  return network;
}

}  // namespace faultline::scenarios
