// SPDX-License-Identifier: Apache-2.0
// Drives share groups (KIP-932): one step per heartbeat, with its records written before the
// response is sent.
#include <algorithm>

#include "broker/groups/group_coordinator.h"

namespace faultline::groups {
namespace {

ShardWrite write_of(const share::Records& records) {
  ShardWrite to_write;
  for (const share::Record& record : records) to_write.records.push_back(share_record(record));
  return to_write;
}

consumer::TimerKey session_of(const std::string& member) {
  return {member, consumer::TimerKind::kSession};
}

}  // namespace

bool GroupCoordinator::is_share_group(const std::string& name) const {
  const Group* group = find(name);
  return group != nullptr && group->share;
}

void GroupCoordinator::begin_share_session(const std::string& name, const std::string& member) {
  find_group(name)->timers[session_of(member)] =
      env_.clock.now() + facts_.share_config(name).session_timeout;
}

Task<GroupCoordinator::ShareReply> GroupCoordinator::share_heartbeat(std::string name,
                                                                     consumer::Caller caller,
                                                                     ShareRequest request) {
  ShareReply refused;
  refused.error_code = request.member_epoch == 0 ? check_write(name) : check_group(name);
  if (refused.error_code != Error::kNone) co_return refused;
  const Group* known = find(name);
  // A group of another type can change its type while it has no members and no offsets.
  const bool is_in_use = known != nullptr && !known->share &&
                         (!known->state.members.empty() || !known->offsets.empty() ||
                          (known->consumer && !known->consumer->members.empty()));
  if (is_in_use || (known == nullptr && request.member_epoch != 0)) {
    refused.error_code = Error::kGroupIdNotFound;
    refused.error_message = known == nullptr ? "Share group " + name + " not found."
                                             : "Group " + name + " is not a share group.";
    co_return refused;
  }
  // A rejected request changes nothing: a group created for it is discarded.
  share::Group made;
  made.id = name;
  share::Group& group = is_share_group(name) ? *find_group(name)->share : made;
  const share::Context context{facts_.share_config(name), facts_, env_.clock.wall_now().to_ms(),
                               rules_.consumer.assign_at_once};
  share::Effects effects = share::heartbeat(group, context, caller, request);
  if (effects.response.error_code != Error::kNone) co_return std::move(effects.response);
  if (!is_share_group(name)) {
    forget_consumer_group(name);
    find_or_make(name).share = std::move(made);
  }
  if (effects.has_left)
    find_group(name)->timers.erase(session_of(request.member_id));
  else
    begin_share_session(name, request.member_id);
  schedule(name);
  refused.error_code = co_await write_and_wait(name, write_of(effects.records));
  co_return refused.error_code == Error::kNone ? std::move(effects.response) : refused;
}

Task<wire::KafkaError> GroupCoordinator::start_partitions(std::string name,
                                                          consumer::Partitions partitions) {
  const Error error = check_write(name);
  if (error != Error::kNone) co_return error;
  const Group* known = find(name);
  if (known != nullptr && !known->share) co_return Error::kGroupIdNotFound;
  if (known != nullptr && !known->share->members.empty()) co_return Error::kNonEmptyGroup;
  if (partitions.empty()) co_return Error::kNone;
  std::optional<share::Group>& group = find_or_make(name).share;
  if (!group) group.emplace().id = name;
  ShardWrite to_write = write_of(share::start(*group, facts_, std::move(partitions)));
  const Error written = co_await write_and_wait(std::move(name), std::move(to_write));
  co_return written;
}

void GroupCoordinator::end_share_sessions(const std::string& name) {
  Group& group = *find_group(name);
  const Instant now = env_.clock.now();
  const share::Context context{facts_.share_config(name), facts_, env_.clock.wall_now().to_ms(),
                               rules_.consumer.assign_at_once};
  std::vector<std::string> silent;
  for (const auto& [key, due] : group.timers)
    if (due <= now) silent.push_back(key.member);
  for (const std::string& member : silent) {
    group.timers.erase(session_of(member));
    if (group.share) write(name, write_of(share::remove(*group.share, context, member)));
  }
  schedule(name);
}

Task<wire::KafkaError> GroupCoordinator::remove_share_group(std::string name) {
  Group& group = *find_group(name);
  if (!group.share->members.empty()) co_return Error::kNonEmptyGroup;
  ShardWrite to_write = write_of(share::tombstones(*group.share));
  if (group.scheduled) due_.erase({*group.scheduled, name});
  shard_of(name)->groups.erase(name);
  co_return co_await write_and_wait(name, std::move(to_write));
}

}  // namespace faultline::groups
