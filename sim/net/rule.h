// SPDX-License-Identifier: Apache-2.0
// Rules: what the network does to traffic, as data (modelled on turmoil). The list is evaluated in
// order for every segment and connection attempt. A rule applies if it matches and its random draw
// succeeds. kDeliver adds a delay and evaluation continues; every other action is final. Draws are
// keyed by (rule id, entity, number), so removing one rule leaves the draws of all others unchanged
// (design decision D5). Each rule counts its effects.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "broker/base/ids.h"
#include "sim/kernel/kernel.h"
#include "sim/kernel/quantiles.h"

namespace faultline::sim {

enum class RuleAction : uint8_t {
  kPass,     // exempt from all later rules
  kDeliver,  // delivered after an extra delay
  kDrop,     // lost: retransmitted later, eventually given up
  kHold,     // stays in the network until the rule ends or is removed, then continues in order
  kReset,    // both ends see a reset; a connection attempt is refused
  kRefuse,   // connection attempts only: refused
  kHang,     // connection attempts only: no answer at all
};

std::string_view to_string(RuleAction action);  // e.g. "hold"

enum class RuleScope : uint8_t {
  kAll,
  kConnects,
  kSegments,
  kOpenConnections,  // the segments of those that were opened before the rule began
};

struct Rule {
  uint64_t id = 0;           // unique among all rules of a run; keys the rule's draws
  std::vector<NodeId> from;  // empty: any
  std::vector<NodeId> to;    // empty: any
  bool both_ways = false;    // also matches the opposite direction
  // Instead of `from` and `to`: matches traffic from one group to another, or only traffic that
  // leaves the first group.
  std::vector<std::vector<NodeId>> groups;
  bool first_group_only = false;
  RuleScope scope = RuleScope::kAll;
  Instant begin{};
  Instant end = Instant::far_future();  // exclusive
  Ratio probability{1, 1};
  RuleAction action = RuleAction::kPass;
  std::optional<QuantileTable> delay;  // for kDeliver

  bool matches(NodeId sender, NodeId receiver, bool is_connect, Instant time) const;
  bool is_for_connects_only() const {
    return action == RuleAction::kRefuse || action == RuleAction::kHang;
  }
};

// One segment, acknowledgement or connection attempt, sent at `time`.
struct Packet {
  NodeId from;
  NodeId to;
  bool is_connect = false;
  uint64_t entity = 0;  // its flow
  uint64_t number = 0;  // within the flow; each attempt has its own number
  Instant time{};
  bool is_answer = false;  // answers a connection attempt
  Instant opened{};        // its connection
};

struct RuleVerdict {
  RuleAction action = RuleAction::kPass;  // never kDeliver
  Duration delay{};
  Instant until{};  // kHold: when the rule ends by itself
};

class RuleSet {
 public:
  // Requires that no rule has this id.
  void add(Rule rule);
  // Returns false if there is no such rule.
  bool remove(uint64_t id);
  bool empty() const { return rules_.empty(); }
  const std::vector<Rule>& rules() const { return rules_; }
  // How often the rule took effect. The count survives its removal.
  uint64_t effects(uint64_t id) const;

  // Decides what happens to a packet. Emits an event for each rule that takes effect; the event
  // becomes kernel.cause().
  RuleVerdict judge(Kernel& kernel, const Packet& packet);

 private:
  void count_effect(Kernel& kernel, const Packet& packet, const Rule& rule);

  std::vector<Rule> rules_;
  std::map<uint64_t, uint64_t> effects_;
};

}  // namespace faultline::sim
