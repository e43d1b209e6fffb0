// SPDX-License-Identifier: Apache-2.0
// The parts that an error hits are refused as if the client had no permissions (guards/guard.h),
// and the errors in that response are replaced. The rest is served, and the responses are joined.
#include "broker/server/scripted_replies.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "broker/server/decode_reply.h"
#include "broker/server/decode_request.h"
#include "broker/server/guards/guard.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/scripted_lists.h"

namespace faultline::server {
namespace {

using wire::ApiKey;
using wire::KafkaError;

PartLists::Keep collect_in(std::vector<RequestPart>& parts) {
  return [&parts](const RequestPart& part) {
    parts.push_back(part);
    return true;
  };
}

bool may_see(BrokerContext& broker, const RequestInfo& info, ResourceType type,
             const std::string& name) {
  return !broker.config.access ||
         Rights(broker, info, "Metadata").could(Operation::kDescribe, type, name);
}

// Adds the parts that a request only implies.
void spell_out(BrokerContext&, const RequestInfo&, auto&) {}

void spell_out(BrokerContext& broker, const RequestInfo& info, wire::FetchRequest& request) {
  const auto targets = broker.fetch_sessions.read_by(request, info.version >= 13);
  auto& topics = request.topics;
  topics.clear();
  for (const FetchTarget& target : targets) {
    if (topics.empty() || topics.back().topic != target.topic ||
        topics.back().topic_id != target.topic_id)
      topics.push_back({target.topic, target.topic_id, {}});
    topics.back().partitions.push_back(target.partition);
  }
}

void spell_out(BrokerContext& broker, const RequestInfo& info, wire::MetadataRequest& request) {
  if (request.topics && (info.version > 0 || !request.topics->empty())) return;
  auto& topics = request.topics.emplace();
  for (const auto& [name, topic] : broker.metadata.image().topics)
    if (may_see(broker, info, ResourceType::kTopic, name)) topics.push_back({Uuid(), name});
}

void spell_out_offsets(BrokerContext& broker, const RequestInfo& info, auto& group) {
  if (group.topics || !may_see(broker, info, ResourceType::kGroup, group.group_id)) return;
  if (broker.groups.check_group(group.group_id) != KafkaError::kNone) return;
  const groups::Offsets* offsets = broker.groups.offsets_of(group.group_id);
  if (offsets == nullptr) return;
  auto& topics = group.topics.emplace();
  for (const auto& [key, offset] : *offsets) {
    const metadata::TopicImage* known = broker.metadata.image().find_topic(key.topic);
    if (known == nullptr || !may_see(broker, info, ResourceType::kTopic, key.topic)) continue;
    if (topics.empty() || topics.back().name != key.topic) topics.emplace_back().name = key.topic;
    if constexpr (requires { topics.back().topic_id; }) topics.back().topic_id = known->id;
    topics.back().partition_indexes.push_back(key.partition);
  }
}

void spell_out(BrokerContext& broker, const RequestInfo& info, wire::OffsetFetchRequest& request) {
  if (info.version < 8) spell_out_offsets(broker, info, request);
  for (auto& group : request.groups) spell_out_offsets(broker, info, group);
}

template <class Request>
std::vector<RequestPart> find_parts(BrokerContext& broker, const RequestInfo& info,
                                    const Slice& body) {
  std::vector<RequestPart> parts;
  Result<Request> request = decode_request<Request>(body, info.version);
  if (!request) return parts;
  spell_out(broker, info, *request);
  PartLists(broker.metadata.image()).prune(*request, collect_in(parts));
  if constexpr (Request::kKey == ApiKey::kFindCoordinator) {
    for (RequestPart& part : parts) {
      if (request->key_type != 0) part.group.clear();
      if (request->key_type != 1) part.transactional_id.clear();
    }
  }
  return parts;
}

// Replaces every error in a response, and the messages that explain a lack of permissions.
class ErrorReplacement {
 public:
  explicit ErrorReplacement(KafkaError error) : error_(error) {}

