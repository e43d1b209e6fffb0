// SPDX-License-Identifier: Apache-2.0
// Copies logs batch by batch, like a follower.
#include "broker/log/future_logs.h"

#include <algorithm>
#include <utility>

#include "broker/log/file_names.h"
#include "broker/log/known_names.h"
#include "broker/log/retired_files.h"
#include "broker/wire/record_batch.h"

namespace faultline::log {
namespace {

constexpr size_t kBytesAtOnce = 256 << 10;

}  // namespace

FutureLogs::FutureLogs(StorageEnv env, LogRules rules, std::string directory)
    : env_(env.with(silence_)), rules_(rules), directory_(std::move(directory)) {}

Task<Result<std::set<TopicPartition>>> FutureLogs::remove_unfinished() {
  std::set<TopicPartition> partitions;
  CO_TRY_ASSIGN(std::vector<DirectoryEntry> entries, co_await env_.disk.list(directory_));
  std::ranges::sort(entries);
  for (const DirectoryEntry& entry : entries) {
    if (!entry.is_directory || !is_retired_directory(entry.name, kFutureSuffix)) continue;
    partitions.insert(*parse_directory_name(entry.name.substr(0, entry.name.rfind('.'))));
    std::string path = join_path(directory_, entry.name);
    CO_TRY(co_await remove_directory(&env_.disk, std::move(path)));
  }
  co_return partitions;
}

Log* FutureLogs::find(const TopicPartition& partition) const {
  const auto found = logs_.find(partition);
  return found == logs_.end() ? nullptr : found->second.get();
}

std::vector<const Log*> FutureLogs::all() const {
  std::vector<const Log*> all;
  for (const auto& [partition, log] : logs_) all.push_back(log.get());
  return all;
}

Task<Result<Log*>> FutureLogs::open(Log* source) {
  const uint64_t high = env_.random.next(stream_id("future log"));
  const Uuid unique = Uuid::from_words(high, env_.random.next(stream_id("future log")));
  LogOptions options;
  options.partition = source->partition();
  options.directory =
      join_path(directory_, retired_directory_name(options.partition, unique, kFutureSuffix));
  options.config = source->config();
  options.was_clean = true;
  CO_TRY(co_await env_.disk.make_directory(options.directory));
  CO_TRY_ASSIGN(std::unique_ptr<Log> log, co_await Log::open(env_, rules_, std::move(options)));
  CO_TRY(co_await log->set_topic_id(source->topic_id()));
  Log* const opened = log.get();
  logs_[opened->partition()] = std::move(log);
  sources_[opened->partition()] = source;
  co_return opened;
}

Task<Result<void>> FutureLogs::align(const Log* source, Log* copy) {
  const LeaderEpoch epoch = source->leader_epochs().latest().value_or(0);
  while (const auto ends = epochs::find_divergence(source->view(), epoch, copy->log_end_offset(),
                                                   copy->view().last_epoch())) {
    const Offset offset = epochs::truncation_offset(copy->view(), *ends);
    const bool is_shorter = offset < copy->log_end_offset();
    if (is_shorter) CO_TRY(co_await copy->truncate_to(offset));
    if (!is_shorter) CO_TRY(co_await copy->truncate_fully_and_start_at(source->log_start_offset()));
  }
  if (copy->log_end_offset() < source->log_start_offset())
    CO_TRY(co_await copy->truncate_fully_and_start_at(source->log_start_offset()));
  co_return Result<void>{};
}

Task<Result<bool>> FutureLogs::copy(Log* source) {
  Log* copy = find(source->partition());
  if (copy == nullptr) {
    CO_TRY_ASSIGN(copy, co_await open(source));
  }
  if (!source->is_compaction_paused()) CO_TRY(co_await source->pause_compaction());
  CO_TRY(co_await align(source, copy));
  if (copy->log_end_offset() >= source->log_end_offset()) co_return true;
  ReadRequest request;
  request.offset = copy->log_end_offset();
  request.bytes_max = kBytesAtOnce;
  Result<ReadResult> read = co_await source->read(request);
  // The source was truncated meanwhile, or has deleted these records.
  if (!read && read.error().code == ErrorCode::kOutOfRange) co_return false;
  if (!read) co_return std::unexpected(read.error());
  CO_TRY_ASSIGN(const wire::BatchView first, wire::parse_batch(read->batches.view()));
  // The source may start within a batch.
  if (first.base_offset() < copy->log_end_offset())
    CO_TRY(co_await copy->truncate_fully_and_start_at(first.base_offset()));
  AppendRequest append;
  append.batches = std::move(read->batches);
  append.leader_epoch = source->leader_epochs().latest().value_or(0);
  append.origin = AppendOrigin::kReplication;
  CO_TRY(co_await copy->append(std::move(append)));
  co_return copy->log_end_offset() >= source->log_end_offset();
}

Task<Result<FinishedCopy>> FutureLogs::finish(const Log* source) {
  const auto found = logs_.find(source->partition());
  if (found == logs_.end()) co_return fail(ErrorCode::kNotFound, source->partition().to_string());
  removed_.push_back(std::move(found->second));
  logs_.erase(found);
  sources_.erase(source->partition());
  Log* const copy = removed_.back().get();
  copy->set_high_watermark(source->high_watermark());
  if (copy->log_start_offset() < source->log_start_offset())
    CO_TRY(co_await copy->delete_records_before(source->log_start_offset()));
  const FinishedCopy finished{copy->directory(), copy->log_start_offset(), copy->high_watermark(),
                              copy->log_end_offset()};
  CO_TRY(co_await copy->close());
  co_return finished;
}

void FutureLogs::release_sources() {
  for (const auto& [partition, source] : std::exchange(sources_, {})) source->resume_compaction();
}

Task<Result<void>> FutureLogs::remove(TopicPartition partition) {
  if (const auto source = sources_.extract(partition)) source.mapped()->resume_compaction();
  const auto found = logs_.find(partition);
  if (found == logs_.end()) co_return Result<void>{};
  removed_.push_back(std::move(found->second));
  logs_.erase(found);
  Log* const copy = removed_.back().get();
  std::string path = copy->directory();
  CO_TRY(co_await copy->abandon());
  CO_TRY(co_await remove_directory(&env_.disk, std::move(path)));
  co_return Result<void>{};
}

}  // namespace faultline::log
