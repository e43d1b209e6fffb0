// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/sites.h"

#include <algorithm>
#include <array>
#include <charconv>

#include <fmt/format.h>

#include "scenarios/harness/schema/resolve.h"
#include "scenarios/harness/schema/role.h"
#include "scenarios/harness/schema/units.h"
#include "scenarios/harness/schema/workers.h"

namespace faultline::scenarios {
namespace {

constexpr size_t kBothSites[] = {0, 1};
constexpr size_t kSiteClientsMax =
    5000;  // with visitors and successors, they fit into sim::kSiteNodes

void name_nodes(Cluster& cluster) {
  const auto qualify = [prefix = cluster.site + "-"](std::string& id) {
    if (!id.empty() && !id.starts_with(prefix)) id.insert(0, prefix);
  };
  for (Broker& node : cluster.brokers) qualify(node.id);
  for (Broker& node : cluster.controllers) qualify(node.id);
  for (ThreadDump& dump : cluster.thread_dumps) qualify(dump.node);
  std::ranges::for_each(cluster.voters, qualify);
  cluster.profile.clear();  // its values have been merged
}

class Splitter {
 public:
  Splitter(Scenario& whole, const Places& places, Report& report)
      : whole_(whole), places_(places), report_(report) {}

  void run() {
    for (const auto step :
         {&Splitter::refuse_unsupported, &Splitter::make_parts, &Splitter::add_topics,
          &Splitter::add_clients, &Splitter::add_operations, &Splitter::add_visitors,
          &Splitter::add_faults, &Splitter::resolve_parts})
      if (!report_.has_errors()) (this->*step)();
  }

 private:
  void error(const std::string& path, std::string message, std::string hint = {}) {
    report_.error(places_.find(path), path, std::move(message), std::move(hint));
  }
  const std::string& name_of(size_t site) const { return whole_.sites[site].site; }

  // Appends an item to a list of a part, and notes where the file has it.
  template <class Item>
  Item& append(size_t site, std::vector<Item>& list, const Item& item, const std::string& path) {
    paths_[site][fmt::format("{}[{}]", path.substr(0, path.find('[')), list.size())] = path;
    return list.emplace_back(item);
  }

  void refuse_unsupported() {
    if (whole_.sites.size() != 2)
      return error("sites", "expected exactly two sites",
                   "one cluster in several places has racks and `links`");
    for (const Cluster& cluster : whole_.sites)
      if (cluster.site.empty() ||
          cluster.site.find_first_not_of(
              "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") !=
              cluster.site.npos)
        error("sites." + cluster.site,
              "the name of a site begins host names, so it can only have letters, digits and '-'");
    if (whole_.clients.size() > kSiteClientsMax)
      error("clients", fmt::format("two sites can have at most {} clients", kSiteClientsMax));
    for (const auto& [key, is_used] :
         {std::pair("security", places_.has("security")),
          {"streams", !whole_.streams.empty()},
          {"errors", !whole_.errors.empty()},
          {"scale", !whole_.scale.empty()},
          {"faults.episodes", whole_.faults.has_episodes()},
          {"faults.random.profile", whole_.faults.random.profile == FaultProfile::kSwarm},
          {"faults.random.limit", whole_.faults.random.limit == FaultLimit::kInBudget}})
      if (is_used) error(key, "cannot be combined with `sites`");
    const std::string second = "sites." + name_of(1);
    if (whole_.sites[0].network.buffer != whole_.sites[1].network.buffer)
      error(second + ".network.buffer", "must be the same at both sites");
    if (whole_.sites[0].network.kind != whole_.sites[1].network.kind)
      error(second + ".network.model", "must be the same at both sites");
    if (whole_.sites[0].has_remote_storage && whole_.sites[1].has_remote_storage)
      error(second + ".remote_storage", "only one site can have a remote store");
    if (whole_.links.empty())
      report_.warning(places_.find("sites"), "sites",
                      "without `links`, the sites are as near to each other as two brokers");
  }

