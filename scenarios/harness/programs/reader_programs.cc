// SPDX-License-Identifier: Apache-2.0
// The programs of consumers, and the one that creates the topics.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "broker/client/admin.h"
#include "broker/client/consumer.h"
#include "broker/history/applications.h"
#include "broker/wire/messages/list_offsets.h"
#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/programs/run_security.h"
#include "scenarios/harness/programs/topic_operations.h"
#include "scenarios/harness/programs/window_counts.h"
#include "scenarios/harness/programs/working_time.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::scenarios {
namespace {

// Up to this many are usable before the first client needs them.
constexpr int64_t kPartitionsAtOnce = 100;

class ConsumerProgram final : public sim::Program {
 public:
  ConsumerProgram(Env& env, const Client& client, std::vector<TopicPartition> partitions,
                  client::ConsumerConfig config, Instant begin)
      : env_(env),
        time_(env, client, begin),
        is_subscriber_(!config.group.id.empty() && client.assignment.empty()),
        topics_(client.topics),
        record_time_(client.record_time),
        deadline_(milliseconds(client_integer(client, "application.deadline.ms"))),
        retry_every_(client_integer(client, "application.retry.every")),
        commit_(client_text(client, "application.commit")),
        consumer_(env, std::move(config), kNumber) {
    if (!is_subscriber_) consumer_.assign(std::move(partitions));
    const int64_t window_ms = client_integer(client, "application.windows.ms");
    if (window_ms > 0 && !client_text(client, "group.id").empty())
      windows_.emplace(env, kNumber, milliseconds(window_ms));
  }

  Task<void> run() override {
    const Result<void> slept = co_await time_.sleep_until(time_.start());
    if (!slept) co_return;
    if (!time_.is_over()) {
      const Result<void> worked = co_await work();
      if (!worked && worked.error().code == ErrorCode::kCancelled) co_return;
      emit(env_.probe, kNumber, history::ClosingBegan{"consumer"});
      const Result<void> left = co_await consumer_.close();
      if (!left) co_return;
      time_.note_stop(kNumber, worked);
    } else {
      time_.note_stop(kNumber);  // its time ended while it was down
    }
    co_await time_.rest();
  }
  void request_stop() override { time_.request_stop(); }

 private:
  static constexpr uint64_t kNumber = 1;  // of the consumer in events

  // Errors: kCancelled; kFenced: another process has taken its group.instance.id.
  Task<Result<void>> work() {
    time_.note_start(kNumber, "consumer");
    if (deadline_ > Duration{})
      emit(env_.probe, kNumber, history::DeadlineSet{.within_ns = deadline_.ns});
    if (is_subscriber_) consumer_.subscribe(topics_);
    while (!time_.is_over()) {
      const Duration wait = std::min(kPollWait, time_.stop() - env_.clock.now());
      const Result<std::vector<client::ConsumedRecord>> records = co_await consumer_.poll(wait);
      if (records && commit_ != "auto") {
        CO_TRY(co_await process_and_commit(&*records));
        continue;
      }
      if (records && windows_) windows_->follow(consumer_.terms());
      if (records && retry_every_ > 0) retry(*records);
      if (records) time_.note_work(kNumber, *records, record_time_);
      if (records && record_time_ > Duration{})
        CO_TRY(co_await env_.sleep(record_time_ * static_cast<int64_t>(records->size())));
      if (records && windows_) CO_TRY(co_await count(&*records));
      if (records) continue;  // events report what was read
      const ErrorCode error = records.error().code;
      if (error == ErrorCode::kCancelled || error == ErrorCode::kFenced)
        co_return std::unexpected(records.error());
      CO_TRY(co_await time_.sleep_until(env_.clock.now() + kRetryAfter));
    }
    co_return Result<void>{};
  }

