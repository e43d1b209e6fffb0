// SPDX-License-Identifier: Apache-2.0
// Decides record by record what compaction keeps.
#include "broker/log/compaction_filter.h"

#include "broker/base/hash.h"
#include "broker/log/log_config.h"
#include "broker/wire/batch_builder.h"
#include "broker/wire/record.h"

namespace faultline::log {
namespace {

struct KeptRecord {
  Offset offset = 0;
  wire::RecordView record;
};

wire::BatchOptions options_of(const wire::BatchView& batch, std::optional<int64_t> horizon_ms) {
  wire::BatchOptions options{.base_offset = batch.base_offset(),
                             .leader_epoch = batch.leader_epoch(),
                             .compression = batch.compression(),
                             .producer_id = batch.producer_id(),
                             .producer_epoch = batch.producer_epoch(),
                             .base_sequence = batch.base_sequence(),
                             .transactional = batch.is_transactional(),
                             .control = batch.is_control(),
                             .delete_horizon_ms = horizon_ms};
  if (batch.timestamp_type() == wire::TimestampType::kLogAppendTime)
    options.log_append_time_ms = batch.max_timestamp();
  return options;
}

Result<Slice> build(const wire::BatchView& batch, const std::vector<KeptRecord>& kept,
                    std::optional<int64_t> horizon_ms) {
  wire::BatchBuilder builder(options_of(batch, horizon_ms), batch.size());
  for (const KeptRecord& each : kept) {
    std::vector<wire::RecordHeader> headers;
    wire::HeaderIterator next = each.record.headers();
    while (const auto header = next.next()) headers.push_back(*header);
    builder.append_at(each.offset,
                      {.timestamp_ms = batch.base_timestamp() + each.record.timestamp_delta,
                       .key = each.record.key,
                       .value = each.record.value,
                       .headers = headers});
  }
  // Keep the original last offset: the producer's last sequence is derived from it.
  return std::move(builder).build(batch.last_offset());
}

}  // namespace

NewestOffsets::Entry NewestOffsets::entry_of(Bytes key) {
  return {.high = hash64(key, 1), .low = hash64(key, 2)};
}

size_t NewestOffsets::place_of(const Entry& wanted) const {
  const size_t mask = entries_.size() - 1;
  size_t place = wanted.low & mask;
  while (entries_[place].offset >= 0 &&
         (entries_[place].high != wanted.high || entries_[place].low != wanted.low))
    place = (place + 1) & mask;
  return place;
}

void NewestOffsets::grow() {
  constexpr size_t kEntriesMin = 64;
  std::vector<Entry> old(std::max(kEntriesMin, 2 * entries_.size()));
  std::swap(old, entries_);
  for (const Entry& entry : old)
    if (entry.offset >= 0) entries_[place_of(entry)] = entry;
}

bool NewestOffsets::put(Bytes key, Offset offset) {
  if (2 * (used_ + 1) > entries_.size()) grow();
  Entry entry = entry_of(key);
  entry.offset = offset;
  Entry& place = entries_[place_of(entry)];
  if (place.offset < 0) {
    if (used_ >= keys_max_ && end_ > 0) return false;  // the first batch always fits
    ++used_;
  }
  place = entry;
  return true;
}

Offset NewestOffsets::find(Bytes key) const {
  return entries_.empty() ? -1 : entries_[place_of(entry_of(key))].offset;
}

void TransactionWalk::expect(const std::vector<AbortedTransaction>& aborted) {
  for (const AbortedTransaction& each : aborted)
    expected_.emplace(std::pair(each.first_offset, each.producer_id), each);
}

void TransactionWalk::begin_until(Offset offset) {
  while (!expected_.empty() && expected_.begin()->first.first <= offset) {
    const AbortedTransaction& next = expected_.begin()->second;
    aborted_.try_emplace(next.producer_id, Open{next});
    expected_.erase(expected_.begin());
  }
}

bool TransactionWalk::is_aborted(const wire::BatchView& batch) {
  begin_until(batch.last_offset());
  if (!batch.is_transactional()) return false;
  const auto open = aborted_.find(batch.producer_id());
  if (open == aborted_.end()) {
    committed_.insert(batch.producer_id());
    return false;
  }
  open->second.has_data = true;
  return true;
}

bool TransactionWalk::is_needless_marker(const wire::BatchView& batch) {
  begin_until(batch.last_offset());
  wire::RecordIterator records(batch.records(), batch.record_count());
  const auto record = records.next();
  if (!record) return true;  // emptied by an earlier compaction
  const Result<wire::ControlType> type = wire::parse_control_key(record->key.value_or(Bytes()));
  if (type && *type == wire::ControlType::kCommit)
    return committed_.erase(batch.producer_id()) == 0;
  if (!type || *type != wire::ControlType::kAbort) return false;
  const auto open = aborted_.find(batch.producer_id());
  if (open == aborted_.end()) return true;
  const bool has_data = open->second.has_data;
  if (has_data) kept_.push_back(open->second.transaction);
  aborted_.erase(open);
  return !has_data;
}

CompactionFilter::CompactionFilter(const NewestOffsets& newest,
                                   const producer::ProducerState& producers, Offset end,
                                   CompactionTimes times, StorageRules rules)
    : newest_(newest), end_(end), times_(times), rules_(rules) {
  for (const auto& [id, entry] : producers.entries) {
    LastBatch& last = last_batches_[id];
    last.epoch = entry.epoch;
    if (const producer::WindowBatch* newest_batch = entry.newest())
      last.data_end = newest_batch->last_offset;
    for (int i = 0; i < entry.window_size; ++i)
      if (entry.window[i].last_offset < end) last.compacted_end = entry.window[i].last_offset;
  }
}

// Compares offsets, because a producer may have used the same sequences twice (B46).
bool CompactionFilter::is_last_of_producer(const wire::BatchView& batch) const {
  if (!batch.has_producer() || !rules_.keep_last_batch_of_producer) return false;
  const auto last = last_batches_.find(batch.producer_id());
  if (last == last_batches_.end()) return false;
  if (last->second.compacted_end == batch.last_offset()) return true;
  if (last->second.data_end) return *last->second.data_end == batch.last_offset();
  return batch.is_control() && batch.producer_epoch() == last->second.epoch;
}

bool CompactionFilter::keeps_tombstones(const wire::BatchView& batch) const {
  // B43: the behaviour of Apache Kafka before KIP-534.
  if (!rules_.keep_tombstones_after_first_compaction)
    return times_.now_ms < batch.max_timestamp() + times_.delete_retention_ms;
  return !batch.has_delete_horizon() || times_.now_ms < batch.base_timestamp();
}

Result<std::optional<Slice>> CompactionFilter::filter(const Slice& whole) {
  const wire::BatchView batch(whole.view());
  const bool is_past_horizon =
      batch.has_delete_horizon() && batch.base_timestamp() <= times_.now_ms;
  const bool is_spent_marker = batch.is_control() && transactions_.is_needless_marker(batch);
  const bool drops_all =
      batch.is_control() ? is_spent_marker && is_past_horizon : transactions_.is_aborted(batch);
  return rewrite(whole, drops_all, is_spent_marker);
}

Result<std::optional<Slice>> CompactionFilter::rewrite(const Slice& whole, bool drops_all,
                                                       bool is_spent_marker) {
  const wire::BatchView batch(whole.view());
  const bool may_have_tombstones = keeps_tombstones(batch);
  std::vector<KeptRecord> kept;
  bool has_tombstone = false;
  Slice plain;  // owns the bytes to which `kept` refers
  if (!drops_all) {
    TRY_ASSIGN(plain, wire::plain_records(whole, kPlainBytesMax));
    wire::RecordIterator records(plain.view(), batch.record_count());
    while (const auto record = records.next()) {
      const Offset offset = record->offset_in(batch);
      const bool is_judged = !batch.is_control() && offset < newest_.end();
      const bool is_newest = record->key && offset >= newest_.find(*record->key);
      const bool stays = !is_judged || (is_newest && (record->value || may_have_tombstones));
      if (!stays) continue;
      has_tombstone |= !batch.is_control() && !record->value;
      kept.push_back({offset, *record});
    }
    if (!records.finished()) return fail(ErrorCode::kCorrupt, "malformed records in a batch");
  }
  if (kept.empty()) {
    // Keep the last batch of the compacted part, because it marks where that part ends.
    const bool stays = is_last_of_producer(batch) || batch.next_offset() == end_;
    return stays ? std::optional(wire::empty_batch(batch)) : std::nullopt;
  }
  std::optional<int64_t> horizon_ms;
  if (batch.has_delete_horizon()) horizon_ms = batch.base_timestamp();
  const bool begins_waiting = !horizon_ms && (has_tombstone || is_spent_marker);
  if (begins_waiting) horizon_ms = times_.now_ms + times_.delete_retention_ms;
  if (!begins_waiting && static_cast<int32_t>(kept.size()) == batch.record_count()) return whole;
  TRY_ASSIGN(Slice shorter, build(batch, kept, horizon_ms));
  return std::optional(std::move(shorter));
}

}  // namespace faultline::log
