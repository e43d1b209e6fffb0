// SPDX-License-Identifier: Apache-2.0
// FutureLogs: copies of partitions that are being moved to this log directory from another one of
// the same broker (KIP-113). A copy is in a folder named "topic-0.<id>-future", as in Kafka, and is
// renamed when it is complete. After a restart, the copy begins again.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "broker/base/in_order.h"
#include "broker/env/silent_probe.h"
#include "broker/log/log.h"

namespace faultline::log {

inline constexpr std::string_view kFutureSuffix = "-future";

// A complete copy whose files are closed.
struct FinishedCopy {
  std::string folder;
  Offset start = 0;
  Offset high_watermark = 0;
  Offset end = 0;
};

class FutureLogs {
 public:
  // `directory`: the log directory, relative to the root of its disk.
  FutureLogs(StorageEnv env, LogRules rules, std::string directory);

  // Removes the copies that an earlier process has left. Returns their partitions.
  Task<Result<std::set<TopicPartition>>> remove_unfinished();

  Log* find(const TopicPartition& partition) const;
  std::vector<const Log*> all() const;
  // Appends the next records of `source` to the copy, which is created if it does not exist.
  // Returns whether the copy has all records. `source` may change meanwhile, and may have been
  // truncated.
  // Pauses the compaction of `source`, which must outlive the copy.
  Task<Result<bool>> copy(Log* source);
  // Call it when `source` does not change any more and copy() has returned true. Closes the copy.
  // The compaction of `source` stays paused.
  Task<Result<FinishedCopy>> finish(const Log* source);
  // Removes the copy, if there is one.
  Task<Result<void>> remove(TopicPartition partition);
  // Lets all sources be compacted again. Call it if no copy can be finished any more.
  void release_sources();

 private:
  Task<Result<Log*>> open(Log* source);
  // Removes the records that `source` does not have.
  Task<Result<void>> align(const Log* source, Log* copy);

  // The events of a run describe the partition, not its copies.
  SilentProbe silence_;
  StorageEnv env_;
  const LogRules rules_;
  const std::string directory_;
  InOrder<std::map<TopicPartition, std::unique_ptr<Log>>> logs_;
  InOrder<std::vector<std::unique_ptr<Log>>> removed_;  // suspended coroutines may use them
  std::map<TopicPartition, Log*> sources_;              // their compaction is paused
};

}  // namespace faultline::log