  // If a commit before the work fails, the records are polled again instead of being processed. If
  // a commit after the work fails, it is repeated after the next poll.
  Task<Result<void>> process_and_commit(const std::vector<client::ConsumedRecord>* records) {
    if (records->empty() && !owes_commit_) co_return Result<void>{};
    if (commit_ == "before") {
      const std::map<TopicPartition, uint64_t> terms = consumer_.terms();
      CO_TRY_ASSIGN(const bool is_done, co_await consumer_.try_commit(consumer_.consumed()));
      if (!is_done) {
        rewind(*records, terms);
        co_return co_await env_.sleep(kRetryAfter);
      }
    }
    time_.note_work(kNumber, *records, record_time_);
    for (const client::ConsumedRecord& record : *records) {
      if (record_time_ > Duration{}) CO_TRY(co_await env_.sleep(record_time_));
      emit(env_.probe, kNumber,
           history::RecordProcessed{record.topic, record.partition, record.offset});
    }
    if (commit_ == "after") {
      CO_TRY_ASSIGN(const bool is_done, co_await consumer_.try_commit(consumer_.consumed()));
      owes_commit_ = !is_done;
    }
    co_return Result<void>{};
  }

  // Seeks back to the first record of each partition that has stayed assigned since `terms`.
  void rewind(const std::vector<client::ConsumedRecord>& records,
              const std::map<TopicPartition, uint64_t>& terms) {
    std::map<TopicPartition, uint64_t> kept = consumer_.terms();
    for (const client::ConsumedRecord& record : records) {
      const auto term = kept.extract({record.topic, record.partition});
      if (term && term.mapped() == terms.at(term.key())) consumer_.seek(term.key(), record.offset);
    }
  }

  // In each partition, seeks back to the first record that fails. It fails only once.
  void retry(const std::vector<client::ConsumedRecord>& records) {
    std::set<TopicPartition> rewound;
    for (const client::ConsumedRecord& record : records) {
      if ((record.offset + 1) % retry_every_ != 0) continue;
      const TopicPartition id{record.topic, record.partition};
      if (record.offset < retried_to_[id] || !rewound.insert(id).second) continue;
      retried_to_[id] = record.offset + 1;
      consumer_.seek(id, record.offset);
    }
  }

  Task<Result<void>> count(const std::vector<client::ConsumedRecord>* records) {
    client::GroupPositions ends = windows_->take(*records);
    if (ends.empty()) co_return Result<void>{};
    co_return co_await consumer_.commit(std::move(ends));
  }

  Env& env_;
  WorkingTime time_;
  const bool is_subscriber_;  // the group assigns its partitions
  const std::vector<std::string> topics_;
  const Duration record_time_;
  const Duration deadline_;    // 0: none
  const int64_t retry_every_;  // 0: no record fails
  const std::string commit_;   // "auto", "before" or "after"
  bool owes_commit_ = false;
  std::map<TopicPartition, Offset> retried_to_;
  std::optional<WindowCounts> windows_;
  client::Consumer consumer_;
};

class SetUpProgram final : public sim::Program {
 public:
  SetUpProgram(Env& env, const Scenario& scenario, client::ConnectionConfig config,
               RunSignals& signals)
      : env_(env),
        scenario_(scenario),
        signals_(signals),
        config_(config),
        admin_(env, config),
        consumer_(env, {.connection = config}, kNumber) {}

  Task<void> run() override {
    const Result<void> complete = co_await wait_for_brokers();
    if (!complete) co_return;  // cancelled
    if (!scenario_.security.users.empty()) {
      const Result<void> has_users = co_await make_users(&env_, &scenario_, config_);
      if (!has_users) co_return;  // cancelled
    }
    const Result<void> made = co_await make_topics();
    if (!made) co_return;  // cancelled
    if (signals_.set_up_error.empty()) {
      if (must_wait_for_partitions(scenario_)) {
        const Result<void> usable = co_await wait_for_partitions();
        if (!usable) co_return;  // cancelled
      }
      signals_.is_set_up = true;
    }
    const Result<void> for_ever = co_await idle_.wait();
    (void)for_ever;
  }

 private:
  static constexpr uint64_t kNumber = 1;  // of the consumer in events

  // A broker that registers after the topics are created would get no replicas.
  Task<Result<void>> wait_for_brokers() {
    const size_t wanted = scenario_.cluster.brokers.size();
    while (!scenario_.cluster.is_alone()) {
      const Result<size_t> count = co_await admin_.broker_count();
      if (count && *count == wanted) break;
      CO_TRY(co_await env_.sleep(kRetryAfter));
    }
    co_return Result<void>{};
  }

