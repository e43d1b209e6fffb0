// SPDX-License-Identifier: Apache-2.0
#include "broker/groups/core/share/share_step.h"

#include <algorithm>
#include <utility>

#include "broker/base/hash.h"

namespace faultline::groups::share {
namespace {

using Request = wire::ShareGroupHeartbeatRequest;
using Response = wire::ShareGroupHeartbeatResponse;
using Error = wire::KafkaError;

void put(Group& group, Records& records, Record record) {
  share::apply(group, record);
  records.push_back(std::move(record));
}

// Returns a hash that changes when a subscribed topic is created, deleted or gets partitions.
int64_t metadata_hash(const Group& group, const consumer::Topics& topics) {
  std::string text;
  for (const std::string& name : group.topics())
    if (const std::optional<consumer::KnownTopic> topic = topics.find(name))
      text += name + ' ' + topic->id.to_string() + ' ' + std::to_string(topic->partitions) + '\n';
  return text.empty() ? 0 : static_cast<int64_t>(hash64(as_bytes(text)));
}

// Remembers which partitions the group has begun to read, so that they can be listed and deleted.
void note_started(Group& group, const consumer::Topics& topics, Partitions started,
                  Records& records) {
  started.insert(group.started.begin(), group.started.end());
  if (started == group.started) return;
  using Stored = wire::ShareGroupStatePartitionMetadataValue;
  Stored value;
  value.initialized_topics = consumer::to_stored<Stored::TopicPartitionsInfo>(started);
  for (auto& topic : value.initialized_topics)
    topic.topic_name = topics.name_of(topic.topic_id).value_or("");
  put(group, records, StateEntry{{group.id}, std::move(value)});
}

void raise_epoch(Group& group, const consumer::Topics& topics, Records& records) {
  put(group, records,
      GroupEntry{{group.id},
                 wire::ShareGroupMetadataValue{group.epoch + 1, metadata_hash(group, topics)}});
}

// Assigns the partitions again if the group has changed, at most once per interval (KIP-1263).
void reassign(Group& group, const Context& context, Records& records) {
  const int64_t age_ms = context.wall_ms - group.assigned_ms;
  const bool is_early = !context.assign_at_once && group.assigned_ms != 0 && age_ms >= 0 &&
                        age_ms < context.config.assignment_interval.to_ms();
  if (group.target_epoch == group.epoch || is_early) return;
  for (const auto& [id, partitions] : assign(group, context.topics)) {
    const auto known = group.target.find(id);
    if (known != group.target.end() && known->second == partitions) continue;
    wire::ShareGroupTargetAssignmentMemberValue value;
    value.topic_partitions =
        consumer::to_stored<wire::ShareGroupTargetAssignmentMemberValue::TopicPartition>(
            partitions);
    put(group, records, TargetEntry{{group.id, id}, std::move(value)});
  }
  put(group, records,
      TargetEpochEntry{{group.id},
                       wire::ShareGroupTargetAssignmentMetadataValue{
                           group.epoch, context.assign_at_once ? 0 : context.wall_ms}});
  Partitions assigned;
  for (const auto& [id, partitions] : group.target)
    assigned.insert(partitions.begin(), partitions.end());
  note_started(group, context.topics, std::move(assigned), records);
}

// Gives the member its target. Nobody has to release anything first.
void settle(Group& group, const std::string& id, Records& records) {
  const Member& member = group.members.at(id);
  const Partitions target = group.target.contains(id) ? group.target.at(id) : Partitions();
  if (member.epoch == group.target_epoch && member.assigned == target) return;
  wire::ShareGroupCurrentMemberAssignmentValue value;
  value.member_epoch = group.target_epoch;
  value.previous_member_epoch = member.epoch;
  value.assigned_partitions =
      consumer::to_stored<wire::ShareGroupCurrentMemberAssignmentValue::TopicPartitions>(target);
  put(group, records, CurrentEntry{{group.id, id}, std::move(value)});
}

Response refuse(Error error, std::string message) {
  Response response;
  response.error_code = error;
  response.error_message = std::move(message);
  return response;
}

std::optional<Response> check(const Group& group, const ShareConfig& config,
                              const Request& request) {
  const auto known = group.members.find(request.member_id);
  const bool is_known = known != group.members.end();
  if (request.member_id.empty()) return refuse(Error::kInvalidRequest, "MemberId can't be empty.");
  if (request.member_epoch < -1) return refuse(Error::kInvalidRequest, "MemberEpoch is invalid.");
  const bool is_joining = request.member_epoch == 0;
  const bool has_topics =
      request.subscribed_topic_names && !request.subscribed_topic_names->empty();
  if (is_joining && !has_topics)
    return refuse(Error::kInvalidRequest, "SubscribedTopicNames must be set in first request.");
  if (!is_known && !is_joining)
    return refuse(Error::kUnknownMemberId,
                  "Member " + request.member_id + " is not a member of group " + group.id + ".");
  const bool is_full = static_cast<int64_t>(group.members.size()) >= config.max_size;
  if (!is_known && is_full)
    return refuse(Error::kGroupMaxSizeReached,
                  "The share group has reached its maximum capacity of " +
                      std::to_string(config.max_size) + " members.");
  if (!is_known || is_joining || request.member_epoch < 0) return std::nullopt;
  const Member& member = known->second;
  const bool is_current =
      request.member_epoch == member.epoch || request.member_epoch == member.previous_epoch;
  if (is_current) return std::nullopt;
  return refuse(Error::kFencedMemberEpoch, "The share group member has another member epoch (" +
                                               std::to_string(request.member_epoch) +
                                               ") than the one known by the group coordinator (" +
                                               std::to_string(member.epoch) +
                                               "). The member must abandon all its partitions "
                                               "and rejoin.");
}

}  // namespace

Records start(Group& group, const consumer::Topics& topics, Partitions partitions) {
  Records records;
  put(group, records,
      GroupEntry{{group.id}, wire::ShareGroupMetadataValue{group.epoch + 1, group.metadata_hash}});
  note_started(group, topics, std::move(partitions), records);
  return records;
}

Records remove(Group& group, const Context& context, const std::string& member_id) {
  Records records;
  if (!group.members.contains(member_id)) return records;
  const std::string id = member_id;  // a copy: the argument may be part of the group
  put(group, records, CurrentEntry{{group.id, id}, {}});
  put(group, records, TargetEntry{{group.id, id}, {}});
  put(group, records, MemberEntry{{group.id, id}, {}});
  raise_epoch(group, context.topics, records);
  reassign(group, context, records);
  return records;
}

Effects heartbeat(Group& group, const Context& context, const consumer::Caller& caller,
                  const Request& request) {
  Effects effects;
  if (std::optional<Response> refusal = check(group, context.config, request)) {
    effects.response = std::move(*refusal);
    return effects;
  }
  effects.response.member_id = request.member_id;
  if (request.member_epoch < 0) {
    effects.records = remove(group, context, request.member_id);
    effects.response.member_epoch = request.member_epoch;
    effects.has_left = true;
    return effects;
  }
  const auto known = group.members.find(request.member_id);
  const Member before = known == group.members.end() ? Member() : known->second;
  wire::ShareGroupMemberMetadataValue about = before.about;
  about.client_id = caller.client_id;
  about.client_host = caller.client_host;
  if (request.rack_id) about.rack_id = request.rack_id;
  if (request.subscribed_topic_names) {
    about.subscribed_topic_names = *request.subscribed_topic_names;
    std::ranges::sort(about.subscribed_topic_names);
  }
  const bool is_new = known == group.members.end();
  const bool has_other_wishes = about.subscribed_topic_names != before.about.subscribed_topic_names;
  if (is_new || about != before.about)
    put(group, effects.records, MemberEntry{{group.id, request.member_id}, about});
  if (is_new || has_other_wishes || metadata_hash(group, context.topics) != group.metadata_hash)
    raise_epoch(group, context.topics, effects.records);
  reassign(group, context, effects.records);
  settle(group, request.member_id, effects.records);

  const Member& now = group.members.at(request.member_id);
  effects.response.member_epoch = now.epoch;
  effects.response.heartbeat_interval_ms =
      static_cast<int32_t>(context.config.heartbeat_interval.to_ms());
  // A member with an older epoch may have lost the response that contained its assignment.
  const bool is_behind = request.member_epoch != now.epoch;
  if (is_behind || request.subscribed_topic_names || now.assigned != before.assigned) {
    using Told = Response::Assignment::TopicPartitions;
    effects.response.assignment.emplace().topic_partitions =
        consumer::to_stored<Told>(now.assigned);
  }
  return effects;
}

}  // namespace faultline::groups::share
