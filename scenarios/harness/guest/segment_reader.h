// SPDX-License-Identifier: Apache-2.0
// SegmentReader: follows the log of one partition on disk while a broker writes it.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "broker/base/bytes.h"
#include "broker/history/log.h"

namespace faultline::scenarios {

// A batch as it lies in a segment.
struct SegmentBatch {
  history::Batch batch;
  LeaderEpoch epoch = 0;
  std::string file;  // name of the segment, such as "00000000000000000000.log"
  int64_t position = 0;
  Slice stored;  // the whole batch
  ProducerId producer_id = -1;
  int32_t base_sequence = -1;
  bool is_transactional = false;
};

// What the segments now contain of the offsets from `start` up to `end`.
struct SegmentRange {
  Offset start = 0;
  Offset end = 0;
  std::vector<SegmentBatch> batches;
};

class SegmentReader {
 public:
  // `folder` may not exist yet.
  explicit SegmentReader(std::string folder) : folder_(std::move(folder)) { list(); }

  // Finds the segments. Call whenever names in the folder have changed. Returns the ranges that
  // compaction has replaced since the last call.
  std::vector<SegmentRange> list();
  // Returns the segments before the current one that begin below this offset.
  std::vector<SegmentRange> closed_before(Offset end) const;
  // Ignores the segments behind a damaged one unless they grow: recovery is going to delete them.
  void ignore_unread();

  // Returns the complete batches that were appended since the last call, up to the first one that
  // is damaged.
  std::vector<SegmentBatch> read();
  // If the broker has truncated the log since the last read(), finds the new end and returns true.
  // Call before read().
  bool was_cut();
  // Returns whether the directory exists.
  bool exists() const;

  Offset start() const { return files_.empty() ? 0 : files_.begin()->first; }
  int64_t bytes_from(Offset start) const;  // in whole segments
  Offset end() const { return end_; }
  const std::string& folder() const { return folder_; }
  std::string segment() const { return folder_ + "/" + file_.name; }  // the current one

 private:
  struct File {
    std::string name;
    uint64_t inode = 0;
  };
  using Files = std::map<Offset, File>;  // by base offset

  Files present_files() const;
  void open(Files::const_iterator file);
  std::vector<SegmentBatch> batches_of(const File& file, int64_t from, int64_t to) const;
  SegmentRange range_at(Offset base) const;
  int64_t size_of(const File& file) const;

  std::string folder_;
  Files files_;
  std::map<Offset, int64_t> ignored_;  // sizes of segments
  Offset base_ = -1;                   // of the current segment; -1: none yet
  File file_;
  int64_t position_ = 0;
  Offset end_ = 0;
};

}  // namespace faultline::scenarios
