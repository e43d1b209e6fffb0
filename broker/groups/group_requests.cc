// SPDX-License-Identifier: Apache-2.0
// The requests of the coordinator, with one function each.
#include <algorithm>

#include "broker/groups/group_coordinator.h"
#include "broker/groups/offset_expiry.h"
#include "broker/history/commits.h"
#include "broker/history/groups.h"
#include "broker/history/log.h"

namespace faultline::groups {

Task<std::vector<wire::KafkaError>> GroupCoordinator::commit(std::string group,
                                                             OffsetCommit commit) {
  const size_t count = commit.offsets.size();
  Error error = check_write(group);
  // A group that only stores offsets is created by its first commit.
  const bool is_simple = commit.who.generation < 0;
  const bool is_known = find(group) != nullptr;
  if (error == Error::kNone && !is_known && !is_simple) error = Error::kIllegalGeneration;
  if (error == Error::kNone && is_share_group(group)) error = Error::kGroupIdNotFound;
  if (error == Error::kNone) {
    const Group& committing = find_or_make(group);
    commit.who.request = ++last_request_;
    const std::string& member_id = commit.who.sender.member_id;
    error = committing.consumer
                ? consumer::check_offsets(*committing.consumer, rules_.consumer, member_id,
                                          commit.who.generation, partitions_of(commit))
                : step_plain(group, commit.who, commit.who.request).error;
  }
  std::vector<Error> errors(count, error);
  if (error != Error::kNone) {
    if (!is_known) forget_unused(group);
    co_return errors;
  }

  ShardWrite to_write;
  std::vector<size_t> accepted;
  size_t index = 0;
  for (auto& [key, offset] : commit.offsets) {
    const size_t place = index++;
    if (offset.metadata.size() > config_.metadata_bytes_max) {
      errors[place] = Error::kOffsetMetadataTooLarge;
      continue;
    }
    offset.commit_ms = env_.clock.wall_now().to_ms();
    to_write.records.push_back(offset_record(group, key, offset));
    to_write.offsets[key] = offset;
    accepted.push_back(place);
  }
  if (accepted.empty()) {
    if (!is_known) forget_unused(group);
    co_return errors;
  }
  const Error written = co_await write_and_wait(group, std::move(to_write));
  for (const size_t place : accepted) errors[place] = written;
  co_return errors;
}

// The record deletes the offset of a topic that cannot exist. A timeout is reported as in Kafka
// (KAFKA-17267), so that the client looks for the coordinator again.
Task<wire::KafkaError> GroupCoordinator::confirm_leadership(std::string group) {
  if (!rules_.classic.confirm_stable_offsets) co_return check_group(group);
  Error error = check_write(group);
  if (error == Error::kNone) {
    ShardWrite to_write;
    to_write.records.push_back(offset_record(group, OffsetKey{}, std::nullopt));
    error = co_await write_and_wait(group, std::move(to_write));
  }
  co_return error == Error::kCoordinatorNotAvailable ? Error::kNotCoordinator : error;
}

void GroupCoordinator::forget_unused(const std::string& group) {
  const Group* found = find(group);
  if (found == nullptr || !found->state.members.empty() || !found->state.promised_ids.empty())
    return;
  if (found->state.generation > 0 || found->consumer || found->share || !found->offsets.empty())
    return;
  if (found->scheduled) due_.erase({*found->scheduled, group});
  shard_of(group)->groups.erase(group);
}

PlainReply GroupCoordinator::heartbeat(const std::string& group, Heartbeat heartbeat) {
  const Error error = check_group(group);
  // As in Kafka, clients do not notice that the coordinator is still loading.
  if (error == Error::kCoordinatorLoadInProgress) return {};
  if (error != Error::kNone) return {0, error, {}};
  if (find(group) == nullptr) return {0, Error::kUnknownMemberId, {}};
  heartbeat.request = ++last_request_;
  if (has_consumers(group))
    return step_classic_member(group, [&](auto& step) { return step.heartbeat(heartbeat); });
  return step_plain(group, heartbeat, heartbeat.request);
}

PlainReply GroupCoordinator::leave(const std::string& group, Leave leave) {
  const Error error = check_group(group);
  if (error != Error::kNone) return {0, error, {}};
  if (find(group) == nullptr)
    return {0, Error::kNone, std::vector<Error>(leave.members.size(), Error::kUnknownMemberId)};
  leave.request = ++last_request_;
  if (has_consumers(group))
    return step_classic_member(group, [&](auto& step) { return step.leave(leave); });
  return step_plain(group, leave, leave.request);
}

Task<wire::KafkaError> GroupCoordinator::remove(std::string group) {
  const Error error = check_write(group);
  if (error != Error::kNone) co_return error;
  const Group* found = find(group);
  if (found == nullptr) co_return Error::kGroupIdNotFound;
  if (found->share) {
    const Error removed = co_await remove_share_group(std::move(group));
    co_return removed;
  }
  if (has_consumers(group)) co_return Error::kNonEmptyGroup;
  const RequestId request = ++last_request_;
  const Error refused = step_plain(group, Delete{request}, request).error;
  if (refused != Error::kNone) co_return refused;
  ShardWrite to_write;
  for (const auto& [key, offset] : found->offsets) to_write.forget(group, key);
  const StagedOffsets::Keys& staged = shard_of(group)->staged.keys();
  if (staged.contains(group))
    for (const auto& [key, producers] : staged.at(group)) to_write.forget(group, key);
  if (found->consumer) {
    for (const consumer::Record& record : consumer::tombstones(*found->consumer))
      to_write.records.push_back(consumer_record(record));
  } else {
    to_write.records.push_back(group_record(group, std::nullopt));
  }
  if (found->scheduled) due_.erase({*found->scheduled, group});
  shard_of(group)->groups.erase(group);
  co_return co_await write_and_wait(group, std::move(to_write));
}

Task<wire::KafkaError> GroupCoordinator::forget_offsets(std::string group,
                                                        std::vector<OffsetKey> keys) {
  const Error error = check_write(group);
  if (error != Error::kNone) co_return error;
  const Group* found = find(group);
  if (found == nullptr) co_return Error::kGroupIdNotFound;
  ShardWrite to_write;
  for (const OffsetKey& key : keys)
    if (found->offsets.contains(key) || is_unstable(group, key)) to_write.forget(group, key);
  if (to_write.records.empty()) co_return Error::kNone;
  co_return co_await write_and_wait(group, std::move(to_write));
}

bool GroupCoordinator::is_loading() const {
  return !std::ranges::all_of(shards_, [](const auto& led) { return led.second->is_loaded(); });
}

GroupListing GroupCoordinator::list(const std::string& name, const Group& group) {
  if (group.share) return {name, "share", group.share->phase(), "share"};
  if (group.consumer) return {name, "consumer", to_string(group.consumer->phase()), "consumer"};
  return {name, group.state.protocol_type.value_or(""), to_string(group.state.phase)};
}

std::vector<GroupListing> GroupCoordinator::list() const {
  std::vector<GroupListing> listings;
  for (const auto& [partition, shard] : shards_)
    for (const auto& [name, group] : shard->groups) listings.push_back(list(name, group));
  std::ranges::sort(listings, {}, &GroupListing::id);
  return listings;
}

// As in Kafka, an empty group is deleted with the last of its offsets.
void GroupCoordinator::expire_offsets() {
  const int64_t now_ms = env_.clock.wall_now().to_ms();
  std::vector<std::string> gone;
  for (const auto& [partition, shard] : shards_) {
    const std::set<std::pair<std::string, OffsetKey>> unwritten = shard->unwritten_offsets();
    for (const auto& [name, group] : shard->groups) {
      if (group.share || check_write(name) != Error::kNone) continue;
      const Subscriptions subscriptions = subscriptions_of(group);
      ShardWrite to_write;
      for (const auto& [key, offset] : group.offsets) {
        const bool is_old = is_expired(group.state, subscriptions.contains(key.topic), offset,
                                       now_ms, config_.offsets_retention);
        if (!is_old || is_unstable(name, key) || unwritten.contains({name, key})) continue;
        emit(env_.probe, history::partition_entity(key.topic, key.partition),
             history::OffsetExpired{name, key.topic, key.partition, offset.offset,
                                    offset.expires_ms < 0 ? config_.offsets_retention.to_ms()
                                                          : offset.expires_ms - offset.commit_ms});
        to_write.forget(name, key);
      }
      const bool is_left_empty = to_write.offsets.size() == group.offsets.size() &&
                                 group.state.phase == GroupPhase::kEmpty &&
                                 group.state.promised_ids.empty() && !has_consumers(name);
      if (is_left_empty) {
        if (group.consumer)
          for (const consumer::Record& record : consumer::tombstones(*group.consumer))
            to_write.records.push_back(consumer_record(record));
        if (!group.consumer) to_write.records.push_back(group_record(name, std::nullopt));
        emit(env_.probe, 0, history::GroupExpired{name});
        gone.push_back(name);
      }
      if (!to_write.records.empty()) write(name, std::move(to_write));
    }
  }
  for (const std::string& name : gone) {
    const Group* group = find(name);
    if (group->scheduled) due_.erase({*group->scheduled, name});
    shard_of(name)->groups.erase(name);
  }
}

void GroupCoordinator::forget_topic(const std::string& topic) {
  for (const auto& [partition, shard] : shards_) {
    if (shard->is_loaded()) {
      forget_topic(topic, *shard);
    } else {
      shard->topics_gone.push_back(topic);
    }
  }
}

void GroupCoordinator::forget_topic(const std::string& topic, const CoordinatorShard& shard) {
  std::map<std::string, ShardWrite> writes;
  shard.for_each_offset([&](const std::string& name, const OffsetKey& key) {
    if (key.topic == topic && shard_of(name) == &shard) writes[name].forget(name, key);
  });
  for (auto& [name, to_write] : writes) write(name, std::move(to_write));
}

}  // namespace faultline::groups
