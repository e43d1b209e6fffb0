// SPDX-License-Identifier: Apache-2.0
// Fabric: the network of a world: its machines, links, rules and open connections. It implements
// what a process kill and a power loss do to sockets, but not what they do to processes and disks.
// It must outlive the nodes, and the kernel must outlive it.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/net/connection.h"
#include "sim/net/host_network.h"
#include "sim/net/link.h"
#include "sim/net/rule.h"

namespace faultline::sim {

class Fabric {
 public:
  Fabric(Kernel& kernel, FabricOptions options);
  ~Fabric();
  Fabric(const Fabric&) = delete;
  Fabric& operator=(const Fabric&) = delete;

  // --- setup; names and nodes must be unique ---
  // `name` resolves to the machine of `processor` everywhere. "localhost" resolves to the machine
  // that asks.
  HostNetwork& add_host(std::string name, Processor& processor);
  // Sets the links from the machines of one zone to those of another, or of the same. Between
  // different zones, they all share the bandwidth. Call it before the first connection.
  void join(const std::string& from, const std::string& to, const LinkOptions& options);
  // `wiretap` may be null. It must outlive the nodes.
  void set_wiretap(Wiretap* wiretap) { medium_.wiretap = wiretap; }

  // --- faults ---
  void add_rule(Rule rule) { medium_.rules.add(std::move(rule)); }
  // Removes a rule and releases the traffic that it held. Returns false if there is no such rule.
  bool remove_rule(uint64_t id);
  uint64_t effects(uint64_t rule_id) const { return medium_.rules.effects(rule_id); }
  // Resets the open connections of `node` with `peer`, or with all other machines. Returns how many
  // there were.
  size_t reset_connections(NodeId node, std::optional<NodeId> peer);
  // `node` silently drops its connections with `peer` (or with all other machines). The other side
  // is half-open until it writes or its keepalive detects the loss. Returns how many there were.
  size_t lose_connections(NodeId node, std::optional<NodeId> peer);

  // Call after the node's processor was unpaused: pending reads and writes of its process continue.
  void process_goes_on(NodeId node);

  // --- crashes; call these before the frames of the process are destroyed ---
  // Closes the process's sockets. Peers see an end, or a reset if data was left unread.
  void process_killed(NodeId node);
  // Turns the machine off: it sends nothing and answers nothing.
  void power_lost(NodeId node);
  // Turns the machine on again: it answers packets for old connections with resets.
  void restarted(NodeId node);

  Kernel& kernel() { return medium_.kernel; }
  size_t open_connections() const { return connections_.size(); }
  HostNetwork* host(NodeId node);

  // --- for HostNetwork, Handshake and SimConnection ---
  Medium& medium() { return medium_; }
  Link& link(HostNetwork& from, HostNetwork& to);
  HostNetwork* resolve(HostNetwork& asking, std::string_view name);
  SimConnection& connect(HostNetwork& client, uint16_t client_port, HostNetwork& server,
                         uint16_t server_port, uint32_t number);
  // Destroys the connection if no program can notice it any more.
  void release_if_done(SimConnection& connection);

 private:
  template <class Action>
  void for_each_connection(NodeId node, Action action);
  // Applies `action` to the connections of `node` with `peer`, or with all other machines. Returns
  // how many there were.
  template <class Action>
  size_t for_each_link(NodeId node, std::optional<NodeId> peer, Action action);

  Medium medium_;
  std::map<std::pair<std::string, std::string>, std::pair<LinkOptions, Wire>> trunks_;  // by zones
  std::vector<std::unique_ptr<HostNetwork>> hosts_;  // in the order in which they were added
  std::map<std::pair<NodeId, NodeId>, std::unique_ptr<Link>> links_;
  std::map<uint64_t, std::unique_ptr<SimConnection>> connections_;  // by id
};

}  // namespace faultline::sim
