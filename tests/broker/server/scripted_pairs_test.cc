// SPDX-License-Identifier: Apache-2.0
// Goal: every accepted pair of request and error arrives in the field in which Kafka sends it, in
// every version, and only in the parts that it names.
// Method: one table of fields. Each list of a request gets two entries, and all error fields of the
// response are compared.
#include <algorithm>
#include <set>

#include "broker/base/notation_type.h"
#include "broker/server/scripted_errors.h"
#include "broker/server/scripted_parts.h"
#include "broker/wire/message_list.h"
#include "broker/wire/registry.h"
#include "tests/broker/server/requests.h"

namespace faultline::server {
namespace {

using enum wire::KafkaError;
using Strings = std::set<std::string_view>;

// Returns the letter with which names in this field begin: topic, partition, group, transaction.
std::string letter_of(std::string_view field) {
  static const Strings kTopicFields = {"name", "topic", "topic_id", "topic_names", "resource_name"};
  static const Strings kNumber = {"index", "partition", "partitions", "partition_index",
                                  "partition_indexes"};
  static const Strings kGroupFields = {"group_id", "groups", "groups_names", "key",
                                       "coordinator_keys"};
  if (kTopicFields.contains(field)) return "T";
  if (kNumber.contains(field)) return "P";
  if (kGroupFields.contains(field)) return "G";
  return field.ends_with("transactional_id") ? "X" : "";
}

// An error field of a response.
struct Found {
  std::string field;
  std::string names;  // such as "T0P1"
  KafkaError error = kNone;
};

struct Sampler {
  int version = 0;
  std::array<Uuid, 2> ids;

  bool has(const notation::Field& field) const {
    return field.info.from <= version && version <= field.info.to;
  }

  void fill(const notation::Type& type, void* value, std::string_view name, size_t index) const {
    using enum notation::Kind;
    static const Strings kUnused = {"forgotten_topics_data", "assignments", "configs"};
    const std::string letter = letter_of(name);
    if (type.kind == kStruct) {
      for (const notation::Field& field : type.fields)
        if (has(field) && field.info.tag < 0 && !kUnused.contains(field.info.name))
          fill(*field.type, static_cast<uint8_t*>(value) + field.offset, field.info.name, index);
    } else if (type.kind == kNullable) {
      fill(*type.element, type.renew(value, 1).first, name, index);
    } else if (type.kind == kArray) {
      uint8_t* first = type.renew(value, 2).first;
      for (size_t i = 0; i < 2; ++i) fill(*type.element, first + i * type.element->size, name, i);
    }
    if (type.kind == kString) *static_cast<std::string*>(value) = letter + std::to_string(index);
    if (type.kind == kUuid) *static_cast<Uuid*>(value) = ids.at(index);
    if (type.kind == kNumber && letter == "P") *static_cast<int32_t*>(value) = index == 0 ? 0 : 1;
    if (name == "acks") *static_cast<int16_t*>(value) = 1;
    if (name == "resource_type") *static_cast<int8_t*>(value) = 2;
  }

  // Returns the name that the value gives to the struct around it, if any.
  std::string read(const notation::Type& type, void* value, const std::string& path,
                   std::vector<Found>& found) const {
    using enum notation::Kind;
    std::string names;
    if (type.kind == kStruct) {
      const size_t first = found.size();
      for (const notation::Field& field : type.fields)
        if (has(field))
          names += read(*field.type, static_cast<uint8_t*>(value) + field.offset,
                        path + "." + field.info.name, found);
      for (size_t i = first; i < found.size(); ++i) found[i].names.insert(0, names);
      return "";
    }
    if (type.element != nullptr) {
      const notation::Elements all = type.elements(value);
      for (size_t i = 0; i < all.count; ++i)
        names += read(*type.element, all.first + i * type.element->size, path, found);
      return names;
    }
    if (path.ends_with(".error_code") || path.ends_with(".partition_error_code"))
      found.push_back({path.substr(1), "", *static_cast<KafkaError*>(value)});
    if (letter_of(std::string_view(path).substr(path.rfind('.') + 1)).empty()) return "";
    if (type.kind == kString) return *static_cast<std::string*>(value);
    if (type.kind == kUuid) return *static_cast<Uuid*>(value) == ids[0] ? "T0" : "T1";
    return "P" + std::to_string(*static_cast<int32_t*>(value));
  }
};

struct Caller {
  const wire::ApiInfo* api;
  std::vector<Found> (*call)(TestClient& client, const Sampler& sampler);
};

template <class Request>
std::vector<Found> call_sample(TestClient& client, const Sampler& sampler) {
  Request request;
  sampler.fill(Codec<Request>::type(), &request, "", 0);
  auto response = client.call(sampler.version, request);
  std::vector<Found> found;
  sampler.read(Codec<decltype(response)>::type(), &response, "", found);
  return found;
}

template <class Request>
constexpr Caller kOf = {&wire::api_of<Request>, &call_sample<Request>};

struct Rule {
  std::string field;                 // empty: there is none, so the error waits
  int count = 1;                     // of such fields in the response
  int from = 0;                      // version
  std::set<KafkaError> errors = {};  // empty: all
};

struct Pairs {
  Caller caller;
  std::string filters;      // that are accepted, see letter_of()
  std::vector<Rule> rules;  // the first one that fits counts

