// SPDX-License-Identifier: Apache-2.0
// Recovery of a partition's directory. Producer sequences are not checked here, because
// coordinators repeat them.
#include "broker/log/log_recovery.h"

#include <algorithm>

#include "broker/log/batch_scanner.h"
#include "broker/log/compaction.h"
#include "broker/log/directory_files.h"
#include "broker/log/file_names.h"
#include "broker/log/known_names.h"
#include "broker/log/rebuilt_state.h"
#include "broker/log/retired_files.h"
#include "broker/log/salvage.h"
#include "broker/log/whole_file.h"

namespace faultline::log {
namespace {

constexpr size_t kSmallFileMax = 16 << 20;

// B33: nothing after a bad batch, such as a torn one, belongs to the log.
// NOLINTNEXTLINE(readability-function-size): a batch, its neighbours, and the rules
bool is_recoverable(const wire::BatchView& batch, Offset expected, std::optional<Offset> next_base,
                    LeaderEpoch latest_epoch, const StorageRules& rules) {
  // A torn write can leave a batch with a valid header and invalid records.
  const bool is_valid = !rules.verify_crc_on_recovery || batch.crc_is_valid();
  if (!rules.stop_at_first_bad_batch) return true;
  return is_valid && follows_on(batch, expected, next_base) && epoch_fits(batch, latest_epoch);
}

class Recovery : public LogState {
 public:
  Recovery(StorageEnv env, LogRules rules, LogOptions options)
      : LogState(env, rules, std::move(options)), salvage_(env.disk, rules_.storage, *tracer_) {}
  Task<Result<void>> run();

 private:
  Task<Result<void>> settle();
  Task<Result<void>> write_segments_anew();
  Task<Result<void>> load_metadata();
  Task<Result<bool>> load_epochs();
  Task<Result<void>> load_segments();
  Task<Result<void>> learn_epochs();
  Task<Result<void>> load_clean_end();
  Task<Result<void>> note_missing_end();
  Task<Result<void>> recover();
  Task<Result<bool>> recover_segment(Segment* segment, std::optional<Offset> next_segment);
  Task<Result<void>> drop_segments(size_t from);
  // Returns whether the offsets between two batches were lost in a crash. Compaction also removes
  // offsets, and so do replicas that copy a compacted log. Below the recovery point, all records
  // were flushed, so only a compaction can have removed them.
  bool is_hole(Offset from, Offset to) const;
  // Marks the partition if offsets are missing after `end`: a later recovery may know less, for
  // example after a power loss.
  Task<Result<void>> mark_gaps(Offset end);
  // Starts an epoch at the offset in the checkpoint if the batches allow it: compaction may have
  // removed the first batches of the epoch.
  void begin_told_epoch(const wire::BatchView& batch, Offset end_before);
  Task<Result<void>> remove_stray_snapshots();
  bool has_file(Offset base_offset, FileKind kind) const {
    return std::ranges::binary_search(files_, SegmentFileName{base_offset, kind});
  }