  void make_parts() {
    std::ranges::for_each(whole_.sites, name_nodes);
    std::ranges::sort(whole_.topics, {}, &Topic::name);
    whole_.cluster = whole_.sites.front();
    for (const size_t site : kBothSites) {
      Scenario& part = parts_[site] = whole_;
      part.cluster = whole_.sites[site];
      part.sites = {};
      part.copies = {};
      part.topics = {};
      part.clients = {};
      part.operations = {};
      part.faults.timeline = {};
      part.faults.random.budget = {};
      paths_[site]["cluster"] = "sites." + name_of(site);
      for (const Broker& node : part.cluster.nodes()) homes_[node.id] = site;
      if (part.cluster.has_remote_storage) homes_[std::string(kRemoteNode)] = site;
    }
  }

  // --- topics ---

  size_t site_of_topic(const std::string& name) const {
    const auto declared = std::ranges::lower_bound(whole_.topics, name, {}, &Topic::name);
    if (declared != whole_.topics.end() && declared->name == name)
      return site_index(whole_, declared->site);
    return topics_[1].contains(name) ? 1 : 0;
  }

  // Gives the other site a topic like this one. Returns null if it has one of that name already.
  Topic* add_counterpart(size_t from, Topic topic, const std::string& name) {
    topic.name = name;
    if (!topic.replicas.empty()) {
      topic.partitions = std::ssize(topic.replicas);
      topic.replication = std::ssize(std::exchange(topic.replicas, {}).front());
    }
    topic.replication =
        std::min<int64_t>(topic.replication, std::ssize(whole_.sites[1 - from].brokers));
    const auto [added, is_new] = topics_[1 - from].emplace(name, std::move(topic));
    return is_new ? &added->second : nullptr;
  }

  void add_copy(const TopicCopy& copy, const std::string& path) {
    const size_t from = copy.from.starts_with(name_of(1) + "/") ? 1 : 0;
    const auto topic = topics_[from].find(copy.from.substr(copy.from.find('/') + 1));
    if (!copy.from.starts_with(name_of(from) + "/") || topic == topics_[from].end())
      return error(path + ".from", "expected SITE/TOPIC, with a topic of that site");
    if (!copy.to.starts_with(name_of(1 - from) + "/"))
      return error(path + ".to", fmt::format("expected {}/TOPIC", name_of(1 - from)));
    const auto [name, is_new] =
        copies_[from].emplace(topic->first, copy.to.substr(copy.to.find('/') + 1));
    if (!is_new) error(path + ".from", "this topic has a copy already");
    add_counterpart(from, topic->second, name->second);
  }

  // MirrorMaker creates a copy with its own replication.factor, and without min.insync.replicas.
  void add_mirrored(const Client& mirror, const Topic& topic) {
    const size_t from = site_index(whole_, topic.site);
    const auto setting = [&](const char* name) {
      return mirror_setting(whole_, mirror, from, name);
    };
    if (setting("enabled") != "true") return;
    const bool keeps_name =
        setting("replication.policy.class").ends_with(".IdentityReplicationPolicy");
    const std::string prefix =
        keeps_name ? "" : setting("source.cluster.alias") + setting("replication.policy.separator");
    Topic* const copy = add_counterpart(
        from, topic, copies_[from].try_emplace(topic.name, prefix + topic.name).first->second);
    if (copy == nullptr) return;
    copy->is_mirrored = true;
    copy->config.erase("min.insync.replicas");
    const std::string factor = setting("replication.factor");
    std::from_chars(factor.data(), factor.data() + factor.size(), copy->replication);
    const int64_t brokers = std::ssize(whole_.sites[1 - from].brokers);
    if (copy->replication > brokers && !report_.has_errors())
      error("sites." + name_of(1 - from),
            fmt::format("{} has replication.factor={}, which needs that many brokers", mirror.id,
                        factor));
    copy->replication = std::clamp<int64_t>(copy->replication, 1, brokers);
  }

  void add_topics() {
    for (const Topic& topic : whole_.topics)
      topics_[site_index(whole_, topic.site)][topic.name] = topic;
    for (size_t i = 0; i < whole_.copies.size(); ++i)
      add_copy(whole_.copies[i], fmt::format("copies[{}]", i));
    for (const Client& client : whole_.clients)
      if (client.worker == WorkerKind::kMirrorMaker)
        for (const Topic& topic : whole_.topics) add_mirrored(client, topic);
  }

