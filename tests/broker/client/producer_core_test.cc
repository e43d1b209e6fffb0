// SPDX-License-Identifier: Apache-2.0
// Goal: each rule of the producer for one partition, by itself. Method: examples without time or
// network.
#include "broker/client/producer_core.h"

#include <gtest/gtest.h>

namespace faultline::client {
namespace {

using wire::KafkaError;

constexpr Instant kNow{1'000};
constexpr Instant kRetryAt{1'500};
constexpr Instant kLater{2'000};
constexpr Instant kExpires{1'000'000};
constexpr ProducerIdentity kFirst{.id = 7, .epoch = 0};
constexpr ProducerIdentity kSecond{.id = 7, .epoch = 1};

CoreBatch batch(uint64_t id, int32_t records = 1) {
  CoreBatch batch;
  batch.id = id;
  batch.records = records;
  batch.expires = kExpires;
  return batch;
}

class ProducerCore : public ::testing::Test {
 protected:
  void add(uint64_t count) {
    for (uint64_t i = 0; i < count; ++i) core.add(batch(++added));
  }
  // Makes the broker append a first batch of one record.
  void introduce() {
    add(1);
    take();
    answer(added, KafkaError::kNone);
  }
  // Returns the id of the batch that was taken, or 0 if none may be sent.
  uint64_t take(ProducerIdentity identity = kFirst, Instant now = kNow) {
    const auto taken = core.take_next(rules, now, identity);
    if (taken) sequence = taken->base_sequence;
    return taken ? taken->id : 0;
  }
  BatchOutcome answer(uint64_t id, KafkaError error, Instant now = kNow) {
    return core.on_answer(rules, id, error, now, kRetryAt);
  }

  ProducerRules rules;
  PartitionCore core;
  uint64_t added = 0;
  int32_t sequence = -2;
};

TEST(Sequence, wraps_to_zero_after_the_largest) {
  EXPECT_EQ(next_sequence(0, 5), 5);
  EXPECT_EQ(next_sequence(INT32_MAX, 1), 0);
  EXPECT_EQ(next_sequence(INT32_MAX - 2, 5), 2);
}

TEST_F(ProducerCore, sends_in_order_with_sequences_that_count_records) {
  introduce();
  core.add(batch(2, 3));
  core.add(batch(3, 4));
  EXPECT_EQ(take(), 2u);
  EXPECT_EQ(sequence, 1);
  EXPECT_EQ(take(), 3u);
  EXPECT_EQ(sequence, 4);
  EXPECT_EQ(take(), 0u);
}

TEST_F(ProducerCore, sequences_go_on_across_the_wrap) {
  core.add(batch(4, INT32_MAX - 1));
  take();
  answer(4, KafkaError::kNone);
  core.add(batch(1, 1));
  core.add(batch(2, 2));
  core.add(batch(3, 1));
  take();
  EXPECT_EQ(sequence, INT32_MAX - 1);
  take();
  EXPECT_EQ(sequence, INT32_MAX);
  take();
  EXPECT_EQ(sequence, 1);
  // All three return to the queue, and are sent again in order.
  answer(3, KafkaError::kNetworkException);
  answer(1, KafkaError::kNetworkException);
  answer(2, KafkaError::kNetworkException);
  for (const uint64_t id : {1u, 2u, 3u}) {
    EXPECT_EQ(take(kFirst, kLater), id);
    EXPECT_EQ(answer(id, KafkaError::kNone), BatchOutcome::kAcked);
  }
}

TEST_F(ProducerCore, never_has_more_than_the_limit_in_flight) {
  introduce();
  add(7);
  for (uint64_t id = 2; id <= 6; ++id) EXPECT_EQ(take(), id);
  EXPECT_EQ(take(), 0u);
  EXPECT_EQ(answer(3, KafkaError::kNone), BatchOutcome::kAcked);
  EXPECT_EQ(take(), 0u)
      << "this would be six batches after batch 2, which the broker might have forgotten by then";
  EXPECT_EQ(answer(2, KafkaError::kNone), BatchOutcome::kAcked);
  EXPECT_EQ(take(), 7u);
}

TEST_F(ProducerCore, the_first_batch_of_an_identity_goes_alone) {
  add(2);
  EXPECT_EQ(take(), 1u);
  EXPECT_EQ(take(), 0u)
      << "a broker without producer state would accept batch 2 although it rejected batch 1";
  answer(1, KafkaError::kNone);
  EXPECT_EQ(take(), 2u);
}

TEST_F(ProducerCore, a_retry_keeps_its_sequence_waits_and_goes_alone) {
  add(3);
  take();
  EXPECT_EQ(answer(1, KafkaError::kNetworkException), BatchOutcome::kPending);
  EXPECT_EQ(core.next_time(kNow), kRetryAt);
  EXPECT_EQ(take(), 0u);
  EXPECT_EQ(take(kFirst, kLater), 1u);
  EXPECT_EQ(sequence, 0);
  EXPECT_EQ(take(kFirst, kLater), 0u);
  EXPECT_EQ(answer(1, KafkaError::kDuplicateSequenceNumber), BatchOutcome::kAcked);
  EXPECT_EQ(take(kFirst, kLater), 2u);
}

TEST_F(ProducerCore, parts_of_a_batch_go_one_by_one_in_its_place_with_its_sequences) {
  introduce();
  core.add(batch(2, 5));
  core.add(batch(4));
  take();
  take();
  core.split(rules, 2, 2, 3);
  EXPECT_EQ(answer(4, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  for (const auto& [id, first] : {std::pair{2u, 1}, {3u, 3}, {4u, 6}}) {
    EXPECT_EQ(take(kFirst, kLater), id);
    EXPECT_EQ(sequence, first);
    EXPECT_EQ(take(kFirst, kLater), 0u);
    EXPECT_EQ(answer(id, KafkaError::kNone), BatchOutcome::kAcked);
  }
  EXPECT_FALSE(core.needs_new_epoch());
}

TEST_F(ProducerCore, a_batch_that_waits_can_be_cut_before_it_goes) {
  introduce();
  core.add(batch(2, 5));
  core.add(batch(9));
  core.split(rules, 2, 2, 4);
  for (const auto& [id, first] : {std::pair{2u, 1}, {4u, 3}, {9u, 6}}) {
    EXPECT_EQ(take(), id) << "all batches can be sent at the same time";
    EXPECT_EQ(sequence, first);
  }
}

// The broker stopped before it could answer that the batch is too large.
TEST_F(ProducerCore, a_batch_without_an_answer_is_split_when_the_next_one_finds_it_too_large) {
  core.add(batch(1, 2));
  take();
  answer(1, KafkaError::kNetworkException);
  take(kFirst, kLater);
  core.split(rules, 1, 1, 2);
  EXPECT_EQ(take(kFirst, kLater), 1u);
  EXPECT_EQ(sequence, 0);
  EXPECT_EQ(answer(1, KafkaError::kNone), BatchOutcome::kAcked);
  EXPECT_EQ(take(kFirst, kLater), 2u);
  EXPECT_EQ(sequence, 1);
  EXPECT_EQ(answer(2, KafkaError::kNone), BatchOutcome::kAcked);
}

// The limit was lowered meanwhile, and the broker recognizes the whole batch, but not its parts.
TEST_F(ProducerCore, parts_of_a_batch_that_is_in_the_log_are_not_appended_again) {
  introduce();
  core.add(batch(2, 2));
  take();
  answer(2, KafkaError::kNetworkException);
  take(kFirst, kLater);
  core.split(rules, 2, 1, 3);
  for (const uint64_t id : {2u, 3u}) {
    EXPECT_EQ(take(kFirst, kLater), id);
    EXPECT_EQ(answer(id, KafkaError::kNetworkException), BatchOutcome::kPending);
    EXPECT_EQ(take(kFirst, kLater), id);
    EXPECT_EQ(answer(id, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kUnknown);
  }
  EXPECT_TRUE(core.needs_new_epoch());
}

TEST_F(ProducerCore, a_part_that_is_appended_proves_that_the_whole_was_not) {
  introduce();
  core.add(batch(2, 2));
  take();
  answer(2, KafkaError::kNotLeaderOrFollower);
  take(kFirst, kLater);
  core.split(rules, 2, 1, 3);
  take(kFirst, kLater);
  EXPECT_EQ(answer(2, KafkaError::kNone), BatchOutcome::kAcked);
  EXPECT_EQ(take(kFirst, kLater), 3u);
  EXPECT_EQ(answer(3, KafkaError::kMessageTooLarge), BatchOutcome::kFailed);
}

TEST_F(ProducerCore, a_record_that_was_in_doubt_before_it_was_too_large_stays_so) {
  add(1);
  take();
  answer(1, KafkaError::kNotLeaderOrFollower);
  take(kFirst, kLater);
  EXPECT_EQ(answer(1, KafkaError::kMessageTooLarge), BatchOutcome::kUnknown);
}

// Nothing is appended after the gap that it leaves.
TEST_F(ProducerCore, a_record_that_is_too_large_takes_none_with_it_that_is_in_doubt) {
  introduce();
  add(3);
  for (uint64_t id = 2; id <= 4; ++id) take();
  for (uint64_t id = 2; id <= 4; ++id) answer(id, KafkaError::kNetworkException);
  EXPECT_EQ(take(kFirst, kLater), 2u);
  EXPECT_EQ(answer(2, KafkaError::kMessageTooLarge), BatchOutcome::kUnknown);
  for (uint64_t id = 3; id <= 4; ++id) {
    EXPECT_EQ(take(kFirst, kLater), id);
    EXPECT_EQ(answer(id, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  }
  ASSERT_TRUE(core.needs_new_epoch());
  core.on_new_epoch();
  EXPECT_EQ(take(kSecond, kLater), 3u);
}

TEST_F(ProducerCore, out_of_order_behind_a_waiting_batch_is_only_a_retry) {
  introduce();
  add(2);
  take();
  take();
  EXPECT_EQ(answer(2, KafkaError::kNotEnoughReplicas), BatchOutcome::kPending);
  EXPECT_EQ(answer(3, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  EXPECT_FALSE(core.needs_new_epoch());
  EXPECT_EQ(take(kFirst, kLater), 2u);
  EXPECT_EQ(sequence, 1);
}

TEST_F(ProducerCore, out_of_order_for_the_oldest_asks_for_a_new_epoch_from_sequence_zero) {
  add(2);
  take();
  answer(1, KafkaError::kNone);
  take();
  EXPECT_EQ(answer(2, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  ASSERT_TRUE(core.needs_new_epoch());
  EXPECT_EQ(take(kFirst, kLater), 0u);
  core.on_new_epoch();
  EXPECT_EQ(take(kSecond, kLater), 2u);
  EXPECT_EQ(sequence, 0);
  EXPECT_EQ(core.identity(), kSecond);
}

TEST_F(ProducerCore, a_failed_batch_leaves_a_gap_and_so_a_new_epoch) {
  add(2);
  take();
  EXPECT_EQ(answer(1, KafkaError::kMessageTooLarge), BatchOutcome::kFailed);
  ASSERT_TRUE(core.needs_new_epoch());
  core.on_new_epoch();
  EXPECT_EQ(take(kSecond), 2u);
  EXPECT_EQ(sequence, 0);
}

TEST_F(ProducerCore, what_is_in_doubt_is_settled_before_the_epoch_changes) {
  introduce();
  add(2);
  take();
  take();
  EXPECT_EQ(answer(2, KafkaError::kMessageTooLarge), BatchOutcome::kFailed);
  EXPECT_EQ(answer(3, KafkaError::kNetworkException), BatchOutcome::kPending);
  EXPECT_FALSE(core.needs_new_epoch()) << "batch 3 may be in the log under its old sequence";
  EXPECT_EQ(take(kFirst, kLater), 3u);
  EXPECT_EQ(sequence, 2);
  EXPECT_EQ(answer(3, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  EXPECT_TRUE(core.needs_new_epoch());
}

TEST_F(ProducerCore, a_restarted_broker_knows_only_the_newest_batch_again) {
  introduce();
  add(2);
  take();
  take();
  EXPECT_EQ(answer(2, KafkaError::kNetworkException), BatchOutcome::kPending);
  EXPECT_EQ(answer(3, KafkaError::kNetworkException), BatchOutcome::kPending);
  EXPECT_EQ(take(kFirst, kLater), 2u);
  // Both are in the log, but the producer's snapshot contains only batch 3.
  EXPECT_EQ(answer(2, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kUnknown);
  EXPECT_FALSE(core.needs_new_epoch()) << "batch 3 is in doubt";
  EXPECT_EQ(take(kFirst, kLater), 3u);
  EXPECT_EQ(answer(3, KafkaError::kDuplicateSequenceNumber), BatchOutcome::kAcked);
  EXPECT_TRUE(core.needs_new_epoch());
}

// Seed 12280556 of failover-storm: the first attempts of both batches arrive after the rejections.
TEST_F(ProducerCore, a_batch_is_not_sent_under_a_new_epoch_while_lost_attempts_may_arrive) {
  introduce();
  add(2);
  take();
  take();
  EXPECT_EQ(answer(2, KafkaError::kNetworkException), BatchOutcome::kPending);
  EXPECT_EQ(answer(3, KafkaError::kNetworkException), BatchOutcome::kPending);
  EXPECT_EQ(take(kFirst, kLater), 2u);
  EXPECT_EQ(answer(2, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kUnknown);
  EXPECT_EQ(take(kFirst, kLater), 3u);
  EXPECT_EQ(answer(3, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kUnknown);
}

// Found by the scenario swarm, seed 55: each rejection was blamed on the batch in front, which was
// waiting for the new epoch itself, until delivery.timeout.ms.
TEST_F(ProducerCore, a_batch_in_doubt_does_not_wait_for_one_that_awaits_the_new_epoch) {
  introduce();
  add(3);
  EXPECT_EQ(take(), 2u);
  EXPECT_EQ(take(), 3u);
  EXPECT_EQ(take(), 4u);
  EXPECT_EQ(answer(4, KafkaError::kKafkaStorageError), BatchOutcome::kPending);
  EXPECT_EQ(answer(3, KafkaError::kKafkaStorageError), BatchOutcome::kPending);
  EXPECT_EQ(answer(2, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  EXPECT_FALSE(core.needs_new_epoch());
  EXPECT_EQ(take(kFirst, kLater), 3u);
  EXPECT_EQ(answer(3, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kUnknown);
  EXPECT_EQ(take(kFirst, kLater), 4u);
  EXPECT_EQ(answer(4, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kPending);
  EXPECT_TRUE(core.needs_new_epoch());
}

TEST_F(ProducerCore, another_partitions_epoch_is_taken_up_when_nothing_is_unresolved) {
  add(3);
  take();
  EXPECT_EQ(take(kSecond), 0u);
  answer(1, KafkaError::kNone);
  EXPECT_EQ(take(kSecond), 2u);
  EXPECT_EQ(sequence, 0);
}

TEST_F(ProducerCore, a_retry_keeps_the_identity_that_it_was_sent_under) {
  add(1);
  take();
  answer(1, KafkaError::kNetworkException);
  EXPECT_EQ(take({.id = 8, .epoch = 0}, kLater), 1u);
  EXPECT_EQ(core.identity(), kFirst);
}

TEST_F(ProducerCore, an_unknown_producer_id_leaves_a_batch_in_doubt_unknown) {
  add(2);
  take();
  EXPECT_EQ(answer(1, KafkaError::kUnknownProducerId), BatchOutcome::kPending);
  core.on_new_epoch();
  take(kSecond, kLater);
  answer(1, KafkaError::kRequestTimedOut, kLater);
  take(kSecond, kLater);
  EXPECT_EQ(answer(1, KafkaError::kUnknownProducerId), BatchOutcome::kUnknown);
}

TEST_F(ProducerCore, gives_up_honestly_when_time_has_run_out) {
  add(3);
  take();
  answer(1, KafkaError::kNetworkException);
  const auto expired = core.take_expired(rules, kExpires);
  ASSERT_EQ(expired.size(), 3u);
  EXPECT_EQ(expired[0].outcome, BatchOutcome::kUnknown);
  EXPECT_EQ(expired[1].outcome, BatchOutcome::kFailed);
  EXPECT_TRUE(core.needs_new_epoch());
  EXPECT_EQ(core.next_time(kNow), Instant::far_future());
}

// As in Kafka, delivery.timeout.ms also ends the wait for an answer.
TEST_F(ProducerCore, a_batch_in_flight_expires_too) {
  add(1);
  take();
  EXPECT_EQ(core.next_time(kNow), kExpires);
  const auto expired = core.take_expired(rules, kExpires);
  ASSERT_EQ(expired.size(), 1u);
  EXPECT_EQ(expired[0].outcome, BatchOutcome::kUnknown);
  EXPECT_FALSE(core.has_expired(kExpires)) << "reported once";
  EXPECT_FALSE(core.needs_new_epoch()) << "it may still be appended";
  answer(1, KafkaError::kNone);
  EXPECT_FALSE(core.needs_new_epoch());
  add(1);
  take();
  core.take_expired(rules, kExpires);
  answer(2, KafkaError::kNetworkException);
  EXPECT_TRUE(core.needs_new_epoch()) << "the sequence may have a gap";
}

// Both batches may still reach the broker on the old connection, after it has rejected the retry.
TEST_F(ProducerCore, a_batch_behind_one_that_expired_without_an_answer_gets_no_new_sequence) {
  introduce();
  add(1);
  CoreBatch later = batch(3);
  later.expires = Instant{2 * kExpires.ns};
  core.add(later);
  ASSERT_EQ(take(), 2u);
  ASSERT_EQ(take(), 3u);
  core.take_expired(rules, kExpires);
  answer(2, KafkaError::kNetworkException);
  answer(3, KafkaError::kNetworkException);
  ASSERT_EQ(take(kFirst, kLater), 3u);
  EXPECT_EQ(answer(3, KafkaError::kOutOfOrderSequenceNumber), BatchOutcome::kUnknown);
}

TEST_F(ProducerCore, a_batch_that_never_left_is_not_counted_as_an_attempt) {
  rules.retries = 1;
  add(1);
  for (int i = 0; i < 5; ++i) {
    EXPECT_EQ(take(kFirst, kLater), 1u);
    EXPECT_EQ(sequence, 0);
    core.on_unsent(rules, 1, kRetryAt);
  }
  EXPECT_EQ(core.take_expired(rules, kExpires).front().outcome, BatchOutcome::kFailed);
}

TEST_F(ProducerCore, nobody_overtakes_a_batch_that_never_left) {
  introduce();
  add(2);
  take();
  const auto second = core.take_next(rules, kNow, kFirst);
  ASSERT_TRUE(second.has_value());
  EXPECT_FALSE(core.would_overtake(rules, *second));
  core.on_unsent(rules, 2, kRetryAt);
  EXPECT_TRUE(core.would_overtake(rules, *second));
  core.on_unsent(rules, 3, kRetryAt);
  EXPECT_EQ(take(kFirst, kLater), 2u);
}

// The first one waits for a new epoch, which waits for the second one.
TEST_F(ProducerCore, who_waits_for_a_new_epoch_holds_up_nobody_in_doubt) {
  rules.safety.give_up_batch_in_doubt = false;
  introduce();
  add(2);
  take();
  take();
  answer(2, KafkaError::kNetworkException);
  answer(3, KafkaError::kNetworkException);
  EXPECT_EQ(take(kFirst, kLater), 2u);
  answer(2, KafkaError::kOutOfOrderSequenceNumber);
  const auto second = core.take_next(rules, kLater, kFirst);
  ASSERT_TRUE(second.has_value());
  EXPECT_FALSE(core.would_overtake(rules, *second));
}

TEST_F(ProducerCore, a_code_that_nobody_knows_proves_nothing) {
  rules.is_idempotent = false;
  add(1);
  take();
  EXPECT_EQ(sequence, -1);
  EXPECT_EQ(answer(1, static_cast<KafkaError>(9999)), BatchOutcome::kUnknown);
}

TEST_F(ProducerCore, retries_are_counted) {
  rules.is_idempotent = false;
  rules.retries = 2;
  add(1);
  for (int i = 0; i < 2; ++i) {
    take(kFirst, kLater);
    EXPECT_EQ(answer(1, KafkaError::kNotEnoughReplicas), BatchOutcome::kPending);
  }
  take(kFirst, kLater);
  EXPECT_EQ(answer(1, KafkaError::kNotEnoughReplicas), BatchOutcome::kFailed);
}

}  // namespace
}  // namespace faultline::client
