// SPDX-License-Identifier: Apache-2.0
#include "broker/server/scripted_parts.h"

#include <algorithm>
#include <initializer_list>

namespace faultline::server {
namespace {

using wire::ApiKey;
using wire::KafkaError;
using enum ErrorPlace;

// What requests can name.
constexpr int kTopics = 1;
constexpr int kNumbers = 2;
constexpr int kPartitions = kTopics | kNumbers;
constexpr int kGroups = 4;
constexpr int kTransactions = 8;

struct Shape {
  ApiKey api;
  ErrorPlace place = kNowhere;  // of most errors, in the latest version
  int names = 0;
  int first_throttled = 0;  // the first version with throttle_time_ms
};

constexpr Shape kShapes[] = {
    {ApiKey::kProduce, kPartition, kPartitions | kTransactions},
    {ApiKey::kFetch, kPartition, kPartitions},
    {ApiKey::kListOffsets, kPartition, kPartitions, 2},
    {ApiKey::kMetadata, kTopic, kTopics, 3},
    {ApiKey::kOffsetCommit, kPartition, kPartitions | kGroups, 3},
    {ApiKey::kOffsetFetch, kEntry, kPartitions | kGroups, 3},
    {ApiKey::kFindCoordinator, kEntry, kGroups | kTransactions, 1},
    {ApiKey::kJoinGroup, kResponse, kGroups, 2},
    {ApiKey::kHeartbeat, kResponse, kGroups, 1},
    {ApiKey::kLeaveGroup, kResponse, kGroups, 1},
    {ApiKey::kSyncGroup, kResponse, kGroups, 1},
    {ApiKey::kConsumerGroupHeartbeat, kResponse, kPartitions | kGroups},
    {ApiKey::kDescribeGroups, kEntry, kGroups, 1},
    {ApiKey::kDeleteGroups, kEntry, kGroups},
    {ApiKey::kCreateTopics, kTopic, kTopics},
    {ApiKey::kDeleteTopics, kTopic, kTopics},
    {ApiKey::kCreatePartitions, kTopic, kTopics},
    {ApiKey::kDeleteRecords, kPartition, kPartitions},
    {ApiKey::kInitProducerId, kResponse, kTransactions},
    {ApiKey::kAddPartitionsToTxn, kPartition, kPartitions | kTransactions},
    {ApiKey::kAddOffsetsToTxn, kResponse, kGroups | kTransactions},
    {ApiKey::kEndTxn, kResponse, kTransactions},
    {ApiKey::kTxnOffsetCommit, kPartition, kPartitions | kGroups | kTransactions},
    {ApiKey::kOffsetForLeaderEpoch, kPartition, kPartitions},
    {ApiKey::kDescribeConfigs, kEntry, kTopics | kGroups},
    {ApiKey::kIncrementalAlterConfigs, kEntry, kTopics | kGroups},
    {.api = ApiKey::kListGroups, .first_throttled = 1},
    {.api = ApiKey::kApiVersions, .first_throttled = 1},
};

Shape shape_of(ApiKey api) {
  const auto* shape = std::ranges::find(kShapes, api, &Shape::api);
  return shape == std::end(kShapes) ? Shape{api} : *shape;
}

template <class T>
bool is_one_of(T value, std::initializer_list<T> values) {
  return std::ranges::find(values, value) != values.end();
}

}  // namespace

ErrorPlace place_of_error(ApiKey api, int version, KafkaError error) {
  using enum KafkaError;
  const bool is_of_session = is_one_of(
      error, {kFetchSessionIdNotFound, kInvalidFetchSessionEpoch, kFetchSessionTopicIdError});
  const bool is_of_offset = is_one_of(error, {kUnstableOffsetCommit, kUnknownTopicOrPartition,
                                              kUnknownTopicId, kTopicAuthorizationFailed});
  const bool is_of_member = is_one_of(error, {kUnknownMemberId, kFencedInstanceId});
  if (api == ApiKey::kFetch && is_of_session) return version >= 7 ? kResponse : kNowhere;
  if (api == ApiKey::kMetadata && error == kRebootstrapRequired)
    return version >= 13 ? kResponse : kNowhere;
  if (api == ApiKey::kOffsetFetch && (is_of_offset || version < 2)) return kPartition;
  if (api == ApiKey::kOffsetFetch && version < 8) return kResponse;
  if (api == ApiKey::kFindCoordinator && version < 4) return kResponse;
  if (api == ApiKey::kLeaveGroup && is_of_member && version >= 3) return kEntry;
  if (api == ApiKey::kAddPartitionsToTxn && error == kClusterAuthorizationFailed && version >= 4)
    return kResponse;
  return shape_of(api).place;
}

bool hits_part(const RequestPart& filter, ErrorPlace place, const RequestPart& part) {
  const auto fits = [&](std::string RequestPart::* name) {
    return (filter.*name).empty() || filter.*name == part.*name;
  };
  const bool has_place = place == kResponse || (place == kEntry && part.is_entry) ||
                         (place == kTopic && !part.topic.empty()) ||
                         (place == kPartition && !part.topic.empty() && part.partition >= 0);
  return has_place && fits(&RequestPart::topic) && fits(&RequestPart::group) &&
         fits(&RequestPart::transactional_id) &&
         (filter.partition < 0 || filter.partition == part.partition);
}

std::string_view unusable_filter(ApiKey api, const RequestPart& filter) {
  const int names = shape_of(api).names;
  if (!filter.topic.empty() && (names & kTopics) == 0) return "topic";
  if (filter.partition >= 0 && (names & kNumbers) == 0) return "partition";
  if (!filter.group.empty() && (names & kGroups) == 0) return "group";
  if (!filter.transactional_id.empty() && (names & kTransactions) == 0) return "transactional_id";
  return "";
}

bool has_throttle_time(ApiKey api, int version) {
  using enum ApiKey;
  const bool has_none =
      wire::api_info(api).name.contains("ShareGroupState") ||
      is_one_of(api, {kSaslHandshake, kSaslAuthenticate, kWriteTxnMarkers, kDescribeQuorum, kVote,
                      kBeginQuorumEpoch, kEndQuorumEpoch});
  return !has_none && version >= shape_of(api).first_throttled;
}

}  // namespace faultline::server