  const Rule& rule_for(int version, KafkaError error) const {
    return *std::ranges::find_if(rules, [&](const Rule& rule) {
      return version >= rule.from && (rule.errors.empty() || rule.errors.contains(error));
    });
  }
};

std::vector<Pairs> all_pairs() {
  using namespace wire;
  const std::set session = {kFetchSessionIdNotFound, kInvalidFetchSessionEpoch,
                            kFetchSessionTopicIdError};
  const std::set offset = {kUnstableOffsetCommit, kUnknownTopicOrPartition, kUnknownTopicId,
                           kTopicAuthorizationFailed};
  const Rule whole{"error_code"};
  const Rule topics{"topics.error_code", 2};
  const Rule partitions{"topics.partitions.error_code", 4};
  const Rule results{"results.error_code", 2};
  const Rule responses{"responses.error_code", 2};
  return {
      {kOf<ProduceRequest>, "TPX", {{"responses.partition_responses.error_code", 4}}},
      {kOf<FetchRequest>,
       "TP",
       {{"error_code", 1, 7, session},
        {"", 0, 0, session},
        {"responses.partitions.error_code", 4}}},
      {kOf<ListOffsetsRequest>, "TP", {partitions}},
      {kOf<MetadataRequest>,
       "T",
       {{"error_code", 1, 13, {kRebootstrapRequired}}, {"", 0, 0, {kRebootstrapRequired}}, topics}},
      {kOf<OffsetCommitRequest>, "TPG", {partitions}},
      {kOf<OffsetFetchRequest>,
       "TPG",
       {{"groups.topics.partitions.error_code", 8, 8, offset},
        {"groups.error_code", 2, 8},
        {partitions.field, 4, 0, offset},
        {"error_code", 1, 2},
        partitions}},
      {kOf<FindCoordinatorRequest>, "GX", {{"coordinators.error_code", 2, 4}, whole}},
      {kOf<JoinGroupRequest>, "G", {whole}},
      {kOf<HeartbeatRequest>, "G", {whole}},
      {kOf<LeaveGroupRequest>,
       "G",
       {{"members.error_code", 2, 3, {kUnknownMemberId, kFencedInstanceId}}, whole}},
      {kOf<SyncGroupRequest>, "G", {whole}},
      {kOf<ConsumerGroupHeartbeatRequest>, "TPG", {whole}},
      {kOf<DescribeGroupsRequest>, "G", {{"groups.error_code", 2}}},
      {kOf<DeleteGroupsRequest>, "G", {results}},
      {kOf<InitProducerIdRequest>, "X", {whole}},
      {kOf<AddPartitionsToTxnRequest>,
       "TPX",
       {{"error_code", 1, 4, {kClusterAuthorizationFailed}},
        {"results_by_transaction.topic_results.results_by_partition.partition_error_code", 8, 4},
        {"results_by_topic_v3_and_below.results_by_partition.partition_error_code", 4}}},
      {kOf<AddOffsetsToTxnRequest>, "GX", {whole}},
      {kOf<EndTxnRequest>, "X", {whole}},
      {kOf<TxnOffsetCommitRequest>, "TPGX", {partitions}},
      {kOf<OffsetForLeaderEpochRequest>, "TP", {partitions}},
      {kOf<DescribeConfigsRequest>, "TG", {results}},
      {kOf<IncrementalAlterConfigsRequest>, "TG", {responses}},
      {kOf<DeleteRecordsRequest>, "TP", {partitions}},
      {kOf<CreateTopicsRequest>, "T", {topics}},
      {kOf<CreatePartitionsRequest>, "T", {results}},
      {kOf<DeleteTopicsRequest>, "T", {responses}},
  };
}

class ScriptedPairsTest : public BrokerTest {
 protected:
  void SetUp() override {
    machine_.config.scripted_errors = &errors_;
    machine_.config.configs["offsets.topic.num.partitions"] = "1";
    start();
    ids_[0] = client_->call(7, create_request("T0", 2)).topics.at(0).topic_id;
    ids_[1] = client_->call(7, create_request("T1", 2)).topics.at(0).topic_id;
  }

