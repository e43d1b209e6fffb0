// SPDX-License-Identifier: Apache-2.0
// Reads, writes and truncates one segment, and keeps its indexes up to date.
#include "broker/log/segment.h"

#include <algorithm>
#include <utility>

#include "broker/base/assert.h"
#include "broker/log/batch_scanner.h"
#include "broker/log/retired_files.h"
#include "broker/log/whole_file.h"

namespace faultline::log {
namespace {

constexpr size_t kIndexFileMax = 64 << 20;
constexpr size_t kTimeSearchChunk = 64 << 10;

Result<bool> not_found_is_false(const Error& error) {
  if (error.code == ErrorCode::kNotFound) return false;
  return std::unexpected(error);
}

}  // namespace

std::string Segment::path(FileKind kind) const {
  return join_path(options_.directory, file_name(state_.base_offset, kind));
}

Task<Result<void>> Segment::open_file() {
  CO_TRY_ASSIGN(file_, co_await disk_.open(path(FileKind::kLog), OpenMode::kReadWrite));
  state_ = SegmentState(state_.base_offset);
  state_.size = file_->size();
  has_indexes_ = state_.size == 0;
  co_return Result<void>{};
}

std::optional<int64_t> Segment::modified_at_ms() const {
  if (file_ == nullptr) return std::nullopt;
  const std::optional<WallTime> at = file_->modified_at();
  return at ? std::optional(at->to_ms()) : std::nullopt;
}

Task<Result<void>> Segment::create_file() { return create_file_as(path(FileKind::kLog)); }

Task<Result<void>> Segment::create_file_as(std::string path) {
  CO_TRY_ASSIGN(file_, co_await disk_.open(path, OpenMode::kCreate));
  start_over();
  CO_TRY(co_await cut_file());  // a removed segment with this name may have reappeared
  co_return Result<void>{};
}

void Segment::start_over() {
  state_ = SegmentState(state_.base_offset);
  has_indexes_ = true;
  has_index_files_ = false;
  may_have_aborted = false;
}

bool Segment::adopt(const BatchFacts& batch) {
  has_index_files_ = false;
  return state_.adopt(batch, options_.index_interval_bytes);
}

Task<Result<void>> Segment::append(Slices bytes, std::vector<BatchFacts> batches) {
  ASSERT(has_indexes_);
  CO_TRY(co_await file_->write_at(state_.size, std::move(bytes)));
  for (const BatchFacts& batch : batches) {
    const bool belongs = adopt(batch);
    ASSERT(belongs);
  }
  co_return Result<void>{};
}

void Segment::put_aborted(std::vector<AbortedTransaction> found, Offset end) {
  // Keep the transactions that ended in appends made meanwhile.
  for (const AbortedTransaction& one : state_.aborted)
    if (one.last_offset >= end) found.push_back(one);
  state_.aborted = std::move(found);
  state_.lacks_aborted = false;
}

Task<Result<void>> Segment::cut_file() {
  if (file_ == nullptr || file_->size() == state_.size) co_return Result<void>{};
  CO_TRY(co_await file_->truncate(state_.size));
  // The truncated bytes must not reappear after batches that are appended in their place.
  const Result<void> synced = co_await sync_change();
  co_return synced;
}

Task<Result<void>> Segment::repair_epochs(LeaderEpoch latest, LeaderEpoch mended) {
  if (file_ == nullptr) co_return Result<void>{};
  std::vector<std::pair<uint64_t, Slice>> headers;  // with their positions in the file
  uint64_t position = 0;
  const auto mend = [&](const wire::BatchView& batch) {
    if (batch.leader_epoch() > latest) {
      Buffer header;
      header.append(batch.bytes().first(wire::kBatchHeaderSize));
      wire::set_leader_epoch({header.data(), header.size()}, mended);
      headers.emplace_back(position, std::move(header).freeze());
    }
    position += batch.size();
  };
  CO_TRY(co_await walk_batches(*file_, state_.size, mend));
  if (headers.empty()) co_return Result<void>{};
  for (auto& [at, header] : headers) {
    Slices bytes;
    bytes.push_back(std::move(header));
    CO_TRY(co_await file_->write_at(at, std::move(bytes)));
  }
  const Result<void> synced = co_await sync_change();
  co_return synced;
}

Task<Result<void>> Segment::sync_change() {
  const Result<void> synced = co_await file_->sync();
  // B31: the next process would find the change in the file although the disk does not have it.
  if (!synced && synced.error().code == ErrorCode::kIo)
    co_await leave_unsynced_marker(&disk_, options_.directory);
  co_return synced;
}

Task<Result<void>> Segment::truncate_to(Offset offset) {
  if (offset >= end_offset()) co_return Result<void>{};
  CO_TRY(co_await load_indexes());
  const uint64_t end = state_.size;
  CO_TRY(co_await remove_index_files());
  state_.rewind(offset);
  BatchScanner scanner(*file_, state_.size, end);
  bool is_done = false;
  while (!is_done) {
    CO_TRY_ASSIGN(const Slice run, co_await scanner.next_run());
    BatchWalk walk(run.view());
    auto batch = walk.next();
    is_done = !batch;
    while (batch && !is_done) {
      is_done = batch->last_offset() >= offset || !adopt(BatchFacts::of(*batch));
      batch = walk.next();
    }
  }
  CO_TRY(co_await cut_file());
  co_return Result<void>{};
}

Task<Result<void>> Segment::adopt_until(uint64_t end, SegmentState* into) {
  BatchScanner scanner(*file_, into->size, end);
  while (true) {
    CO_TRY_ASSIGN(const Slice run, co_await scanner.next_run());
    if (run.empty()) break;
    BatchWalk walk(run.view());
    while (const auto batch = walk.next()) {
      if (!into->adopt(BatchFacts::of(*batch), options_.index_interval_bytes))
        co_return Result<void>{};
    }
  }
  co_return Result<void>{};
}

Task<Result<void>> Segment::find_end() {
  CO_TRY(co_await load_indexes());
  state_.rewind(INT64_MAX);
  CO_TRY(co_await adopt_until(file_->size(), &state_));
  co_return Result<void>{};
}

Task<Result<void>> Segment::sync_records() {
  if (file_ == nullptr) co_return Result<void>{};
  CO_TRY(co_await file_->sync());
  co_return Result<void>{};
}

Task<Result<void>> Segment::write_index_file(FileKind kind, Slice content) {
  if (is_repairing_indexes_) {
    const StorageRules rules;
    co_return co_await replace_file(disk_, rules, options_.directory,
                                    file_name(state_.base_offset, kind), std::move(content));
  }
  const std::string name = path(kind);
  CO_TRY_ASSIGN(std::unique_ptr<File> file, co_await disk_.open(name, OpenMode::kCreate));
  if (file->size() > content.size()) CO_TRY(co_await file->truncate(content.size()));
  if (!content.empty()) {
    Slices bytes;
    bytes.push_back(std::move(content));
    CO_TRY(co_await file->write_at(0, std::move(bytes)));
  }
  CO_TRY(co_await file->sync());
  co_return Result<void>{};
}

Task<Result<void>> Segment::write_indexes() {
  if (!needs_index_files()) co_return Result<void>{};
  state_.time_index.append(state_.largest.timestamp_ms, state_.largest.relative_offset);
  // This one comes first: if the others are there, a missing one means that nothing was aborted.
  if (!state_.aborted.empty()) {
    Slice content = encode_transaction_index(state_.aborted);
    CO_TRY(co_await write_index_file(FileKind::kTransactionIndex, std::move(content)));
  } else if (may_have_aborted) {  // the existing file was invalid
    CO_TRY(co_await remove_file(FileKind::kTransactionIndex));
  }
  CO_TRY(co_await write_index_file(FileKind::kOffsetIndex, state_.offset_index.encode()));
  CO_TRY(co_await write_index_file(FileKind::kTimeIndex, state_.time_index.encode()));
  has_index_files_ = true;
  is_repairing_indexes_ = false;
  co_return Result<void>{};
}

Task<Result<void>> Segment::remove_file(FileKind kind) {
  const Result<void> removed = co_await disk_.remove(path(kind));
  if (!removed && removed.error().code != ErrorCode::kNotFound) co_return removed;
  co_return Result<void>{};
}

Task<Result<void>> Segment::remove_index_files() {
  has_index_files_ = false;
  CO_TRY(co_await remove_file(FileKind::kOffsetIndex));
  CO_TRY(co_await remove_file(FileKind::kTimeIndex));
  CO_TRY(co_await remove_file(FileKind::kTransactionIndex));
  co_return Result<void>{};
}

Task<Result<void>> Segment::remove_files(RetiredFiles* retired, int64_t delay_ms,
                                         bool keeps_snapshot) {
  has_index_files_ = false;
  for (const FileKind kind :
       {FileKind::kOffsetIndex, FileKind::kTimeIndex, FileKind::kTransactionIndex,
        FileKind::kProducerSnapshot, FileKind::kLog}) {
    if (kind == FileKind::kProducerSnapshot && keeps_snapshot) continue;
    if (retired == nullptr) {
      CO_TRY(co_await remove_file(kind));
    } else {
      std::string name = path(kind);
      CO_TRY(co_await retired->retire(std::move(name), delay_ms));
    }
  }
  co_return Result<void>{};
}

Task<Result<std::optional<FoundRange>>> Segment::read(Offset offset, Offset limit, size_t bytes_max,
                                                      bool at_least_one) {
  if (!is_loaded()) CO_TRY(co_await load_indexes());
  RangeRequest request{.offset = offset,
                       .limit = limit,
                       .bytes_max = bytes_max,
                       .at_least_one = at_least_one,
                       .end = state_.size,
                       .end_offset = state_.end_offset,
                       .expected = state_.base_offset};
  if (const auto place = state_.newest.before(offset)) {
    request.position = place->position;
    request.expected = place->base_offset;
  } else if (const auto entry = state_.offset_index.entry_before(relative(offset))) {
    request.position = static_cast<uint64_t>(entry->position);
    // B42: an incorrect entry would make the reader skip the records that it requested.
    if (options_.rebuild_index_if_invalid)
      request.entry_offset = state_.base_offset + entry->relative_offset;
    else
      request.expected = 0;
  }
  if (is_long(request)) {
    CO_TRY_ASSIGN(std::optional<FoundRange> found, co_await find_by_headers(*file_, request));
    if (found) co_return found;
  }
  co_return co_await find_by_walking(request);
}

Task<Result<std::optional<FoundRange>>> Segment::find_by_walking(RangeRequest request) {
  // A chunk must contain at least a complete header to be recognised as a batch.
  size_t want = std::max(request.bytes_max + static_cast<size_t>(options_.index_interval_bytes),
                         size_t{wire::kBatchHeaderSize});
  while (request.position < request.end) {
    const uint64_t left = request.end - request.position;
    const size_t length = std::min<uint64_t>(want, left);
    CO_TRY_ASSIGN(const Slice chunk, co_await file_->read_at(request.position, length));
    const ChunkCut cut = cut_batches(chunk.view(), request);
    if (cut.is_found)
      co_return FoundRange{chunk.subslice(cut.start, cut.end - cut.start), cut.next_offset};
    if (cut.start > 0 && !cut.is_bad) {
      request.position += cut.start;
      continue;
    }
    // There is no complete batch: either it is longer than the chunk, or these bytes are not a
    // batch.
    Result<size_t> size = 0;
    if (chunk.size() >= wire::kBatchOverhead) size = wire::batch_size_at(chunk.view());
    if (!cut.is_bad && size && *size > length && *size <= left) {
      want = *size;
      continue;
    }
    if (!request.entry_offset) co_return fail(ErrorCode::kCorrupt, path(FileKind::kLog));
    // This is not the batch to which the index pointed. Search again without the index.
    reached(history::LogMark::kIndexMisled);
    request.entry_offset.reset();
    request.expected = state_.base_offset;
    request.position = 0;
  }
  co_return std::optional<FoundRange>();
}

Task<Result<Slice>> Segment::find_batch_by_time(int64_t timestamp_ms, Offset offset) {
  CO_TRY(co_await load_indexes());
  const TimeEntry floor = state_.time_index.floor(timestamp_ms);
  const int64_t start = std::max<int64_t>(relative(offset), floor.relative_offset);
  const uint64_t end = state_.size;
  BatchScanner scanner(*file_, state_.offset_index.position_before(start), end, kTimeSearchChunk);
  while (true) {
    CO_TRY_ASSIGN(const Slice run, co_await scanner.next_run());
    if (run.empty()) co_return Slice();
    BatchWalk walk(run.view());
    size_t batch_start = 0;
    while (const auto batch = walk.next()) {
      if (batch->last_offset() >= offset && batch->max_timestamp() >= timestamp_ms)
        co_return run.subslice(batch_start, batch->size());
      batch_start = walk.position();
    }
  }
}

Task<Result<TimeEntry>> Segment::largest_timestamp() {
  if (!has_indexes_ && state_.largest.timestamp_ms < 0) {
    // After a start, retention queries every segment of every log. This does not count as a use
    // that keeps the indexes in memory.
    CO_TRY(co_await load_indexes_unmarked());
    if (!was_used_) drop_unused_indexes();
  }
  co_return state_.largest;
}

Task<Result<int64_t>> Segment::first_timestamp() {
  if (state_.first_timestamp_ms < 0 && state_.size >= wire::kBatchHeaderSize) {
    CO_TRY_ASSIGN(const Slice header, co_await file_->read_at(0, wire::kBatchHeaderSize));
    if (header.size() < wire::kBatchHeaderSize)
      co_return fail(ErrorCode::kCorrupt, path(FileKind::kLog));
    state_.first_timestamp_ms = wire::BatchView(header.view()).max_timestamp();
  }
  co_return state_.first_timestamp_ms;
}

bool Segment::is_index_full(int64_t segment_index_bytes) const {
  const auto offset_entries = static_cast<int64_t>(state_.offset_index.entries().size());
  const auto time_entries = static_cast<int64_t>(state_.time_index.entries().size());
  // One time entry is reserved for the last one, as in Kafka.
  return offset_entries >= segment_index_bytes / static_cast<int64_t>(OffsetIndex::kEntrySize) ||
         time_entries >= segment_index_bytes / static_cast<int64_t>(TimeIndex::kEntrySize) - 1;
}

Task<Result<bool>> Segment::read_index_files(SegmentState* into) {
  const std::string offset_path = path(FileKind::kOffsetIndex);
  const std::string time_path = path(FileKind::kTimeIndex);
  const Result<Slice> offset_bytes = co_await read_file(disk_, offset_path, kIndexFileMax);
  if (!offset_bytes) co_return not_found_is_false(offset_bytes.error());
  const Result<Slice> time_bytes = co_await read_file(disk_, time_path, kIndexFileMax);
  if (!time_bytes) co_return not_found_is_false(time_bytes.error());
  // The end offset of the active segment is not known yet.
  const int64_t offsets_max =
      into->end_offset > into->base_offset ? relative(into->end_offset) : int64_t{INT32_MAX};
  const auto file_size = static_cast<int64_t>(into->size);
  auto offsets = OffsetIndex::decode(offset_bytes->view(), file_size);
  auto times = TimeIndex::decode(time_bytes->view(), offsets_max);
  // B42: an index that contradicts its segment would send readers to the wrong position.
  if (!options_.rebuild_index_if_invalid) {
    offsets = OffsetIndex::decode_unchecked(offset_bytes->view());
    times = TimeIndex::decode_unchecked(time_bytes->view());
  }
  if (!offsets || !times) co_return false;
  into->offset_index = std::move(*offsets);
  into->time_index = std::move(*times);
  into->largest = into->time_index.last();
  co_return true;
}

// Most segments have no such file. If the other index files are missing as well, it may have been
// lost.
Task<Result<void>> Segment::read_aborted(bool has_other_indexes, SegmentState* into) {
  const std::string name = path(FileKind::kTransactionIndex);
  const Result<Slice> bytes = co_await read_file(disk_, name, kIndexFileMax);
  if (!bytes) {
    into->lacks_aborted = !has_other_indexes;
    if (bytes.error().code == ErrorCode::kNotFound) co_return Result<void>{};
    co_return std::unexpected(bytes.error());
  }
  const Offset end = into->end_offset > into->base_offset ? into->end_offset : INT64_MAX;
  auto aborted = decode_transaction_index(bytes->view());
  into->lacks_aborted = !aborted || !may_belong_to(*aborted, into->base_offset, end);
  if (!into->lacks_aborted) into->aborted = std::move(*aborted);
  co_return Result<void>{};
}

void Segment::drop_unused_indexes() {
  const bool was_used = std::exchange(was_used_, false);
  if (was_used || !has_indexes_ || !has_index_files_ || size() == 0) return;
  state_.offset_index = {};
  state_.time_index = {};
  state_.aborted = {};
  has_indexes_ = false;
}

Task<Result<void>> Segment::load_indexes() {
  was_used_ = true;
  CO_TRY(co_await load_indexes_unmarked());
  co_return Result<void>{};
}

Task<Result<void>> Segment::load_indexes_unmarked() {
  if (has_indexes_) co_return Result<void>{};
  // Other tasks may use this segment meanwhile, so build the new state separately and install it in
  // one step.
  SegmentState loaded(state_.base_offset);
  loaded.size = state_.size;
  loaded.end_offset = state_.end_offset;
  CO_TRY_ASSIGN(const bool is_valid, co_await read_index_files(&loaded));
  if (!is_valid) {
    reached(history::LogMark::kIndexRebuilt);
    loaded = SegmentState(state_.base_offset);
    CO_TRY(co_await adopt_until(state_.size, &loaded));
  }
  CO_TRY(co_await read_aborted(is_valid, &loaded));
  if (has_indexes_) co_return Result<void>{};
  loaded.size = state_.size;
  loaded.end_offset = std::max(loaded.end_offset, state_.end_offset);
  state_ = std::move(loaded);
  has_indexes_ = true;
  has_index_files_ = is_valid && !state_.lacks_aborted;
  is_repairing_indexes_ = !has_index_files_;
  co_return Result<void>{};
}

}  // namespace faultline::log
