// SPDX-License-Identifier: Apache-2.0
#include "broker/groups/core/share/share_group.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace faultline::groups::share {
namespace {

void fold(Group& group, const GroupEntry& entry) {
  if (!entry.value) {
    group = Group{.id = group.id};
    return;
  }
  group.epoch = entry.value->epoch;
  group.metadata_hash = entry.value->metadata_hash;
}

void fold(Group& group, const MemberEntry& entry) {
  if (entry.value)
    group.members[entry.key.member_id].about = *entry.value;
  else
    group.members.erase(entry.key.member_id);
}

void fold(Group& group, const TargetEpochEntry& entry) {
  group.target_epoch = entry.value ? entry.value->assignment_epoch : 0;
  group.assigned_ms = entry.value ? entry.value->assignment_timestamp : 0;
}

void fold(Group& group, const TargetEntry& entry) {
  if (entry.value)
    group.target[entry.key.member_id] = consumer::to_set(entry.value->topic_partitions);
  else
    group.target.erase(entry.key.member_id);
}

void fold(Group& group, const CurrentEntry& entry) {
  if (!entry.value) return;  // the record that ends the member follows
  // In a compacted log, this record may come before that of the member.
  Member& member = group.members[entry.key.member_id];
  member.epoch = entry.value->member_epoch;
  member.previous_epoch = entry.value->previous_member_epoch;
  member.assigned = consumer::to_set(entry.value->assigned_partitions);
}

void fold(Group& group, const StateEntry& entry) {
  group.started.clear();
  if (entry.value) group.started = consumer::to_set(entry.value->initialized_topics);
}

// A member while one set of partitions is shared out.
struct Sharer {
  const Partitions* before = nullptr;  // its last target; may be null
  Partitions* target = nullptr;        // what it has of other sets
  Partitions own;

  std::pair<size_t, size_t> load() const { return {own.size(), target->size()}; }
};

// Takes the partition from the busiest members, or gives it to the idlest, until `wanted` read it.
void set_readers(const PartitionId& partition, size_t wanted, std::vector<Sharer>& members) {
  std::vector<Sharer*> readers;
  std::vector<Sharer*> others;
  for (Sharer& member : members)
    (member.own.contains(partition) ? readers : others).push_back(&member);
  while (readers.size() > wanted) {
    const auto busiest = std::ranges::max_element(readers, {}, &Sharer::load);
    (*busiest)->own.erase(partition);
    readers.erase(busiest);
  }
  for (size_t count = readers.size(); count < wanted; ++count) {
    const auto idlest = std::ranges::min_element(others, {}, &Sharer::load);
    (*idlest)->own.insert(partition);
    others.erase(idlest);
  }
}

// Shares out partitions to which all these members subscribe.
void share_out(const std::vector<PartitionId>& partitions, std::vector<Sharer> members) {
  if (partitions.empty()) return;
  for (Sharer& member : members)
    for (const PartitionId& partition : partitions)
      if (member.before != nullptr && member.before->contains(partition))
        member.own.insert(partition);
  const size_t readers = (members.size() + partitions.size() - 1) / partitions.size();
  for (const PartitionId& partition : partitions) set_readers(partition, readers, members);
  while (true) {
    Partitions& most = std::ranges::max_element(members, {}, &Sharer::load)->own;
    Partitions& fewest = std::ranges::min_element(members, {}, &Sharer::load)->own;
    if (most.size() <= fewest.size() + 1) break;
    // The number decides before the topic, so that a new member gets a part of each topic.
    const auto order = [&fewest](const PartitionId& each) {
      return std::pair(fewest.contains(each), each.partition);
    };
    fewest.insert(most.extract(std::ranges::min_element(most, {}, order)));
  }
  for (Sharer& member : members) member.target->merge(member.own);
}

}  // namespace

std::set<std::string> Group::topics() const {
  std::set<std::string> names;
  for (const auto& [member_id, member] : members)
    names.insert(member.about.subscribed_topic_names.begin(),
                 member.about.subscribed_topic_names.end());
  return names;
}

void apply(Group& group, const Record& record) {
  std::visit([&group](const auto& entry) { fold(group, entry); }, record);
}

Records tombstones(const Group& group) {
  Records records;
  for (const auto& [id, member] : group.members) {
    records.push_back(CurrentEntry{{group.id, id}, {}});
    records.push_back(MemberEntry{{group.id, id}, {}});
  }
  for (const auto& [id, partitions] : group.target)
    records.push_back(TargetEntry{{group.id, id}, {}});
  records.push_back(TargetEpochEntry{{group.id}, {}});
  records.push_back(StateEntry{{group.id}, {}});
  records.push_back(GroupEntry{{group.id}, {}});
  return records;
}

std::map<std::string, Partitions> assign(const Group& group, const consumer::Topics& topics) {
  std::map<std::string, Partitions> target;
  for (const auto& [id, member] : group.members) target[id];
  const std::set<std::string> names = group.topics();
  const auto subscribers = [&](const std::string& name) {
    std::vector<Sharer> members;
    for (const auto& [id, member] : group.members) {
      if (std::ranges::count(member.about.subscribed_topic_names, name) == 0) continue;
      const auto before = group.target.find(id);
      members.push_back(
          {before == group.target.end() ? nullptr : &before->second, &target[id], {}});
    }
    return members;
  };
  const bool are_equal = std::ranges::all_of(names, [&](const std::string& name) {
    return subscribers(name).size() == group.members.size();
  });
  std::vector<PartitionId> partitions;
  for (const std::string& name : names) {
    const consumer::KnownTopic topic = topics.find(name).value_or(consumer::KnownTopic());
    for (int32_t i = 0; i < topic.partitions; ++i) partitions.push_back({topic.id, i});
    if (!are_equal || name == *names.rbegin())
      share_out(std::exchange(partitions, {}), subscribers(name));
  }
  return target;
}

}  // namespace faultline::groups::share
