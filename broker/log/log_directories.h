// SPDX-License-Identifier: Apache-2.0
// LogDirectories: the log directories of a broker (log.dirs), usually one on each disk (KIP-112).
// If a disk fails, the broker keeps the partitions of the others. The metadata log is in the first
// directory, so the broker cannot continue without that one.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "broker/log/log_manager.h"

namespace faultline::log {

// Returns whether the error ends the use of a log directory, as in Kafka.
bool is_disk_error(ErrorCode code);

struct DirectoryPlace {
  std::string directory;  // relative to the root of its disk
  std::string path{};     // as reported to clients; empty: same as `directory`
  Disk* disk = nullptr;   // null: the disk of the StorageEnv
  std::string failure{};  // why it cannot be used at all; empty: it can

  const std::string& name() const { return path.empty() ? directory : path; }
};

struct LogDirectory {
  DirectoryPlace place;
  std::unique_ptr<LogManager> logs;  // null: it could not be opened
  std::string failure{};             // the first error of its disk; empty: none

  bool is_online() const { return failure.empty() && logs != nullptr; }
  // Returns zero if the id is unknown.
  Uuid id() const { return logs == nullptr ? Uuid() : logs->meta().directory_id; }
};

class LogDirectories final : public LogCuts {
 public:
  using OnFailure = std::function<void(const LogDirectory&)>;

  // `options` apply to every directory, except for `directory`. `on_failure` is called once for
  // each directory that is taken offline.
  LogDirectories(StorageEnv env, LogRules rules, LogManagerOptions options,
                 std::vector<DirectoryPlace> places, OnFailure on_failure);
  ~LogDirectories();  // closes the files in the same order on every platform

  // LogManager::open() for each directory. Fails if the first one fails, or if another one has no
  // broker's data, or that of another broker.
  Task<Result<void>> open();
  // LogManager::load() for each directory. If two contain the same partition, the older log is
  // set aside, and emits no events.
  Task<Result<void>> load(TopicConfigs configs);

  const std::vector<LogDirectory>& all() const { return directories_; }
  bool has_several() const { return directories_.size() > 1; }
  bool has_offline() const;
  LogManager& first() { return *directories_.front().logs; }
  const LogManager& first() const { return *directories_.front().logs; }
  // Returns whether every directory is online and was closed cleanly, in the same epoch.
  bool was_clean() const;

  // Takes the directories offline in which a log or a checkpoint has failed. Returns whether the
  // broker can continue: the first directory works, and `error` may be that of another one.
  bool isolate(const Error& error);

  // Returns the directory that contains the partition, also if it is offline, or null.
  const LogDirectory* directory_of(const TopicPartition& partition) const;
  // Returns null if no directory has this id.
  const LogDirectory* find_directory(const Uuid& id) const;
  // These consider only directories that are online.
  Log* find(const TopicPartition& partition);
  std::vector<Log*> logs();
  std::map<TopicPartition, Error> refused() const;
  bool is_refused(const TopicPartition& partition) const;
  // LogManager::create() in the directory that contains the partition. A new one is created in the
  // directory `wanted` or, if that is not online, in the one with the fewest partitions.
  Task<Result<Log*>> create(TopicPartition partition, Uuid topic_id, LogConfig config, Uuid wanted);
  Task<Result<void>> remove(TopicPartition partition);
  // FutureLogs::copy() in the directory `target`.
  Task<Result<bool>> copy(Log* source, Uuid target);
  // Replaces the log of a partition by its copy in another directory, after copying the last
  // records. Nothing else may use the log meanwhile.
  Task<Result<void>> finish_move(TopicPartition partition, Uuid target);
  Task<Result<void>> truncate(TopicPartition partition, Offset offset) override;
  Task<Result<void>> truncate_fully(TopicPartition partition, Offset offset) override;

  // Calls `work` with the LogManager of each directory that is online. A disk error takes the
  // directory offline. Fails with the errors of the first directory, and with those that do not
  // concern the disk.
  template <class Work>
  Task<Result<void>> each(Work work) {
    for (LogDirectory& directory : directories_) {
      if (!directory.is_online()) continue;
      Result<void> done = co_await work(*directory.logs);
      done = settle(directory, std::move(done));
      if (!done) co_return done;
    }
    co_return Result<void>{};
  }

 private:
  LogManager* manager_of(const TopicPartition& partition);
  LogDirectory& place_for(const Uuid& wanted);
  void take_offline(LogDirectory& directory, const Error& error);
  // Returns `done` unless it is a disk error of another directory than the first.
  Result<void> settle(LogDirectory& directory, Result<void> done);
  Task<Result<void>> open_one(LogDirectory* directory, std::string cluster_id);
  void hold_events_of_duplicates();
  Task<Result<void>> resolve_duplicates();
  Task<Result<void>> replace(const Log* source, LogManager* to);

  StorageEnv env_;
  const LogRules rules_;
  const LogManagerOptions options_;
  const OnFailure on_failure_;
  std::vector<LogDirectory> directories_;
};

}  // namespace faultline::log
