// SPDX-License-Identifier: Apache-2.0
// Opens, flushes and closes a log. The order of syncs matters: first the records, then the indexes
// and snapshots of finished segments, then the epochs, then the file names. Only after that does
// the recovery point advance, because recovery trusts everything before it.
#include "broker/log/log.h"

#include <algorithm>

#include "broker/base/assert.h"
#include "broker/history/states.h"
#include "broker/log/directory_files.h"
#include "broker/log/file_names.h"
#include "broker/log/log_recovery.h"
#include "broker/log/producer_snapshot.h"
#include "broker/log/whole_file.h"

namespace faultline::log {

Log::Log(LogState state) : LogState(std::move(state)), background_(env_.executor) {}

Log::~Log() = default;

Task<Result<std::unique_ptr<Log>>> Log::open(StorageEnv env, LogRules rules, LogOptions options) {
  CO_TRY_ASSIGN(LogState state, co_await recover_log(env, rules, std::move(options)));
  co_return std::make_unique<Log>(std::move(state));
}

Result<void> Log::check_usable() const {
  if (is_fenced_) return fail(ErrorCode::kFenced, partition().to_string());
  if (is_closed_) return fail(ErrorCode::kClosed, partition().to_string());
  return {};
}

Error Log::fence(const Error& cause, const char* what) {
  // A cancelled wait is not a disk error.
  if (cause.code == ErrorCode::kCancelled) return cause;
  if (!is_fenced_) tracer_->tell<history::LogFenced>(std::string(what) + ": " + cause.to_string());
  is_fenced_ = true;
  changed_.notify_all();
  return Error(ErrorCode::kFenced, cause.to_string());
}

Task<Result<void>> Log::flush_up_to(Offset offset) {
  // Truncations and removals must become durable as well; after a crash, also those of the previous
  // process.
  while (recovery_point_ < std::min(offset, log_end_offset_) || has_unsynced_names_) {
    CO_TRY(check_usable());
    CO_TRY_ASSIGN(const Mutex::Guard turn, co_await flushing_.lock());
    CO_TRY(check_usable());
    // The previous holder of the lock may have synced this offset, too.
    if (recovery_point_ >= std::min(offset, log_end_offset_) && !has_unsynced_names_) break;
    CO_TRY(co_await flush_in_turn());
  }
  CO_TRY(check_usable());
  co_return Result<void>{};
}

Task<Result<void>> Log::flush_in_turn() {
  const SegmentList::Pin pin(segments_);
  const Offset from = recovery_point_;
  const Offset to = log_end_offset_;
  const Segment* active = &segments_.active();
  std::vector<Segment*> dirty;
  for (Segment* segment : segments_.pointers()) {
    const bool lacks_index = segment != active && segment->needs_index_files();
    const bool may_be_cut = segment == active && has_unsynced_names_;
    if (segment->end_offset() > from || lacks_index || may_be_cut) dirty.push_back(segment);
  }
  unflushed_since_.reset();
  unflushed_records_ = 0;
  Result<void> flushed = co_await flush_files(dirty, active);
  // With the rule disabled: retry the fsync and trust its result, a common bug for years (B31).
  const bool may_retry = !flushed && flushed.error().code == ErrorCode::kIo;
  if (may_retry && !rules_.storage.fence_on_fsync_error)
    flushed = co_await flush_files(dirty, active);
  if (flushed) {
    recovery_point_ = std::max(recovery_point_, to);
    ASSERT_OP(recovery_point_, <=, log_end_offset_);
    tracer_->tell<history::LogFlushed>(recovery_point_);
    co_return Result<void>{};
  }
  if (!unflushed_since_) unflushed_since_ = env_.clock.now();
  if (flushed.error().code == ErrorCode::kCancelled) co_return flushed;
  co_await leave_unsynced_marker(&env_.disk, options_.directory);
  // B31 (fsyncgate, KAFKA-10778): a retry would succeed although the pages are lost.
  co_return std::unexpected(fence(flushed.error(), "flush"));
}

Task<Result<void>> Log::flush_files(std::vector<Segment*> segments, const Segment* active) {
  for (Segment* segment : segments) {
    CO_TRY(co_await segment->sync_records());
    if (segment == active || !segment->needs_index_files()) continue;
    has_unsynced_names_ = true;
    if (segment->state().lacks_aborted) CO_TRY(co_await load_aborted(segment));
    CO_TRY(co_await segment->write_indexes());
  }
  CO_TRY(co_await write_snapshots());
  if (has_unwritten_epochs_) {
    has_unwritten_epochs_ = false;
    Slice text = Slice::copy_of(format_epochs(epochs_));
    const Result<void> written = co_await replace_file(
        env_.disk, rules_.storage, options_.directory, std::string(kEpochFile), std::move(text));
    if (!written) {
      has_unwritten_epochs_ = true;
      co_return written;
    }
  }
  if (has_unsynced_names_) {
    has_unsynced_names_ = false;
    const Result<void> synced = co_await sync_names(env_.disk, rules_.storage, options_.directory);
    if (!synced) {
      has_unsynced_names_ = true;
      co_return synced;
    }
  }
  co_return Result<void>{};
}

Task<Result<void>> Log::write_snapshots() {
  while (!unwritten_snapshots_.empty()) {
    const Offset offset = unwritten_snapshots_.front().offset;
    Slice content = encode_producer_snapshot(unwritten_snapshots_.front().state);
    const std::string name = file_name(offset, FileKind::kProducerSnapshot);
    CO_TRY(co_await replace_file(env_.disk, rules_.storage, options_.directory, name,
                                 std::move(content)));
    // A truncation may have emptied the list meanwhile.
    if (unwritten_snapshots_.empty() || unwritten_snapshots_.front().offset != offset) continue;
    unwritten_snapshots_.erase(unwritten_snapshots_.begin());
    snapshot_offsets_.push_back(offset);
  }
  co_return Result<void>{};
}

Task<void> Log::flush_in_background(Offset offset) {
  // A failure fences the log, so the next caller receives the error.
  const Result<void> flushed = co_await flush_up_to(offset);
  (void)flushed;
}

producer::VerificationId Log::begin_verification(ProducerId producer, ProducerEpoch epoch,
                                                 int32_t sequence) {
  const int64_t now_ms = env_.clock.wall_now().to_ms();
  return verifications_.begin(producer, epoch, sequence, now_ms);
}

bool Log::is_verified(ProducerId producer, ProducerEpoch epoch, producer::VerificationId id) const {
  return has_open_transaction(producer, epoch) || verifications_.holds(producer, id);
}

void Log::set_high_watermark(Offset offset) {
  const Offset clamped = std::clamp(offset, log_start_offset_, log_end_offset_);
  if (clamped == high_watermark_) return;
  high_watermark_ = clamped;
  forget_committed_ends();
  changed_.notify_all();
}

void Log::expire_producers() {
  const int64_t now_ms = env_.clock.wall_now().to_ms();
  std::vector<ProducerId> expired;
  for (const auto& [id, entry] : producers_.entries) expired.push_back(id);
  producer::expire(producers_, now_ms, options_.config.producer_id_expiration_ms);
  std::erase_if(expired, [this](ProducerId id) { return producers_.entries.contains(id); });
  if (!expired.empty()) tracer_->tell<history::ProducersExpired>(std::move(expired));
  verifications_.expire(now_ms, options_.config.producer_id_expiration_ms);
}

Task<Result<void>> Log::abandon(bool has_moved) {
  is_closed_ = true;
  changed_.notify_all();
  if (!has_moved) tracer_->tell<history::LogDeleted>();
  CO_TRY(co_await background_.join());
  CO_TRY_ASSIGN(const Mutex::Guard writing, co_await writing_.lock());
  CO_TRY_ASSIGN(const Mutex::Guard flushing, co_await flushing_.lock());
  const SegmentList::Pin pin(segments_);
  segments_.replace_all(make_segment(log_end_offset_));
  co_return Result<void>{};
}

Task<Result<void>> Log::set_topic_id(Uuid topic_id) {
  Slice text = Slice::copy_of(format_partition_metadata(topic_id));
  const std::string name(kPartitionMetadataFile);
  const Result<void> written =
      co_await replace_file(env_.disk, rules_.storage, options_.directory, name, std::move(text));
  if (!written) co_return std::unexpected(fence(written.error(), "partition.metadata"));
  options_.topic_id = topic_id;
  co_return Result<void>{};
}

Task<Result<void>> Log::close() {
  CO_TRY(co_await background_.join());
  CO_TRY(co_await flush_up_to(log_end_offset_));
  CO_TRY_ASSIGN(const Mutex::Guard writing, co_await writing_.lock());
  CO_TRY(check_usable());
  // After a clean stop, the next start trusts everything in the files. Remove a partly written
  // batch.
  if (has_unfinished_append_) CO_TRY(co_await prepare_active());
  CO_TRY(co_await flush_up_to(log_end_offset_));
  is_closed_ = true;
  changed_.notify_all();
  const bool is_known = std::ranges::count(snapshot_offsets_, log_end_offset_) > 0;
  if (log_end_offset_ > segments_.first().base_offset() && !is_known)
    unwritten_snapshots_.push_back({log_end_offset_, producers_});
  std::vector<Segment*> unfinished;
  for (Segment* segment : segments_.pointers()) {
    if (segment->needs_index_files()) unfinished.push_back(segment);
  }
  const Result<void> written = co_await flush_files(std::move(unfinished), nullptr);
  if (!written) co_return std::unexpected(fence(written.error(), "close"));
  co_return Result<void>{};
}

}  // namespace faultline::log
