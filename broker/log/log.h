// SPDX-License-Identifier: Apache-2.0
// Log: the records of one partition on disk, in Kafka's format. Appends, truncation, rolling and
// deletion exclude each other; reads and fsyncs run concurrently with them. After a failed fsync
// the log is fenced: every later call fails with kFenced (B31). Destroying a Log does no I/O and is
// equivalent to a crash.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "broker/env/scope.h"
#include "broker/env/sync.h"
#include "broker/log/compaction.h"
#include "broker/log/log_state.h"

namespace faultline::log {

class Log : public LogState {
 public:
  // Opens the partition's directory, which must exist, and recovers it after an unclean stop.
  // Errors: those of the disk, and kCorrupt if partition.metadata belongs to another topic.
  static Task<Result<std::unique_ptr<Log>>> open(StorageEnv env, LogRules rules,
                                                 LogOptions options);

  // Appends complete batches. A batch from a client is assigned the next offsets and the epoch of
  // the request, and its producer state is checked; a rejection is returned as a status, not as an
  // Error. Returns after the fsync that flush.messages requires, if any. Errors: kCorrupt (not a
  // complete batch), kNoSpace and kTooLarge (nothing was appended; see LogOptions::may_open_file),
  // kFenced, kIo.
  Task<Result<AppendResult>> append(AppendRequest request);

  // Returns complete batches, starting with the one that contains `offset`, up to `bytes_max` bytes
  // and below the limit of `isolation`. With `at_least_one`, the first batch is returned even if it
  // is longer. Fails with kOutOfRange if the offset is outside [log_start, log_end].
  Task<Result<ReadResult>> read(ReadRequest request);
  // Returns the aborted transactions that may have records in [from, to), a range returned by
  // read().
  Task<Result<std::vector<AbortedTransaction>>> find_aborted(Offset from, Offset to);
  // Returns the result of read() if it is known without reading a file: an empty result at the
  // limit, or an error. Otherwise returns nullopt.
  std::optional<Result<ReadResult>> read_at_once(const ReadRequest& request) const;
  // Returns the first record at or after `timestamp_ms`, or nullopt if all records are older.
  Task<Result<std::optional<TimestampOffset>>> find_timestamp(int64_t timestamp_ms);
  // Returns the first record with the largest timestamp in the log.
  Task<Result<std::optional<TimestampOffset>>> find_max_timestamp();

  // Makes all records before `offset` durable. Concurrent calls share fsyncs.
  Task<Result<void>> flush_up_to(Offset offset);
  Task<Result<void>> flush() { return flush_up_to(log_end_offset()); }
  Task<Result<void>> roll();  // starts a new segment, unless the active one is empty

  // Removes the records from `offset` on. The caller must lower the checkpointed recovery point
  // first, as LogManager::truncate() does.
  Task<Result<void>> truncate_to(Offset offset);
  // Removes all records. The next record gets `offset`.
  Task<Result<void>> truncate_fully_and_start_at(Offset offset);
  // Deletes the segments that have expired by retention.ms or retention.bytes. Returns their
  // number.
  Task<Result<int>> delete_old_segments();
  // DeleteRecords: makes all records before `offset` unreadable. Fails with kOutOfRange if `offset`
  // is beyond the high watermark. Durable after LogManager::checkpoint_log_starts().
  Task<Result<void>> delete_records_before(Offset offset);
  // Returns the range that can be compacted. `cleaned_end` is the offset that the last compaction
  // reached.
  Task<Result<DirtyRange>> find_dirty_range(Offset cleaned_end);
  // Removes records superseded by a newer one with the same key. Returns the offset it reached,
  // which is the start of the range if the log was truncated or paused meanwhile. Fails with
  // kCorrupt if a segment is damaged; that segment is left unchanged.
  Task<Result<Offset>> compact(DirtyRange range, size_t keys_max);
  // During a pause, compaction changes nothing. A copy that is being made could otherwise keep a
  // record and miss its tombstone.
  Task<Result<void>> pause_compaction();
  void resume_compaction() { is_compaction_paused_ = false; }
  bool is_compaction_paused() const { return is_compaction_paused_; }
  // Reads all batches, checks the indexes, and emits the result as an event.
  Task<Result<void>> audit();
  void expire_producers();  // removes the state of idle producers

