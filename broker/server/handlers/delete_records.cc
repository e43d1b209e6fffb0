// SPDX-License-Identifier: Apache-2.0
// DeleteRecords (21): hides all records before an offset from readers immediately; -1 means
// everything up to the high watermark. The response is sent when no replica on a live broker has
// the records any more, so that the next leader cannot bring them back. As in Kafka, the new start
// is stored with the next checkpoint of log starts, and segments are deleted by the next retention
// check: a crash before that may bring records back.
#include <algorithm>
#include <vector>

#include "broker/base/in_order.h"
#include "broker/history/operations.h"
#include "broker/metadata/topic_name.h"
#include "broker/server/cluster_node.h"
#include "broker/server/handlers/await_partitions.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"

namespace faultline::server {
namespace {

using wire::DeleteRecordsRequest;
using wire::DeleteRecordsResponse;
using wire::KafkaError;
using DeletedPartition = DeleteRecordsResponse::Topic::Partition;

constexpr Offset kHighWatermark = -1;

// Records that were deleted here, and that the followers must still delete.
struct PendingCut {
  PartitionPin partition;
  LeaderEpoch epoch = 0;
  Offset start = 0;
  DeletedPartition* answer = nullptr;
};
using PendingCuts = InOrder<std::vector<PendingCut>>;

DeletedPartition refuse(BrokerContext& broker, std::string_view topic, int32_t index,
                        KafkaError error) {
  note_refusal(broker, "DeleteRecords", topic, index, error);
  return {index, -1, error};
}

Task<DeletedPartition> cut(BrokerContext& broker, std::string topic, int32_t index, Offset offset,
                           PendingCuts* pending) {
  const PartitionLookup lookup = find_leader(broker, topic, index);
  if (lookup.partition == nullptr) co_return refuse(broker, topic, index, lookup.error);
  if (metadata::is_internal_topic(topic))
    co_return refuse(broker, topic, index, KafkaError::kInvalidTopicException);
  PartitionPin partition(*lookup.partition);
  const LeaderEpoch epoch = partition->epoch();
  log::Log& log = *partition->log;
  if (!log.config().delete_by_retention)
    co_return refuse(broker, topic, index, KafkaError::kPolicyViolation);
  const Offset start = offset == kHighWatermark ? log.high_watermark() : offset;
  const Result<void> deleted = co_await log.delete_records_before(start);
  if (!deleted) {
    const KafkaError error = to_kafka_error(broker, deleted.error());
    co_return refuse(broker, topic, index, error);
  }
  partition->notify_waiters();
  DeletedPartition answer;
  answer.partition_index = index;
  answer.low_watermark = log.log_start_offset();
  pending->push_back({std::move(partition), epoch, log.log_start_offset(), nullptr});
  co_return answer;
}

// Returns true if there is nothing left to wait for.
bool settle_cut(BrokerContext& broker, const PendingCut& cut) {
  const Partition& partition = *cut.partition;
  if (!partition.leads_in(cut.epoch)) {
    *cut.answer = refuse(broker, partition.id.topic, cut.answer->partition_index,
                         KafkaError::kNotLeaderOrFollower);
    return true;
  }
  cut.answer->low_watermark = broker.replicas.low_watermark(partition);
  if (cut.answer->low_watermark < cut.start) return false;
  const TopicPartition& id = partition.id;
  emit(broker.env.probe, history::partition_entity(id.topic, id.partition),
       history::DeletionConfirmed{id.topic, id.partition, cut.start});
  return true;
}

Task<void> await_cuts(BrokerContext& broker, PendingCuts* pending, Duration timeout) {
  const Instant deadline = broker.env.clock.now() + timeout;
  co_await await_partitions<settle_cut>(broker, pending, deadline);
  for (const PendingCut& cut : *pending)
    *cut.answer = refuse(broker, cut.partition->id.topic, cut.answer->partition_index,
                         KafkaError::kRequestTimedOut);
}

}  // namespace

Task<DeleteRecordsResponse> handle_delete_records(BrokerContext& broker, RequestInfo,
                                                  DeleteRecordsRequest request) {
  DeleteRecordsResponse response;
  PendingCuts pending;
  response.topics.reserve(request.topics.size());
  for (const DeleteRecordsRequest::Topic& topic : request.topics) {
    DeleteRecordsResponse::Topic& answers = response.topics.emplace_back();
    answers.name = topic.name;
    answers.partitions.reserve(topic.partitions.size());
    for (const DeleteRecordsRequest::Topic::Partition& partition : topic.partitions) {
      const size_t before = pending.size();
      DeletedPartition answer =
          co_await cut(broker, topic.name, partition.partition_index, partition.offset, &pending);
      answers.partitions.push_back(answer);
      if (pending.size() > before) pending.back().answer = &answers.partitions.back();
    }
  }
  co_await await_cuts(broker, &pending, milliseconds(std::max(request.timeout_ms, 0)));
  co_return response;
}

}  // namespace faultline::server