  Salvage salvage_;
  std::vector<SegmentFileName> files_;           // sorted
  std::vector<epochs::EpochStart> told_epochs_;  // from the checkpoint
  std::vector<history::Batch> scanned_;
};

Task<Result<void>> Recovery::run() {
  CO_TRY_ASSIGN(std::vector<DirectoryEntry> entries, co_await env_.disk.list(options_.directory));
  if (has_cleaning_remains(entries)) {
    CO_TRY_ASSIGN(
        std::vector<history::LogCompacted> done,
        co_await finish_cleaning(&env_.disk, rules_.storage, options_.directory, entries));
    for (const history::LogCompacted& each : done)
      tracer_->tell<history::LogCompacted>(each.start_offset, each.end_offset, each.left,
                                           each.bytes);
    CO_TRY_ASSIGN(entries, co_await env_.disk.list(options_.directory));
  }
  for (const DirectoryEntry& entry : entries) {
    if (entry.name.ends_with(kRetiredSuffix) && is_partition_file(entry.name)) {
      const std::string path = join_path(options_.directory, entry.name);
      CO_TRY(co_await env_.disk.remove(path));
    }
    const auto file = parse_file_name(entry.name);
    if (file && !entry.is_directory) files_.push_back(*file);
  }
  std::ranges::sort(files_);
  const auto has = [&entries](std::string_view name) {
    return std::ranges::count(entries, name, &DirectoryEntry::name) > 0;
  };
  options_.was_compacted |= has(kGapsMarkerFile);
  if (has(kPartitionMetadataFile)) CO_TRY(co_await load_metadata());
  bool knows_epochs = true;
  if (has(kEpochFile)) {
    CO_TRY_ASSIGN(knows_epochs, co_await load_epochs());
  }
  // B31: an earlier process had a failed fsync, and the page cache is still the same.
  if (has(kUnsyncedMarkerFile) && rules_.storage.distrust_cache_after_fsync_error)
    CO_TRY(co_await write_segments_anew());
  CO_TRY(co_await load_segments());
  CO_TRY(co_await salvage_.check_formats(segments_.pointers()));
  if (!knows_epochs) CO_TRY(co_await learn_epochs());
  if (options_.was_clean)
    CO_TRY(co_await load_clean_end());
  else
    CO_TRY(co_await recover());
  CO_TRY(co_await settle());
  co_return Result<void>{};
}

// Combines the offsets from the checkpoints with those found in the segments.
Task<Result<void>> Recovery::settle() {
  log_start_offset_ = std::max(options_.log_start_offset, segments_.first().base_offset());
  // If records before the log start were lost as well, the log would end before its start. Start at
  // the log start then, so that offsets are not reused.
  if (log_end_offset_ < log_start_offset_) CO_TRY(co_await reset_to(log_start_offset_));
  CO_TRY(co_await remove_stray_snapshots());
  if (epochs_.truncate_from_end(log_end_offset_)) has_unwritten_epochs_ = true;
  if (epochs_.truncate_from_start(segments_.first().base_offset())) has_unwritten_epochs_ = true;

  high_watermark_ = options_.high_watermark;
  // B37 (KIP-101): the checkpoint may be ahead of the data.
  if (rules_.storage.clamp_high_watermark_to_log_end)
    high_watermark_ = std::min(high_watermark_, log_end_offset_);
  high_watermark_ = std::max(high_watermark_, log_start_offset_);
  forget_committed_ends();
  tracer_->tell<history::LogRecovered>(log_start_offset_, log_end_offset_, options_.was_clean,
                                       std::move(scanned_), high_watermark_);
  emit_rebuilt_state(env_.probe, *this);
  const Segment& active = segments_.active();
  if (active.has_file())
    tracer_->tell<history::LogFile>(active.path(FileKind::kLog), active.base_offset());
  co_return Result<void>{};
}

Task<Result<void>> Recovery::write_segments_anew() {
  tracer_->reached(history::LogMark::kWrittenAnew);
  for (const SegmentFileName& file : files_) {
    if (file.kind != FileKind::kLog) continue;
    CO_TRY(co_await rewrite_file(&env_.disk, rules_.storage, options_.directory,
                                 file_name(file.base_offset, file.kind)));
  }
  CO_TRY(co_await env_.disk.remove(join_path(options_.directory, kUnsyncedMarkerFile)));
  co_return Result<void>{};
}

Task<Result<void>> Recovery::load_metadata() {
  const std::string path = join_path(options_.directory, kPartitionMetadataFile);
  CO_TRY_ASSIGN(const Slice text, co_await read_file(env_.disk, path, kSmallFileMax));
  const Result<Uuid> topic_id = parse_partition_metadata(text.text());
  // Treat an unreadable file like a missing one, which can also occur after an upgrade.
  // LogManager::create() knows the topic id and writes the file again.
  if (!topic_id) co_return Result<void>{};
  if (!options_.topic_id.is_zero() && options_.topic_id != *topic_id)
    co_return fail(ErrorCode::kCorrupt, path + ": contains the id of another topic");
  options_.topic_id = *topic_id;
  co_return Result<void>{};
}

// Returns false if the file cannot be parsed.
Task<Result<bool>> Recovery::load_epochs() {
  const std::string path = join_path(options_.directory, kEpochFile);
  CO_TRY_ASSIGN(const Slice text, co_await read_file(env_.disk, path, kSmallFileMax));
  auto epochs = parse_epochs(text.text());
  if (epochs) epochs_ = std::move(*epochs);
  co_return epochs.has_value();
}

Task<Result<void>> Recovery::load_segments() {
  const int64_t now_ms = retention_clock_.now_ms();
  for (const SegmentFileName& file : files_) {
    if (file.kind == FileKind::kProducerSnapshot) snapshot_offsets_.push_back(file.base_offset);
    if (file.kind != FileKind::kLog) continue;
    auto segment = make_segment(file.base_offset);
    CO_TRY(co_await segment->open_file());
    // A segment that has lost its other index files may have lost this one, too.
    segment->may_have_aborted =
        has_file(file.base_offset, FileKind::kTransactionIndex) ||
        (segment->size() > 0 && !has_file(file.base_offset, FileKind::kOffsetIndex));
    // Records may have no timestamp. If the file has none either, their age counts from this start.
    segment->appended_at_ms = now_ms;
    if (!segments_.empty()) segments_.active().set_end_offset(file.base_offset);
    segments_.push_back(std::move(segment));
  }
  if (!segments_.empty()) co_return Result<void>{};
  auto segment = make_segment(options_.log_start_offset);
  // An empty log that starts at offset 0 needs no file. The first append creates one.
  if (options_.log_start_offset > 0) {
    CO_TRY(co_await segment->create_file());
    has_unsynced_names_ = true;
  }
  segments_.push_back(std::move(segment));
  co_return Result<void>{};
}

// Rebuilds the epochs from the batches, each of which contains its epoch.
Task<Result<void>> Recovery::learn_epochs() {
  const auto learn = [this](const wire::BatchView& batch) {
    epochs_.assign_if_newer(batch.leader_epoch(), batch.base_offset());
  };
  for (Segment* segment : segments_.pointers())
    if (segment->has_file())
      CO_TRY(co_await walk_batches(segment->file(), segment->file_size(), learn));
  has_unwritten_epochs_ = true;
  co_return Result<void>{};
}

Task<Result<void>> Recovery::load_clean_end() {
  Segment& active = segments_.active();
  if (active.has_file()) CO_TRY(co_await active.find_end());
  // A clean stop leaves only complete batches. Anything after them is truncated like a torn write.
  CO_TRY(co_await salvage_.before_cut(&active));
  CO_TRY(co_await active.cut_file());
  log_end_offset_ = recovery_point_ = active.end_offset();
  CO_TRY(co_await note_missing_end());
  CO_TRY(co_await load_producers(log_end_offset_));
  co_return Result<void>{};
}

// A clean stop records the end of the log in its checkpoints and as the name of a snapshot. A log
// that ends before that was changed while the broker was stopped, or by the disk.
Task<Result<void>> Recovery::note_missing_end() {
  Offset recorded = std::max(options_.recovery_point, options_.high_watermark);
  for (const Offset offset : snapshot_offsets_) recorded = std::max(recorded, offset);
  if (recorded <= log_end_offset_) co_return Result<void>{};
  missing_records_ = recorded - log_end_offset_;
  // These describe records that are missing, and other records will get their offsets.
  CO_TRY(co_await remove_snapshots_beyond(log_end_offset_));
  co_return Result<void>{};
}

Task<Result<void>> Recovery::recover() {
  const SegmentList::Pin pin(segments_);
  // The segment that ends at the recovery point may have been flushed while it was the active one.
  // Then its records are durable, but the process may have died while writing its indexes.
  const bool is_last_included = rules_.storage.recover_last_flushed_segment;
  const Offset from = options_.recovery_point - (is_last_included ? 1 : 0);
  const size_t first = segments_.floor(std::max<Offset>(from, 0));
  const Offset first_base = segments_[first].base_offset();
  for (size_t i = first; i < segments_.size(); ++i) {
    const Offset base = segments_[i].base_offset();
    if (has_file(base, FileKind::kOffsetIndex) || has_file(base, FileKind::kTransactionIndex))
      CO_TRY(co_await segments_[i].remove_index_files());
  }
  CO_TRY(co_await load_producers(first_base));

  // The previous process may have died between creating a segment and syncing its name.
  has_unsynced_names_ = true;
  // Later entries in the checkpoint may belong to batches that have been truncated since.
  told_epochs_ = epochs_.entries();
  if (epochs_.truncate_from_end(first_base)) has_unwritten_epochs_ = true;

  CO_TRY(co_await remove_snapshots_beyond(first_base));

  Offset end_offset = first_base;
  for (size_t i = first; i < segments_.size(); ++i) {
    Segment& segment = segments_[i];
    // B33: a segment that does not continue the batches before it does not belong to this log.
    // Only compaction leaves gaps.
    const bool is_apart =
        segment.base_offset() < end_offset || is_hole(end_offset, segment.base_offset());
    bool is_whole = false;
    if (!is_apart || !rules_.storage.stop_at_first_bad_batch) {
      const bool has_snapshot = std::ranges::count(snapshot_offsets_, segment.base_offset()) > 0;
      if (i > 0 && !has_snapshot)
        unwritten_snapshots_.push_back({segment.base_offset(), producers_});
      std::optional<Offset> next_segment;
      if (i + 1 < segments_.size()) next_segment = segments_[i + 1].base_offset();
      CO_TRY_ASSIGN(is_whole, co_await recover_segment(&segment, next_segment));
      end_offset = segment.end_offset();
    }
    if (is_whole || !rules_.storage.stop_at_first_bad_batch) continue;
    const size_t keep = is_apart ? i : i + 1;
    CO_TRY(co_await drop_segments(keep));
    break;
  }
  CO_TRY(co_await mark_gaps(first_base));
  log_end_offset_ = segments_.active().end_offset();
  recovery_point_ = std::min(options_.recovery_point, log_end_offset_);
  if (log_end_offset_ > first_base) unflushed_since_ = env_.clock.now();
  co_return Result<void>{};
}

bool Recovery::is_hole(Offset from, Offset to) const {
  const bool may_be_lost = !options_.config.is_compacted && !options_.was_compacted &&
                           !options_.has_all_writes && rules_.storage.end_log_at_hole &&
                           rules_.storage.stop_at_first_bad_batch;
  return may_be_lost && from < to && to > options_.recovery_point;
}

Task<Result<void>> Recovery::mark_gaps(Offset end) {
  bool has_gaps = false;
  for (const history::Batch& batch : scanned_) {
    has_gaps |= batch.base_offset > end;
    end = batch.last_offset + 1;
  }
  if (!has_gaps || options_.was_compacted || !options_.has_all_writes) co_return Result<void>{};
  const std::string path = join_path(options_.directory, kGapsMarkerFile);
  CO_TRY_ASSIGN(const std::unique_ptr<File> marker,
                co_await env_.disk.open(path, OpenMode::kCreate));
  CO_TRY(co_await sync_names(env_.disk, rules_.storage, directory()));
  options_.was_compacted = true;
  co_return Result<void>{};
}

Task<Result<void>> Recovery::drop_segments(size_t from) {
  if (from < segments_.size()) tracer_->reached(history::LogMark::kSegmentsDropped);
  for (Segment* segment : segments_.pointers(from))
    CO_TRY(co_await salvage_.before_removal(segment));
  CO_TRY(co_await remove_segments(from, segments_.size()));
  // The removed segments must not reappear after records that are appended in their place.
  CO_TRY(co_await sync_names(env_.disk, rules_.storage, directory()));
  co_return Result<void>{};
}

Task<Result<bool>> Recovery::recover_segment(Segment* segment, std::optional<Offset> next_segment) {
  if (!segment->has_file()) co_return true;
  segment->start_over();
  const uint64_t end = segment->file_size();
  BatchScanner scanner(segment->file(), 0, end);
  bool is_good = true;
  while (is_good) {
    CO_TRY_ASSIGN(const Slice run, co_await scanner.next_run());
    if (run.empty()) break;
    env_.cpu.charge(Work::kChecksumByte, static_cast<int64_t>(run.size()));
    std::optional<Offset> behind = next_segment;
    if (!scanner.is_at_end()) {
      CO_TRY_ASSIGN(const Slice next,
                    co_await segment->file().read_at(scanner.position(), wire::kBatchHeaderSize));
      behind = BatchWalk(next.view()).next_base();
    }
    BatchWalk walk(run.view());
    for (auto batch = walk.next(); batch && is_good; batch = walk.next()) {
      const auto next_base = walk.position() == run.size() ? behind : walk.next_base();
      is_good = !is_hole(segment->end_offset(), batch->base_offset()) &&
                is_recoverable(*batch, segment->end_offset(), next_base,
                               epochs_.latest().value_or(-1), rules_.storage) &&
                segment->adopt(BatchFacts::of(*batch));
      if (!is_good) break;
      const Offset end_before = scanned_.empty() ? 0 : scanned_.back().last_offset + 1;
      scanned_.push_back({batch->base_offset(), batch->last_offset(), batch->crc()});
      begin_told_epoch(*batch, end_before);
      replay_batch(*batch, segment);
    }
  }
  const bool is_whole = segment->size() == end;
  if (!is_whole) tracer_->reached(history::LogMark::kTornTailCut);
  CO_TRY(co_await salvage_.before_cut(segment));
  CO_TRY(co_await segment->cut_file());
  co_return is_whole;
}

void Recovery::begin_told_epoch(const wire::BatchView& batch, Offset end_before) {
  for (const auto& [epoch, start] : told_epochs_)
    if (epoch <= batch.leader_epoch() && start >= end_before && start <= batch.base_offset())
      epochs_.assign_if_newer(epoch, start);
}

// Keeps the newest snapshot, and those at the base offsets of segments, which deletion needs.
Task<Result<void>> Recovery::remove_stray_snapshots() {
  if (snapshot_offsets_.empty()) co_return Result<void>{};
  std::vector<Offset> strays = snapshot_offsets_;
  std::erase_if(strays, [this, newest = std::ranges::max(strays)](Offset one) {
    return one == newest || segment_base_before(one) == one;
  });
  CO_TRY(co_await remove_snapshots(std::move(strays)));
  co_return Result<void>{};
}

}  // namespace

Task<Result<LogState>> recover_log(StorageEnv env, LogRules rules, LogOptions options) {
  Recovery recovery(env, rules, std::move(options));
  CO_TRY(co_await recovery.run());
  co_return LogState(std::move(recovery));
}

}  // namespace faultline::log
