// SPDX-License-Identifier: Apache-2.0
// A processor: reads as a member of a group, writes one record for each record it reads, and
// commits both in one transaction. Records of an aborted transaction are read again.
#include "broker/base/hash.h"
#include "broker/client/consumer.h"
#include "broker/client/traced_transactions.h"
#include "broker/history/commits.h"
#include "broker/history/compaction.h"
#include "broker/history/sends.h"
#include "broker/history/transactions.h"
#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/programs/working_time.h"

namespace faultline::scenarios {
namespace {

using client::ConsumedRecord;
using client::GroupPositions;
using client::TransactionOutcome;

class ProcessorProgram final : public sim::Program, private client::SendListener {
 public:
  ProcessorProgram(Env& env, const Client& client, client::ProducerConfig producer,
                   client::ConsumerConfig consumer, Instant begin, bool tells_keys)
      : env_(env),
        client_(client),
        tells_keys_(tells_keys),
        time_(env, client, begin),
        config_(std::move(producer)),
        producer_(env, config_, kNumber, *this),
        transactions_(env, config_, producer_, client.abort_every),
        consumer_(env, std::move(consumer), kNumber) {}

  Task<void> run() override {
    const Result<void> slept = co_await time_.sleep_until(time_.start());
    if (!slept) co_return;
    if (!time_.is_over()) {
      const Result<void> worked = co_await work();
      if (!worked && worked.error().code == ErrorCode::kCancelled) co_return;
      if (!worked && worked.error().code == ErrorCode::kFenced)
        emit(env_.probe, kNumber, history::IdentityLost{config_.transactional_id});
      const Result<void> left = co_await consumer_.close();
      if (!left && left.error().code == ErrorCode::kCancelled) co_return;
      time_.note_stop(kNumber, worked);
    } else {
      time_.note_stop(kNumber);  // its time ended while it was down
    }
    co_await time_.rest();
  }
  void request_stop() override { time_.request_stop(); }

 private:
  static constexpr uint64_t kNumber = 1;  // of producer and consumer in events

  // Errors: kCancelled; kFenced: another process has taken its transactional.id; kLocked: another
  // process has taken its group.instance.id; kInvalidArgument: the coordinator permanently rejects
  // its transactions.
  Task<Result<void>> work() {
    value_prefix_ = client_.id + ":" + std::to_string(env_.clock.now().ns) + ":";
    time_.note_start(kNumber, "processor");
    CO_TRY(co_await transactions_.begin_session());
    consumer_.subscribe(client_.topics);
    while (!time_.is_over()) {
      const Duration wait = std::min(kPollWait, time_.stop() - env_.clock.now());
      const Result<std::vector<ConsumedRecord>> records = co_await consumer_.poll(wait);
      if (!records) {
        if (records.error().code == ErrorCode::kCancelled)
          co_return std::unexpected(records.error());
        // This error concerns its group.instance.id, not its transactional.id.
        if (records.error().code == ErrorCode::kFenced)
          co_return fail(ErrorCode::kLocked, records.error().detail);
        CO_TRY(co_await time_.sleep_until(env_.clock.now() + kRetryAfter));
        continue;
      }
      if (!records->empty()) CO_TRY(co_await process(&*records));
    }
    co_return Result<void>{};
  }

  Task<Result<void>> process(const std::vector<ConsumedRecord>* records) {
    const client::GroupMember member = consumer_.member();
    const GroupPositions positions = consumer_.consumed();
    transactions_.begin();
    has_failed_ = false;
    time_.note_work(0, *records, client_.record_time);
    for (const ConsumedRecord& record : *records) {
      if (client_.record_time > Duration{}) CO_TRY(co_await env_.sleep(client_.record_time));
      const Result<void> sent = co_await producer_.send(derive(record), 0);
      if (!sent && sent.error().code == ErrorCode::kCancelled) co_return sent;
      has_failed_ |= !sent;
    }
    CO_TRY(co_await producer_.flush());
    const EventId commit = tell_commit(member, positions);
    if (!has_failed_) {
      const Result<void> added = co_await transactions_.add_offsets(member, positions);
      if (!added && added.error().code == ErrorCode::kCancelled) co_return added;
      has_failed_ = !added;
    }
    const Result<TransactionOutcome> outcome = co_await transactions_.end(!has_failed_);
    if (!outcome) co_return std::unexpected(outcome.error());
    tell_answer(member, commit, *outcome);
    if (*outcome != TransactionOutcome::kCommitted) consumer_.go_back();
    co_return Result<void>{};
  }

  void on_send_result(uint64_t, const client::SendResult& result) override {
    has_failed_ |= result.outcome != client::BatchOutcome::kAcked;
  }

  client::ProducerRecord derive(const ConsumedRecord& from) {
    client::ProducerRecord record;
    record.topic = client_.to;
    record.key = from.key;
    const std::string value = value_prefix_ + std::to_string(++written_);
    record.value = Slice::copy_of(value);
    emit(env_.probe, kNumber,
         history::RecordDerived{from.topic, from.partition, from.offset,
                                history::record_digest(record.value->view())});
    if (tells_keys_ && record.key)
      emit(env_.probe, kNumber,
           history::RecordKeyed{history::record_digest(record.value->view()),
                                hash64(record.key->view())});
    return record;
  }

  // Reports the offsets that the group will find if the transaction commits.
  EventId tell_commit(const client::GroupMember& member, const GroupPositions& positions) {
    history::CommitSent event;
    event.group = member.group;
    event.member = member.id;
    event.generation = member.generation;
    for (const auto& [id, position] : positions)
      event.offsets.push_back({id.topic, id.partition, position.offset});
    return emit(env_.probe, kNumber, event);
  }
  void tell_answer(const client::GroupMember& member, EventId commit, TransactionOutcome outcome) {
    if (outcome == TransactionOutcome::kUnknown) return;
    const bool is_kept = outcome == TransactionOutcome::kCommitted;
    emit(env_.probe, kNumber,
         history::CommitAnswered{
             .group = member.group, .commit = commit, .error = is_kept ? "" : "ABORTED"});
  }

  Env& env_;
  const Client& client_;
  const bool tells_keys_;
  WorkingTime time_;
  const client::ProducerConfig config_;
  std::string value_prefix_;  // like the prefix of producers
  int64_t written_ = 0;
  bool has_failed_ = false;
  client::Producer producer_;
  client::TracedTransactions transactions_;
  client::Consumer consumer_;
};

}  // namespace

std::unique_ptr<sim::Program> make_processor_program(Env& env, const Client& client,
                                                     client::ProducerConfig producer,
                                                     client::ConsumerConfig consumer, Instant begin,
                                                     bool tells_keys) {
  return std::make_unique<ProcessorProgram>(env, client, std::move(producer), std::move(consumer),
                                            begin, tells_keys);
}

}  // namespace faultline::scenarios