  // --- clients and operations ---

  void add_client(size_t site, Client client, const std::string& path) {
    if (!homes_.emplace(client.id, site).second)
      error(path + ".id", fmt::format("\"{}\" is already used as an id", client.id));
    client.site = name_of(site);
    if (client.type == ClientType::kApplication)
      client.topics.clear();  // they may be at either site
    append(site, parts_[site].clients, client, path);
  }

  void add_clients() {
    for (size_t i = 0; i < whole_.clients.size(); ++i) {
      const Client& client = whole_.clients[i];
      const std::string path = fmt::format("clients[{}]", i);
      const size_t site = client.site.empty() && !client.topics.empty()
                              ? site_of_topic(client.topics.front())
                              : site_index(whole_, client.site);
      for (const std::string& topic : client.topics)
        if (client.type != ClientType::kApplication && !topics_[site].contains(topic) &&
            topics_[1 - site].contains(topic))
          error(path + ".topics",
                fmt::format("the client is in {}, but \"{}\" is in {}", name_of(site), topic,
                            name_of(1 - site)),
                "only applications can use the cluster of the other site");
      add_client(site, client, path);
    }
  }

  void move_client(const std::string& id, const Operation& operation, const std::string& path) {
    const size_t from = 1 - site_index(whole_, operation.site);
    std::vector<Client>& clients = parts_[from].clients;
    const auto client = std::ranges::find(clients, id, &Client::id);
    if (client == clients.end() || !client->successor.empty())
      return error(path + ".clients",
                   fmt::format("there is no client \"{}\" in {} at that time", id, name_of(from)),
                   "`to` names the site that the clients move to");
    if (client->type == ClientType::kScript || client->type == ClientType::kShareConsumer ||
        client->worker == WorkerKind::kMirrorMaker)
      return error(
          path + ".clients",
          fmt::format(
              "\"{}\" cannot move: scripts, share consumers and MirrorMaker stay at their site",
              id));
    if (client->is_at_end || client->start >= operation.at ||
        client->stop.value_or(whole_.time) <= operation.at)
      return error(path + ".at", fmt::format("\"{}\" must be running at {}, before until.time", id,
                                             format_duration(operation.at)));
    Client successor = *client;
    successor.id = client->successor = fmt::format("{}-{}", operation.site, id);
    client->stop = successor.start = operation.at;
    client->exit = kAnyExit;
    const auto rename = [&](std::string& topic) {
      if (copies_[from].contains(topic))
        topic = copies_[from][topic];
      else if (topics_[from].contains(topic))
        add_counterpart(from, topics_[from][topic], topic);
    };
    std::ranges::for_each(successor.topics, rename);
    std::ranges::for_each(successor.assignment, rename, &AssignedPartition::topic);
    rename(successor.to);
    add_client(1 - from, std::move(successor),
               paths_[from][fmt::format("clients[{}]", client - clients.begin())]);
  }

  // An operation that names neither a node nor a topic applies to both clusters.
  void add_operations() {
    for (size_t i = 0; i < whole_.operations.size(); ++i) {
      const Operation& each = whole_.operations[i];
      const std::string path = fmt::format("operations[{}]", i);
      for (const std::string& id : each.clients) move_client(id, each, path);
      if (each.kind == OperationKind::kFailOver) continue;
      const std::string& node = each.replicas.empty() ? each.node : each.replicas.front();
      const std::string& topic =
          each.partitions.empty() ? each.topic : each.partitions.front().topic;
      for (const size_t site : kBothSites)
        if (homes_.contains(node) ? homes_[node] == site
                                  : topic.empty() || site_of_topic(topic) == site)
          append(site, parts_[site].operations, each, path);
    }
  }

  void add_visitors() {
    for (const size_t site : kBothSites)
      for (size_t i = 0; i < parts_[site].clients.size(); ++i) {
        const Client& client = parts_[site].clients[i];
        if (client.type != ClientType::kApplication || client.is_visitor) continue;
        append(1 - site, parts_[1 - site].clients, client,
               paths_[site][fmt::format("clients[{}]", i)])
            .is_visitor = true;
      }
  }

  // --- faults ---

