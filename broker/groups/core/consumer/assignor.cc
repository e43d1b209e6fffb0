// SPDX-License-Identifier: Apache-2.0
// `range`, `uniform` for members with equal subscriptions, and lookup by name.
#include "broker/groups/core/consumer/assignor.h"

#include <algorithm>
#include <tuple>
#include <vector>

namespace faultline::groups::consumer {
namespace {

std::vector<std::string> static_members_first(const AssignorInput& input) {
  std::vector<std::string> ids;
  for (const auto& [id, wish] : input.members) ids.push_back(id);
  const auto order = [&input](const std::string& id) {
    const auto& instance = input.members.at(id).instance_id;
    return std::tuple(!instance, instance.value_or(id));
  };
  std::ranges::sort(ids, {}, order);
  return ids;
}

struct Share {
  int32_t each = 0;
  int32_t extra = 0;  // members that get one more

  int32_t take() {
    if (extra == 0) return each;
    --extra;
    return each + 1;
  }
};

}  // namespace

bool AssignorInput::wants_are_equal() const {
  return std::ranges::all_of(members, [this](const auto& entry) {
    return entry.second.topics == members.begin()->second.topics;
  });
}

Target assign_range(const AssignorInput& input) {
  std::map<Uuid, int32_t> readers;
  for (const auto& [id, wish] : input.members)
    for (const Uuid& topic : wish.topics) ++readers[topic];
  std::map<Uuid, Share> shares;
  for (const auto& [topic, count] : readers) {
    const int32_t partitions = input.partition_counts.at(topic);
    shares[topic] = {partitions / count, partitions % count};
  }
  std::map<Uuid, int32_t> next;
  Target target;
  for (const std::string& id : static_members_first(input)) {
    Partitions& own = target[id];
    for (const Uuid& topic : input.members.at(id).topics) {
      const int32_t end = next[topic] + shares.at(topic).take();
      for (int32_t& partition = next[topic]; partition < end; ++partition)
        own.insert({topic, partition});
    }
  }
  return target;
}

// Hands out unowned partitions first, then those that members had too many of, in order.
Target assign_uniform(const AssignorInput& input) {
  if (input.members.empty()) return {};
  if (!input.wants_are_equal()) return assign_uniform_mixed(input);
  Partitions wanted;
  for (const Uuid& topic : input.members.begin()->second.topics)
    for (int32_t i = 0; i < input.partition_counts.at(topic); ++i) wanted.insert({topic, i});
  Partitions free = wanted;
  for (const auto& [id, wish] : input.members)
    for (const PartitionId& partition : wish.assigned) free.erase(partition);
  std::vector<PartitionId> to_give(free.begin(), free.end());

  const auto members = static_cast<int32_t>(input.members.size());
  const auto total = static_cast<int32_t>(wanted.size());
  Share share{total / members, total % members};
  std::map<std::string, int32_t> room;
  // The larger shares go first to members that would otherwise lose a partition (KAFKA-18688).
  const auto is_wanted = [&wanted](const PartitionId& each) { return wanted.contains(each); };
  for (const auto& [id, wish] : input.members)
    if (std::ranges::count_if(wish.assigned, is_wanted) > share.each) room[id] = share.take();
  Target target;
  for (const auto& [id, wish] : input.members) {
    if (!room.contains(id)) room[id] = share.take();
    for (const PartitionId& partition : wish.assigned) {
      if (!wanted.contains(partition)) continue;
      if (room[id] == 0) {
        to_give.push_back(partition);
      } else {
        target[id].insert(partition);
        --room[id];
      }
    }
  }
  auto next = to_give.begin();
  for (const auto& [id, count] : room)
    for (int32_t i = 0; i < count && next != to_give.end(); ++i) target[id].insert(*next++);
  return target;
}

Assignor find_assignor(std::string_view name) {
  if (name == "uniform") return assign_uniform;
  if (name == "range") return assign_range;
  return nullptr;
}

}  // namespace faultline::groups::consumer
