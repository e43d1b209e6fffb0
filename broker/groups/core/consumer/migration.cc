// SPDX-License-Identifier: Apache-2.0
// Conversion of groups between the two protocols.
#include "broker/groups/core/consumer/migration.h"

#include <algorithm>

#include "broker/base/assert.h"
#include "broker/groups/core/group_core.h"
#include "broker/groups/core/subscriptions.h"

namespace faultline::groups::consumer {
namespace {

using About = wire::ConsumerGroupMemberMetadataValue;
using ClassicMember = groups::Member;

ClassicMember to_classic(const std::string& id, const Member& member, const Topics& topics,
                         Instant now) {
  ClassicMember classic;
  classic.id = id;
  classic.instance_id = member.about.instance_id;
  classic.client_id = member.about.client_id;
  classic.client_host = member.about.client_host;
  classic.session_timeout = milliseconds(member.about.classic_member_metadata->session_timeout_ms);
  classic.rebalance_timeout = milliseconds(member.about.rebalance_timeout_ms);
  for (const auto& protocol : member.about.classic_member_metadata->supported_protocols)
    classic.protocols.push_back({protocol.name, protocol.metadata});
  classic.assignment =
      encode_assignment(assignment_of(member.assigned, topics), classic.protocols.front().metadata);
  classic.session_deadline = now + classic.session_timeout;
  classic.is_new = false;
  return classic;
}

}  // namespace

wire::ConsumerProtocolAssignment assignment_of(const Partitions& partitions, const Topics& topics) {
  wire::ConsumerProtocolAssignment assignment;
  for (const PartitionId& id : partitions) {
    const std::optional<std::string> name = topics.name_of(id.topic);
    if (!name) continue;
    auto& assigned = assignment.assigned_partitions;
    if (assigned.empty() || assigned.back().topic != *name) assigned.push_back({*name, {}});
    assigned.back().partitions.push_back(id.partition);
  }
  return assignment;
}

About classic_member(const std::optional<std::string>& instance_id, const std::string& client_id,
                     const std::string& client_host, Duration session_timeout,
                     Duration rebalance_timeout, const std::vector<Protocol>& protocols) {
  const auto subscription = parse_subscription(protocols.front().metadata);
  ASSERT(subscription.has_value());
  About about;
  about.instance_id = instance_id;
  about.rack_id = subscription->rack_id;
  about.client_id = client_id;
  about.client_host = client_host;
  about.subscribed_topic_names = subscription->topics;
  std::ranges::sort(about.subscribed_topic_names);
  about.subscribed_topic_regex = "";
  about.rebalance_timeout_ms = static_cast<int32_t>(rebalance_timeout.to_ms());
  About::ClassicMemberMetadata classic;
  classic.session_timeout_ms = static_cast<int32_t>(session_timeout.to_ms());
  for (const Protocol& protocol : protocols)
    classic.supported_protocols.push_back({protocol.name, protocol.metadata});
  about.classic_member_metadata = std::move(classic);
  return about;
}

bool can_upgrade(const GroupState& classic) {
  return classic.protocol_type == "consumer" &&
         std::ranges::all_of(classic.members, [](const auto& entry) {
           const std::vector<Protocol>& protocols = entry.second.protocols;
           return !protocols.empty() && parse_subscription(protocols.front().metadata);
         });
}

// All members become stable with the assignment of the last generation. Those that were about to
// join or sync are asked to rejoin.
Records upgrade(const GroupState& classic, const Topics& topics) {
  Records records;
  for (const auto& [id, member] : classic.members)
    records.push_back(MemberEntry{
        {classic.id, id},
        classic_member(member.instance_id, member.client_id, member.client_host,
                       member.session_timeout, member.rebalance_timeout, member.protocols)});
  records.push_back(
      GroupEntry{{classic.id}, wire::ConsumerGroupMetadataValue{classic.generation, 0}});
  Partitions given;  // each partition has one owner, whatever the classic assignor did
  for (const auto& [id, member] : classic.members) {
    Member current;
    current.epoch = current.previous_epoch = classic.generation;
    const auto assignment = parse_assignment(member.assignment);
    if (assignment)
      for (const PartitionId& partition : ids_of(assignment->assigned_partitions, topics))
        if (given.insert(partition).second) current.assigned.insert(partition);
    records.push_back(target_entry(classic.id, id, current.assigned));
    records.push_back(current_entry(classic.id, id, current));
  }
  records.push_back(TargetEpochEntry{
      {classic.id}, wire::ConsumerGroupTargetAssignmentMetadataValue{classic.generation, 0}});
  return records;
}

GroupState downgrade(const Group& group, const Topics& topics, Instant now, int64_t wall_ms) {
  GroupState classic;
  classic.id = group.id;
  classic.phase = GroupPhase::kStable;
  classic.phase_since_ms = wall_ms;
  classic.generation = group.epoch;
  classic.protocol_type = "consumer";
  for (const auto& [id, member] : group.members) {
    if (member.about.instance_id) classic.instances[*member.about.instance_id] = id;
    classic.members[id] = to_classic(id, member, topics, now);
  }
  classic.protocol = classic.elect_protocol();
  classic.leader = classic.members.begin()->first;
  classic.last_record = record_of(classic);
  ++classic.last_record.generation;
  // No leader has made this assignment, and it may lack partitions. Without a leader in the record,
  // the next coordinator rebalances, even if only static members return.
  classic.last_record.leader.reset();
  return classic;
}

}  // namespace faultline::groups::consumer
