// SPDX-License-Identifier: Apache-2.0
#include "analysis/web/playground/stage.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/explain/report/run_page.h"
#include "broker/history/machines.h"
#include "broker/history/replicas.h"
#include "model/judge/stalls/cluster_causes.h"
#include "model/judge/state/event_bus.h"
#include "scenarios/harness/plan/derive_plan.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::playground {
namespace {

using Json = nlohmann::ordered_json;
using scenarios::ClientType;

bool is_own_topic(std::string_view topic) { return topic.starts_with("__"); }

Json journal_json(const std::vector<report::JournalLine>& lines, int64_t begin_ns) {
  Json journal = Json::array();
  for (const report::JournalLine& line : lines)
    journal.push_back({{"time", line.time_ns - begin_ns},
                       {"injected", line.injected},
                       {"storage", line.storage},
                       {"clients", line.clients}});
  return journal;
}

Json moves_json(const auto& moves) {
  Json all = Json::array();
  for (const auto& [way, move] : moves)
    all.push_back({{"from", std::get<0>(way)},
                   {"to", std::get<1>(way)},
                   {"what", std::get<2>(way)},
                   {"count", move.count},
                   {"error", move.error}});
  return all;
}

Json offsets_json(const std::map<std::string, GroupStage>& groups) {
  Json all = Json::array();
  for (const auto& [name, group] : groups)
    for (const GroupStage::Offsets& each : group.offsets())
      all.push_back({{"group", name},
                     {"topic", each.partition.first},
                     {"partition", each.partition.second},
                     {"position", each.position},
                     {"committed", each.committed}});
  return all;
}

// A controller that is frozen or cut off may believe that it leads, but it cannot decide anything.
bool is_active_controller(const check::CheckSuite& run, int32_t node) {
  return run.cluster().controller().node == node && run.causes().reaches_majority(node) &&
         run.cluster().at(std::string(check::kMetadataTopic), 0).is_claimed_by(node);
}

}  // namespace

Stage::Stage(const scenarios::Scenario& scenario)
    : logs_(report::write_back_after_ns(scenario)),
      captions_(scenario),
      fits_group_tour_(GroupStage::fits(scenario)) {
  const std::map<std::string, NodeId> nodes = scenarios::number_nodes(scenario);
  for (const scenarios::Broker& node : scenario.cluster.nodes())
    brokers_[nodes.at(node.id).value].name = node.id;
  for (const scenarios::Broker& node : scenario.cluster.controllers)
    brokers_[nodes.at(node.id).value].only_controls = true;
  for (const scenarios::Client& client : scenario.clients) {
    const bool reads =
        client.type == ClientType::kConsumer || client.type == ClientType::kShareConsumer;
    // The others always wait for acks, and have no such setting.
    const bool may_skip_acks =
        client.type == ClientType::kProducer || client.type == ClientType::kScript;
    Client& shown = clients_[nodes.at(client.id).value];
    shown.name = client.id;
    shown.writes = !reads;
    if (reads) shown.patience_ns = client_integer(client, "request.timeout.ms") * 1'000'000;
    if (may_skip_acks) shown.wants_acks = client_text(client, "acks") != "0";
    if (client.type == ClientType::kConsumer) shown.group = client_text(client, "group.id");
    if (!shown.group.empty()) groups_.try_emplace(shown.group, scenario, shown.group);
  }
}

void Stage::on_event(const sim::EventView& event) {
  node_ = event.header.node;
  time_ns_ = event.header.time_ns;
  logs_.on_event(event);
  journal_.on_event(event);
  captions_.on_event(event);
  records_.on_event(event);
  keys_.on_event(event);
  for (auto& [name, group] : groups_) group.on_event(event);
  if (!brokers_.contains(node_) && !clients_.contains(node_)) return;  // a helper of the run
  check::deliver<check::RecordedEvents::With<server::RequestReceived, server::RequestRefused>>(
      event, [this](const auto& payload)
        requires requires { on(payload); }
      { on(payload); });
}

// Until the broker has opened its logs, they are known only from the disk.
void Stage::on(const history::NodeStarted&) {
  const auto broker = brokers_.find(node_);
  if (broker == brokers_.end()) return;
  const bool had_no_power = std::exchange(broker->second.state, "up") == "dark";
  for (scenarios::ReplicaView& replica : broker->second.replicas) {
    replica.is_leader = false;
    if (!had_no_power) continue;
    replica.end = std::min(replica.end, logs_.platter_end(node_, replica.topic, replica.partition));
    replica.high_watermark = std::min(replica.high_watermark, replica.end);
  }
}

