// SPDX-License-Identifier: Apache-2.0
#include "analysis/web/playground/group_stage.h"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "broker/base/hash.h"
#include "model/state/event_bus.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::playground {
namespace {

constexpr int kKeysMax = 26;

using ProducerEvents =
    check::EventTypes<history::RecordKeyed, history::SendInvoked, history::SendAcked>;
using MemberEvents =
    check::EventTypes<history::GroupJoining, history::GroupAssigned, history::GroupRevoked,
                      history::PositionReset, history::WorkBegan, history::RecordProcessed,
                      history::CommitSent, history::CommitAnswered, history::CommittedFound,
                      history::NodeCrashed, history::NodeStopped, history::FaultInjected,
                      history::FaultHealed>;

}  // namespace

bool GroupStage::fits(const scenarios::Scenario& scenario) {
  int producers = 0;
  std::set<std::string> groups;
  for (const scenarios::Client& client : scenario.clients) {
    if (client.type == scenarios::ClientType::kProducer && client.keys.count <= kKeysMax)
      ++producers;
    else if (client.type == scenarios::ClientType::kConsumer && client.record_time.ns > 0 &&
             client_text(client, "application.commit") != "auto")
      groups.insert(client_text(client, "group.id"));
    else
      return false;
  }
  return scenario.topics.size() == 1 && producers == 1 && groups.size() == 1;
}

GroupStage::GroupStage(const scenarios::Scenario& scenario) {
  const std::map<std::string, NodeId> nodes = scenarios::number_nodes(scenario);
  for (const scenarios::Client& client : scenario.clients)
    if (client.type == scenarios::ClientType::kConsumer)
      members_[nodes.at(client.id).value].name = client.id;
  for (int32_t number = 0; number < scenario.topics.front().partitions; ++number)
    partitions_[number] = {};
  for (int key = 0; key < kKeysMax; ++key)
    letters_[hash64(as_bytes("key-" + std::to_string(key)))] = static_cast<char>('A' + key);
}

GroupStage::Record& GroupStage::Partition::at(Offset offset) {
  const auto index = static_cast<size_t>(offset);
  if (index >= records.size()) records.resize(index + 1);
  return records[index];
}

void GroupStage::Partition::hand_over(const Handover& handover) {
  handovers.push_back(handover);
  position = -1;
}

void GroupStage::on_event(const sim::EventView& event) {
  node_ = event.header.node;
  time_ns_ = event.header.time_ns;
  if (const auto member = members_.find(node_); member != members_.end())
    check::deliver<MemberEvents>(event, [&](const auto& payload) { on(member->second, payload); });
  else
    check::deliver<ProducerEvents>(event, [&](const auto& payload) { on(payload); });
}

void GroupStage::on(const history::RecordKeyed& event) {
  if (letters_.contains(event.key)) unsent_[event.digest] = letters_.at(event.key);
}

void GroupStage::on(const history::SendInvoked& event) {
  const auto key = unsent_.extract(event.digest);
  sends_[event.send_id] = {event.partition, key.empty() ? '?' : key.mapped()};
}

void GroupStage::on(const history::SendAcked& event) {
  const auto send = sends_.extract(event.send_id);
  if (send.empty() || event.offset < 0) return;
  partitions_[send.mapped().partition].at(event.offset).key = send.mapped().key;
}

void GroupStage::on(Member& member, const history::GroupJoining&) { member.state = "joining"; }

void GroupStage::on(Member& member, const history::GroupAssigned& event) {
  member.state = "member";
  for (const history::GroupPartition& each : event.partitions) {
    Partition& partition = partitions_[each.partition];
    if (partition.owner() != node_) partition.hand_over({time_ns_, node_});
  }
}

void GroupStage::on(Member&, const history::GroupRevoked& event) {
  for (const history::GroupPartition& each : event.partitions) release(each.partition);
}

void GroupStage::on(Member& member, const history::PositionReset& event) {
  member.progress[event.partition] = {event.offset, event.offset};
  Partition& partition = partitions_[event.partition];
  if (partition.owner() == node_) partition.position = event.offset;
}