  void field(const char*, auto& field, int = 0, int = 0) { look(field); }
  void nullable(std::string_view name, auto& field, int = 0, int = 0, int = 0) {
    if (!field) return;
    look(*field);
    if constexpr (std::is_same_v<decltype(*field), std::string&>)
      if (name == "error_message") *field = "A test has requested this error.";
  }
  void tagged(int, const char*, auto& field, int) { look(field); }

 private:
  void look(KafkaError& error) {
    if (error != KafkaError::kNone) error = error_;
  }
  template <class Part>
  void look(std::vector<Part>& parts) {
    for (Part& part : parts) look(part);
  }
  void look(auto& part) {
    if constexpr (requires { part.wire(*this); }) part.wire(*this);
  }

  const KafkaError error_;
};

// Makes the response in which all parts of a request have the error.
struct Refuser {
  BrokerContext& broker;
  const RequestInfo& info;
  KafkaError error;
  ErrorPlace place;

  template <class Request>
  Request::Response deny(Request& request) const {
    typename Request::Response response;
    Guarded<Request> guarded = guard(Rights::none(broker, info), request);
    if (guarded.refusal) response = std::move(*guarded.refusal);
    if (guarded.complete) guarded.complete(response);
    ErrorReplacement replacement(error);
    response.wire(replacement);
    return response;
  }

  auto refuse(auto& request) const { return deny(request); }

  wire::JoinGroupResponse refuse(wire::JoinGroupRequest&) const {
    wire::JoinGroupResponse response;
    if (info.version < 7) response.protocol_name = "";
    return response;
  }

  wire::FetchResponse refuse(wire::FetchRequest& request) const {
    wire::FetchResponse response;
    if (error == KafkaError::kFetchSessionIdNotFound)
      broker.fetch_sessions.remove(request.session_id);
    if (place == ErrorPlace::kResponse) return response;
    for (const auto& topic : request.topics) {
      response.responses.push_back({topic.topic, topic.topic_id, {}});
      for (const auto& partition : topic.partitions) {
        auto& refused = response.responses.back().partitions.emplace_back();
        refused.partition_index = partition.partition;
        refused.error_code = error;
        refused.high_watermark = -1;
        refused.records.emplace();  // none, but not null: librdkafka needs them
      }
    }
    return response;
  }

  wire::MetadataResponse refuse(wire::MetadataRequest& request) const {
    wire::MetadataResponse response;
    if (place == ErrorPlace::kResponse || !request.topics) return response;
    for (const auto& topic : *request.topics) {
      auto& refused = response.topics.emplace_back();
      refused.error_code = error;
      refused.topic_id = topic.topic_id;
      const std::string name = PartLists(broker.metadata.image()).key_of(topic).topic;
      refused.name =
          may_see(broker, info, ResourceType::kTopic, name) ? name : topic.name.value_or("");
    }
    return response;
  }

  void refuse_offsets(const auto& group, auto& answer) const {
    if (!group.topics) return;
    for (const auto& topic : *group.topics) {
      auto& refused = answer.topics.emplace_back();
      refused.name = topic.name;
      if constexpr (requires { topic.topic_id; }) refused.topic_id = topic.topic_id;
      for (const int32_t index : topic.partition_indexes)
        refused.partitions.push_back({index, -1, -1, "", error});
    }
  }

  wire::OffsetFetchResponse refuse(wire::OffsetFetchRequest& request) const {
    if (place != ErrorPlace::kPartition) return deny(request);
    wire::OffsetFetchResponse response;
    refuse_offsets(request, response);
    for (const auto& group : request.groups) {
      response.groups.emplace_back().group_id = group.group_id;
      refuse_offsets(group, response.groups.back());
    }
    return response;
  }

  wire::LeaveGroupResponse refuse(wire::LeaveGroupRequest& request) const {
    wire::LeaveGroupResponse response;
    if (place == ErrorPlace::kResponse) return response;
    for (const auto& member : request.members)
      response.members.push_back({member.member_id, member.group_instance_id, error});
    return response;
  }

