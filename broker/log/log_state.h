// SPDX-License-Identifier: Apache-2.0
// LogState: the state of a log, with public read access. Recovery builds it from a directory, and a
// Log is constructed from it. The operations that recovery and Log share are here, too; none of
// them takes a lock.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "broker/base/time.h"
#include "broker/epochs/divergence.h"
#include "broker/log/log_tracer.h"
#include "broker/log/log_types.h"
#include "broker/log/retention.h"
#include "broker/log/segment_list.h"
#include "broker/log/storage_env.h"
#include "broker/producer/producer_state.h"

namespace faultline::log {

class LogState {
 public:
  const TopicPartition& partition() const { return options_.partition; }
  const Uuid& topic_id() const { return options_.topic_id; }
  const std::string& directory() const { return options_.directory; }
  const LogConfig& config() const { return options_.config; }

  Offset log_start_offset() const { return log_start_offset_; }
  Offset log_end_offset() const { return log_end_offset_; }
  // All records before this offset are durable.
  Offset recovery_point() const { return recovery_point_; }
  Offset high_watermark() const { return high_watermark_; }
  // The end of what read_committed consumers may read.
  Offset last_stable_offset() const;
  int64_t size_bytes() const { return segments_.size_bytes(); }
  size_t segment_count() const { return segments_.size(); }
  size_t loaded_index_count() const { return segments_.loaded_index_count(); }
  // Returns the base offset of the segment that contains `offset`.
  Offset segment_base_before(Offset offset) const {
    return segments_[segments_.floor(offset)].base_offset();
  }
  const epochs::LeaderEpochCache& leader_epochs() const { return epochs_; }
  // The properties by which logs of different replicas are compared.
  epochs::LogView view() const {
    return {log_start_offset_, log_end_offset_, recovery_point_, epochs_};
  }
  const producer::ProducerState& producers() const { return producers_; }
  // Returns whether the producer has an open transaction here in this epoch.
  bool has_open_transaction(ProducerId producer, ProducerEpoch epoch) const;
  bool is_fenced() const { return is_fenced_; }
  bool has_disk_error() const { return is_fenced_ || has_disk_error_; }
  // Returns how many offsets the log had beyond its end at the last clean stop. Normally 0.
  Offset missing_records() const { return missing_records_; }
  // When the oldest unflushed change was made, for flush.ms; nullopt if there is none.
  std::optional<Instant> unflushed_since() const { return unflushed_since_; }

  LogState(LogState&&) = default;
  ~LogState() = default;

 protected:
  struct Snapshot {
    Offset offset = 0;
    producer::ProducerState state;
  };

  LogState(StorageEnv env, LogRules rules, LogOptions options);

  std::unique_ptr<Segment> make_segment(Offset base_offset);
  Task<Result<void>> remove_segments(size_t from, size_t to);  // requires a live Pin
  // Removes the files of segments that are not in the list any more.
  Task<Result<void>> remove_files(std::vector<Segment*> removed);
  // Removes all records. The next record gets `offset`.
  Task<Result<void>> reset_to(Offset offset);

  void replay_batch(const wire::BatchView& batch, Segment* segment);
  // Returns the transaction that ends with this batch, if any.
  std::optional<producer::EndedTransaction> note_producer(const wire::BatchView& batch,
                                                          Offset base_offset, Segment* segment);
  static AbortedTransaction aborted_entry(const producer::EndedTransaction& ended,
                                          const producer::ProducerState& producers);
  void forget_committed_ends();
  Task<Result<void>> load_producers(Offset end);  // restores the producer state at `end`
  // Returns the newest snapshot at or before `offset_max`.
  Task<Result<Snapshot>> read_snapshot(Offset offset_max);
  Task<Result<void>> remove_snapshots(std::vector<Offset> offsets);
  Task<Result<void>> remove_snapshots_beyond(Offset offset);

  StorageEnv env_;
  LogRules rules_;
  LogOptions options_;
  std::unique_ptr<LogTracer> tracer_;  // also used by the segments
  RetentionClock retention_clock_;
  SegmentList segments_;
  epochs::LeaderEpochCache epochs_;
  producer::ProducerState producers_;
  producer::Verifications verifications_;
  // Ended transactions whose marker is not committed yet: first offset to marker offset.
  std::map<Offset, Offset> uncommitted_ends_;
  std::vector<Snapshot> unwritten_snapshots_;
  std::vector<Offset> snapshot_offsets_;  // offsets of the snapshot files that exist
  Offset log_start_offset_ = 0;
  Offset log_end_offset_ = 0;
  Offset recovery_point_ = 0;
  Offset high_watermark_ = 0;
  Offset missing_records_ = 0;
  std::optional<Instant> unflushed_since_;
  bool has_unsynced_names_ = false;
  bool has_unwritten_epochs_ = false;
  bool is_fenced_ = false;
  bool has_disk_error_ = false;
};

}  // namespace faultline::log
