// SPDX-License-Identifier: Apache-2.0
// ShareAcknowledge (79): members of share groups (KIP-932) report what became of their records.
#include <algorithm>

#include "broker/env/scope.h"
#include "broker/history/share_reasons.h"
#include "broker/history/shares.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/handlers/share_verdicts.h"

namespace faultline::server {
namespace {

using share::Verdict;
using wire::AcknowledgementBatch;
using wire::KafkaError;

std::string_view reason_of(Verdict verdict) {
  if (verdict == Verdict::kAccept) return history::kShareAccepted;
  if (verdict == Verdict::kRelease) return history::kShareReleased;
  return verdict == Verdict::kReject ? history::kShareRejected : history::kShareGone;
}

share::RecordState state_after(Verdict verdict, const share::RecordStates& after, Offset offset) {
  if (verdict == Verdict::kAccept) return share::RecordState::kAcknowledged;
  return verdict == Verdict::kRelease ? after.at(offset).state : share::RecordState::kArchived;
}

// Returns one event for consecutive records of which the member has said the same. `start`: all
// records before it were finished already. `after`: the states that follow from the verdicts.
std::vector<history::ShareEnded> events_of(const ShareReader& reader, const TopicPartition& id,
                                           const std::vector<AcknowledgementBatch>& batches,
                                           Offset start, const share::RecordStates& after) {
  std::vector<history::ShareEnded> events;
  for (const AcknowledgementBatch& batch : batches) {
    const std::vector<int8_t>& types = batch.acknowledge_types;
    const auto verdict_on = [&](Offset offset) {
      return Verdict{types[types.size() == 1 ? 0 : offset - batch.first_offset]};
    };
    for (Offset first = std::max(batch.first_offset, start); first <= batch.last_offset;) {
      const Verdict verdict = verdict_on(first);
      Offset end = types.size() == 1 ? batch.last_offset + 1 : first + 1;
      while (end <= batch.last_offset && verdict_on(end) == verdict) ++end;
      // Of released records, some may have been delivered too often.
      if (verdict == Verdict::kRelease) end = std::min(end, after.at(first).last + 1);
      if (verdict != Verdict::kRenew)
        events.push_back({reader.group, id.topic, id.partition, first, end, reader.member,
                          to_string(state_after(verdict, after, first)),
                          std::string(reason_of(verdict))});
      first = end;
    }
  }
  return events;
}

bool renews(const AcknowledgementBatch& batch) {
  return std::ranges::count(batch.acknowledge_types, static_cast<int8_t>(Verdict::kRenew)) > 0;
}

Task<void> judge_partition(BrokerContext* broker, ShareReader reader, ShareHost::PartitionId id,
                           const std::vector<AcknowledgementBatch>* batches, KafkaError* error) {
  const PartitionLookup lookup = find_shared(*broker, id);
  *error = lookup.error;
  if (lookup.partition == nullptr) co_return;
  const PartitionPin partition(*lookup.partition);
  const share::ShareKey key{reader.group, id.first, id.second};
  *error = co_await broker->share.refresh(key);
  if (*error != KafkaError::kNone) co_return;
  share::RecordStates* const states = broker->share.find(key);
  *error =
      states == nullptr ? KafkaError::kCoordinatorNotAvailable : KafkaError::kInvalidRecordState;
  const ShareGroupSettings settings = broker->share.settings_of(reader.group);
  if (!settings.may_renew && std::ranges::any_of(*batches, renews)) co_return;
  const Instant until = broker->env.clock.now() + settings.lock_duration;
  const share::ShareRules& rules = broker->share.rules();
  const Offset start = states == nullptr ? 0 : states->start();
  if (states == nullptr || !states->judge(rules, settings.limits, reader.member, until, *batches))
    co_return;
  std::vector<history::ShareEnded> events =
      events_of(reader, partition->id, *batches, start, *states);
  const uint64_t entity = history::partition_entity(partition->id.topic, id.second);
  for (const history::ShareEnded& event : events) emit(broker->env.probe, entity, event);
  partition->notify_waiters();  // released records are available to others
  *error = KafkaError::kNone;
  if (rules.store_verdicts) *error = co_await broker->share.store(key);
  if (*error != KafkaError::kNone) co_return;
  for (history::ShareEnded& event : events) {
    if (event.state == history::ShareEnded::kAvailable) continue;
    event.reason = history::kShareConfirmed;
    emit(broker->env.probe, entity, event);
  }
}

}  // namespace

PartitionLookup find_shared(BrokerContext& broker, const ShareHost::PartitionId& id) {
  const std::string* name = topic_name_of(broker, id.first);
  if (name == nullptr) return {nullptr, KafkaError::kUnknownTopicId, nullptr};
  return find_leader(broker, *name, id.second);
}

wire::CurrentLeader leader_to_tell(BrokerContext& broker, const ShareHost::PartitionId& id) {
  const std::string* name = topic_name_of(broker, id.first);
  const metadata::PartitionImage* image =
      name == nullptr ? nullptr : broker.metadata.image().find_partition(*name, id.second);
  if (image == nullptr) return {};
  return {image->leader, image->leader_epoch};
}

Task<ShareErrors> judge_records(BrokerContext* broker, ShareReader reader, ShareVerdicts verdicts) {
  ShareErrors errors;
  Scope partitions(broker->env.executor);
  for (const auto& [id, batches] : verdicts)
    partitions.spawn(judge_partition(broker, reader, id, &batches, &errors[id]));
  (void)co_await partitions.join();  // fails only if no response is sent
  co_return errors;
}

Task<wire::ShareAcknowledgeResponse> handle_share_acknowledge(
    BrokerContext& broker, RequestInfo info, wire::ShareAcknowledgeRequest request) {
  wire::ShareAcknowledgeResponse response;
  const ShareReader reader{request.group_id.value_or(""), request.member_id.value_or("")};
  response.acquisition_lock_timeout_ms =
      static_cast<int32_t>(broker.share.settings_of(reader.group).lock_duration.to_ms());
  if (request.share_session_epoch == ShareHost::kFirstEpoch) {
    response.error_code = KafkaError::kInvalidShareSessionEpoch;
    co_return response;
  }
  const ShareHost::Opened opened = broker.share.open_session(
      reader.group, reader.member, request.share_session_epoch, info.connection);
  response.error_code = opened.error;
  if (opened.error != KafkaError::kNone) co_return response;
  ShareVerdicts verdicts = take_verdicts(request.topics);
  const ShareErrors errors = co_await judge_records(&broker, reader, std::move(verdicts));
  for (const auto& topic : request.topics) {
    auto& answers = response.responses.emplace_back();
    answers.topic_id = topic.topic_id;
    for (const auto& partition : topic.partitions) {
      const ShareHost::PartitionId id{topic.topic_id, partition.partition_index};
      auto& answer = answers.partitions.emplace_back();
      answer.partition_index = id.second;
      const auto error = errors.find(id);
      if (error != errors.end()) answer.error_code = error->second;
      if (answer.error_code == KafkaError::kNotLeaderOrFollower)
        answer.current_leader = leader_to_tell(broker, id);
    }
  }
  if (opened.session == nullptr) broker.share.end_session(reader.group, reader.member);
  co_return response;
}

}  // namespace faultline::server