  // Kafka's controllers write at most 10,000 records for a request: topics, settings and
  // partitions.
  Task<Result<void>> make_topics() {
    constexpr int64_t kRecordsMax = 10'000;
    std::vector<std::vector<client::NewTopic>> requests(1);
    int64_t records = 0;
    for (const Topic& topic : scenario_.topics) {
      if (is_made_later(scenario_, topic.name)) continue;
      const int64_t own = 1 + std::ssize(topic.config) + topic.partitions;
      if (records > 0 && records + own > kRecordsMax) {
        requests.emplace_back();
        records = 0;
      }
      records += own;
      requests.back().push_back(as_new(scenario_, topic));
    }
    for (std::vector<client::NewTopic>& topics : requests)
      if (signals_.set_up_error.empty()) CO_TRY(co_await create(std::move(topics)));
    co_return Result<void>{};
  }

  Task<Result<void>> create(std::vector<client::NewTopic> topics) {
    while (true) {
      const Result<std::vector<client::TopicResult>> results =
          co_await admin_.create_topics(topics);
      if (!results) {
        signals_.set_up_error = results.error().to_string();
        co_return Result<void>{};
      }
      bool is_in_doubt = false;  // the controller has changed in the meantime
      for (const client::TopicResult& result : *results) {
        if (result.error == wire::KafkaError::kNone ||
            result.error == wire::KafkaError::kTopicAlreadyExists)
          continue;
        if (wire::is_retriable(result.error))
          is_in_doubt = true;
        else
          signals_.set_up_error = result.name + ": " + std::string(wire::to_string(result.error)) +
                                  " " + result.message;
      }
      if (!is_in_doubt || !signals_.set_up_error.empty()) co_return Result<void>{};
      CO_TRY(co_await env_.sleep(kRetryAfter));
    }
  }

  // Waits until the leader of every partition reports its end. Creating a topic succeeds before its
  // logs exist.
  Task<Result<void>> wait_for_partitions() {
    std::set<TopicPartition> missing;
    for (const Topic& topic : scenario_.topics)
      for (int64_t i = 0; i < topic.partitions && !is_made_later(scenario_, topic.name); ++i)
        missing.insert({topic.name, static_cast<int32_t>(i)});
    while (true) {
      // Brokers create their logs in this order, so it would be no use to ask for all each time.
      const auto count = std::min<ptrdiff_t>(std::ssize(missing), 1000);
      std::vector<TopicPartition> asked(missing.begin(), std::next(missing.begin(), count));
      const client::Consumer::FoundOffsets found =
          co_await consumer_.offsets_for(std::move(asked), wire::kLatestTimestamp);
      for (const auto& [partition, offset] : found.offsets) missing.erase(partition);
      if (missing.empty()) co_return Result<void>{};
      if (std::ssize(found.offsets) < count) CO_TRY(co_await env_.sleep(kRetryAfter));
    }
  }

  Env& env_;
  const Scenario& scenario_;
  RunSignals& signals_;
  Notifier idle_;
  const client::ConnectionConfig config_;
  client::Admin admin_;
  client::Consumer consumer_;
};

}  // namespace

bool must_wait_for_partitions(const Scenario& scenario) {
  int64_t count = 0;
  for (const Topic& topic : scenario.topics) count += topic.partitions;
  return count > kPartitionsAtOnce || !scenario.cluster.is_alone() ||
         !scenario.cluster.site.empty();
}

std::unique_ptr<sim::Program> make_consumer_program(Env& env, const Client& client,
                                                    std::vector<TopicPartition> partitions,
                                                    client::ConsumerConfig config, Instant begin) {
  return std::make_unique<ConsumerProgram>(env, client, std::move(partitions), std::move(config),
                                           begin);
}

std::unique_ptr<sim::Program> make_set_up_program(Env& env, const Scenario& scenario,
                                                  client::ConnectionConfig config,
                                                  RunSignals& signals) {
  return std::make_unique<SetUpProgram>(env, scenario, std::move(config), signals);
}

}  // namespace faultline::scenarios
