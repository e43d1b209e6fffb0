// SPDX-License-Identifier: Apache-2.0
// The members of a share group (KIP-932) and the partitions that they read. Several members may
// read the same partition, so nobody has to wait for another to release one. Plain data: only
// apply() changes it, one record at a time, so a group that is rebuilt from the log equals the
// original.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "broker/groups/core/consumer/consumer_group.h"
#include "broker/groups/core/consumer/topics.h"
#include "broker/wire/records_share_group.h"

namespace faultline::groups::share {

using consumer::Entry;
using consumer::PartitionId;
using consumer::Partitions;

using GroupEntry = Entry<wire::ShareGroupMetadataKey, wire::ShareGroupMetadataValue>;
using MemberEntry = Entry<wire::ShareGroupMemberMetadataKey, wire::ShareGroupMemberMetadataValue>;
using TargetEpochEntry = Entry<wire::ShareGroupTargetAssignmentMetadataKey,
                               wire::ShareGroupTargetAssignmentMetadataValue>;
using TargetEntry =
    Entry<wire::ShareGroupTargetAssignmentMemberKey, wire::ShareGroupTargetAssignmentMemberValue>;
using CurrentEntry =
    Entry<wire::ShareGroupCurrentMemberAssignmentKey, wire::ShareGroupCurrentMemberAssignmentValue>;
// The partitions whose states the share coordinator has.
using StateEntry =
    Entry<wire::ShareGroupStatePartitionMetadataKey, wire::ShareGroupStatePartitionMetadataValue>;

using Record =
    std::variant<GroupEntry, MemberEntry, TargetEpochEntry, TargetEntry, CurrentEntry, StateEntry>;
using Records = std::vector<Record>;

struct Member {
  wire::ShareGroupMemberMetadataValue about;
  int32_t epoch = 0;
  int32_t previous_epoch = 0;
  Partitions assigned;
  bool operator==(const Member&) const = default;
};

struct Group {
  std::string id;
  int32_t epoch = 0;  // raised whenever members, subscriptions or topics change
  int64_t metadata_hash = 0;
  int32_t target_epoch = 0;  // the epoch that `target` was computed for
  int64_t assigned_ms = 0;   // when that was; 0: unknown
  std::map<std::string, Member> members;
  std::map<std::string, Partitions> target;  // by member
  Partitions started;                        // all that any member has ever been assigned

  const char* phase() const { return members.empty() ? "Empty" : "Stable"; }
  std::set<std::string> topics() const;
  bool operator==(const Group&) const = default;
};

void apply(Group& group, const Record& record);
// Returns the records that delete the whole group.
Records tombstones(const Group& group);

// Shares the partitions out, like Kafka's `simple` assignor. All partitions have the same number of
// readers: the smallest that gives every member a partition. Members have equal numbers, give or
// take one, and keep what they had as far as possible. If their subscriptions differ, this holds
// for each topic by itself.
std::map<std::string, Partitions> assign(const Group& group, const consumer::Topics& topics);

}  // namespace faultline::groups::share
