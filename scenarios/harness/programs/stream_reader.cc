// SPDX-License-Identifier: Apache-2.0
// Reads the topics of all streams while they are written, and reports every record. StreamChecks
// compares what a stream wrote with what it read. The reader has its own machine, which no fault
// hits. At the end it reads outputs before their inputs, so that it has seen the cause of each
// result.
#include "broker/client/consumer.h"
#include "broker/history/streams.h"
#include "broker/wire/messages/list_offsets.h"
#include "scenarios/harness/programs/client_programs.h"

namespace faultline::scenarios {
namespace {

client::ConsumerConfig reading_all(client::ConsumerConfig config) {
  config.isolation_level = client::IsolationLevel::kReadUncommitted;
  return config;
}

class StreamReaderProgram final : public sim::Program {
 public:
  StreamReaderProgram(Env& env, TopicLevels topics, client::ConsumerConfig config,
                      RunSignals& signals)
      : env_(env),
        topics_(std::move(topics)),
        signals_(signals),
        ends_(env, reading_all(config), kStreamReader + 1),
        consumer_(env, std::move(config), kStreamReader) {}

  Task<void> run() override {
    const Result<void> read = co_await read_all();
    if (!read) co_return;  // cancelled
    signals_.are_streams_read = true;
    const Result<void> for_ever = co_await idle_.wait();
    (void)for_ever;
  }

 private:
  Task<Result<void>> read_all() {
    consumer_.assign(from_level(0));
    while (!signals_.is_audited) CO_TRY(co_await read_some());
    emit(env_.probe, kStreamReader,
         history::StreamsAsked{.levels = static_cast<int32_t>(topics_.size())});
    for (size_t level = 0; level < topics_.size(); ++level) {
      std::vector<TopicPartition> left = from_level(level);
      consumer_.assign(left);
      CO_TRY(co_await read_to_end(std::move(left)));
    }
    co_return Result<void>{};
  }

  std::vector<TopicPartition> from_level(size_t level) const {
    std::vector<TopicPartition> partitions;
    for (; level < topics_.size(); ++level)
      partitions.insert(partitions.end(), topics_[level].begin(), topics_[level].end());
    return partitions;
  }

  // Reads to the current end of the partitions. The end of the log is used, not that of committed
  // records: a commit is acknowledged before all partitions have received its marker.
  Task<Result<void>> read_to_end(std::vector<TopicPartition> partitions) {
    client::Consumer::FoundOffsets ends;
    while (ends.offsets.size() < partitions.size()) {
      ends = co_await ends_.offsets_for(partitions, wire::kLatestTimestamp);
      if (ends.offsets.size() < partitions.size()) CO_TRY(co_await env_.sleep(kRetryAfter));
    }
    while (!has_reached(ends.offsets)) CO_TRY(co_await read_some());
    co_return Result<void>{};
  }

  bool has_reached(const std::map<TopicPartition, Offset>& ends) const {
    return std::ranges::all_of(ends, [&](const auto& entry) {
      return consumer_.position(entry.first).value_or(-1) >= entry.second;
    });
  }

  Task<Result<void>> read_some() {
    const Result<std::vector<client::ConsumedRecord>> records = co_await consumer_.poll(kPollWait);
    if (!records) {
      if (records.error().code == ErrorCode::kCancelled) co_return std::unexpected(records.error());
      co_return co_await env_.sleep(kRetryAfter);
    }
    for (const client::ConsumedRecord& record : *records)
      emit(env_.probe, kStreamReader,
           history::StreamRecordSeen{.topic = record.topic,
                                     .partition = record.partition,
                                     .offset = record.offset,
                                     .timestamp_ms = record.timestamp_ms,
                                     .key = record.key,
                                     .value = record.value});
    co_return Result<void>{};
  }

  Env& env_;
  const TopicLevels topics_;
  RunSignals& signals_;
  Notifier idle_;
  client::Consumer ends_;  // only looks up offsets
  client::Consumer consumer_;
};

}  // namespace

std::unique_ptr<sim::Program> make_stream_reader_program(Env& env, TopicLevels topics,
                                                         client::ConsumerConfig config,
                                                         RunSignals& signals) {
  return std::make_unique<StreamReaderProgram>(env, std::move(topics), std::move(config), signals);
}

}  // namespace faultline::scenarios
