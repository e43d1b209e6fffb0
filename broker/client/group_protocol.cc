// SPDX-License-Identifier: Apache-2.0
// Both formats start with a version; later versions only add fields at the end.
#include "broker/client/group_protocol.h"

#include <algorithm>
#include <map>

#include "broker/base/byte_io.h"
#include "broker/base/bytes.h"
#include "broker/base/notation_codec.h"
#include "broker/wire/consumer_protocol.h"

namespace faultline {

template struct Codec<client::StickyUserData>;

namespace client {
namespace {

template <class Topics>
Topics by_topic(const std::vector<TopicPartition>& partitions) {
  Topics topics;
  for (const TopicPartition& each : partitions) {
    const auto found =
        std::ranges::find(topics, each.topic, [](auto& topic) { return topic.topic; });
    auto& topic = found == topics.end() ? topics.emplace_back() : *found;
    topic.topic = each.topic;
    topic.partitions.push_back(each.partition);
  }
  return topics;
}

template <class Topics>
std::vector<TopicPartition> flat(const Topics& topics) {
  std::vector<TopicPartition> partitions;
  for (const auto& topic : topics)
    for (const int32_t partition : topic.partitions) partitions.push_back({topic.topic, partition});
  return partitions;
}

template <class Message>
Slice with_version(const Message& message) {
  Buffer bytes;
  store_big_endian(bytes.extend(sizeof(int16_t)), static_cast<int16_t>(Message::kSpec.max));
  bytes.append(Codec<Message>::encode(message, Message::kSpec.max).view());
  return std::move(bytes).freeze();
}

template <class Message>
Result<Message> parse_versioned(const Slice& bytes) {
  if (bytes.size() < sizeof(int16_t))
    return fail(ErrorCode::kTruncated, Message::kSpec.name.data());
  const int version = load_big_endian<int16_t>(bytes.data());
  if (version < 0) return fail(ErrorCode::kCorrupt, Message::kSpec.name.data());
  const int known = std::min(version, static_cast<int>(Message::kSpec.max));
  return Codec<Message>::decode(bytes.subslice(sizeof(int16_t)), known);
}

}  // namespace

Slice encode_subscription(Assignor assignor, const GroupSubscriber& member) {
  wire::ConsumerProtocolSubscription subscription;
  subscription.topics = member.topics;
  if (!member.rack.empty()) subscription.rack_id = member.rack;
  if (assignor == Assignor::kSticky) {
    StickyUserData data;
    data.previous_assignment = by_topic<std::vector<StickyUserData::TopicAssignment>>(member.owned);
    data.generation = member.generation;
    subscription.user_data = Codec<StickyUserData>::encode(data, StickyUserData::kSpec.max);
  }
  if (assignor == Assignor::kCooperativeSticky) {
    using Owned = std::vector<wire::ConsumerProtocolSubscription::OwnedPartition>;
    subscription.owned_partitions = by_topic<Owned>(member.owned);
    subscription.generation_id = member.generation;
  }
  return with_version(subscription);
}

Result<GroupSubscriber> decode_subscription(Assignor assignor, const Slice& bytes) {
  TRY_ASSIGN(const auto subscription, parse_versioned<wire::ConsumerProtocolSubscription>(bytes));
  GroupSubscriber member;
  member.topics = subscription.topics;
  member.rack = subscription.rack_id.value_or("");
  member.owned = flat(subscription.owned_partitions);
  member.generation = subscription.generation_id;
  if (assignor != Assignor::kSticky || !subscription.user_data) return member;
  // Another client may send an older version, or data that cannot be read: then the member owned
  // nothing.
  Result<StickyUserData> data = Codec<StickyUserData>::decode(*subscription.user_data, 1);
  if (!data) data = Codec<StickyUserData>::decode(*subscription.user_data, 0);
  if (!data) return member;
  member.owned = flat(data->previous_assignment);
  member.generation = data->generation;
  return member;
}

Slice encode_assignment(const std::vector<TopicPartition>& partitions) {
  using Assigned = std::vector<wire::ConsumerProtocolAssignment::AssignedPartition>;
  wire::ConsumerProtocolAssignment assignment;
  assignment.assigned_partitions = by_topic<Assigned>(partitions);
  return with_version(assignment);
}

Result<std::vector<TopicPartition>> decode_assignment(const Slice& bytes) {
  if (bytes.empty()) return std::vector<TopicPartition>{};  // the leader left this member out
  TRY_ASSIGN(const auto assignment, parse_versioned<wire::ConsumerProtocolAssignment>(bytes));
  return flat(assignment.assigned_partitions);
}

}  // namespace client
}  // namespace faultline
