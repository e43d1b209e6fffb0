// SPDX-License-Identifier: Apache-2.0
// Matching rules and drawing their chances.
#include "sim/net/rule.h"

#include <algorithm>
#include <utility>

#include "sim/net/events.h"

namespace faultline::sim {
namespace {

bool names(const std::vector<NodeId>& nodes, NodeId node) {
  return nodes.empty() || std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// Returns the index of the node's group, or -1.
int group_of(const std::vector<std::vector<NodeId>>& groups, NodeId node) {
  for (size_t i = 0; i < groups.size(); ++i)
    if (std::find(groups[i].begin(), groups[i].end(), node) != groups[i].end())
      return static_cast<int>(i);
  return -1;
}

}  // namespace

std::string_view to_string(RuleAction action) {
  switch (action) {
    case RuleAction::kPass: return "pass";
    case RuleAction::kDeliver: return "deliver";
    case RuleAction::kDrop: return "drop";
    case RuleAction::kHold: return "hold";
    case RuleAction::kReset: return "reset";
    case RuleAction::kRefuse: return "refuse";
    case RuleAction::kHang: return "hang";
  }
  UNREACHABLE();
}

bool Rule::matches(NodeId sender, NodeId receiver, bool is_connect, Instant time) const {
  if (time < begin || time >= end) return false;
  if (scope != RuleScope::kAll && is_connect != (scope == RuleScope::kConnects)) return false;
  if (is_for_connects_only() && !is_connect) return false;
  if (!groups.empty()) {
    const int sends = group_of(groups, sender);
    const int hears = group_of(groups, receiver);
    return sends >= 0 && hears >= 0 && sends != hears && (!first_group_only || sends == 0);
  }
  if (sender == receiver) return false;  // such traffic never leaves the machine
  if (names(from, sender) && names(to, receiver)) return true;
  return both_ways && names(from, receiver) && names(to, sender);
}

void RuleSet::add(Rule rule) {
  for (const Rule& other : rules_) ASSERT_OP(other.id, !=, rule.id);
  ASSERT(rule.action != RuleAction::kDeliver || rule.delay.has_value());
  effects_.try_emplace(rule.id, 0);
  rules_.push_back(std::move(rule));
}

bool RuleSet::remove(uint64_t id) {
  return std::erase_if(rules_, [id](const Rule& rule) { return rule.id == id; }) > 0;
}

uint64_t RuleSet::effects(uint64_t id) const {
  const auto found = effects_.find(id);
  return found == effects_.end() ? 0 : found->second;
}

RuleVerdict RuleSet::judge(Kernel& kernel, const Packet& packet) {
  RuleVerdict verdict;
  for (const Rule& rule : rules_) {
    if (!rule.matches(packet.from, packet.to, packet.is_connect, packet.time)) continue;
    if (rule.scope == RuleScope::kOpenConnections && packet.opened >= rule.begin) continue;
    // A node that refuses connections may still open some, so their answers pass.
    if (packet.is_answer && rule.is_for_connects_only()) continue;
    const uint64_t stream = mix64(stream_id("net.rule") ^ mix64(rule.id));
    const uint64_t number = rule.scope == RuleScope::kOpenConnections ? 0 : packet.number;
    Draws draws(kernel.seed(), stream, mix64(packet.entity) ^ number);
    if (!draws.chance(rule.probability)) continue;
    if (rule.action == RuleAction::kPass) return verdict;
    count_effect(kernel, packet, rule);
    if (rule.action == RuleAction::kDeliver) {
      verdict.delay = verdict.delay + rule.delay->draw(draws);
      continue;
    }
    verdict.action = rule.action;
    verdict.until = rule.end;
    return verdict;
  }
  return verdict;
}

// A delay can affect every segment for seconds. After the first effect, emits an event only if an
// observer wants details.
void RuleSet::count_effect(Kernel& kernel, const Packet& packet, const Rule& rule) {
  const uint64_t count = ++effects_[rule.id];
  if (rule.action == RuleAction::kDeliver && count > 1 && !kernel.wants_details()) return;
  const NetRuleEffect effect{std::string(to_string(rule.action)), packet.to.value,
                             packet.is_connect, packet.entity, packet.number};
  emit_at(kernel, packet.from, packet.time, rule.id, effect);
}

}  // namespace faultline::sim
