// SPDX-License-Identifier: Apache-2.0
// Decisions about one transactional id.
#include "broker/transactions/core/transaction_core.h"

#include <algorithm>
#include <utility>

#include "broker/base/assert.h"

namespace faultline::transactions {
namespace {

using Error = wire::KafkaError;

bool is_used_up(const Producer& producer) { return producer.epoch >= kLastEpoch; }
bool is_new(const Producer& producer) { return producer.epoch < 0; }
// Returns whether a write is in progress or markers are being written. Clients must then retry.
bool is_busy(const TransactionState& state) { return state.stored || state.now.is_ending(); }

// Returns the client's producer id and epoch after the end of the transaction.
Producer after_end(const Transaction& transaction) {
  if (transaction.next_id >= 0) return {transaction.next_id, 0};
  return transaction.producer;
}

// Returns whether the client repeats the request that ended the last transaction, because the
// response was lost.
bool repeats_end(const Transaction& now, const Producer& producer) {
  const bool is_bumped = producer.id == now.producer.id && producer.epoch + 1 == now.producer.epoch;
  const bool is_replaced = producer.id == now.previous.id && is_used_up(producer) &&
                           producer.id != now.producer.id && now.producer.epoch == 0;
  return is_bumped || is_replaced;
}

class Stepper {
 public:
  Stepper(TransactionState& state, const TransactionRules& rules, int64_t now_ms)
      : state_(state), now_(state.now), rules_(rules), now_ms_(now_ms) {}

  void take(const InitProducer& init);
  void take(const AddPartitions& add);
  void take(const EndTransaction& end);
  void take(const Stored& stored);
  void take(const MarkerWritten& marker);
  void take(const Resume&) { resume(); }
  void take(const CheckTimeout&);
  void take(const Forget&);

  Outputs outputs;

 private:
  void answer(RequestId request, Error error, const Producer& producer = {}) {
    outputs.push_back(Reply{request, error, producer});
  }
  Error check(const Producer& producer) const;
  Producer next_producer(const InitProducer& init) const;
  // Returns the transaction as the coordinator aborts it on its own, which fences the producer.
  Transaction forced_end() const;
  void end_as_asked(const EndTransaction& end);
  void resume();
  void complete();
  void store(Transaction next, std::optional<Reply> then);

