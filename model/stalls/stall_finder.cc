// SPDX-License-Identifier: Apache-2.0
#include "model/stalls/stall_finder.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

namespace faultline::check {

namespace {

constexpr int64_t kLookEveryNs = kSecondNs / 2;

// Keeps the most frequent wording of each kind of cause, and only the kinds that matter.
std::vector<Cause> main_causes(const std::vector<Cause>& all) {
  std::map<Cause::Kind, Cause> longest;
  std::map<Cause::Kind, int64_t> sums;
  for (const Cause& each : all) {
    sums[each.kind] += each.length_ns;
    if (each.length_ns >= longest[each.kind].length_ns) longest[each.kind] = each;
  }
  std::vector<Cause> causes;
  for (auto& [kind, cause] : longest) {
    cause.length_ns = sums[kind];
    causes.push_back(std::move(cause));
  }
  std::ranges::sort(causes, std::greater(),
                    [](const Cause& each) { return std::pair(each.length_ns, each.kind); });
  while (causes.size() > 1 && causes.back().length_ns < kStallMinNs) causes.pop_back();
  if (causes.empty()) causes.emplace_back();
  return causes;
}

}  // namespace

StallFinder::StallFinder(const EventBus& bus, const Setup& setup, ClientCauses& causes)
    : bus_(bus), setup_(setup), causes_(causes) {
  for (const auto& [node, client] : setup.clients) {
    Party* const own = &(parties_[client.name] = {client.name, {node}});
    by_node_[node] = {own, own};
    for (const std::string& topic : client.topics) readers_[topic].insert(node);
    for (const TopicPartition& id : client.partitions) readers_["=" + id.to_string()].insert(node);
    if (client.group.empty() || !client.partitions.empty()) continue;
    Party& group = parties_["group " + client.group];
    group.name = "group " + client.group;
    group.clients.push_back(node);
    by_node_[node][1] = &group;
  }
}

// --- waits ---

StallFinder::Party* StallFinder::party_of(int32_t node, Activity activity) {
  const auto found = by_node_.find(node);
  return found == by_node_.end() ? nullptr : found->second[activity == Activity::kWrites ? 0 : 1];
}

StallFinder::Line& StallFinder::line_of(Party& party, Activity activity,
                                        const PartitionState* partition) {
  std::vector<Line*>& known = partition == nullptr ? party.other_lines : logs_[*partition].lines;
  for (Line* const each : known)
    if (each->party == &party && each->activity == activity) return *each;
  lines_.push_back(
      {&party, partition, activity, partition == nullptr || activity == Activity::kReads});
  lines_.back().number = lines_.size() - 1;
  party.lines.push_back(&lines_.back());
  return *known.emplace_back(&lines_.back());
}

// Returns null if the event is not of a client of the scenario.
StallFinder::Line* StallFinder::line_of(const Moment& moment, Activity activity,
                                        const PartitionState* partition) {
  Party* const party = party_of(moment.header.node, activity);
  return party == nullptr ? nullptr : &line_of(*party, activity, partition);
}

void StallFinder::begin(Line* line, int64_t after_ns) {
  if (line == nullptr || line->since_ns >= 0) return;
  line->since_ns = line->sign_ns = now_ns_ + after_ns;
  if (!std::exchange(line->is_listed, true)) waiting_.push_back(line->number);
}

void StallFinder::end(Line* line, bool is_served) {
  if (line == nullptr || line->since_ns < 0) return;
  note_silence(*line, is_served);
  const size_t before = stalls_.size();
  keep(*line, is_served, stalls_);
  if (stalls_.size() > before && line->backlog.age_ns > 0)
    line->backlog.stalled_ns = std::max(line->backlog.stalled_ns, stalls_.back().length_ns);
  line->since_ns = -1;
  if (!line->stall.causes.empty() || line->stall.refused_ns != INT64_MAX) line->stall = {};
}

void StallFinder::keep(const Line& line, bool is_served, std::vector<Stall>& stalls) const {
  const bool is_write = line.activity == Activity::kWrites;
  const bool is_certain = is_served || (!line.needs_proof && (!is_write || !line.sent_ns.empty()));
  const int64_t to_ns = is_certain ? now_ns_ : line.sign_ns;
  const std::array least_ns{setup_.write_stall_ns, setup_.read_stall_ns, kStallMinNs};
  if (to_ns - line.since_ns < least_ns[static_cast<size_t>(line.activity)]) return;
  if (line.needs_proof && line.stall.causes.empty()) return;
  stalls.push_back(stall_of(line, line.stall, line.since_ns, to_ns));
  stalls.back().is_endless = !is_served && now_ns_ - to_ns < kStallMinNs;
}

Stall StallFinder::stall_of(const Line& line, Stall stall, int64_t from_ns, int64_t to_ns) const {
  stall.activity = line.activity;
  stall.from_ns = from_ns;
  stall.length_ns = to_ns - from_ns;
  stall.clients = {line.party->name};
  for (const int32_t node : line.party->clients) stall.members.insert(setup_.clients.at(node).name);
  if (line.partition != nullptr) stall.partitions = {line.partition->name};
  stall.outlasts_faults = from_ns < healed_ns_ && healed_ns_ <= to_ns;
  stall.causes = main_causes(stall.causes);
  return stall;
}

void StallFinder::note_progress(Activity activity) {
  const auto index = static_cast<size_t>(activity);
  if (now_ns_ - progress_ns_[index] >= kStallMinNs / 2)
    gaps_[index].emplace_back(progress_ns_[index], now_ns_);
  progress_ns_[index] = now_ns_;
}

std::vector<Stall> StallFinder::stalls() const {
  std::vector<Stall> stalls = stalls_;
  for (const Line& line : lines_) {
    if (line.since_ns >= 0) keep(line, /*is_served=*/false, stalls);
    keep_backlog(line, stalls);
  }
  stalls = merge_stalls(std::move(stalls));
  for (Stall& stall : stalls) {
    const auto cover = [&](int64_t from_ns, int64_t to_ns) {
      stall.total_ns = std::max(stall.total_ns,
                                std::min(to_ns, stall.to_ns()) - std::max(from_ns, stall.from_ns));
    };
    const auto index = static_cast<size_t>(stall.activity);
    for (const auto& [from_ns, to_ns] : gaps_[index]) cover(from_ns, to_ns);
    cover(progress_ns_[index], now_ns_);
  }
  return stalls;
}

std::string StallFinder::wait_since(int64_t time_ns) const {
  for (const size_t number : waiting_) {
    const Line& line = lines_[number];
    if (line.since_ns < 0 || line.since_ns >= time_ns || line.party->has_failed) continue;
    if (line.partition != nullptr && deleted_.contains(line.partition->name.topic)) continue;
    // A reader without a start position sends no fetch, so no broker can serve it.
    const auto lacks_start = [](const Cause& each) { return each.setting == "auto.offset.reset"; };
    if (line.position == 0 && std::ranges::any_of(line.stall.causes, lacks_start)) continue;
    const bool is_certain =
        !line.needs_proof && (line.activity != Activity::kWrites || !line.sent_ns.empty());
    if (!is_certain && line.sign_ns + kSecondNs < now_ns_) continue;
    std::string text = line.party->name + " waits for " + std::string(to_string(line.activity));
    if (line.partition != nullptr) text += " in " + line.partition->name.to_string();
    return text;
  }
  return {};
}

// --- causes ---

void StallFinder::on(const Moment& moment, const TimePassed&) {
  now_ns_ = moment.header.time_ns;
  if (now_ns_ < looked_ns_ + kLookEveryNs) return;
  const int64_t before_ns = std::exchange(looked_ns_, now_ns_);
  int64_t lag = 0;
  std::vector<std::pair<Line*, Cause>> waits;
  // Batches share requests and the buffer, and a processor reads on only when it has written.
  std::map<int32_t, Cause> blocked;  // by client
  std::erase_if(waiting_, [&](size_t number) {
    lines_[number].is_listed = lines_[number].since_ns >= 0;
    return !lines_[number].is_listed;
  });
  std::ranges::sort(waiting_);
  for (const size_t number : waiting_) {
    Line& line = lines_[number];
    if (line.activity == Activity::kReads) lag += logs_[*line.partition].end - line.position;
    note_age(line);
    if (now_ns_ - line.since_ns < kLookEveryNs) continue;
    const Cause& cause = waits.emplace_back(&line, cause_of(line)).second;
    if (cause && line.activity == Activity::kWrites)
      blocked.try_emplace(line.party->clients.front(), cause);
  }
  for (auto& [line, cause] : waits) {
    for (const int32_t client : line->party->clients)
      if (!cause && blocked.contains(client)) cause = blocked[client];
    publish(moment, *line, cause, now_ns_ - before_ns);
    blame(*line, std::move(cause),
          now_ns_ - (line->stall.causes.empty() ? line->since_ns : before_ns));
  }
  Timeline::Step& step = timeline_.at(now_ns_);
  step.lag = std::max(step.lag, lag);
}

Cause StallFinder::cause_of(const Line& line) {
  if (line.partition != nullptr && deleted_.contains(line.partition->name.topic) &&
      line.partition->decided.topic.empty())
    return {Cause::kDenied, line.partition->name.topic + " had been deleted"};
  ClientCauses::Waiting waiting{line.party->clients, line.partition,
                                line.since_ns,       line.needs_copies,
                                line.position,       line.activity == Activity::kWrites};
  if (line.activity == Activity::kWrites) return causes_.of_writes(waiting);
  if (line.activity == Activity::kCommits) return causes_.of_commits(waiting);
  waiting.needs_copies = line.position >= logs_[*line.partition].watermark;
  return causes_.of_reads(waiting);
}

void StallFinder::publish(const Moment& moment, const Line& line, const Cause& cause,
                          int64_t length_ns) const {
  const bool is_busy = cause.kind == Cause::kSlowReader || cause.setting == "max.poll.records";
  constexpr Cause::Kind kOfClients[] = {Cause::kClientWaits, Cause::kPollInterval,
                                        Cause::kDeadMember, Cause::kRebalance, Cause::kDenied};
  // A cause without a setting has no longest duration, so it could hide a bug.
  const bool is_bounded =
      cause.kind == Cause::kReplacedLeader ||
      (!cause.setting.empty() && std::ranges::count(kOfClients, cause.kind) > 0);
  const std::vector<int32_t>& clients = line.party->clients;
  constexpr Cause::Kind kOfCluster[] = {Cause::kUnreachable, Cause::kNoQuorum,
                                        Cause::kNoLeader,    Cause::kTooFewInSync,
                                        Cause::kFailover,    Cause::kNoCoordinator};
  if (tail_ns_ >= 0 && std::ranges::count(kOfCluster, cause.kind) > 0)
    bus_.publish(moment, Recovering{clients, cause.text,
                                    now_ns_ <= std::max(tail_ns_, causes_.unnoticed_until()) +
                                                   bounds().recovery.ns()});
  if (line.partition == nullptr || (!is_busy && !is_bounded)) return;
  bus_.publish(moment, HeldBack{clients, setup_.clients.at(clients.front()).group, *line.partition,
                                line.activity == Activity::kWrites, is_busy ? length_ns : 0});
}

void StallFinder::blame(Line& line, Cause cause, int64_t length_ns) {
  std::vector<Cause>& causes = line.stall.causes;
  // A producer whose records have all failed may have no more to send.
  const bool is_idle =
      line.activity == Activity::kWrites && line.partition != nullptr && line.sent_ns.empty();
  if (cause) {
    line.sign_ns = now_ns_;
  } else if (line.needs_proof || is_idle) {
    if (!causes.empty() && now_ns_ - line.sign_ns <= kStallMinNs) return;
    const int64_t waited_ns = line.unproved_ns + now_ns_ - line.since_ns;
    end(&line, /*is_served=*/false);
    if (!is_idle) begin(&line);
    if (line.activity == Activity::kReads) line.unproved_ns = waited_ns;
    return;
  }
  add_cause(std::move(cause), length_ns, causes);
}

void StallFinder::add_cause(Cause cause, int64_t length_ns, std::vector<Cause>& causes) {
  auto known = std::ranges::find(causes, cause.text, &Cause::text);
  if (known == causes.end()) known = causes.insert(known, std::move(cause));
  known->length_ns += length_ns;
}

// --- clients ---

void StallFinder::want(Party& party, int32_t node) const {
  if (party.wanting.empty()) party.wanted_ns = now_ns_;
  party.wanting.insert(node);
}

void StallFinder::on(const Moment& moment, const history::ClientStarted&) {
  Party* const party = party_of(moment.header.node, Activity::kReads);
  if (party == nullptr) return;
  want(*party, moment.header.node);
  party->has_failed = false;
  if (!setup_.clients.at(moment.header.node).writes.empty())
    return begin(line_of(moment, Activity::kWrites));
  for (Line* const line : party->lines)
    if (line->activity == Activity::kReads) advance(*line, 0);
}

void StallFinder::on(const Moment& moment, const history::ClientStopped& event) {
  Party* const party = party_of(moment.header.node, Activity::kReads);
  if (party == nullptr) return;
  on(moment, history::NodeCrashed{});
  const ClientSetup& client = setup_.clients.at(moment.header.node);
  if (has_failed(event) && !client.is_program && client.writes.empty()) {  // its records still wait
    on(moment, history::ClientStarted{});
    party->has_failed = party->wanting.size() == 1;
    if (party->has_failed) return;
  }
  party->wanting.erase(moment.header.node);
  if (!party->wanting.empty()) return;
  for (Line* const line : party->lines) end(line, /*is_served=*/false);
}

void StallFinder::on(const Moment& moment, const history::NodeCrashed&) {
  const Party* const party = party_of(moment.header.node, Activity::kWrites);
  if (party == nullptr) return;
  for (Line* const line : party->lines) {
    if (line->activity != Activity::kWrites) continue;
    note_age(*line);
    end(line, /*is_served=*/false);
    line->sent_ns.clear();
  }
}

// --- writes ---

void StallFinder::on(const Moment& moment, const RecordSent& event) {
  Line* const line = line_of(moment, Activity::kWrites, &cluster().at(event.send.request));
  if (line == nullptr) return;
  end(&line_of(*line->party, Activity::kWrites, nullptr));
  begin(line);
  line->sent_ns.insert(line->sent_ns.end(), now_ns_);
  line->needs_copies = event.send.request.acks == -1;
}

void StallFinder::on(const Moment& moment, const SendResolved& event) {
  const Send& send = event.send;
  Line* const line = line_of(moment, Activity::kWrites, &cluster().at(send.request));
  if (line == nullptr) return;
  note_age(*line);
  if (const auto sent = line->sent_ns.find(send.invoked.header.time_ns);
      sent != line->sent_ns.end())
    line->sent_ns.erase(sent);
  if (send.outcome != SendOutcome::kAcked)
    return refuse(
        moment, *line, send.error,
        send.outcome == SendOutcome::kFailed ? line->stall.refused : line->stall.in_doubt);
  end(line);
  if (!line->sent_ns.empty()) begin(line);
  note_progress(Activity::kWrites);
  Timeline::Step& step = timeline_.at(now_ns_);
  ++step.acked;
  step.latency_ns = std::max(step.latency_ns, now_ns_ - send.invoked.header.time_ns);
}

void StallFinder::on(const Moment& moment, const history::SendRefused& event) {
  if (Line* const line = line_of(moment, Activity::kWrites))
    refuse(moment, *line, event.error, line->stall.refused);
}

void StallFinder::refuse(const Moment& moment, Line& line, std::string_view error,
                         uint64_t& count) {
  begin(&line);
  ++count;
  line.sign_ns = now_ns_;
  line.stall.refused_ns = std::min(line.stall.refused_ns, now_ns_);
  // Other errors, such as timeouts, are only the result of a cause.
  for (const char* word : {"AUTH", "TOO_LARGE", "INVALID_", "FENCED", "UNKNOWN_TOPIC"})
    if (error.contains(word))
      causes_.deny(
          moment.header, moment.header.node,
          fmt::format("its records were rejected: {}{}", error,
                      error == "MESSAGE_TOO_LARGE" ? ", larger than max.message.bytes" : ""));
}

void StallFinder::on(const Moment& moment, const history::IdentityWanted&) {
  begin(line_of(moment, Activity::kWrites));
}
void StallFinder::on(const Moment& moment, const history::IdentityGiven&) {
  end(line_of(moment, Activity::kWrites));
}
void StallFinder::on(const Moment& moment, const history::TransactionEnding&) {
  begin(line_of(moment, Activity::kWrites));
}
void StallFinder::on(const Moment& moment, const history::TransactionEnded&) {
  end(line_of(moment, Activity::kWrites));
}

// --- reads ---

void StallFinder::on(const Moment& moment, const history::BrokerAcked& event) {
  const PartitionState& partition = cluster().at(event);
  if (partition.is_replaced(moment.header.node)) return;
  Offset& watermark = logs_[partition].watermark;
  if (event.acks == -1) watermark = std::max(watermark, next_offset(event.last_offset));
  grow(partition, next_offset(event.last_offset));
}

void StallFinder::on(const Moment& moment, const history::WatermarkMoved& event) {
  const PartitionState& partition = cluster().at(event);
  if (partition.leader().node == moment.header.node) logs_[partition].watermark = event.offset;
}

void StallFinder::grow(const PartitionState& partition, Offset end) {
  Log& log = logs_[partition];
  if (end <= log.end || deleted_.contains(partition.name.topic)) return;
  log.end = end;
  log.ends.emplace_back(end, now_ns_);
  if (!std::exchange(log.has_readers, true))
    for (const std::string& name : {partition.name.topic, "=" + partition.name.to_string()})
      if (readers_.contains(name))
        for (const int32_t node : readers_[name])
          line_of(*party_of(node, Activity::kReads), Activity::kReads, &partition).needs_proof =
              false;
  for (Line* const line : log.lines)
    if (line->activity == Activity::kReads) advance(*line, 0);
}

// Only a record that is new to the party ends its wait.
void StallFinder::advance(Line& line, Offset position) {
  if (position > line.position) {
    note_age(line);
    line.position = position;
    end(&line);
  }
  if (line.position < logs_[*line.partition].end && !line.party->wanting.empty()) begin(&line);
}

void StallFinder::on(const Moment&, const TailRemoved& event) {
  Log& log = logs_[cluster().at(event.log.name())];
  log.end = std::min(log.end, event.removed.from);
  while (log.ends.size() > 1 && log.ends[log.ends.size() - 2].first >= log.end) log.ends.pop_back();
  if (!log.ends.empty()) log.ends.back().first = log.end;
  for (Line* const line : log.lines) {
    if (line->activity != Activity::kReads || line->position < log.end) continue;
    line->position = log.end;
    const std::pair served(line->served_ns, line->party->served_ns);
    end(line);
    std::tie(line->served_ns, line->party->served_ns) = served;  // it has received nothing
  }
}

// Readers of a later topic of that name are not followed.
void StallFinder::on(const Moment&, const history::OperationAsked& event) {
  if (event.what != history::OperationAsked::kDeleteTopic) return;
  deleted_.insert(event.topic);
  for (const PartitionState& partition : cluster().partitions_of(event.topic)) {
    logs_[partition].end = 0;
    logs_[partition].ends.clear();
    for (Line* const line : logs_[partition].lines)
      if (line->sent_ns.empty()) end(line);
  }
}

// The group and the topics of a user's program are known only now.
void StallFinder::on(const Moment& moment, const history::GroupAssigned& event) {
  const int32_t node = moment.header.node;
  if (!by_node_.contains(node)) return;
  Party& group = parties_["group " + event.group];
  group.name = "group " + event.group;
  if (std::ranges::count(group.clients, node) == 0) group.clients.push_back(node);
  Party* const before = std::exchange(by_node_[node][1], &group);
  if (before != &group) before->wanting.erase(node);
  want(group, node);
  for (const auto& each : event.partitions)
    line_of(group, Activity::kReads, &cluster().at(each)).needs_proof =
        setup_.clients.at(node).is_program;
}

void StallFinder::on(const Moment& moment, const history::FetchSent& event) {
  Party* const party = party_of(moment.header.node, Activity::kReads);
  if (party == nullptr) return;
  const PartitionState& partition = cluster().at(event);
  if (setup_.clients.at(moment.header.node).is_program) {
    want(*party, moment.header.node);
    line_of(*party, Activity::kReads, &partition);
  }
  read(moment, partition, std::min(event.offset, logs_[partition].end));
}

void StallFinder::on(const Moment& moment, const history::Polled& event) {
  const auto client = setup_.clients.find(moment.header.node);
  if (event.records.empty() || client == setup_.clients.end()) return;
  const Offset end = next_offset(event.records.back().offset);
  grow(cluster().at(event), end);  // with acks=0, or before the ack
  if (client->second.record_ns == 0) read(moment, cluster().at(event), end);
}

void StallFinder::on(const Moment& moment, const history::PassedOver& event) {
  const auto client = setup_.clients.find(moment.header.node);
  if (client != setup_.clients.end() && client->second.record_ns == 0)
    read(moment, cluster().at(event), event.end_offset);
}

void StallFinder::on(const Moment& moment, const history::WorkBegan& event) {
  for (const auto& each : event.ends) read(moment, cluster().at(each), each.offset);
}

void StallFinder::read(const Moment& moment, const PartitionState& partition, Offset end) {
  Party* const party = party_of(moment.header.node, Activity::kReads);
  for (Line* const line : logs_[partition].lines) {
    if (line->party != party || line->activity != Activity::kReads || end <= line->position)
      continue;
    advance(*line, end);
    note_progress(Activity::kReads);
    // Without a coordinator, a client does not even send the commit that is due.
    const int64_t interval_ns = setup_.clients.at(moment.header.node).commit_interval_ns;
    if (interval_ns == 0 && !party->has_committed) return;
    begin(&line_of(*party, Activity::kCommits, nullptr), interval_ns);
  }
}

void StallFinder::on(const Moment& moment, const history::ShareBegan& event) {
  on(moment, history::ShareTaken{event.group, event.topic, event.partition, 0, event.start, {}, 0});
}

void StallFinder::on(const Moment&, const history::ShareTaken& event) {
  const auto party = parties_.find("group " + event.group);
  if (party == parties_.end()) return;
  Line& line = line_of(party->second, Activity::kReads, &cluster().at(event));
  line.needs_proof = false;
  if (event.end > line.position) note_progress(Activity::kReads);
  advance(line, event.end);
}

// A group does not wait for records that were deleted before their first delivery.
void StallFinder::on(const Moment& moment, const history::ShareEnded& event) {
  if (event.member.empty())
    on(moment, history::ShareTaken{event.group, event.topic, event.partition, 0, event.end, {}, 0});
}

// --- commits ---

void StallFinder::on(const Moment& moment, const history::CommitSent&) {
  Line* const line = line_of(moment, Activity::kCommits);
  if (line == nullptr) return;
  line->party->has_committed = true;
  begin(line);
}

void StallFinder::on(const Moment& moment, const history::CommitAnswered& event) {
  if (!event.error.empty()) return;
  end(line_of(moment, Activity::kCommits));
  note_progress(Activity::kCommits);
}

// --- faults ---

void StallFinder::on(const Moment& moment, const history::FaultInjected& event) {
  timeline_.marks.push_back(
      {now_ns_, moment.header.id, cluster().node(moment.header.node).name, event.what});
}

void StallFinder::on(const Moment& moment, const history::FaultHealed& event) {
  timeline_.marks.push_back(
      {now_ns_, moment.header.id, cluster().node(moment.header.node).name, event.what, true});
  fault_ended_ns_ = now_ns_;
}

void StallFinder::on(const Moment&, const history::TailStarted&) {
  tail_ns_ = now_ns_;
  const auto ended = std::ranges::count_if(timeline_.marks, &Timeline::Mark::is_end);
  if (fault_ended_ns_ == now_ns_ || 2 * ended < std::ssize(timeline_.marks)) healed_ns_ = now_ns_;
}

}  // namespace faultline::check
