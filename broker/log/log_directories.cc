// SPDX-License-Identifier: Apache-2.0
// Finds the directory of a partition, and isolates directories whose disk has failed.
#include "broker/log/log_directories.h"

#include <algorithm>

#include "broker/base/assert.h"

namespace faultline::log {
namespace {

StorageEnv on_disk(const StorageEnv& env, Disk* disk) {
  return {env.executor, env.clock, env.timers, disk == nullptr ? env.disk : *disk,
          env.random,   env.cpu,   env.probe};
}

// The metadata log must be in the first directory. If the directories were listed in another order,
// the broker would start without its topics, and set all their logs aside.
Task<Result<void>> check_no_metadata(Disk* disk, const DirectoryPlace* place) {
  constexpr std::string_view kMetadataLog = "__cluster_metadata-0";
  const Result<std::vector<DirectoryEntry>> entries = co_await disk->list(place->directory);
  if (!entries) co_return Result<void>{};  // a new directory, or a dead disk
  if (std::ranges::find(*entries, kMetadataLog, &DirectoryEntry::name) == entries->end())
    co_return Result<void>{};
  co_return fail(ErrorCode::kInvalidArgument,
                 place->name() +
                     " contains the metadata log: list it first in log.dirs, or set "
                     "metadata.log.dir to it");
}

// Orders the copies of a log like an election.
std::pair<LeaderEpoch, Offset> end_of_copy(const Log& log) {
  return {log.leader_epochs().latest().value_or(-1), log.log_end_offset()};
}

// Notes a disk error, so that isolate() finds the directory.
template <class T>
Result<T> noted(LogManager* logs, Result<T> result) {
  if (!result && is_disk_error(result.error().code)) logs->set_offline();
  return result;
}

}  // namespace

bool is_disk_error(ErrorCode code) {
  return code == ErrorCode::kIo || code == ErrorCode::kNoSpace || code == ErrorCode::kReadOnly ||
         code == ErrorCode::kFenced || code == ErrorCode::kDenied;
}

LogDirectories::LogDirectories(StorageEnv env, LogRules rules, LogManagerOptions options,
                               std::vector<DirectoryPlace> places, OnFailure on_failure)
    : env_(env), rules_(rules), options_(std::move(options)), on_failure_(std::move(on_failure)) {
  ASSERT(!places.empty());
  for (DirectoryPlace& place : places)
    directories_.push_back({.place = std::move(place), .logs = {}});
  LogManagerOptions own = options_;
  own.directory = directories_.front().place.directory;
  directories_.front().logs = std::make_unique<LogManager>(
      on_disk(env_, directories_.front().place.disk), rules_, std::move(own));
}

LogDirectories::~LogDirectories() {
  for (LogDirectory& directory : directories_) directory.logs.reset();
}

Task<Result<void>> LogDirectories::open() {
  for (const LogDirectory& directory : directories_) {
    const DirectoryPlace& place = directory.place;
    if (&directory == &directories_.front() || !place.failure.empty()) continue;
    Disk* const disk = place.disk == nullptr ? &env_.disk : place.disk;
    CO_TRY(co_await check_no_metadata(disk, &place));
  }
  CO_TRY(co_await first().open());
  for (LogDirectory& directory : directories_) {
    if (&directory == &directories_.front()) continue;
    std::string cluster_id = first().meta().cluster_id;
    Result<void> opened = co_await open_one(&directory, std::move(cluster_id));
    CO_TRY(settle(directory, std::move(opened)));
  }
  co_return Result<void>{};
}

Task<Result<void>> LogDirectories::open_one(LogDirectory* directory, std::string cluster_id) {
  if (!directory->place.failure.empty()) co_return fail(ErrorCode::kIo, directory->place.failure);
  LogManagerOptions own = options_;
  own.directory = directory->place.directory;
  own.cluster_id = std::move(cluster_id);
  auto logs = std::make_unique<LogManager>(on_disk(env_, directory->place.disk), rules_, own);
  const Result<void> opened = co_await logs->open();
  if (!opened)
    co_return fail(opened.error().code, directory->place.name() + ": " + opened.error().detail);
  for (const LogDirectory& other : directories_)
    if (other.id() == logs->meta().directory_id)
      co_return fail(ErrorCode::kInvalidArgument,
                     directory->place.name() + " is a copy of " + other.place.name() +
                         ": both meta.properties have the same directory.id");
  directory->logs = std::move(logs);
  co_return Result<void>{};
}

Task<Result<void>> LogDirectories::load(TopicConfigs configs) {
  const auto work = [&configs](LogManager& logs) {
    TopicConfigs copy = configs;
    return logs.load(std::move(copy));
  };
  if (has_several()) hold_events_of_duplicates();
  CO_TRY(co_await each(work));
  if (has_several()) CO_TRY(co_await resolve_duplicates());
  co_return Result<void>{};
}

void LogDirectories::hold_events_of_duplicates() {
  std::map<TopicPartition, LogManager*> first_seen;
  for (LogDirectory& directory : directories_) {
    if (!directory.is_online()) continue;
    for (const TopicPartition& id : directory.logs->unloaded()) {
      const auto [other, is_new] = first_seen.try_emplace(id, directory.logs.get());
      if (is_new) continue;
      other->second->hold_events(id);
      directory.logs->hold_events(id);
    }
  }
}

// A crash at the end of a move between directories leaves two complete copies, of which one may
// have lost its unsynced end. A disk that was dead for a while returns with an old copy: as in an
// election, the latest epoch counts first. Logs of different topics with the same name are no
// duplicates; only the metadata shows which topic still exists.
Task<Result<void>> LogDirectories::resolve_duplicates() {
  std::map<std::pair<TopicPartition, Uuid>, std::pair<LogDirectory*, Log*>> latest;
  for (LogDirectory& directory : directories_) {
    if (!directory.is_online()) continue;
    for (Log* log : directory.logs->logs()) {
      const TopicPartition id = log->partition();
      const std::pair key(id, log->topic_id());
      const auto [place, is_new] = latest.try_emplace(key, &directory, log);
      if (is_new) continue;
      std::pair<LogDirectory*, Log*> older(&directory, log);
      if (end_of_copy(*log) > end_of_copy(*place->second.second)) std::swap(older, place->second);
      const Result<bool> is_set_aside = co_await older.first->logs->set_aside(id);
      if (!is_set_aside) CO_TRY(settle(*older.first, std::unexpected(is_set_aside.error())));
    }
  }
  for (const auto& [key, kept] : latest) kept.first->logs->release_events(key.first);
  co_return Result<void>{};
}

bool LogDirectories::has_offline() const {
  return !std::ranges::all_of(directories_, &LogDirectory::is_online);
}

bool LogDirectories::was_clean() const {
  return std::ranges::all_of(directories_, [this](const LogDirectory& directory) {
    return directory.is_online() && directory.logs->was_clean() &&
           directory.logs->previous_broker_epoch() == first().previous_broker_epoch();
  });
}

void LogDirectories::take_offline(LogDirectory& directory, const Error& error) {
  directory.failure = error.to_string();
  if (directory.logs != nullptr) directory.logs->futures().release_sources();
  on_failure_(directory);
}

Result<void> LogDirectories::settle(LogDirectory& directory, Result<void> done) {
  if (done || !is_disk_error(done.error().code)) return done;
  const bool may_isolate =
      &directory != &directories_.front() && rules_.storage.isolate_failed_disk;
  if (!may_isolate && directory.logs != nullptr) directory.logs->set_offline();
  if (!may_isolate) return done;
  if (directory.failure.empty()) take_offline(directory, done.error());
  return {};
}

bool LogDirectories::isolate(const Error& error) {
  if (!has_several() || first().is_offline() || !rules_.storage.isolate_failed_disk) return false;
  for (LogDirectory& directory : directories_)
    if (directory.is_online() && directory.logs->is_offline()) take_offline(directory, error);
  // The error may be a late one of a directory that was taken offline before.
  return has_offline();
}

const LogDirectory* LogDirectories::directory_of(const TopicPartition& partition) const {
  const LogDirectory* found = nullptr;
  for (const LogDirectory& directory : directories_)
    if (directory.logs != nullptr && directory.logs->has(partition) &&
        (found == nullptr || directory.is_online()))
      found = &directory;
  return found;
}

const LogDirectory* LogDirectories::find_directory(const Uuid& id) const {
  const auto found = std::ranges::find(directories_, id, &LogDirectory::id);
  return found == directories_.end() ? nullptr : &*found;
}

LogManager* LogDirectories::manager_of(const TopicPartition& partition) {
  const LogDirectory* directory = directory_of(partition);
  return directory == nullptr || !directory->is_online() ? nullptr : directory->logs.get();
}

Log* LogDirectories::find(const TopicPartition& partition) {
  LogManager* logs = manager_of(partition);
  return logs == nullptr ? nullptr : logs->find(partition);
}

std::vector<Log*> LogDirectories::logs() {
  std::vector<Log*> all;
  for (LogDirectory& directory : directories_) {
    if (!directory.is_online()) continue;
    const std::vector<Log*> own = directory.logs->logs();
    all.insert(all.end(), own.begin(), own.end());
  }
  return all;
}

std::map<TopicPartition, Error> LogDirectories::refused() const {
  std::map<TopicPartition, Error> all;
  for (const LogDirectory& directory : directories_)
    if (directory.is_online())
      all.insert(directory.logs->refused().begin(), directory.logs->refused().end());
  return all;
}

bool LogDirectories::is_refused(const TopicPartition& partition) const {
  return std::ranges::any_of(directories_, [&partition](const LogDirectory& directory) {
    return directory.is_online() && directory.logs->refused().contains(partition);
  });
}

// As in Kafka, only the numbers count, not the sizes. The metadata log is not counted.
LogDirectory& LogDirectories::place_for(const Uuid& wanted) {
  LogDirectory* best = &directories_.front();
  size_t fewest = best->logs->size() - std::min<size_t>(best->logs->size(), 1);
  for (LogDirectory& directory : directories_) {
    if (!directory.is_online()) continue;
    if (directory.id() == wanted) return directory;
    if (directory.logs->size() >= fewest) continue;
    best = &directory;
    fewest = directory.logs->size();
  }
  return *best;
}

Task<Result<Log*>> LogDirectories::create(TopicPartition partition, Uuid topic_id, LogConfig config,
                                          Uuid wanted) {
  LogManager* logs = manager_of(partition);
  if (logs == nullptr) logs = place_for(wanted).logs.get();
  Result<Log*> created = co_await logs->create(std::move(partition), topic_id, config);
  co_return noted(logs, std::move(created));
}

Task<Result<void>> LogDirectories::remove(TopicPartition partition) {
  for (LogDirectory& directory : directories_) {
    if (!has_several() || !directory.is_online()) continue;
    Result<void> removed = co_await directory.logs->futures().remove(partition);
    CO_TRY(settle(directory, std::move(removed)));
  }
  LogManager* logs = manager_of(partition);
  if (logs == nullptr) co_return Result<void>{};  // its directory is offline
  Result<void> removed = co_await logs->remove(std::move(partition));
  co_return noted(logs, std::move(removed));
}

Task<Result<bool>> LogDirectories::copy(Log* source, Uuid target) {
  const LogDirectory* const to = find_directory(target);
  if (to == nullptr || !to->is_online()) co_return fail(ErrorCode::kNotFound, "it is offline");
  Result<bool> copied = co_await to->logs->futures().copy(source);
  if (source->has_disk_error()) co_return copied;
  co_return noted(to->logs.get(), std::move(copied));
}

// After a crash between the last two steps, load() finds both logs.
Task<Result<void>> LogDirectories::finish_move(TopicPartition partition, Uuid target) {
  LogManager* const from = manager_of(partition);
  const LogDirectory* const to = find_directory(target);
  if (from == nullptr || to == nullptr || to->logs.get() == from) co_return Result<void>{};
  Log* const source = from->find(partition);
  bool is_complete = false;
  while (!is_complete) {
    CO_TRY_ASSIGN(is_complete, co_await copy(source, target));
  }
  Result<void> replaced = co_await replace(source, to->logs.get());
  if (!replaced) source->resume_compaction();
  CO_TRY(noted(to->logs.get(), std::move(replaced)));
  Result<void> removed = co_await from->remove(std::move(partition), true);
  co_return noted(from, std::move(removed));
}

Task<Result<void>> LogDirectories::replace(const Log* source, LogManager* to) {
  const LogConfig config = source->config();
  CO_TRY_ASSIGN(FinishedCopy copy, co_await to->futures().finish(source));
  CO_TRY(co_await to->adopt(source->partition(), config, std::move(copy)));
  co_return Result<void>{};
}

Task<Result<void>> LogDirectories::truncate(TopicPartition partition, Offset offset) {
  LogManager* logs = manager_of(partition);
  if (logs == nullptr) co_return fail(ErrorCode::kNotFound, partition.to_string());
  Result<void> done = co_await logs->truncate(std::move(partition), offset);
  co_return noted(logs, std::move(done));
}

Task<Result<void>> LogDirectories::truncate_fully(TopicPartition partition, Offset offset) {
  LogManager* logs = manager_of(partition);
  if (logs == nullptr) co_return fail(ErrorCode::kNotFound, partition.to_string());
  Result<void> done = co_await logs->truncate_fully(std::move(partition), offset);
  co_return noted(logs, std::move(done));
}

}  // namespace faultline::log
