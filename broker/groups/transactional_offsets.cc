// SPDX-License-Identifier: Apache-2.0
// Offsets that are committed in the same transaction as a producer's records (KIP-98, KIP-447).
#include "broker/groups/group_coordinator.h"

namespace faultline::groups {
namespace {

wire::KafkaError error_of(const Result<coordinator::Written>& outcome) {
  using Error = wire::KafkaError;
  if (!outcome) return Error::kCoordinatorNotAvailable;
  switch (outcome->status) {
    case log::AppendStatus::kAppended:
    case log::AppendStatus::kDuplicate: return Error::kNone;
    case log::AppendStatus::kInvalidEpoch: return Error::kInvalidProducerEpoch;
    case log::AppendStatus::kFencedCoordinator: return Error::kTransactionCoordinatorFenced;
    case log::AppendStatus::kFencedLeaderEpoch: return Error::kNotCoordinator;
    default: return Error::kInvalidTxnState;
  }
}

}  // namespace

// Checks the sender. Clients older than KIP-447 name no member, and commit for the whole group.
wire::KafkaError GroupCoordinator::check_stage(const std::string& group,
                                               const OffsetCommit& commit) {
  CommitCheck who = commit.who;
  const Error error = check_write(group);
  const bool names_member =
      who.generation >= 0 || !who.sender.member_id.empty() || who.sender.instance_id;
  if (error != Error::kNone || !names_member) return error;
  const Group* committing = find(group);
  if (committing == nullptr) return who.generation < 0 ? Error::kNone : Error::kGroupIdNotFound;
  if (committing->consumer)
    return consumer::check_offsets(*committing->consumer, rules_.consumer, who.sender.member_id,
                                   who.generation, partitions_of(commit));
  who.request = ++last_request_;
  const Error checked = step_plain(group, who, who.request).error;
  // As in Kafka, a member may finish the transaction for what it has read while others join.
  return checked == Error::kRebalanceInProgress ? Error::kNone : checked;
}

Task<std::vector<wire::KafkaError>> GroupCoordinator::stage(std::string group, OffsetCommit commit,
                                                            coordinator::TransactionPart part) {
  const Error refused = check_stage(group, commit);
  std::vector<Error> errors(commit.offsets.size(), refused);
  if (refused != Error::kNone) co_return errors;
  CoordinatorShard* shard = shard_of(group);
  coordinator::StateWrite write;
  std::map<OffsetKey, CommittedOffset> accepted;
  size_t index = 0;
  for (auto& [key, offset] : commit.offsets) {
    const bool is_too_large = offset.metadata.size() > config_.metadata_bytes_max;
    errors[index++] = is_too_large ? Error::kOffsetMetadataTooLarge : Error::kNone;
    if (is_too_large) continue;
    offset.commit_ms = env_.clock.wall_now().to_ms();
    write.records.push_back(offset_record(group, key, offset));
    accepted[key] = offset;
  }
  if (accepted.empty()) co_return errors;
  write.transaction = part;
  coordinator::Replies<Error>::Waiter waiter(transactional_, shard->partition(), env_.timers);
  write.on_end = [this, shard, group, accepted, producer = part.producer,
                  request = waiter.request](const Result<coordinator::Written>& outcome) {
    if (!outcome) on_error_(outcome.error());
    const Error error = error_of(outcome);
    if (error == Error::kNone) {
      for (auto [key, offset] : accepted) {
        offset.written_at = outcome->first_offset;
        shard->staged.stage(producer, group, key, offset);
      }
    }
    transactional_.deliver(request, error);
  };
  shard->write(std::move(write));
  const std::optional<Error> written =
      co_await waiter.reply_by(env_.clock.now() + config_.write_timeout);
  for (Error& error : errors)
    if (error == Error::kNone) error = written.value_or(Error::kCoordinatorNotAvailable);
  co_return errors;
}

Task<wire::KafkaError> GroupCoordinator::end_transaction(int32_t partition,
                                                         coordinator::TransactionPart marker,
                                                         Instant deadline) {
  const auto led = shards_.find(partition);
  if (led == shards_.end()) co_return Error::kNotLeaderOrFollower;
  CoordinatorShard* shard = led->second.get();
  if (!shard->is_loaded()) co_return Error::kCoordinatorLoadInProgress;
  const CoordinatorShard::End end(marker.producer, marker.epoch, marker.marker->coordinator_epoch);
  if (const auto ended = shard->unheard.extract(end)) co_return ended.mapped();
  // Retries would only make the queue longer.
  if (shard->is_stuck(config_.write_timeout)) co_return Error::kCoordinatorNotAvailable;
  coordinator::Replies<Error>::Waiter waiter(transactional_, partition, env_.timers);
  // A retry in the meantime waits for the same marker.
  const auto [asking, is_first] = shard->ending.try_emplace(end);
  asking->second.push_back(waiter.request);
  if (is_first) {
    coordinator::StateWrite write;
    write.transaction = marker;
    write.on_end = [this, shard, end, is_commit = marker.marker->is_commit](
                       const Result<coordinator::Written>& outcome) {
      if (!outcome) on_error_(outcome.error());
      const Error error = error_of(outcome);
      if (error == Error::kNone) shard->end_transaction(std::get<ProducerId>(end), is_commit);
      const auto waiting = shard->ending.extract(end);
      bool is_heard = false;
      for (const coordinator::RequestId request : waiting.mapped())
        is_heard |= transactional_.deliver(request, error);
      if (!is_heard) shard->unheard.emplace(end, error);
    };
    shard->write(std::move(write));
  }
  const std::optional<Error> written = co_await waiter.reply_by(deadline);
  co_return written.value_or(Error::kCoordinatorNotAvailable);
}

bool GroupCoordinator::is_unstable(const std::string& group, const OffsetKey& key) const {
  const CoordinatorShard* shard = shard_of(group);
  return shard != nullptr && (shard->is_ahead() || shard->staged.contains(group, key));
}

}  // namespace faultline::groups
