// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/queue_accounts.h"

#include <algorithm>

#include "broker/history/share_reasons.h"

namespace faultline::scenarios {
namespace {

using history::ShareEnded;

constexpr size_t kExamplesMax = 10;

std::string_view fate_of(const ShareEnded& event) {
  if (event.reason == history::kShareAccepted) return QueueAccount::kAccepted;
  if (event.reason == history::kShareRejected) return QueueAccount::kRejected;
  return event.reason == history::kShareGone ? QueueAccount::kDeleted : QueueAccount::kArchived;
}

}  // namespace

QueueAccounts::QueueAccounts(const Scenario& scenario, sim::EventObserver* next) : next_(next) {
  for (const Client& client : scenario.clients) {
    const bool is_worker = client.type == ClientType::kShareConsumer;
    // Programs of users may be members of share groups, too.
    has_queues_ |= is_worker || client.type == ClientType::kApplication;
    if (!is_worker) continue;
    const auto id = client.config.find("client.id");
    const bool has_id = id != client.config.end() && !id->second.empty();
    names_[has_id ? id->second : client.id] = client.id;
    QueueAccount& group = groups_[client.config.at("group.id")];
    group.group = client.config.at("group.id");
    group.workers.push_back({.client = client.id});
  }
}

void QueueAccounts::on_event(const sim::EventView& event) {
  if (next_ != nullptr) next_->on_event(event);
  if (!has_queues_) return;
  now_ns_ = event.header.time_ns;
  check::deliver(
      event, [this](const auto& payload)
        requires requires { on(payload); }
      { on(payload); });
}

WorkerAccount& QueueAccounts::worker_of(const std::string& group, const std::string& member) {
  std::string client = member;
  // The member ids of simulated workers begin with their client.id. The longest one counts.
  for (const auto& [id, name] : names_)
    if (member.starts_with(id + "-")) client = name;
  std::vector<WorkerAccount>& workers = groups_[group].workers;
  const auto known = std::ranges::find(workers, client, &WorkerAccount::client);
  return known != workers.end() ? *known : workers.emplace_back(WorkerAccount{.client = client});
}

void QueueAccounts::on(const history::ShareBegan& event) {
  groups_[event.group].group = event.group;
  queues_.try_emplace({event.group, {event.topic, event.partition}}, Queue{.start = event.start});
}

void QueueAccounts::on(const history::ShareTaken& event) {
  const auto count = static_cast<uint64_t>(event.end - event.start);
  WorkerAccount& worker = worker_of(event.group, event.member);
  worker.taken += count;
  if (event.deliveries > 1) worker.taken_again += count;
  Queue& queue = queues_[{event.group, {event.topic, event.partition}}];
  for (Offset offset = event.start; offset < event.end; ++offset) {
    Record& record = queue.records[offset];
    ++record.deliveries;
    record.outcome = {};
  }
}

void QueueAccounts::on(const ShareEnded& event) {
  if (event.reason == history::kShareConfirmed) return;
  if (!event.member.empty())
    worker_of(event.group, event.member).ended[event.reason] +=
        static_cast<uint64_t>(event.end - event.start);
  Queue& queue = queues_[{event.group, {event.topic, event.partition}}];
  for (Offset offset = event.start; offset < event.end; ++offset) {
    Record& record = queue.records[offset];
    record.was_released |= event.reason == history::kShareReleased;
    if (event.state == ShareEnded::kAvailable) continue;
    record.outcome = fate_of(event);
    record.over_ns = now_ns_;
  }
}

void QueueAccounts::on(const history::BrokerAcked& event) {
  if (event.is_duplicate) return;
  const TopicPartition id{event.topic, event.partition};
  std::map<Offset, Acked>& acked = acked_[id];
  const auto end = acked.upper_bound(event.last_offset);
  // After a loss, new records may even lie before the start of a queue.
  if (end != acked.begin() && std::prev(end)->second.last >= event.base_offset)
    for (const auto& [place, queue] : queues_)
      if (place.second == id && event.base_offset < queue.start)
        groups_[place.first].skipped +=
            static_cast<uint64_t>(std::min(queue.start, event.last_offset + 1) - event.base_offset);
  acked[event.base_offset] = {event.last_offset, now_ns_};
}

void QueueAccounts::on(const history::LogStartMoved& event) {
  Offset& start = starts_[{event.topic, event.partition}];
  start = std::max(start, event.start_offset);
}

void QueueAccounts::sum_up(const TopicPartition& partition, const Queue& queue,
                           QueueAccount& account) const {
  const auto add = [&](std::string_view fate, Offset offset) {
    QueueRecords& records = account.records[fate];
    if (records.count++ < kExamplesMax)
      records.examples.push_back(partition.to_string() + "@" + std::to_string(offset));
  };
  for (const auto& [offset, record] : queue.records) {
    if (record.deliveries > 0) ++account.delivered;
    if (record.deliveries > 1) add(QueueAccount::kDeliveredAgain, offset);
    if (record.was_released) add(QueueAccount::kReleased, offset);
    if (!record.outcome.empty()) add(record.outcome, offset);
  }
  const auto acked = acked_.find(partition);
  if (acked == acked_.end()) return;
  const Offset log_start = starts_.contains(partition) ? starts_.at(partition) : 0;
  for (const auto& [first, batch] : acked->second) {
    for (Offset offset = std::max(first, queue.start); offset <= batch.last; ++offset) {
      const auto record = queue.records.find(offset);
      const bool is_over = record != queue.records.end() && !record->second.outcome.empty();
      if (!is_over) add(QueueAccount::kUnfinished, offset);
      const int64_t length_ns = (is_over ? record->second.over_ns : now_ns_) - batch.time_ns;
      const bool is_deleted = is_over && record->second.outcome == QueueAccount::kDeleted;
      const bool is_reused = length_ns < -check::kSecondNs;
      account.skipped += (is_deleted && offset < log_start) || is_reused ? 1 : 0;
      account.is_stuck |=
          !is_over && length_ns >= check::kStallMinNs && record != queue.records.end();
      if (length_ns <= account.longest_wait.length_ns) continue;
      account.longest_wait = {partition, offset, batch.time_ns, length_ns,
                              is_over ? record->second.outcome : QueueAccount::kUnfinished};
    }
  }
}

std::vector<QueueAccount> QueueAccounts::list() const {
  std::map<std::string, QueueAccount> groups = groups_;
  for (const auto& [place, queue] : queues_) sum_up(place.second, queue, groups[place.first]);
  std::vector<QueueAccount> list;
  for (auto& [name, group] : groups) list.push_back(std::move(group));
  return list;
}

void QueueAccounts::add_to(check::CheckReport& report) const {
  for (QueueAccount& group : list()) {
    uint64_t left = group.is_stuck ? group.records[QueueAccount::kUnfinished].count : 0;
    for (const WorkerAccount& worker : group.workers) {
      const auto account =
          std::ranges::find(report.account, worker.client, &check::ClientAccount::name);
      if (account == report.account.end() || account->type != check::ClientType::kConsumer)
        continue;
      account->left_unread = std::max(account->left_unread, std::exchange(left, 0));
      account->skipped = std::exchange(group.skipped, 0);
      account->read = worker.taken;
      account->read_again = worker.taken_again;
      // Idle workers are no sign of trouble; `longest_wait` is.
      account->longest_silence = {};
      account->partition_silences.clear();
    }
  }
}

}  // namespace faultline::scenarios
