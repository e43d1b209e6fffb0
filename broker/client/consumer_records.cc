// SPDX-License-Identifier: Apache-2.0
// Turns answers into records: whole ones, in the order of arrival, without control batches.
#include <algorithm>
#include <iterator>

#include "broker/client/aborted_data.h"
#include "broker/client/consumer.h"
#include "broker/client/record_identity.h"
#include "broker/history/commits.h"
#include "broker/history/reads.h"
#include "broker/history/transactions.h"
#include "broker/wire/record.h"
#include "broker/wire/record_batch.h"

namespace faultline::client {
namespace {

using wire::KafkaError;

constexpr size_t kPlainBytesMax = 256 << 20;

std::optional<Slice> slice_of(const Slice& owner, const std::optional<Bytes>& part) {
  if (!part) return std::nullopt;
  if (part->empty()) return Slice();
  return owner.subslice(static_cast<size_t>(part->data() - owner.data()), part->size());
}

}  // namespace

// Reports the fetched records that the application will not receive.
void Consumer::drop_fetched(const TopicPartition& id, Assigned& assigned) {
  if (assigned.fetched && assigned.fetched->given < assigned.fetched->records.size())
    emit(env_.probe, number_,
         history::RecordsDropped{
             .topic = id.topic,
             .partition = id.partition,
             .offset = assigned.fetched->records[assigned.fetched->given].offset,
             .count =
                 static_cast<int64_t>(assigned.fetched->records.size() - assigned.fetched->given)});
  assigned.fetched.reset();
}

std::vector<ConsumedRecord> Consumer::take_records() {
  std::vector<ConsumedRecord> records;
  if (is_held_back_) return records;
  const auto count_max = static_cast<size_t>(config_.max_poll_records);
  auto next = in_line_.begin();
  while (next != in_line_.end() && records.size() < count_max && !failure_) {
    const auto found = assigned_.find(*next);
    Assigned* const assigned =
        found != assigned_.end() && found->second.fetched ? &found->second : nullptr;
    if (assigned != nullptr && assigned->is_paused) {
      ++next;
      continue;
    }
    if (assigned != nullptr) give(*assigned, count_max, records);
    if (assigned != nullptr && assigned->fetched) break;  // more than one poll returns
    next = in_line_.erase(next);
  }
  return records;
}

void Consumer::give(Assigned& assigned, size_t count_max, std::vector<ConsumedRecord>& to) {
  Fetched& fetched = *assigned.fetched;
  if (!std::exchange(fetched.is_open, true)) {
    const Result<void> opened = open(assigned);
    // Records before the failure are delivered first; the next fetch starts with the batch that
    // failed.
    if (!opened && fetched.records.empty()) on_failure({&fetched.asked, 1}, opened.error());
  }
  const size_t rest = fetched.records.size() - fetched.given;
  const size_t count = std::min(rest, count_max - to.size());
  const auto first = fetched.records.begin() + static_cast<std::ptrdiff_t>(fetched.given);
  const auto last = first + static_cast<std::ptrdiff_t>(count);
  fetched.given += count;
  if (count > 0) given_up_.erase(fetched.asked.id);
  if (count < rest) {
    assigned.position = last->offset;
    assigned.position_epoch = std::prev(last)->leader_epoch;
  } else if (assigned.position) {
    assigned.position = fetched.end;
    assigned.position_epoch = fetched.end_epoch;
  }
  if (to.empty() && count == fetched.records.size())
    to.swap(fetched.records);
  else
    to.insert(to.end(), std::make_move_iterator(first), std::make_move_iterator(last));
  if (count == rest) assigned.fetched.reset();
}

Result<void> Consumer::open(Assigned& assigned) {
  Fetched& fetched = *assigned.fetched;
  const TopicPartition& id = fetched.asked.id;
  fetched.end = *assigned.position;
  fetched.end_epoch = assigned.position_epoch;
  const KafkaError error = fetched.answer.error_code;
  if (error == KafkaError::kOffsetOutOfRange) {
    if (config_.auto_offset_reset == OffsetReset::kNone)
      return fail(ErrorCode::kOutOfRange, id.to_string());
    routes_ = {};
    assigned.position.reset();  // the next request finds a new one
    return {};
  }
  if (error != KafkaError::kNone) {
    const auto& leader = fetched.answer.current_leader;
    if (cluster_.learn_leader(id, {leader.leader_id, leader.leader_epoch})) return {};
    cluster_.invalidate(id.topic);
    return fail(ErrorCode::kIo, std::string(wire::to_string(error)));
  }
  assigned.high_watermark = fetched.answer.high_watermark;
  const Result<void> read = read_batches(fetched);
  assigned.validated_epoch = std::max(assigned.validated_epoch, fetched.asked.leader_epoch);
  if (read) assigned.failures = 0;
  history::Polled polled{.topic = id.topic,
                         .partition = id.partition,
                         .fetch = fetched.asked.event,
                         .high_watermark = assigned.high_watermark,
                         .records = {}};
  polled.records.reserve(fetched.records.size());
  for (const ConsumedRecord& record : fetched.records)
    polled.records.push_back({record.offset, digest_of(record), record.timestamp_ms});
  emit(env_.probe, number_, polled);
  return read;
}

Result<void> Consumer::read_batches(Fetched& fetched) {
  const TopicPartition& id = fetched.asked.id;
  const Slice records = fetched.answer.records.value_or(Slice());
  AbortedData aborted(fetched.answer);
  size_t at = 0;
  while (at < records.size()) {
    const Result<wire::BatchView> batch = wire::parse_batch(records.view().subspan(at));
    if (!batch && batch.error().code == ErrorCode::kTruncated) {
      // The size limit may cut off the last batch; the next fetch returns it whole. If there is
      // only a cut batch, there is no progress: back off before the next request.
      if (at == 0) return fail(ErrorCode::kIo, id.to_string() + " gave no whole batch");
      break;
    }
    if (!batch) return std::unexpected(batch.error());
    const Offset from = std::max(fetched.end, batch->base_offset());
    const bool is_hidden = aborted.hides(*batch);
    if (!is_hidden) TRY(read_batch(fetched, records.subslice(at, batch->size())));
    fetched.end = std::max(fetched.end, batch->next_offset());
    fetched.end_epoch = batch->leader_epoch();
    if (is_hidden || batch->is_control())
      emit(env_.probe, number_,
           history::PassedOver{id.topic, id.partition, from, batch->next_offset()});
    at += batch->size();
  }
  return {};
}

Result<void> Consumer::read_batch(Fetched& fetched, const Slice& bytes) {
  const TopicPartition& id = fetched.asked.id;
  const wire::BatchView batch(bytes.view());
  env_.cpu.charge(Work::kChecksumByte, static_cast<int64_t>(bytes.size()));
  if (config_.check_crcs && !batch.crc_is_valid())
    return fail(ErrorCode::kCorrupt, id.to_string() + " batch at offset " +
                                         std::to_string(batch.base_offset()) + ": CRC");
  if (batch.is_control()) return {};
  TRY_ASSIGN(const Slice plain, wire::plain_records(bytes, kPlainBytesMax, codecs_));
  env_.cpu.charge(Work::kRecord, batch.record_count());
  const size_t before = fetched.records.size();
  wire::RecordIterator records(plain.view(), batch.record_count());
  while (std::optional<wire::RecordView> record = records.next()) {
    const Offset offset = record->offset_in(batch);
    if (offset < fetched.asked.offset) continue;  // the batch began before the fetched offset
    ConsumedRecord& out = fetched.records.emplace_back();
    out.topic = id.topic;
    out.partition = id.partition;
    out.offset = offset;
    out.leader_epoch = batch.leader_epoch();
    out.timestamp_ms = record->timestamp_in(batch);
    out.key = slice_of(plain, record->key);
    out.value = slice_of(plain, record->value);
    wire::HeaderIterator headers = record->headers();
    while (std::optional<wire::RecordHeader> header = headers.next())
      out.headers.emplace_back(header->key, slice_of(plain, header->value));
  }
  if (records.finished()) return {};
  fetched.records.resize(before);
  return fail(ErrorCode::kCorrupt, id.to_string() + " records");
}

}  // namespace faultline::client