  TransactionState& state_;
  const Transaction& now_;
  const TransactionRules& rules_;
  const int64_t now_ms_;
};

void Stepper::store(Transaction next, std::optional<Reply> then) {
  next.update_ms = now_ms_;
  // B86: unwritten state is lost with this process.
  if (!rules_.store_before_answer && then) {
    outputs.push_back(*std::exchange(then, std::nullopt));
    state_.now = next;
  }
  state_.stored = std::move(next);
  state_.then = std::move(then);
  outputs.push_back(Store{});
}

Transaction Stepper::forced_end() const {
  Transaction next = now_;
  next.phase = Phase::kPrepareAbort;
  next.previous = now_.producer;
  if (next.producer.epoch < INT16_MAX) ++next.producer.epoch;
  return next;
}

Producer Stepper::next_producer(const InitProducer& init) const {
  const Producer& now = now_.producer;
  if (is_new(now) || (is_used_up(now) && rules_.replace_exhausted_id)) {
    ASSERT(init.fresh_id >= 0);
    return {init.fresh_id, is_new(now) ? init.first_epoch : ProducerEpoch{0}};
  }
  // KIP-360: the first request was processed, but its response was lost. There was no other client
  // in between; otherwise `previous` would be empty.
  const bool is_repeated = init.expected && *init.expected == now_.previous;
  if (is_repeated || !rules_.fence_former_producer) return now;
  return {now.id, static_cast<ProducerEpoch>(now.epoch + 1)};
}

void Stepper::take(const InitProducer& init) {
  if (is_busy(state_)) return answer(init.request, Error::kConcurrentTransactions);
  const bool may_go_on = !init.expected || is_new(now_.producer) ||
                         *init.expected == now_.producer || *init.expected == now_.previous;
  if (!may_go_on) return answer(init.request, Error::kProducerFenced);
  if (now_.phase == Phase::kOngoing && rules_.fence_former_producer) {
    Transaction next = forced_end();
    if (!init.expected) next.previous = {};
    // The client retries until the previous transaction has ended.
    return store(std::move(next), Reply{init.request, Error::kConcurrentTransactions, {}});
  }
  Transaction next = now_;
  next.producer = next_producer(init);
  next.previous = init.expected.value_or(Producer());
  next.timeout_ms = init.timeout_ms;
  next.phase = Phase::kEmpty;
  next.partitions.clear();
  next.start_ms = -1;
  const Reply reply{init.request, Error::kNone, next.producer};
  store(std::move(next), reply);
}

Error Stepper::check(const Producer& producer) const {
  if (producer.id != now_.producer.id) return Error::kInvalidProducerIdMapping;
  const bool is_former = producer.epoch != now_.producer.epoch;
  return is_former && rules_.check_epoch ? Error::kProducerFenced : Error::kNone;
}

void Stepper::take(const AddPartitions& add) {
  // Checked first: a client that used up its epochs gets the next id before that id is valid.
  if (is_busy(state_)) return answer(add.request, Error::kConcurrentTransactions);
  const Error error = check(add.producer);
  if (error != Error::kNone) return answer(add.request, error);
  const bool is_open = now_.phase == Phase::kOngoing;
  if (is_open && std::ranges::includes(now_.partitions, add.partitions))
    return answer(add.request, Error::kNone, add.producer);
  Transaction next = now_;
  next.phase = Phase::kOngoing;
  next.version = add.version;
  next.partitions.insert(add.partitions.begin(), add.partitions.end());
  if (!is_open) next.start_ms = now_ms_;
  store(std::move(next), Reply{add.request, Error::kNone, add.producer});
}

void Stepper::end_as_asked(const EndTransaction& end) {
  Transaction next = now_;
  next.phase = end.is_commit ? Phase::kPrepareCommit : Phase::kPrepareAbort;
  next.version = end.version;
  if (now_.phase != Phase::kOngoing) next.start_ms = now_ms_;
  if (end.version >= kBumpingVersion && rules_.bump_epoch_on_end) {
    next.previous = now_.producer;
    if (is_used_up(now_.producer) && rules_.replace_exhausted_id) {
      ASSERT(end.fresh_id >= 0);
      next.producer.epoch = INT16_MAX;
      next.next_id = end.fresh_id;
    } else {
      ++next.producer.epoch;
    }
  }
  const Reply reply{end.request, Error::kNone, after_end(next)};
  store(std::move(next), reply);
}

void Stepper::take(const EndTransaction& end) {
  const bool bumps = end.version >= kBumpingVersion && rules_.bump_epoch_on_end;
  // The client's id and epoch may be about to change, so the request cannot be checked yet.
  if (bumps && is_busy(state_)) return answer(end.request, Error::kConcurrentTransactions);
  const bool is_open = now_.phase == Phase::kOngoing;
  // If the epoch does not change at the end, a repeated request looks like any other.
  const bool is_repeated =
      bumps ? now_.has_ended() && repeats_end(now_, end.producer) : now_.has_ended();
  const Error error = bumps && is_repeated ? Error::kNone : check(end.producer);
  if (error != Error::kNone) return answer(end.request, error);
  if (is_busy(state_)) return answer(end.request, Error::kConcurrentTransactions);
  if (is_open) return end_as_asked(end);
  // An abort before any record still starts a new epoch, because records may be in flight. So does
  // an abort after the coordinator's own, if the epoch that fenced the producer was the last one.
  const bool must_bump = !is_repeated || is_used_up(now_.producer);
  if (bumps && must_bump && !end.is_commit) return end_as_asked(end);
  if (!is_repeated || now_.is_commit() != end.is_commit)
    return answer(end.request, Error::kInvalidTxnState);
  answer(end.request, Error::kNone, now_.producer);
}

void Stepper::take(const Stored& stored) {
  if (!state_.stored) return;
  Transaction next = *std::exchange(state_.stored, std::nullopt);
  std::optional<Reply> then = std::exchange(state_.then, std::nullopt);
  if (stored.is_written) state_.now = std::move(next);
  if (then && !stored.is_written) then = Reply{then->request, Error::kCoordinatorNotAvailable, {}};
  if (then) outputs.push_back(*then);
  resume();
}

void Stepper::resume() {
  if (!now_.is_ending() || state_.stored) return;
  if (now_.partitions.empty()) return complete();
  outputs.push_back(WriteMarkers{});
}

void Stepper::take(const MarkerWritten& marker) {
  if (!now_.is_ending() || state_.stored) return;
  state_.now.partitions.erase(marker.partition);
  // B83: the other partitions would never get their markers.
  if (now_.partitions.empty() || !rules_.wait_for_all_markers) complete();
}

void Stepper::complete() {
  Transaction next = now_;
  next.phase = now_.is_commit() ? Phase::kCompleteCommit : Phase::kCompleteAbort;
  next.producer = after_end(now_);
  next.next_id = -1;
  next.partitions.clear();
  store(std::move(next), std::nullopt);
}

void Stepper::take(const CheckTimeout&) {
  const bool is_late = now_.phase == Phase::kOngoing && now_ms_ - now_.start_ms > now_.timeout_ms;
  if (!is_late || state_.stored || !rules_.abort_timed_out) return;
  store(forced_end(), std::nullopt);
}

void Stepper::take(const Forget&) {
  if (state_.stored || now_.phase == Phase::kOngoing || now_.is_ending()) return;
  Transaction next = now_;
  next.phase = Phase::kDead;
  store(std::move(next), std::nullopt);
}

}  // namespace

std::string_view to_string(Phase phase) {
  switch (phase) {
    case Phase::kEmpty: return "Empty";
    case Phase::kOngoing: return "Ongoing";
    case Phase::kPrepareCommit: return "PrepareCommit";
    case Phase::kPrepareAbort: return "PrepareAbort";
    case Phase::kCompleteCommit: return "CompleteCommit";
    case Phase::kCompleteAbort: return "CompleteAbort";
    case Phase::kDead: return "Dead";
  }
  UNREACHABLE();
}

bool needs_fresh_id(const TransactionState& state, const Input& input) {
  if (is_busy(state)) return false;
  const Producer& now = state.now.producer;
  if (std::holds_alternative<InitProducer>(input)) return is_new(now) || is_used_up(now);
  const auto* end = std::get_if<EndTransaction>(&input);
  return end != nullptr && end->version >= kBumpingVersion && is_used_up(now);
}

Outputs step(TransactionState& state, const TransactionRules& rules, int64_t now_ms,
             const Input& input) {
  Stepper stepper(state, rules, now_ms);
  std::visit([&stepper](const auto& each) { stepper.take(each); }, input);
  return std::move(stepper.outputs);
}

Error verify(const Transaction& transaction, const Producer& producer,
             const TopicPartition& partition) {
  if (producer.id != transaction.producer.id) return Error::kInvalidProducerIdMapping;
  if (producer.epoch != transaction.producer.epoch) return Error::kProducerFenced;
  if (transaction.is_ending()) return Error::kConcurrentTransactions;
  const bool is_part = transaction.partitions.contains(partition);
  return is_part ? Error::kNone : Error::kTransactionAbortable;
}

}  // namespace faultline::transactions