void Stage::on(const history::NodeCrashed& event) {
  if (const auto broker = brokers_.find(node_); broker != brokers_.end())
    broker->second.state = event.how == history::CrashKind::kPowerLoss ? "dark" : "killed";
}

void Stage::on(const history::NodeStopped&) {
  if (const auto broker = brokers_.find(node_); broker != brokers_.end())
    broker->second.state = "stopped";
}

void Stage::on(const history::FaultInjected& event) {
  const auto broker = brokers_.find(node_);
  if (broker == brokers_.end()) return;
  if (event.what == history::FaultKind::kPartition) ++broker->second.cuts;
  if (event.what == history::FaultKind::kPause && broker->second.state == "up")
    broker->second.state = "paused";
}

void Stage::on(const history::FaultHealed& event) {
  const auto broker = brokers_.find(node_);
  if (broker == brokers_.end()) return;
  if (event.what == history::FaultKind::kPartition) --broker->second.cuts;
  if (event.what == history::FaultKind::kPause && broker->second.state == "paused")
    broker->second.state = "up";
}

// A consumer that had read beyond the new leader's end continues from there.
void Stage::on(const history::LeaderBegan& event) {
  const Partition partition{event.topic, event.partition};
  for (auto& [node, client] : clients_) {
    const auto next = client.next.find(partition);
    if (next == client.next.end() || next->second <= event.end_offset) continue;
    client.read_in_vain += static_cast<uint64_t>(next->second - event.end_offset);
    const Range none{event.end_offset, event.end_offset};
    Range& range = read_in_vain_.try_emplace(partition, none).first->second;
    range = {std::min(range.from, event.end_offset), std::max(range.to, next->second)};
    next->second = event.end_offset;
  }
}

Stage::Range Stage::lost_range(const Partition& partition) const {
  Range all;
  const auto add = [&](const Range& range) {
    if (range.to <= range.from) return;
    all = all.to == 0 ? range : Range{std::min(all.from, range.from), std::max(all.to, range.to)};
  };
  if (const auto range = read_in_vain_.find(partition); range != read_in_vain_.end())
    add(range->second);
  for (const report::AckedRecords::Loss& loss : records_.losses())
    if (loss.partition == partition) add({loss.from, loss.to});
  return all;
}

void Stage::on(const history::VoteGiven& event) {
  brokers_[node_].vote = event.candidate;
  brokers_[node_].voted_ns = time_ns_;
}

void Stage::on(const server::RequestReceived& event) {
  if (event.api == "Heartbeat" || event.api == "ConsumerGroupHeartbeat")
    for (auto& [node, client] : clients_)
      if (client.name == event.client_id) client.heard_ns = time_ns_;
  if (event.api == "Produce") brokers_[node_].writer = event.client_id;
}

void Stage::on(const server::RequestRefused& event) {
  if (event.api != "Produce") return;
  const Machine& broker = brokers_[node_];
  move(broker.name, broker.writer, "refusal", 1, event.error);
  for (auto& [node, client] : clients_)
    if (client.name == broker.writer) client.error = event.error;
}

// On the leader, records come from a client; elsewhere, from the leader.
void Stage::on(const history::LogAppended& event) {
  if (is_own_topic(event.topic)) return;
  const Machine& broker = brokers_[node_];
  const auto count = static_cast<uint64_t>(event.batch.last_offset - event.batch.base_offset + 1);
  const Partition partition{event.topic, event.partition};
  const check::PartitionState& state = records_.cluster().at(event);
  if (state.epochs.empty() || state.is_claimed_by(node_)) {
    move(broker.writer, broker.name, "write", count);
  } else {
    move(leader_of(partition), broker.name, "copy", count);
  }
}

void Stage::on(const history::SendInvoked& event) {
  Client& client = clients_[node_];
  ++client.sent;
  const bool nothing_waits =
      std::ranges::none_of(sends_, [&](const auto& send) { return send.first.first == node_; });
  if (nothing_waits) client.answered_ns = time_ns_;
  sends_[{node_, event.send_id}] = {event.topic, event.partition};
}

void Stage::on(const history::SendAcked& event) {
  const Partition partition = answered(event.send_id, {});
  ++clients_[node_].acked;
  if (clients_[node_].wants_acks) move(leader_of(partition), clients_[node_].name, "ack", 1);
}

void Stage::on(const history::SendFailed& event) {
  answered(event.send_id, event.error);
  ++clients_[node_].refused[event.error];
}

void Stage::on(const history::SendUnknown& event) { answered(event.send_id, event.error); }