  // Sends a request while the error waits, and expects it in each field of the rule that the
  // filter names, and nowhere else.
  void check(const Pairs& pairs, int version, ScriptedError error, char filter = ' ') {
    error.api = pairs.caller.api->name;
    SCOPED_TRACE(error.api + " " + std::to_string(version) + " " + std::string(name_of(error)) +
                 " " + filter);
    if (filter == 'T') error.topic = "T0";
    if (filter == 'P') error.partition = 0;
    if (filter == 'G') error.group = "G0";
    if (filter == 'X') error.transactional_id = "X0";
    errors_.clear();
    const bool is_accepted = errors_.add(error).has_value();
    ASSERT_EQ(is_accepted, filter == ' ' || pairs.filters.contains(filter));
    if (!is_accepted) return;
    // The samples ask for the coordinators of groups, and for the configurations of topics.
    const bool is_other_kind = (error.api == "FindCoordinator" && filter == 'X') ||
                               (error.api.ends_with("Configs") && filter == 'G');
    const Rule& rule = pairs.rule_for(version, error.error);
    int count = 0;
    for (const Found& found : pairs.caller.call(*client_, {version, ids_})) {
      const bool is_named =
          !found.names.contains(filter) || found.names.contains(std::string{filter, '0'});
      count += found.field == rule.field ? 1 : 0;
      ASSERT_EQ(found.error == error.error, found.field == rule.field && is_named && !is_other_kind)
          << found.field << " of " << found.names;
      const bool is_served = filter != ' ' || rule.count == 0;  // so it may have real errors
      ASSERT_TRUE(is_served || found.error == error.error || found.error == kNone);
    }
    EXPECT_EQ(count, rule.count);
    EXPECT_EQ(errors_.triggered().size(), rule.count > 0 && !is_other_kind ? 1u : 0u);
  }

  ScriptedErrors errors_;
  std::array<Uuid, 2> ids_;
};

TEST_F(ScriptedPairsTest, the_table_has_every_request_that_can_be_refused) {
  Strings listed;
  for (const Pairs& pairs : all_pairs()) listed.insert(pairs.caller.api->name);
  for (const ServedApi& served : served_apis())
    EXPECT_EQ(errors_.add({.api = std::string(served.api->name)}).has_value(),
              listed.contains(served.api->name))
        << served.api->name;
}

TEST_F(ScriptedPairsTest, every_error_is_in_the_field_in_which_kafka_sends_it) {
  for (const Pairs& pairs : all_pairs())
    for (int version = pairs.caller.api->min; version <= pairs.caller.api->max_stable; ++version)
      for (int16_t code = -1; wire::to_string(KafkaError{code}) != "UNKNOWN_ERROR_CODE"; ++code)
        if (code != 0 && !HasFailure()) check(pairs, version, {.error = KafkaError{code}});
}

TEST_F(ScriptedPairsTest, a_filter_is_refused_or_hits_only_what_it_names) {
  find_coordinator(*client_, "G0");
  for (const Pairs& pairs : all_pairs())
    for (int version = pairs.caller.api->min; version <= pairs.caller.api->max_stable; ++version)
      for (const char filter : {'T', 'P', 'G', 'X'})
        for (const KafkaError error : {kPolicyViolation, kTopicAuthorizationFailed})
          for (const bool takes_effect : {false, true})
            check(pairs, version, {.error = error, .takes_effect = takes_effect}, filter);
}

// set_throttle_time() relies on the position, too.
TEST(ScriptedThrottle, knows_which_responses_have_a_throttle_time) {
  for (const wire::ApiInfo& api : wire::kApis) {
    const auto& fields =
        wire::find_message(wire::MessageKind::kResponse, static_cast<int>(api.key))->type().fields;
    const auto field = std::ranges::find_if(fields, [](const notation::Field& each) {
      return std::string_view(each.info.name) == "throttle_time_ms";
    });
    for (int version = api.min; version <= api.max; ++version)
      EXPECT_EQ(has_throttle_time(api.key, version),
                field != fields.end() && version >= field->info.from)
          << api.name << " " << version;
    EXPECT_EQ(field != fields.end() && field != fields.begin(),
              api.name == "Produce" || api.name == "ApiVersions" || api.name == "OffsetDelete")
        << api.name;
  }
}

}  // namespace
}  // namespace faultline::server