  wire::AddPartitionsToTxnResponse refuse(wire::AddPartitionsToTxnRequest& request) const {
    if (info.version < 4 || place == ErrorPlace::kResponse) return deny(request);
    wire::AddPartitionsToTxnResponse response;
    for (const auto& transaction : request.transactions) {
      auto& result = response.results_by_transaction.emplace_back();
      result.transactional_id = transaction.transactional_id;
      for (const auto& topic : transaction.topics) {
        auto& refused = result.topic_results.emplace_back();
        refused.name = topic.name;
        for (const int32_t index : topic.partitions)
          refused.results_by_partition.push_back({index, error});
      }
    }
    return response;
  }
};

// Tells the parts that fail from the rest.
struct Choice {
  ErrorPlace place;
  PartLists::Keep is_hit;
  PartLists::Keep is_spared;
};

Choice choose(BrokerContext& broker, ApiKey api, const RequestInfo& info, const Slice& body,
              const WantedRefusal& wanted) {
  const ErrorPlace place = place_of_error(api, info.version, wanted.error);
  std::vector<RequestPart> filters = {wanted.filter};
  if (place == ErrorPlace::kResponse) filters = {RequestPart{}};
  if (api == ApiKey::kOffsetFetch && place == ErrorPlace::kEntry) {  // a group fails as a whole
    filters.clear();
    for (const RequestPart& part : parts_of_request(broker, api, info, body))
      if (hits_part(wanted.filter, place, part)) filters.push_back({.group = part.group});
  }
  const auto is_hit = [filters, place](const RequestPart& part) {
    return std::ranges::any_of(
        filters, [&](const RequestPart& filter) { return hits_part(filter, place, part); });
  };
  return {place, is_hit, [is_hit](const RequestPart& part) { return !is_hit(part); }};
}

template <class Request>
RefusalPlan make_plan(BrokerContext& broker, const RequestInfo& info, const Slice& body,
                      const WantedRefusal& wanted) {
  const auto decode = [&] { return std::move(*decode_request<Request>(body, info.version)); };
  const PartLists lists(broker.metadata.image());
  Choice choice = choose(broker, Request::kKey, info, body, wanted);
  const bool is_whole = choice.place == ErrorPlace::kResponse;
  Request rest = decode();
  spell_out(broker, info, rest);
  Request failed = rest;
  lists.prune(failed, choice.is_hit);
  bool has_rest = lists.prune(rest, choice.is_spared);
  auto refusal = Refuser{broker, info, wanted.error, choice.place}.refuse(failed);
  if constexpr (requires { refusal.error_code; })
    if (is_whole) refusal.error_code = wanted.error;
  bool has_response = true;
  if constexpr (Request::kKey == ApiKey::kProduce) has_response = rest.acks != 0;
  if constexpr (Request::kKey == ApiKey::kMetadata) {
    // Clients need the list of brokers. In version 0, a request without topics gets all of them.
    if (!has_rest) choice.is_spared = [](const RequestPart&) { return false; };
    has_rest = !is_whole;
  }
  if constexpr (Request::kKey == ApiKey::kAddPartitionsToTxn) {
    if (info.version < 4 && !wanted.takes_effect) {  // a client adds all partitions or none
      auto others =
          Refuser{broker, info, KafkaError::kOperationNotAttempted, choice.place}.refuse(rest);
      lists.merge(others, refusal);
      has_rest = false;
    }
  }
  RefusalPlan plan;
  if constexpr (Request::kKey == ApiKey::kFetch) {
    // The session goes on, and must contain the failed partitions, too.
    has_rest |= !is_whole && rest.session_epoch > 0;
    rest = decode();
    rest.max_wait_ms = 0;  // the error comes at once
  } else if (wanted.takes_effect) {
    rest = decode();
  }
  if (has_rest || wanted.takes_effect) plan.to_serve = Codec<Request>::encode(rest, info.version);
  // A response does not repeat the group or the transactional id of its request.
  const RequestPart names = lists.key_of(rest);
  plan.finish = [=, &broker](Reply& reply) mutable {
    if (!has_response) reply = Reply::close("a scripted error of Produce with acks=0");
    if (reply.kind != Reply::Kind::kSend) return;
    if (has_rest) {
      auto served = decode_reply<Request>(reply, info.version);
      if (!served) return;
      const PartLists current(broker.metadata.image());
      current.prune(*served, choice.is_spared, names);
      current.merge(refusal, *served);
      refusal = std::move(*served);
    }
    reply.frame = wire::encode_response<Request>(info.version, info.correlation_id, refusal);
  };
  return plan;
}

template <class Request>
void throttle_reply(const RequestInfo& info, int32_t time_ms, Reply& reply) {
  Result<typename Request::Response> response = decode_reply<Request>(reply, info.version);
  if (!response) return;
  response->throttle_time_ms = time_ms;
  reply.frame = wire::encode_response<Request>(info.version, info.correlation_id, *response);
}

struct Row {
  ApiKey api;
  decltype(&find_parts<wire::ProduceRequest>) parts;
  decltype(&make_plan<wire::ProduceRequest>) plan;
};

template <class... Requests>
constexpr auto make_rows() {
  return std::array{Row{Requests::kKey, &find_parts<Requests>, &make_plan<Requests>}...};
}

// The APIs that applications use.
constexpr auto kRows =
    make_rows<wire::ProduceRequest, wire::FetchRequest, wire::ListOffsetsRequest,
              wire::MetadataRequest, wire::OffsetCommitRequest, wire::OffsetFetchRequest,
              wire::FindCoordinatorRequest, wire::JoinGroupRequest, wire::HeartbeatRequest,
              wire::LeaveGroupRequest, wire::SyncGroupRequest, wire::ConsumerGroupHeartbeatRequest,
              wire::DescribeGroupsRequest, wire::CreateTopicsRequest, wire::DeleteTopicsRequest,
              wire::CreatePartitionsRequest, wire::DeleteRecordsRequest,
              wire::InitProducerIdRequest, wire::AddPartitionsToTxnRequest,
              wire::AddOffsetsToTxnRequest, wire::EndTxnRequest, wire::TxnOffsetCommitRequest,
              wire::OffsetForLeaderEpochRequest, wire::DescribeConfigsRequest,
              wire::IncrementalAlterConfigsRequest, wire::DeleteGroupsRequest>();

const Row* find_row(wire::ApiKey api) {
  const auto row = std::ranges::find(kRows, api, &Row::api);
  return row == kRows.end() ? nullptr : &*row;
}

}  // namespace

bool can_refuse(wire::ApiKey api) { return find_row(api) != nullptr; }

std::vector<RequestPart> parts_of_request(BrokerContext& broker, ApiKey api,
                                          const RequestInfo& info, const Slice& body) {
  const Row* row = find_row(api);
  return row == nullptr ? std::vector<RequestPart>(1) : row->parts(broker, info, body);
}

void set_throttle_time(ApiKey api, const RequestInfo& info, Duration time, Reply& reply) {
  const auto time_ms = static_cast<int32_t>(std::min<int64_t>(time.to_ms(), INT32_MAX));
  if (api == ApiKey::kProduce) return throttle_reply<wire::ProduceRequest>(info, time_ms, reply);
  if (api == ApiKey::kApiVersions)
    return throttle_reply<wire::ApiVersionsRequest>(info, time_ms, reply);
  if (api == ApiKey::kOffsetDelete)
    return throttle_reply<wire::OffsetDeleteRequest>(info, time_ms, reply);
  // All other responses begin with it, after the correlation id and an empty list of tags.
  const bool has_tags = info.version >= wire::api_info(api).first_flexible;
  size_t at = wire::kFrameLengthSize + sizeof(int32_t) + (has_tags ? 1 : 0);
  std::string frame;
  for (const Slice& each : reply.frame) frame += each.text();
  for (const int shift : {24, 16, 8, 0}) frame[at++] = static_cast<char>(time_ms >> shift);
  reply.frame = {Slice::copy_of(frame)};
}

RefusalPlan plan_refusal(BrokerContext& broker, ApiKey api, const RequestInfo& info,
                         const Slice& body, const WantedRefusal& wanted) {
  return find_row(api)->plan(broker, info, body, wanted);
}

}  // namespace faultline::server
