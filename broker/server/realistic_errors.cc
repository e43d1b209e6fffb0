// SPDX-License-Identifier: Apache-2.0
#include "broker/server/realistic_errors.h"

#include <algorithm>
#include <vector>

#include "broker/server/decode_request.h"
#include "broker/wire/messages/fetch.h"
#include "broker/wire/messages/init_producer_id.h"
#include "broker/wire/messages/list_offsets.h"
#include "broker/wire/messages/offset_fetch.h"
#include "broker/wire/messages/offset_for_leader_epoch.h"
#include "broker/wire/messages/produce.h"

namespace faultline::server {
namespace {

using wire::ApiKey;
using enum wire::KafkaError;

template <class Request>
bool holds(int version, const Slice& body, const auto& condition) {
  const Result<Request> request = decode_request<Request>(body, version);
  return request && condition(*request);
}

// Returns false if the request has no partitions.
template <class Request>
bool holds_for_partitions(int version, const Slice& body, const auto& condition) {
  return holds<Request>(version, body, [&](const Request& request) {
    return !request.topics.empty() && std::ranges::all_of(request.topics, [&](const auto& topic) {
      return std::ranges::all_of(topic.partitions, condition);
    });
  });
}

bool has_leader_epochs(ApiKey api, int version, const Slice& body) {
  const auto has_epoch = [](const auto& partition) { return partition.current_leader_epoch >= 0; };
  if (api == ApiKey::kFetch)
    return holds_for_partitions<wire::FetchRequest>(version, body, has_epoch);
  if (api == ApiKey::kListOffsets)
    return holds_for_partitions<wire::ListOffsetsRequest>(version, body, has_epoch);
  return holds_for_partitions<wire::OffsetForLeaderEpochRequest>(version, body, has_epoch);
}

}  // namespace

// See the lists of possible errors in Kafka's classes of responses.
std::span<const RealisticError> realistic_errors() {
  static const std::vector<RealisticError> kErrors = [] {
    std::vector<RealisticError> all = {{ApiKey::kProduce, kNotLeaderOrFollower},
                                       {ApiKey::kProduce, kNotLeaderOrFollower, true},
                                       {ApiKey::kProduce, kNotEnoughReplicas},
                                       {ApiKey::kProduce, kNotEnoughReplicasAfterAppend, true},
                                       {ApiKey::kProduce, kRequestTimedOut, true},
                                       {ApiKey::kFetch, kFetchSessionIdNotFound},
                                       {ApiKey::kListOffsets, kOffsetNotAvailable},
                                       {ApiKey::kFindCoordinator, kCoordinatorNotAvailable},
                                       {ApiKey::kOffsetCommit, kCoordinatorNotAvailable, true},
                                       {ApiKey::kOffsetFetch, kUnstableOffsetCommit}};
    const auto add = [&](std::initializer_list<ApiKey> apis,
                         std::initializer_list<wire::KafkaError> errors) {
      for (const ApiKey api : apis)
        for (const wire::KafkaError error : errors) all.push_back({api, error});
    };
    add({ApiKey::kFetch, ApiKey::kListOffsets, ApiKey::kOffsetForLeaderEpoch},
        {kNotLeaderOrFollower, kUnknownLeaderEpoch});
    // A coordinator that is loading does not say so in these responses.
    add({ApiKey::kHeartbeat, ApiKey::kSyncGroup}, {kNotCoordinator, kCoordinatorNotAvailable});
    add({ApiKey::kJoinGroup, ApiKey::kConsumerGroupHeartbeat, ApiKey::kOffsetCommit,
         ApiKey::kOffsetFetch, ApiKey::kTxnOffsetCommit},
        {kNotCoordinator, kCoordinatorNotAvailable, kCoordinatorLoadInProgress});
    add({ApiKey::kInitProducerId, ApiKey::kAddPartitionsToTxn, ApiKey::kAddOffsetsToTxn,
         ApiKey::kEndTxn},
        {kNotCoordinator, kCoordinatorNotAvailable, kCoordinatorLoadInProgress,
         kConcurrentTransactions});
    return all;
  }();
  return kErrors;
}

bool can_answer(const RealisticError& error, int version, const Slice& request) {
  const auto is_it = [&](const RealisticError& each) {
    return each.api == error.api && each.error == error.error &&
           each.takes_effect == error.takes_effect;
  };
  if (std::ranges::none_of(realistic_errors(), is_it)) return false;
  if (error.error == kUnknownLeaderEpoch) return has_leader_epochs(error.api, version, request);
  if (error.error == kFetchSessionIdNotFound)
    return holds<wire::FetchRequest>(version, request,
                                     [](const auto& fetch) { return fetch.session_epoch > 0; });
  if (error.error == kOffsetNotAvailable)
    return version >= 5 &&
           holds_for_partitions<wire::ListOffsetsRequest>(version, request, [](const auto& each) {
             return each.timestamp != wire::kEarliestTimestamp;
           });
  if (error.error == kUnstableOffsetCommit)
    return holds<wire::OffsetFetchRequest>(version, request,
                                           [](const auto& fetch) { return fetch.require_stable; });
  if (error.api == ApiKey::kProduce && (error.takes_effect || error.error == kNotEnoughReplicas))
    return holds<wire::ProduceRequest>(version, request,
                                       [](const auto& produce) { return produce.acks == -1; });
  if (error.api == ApiKey::kInitProducerId && error.error != kCoordinatorLoadInProgress)
    return holds<wire::InitProducerIdRequest>(
        version, request, [](const auto& init) { return init.transactional_id.has_value(); });
  return true;
}

}  // namespace faultline::server