  // Flushes everything and writes the files that a clean start needs. Must be the last call.
  Task<Result<void>> close();
  // Releases all files, because the directory is about to be removed. Later calls fail with
  // kClosed. `has_moved`: the partition continues in another directory.
  Task<Result<void>> abandon(bool has_moved = false);
  Task<Result<void>> set_topic_id(Uuid topic_id);  // writes a missing partition.metadata

  // Records that a leader was elected in `epoch`: later appends by clients and coordinators in an
  // older epoch are rejected. Waits for the append in progress. Batches with a higher epoch are
  // corrupt, and are repaired.
  Task<Result<void>> begin_epoch(LeaderEpoch epoch);

  void set_config(const LogConfig& config) { options_.config = config; }
  void set_high_watermark(Offset offset);
  // Call this before asking the coordinator whether a transaction may start here. Returns the id to
  // pass in AppendRequest.
  producer::VerificationId begin_verification(ProducerId producer, ProducerEpoch epoch,
                                              int32_t sequence);
  // Returns whether the coordinator's confirmation is still valid: the transaction is open, or
  // nothing has invalidated the verification.
  bool is_verified(ProducerId producer, ProducerEpoch epoch, producer::VerificationId id) const;
  // Notifies when an offset or the state of the log changes. Long polls wait on it.
  Notifier& changed() { return changed_; }

  explicit Log(LogState state);
  Log(const Log&) = delete;
  ~Log();

 private:
  struct Placed;  // an append with its offsets and bytes determined

  // log.cc
  Result<void> check_usable() const;
  Error fence(const Error& cause, const char* what);
  Error note_disk_error(const Error& cause);
  Task<Result<void>> flush_in_turn();
  Task<Result<void>> flush_files(std::vector<Segment*> segments, const Segment* active);
  Task<Result<void>> write_snapshots();
  Task<void> flush_in_background(Offset offset);
  // log_append.cc
  Task<Result<AppendResult>> append_in_turn(AppendRequest request);
  Task<Result<void>> repair_epochs();
  Result<void> place(const AppendRequest& request, Placed* placed) const;
  AppendStatus check_producer(const AppendRequest& request, const wire::BatchView& batch,
                              Offset base, AppendResult* to) const;
  bool is_known_to_coordinator(const AppendRequest& request,
                               const producer::BatchInput& input) const;
  void tell_transaction(const wire::BatchView& batch, Offset base_offset,
                        const std::optional<producer::EndedTransaction>& ended);
  bool is_first_timestamp_wanted();
  bool must_roll(int64_t bytes, Offset last_offset, int64_t timestamp_ms);
  Task<Result<void>> roll_in_turn(Offset base_offset);
  Result<void> check_room() const;
  Task<Result<void>> prepare_active();
  Task<Result<void>> undo_append(Error cause);
  void note_appended(const Placed& placed);
  Task<Result<void>> permit_gaps();
  // log_read.cc
  Offset limit_of(Isolation isolation) const;
  ReadResult result_at(Offset offset) const;
  Task<Result<std::optional<TimestampOffset>>> find_in_segment(Segment* segment, int64_t time_ms);
  // Loads the indexes of the segment, and rebuilds its list of aborted transactions if that was
  // lost.
  Task<Result<void>> load_aborted(Segment* segment);
  // log_cut.cc
  Task<Result<void>> truncate_in_turn(Offset offset);
  // Deletes some of the expired segments. Returns their number.
  Task<Result<size_t>> delete_oldest_segments();
  Task<Result<void>> remove_head(size_t count);
  Task<Result<std::vector<SegmentFacts>>> segment_facts();
  void move_log_start(Offset offset);
  Task<Result<std::vector<FinishedSegment>>> finished_segments();
  // Replaces segments by the compacted one that was made from them. Returns false and changes
  // nothing if the log was truncated since cuts_ had the value `cuts`, or if retention deleted one
  // of the segments.
  Task<Result<bool>> replace_segments(std::vector<Segment*> old, CompactedSegment compacted,
                                      uint64_t cuts);

  uint64_t cuts_ = 0;  // number of truncations, so that readers notice one while they wait
  int64_t unflushed_records_ = 0;
  bool has_unfinished_append_ = false;
  bool is_compaction_paused_ = false;
  bool is_closed_ = false;
  LeaderEpoch leader_epoch_ = -1;  // see begin_epoch()
  Mutex writing_;                  // held by appends, rolls and truncations
  Mutex flushing_;                 // held by fsyncs and truncations; lock writing_ first
  Notifier changed_;
  Scope background_;  // last member: its tasks use all of the above
};

}  // namespace faultline::log
