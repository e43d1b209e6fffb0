// SPDX-License-Identifier: Apache-2.0
// The machines, links and connections of a network.
#include "sim/net/fabric.h"

namespace faultline::sim {

Fabric::Fabric(Kernel& kernel, FabricOptions options) : medium_(kernel, std::move(options)) {}

Fabric::~Fabric() = default;

HostNetwork& Fabric::add_host(std::string name, Processor& processor) {
  ASSERT(host(NodeId{processor.node()}) == nullptr);
  for (const auto& other : hosts_) ASSERT(other->name() != name);
  hosts_.push_back(std::make_unique<HostNetwork>(*this, std::move(name), processor));
  return *hosts_.back();
}

HostNetwork* Fabric::host(NodeId node) {
  for (const auto& host : hosts_)
    if (host->node() == node) return host.get();
  return nullptr;
}

HostNetwork* Fabric::resolve(HostNetwork& asking, std::string_view name) {
  if (name == "localhost" || name == "127.0.0.1") return &asking;
  for (const auto& host : hosts_)
    if (host->name() == name) return host.get();
  return nullptr;
}

Link& Fabric::link(HostNetwork& from, HostNetwork& to) {
  std::unique_ptr<Link>& link = links_[{from.node(), to.node()}];
  if (link == nullptr) {
    const FabricOptions& options = medium_.options;
    link = std::make_unique<Link>(from.node(), to.node(),
                                  &from == &to ? options.loopback : options.link);
    if (&from == &to || from.is_observer || to.is_observer) return *link;
    link->heavy_weight = options.weight;
    link->pass_through(from.card.out);
    link->pass_through(to.card.in);
    if (const auto found = trunks_.find({from.zone, to.zone}); found != trunks_.end()) {
      link->set_options(found->second.first);
      if (from.zone == to.zone) return *link;
      link->trunk = &found->second.second;
      link->pass_through(*link->trunk);
    }
  }
  return *link;
}

void Fabric::join(const std::string& from, const std::string& to, const LinkOptions& options) {
  auto& [known, trunk] = trunks_[{from, to}];
  known = options;
  trunk.bytes_per_second = options.bytes_per_second;
}

SimConnection& Fabric::connect(HostNetwork& client, uint16_t client_port, HostNetwork& server,
                               uint16_t server_port, uint32_t number) {
  auto connection =
      std::make_unique<SimConnection>(*this, client, client_port, server, server_port, number);
  SimConnection& made = *connection;
  const bool is_new = connections_.emplace(made.id(), std::move(connection)).second;
  ASSERT(is_new);
  return made;
}

void Fabric::release_if_done(SimConnection& connection) {
  if (connection.is_done()) connections_.erase(connection.id());
}

template <class Action>
void Fabric::for_each_connection(NodeId node, Action action) {
  for (auto next = connections_.begin(); next != connections_.end();) {
    SimConnection& connection = *(next++)->second;
    for (Side side : {Side::kClient, Side::kServer})
      if (connection.host(side).node() == node) action(connection, side);
    release_if_done(connection);
  }
}

template <class Action>
size_t Fabric::for_each_link(NodeId node, std::optional<NodeId> peer, Action action) {
  size_t count = 0;
  for_each_connection(node, [&](SimConnection& connection, Side side) {
    const NodeId there = connection.host(other(side)).node();
    if (there == node || (peer && there != *peer)) return;
    ++count;
    action(connection, side);
  });
  return count;
}

bool Fabric::remove_rule(uint64_t id) {
  if (!medium_.rules.remove(id)) return false;
  for (auto next = connections_.begin(); next != connections_.end();) {
    SimConnection& connection = *(next++)->second;
    connection.retry_held();
    release_if_done(connection);
  }
  for (const auto& host : hosts_) host->retry_handshakes();
  return true;
}

size_t Fabric::reset_connections(NodeId node, std::optional<NodeId> peer) {
  return for_each_link(node, peer, [](SimConnection& connection, Side) { connection.cut(); });
}

size_t Fabric::lose_connections(NodeId node, std::optional<NodeId> peer) {
  return for_each_link(node, peer,
                       [](SimConnection& connection, Side side) { connection.forget(side); });
}

void Fabric::process_goes_on(NodeId node) {
  const EventId cause = kernel().cause();
  for_each_connection(node, [&](SimConnection& connection, Side side) {
    connection.go_on(side);
    kernel().set_cause(cause);
  });
}

void Fabric::process_killed(NodeId node) {
  ASSERT(host(node) != nullptr);
  host(node)->close_sockets();
  for_each_connection(node, [](SimConnection& connection, Side side) {
    if (connection.has_program(side)) connection.close(side);
  });
}

void Fabric::power_lost(NodeId node) {
  ASSERT(host(node) != nullptr);
  host(node)->set_on(false);
  for_each_connection(node, [](SimConnection& connection, Side side) { connection.lose(side); });
}

void Fabric::restarted(NodeId node) {
  ASSERT(host(node) != nullptr);
  host(node)->set_on(true);
}

}  // namespace faultline::sim
