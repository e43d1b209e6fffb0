// SPDX-License-Identifier: Apache-2.0
// Goal: configurations change as in Kafka, and invalid changes are rejected with Kafka's error code
// and message. Method: one example for each rule, with the records applied to the image.
#include "broker/metadata/decide_alter_configs.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "broker/metadata/min_isr.h"

namespace faultline::metadata {
namespace {

using wire::KafkaError;
using enum ConfigOperation;
using Changes = std::vector<ConfigChange>;

constexpr auto kTopic = ConfigResourceType::kTopic;
constexpr auto kBroker = ConfigResourceType::kBroker;
const ConfigMap kBefore = {{"retention.ms", "1000"}, {"cleanup.policy", "delete"}};

MetadataImage cluster() {
  MetadataImage image;
  image.topics["t"].name = "t";
  image.topics["t"].id = Uuid::from_words(1, 1);
  image.topic_names[Uuid::from_words(1, 1)] = "t";
  image.configs[{kTopic, "t"}] = kBefore;
  return image;
}

// The response for one resource, and its configurations afterwards.
struct Outcome {
  KafkaError error = KafkaError::kNone;
  std::string message;
  ConfigMap configs;
  size_t records = 0;
};

Outcome alter(const ConfigsToAlter& wanted, AlterMode mode = AlterMode::kIncremental,
              MetadataImage image = cluster()) {
  const AlterConfigsDecision decision = decide_alter_configs({wanted}, mode, {1, {}}, image);
  const AlteredConfigs& answer = decision.resources.at(0);
  EXPECT_EQ(answer.resource, (ConfigResource{wanted.type, wanted.name}));
  EXPECT_EQ(answer.error == KafkaError::kNone, !answer.message.has_value());
  for (const MetadataRecord& record : decision.records) {
    EXPECT_EQ(answer.error, KafkaError::kNone) << "the change was written although it was rejected";
    image = *apply(std::move(image), record);
  }
  return {answer.error, answer.message.value_or(""), image.configs_of(answer.resource),
          decision.records.size()};
}

Outcome alter_topic(Changes changes) { return alter({kTopic, "t", std::move(changes)}); }
Outcome alter_broker(const std::string& name, Changes changes) {
  return alter({kBroker, name, std::move(changes)});
}

TEST(DecideAlterConfigs, sets_and_deletes_what_is_named_and_nothing_else) {
  const Outcome set = alter_topic({{"flush.ms", "7", kSet}, {"retention.ms", {}, kDelete}});
  EXPECT_EQ(set.error, KafkaError::kNone) << set.message;
  EXPECT_EQ(set.configs, (ConfigMap{{"cleanup.policy", "delete"}, {"flush.ms", "7"}}));
  EXPECT_EQ(alter_topic({{"flush.ms", {}, kDelete}}).configs, kBefore);
}

TEST(DecideAlterConfigs, lists_cannot_grow_beyond_what_a_record_holds) {
  const std::string name = "leader.replication.throttled.replicas";
  MetadataImage image = cluster();
  image.configs[{kTopic, "t"}][name] = std::string(19'998, '1') + ":1";
  const auto append = [&](size_t bytes) {
    return alter({kTopic, "t", {{name, std::string(bytes - 2, '2') + ":1", kAppend}}},
                 AlterMode::kIncremental, image);
  };
  EXPECT_EQ(append(12'766).error, KafkaError::kNone);
  const Outcome refused = append(12'767);
  EXPECT_EQ(refused.error, KafkaError::kInvalidConfig);
  EXPECT_EQ(refused.message,
            "The configuration value cannot be added because it exceeds the maximum value size of "
            "32767 bytes.");
}

TEST(DecideAlterConfigs, what_is_so_already_is_not_written_again) {
  EXPECT_EQ(alter_topic({{"retention.ms", "1000", kSet}}).records, 0u);
  EXPECT_EQ(alter_topic({{"retention.ms", "1001", kSet}}).records, 1u);
}

TEST(DecideAlterConfigs, lists_grow_and_shrink_by_words) {
  const auto policy = [](const Outcome& outcome) { return outcome.configs.at("cleanup.policy"); };
  EXPECT_EQ(policy(alter_topic({{"cleanup.policy", "compact", kAppend}})), "delete,compact");
  EXPECT_EQ(policy(alter_topic({{"cleanup.policy", "delete", kAppend}})), "delete");
  EXPECT_EQ(policy(alter_topic({{"cleanup.policy", "delete,compact", kSubtract}})), "");
  // A list that was not set starts from its default.
  MetadataImage image = cluster();
  image.configs.clear();
  const Outcome grown = alter({kTopic, "t", {{"cleanup.policy", "compact", kAppend}}},
                              AlterMode::kIncremental, image);
  EXPECT_EQ(policy(grown), "delete,compact");
  for (ConfigOperation operation : {kAppend, kSubtract}) {
    EXPECT_EQ(alter_topic({{"retention.ms", "1", operation}}).error, KafkaError::kInvalidConfig);
    EXPECT_EQ(alter_topic({{"no.such", "1", operation}}).error, KafkaError::kInvalidConfig);
  }
}

TEST(DecideAlterConfigs, the_old_way_forgets_what_it_does_not_name) {
  const Outcome replaced = alter({kTopic, "t", {{"flush.ms", "7", kSet}}}, AlterMode::kReplace);
  EXPECT_EQ(replaced.configs, (ConfigMap{{"flush.ms", "7"}}));
  EXPECT_EQ(alter({kTopic, "t", {}}, AlterMode::kReplace).configs, ConfigMap{});
  EXPECT_EQ(alter({kTopic, "t", {}}).configs, kBefore);
}

TEST(DecideAlterConfigs, topics_are_checked) {
  EXPECT_EQ(alter_topic({{"retention.ms", "soon", kSet}}).error, KafkaError::kInvalidConfig);
  EXPECT_EQ(alter_topic({{"no.such", "1", kSet}}).message, "Unknown topic config name: no.such");
  EXPECT_EQ(alter({kTopic, "none", {{"flush.ms", "1", kSet}}}).error,
            KafkaError::kUnknownTopicOrPartition);
  EXPECT_EQ(alter({kTopic, "none", {{"flush.ms", "x", kSet}}}).error, KafkaError::kInvalidConfig);
  EXPECT_EQ(alter({kTopic, "a/b", {}}).error, KafkaError::kInvalidTopicException);
  EXPECT_EQ(alter({kTopic, "", {}}).error, KafkaError::kInvalidRequest);
}

TEST(DecideAlterConfigs, the_form_of_a_request_is_checked) {
  EXPECT_EQ(alter_topic({{"flush.ms", "1", kSet}, {"flush.ms", "2", kSet}}).message,
            "Error due to duplicate config keys");
  const Outcome empty = alter_topic({{"flush.ms", {}, kSet}, {"retention.ms", {}, kAppend}});
  EXPECT_EQ(empty.error, KafkaError::kInvalidRequest);
  EXPECT_EQ(empty.message, "Null value not supported for : flush.ms, retention.ms");
  for (int8_t operation : {int8_t{4}, int8_t{-1}})
    EXPECT_EQ(alter_topic({{"flush.ms", "1", ConfigOperation{operation}}}).error,
              KafkaError::kInvalidRequest);
  for (int8_t type : {int8_t{0}, int8_t{8}, int8_t{-3}})
    EXPECT_EQ(alter({ConfigResourceType{type}, "t", {}}).error, KafkaError::kInvalidRequest);
  const AlterConfigsDecision twice =
      decide_alter_configs({{kTopic, "t", {{"flush.ms", "1", kSet}}},
                            {kBroker, "", {}},
                            {kTopic, "t", {{"flush.ms", "2", kSet}}}},
                           AlterMode::kIncremental, {1, {}}, cluster());
  EXPECT_TRUE(twice.records.empty());
  EXPECT_EQ(twice.resources.at(0).error, KafkaError::kInvalidRequest);
  EXPECT_EQ(twice.resources.at(1).error, KafkaError::kNone);
  EXPECT_EQ(twice.resources.at(2).message, "Each resource must appear at most once.");
}

// Apache Kafka 4.1 answers the same requests with the same messages.
TEST(DecideAlterConfigs, rules_over_several_configurations_are_kafkas) {
  const Outcome gzip = alter_topic({{"compression.gzip.level", "0", kSet}});
  EXPECT_EQ(gzip.error, KafkaError::kInvalidConfig);
  EXPECT_EQ(gzip.message,
            "Invalid value 0 for configuration compression.gzip.level: Value must be between 1 and "
            "9 or equal to -1");
  EXPECT_EQ(
      alter_topic({{"min.compaction.lag.ms", "10", kSet}, {"max.compaction.lag.ms", "5", kSet}})
          .message,
      "conflict topic config setting min.compaction.lag.ms (10) > max.compaction.lag.ms (5)");
  EXPECT_THAT(alter_topic({{"remote.storage.enable", "TRUE", kSet}}).message,
              ::testing::StartsWith("Tiered Storage functionality is disabled"));
  EXPECT_EQ(alter_topic({{"leader.replication.throttled.replicas", "0:1,2:3", kSet}}).message, "");
  EXPECT_NE(alter_topic({{"leader.replication.throttled.replicas", "0:1,x", kSet}}).message, "");
  for (const char* name : {"", "1"}) {
    const Outcome retention = alter_broker(name, {{"log.retention.ms", "0", kSet}});
    EXPECT_EQ(retention.error, KafkaError::kInvalidRequest);
    EXPECT_EQ(retention.message,
              "requirement failed: log.retention.ms must be unlimited (-1) or, greater than or "
              "equal to 1");
    EXPECT_EQ(alter_broker(name, {{"log.roll.ms", "0", kSet}}).message,
              "requirement failed: log.roll.ms must be greater than or equal to 1");
    EXPECT_EQ(alter_broker(name, {{"log.retention.ms", "-5", kSet}}).message, "");
  }
}

TEST(DecideAlterConfigs, what_an_older_release_took_stands_in_nobodys_way) {
  MetadataImage image = cluster();
  image.configs[{kTopic, "t"}]["compression.gzip.level"] = "0";
  const ConfigsToAlter wanted{kTopic, "t", {{"flush.ms", "7", kSet}}};
  EXPECT_EQ(alter(wanted, AlterMode::kIncremental, image).message, "");
}

TEST(DecideAlterConfigs, a_broker_changes_itself_or_all_brokers) {
  for (const char* name : {"", "1"}) {
    const Outcome set = alter_broker(name, {{"message.max.bytes", "5000", kSet}});
    EXPECT_EQ(set.error, KafkaError::kNone) << set.message;
    EXPECT_EQ(set.configs, (ConfigMap{{"message.max.bytes", "5000"}}));
  }
  EXPECT_EQ(alter_broker("2", {}).message, "Unexpected broker id, expected 1, but received 2");
  EXPECT_EQ(alter_broker("x", {}).message, "Node id must be an integer, but it is: x");
}

// KIP-966: a replica that left the ISR is eligible only while nothing is committed without it.
TEST(DecideAlterConfigs, another_min_isr_makes_the_eligible_leaders_forgotten) {
  MetadataImage image = cluster();
  image.features[kEligibleLeadersName] = 1;
  image.configs[{kBroker, ""}] = {{"min.insync.replicas", "2"}};
  const auto cleared = [&](const ConfigsToAlter& wanted) {
    std::vector<std::string> topics;
    for (const MetadataRecord& record :
         decide_alter_configs({wanted}, AlterMode::kIncremental, {1, {}}, image).records)
      if (const auto* clear = std::get_if<wire::ClearElrRecord>(&record))
        topics.push_back(clear->topic_name);
    return topics;
  };
  using testing::ElementsAre;
  EXPECT_THAT(cleared({kTopic, "t", {{"min.insync.replicas", "1", kSet}}}), ElementsAre("t"));
  EXPECT_THAT(cleared({kBroker, "", {{"min.insync.replicas", "1", kSet}}}), ElementsAre(""));
  EXPECT_THAT(cleared({kTopic, "t", {{"flush.ms", "7", kSet}}}), ElementsAre());
  image.features.clear();
  EXPECT_THAT(cleared({kTopic, "t", {{"min.insync.replicas", "1", kSet}}}), ElementsAre());
}

TEST(DecideAlterConfigs, another_min_isr_leaves_those_who_may_lead_where_nobody_does) {
  MetadataImage image = cluster();
  image.features[kEligibleLeadersName] = 1;
  auto& partitions = image.topics.at("t").partitions;
  partitions[0].replicas = partitions[1].replicas = {1, 2};
  partitions[0].eligible_leader_replicas = partitions[1].eligible_leader_replicas = {2};
  partitions[0].last_known_eligible = {1};
  partitions[1].leader = 1;
  for (const ConfigResource& resource :
       {ConfigResource{kTopic, "t"}, ConfigResource{kBroker, ""}}) {
    MetadataImage after = image;
    const ConfigsToAlter wanted{resource.type, resource.name, {{"min.insync.replicas", "1", kSet}}};
    for (const MetadataRecord& record :
         decide_alter_configs({wanted}, AlterMode::kIncremental, {1, {}}, image).records)
      after = *apply(std::move(after), record);
    const PartitionImage& idle = *after.find_partition("t", 0);
    EXPECT_EQ(idle.eligible_leader_replicas, std::vector<int32_t>{2});
    EXPECT_EQ(idle.last_known_eligible, std::vector<int32_t>{1});
    EXPECT_TRUE(after.find_partition("t", 1)->eligible_leader_replicas.empty());
  }
}

TEST(DecideAlterConfigs, all_brokers_of_a_cluster_have_one_min_isr) {
  MetadataImage image = cluster();
  image.features[kEligibleLeadersName] = 1;
  image.configs[{kBroker, ""}] = {{"min.insync.replicas", "2"}};
  const auto alter_with = [&](const std::string& name, ConfigChange change, AlterMode mode) {
    return alter({kBroker, name, {std::move(change)}}, mode, image);
  };
  const auto incremental = AlterMode::kIncremental;
  const Outcome one = alter_with("1", {"min.insync.replicas", "1", kSet}, incremental);
  EXPECT_EQ(one.error, KafkaError::kInvalidConfig);
  EXPECT_EQ(one.message,
            "Broker-level min.insync.replicas cannot be altered while ELR is enabled.");
  const Outcome none = alter_with("", {"min.insync.replicas", {}, kDelete}, incremental);
  EXPECT_EQ(none.error, KafkaError::kInvalidConfig);
  EXPECT_EQ(none.message,
            "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.");
  const ConfigChange other = {"log.retention.ms", "5", kSet};
  EXPECT_EQ(alter_with("", other, AlterMode::kReplace).message, none.message)
      << "min.insync.replicas is not in the new list";
  EXPECT_EQ(alter_with("", other, incremental).error, KafkaError::kNone);
  EXPECT_EQ(alter_with("1", other, incremental).error, KafkaError::kNone);
}

TEST(DecideAlterConfigs, brokers_are_checked) {
  const Outcome fixed = alter_broker("1", {{"num.partitions", "7", kSet}});
  EXPECT_EQ(fixed.error, KafkaError::kInvalidRequest);
  EXPECT_EQ(fixed.message, "Cannot update these configs dynamically: Set(num.partitions)");
  EXPECT_EQ(alter_broker("1", {{"message.max.bytes", "x", kSet}}).error,
            KafkaError::kInvalidRequest);
  EXPECT_EQ(alter_broker("", {{"message.max.bytes", "1", kAppend}}).error,
            KafkaError::kInvalidConfig);
  EXPECT_EQ(alter_broker("", {{"a.plugin.of.mine", "1", kSet}}).error, KafkaError::kNone);
  EXPECT_EQ(alter_broker("", {{"num.replica.fetchers", "2", kSet}}).error, KafkaError::kNone);
  EXPECT_EQ(alter_broker("1", {{"super.users", "User:a", kSet}}).message,
            "Cannot update these configs dynamically: Set(super.users)");
}

// They have no effect here, but Kafka accepts them, and so do its tools.
TEST(DecideAlterConfigs, what_kafka_can_change_at_runtime_is_accepted) {
  for (const auto& [name, value] : std::map<std::string, std::string>{
           {"sasl.kerberos.min.time.before.relogin", "58000"},
           {"sasl.login.refresh.window.factor", "0.7"},
           {"remote.log.reader.threads", "11"},
           {"listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"}})
    EXPECT_EQ(alter_broker("1", {{name, value, kSet}}).message, "") << name;
  EXPECT_EQ(alter_broker("1", {{"queued.max.requests", "7", kSet}}).message,
            "Cannot update these configs dynamically: Set(queued.max.requests)");
  EXPECT_EQ(alter_broker("1", {{"log.cleaner.threads", "two", kSet}}).message,
            "Invalid value two for configuration log.cleaner.threads: Not a number of type INT");
  EXPECT_EQ(alter_broker("", {{"sasl.login.refresh.window.factor", "0.7", kSet}}).message,
            "Cannot update these configs at default cluster level, broker id must be specified: "
            "Set(sasl.login.refresh.window.factor)");
}

// A certificate that is accepted must be in use.
TEST(DecideAlterConfigs, certificates_and_logins_are_fixed) {
  for (const char* name : {"ssl.keystore.location", "sasl.jaas.config", "listeners"})
    EXPECT_EQ(alter_broker("1", {{name, "x", kSet}}).message,
              fmt::format("Cannot update these configs dynamically: Set({})", name));
}

TEST(DecideAlterConfigs, a_fixed_name_that_an_older_release_took_can_stay_or_go) {
  MetadataImage image = cluster();
  image.configs[{kBroker, "1"}] = {{"super.users", "User:a"}};
  const auto change = [&](ConfigChange wanted) {
    return alter({kBroker, "1", {std::move(wanted)}}, AlterMode::kIncremental, image);
  };
  EXPECT_EQ(change({"message.max.bytes", "5000", kSet}).message, "");
  EXPECT_EQ(change({"super.users", {}, kDelete}).configs, ConfigMap{});
}

}  // namespace
}  // namespace faultline::metadata
