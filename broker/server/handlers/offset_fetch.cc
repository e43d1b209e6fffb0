// SPDX-License-Identifier: Apache-2.0
// OffsetFetch (9): the offsets that groups have committed. If there is none, the answer is -1
// without an error.
#include "broker/metadata/topic_name.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"

namespace faultline::server {
namespace {

using wire::KafkaError;
using wire::OffsetFetchRequest;
using wire::OffsetFetchResponse;
using Group = OffsetFetchResponse::Group;

// `topic_id`: the topic that the client means; zero if it gave only the name. Offsets of an earlier
// topic with the same name are not returned (KAFKA-19154).
Group::Topic::Partition answer(const groups::Offsets* offsets, const groups::OffsetKey& key,
                               const Uuid& topic_id = {}) {
  Group::Topic::Partition partition;
  partition.partition_index = key.partition;
  partition.committed_offset = -1;
  partition.metadata = "";
  if (offsets == nullptr) return partition;
  const auto found = offsets->find(key);
  if (found == offsets->end()) return partition;
  const Uuid& committed_id = found->second.topic_id;
  const bool is_earlier =
      !committed_id.is_zero() && !topic_id.is_zero() && committed_id != topic_id;
  if (is_earlier) return partition;
  partition.committed_offset = found->second.offset;
  partition.committed_leader_epoch = found->second.leader_epoch;
  partition.metadata = found->second.metadata;
  return partition;
}

Group::Topic& topic_in(BrokerContext& broker, Group& answers, const std::string& name) {
  const bool is_same = !answers.topics.empty() && answers.topics.back().name == name;
  if (is_same) return answers.topics.back();
  Group::Topic& topic = answers.topics.emplace_back();
  topic.name = name;
  const metadata::TopicImage* image = broker.metadata.image().find_topic(name);
  if (image != nullptr) topic.topic_id = image->id;
  return topic;
}

void answer_named(BrokerContext& broker, const groups::Offsets* offsets,
                  const OffsetFetchRequest::Group& asked, bool has_ids, Group& answers) {
  if (!asked.topics) return;
  for (const OffsetFetchRequest::Group::Topic& topic : *asked.topics) {
    const std::string* name = has_ids ? topic_name_of(broker, topic.topic_id) : &topic.name;
    Group::Topic& to = answers.topics.emplace_back();
    to.topic_id = topic.topic_id;
    to.name = name == nullptr ? "" : *name;
    for (const int32_t index : topic.partition_indexes) {
      to.partitions.push_back(
          answer(name == nullptr ? nullptr : offsets, {to.name, index}, topic.topic_id));
      if (name == nullptr) to.partitions.back().error_code = KafkaError::kUnknownTopicId;
    }
  }
}

Group answer_group(BrokerContext& broker, const OffsetFetchRequest::Group& asked, bool has_ids) {
  Group answers;
  answers.group_id = asked.group_id;
  answers.error_code = broker.groups.check_group(asked.group_id);
  if (answers.error_code == KafkaError::kNone)
    answers.error_code =
        broker.groups.check_fetch(asked.group_id, asked.member_id, asked.member_epoch);
  if (answers.error_code != KafkaError::kNone) return answers;
  const groups::Offsets* offsets = broker.groups.offsets_of(asked.group_id);
  if (asked.topics) {
    answer_named(broker, offsets, asked, has_ids, answers);
  } else if (offsets != nullptr) {
    for (const auto& [key, offset] : *offsets)
      topic_in(broker, answers, key.topic).partitions.push_back(answer(offsets, key));
  }
  return answers;
}

// KIP-447: a consumer that takes over from a transactional one must wait until the outcome of the
// pending transaction is known.
// Returns whether it has hidden an offset.
bool hide_unstable(BrokerContext& broker, Group& answers) {
  bool has_hidden = false;
  for (Group::Topic& topic : answers.topics) {
    for (Group::Topic::Partition& partition : topic.partitions) {
      const groups::OffsetKey key{topic.name, partition.partition_index};
      if (!broker.groups.is_unstable(answers.group_id, key)) continue;
      partition.error_code = KafkaError::kUnstableOffsetCommit;
      partition.committed_offset = -1;
      partition.committed_leader_epoch = -1;
      partition.metadata = "";
      has_hidden = true;
    }
  }
  return has_hidden;
}

// Returns whether a write would show that this broker is still the coordinator. An only replica has
// no successor. With too few in-sync replicas nothing commits, and offsets stay readable as in
// Kafka.
bool can_confirm(BrokerContext& broker, const std::string& group) {
  const int32_t index = broker.groups.config().partition_of(group);
  const Partition* partition = broker.replicas.find(metadata::kOffsetsTopicName, index);
  return partition != nullptr && !partition->leader.followers.empty() &&
         !partition->leader.is_under_min_isr();
}

Task<Group> answer_stable(BrokerContext& broker, const OffsetFetchRequest::Group* asked,
                          bool has_ids) {
  Group answers = answer_group(broker, *asked, has_ids);
  const bool is_refused = hide_unstable(broker, answers) || answers.error_code != KafkaError::kNone;
  if (is_refused || !can_confirm(broker, asked->group_id)) co_return answers;
  const KafkaError error = co_await broker.groups.confirm_leadership(asked->group_id);
  if (error != KafkaError::kNone) {
    answers.topics.clear();
    answers.error_code = error;
    co_return answers;
  }
  answers = answer_group(broker, *asked, has_ids);
  hide_unstable(broker, answers);
  co_return answers;
}

// Returns the only group of a request below version 8.
OffsetFetchRequest::Group only_group(const OffsetFetchRequest& request) {
  OffsetFetchRequest::Group group;
  group.group_id = request.group_id;
  if (!request.topics) return group;
  group.topics.emplace();
  for (const OffsetFetchRequest::Topic& topic : *request.topics)
    group.topics->push_back({topic.name, Uuid(), topic.partition_indexes});
  return group;
}

OffsetFetchResponse old_response(Group group, const OffsetFetchRequest& request, int version) {
  OffsetFetchResponse response;
  response.error_code = group.error_code;
  for (const Group::Topic& topic : group.topics) {
    OffsetFetchResponse::Topic& to = response.topics.emplace_back();
    to.name = topic.name;
    for (const Group::Topic::Partition& partition : topic.partitions)
      to.partitions.push_back({partition.partition_index, partition.committed_offset,
                               partition.committed_leader_epoch, partition.metadata,
                               partition.error_code});
  }
  const bool repeats_error = version < 2 && group.error_code != KafkaError::kNone;
  if (!repeats_error || !request.topics) return response;
  for (const OffsetFetchRequest::Topic& topic : *request.topics) {
    OffsetFetchResponse::Topic& to = response.topics.emplace_back();
    to.name = topic.name;
    for (const int32_t index : topic.partition_indexes)
      to.partitions.push_back({index, -1, -1, "", group.error_code});
  }
  return response;
}

}  // namespace

Task<OffsetFetchResponse> handle_offset_fetch(BrokerContext& broker, RequestInfo info,
                                              OffsetFetchRequest request) {
  if (info.version < 8) request.groups = {only_group(request)};
  const bool has_ids = info.version >= 10;
  OffsetFetchResponse response;
  for (const OffsetFetchRequest::Group& group : request.groups) {
    if (request.require_stable)
      response.groups.push_back(co_await answer_stable(broker, &group, has_ids));
    else
      response.groups.push_back(answer_group(broker, group, has_ids));
  }
  if (info.version < 8)
    co_return old_response(std::move(response.groups.front()), request, info.version);
  co_return response;
}

}  // namespace faultline::server
