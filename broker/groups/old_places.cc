// SPDX-License-Identifier: Apache-2.0
// Moves groups that the first release of Faultline stored in another partition than Kafka. It
// hashed the bytes of a group's name, which makes a difference for names outside ASCII. Once both
// partitions are loaded, the group's records are written to the new one, then deleted from the old
// one. Until then its clients have to retry. After a crash in between, the next start repeats the
// move and keeps the newer records.
#include "broker/groups/group_coordinator.h"

namespace faultline::groups {

bool GroupCoordinator::is_moving(const std::string& group) const {
  if (config_.place_of != &coordinator::partition_of_key) return false;  // a simulation
  const int32_t former = former_partition_of_group(group, config_.partitions);
  if (former == partition_of_group(group, config_.partitions)) return false;
  const auto shard = shards_.find(former);
  if (shard == shards_.end()) return false;
  return !shard->second->is_loaded() || shard->second->groups.contains(group);
}

void GroupCoordinator::move_groups_home(CoordinatorShard* from) {
  for (const auto& [name, group] : from->groups)
    if (shard_of(name) != from && is_moving(name)) from->fibers().spawn(move_home(name, from));
}

// Moves a group. It may take long until this broker leads the new partition and can write to it.
Task<void> GroupCoordinator::move_home(std::string name, CoordinatorShard* from) {
  while (true) {
    const CoordinatorShard* home = shard_of(name);
    if (home == nullptr || !home->is_loaded()) {
      const Result<void> woken = co_await loaded_.wait();
      if (!woken) co_return;
      continue;
    }
    if (!home->is_stuck(config_.write_timeout)) {
      const Error written = co_await write_home(name, from);
      if (written == Error::kNone) break;
    }
    const Result<void> slept = co_await env_.sleep(seconds(1));
    if (!slept) co_return;
  }
  ShardWrite leaving;
  for (const auto& [key, offset] : from->groups.at(name).offsets)
    leaving.records.push_back(offset_record(name, key, std::nullopt));
  leaving.records.push_back(group_record(name, std::nullopt));
  from->groups.erase(name);
  from->write(std::move(leaving));
  if (Group* here = find_group(name)) begin_sessions(here->state, env_.clock.now());
  schedule(name);
}

Task<wire::KafkaError> GroupCoordinator::write_home(std::string name, CoordinatorShard* from) {
  const Group& old = from->groups.at(name);
  Group& here = find_or_make(name);
  ShardWrite arriving;
  for (const auto& [key, offset] : old.offsets) {
    const auto present = here.offsets.find(key);
    if (present != here.offsets.end() && present->second.commit_ms >= offset.commit_ms) continue;
    arriving.records.push_back(offset_record(name, key, offset));
    arriving.offsets[key] = offset;
  }
  if (old.state.generation > here.state.generation) {
    here.state = old.state;
    arriving.records.push_back(group_record(name, record_of(here.state)));
  }
  const Error written = co_await write_and_wait(std::move(name), std::move(arriving));
  co_return written;
}

}  // namespace faultline::groups
