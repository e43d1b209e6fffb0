// SPDX-License-Identifier: Apache-2.0
#include "model/check/account_keeper.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "model/harm/sent_records.h"
#include "model/stalls/stall.h"

namespace faultline::check {
namespace {

// By then, a group that has begun has a position in all existing partitions.
constexpr int64_t kStartsWithinNs = 10'000'000'000;

}  // namespace

AccountKeeper::AccountKeeper(const std::vector<AccountedClient>& clients) {
  for (const AccountedClient& each : clients) {
    by_node_[each.node] = static_cast<uint32_t>(clients_.size());
    Client& client = clients_.emplace_back();
    client.account.name = each.name;
    client.account.type = each.type;
    client.account.group = each.group;
    if (!reads(each.type)) continue;
    client.group = group_count_;
    if (!each.group.empty()) client.group = groups_.emplace(each.group, group_count_).first->second;
    group_count_ += client.group == group_count_ ? 1 : 0;
  }
}

void AccountKeeper::on(const Moment& moment, const history::NodeCrashed&) {
  if (Client* client = client_of(moment.header.node)) client->is_at_work = false;
}

void AccountKeeper::on(const Moment& moment, const history::ClientStarted&) {
  if (Client* client = client_of(moment.header.node)) client->is_at_work = true;
}

void AccountKeeper::on(const Moment& moment, const history::ClientStopped& event) {
  Client* client = client_of(moment.header.node);
  if (client == nullptr) return;
  client->is_at_work = false;
  if (has_failed(event) && client->account.type != ClientType::kApplication)
    client->account.ended_with = event.reason;
}

// --- producers ---

void AccountKeeper::on(const Moment& moment, const RecordSent& sent) {
  log_of(sent.log);
  if (Client* client = client_of(moment.header.node)) ++client->account.sent;
}

void AccountKeeper::on(const Moment& moment, const SendResolved& resolved) {
  const Send& send = resolved.send;
  Client* client = client_of(moment.header.node);
  if (client == nullptr) return;
  const int64_t now_ns = moment.header.time_ns;
  if (send.outcome == SendOutcome::kAcked) {
    ++client->account.acked;
    client->latency.add(now_ns - send.invoked.header.time_ns);
  } else {
    if (send.outcome == SendOutcome::kFailed) ++client->account.refused[std::string(send.error)];
  }
}

void AccountKeeper::on(const Moment& moment, const history::SendRefused& event) {
  Client* client = client_of(moment.header.node);
  if (client == nullptr) return;
  ++client->account.sent;
  ++client->account.refused[event.error];
}

void AccountKeeper::on(const Moment&, const InPartition<history::OldTimestamp>& old) {
  log_of(old.log).has_old_timestamps = true;
  old_sends_.insert(old.event.send);
}

// --- consumers ---

AccountKeeper::Progress& AccountKeeper::take_over(Client& client, const PartitionHistory& log) {
  Progress& progress = log_of(log).progress[client.group];
  progress.reader = static_cast<uint32_t>(&client - clients_.data());
  return progress;
}

void AccountKeeper::on(const Moment& moment, const ReaderPolled& polled) {
  const PartitionHistory& log = polled.log;
  const ReaderHistory& reader = polled.reader;
  const auto& event = polled.event;
  if (event.records.empty()) return;
  Client* client = client_of(moment.header.node);
  if (client == nullptr || !reads(client->account.type)) return;
  const Offset first = std::max<Offset>(0, event.records.front().offset);
  const Offset from = reader.next < 0 ? first : std::min(reader.next, first);
  const Offset end = std::max(from, next_offset(event.records.back().offset));
  const auto number = static_cast<uint32_t>(client - clients_.data());
  Progress& progress = take_over(*client, log);
  ClientAccount& account = client->account;
  account.read += event.records.size();
  account.read_again +=
      std::min<uint64_t>(event.records.size(), progress.read.add(from, end, number));
  progress.position = end;
  if (event.high_watermark > from)
    account.lag_max = std::max(account.lag_max, static_cast<uint64_t>(event.high_watermark - from));
  client->is_at_work = true;
}

void AccountKeeper::on(const Moment& moment,
                       const InPartition<history::PositionReset>& in_partition) {
  const auto& [log, event] = in_partition;
  Client* client = client_of(moment.header.node);
  if (client == nullptr || !reads(client->account.type)) return;
  client->is_at_work = true;
  Progress& progress = take_over(*client, log);
  const int64_t now_ns = moment.header.time_ns;
  const int64_t began_ns = began(client->group, log, now_ns);
  if (progress.position < 0 && event.reason == "auto.offset.reset") {
    progress.begin = event.offset;
    // If a partition was added later and auto.offset.reset is latest, the group misses what was
    // written there since the group began.
    progress.known_ns = now_ns - began_ns > kStartsWithinNs ? began_ns : now_ns;
  }
  progress.position = event.offset;
}

void AccountKeeper::on(const Moment& moment, const InPartition<history::PassedOver>& in_partition) {
  const auto& [log, event] = in_partition;
  const Client* client = client_of(moment.header.node);
  if (client == nullptr || !reads(client->account.type)) return;
  Progress& progress = log_of(log).progress[client->group];
  progress.passed.add(event.offset, event.end_offset, 0);
}

// The application never received these records, so their next read is the first one; unless other
// members have taken the partition over and read them already.
void AccountKeeper::on(const Moment& moment,
                       const InPartition<history::RecordsDropped>& in_partition) {
  const auto& [log, event] = in_partition;
  Client* client = client_of(moment.header.node);
  if (client == nullptr || !reads(client->account.type)) return;
  uint64_t& read = client->account.read;
  read -= std::min(read, static_cast<uint64_t>(std::max<int64_t>(0, event.count)));
  Progress& progress = log_of(log).progress[client->group];
  const auto& ranges = progress.read.ranges();
  const bool is_last = !ranges.empty() && ranges.back().end == event.offset + event.count &&
                       progress.reader == static_cast<uint32_t>(client - clients_.data());
  if (is_last) progress.read.cut(event.offset);
}

void AccountKeeper::on(const Moment& moment, const history::GroupJoining& event) {
  Client* client = client_of(moment.header.node);
  if (client != nullptr && client->account.type == ClientType::kApplication)
    client->group = groups_.emplace(event.group, client->group).first->second;
}

void AccountKeeper::on(const Moment& moment, const history::WorkBegan& event) {
  Client* client = client_of(moment.header.node);
  if (client == nullptr) return;
  client->worked += static_cast<uint64_t>(event.records);
}

// --- logs ---

void AccountKeeper::on(const Moment& moment, const history::LogAppended& event) {
  const PartitionState& partition = cluster().at(event);
  if (partition.leader().node == moment.header.node)
    leaders_ends_[partition] = next_offset(event.batch.last_offset);
}

void AccountKeeper::on(const Moment&, const history::LeaderBegan& event) {
  const PartitionState& partition = cluster().at(event);
  if (event.epoch >= partition.leader().epoch) leaders_ends_[partition] = event.end_offset;
}

void AccountKeeper::on(const Moment& moment, const InPartition<history::LogStartMoved>& in_log) {
  const auto& [log, event] = in_log;
  if (log.batches().empty()) return;
  const Offset end = std::min(event.start_offset, log.end_offset());
  const Offset appended = log.batches().front().batch.base_offset;
  Log& known = log_of(log);
  if (!known.has_old_timestamps || event.reason != "retention.ms") return;
  const int64_t due_ns = moment.header.time_ns - event.retention_ms * 1'000'000;
  for (Offset offset = std::max(log.start_offset(), appended); offset < end; ++offset) {
    const Slot* slot = log.slot_at(offset);
    if (slot != nullptr && slot->read == 0) known.expired_unread.emplace(offset, due_ns);
  }
}

void AccountKeeper::on(const Moment&, const TailRemoved& tail) {
  const auto& [log, removed] = tail;
  Log& known = log_of(log);
  for (auto& [group, progress] : known.progress) progress.read.cut(removed.from);
  while (!known.cuts.empty() && known.cuts.back().second >= removed.from) known.cuts.pop_back();
  known.cuts.emplace_back(removed.incarnation, removed.from);
}

void AccountKeeper::on(const Moment& moment, const PartitionDeleted& deleted) {
  const auto& [log, end] = deleted;
  Log& known = log_of(log);
  if (end == 0) known.made_ns = moment.header.time_ns;
  for (auto& [group, progress] : known.progress) {
    progress.read.cut(end);
    progress.passed.cut(end);
    progress.position = std::min(progress.position, end);
  }
}

bool AccountKeeper::was_deleted_for_its_timestamp(const Send& send) const {
  if (!old_sends_.contains(send.invoked.header.id)) return false;
  const auto& expired = logs_[send.log].expired_unread;
  const auto found = expired.find(send.placed_at);
  return found != expired.end() && send.invoked.header.time_ns > found->second;
}

bool AccountKeeper::Log::was_cut(Offset offset, uint32_t incarnation) const {
  const auto lowest =
      std::ranges::lower_bound(cuts, incarnation, {}, &std::pair<uint32_t, Offset>::first);
  return lowest != cuts.end() && lowest->second <= offset;
}

void AccountKeeper::on(const Moment&, const ByReader<history::ReadThrough>& by_reader) {
  const auto& [log, reader, event] = by_reader;
  log_of(log).shown_end = event.end_offset;
}

// --- the end ---

Account AccountKeeper::close(const ClientHistory& history, const PartitionHistories& logs,
                             const RecordCounts& records, int64_t end_ns) const {
  std::vector<const PartitionHistory*> by_number(logs.size());
  for (const PartitionHistory& log : logs.all()) by_number[log.number()] = &log;
  std::vector<Client> clients = clients_;
  close_reading(by_number, clients);
  close_losses(history, by_number, records, clients);
  close_order(history, end_ns, clients);
  for (const auto& [node, counts] : records.clients) {
    if (!by_node_.contains(node)) continue;
    ClientAccount& own = clients[by_node_.at(node)].account;
    own.doubled = counts.doubled;
    own.doubled_idempotent = counts.doubled_idempotent;
    own.sent_again = counts.sent_again;
    own.sent_again_first = counts.sent_again_first;
    own.processed_twice = counts.processed_twice;
    own.aborted_but_read = counts.aborted_but_read;
    if (counts.was_fenced && own.type != ClientType::kApplication)
      own.ended_with = "it was fenced, and lost its transactional.id";
  }
  Account account;
  for (Client& client : clients) {
    if (writes(client.account.type)) {
      client.account.in_doubt =
          client.account.sent - client.account.acked - client.account.refused_count();
      client.account.latency_p50_ns = client.latency.percentile(50);
      client.account.latency_p99_ns = client.latency.percentile(99);
      client.account.latency_max_ns = client.latency.max();
    }
    // Fetched records may still be in the buffer of a slow consumer.
    if (client.worked > 0) client.account.read = std::min(client.account.read, client.worked);
    client.account.read_again = std::min(client.account.read_again, client.account.read);
    account.push_back(std::move(client.account));
  }
  return account;
}

// Records removed by compaction have been superseded and do not count as missed.
uint64_t AccountKeeper::Progress::missed(const PartitionHistory& log, Offset from,
                                         Offset end) const {
  from = std::max(from, log.compacted_end());
  uint64_t count = 0;
  for (Offset offset = from; offset < std::min({end, begin, log.end_offset()}); ++offset) {
    const Slot* slot = log.slot_at(offset);
    count += slot != nullptr && slot->acked_ns > known_ns ? 1 : 0;
  }
  from = std::max(from, begin);
  if (from >= end) return count;
  count += static_cast<uint64_t>(end - from);
  for (const ReadOffsets::Range& range : passed.ranges())
    if (range.from < end && range.end > from)
      count -= static_cast<uint64_t>(std::min(range.end, end) - std::max(range.from, from));
  return count;
}

void AccountKeeper::close_reading(const std::vector<const PartitionHistory*>& logs,
                                  std::vector<Client>& clients) const {
  for (size_t number = 0; number < logs_.size(); ++number) {
    const Offset log_end = logs[number]->end_offset();
    for (const auto& [group, progress] : logs_[number].progress) {
      if (progress.position < 0) continue;
      Offset seen = 0;
      for (const ReadOffsets::Range& range : progress.read.ranges()) {
        clients[range.reader].account.skipped += progress.missed(*logs[number], seen, range.from);
        seen = range.end;
      }
      Client& reader = clients[progress.reader];
      const Offset position = std::min(progress.position, log_end);
      reader.account.skipped += progress.missed(*logs[number], seen, position);
      if (!reader.is_at_work || log_end <= position) continue;
      reader.account.lag_max =
          std::max(reader.account.lag_max, static_cast<uint64_t>(log_end - position));
    }
  }
}

// Where the last reader could not look, the history of the log may prove a further loss. It never
// takes one back.
void AccountKeeper::close_losses(const ClientHistory& history,
                                 const std::vector<const PartitionHistory*>& logs,
                                 const RecordCounts& records, std::vector<Client>& clients) const {
  std::vector<int64_t> tails(logs_.size());
  const auto end_of = [&](const Send& send) {
    const PartitionState& partition = cluster().at(send.request);
    return partition.epochs.empty() ? logs[send.log]->end_offset() : leaders_ends_[partition];
  };
  const auto is_lost = [&](const Send& send, Fate::Kind fate) {
    const Log& known = logs_[send.log];
    if (fate == Fate::kUnseenTail) return ++tails[send.log] > end_of(send) - known.shown_end;
    // The ack of a replaced leader gives a record no place in the partition.
    if (fate == Fate::kUnseen && send.request.acks != 0 &&
        (send.placed_at < 0 || send.placed_at >= end_of(send)))
      return true;
    if (fate == Fate::kLost || fate == Fate::kFound || send.placed_at < 0)
      return fate == Fate::kLost;
    return known.was_cut(send.placed_at, send.placed_in) ||
           (fate == Fate::kUnseen && logs[send.log]->causes().damaged_from <= send.placed_at &&
            logs[send.log]->start_offset() <= send.placed_at);
  };
  for (const Send& send : history.sends()) {
    const auto number = by_node_.find(send.invoked.header.node);
    if (number == by_node_.end()) continue;
    ClientAccount& account = clients[number->second].account;
    if (was_deleted_for_its_timestamp(send)) ++account.deleted_unread;
    if (send.outcome != SendOutcome::kAcked) continue;
    const Fate::Kind fate = records.fates.at(send.number);
    if (is_lost(send, fate)) {
      ++account.lost;
      account.lost_with_acks_0 += send.request.acks == 0 ? 1 : 0;
    } else if (fate == Fate::kUnseen || fate == Fate::kUnseenTail) {
      ++account.not_read_back;
    }
  }
}

void AccountKeeper::close_order(const ClientHistory& history, int64_t end_ns,
                                std::vector<Client>& clients) const {
  // Goes back from the last send. By producer and partition: lowest offset of what was sent later.
  IndexedMap<std::pair<uint32_t, uint32_t>, Offset> later;
  for (const Send& send : std::views::reverse(history.sends())) {
    const auto number = by_node_.find(send.invoked.header.node);
    const Offset offset = send.placed_at;
    if (number == by_node_.end()) continue;
    if (send.outcome == SendOutcome::kPending && end_ns - send.invoked.header.time_ns < kStallMinNs)
      ++clients[number->second].account.in_flight;
    if (offset < 0) continue;
    const Log& log = logs_[send.log];
    if (log.was_cut(offset, send.placed_in) || send.invoked.header.time_ns < log.made_ns) continue;
    Offset& first = later.try_emplace(std::pair(send.producer, send.log), offset).first->second;
    clients[number->second].account.out_of_order += offset > first ? 1 : 0;
    first = std::min(first, offset);
  }
}

// --- look-up ---

AccountKeeper::Client* AccountKeeper::client_of(int32_t node) {
  const auto found = by_node_.find(node);
  return found == by_node_.end() ? nullptr : &clients_[found->second];
}

AccountKeeper::Log& AccountKeeper::log_of(const PartitionHistory& log) {
  while (logs_.size() <= log.number()) logs_.emplace_back();
  return logs_[log.number()];
}

}  // namespace faultline::check