  // Returns whether the name is that of a node which has no connection to this site's cluster.
  bool is_elsewhere(size_t site, const std::string& name) const {
    return homes_.contains(name) && homes_.at(name) != site &&
           std::ranges::count(parts_[site].clients, name, &Client::id) == 0;
  }

  size_t site_of_fault(const Fault& fault, const std::string& path) {
    size_t site = homes_.contains(fault.node) ? homes_[fault.node] : site_index(whole_, fault.site);
    const std::optional<Role> role = parse_role(fault.role);
    if (fault.site.empty() && role && role->kind == Role::Kind::kLeader)
      site = site_of_topic(role->partition.topic);
    else if (fault.site.empty() && fault.node.empty())
      error(path, path.contains("random")
                      ? "with two sites, a random fault needs a \"node\""
                      : R"(with two sites, a fault needs a "site", a "link" or a "node")");
    if (is_elsewhere(site, fault.peer))
      error(path + ".peer", "a peer at the other site must be an application",
            R"(swap "node" and "peer", or use "link")");
    return site;
  }

  void add_faults() {
    for (size_t i = 0; i < whole_.faults.timeline.size(); ++i) {
      Fault fault = whole_.faults.timeline[i];
      const std::string path = fmt::format("faults.timeline[{}]", i);
      if (fault.id == 0) fault.id = static_cast<int64_t>(i) + 1;
      if (!is_of_link(fault) && fault.groups.empty()) {
        const size_t site = site_of_fault(fault, path);
        if (!fault.role.empty() || !fault.rack.empty()) fault.site.clear();
        append(site, parts_[site].faults.timeline, fault, path);
        continue;
      }
      fault.node.clear();
      for (const size_t site : kBothSites) {
        Fault& own = append(site, parts_[site].faults.timeline, fault, path);
        for (std::vector<std::string>& group : own.groups)
          std::erase_if(group, [&](const std::string& name) { return is_elsewhere(site, name); });
      }
    }
    for (const FaultBudget& budget : whole_.faults.random.budget)
      parts_[site_of_fault(budget.fault,
                           fmt::format("faults.random.budget.{}", to_string(budget.fault.kind)))]
          .faults.random.budget.push_back(budget);
  }

  void resolve_parts() {
    Places places = places_;
    for (const size_t site : kBothSites) {
      Scenario& part = parts_[site];
      for (const auto& [name, topic] : topics_[site]) part.topics.push_back(topic);
      for (const auto& [from, to] : copies_[site])
        part.copies.push_back({fmt::format("{}/{}", name_of(site), from),
                               fmt::format("{}/{}", name_of(1 - site), to)});
      places.in_file = report_.in_file = [&paths = paths_[site]](const std::string& path) {
        const auto found = paths.find(
            path.starts_with("cluster") ? "cluster" : path.substr(0, path.find(']') + 1));
        return found == paths.end() ? path : found->second + path.substr(found->first.size());
      };
      resolve_cluster(part, places, report_);
      whole_.parts.push_back(std::move(part));
    }
    report_.in_file = nullptr;
  }

  Scenario& whole_;
  const Places& places_;
  Report& report_;
  std::map<std::string, size_t> homes_;  // the site of each node
  // By site:
  std::array<Scenario, 2> parts_;
  std::array<std::map<std::string, Topic>, 2> topics_;
  std::array<std::map<std::string, std::string>, 2> copies_;  // the names at the other site
  std::array<std::map<std::string, std::string>, 2> paths_;   // those in the file
};

}  // namespace

void resolve_sites(Scenario& scenario, const Places& places, Report& report) {
  Splitter(scenario, places, report).run();
}

size_t site_index(const Scenario& scenario, const std::string& name) {
  return scenario.sites.size() == 2 && scenario.sites[1].site == name ? 1 : 0;
}

std::vector<Client> clients_with_machines(const Scenario& scenario) {
  if (scenario.parts.empty()) return scenario.clients;
  std::vector<Client> clients;
  for (const Scenario& part : scenario.parts)
    std::ranges::remove_copy_if(part.clients, std::back_inserter(clients), &Client::is_visitor);
  return clients;
}

}  // namespace faultline::scenarios