void GroupStage::on(Member& member, const history::WorkBegan& event) {
  for (const history::GroupOffset& end : event.ends) {
    Partition& partition = partitions_[end.partition];
    Offset& position = member.progress[end.partition].position;
    for (; position < end.offset; ++position) ++partition.at(position).reads;
    if (partition.owner() == node_) partition.position = position;
  }
}

void GroupStage::on(Member& member, const history::RecordProcessed& event) {
  ++partitions_[event.partition].at(event.offset).processed;
  member.progress[event.partition].unfinished = event.offset + 1;
}

void GroupStage::on(Member& member, const history::CommitSent& event) {
  member.commit = event.offsets;
}

void GroupStage::on(Member& member, const history::CommitAnswered& event) {
  if (!event.error.empty()) return;
  for (const history::GroupOffset& each : member.commit)
    partitions_[each.partition].committed = each.offset;
}

// This reveals a commit whose sender died before the answer arrived.
void GroupStage::on(Member&, const history::CommittedFound& event) {
  for (const history::GroupOffset& each : event.offsets)
    partitions_[each.partition].committed = each.offset;
}

void GroupStage::on(Member& member, const history::NodeCrashed&) { end_process(member, "killed"); }
void GroupStage::on(Member& member, const history::NodeStopped&) { end_process(member, "stopped"); }

void GroupStage::on(Member& member, const history::FaultInjected& event) {
  if (event.what == "clock_drift") ++member.drifts;
}

void GroupStage::on(Member& member, const history::FaultHealed& event) {
  if (event.what == "clock_drift") --member.drifts;
}

void GroupStage::release(int32_t number) {
  Partition& partition = partitions_[number];
  if (partition.owner() == node_) partition.hand_over({time_ns_, kNoOwner});
}

void GroupStage::end_process(Member& member, const char* state) {
  if (member.state != "absent") member.state = state;
  member.progress.clear();
  for (const auto& [number, partition] : partitions_) release(number);
}

std::string GroupStage::fates_of(int32_t number) const {
  const Partition& partition = partitions_.at(number);
  std::string fates;
  for (const Record& record : partition.records) {
    const bool is_passed = std::ssize(fates) < partition.committed;
    fates += record.processed > 0 ? 'p' : is_passed ? 's' : 'w';
  }
  for (const auto& [node, member] : members_) {
    const auto held = member.progress.find(number);
    if (held == member.progress.end()) continue;
    for (Offset offset = held->second.unfinished; offset < held->second.position; ++offset)
      fates[static_cast<size_t>(offset)] = 'h';
  }
  return fates;
}

std::string GroupStage::name_of(int32_t node) const {
  return node == kNoOwner ? "" : members_.at(node).name;
}

std::string GroupStage::show(int64_t begin_ns) const {
  nlohmann::ordered_json shown;
  for (const auto& [number, partition] : partitions_) {
    std::string keys;
    std::vector<size_t> read_twice;
    for (const Record& record : partition.records) {
      if (record.reads > 1) read_twice.push_back(keys.size());
      keys += record.key;
    }
    const auto processed_twice = std::ranges::count_if(
        partition.records, [](const Record& record) { return record.processed > 1; });
    auto handovers = nlohmann::ordered_json::array();
    for (const Handover& each : partition.handovers)
      handovers.push_back({{"at", each.time_ns - begin_ns}, {"owner", name_of(each.owner)}});
    shown["partitions"].push_back({{"owner", name_of(partition.owner())},
                                   {"position", partition.position},
                                   {"committed", partition.committed},
                                   {"keys", keys},
                                   {"fates", fates_of(number)},
                                   {"readTwice", read_twice},
                                   {"processedTwice", processed_twice},
                                   {"handovers", std::move(handovers)}});
  }
  for (const auto& [node, member] : members_)
    shown["members"].push_back(
        {{"name", member.name}, {"state", member.state}, {"slow", member.drifts > 0}});
  return shown.dump(-1, ' ', true, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace faultline::playground
