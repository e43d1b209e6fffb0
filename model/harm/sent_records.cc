// SPDX-License-Identifier: Apache-2.0
#include "model/harm/sent_records.h"

#include <algorithm>

namespace faultline::check {

namespace {

// Only the last reader can overrule what it has found.
SeenOffset& note_record(SeenLog& log, Offset offset, uint64_t digest, bool is_final) {
  SeenOffset& seen = log.offsets[offset];
  if ((!seen.has_record || seen.digest != digest) && (is_final || !seen.is_final))
    seen = {.digest = digest, .has_record = true};
  seen.is_final |= is_final;
  return seen;
}

}  // namespace

SeenLog& SentRecords::log_of(const std::string& topic, int32_t partition) {
  const auto found = logs_.find(PartitionName{topic, partition});
  if (found != logs_.end()) return found->second;
  SeenLog& log = logs_[{topic, partition}];
  log.may_compact = !uncompacted_.contains(topic);
  log.is_doomed = deleted_.contains(topic);
  return log;
}

// --- writes ---

void SentRecords::on(const Moment& moment, const history::SendInvoked& event) {
  SeenLog& log = log_of(event.topic, event.partition);
  Writer& writer = writers_[key_of(moment)];
  const RecordRef record{&log, log.records.size()};
  writer.unacked[event.send_id] = record;
  if (writer.is_in_transaction) writer.transaction.push_back(record);
  log.records.push_back(
      {.digest = event.digest,
       .number = static_cast<uint32_t>(sends_.size()),
       .client = moment.header.node,
       .acks = event.acks,
       .transaction = writer.is_in_transaction ? TransactionEnd::kUnknown : TransactionEnd::kNone,
       .is_idempotent = event.is_idempotent});
  sends_.push_back(moment.header.id);
}

void SentRecords::on(const Moment& moment, const history::SendAcked& event) {
  const auto sent = writers_[key_of(moment)].unacked.extract(event.send_id);
  if (!sent) return;
  const auto [log, index] = sent.mapped();
  // Offsets that start again belong to a new topic of the same name.
  if (log->is_doomed && (event.offset == 0 || (event.offset < 0 && log->records.size() == 1))) {
    for (SentRecord& each : log->records) each.is_deleted = each.acked_ns >= 0;
    log->offsets = {};
    log->is_doomed = false;
  }
  SentRecord& record = log->records[index];
  record.offset = event.offset;
  record.acked_ns = moment.header.time_ns;
  if (event.offset >= 0) note_record(*log, event.offset, record.digest, /*is_final=*/false);
}

void SentRecords::on(const Moment&, const history::SentAgain& event) {
  first_sends_[event.first] = first_sends_[event.send] = event.first;
  contents_.emplace(event.first, event.record);
}

void SentRecords::on(const Moment&, const history::RecordKeyed& event) {
  keys_[event.digest] = {event.key, event.delete_retention_ms >= 0};
}

void SentRecords::on(const Moment& moment, const history::RecordDerived& event) {
  const auto group = groups_.find(moment.header.node);
  if (group == groups_.end()) return;
  inputs_[event.digest] = {group->second,
                           {event.topic, event.partition},
                           event.offset,
                           log_of(event.topic, event.partition).offsets.at(event.offset).digest};
}

void SentRecords::on(const Moment& moment, const history::TransactionBegun&) {
  Writer& writer = writers_[key_of(moment)];
  writer.is_in_transaction = true;
  writer.transaction.clear();
}

void SentRecords::on(const Moment& moment, const history::TransactionEnding& event) {
  if (event.end == history::TransactionEnding::kAbort)
    end_transaction(moment, TransactionEnd::kAborted);
}

void SentRecords::on(const Moment& moment, const history::TransactionEnded& event) {
  using enum TransactionEnd;
  if (event.outcome != history::TransactionEnded::kUnknown)
    end_transaction(moment,
                    event.outcome == history::TransactionEnded::kCommitted ? kCommitted : kAborted);
  Writer& writer = writers_[key_of(moment)];
  writer.is_in_transaction = false;
  writer.transaction.clear();
}

void SentRecords::end_transaction(const Moment& moment, TransactionEnd end) {
  for (const auto& [log, index] : writers_[key_of(moment)].transaction)
    log->records[index].transaction = end;
}

void SentRecords::on(const Moment&, const history::OperationAsked& event) {
  if (event.what != history::OperationAsked::kDeleteTopic) return;
  deleted_.insert(event.topic);
  for (auto& [name, log] : logs_) log.is_doomed |= name.topic == event.topic;
}

// --- reads ---

bool SentRecords::is_last_reader(const Moment& moment) const {
  return !groups_.contains(moment.header.node) && !careful_.contains(key_of(moment));
}

void SentRecords::on(const Moment& moment, const history::ReadsCommitted&) {
  careful_.insert(key_of(moment));
}

void SentRecords::on(const Moment& moment, const history::Polled& event) {
  if (event.records.empty()) return;
  SeenLog& log = log_of(event.topic, event.partition);
  const bool is_last = is_last_reader(moment);
  const bool is_careful = careful_.contains(key_of(moment));
  for (const history::PolledRecord& each : event.records)
    note_record(log, each.offset, each.digest, is_last).is_delivered |= is_careful;
}

void SentRecords::on(const Moment& moment, const history::PassedOver& event) {
  const bool is_last = is_last_reader(moment);
  if (!is_last && !careful_.contains(key_of(moment))) return;
  SeenLog& log = log_of(event.topic, event.partition);
  for (Offset offset = event.offset; offset < event.end_offset; ++offset) {
    if (!is_last)
      log.offsets[offset].is_withheld = true;
    else if (!log.may_compact)  // otherwise the range may include what was compacted
      log.offsets[offset] = {.is_final = true};
  }
}

void SentRecords::on(const Moment& moment, const history::ReadBegun& event) {
  log_of(event.topic, event.partition).read_ns = moment.header.time_ns;
}

void SentRecords::on(const Moment&, const history::Unreadable& event) {
  if (event.error == "no answer")
    log_of(event.topic, event.partition)
        .unanswered.emplace_back(event.start_offset, event.end_offset);
}

void SentRecords::on(const Moment& moment, const history::ReadThrough& event) {
  if (!is_last_reader(moment)) return;
  SeenLog& log = log_of(event.topic, event.partition);
  log.is_read = true;
  log.start = event.start_offset;
  log.end = event.end_offset;
}

// --- the end ---

RecordCounts SentRecords::count() const {
  RecordCounts counts{.fates = std::vector<Fate::Kind>(sends_.size()), .clients = {}};
  for (const int32_t node : fenced_) counts.clients[node].was_fenced = true;
  std::map<Input, int> results;
  std::set<EventId> stored;  // first sends of which a log has a record
  for (const auto& [name, log] : logs_) {
    const std::vector<Fate> fates = fates_of(log, keys_);
    const bool is_gone = !log.is_read && deleted_.contains(name.topic);
    for (size_t i = 0; i < fates.size(); ++i) {
      const SentRecord& record = log.records[i];
      const Fate& fate = fates[i];
      counts.fates[record.number] = is_gone ? Fate::kRemoved : fate.kind;
      WriteCounts& own = counts.clients[record.client];
      own.doubled += fate.more_copies;
      if (record.is_idempotent) own.doubled_idempotent += fate.more_copies;
      if (fate.is_delivered && record.transaction == TransactionEnd::kAborted)
        ++own.aborted_but_read;
      const bool has_effect =
          fate.is_delivered || (fate.is_stored && fate.kind != Fate::kLost &&
                                record.transaction == TransactionEnd::kCommitted);
      const auto input = has_effect ? inputs_.find(record.digest) : inputs_.end();
      if (input != inputs_.end() && ++results[input->second] == 2) ++own.processed_twice;
      const auto first = first_sends_.find(sends_[record.number]);
      if (first == first_sends_.end() || !fate.is_stored) continue;
      if (!stored.insert(first->second).second && own.sent_again++ == 0)
        own.sent_again_first = contents_.at(first->second);
    }
  }
  return counts;
}

uint64_t SentRecords::waiting_from(const TopicPartition& partition, Offset offset) const {
  const auto found = logs_.find(partition);
  if (found == logs_.end()) return 0;
  const SeenLog& log = found->second;
  uint64_t count = 0;
  log.offsets.for_each([&](Offset at, const SeenOffset& seen) {
    count += at >= offset && seen.has_record && (seen.is_final || !log.is_read) ? 1 : 0;
  });
  const auto aborted = std::ranges::count_if(log.records, [&](const SentRecord& each) {
    return each.offset >= offset && each.transaction == TransactionEnd::kAborted;
  });
  return count - std::min(count, static_cast<uint64_t>(aborted));
}

}  // namespace faultline::check
