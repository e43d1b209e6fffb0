// SPDX-License-Identifier: Apache-2.0
// TxnOffsetCommit (28): offsets of a group that take effect when the producer's transaction
// commits.
#include "broker/metadata/topic_name.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/handlers/transactional_writes.h"

namespace faultline::server {
namespace {

using wire::KafkaError;
using wire::TxnOffsetCommitRequest;
using wire::TxnOffsetCommitResponse;

constexpr int16_t kFirstCommitThatAdds = 5;
constexpr int16_t kFirstWithIds = 6;

// Fills in the names of topics that the request identifies by id. The name stays empty if no topic
// has the id.
void resolve_names(BrokerContext& broker, TxnOffsetCommitRequest& request) {
  for (TxnOffsetCommitRequest::Topic& topic : request.topics) {
    const std::string* name = topic_name_of(broker, topic.topic_id);
    topic.name = name == nullptr ? std::string() : *name;
  }
}

// Returns what can be committed of the request.
groups::OffsetCommit commit_of(BrokerContext& broker, const TxnOffsetCommitRequest& request) {
  groups::OffsetCommit commit;
  commit.who.sender = {request.member_id, request.group_instance_id};
  commit.who.generation = request.generation_id_or_member_epoch;
  for (const TxnOffsetCommitRequest::Topic& topic : request.topics) {
    for (const TxnOffsetCommitRequest::Topic::Partition& partition : topic.partitions) {
      const int32_t index = partition.partition_index;
      if (broker.metadata.image().find_partition(topic.name, index) == nullptr) continue;
      groups::CommittedOffset& offset = commit.offsets[{topic.name, index}];
      offset.offset = partition.committed_offset;
      offset.leader_epoch = partition.committed_leader_epoch;
      offset.metadata = partition.committed_metadata.value_or("");
      offset.topic_id = topic.topic_id;
    }
  }
  return commit;
}

// Used to detect a topic that is deleted in the meantime, even if it is created again.
std::map<std::string, Uuid> topic_ids_of(const BrokerContext& broker,
                                         const groups::OffsetCommit& commit) {
  std::map<std::string, Uuid> ids;
  for (const auto& [key, offset] : commit.offsets) {
    const metadata::TopicImage* const topic = broker.metadata.image().find_topic(key.topic);
    ids[key.topic] = topic == nullptr ? Uuid() : topic->id;
  }
  return ids;
}

TxnOffsetCommitResponse respond(const TxnOffsetCommitRequest& request,
                                const std::map<groups::OffsetKey, KafkaError>& errors) {
  TxnOffsetCommitResponse response;
  for (const TxnOffsetCommitRequest::Topic& topic : request.topics) {
    TxnOffsetCommitResponse::Topic& to = response.topics.emplace_back();
    to.name = topic.name;
    to.topic_id = topic.topic_id;
    const KafkaError unknown =
        topic.name.empty() ? KafkaError::kUnknownTopicId : KafkaError::kUnknownTopicOrPartition;
    for (const TxnOffsetCommitRequest::Topic::Partition& partition : topic.partitions) {
      const auto found = errors.find({topic.name, partition.partition_index});
      const KafkaError error = found == errors.end() ? unknown : found->second;
      to.partitions.push_back({partition.partition_index, error});
    }
  }
  return response;
}

// Returns an error that this version knows: clients treat newer ones as fatal.
KafkaError told_in(int16_t version, KafkaError error) {
  constexpr int16_t kFirstWithAbortable = 4;
  if (version < kFirstCommitThatAdds && error == KafkaError::kConcurrentTransactions)
    error = KafkaError::kCoordinatorLoadInProgress;
  const bool is_loading = error == KafkaError::kCoordinatorLoadInProgress;
  if (version < 2 && is_loading) return KafkaError::kCoordinatorNotAvailable;
  const bool is_abortable = error == KafkaError::kTransactionAbortable;
  if (version < kFirstWithAbortable && is_abortable) return KafkaError::kInvalidTxnState;
  const bool is_newer_name =
      error == KafkaError::kStaleMemberEpoch || error == KafkaError::kGroupIdNotFound;
  if (version < kFirstWithIds && is_newer_name) return KafkaError::kIllegalGeneration;
  return error == KafkaError::kProducerFenced ? KafkaError::kInvalidProducerEpoch : error;
}

Task<std::vector<KafkaError>> commit_offsets(BrokerContext& broker,
                                             const TxnOffsetCommitRequest* request,
                                             groups::OffsetCommit commit, bool adds) {
  const std::string topic(metadata::kOffsetsTopicName);
  const size_t count = commit.offsets.size();
  const int32_t keeper = broker.groups.config().partition_of(request->group_id);
  const Partition* partition = broker.replicas.find(topic, keeper);
  if (partition == nullptr || !partition->leads)
    co_return std::vector<KafkaError>(count, KafkaError::kNotCoordinator);
  TransactionalWrites writes;
  writes.id = request->transactional_id;
  writes.producer = {request->producer_id, request->producer_epoch};
  writes.writes.push_back({{topic, keeper}, 0});
  writes.adds = adds;
  const std::map<std::string, Uuid> topic_ids = topic_ids_of(broker, commit);
  const WritePermissions permissions = co_await ask_coordinator(broker, std::move(writes));
  if (permissions.empty())  // the partition has moved to other brokers in the meantime
    co_return std::vector<KafkaError>(count, KafkaError::kNotCoordinator);
  const WritePermission permission = permissions.begin()->second;
  if (permission.error != KafkaError::kNone)
    co_return std::vector<KafkaError>(count, permission.error);
  if (topic_ids != topic_ids_of(broker, commit))
    co_return std::vector<KafkaError>(count, KafkaError::kUnknownTopicOrPartition);
  coordinator::TransactionPart part;
  part.producer = request->producer_id;
  part.epoch = request->producer_epoch;
  part.verification = permission.verification;
  std::vector<KafkaError> errors =
      co_await broker.groups.stage(request->group_id, std::move(commit), part);
  co_return errors;
}

}  // namespace

Task<TxnOffsetCommitResponse> handle_txn_offset_commit(BrokerContext& broker, RequestInfo info,
                                                       TxnOffsetCommitRequest request) {
  if (info.version >= kFirstWithIds) resolve_names(broker, request);
  groups::OffsetCommit commit = commit_of(broker, request);
  std::map<groups::OffsetKey, KafkaError> errors;
  for (const auto& [key, offset] : commit.offsets) errors[key] = KafkaError::kNone;
  if (errors.empty()) co_return respond(request, errors);
  const std::vector<KafkaError> outcome = co_await commit_offsets(
      broker, &request, std::move(commit), info.version >= kFirstCommitThatAdds);
  size_t index = 0;
  for (auto& [key, error] : errors) error = told_in(info.version, outcome[index++]);
  co_return respond(request, errors);
}

}  // namespace faultline::server
