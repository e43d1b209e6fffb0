// SPDX-License-Identifier: Apache-2.0
// The safety rules of a classic group, one switch each (D3). All are on, and Kafka lacks the
// last two. A test or a museum entry switches one off and names the property that must then break.
#pragma once

namespace faultline::groups {

struct GroupRules {
  // A member of an older generation cannot send heartbeats, sync or commit (error 22).
  bool fence_old_generation = true;
  // The leader's assignment, or the new id of a static member, is in the log before any member
  // receives it. Otherwise a new coordinator could give members of one generation two assignments,
  // or not know the member.
  bool store_assignment_before_answer = true;
  // A process that takes over a group.instance.id fences the former one (KIP-345, error 82).
  bool fence_replaced_instance = true;
  // Commits are rejected between the join and the assignment of a generation, because the owners of
  // partitions are not yet known.
  bool refuse_commit_until_assigned = true;
  // A dynamic member first gets an id, then joins with it (KIP-394). Otherwise every lost reply
  // would leave a phantom member that delays rebalances.
  bool require_member_id = true;
  // A new coordinator returns offsets only when its whole log is committed. Otherwise it returns
  // them as of its high watermark, which may be behind commits that were acknowledged.
  bool load_committed_only = true;
  // A coordinator commits a write before it returns stable offsets. Otherwise one that was replaced
  // without knowing it returns old offsets, and a processor handles records twice.
  bool confirm_stable_offsets = true;

  bool operator==(const GroupRules&) const = default;
};

}  // namespace faultline::groups