Stage::Partition Stage::answered(int64_t send_id, const std::string& error) {
  clients_[node_].answered_ns = time_ns_;
  clients_[node_].error = error;
  const auto send = sends_.extract({node_, send_id});
  return send.empty() ? Partition() : send.mapped();
}

void Stage::on(const history::FetchSent&) {
  Client& client = clients_[node_];
  if (!std::exchange(client.is_asking, true)) client.answered_ns = time_ns_;
}

void Stage::on(const history::Polled& event) {
  clients_[node_].is_asking = false;
  clients_[node_].answered_ns = time_ns_;
  if (event.records.empty()) return;
  clients_[node_].read += event.records.size();
  clients_[node_].next[{event.topic, event.partition}] = event.records.back().offset + 1;
  move(leader_of({event.topic, event.partition}), clients_[node_].name, "read",
       event.records.size());
}

void Stage::on(const history::PositionReset& event) {
  clients_[node_].next[{event.topic, event.partition}] = event.offset;
}

void Stage::move(const std::string& from, const std::string& to, std::string what, uint64_t count,
                 const std::string& error) {
  if (from.empty() || to.empty()) return;
  Move& move = moves_[{from, to, std::move(what)}];
  move.count += count;
  move.error = error;
}

std::string Stage::leader_of(const Partition& partition) const {
  const int32_t leader = records_.cluster().at(partition.first, partition.second).leader().node;
  const auto broker = leader < 0 ? brokers_.begin() : brokers_.find(leader);
  return broker == brokers_.end() ? std::string() : broker->second.name;
}

auto Stage::logs_json(int32_t node, const Leaders& leaders) const {
  // The page draws the ends of a broker's first logs: see src/broker_card.ts and src/log_strip.ts.
  constexpr size_t kLogsDrawn = 4;
  constexpr Offset kRecordsDrawn = 96;
  Json logs = Json::array();
  for (const scenarios::ReplicaView& replica : brokers_.at(node).replicas) {
    const Partition partition{replica.topic, replica.partition};
    const auto leader = leaders.find(partition);
    const bool leads = leader != leaders.end() && leader->second == &replica;
    const Range lost = lost_range(partition);
    Json keys = Json::array();
    std::string kinds;
    for (Offset offset = std::max<Offset>(0, replica.end - kRecordsDrawn);
         offset < replica.end && logs.size() < kLogsDrawn; ++offset) {
      keys.push_back(keys_.at(partition, offset, node));
      kinds += static_cast<char>(keys_.kind_at(partition, offset, node));
    }
    logs.push_back({{"topic", replica.topic},
                    {"partition", replica.partition},
                    {"leads", leads},
                    {"claims", replica.is_leader},
                    {"epoch", replica.epoch},
                    {"inSync", leads || is_in_sync(node, replica)},
                    {"start", replica.start},
                    {"end", replica.end},
                    {"flushed", replica.flushed},
                    {"platter", logs_.platter_end(node, replica.topic, replica.partition)},
                    {"watermark", replica.high_watermark},
                    {"lost", {lost.from, lost.to}},
                    {"keys", std::move(keys)},
                    {"kinds", std::move(kinds)}});
  }
  return logs;
}

auto Stage::broker_json(int32_t node, const scenarios::Session& session,
                        const Leaders& leaders) const {
  constexpr int64_t kNewsNs = 4 * check::kSecondNs;  // how long a vote is shown
  const Machine& broker = brokers_.at(node);
  const int64_t begin_ns = (session.begin() - Instant{}).ns;
  const int64_t now_ns = begin_ns + session.now().ns;
  const int64_t heard_ns = captions_.heard_ns(node);
  const bool has_voted =
      broker.voted_ns > std::max(begin_ns, now_ns - kNewsNs) && brokers_.contains(broker.vote);
  return Json{{"name", broker.name},
              {"state", broker.state},
              {"controls", broker.only_controls},
              {"active", is_active_controller(session.checks(), node)},
              {"cut", broker.cuts > 0},
              {"heard", heard_ns < 0 ? -1 : now_ns - heard_ns},
              {"vote", has_voted ? brokers_.at(broker.vote).name : ""},
              {"logs", logs_json(node, leaders)}};
}

auto Stage::client_json(int32_t node, int64_t now_ns) const {
  const Client& client = clients_.at(node);
  const bool waits = client.is_asking || std::ranges::any_of(sends_, [&](const auto& send) {
                       return send.first.first == node;
                     });
  Json shown = {{"name", client.name},
                {"writes", client.writes},
                {"wantsAcks", client.wants_acks},
                {"sent", client.sent},
                {"acked", client.acked},
                {"refused", client.refused},
                {"lost", records_.lost(node)},
                {"read", client.read},
                {"readInVain", client.read_in_vain},
                {"positions", Json::array()},
                {"error", client.error},
                {"waits", waits ? now_ns - client.answered_ns : 0},
                {"patience", client.patience_ns}};
  const auto add_position = [&](const Partition& partition, Offset next) {
    shown["positions"].push_back(
        {{"topic", partition.first}, {"partition", partition.second}, {"next", next}});
  };
  if (client.group.empty()) {
    for (const auto& [partition, next] : client.next) add_position(partition, next);
    return shown;
  }
  // A member may fetch records that it never gives to its application, and may lose partitions.
  const GroupStage& group = groups_.at(client.group);
  const GroupStage::Member& member = *group.member(node);
  size_t owned = 0;
  for (const GroupStage::Offsets& each : group.offsets()) {
    if (each.owner != node) continue;
    ++owned;
    if (each.position >= 0) add_position(each.partition, each.position);
  }
  const bool is_busy = now_ns < member.busy_until_ns;
  shown["read"] = member.read;
  if (owned == 0 || is_busy) shown["waits"] = 0;
  shown["member"] = {{"group", client.group},
                     {"state", member.state},
                     {"hasLeft", member.has_left},
                     {"partitions", owned},
                     {"readAgain", member.read_again},
                     {"heard", client.heard_ns < 0 ? -1 : now_ns - client.heard_ns},
                     {"busy", is_busy ? now_ns - member.polled_ns : -1}};
  return shown;
}

std::optional<std::string> Stage::show_group(int64_t begin_ns) const {
  if (!fits_group_tour_ || groups_.empty()) return std::nullopt;
  return groups_.begin()->second.show(keys_, begin_ns);
}

std::string Stage::show(const scenarios::Session& session) {
  const int64_t begin_ns = (session.begin() - Instant{}).ns;
  Json shown = {
      {"now", session.now().ns}, {"begin", begin_ns}, {"stopped", session.stopped_because()}};
  for (auto& [node, broker] : brokers_) {
    std::vector<scenarios::ReplicaView> replicas = session.replicas(NodeId{node});
    std::erase_if(replicas, [](const auto& replica) { return is_own_topic(replica.topic); });
    if (!replicas.empty()) broker.replicas = std::move(replicas);
    for (const scenarios::ReplicaView& each : broker.replicas)
      if (keys_.is_stale({each.topic, each.partition}, node))
        keys_.look_into({each.topic, each.partition}, node,
                        session.segments(NodeId{node}, {each.topic, each.partition}));
  }
  logs_.settle(begin_ns + session.now().ns);
  const Leaders leaders = leaders_now();
  shown["brokers"] = Json::array();
  for (const auto& [node, broker] : brokers_)
    shown["brokers"].push_back(broker_json(node, session, leaders));
  shown["clients"] = Json::array();
  for (const auto& [node, client] : clients_)
    shown["clients"].push_back(client_json(node, begin_ns + session.now().ns));
  shown["offsets"] = offsets_json(groups_);
  shown["moves"] = moves_json(std::exchange(moves_, {}));
  shown["waits"] = Json::array();
  for (const Caption& wait : captions_.at(session.checks(), begin_ns + session.now().ns))
    shown["waits"].push_back({{"text", wait.text}, {"left", wait.left_ns}});
  shown["journal"] = journal_json(journal_.lines(), begin_ns);
  return shown.dump(-1, ' ', true, Json::error_handler_t::replace);
}

// Returns whether the replica is in sync according to the controllers, even without a leader.
bool Stage::is_in_sync(int32_t node, const scenarios::ReplicaView& replica) const {
  return std::ranges::count(records_.cluster().at(replica).decided.in_sync, node) > 0;
}

// If two brokers believe that they lead, the one with the later epoch does. Kafka's broker ids are
// the node numbers here.
Stage::Leaders Stage::leaders_now() const {
  Leaders leaders;
  for (const auto& [node, broker] : brokers_) {
    if (broker.state != "up" && broker.state != "paused") continue;
    for (const scenarios::ReplicaView& replica : broker.replicas) {
      if (!replica.is_leader) continue;
      const scenarios::ReplicaView*& leader = leaders[{replica.topic, replica.partition}];
      if (leader == nullptr || leader->epoch < replica.epoch) leader = &replica;
    }
  }
  return leaders;
}

}  // namespace faultline::playground
