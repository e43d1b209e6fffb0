// SPDX-License-Identifier: Apache-2.0
// Applies metadata records to an image, with one function for each type of record.
#include <algorithm>
#include <utility>

#include "broker/base/assert.h"
#include "broker/metadata/directory_id.h"
#include "broker/metadata/image.h"

namespace faultline::metadata {
namespace {

using Brokers = std::vector<int32_t>;

Result<void> fold(MetadataImage& image, const wire::RegisterBrokerRecord& record) {
  BrokerImage& broker = image.brokers[record.broker_id];
  broker.id = record.broker_id;
  broker.epoch = record.broker_epoch;
  broker.incarnation = record.incarnation_id;
  broker.endpoints = record.end_points;
  broker.features = record.features;
  broker.rack = record.rack;
  broker.log_dirs = record.log_dirs;
  broker.is_fenced = record.fenced;
  broker.in_controlled_shutdown = record.in_controlled_shutdown;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::UnregisterBrokerRecord& record) {
  if (image.brokers.erase(record.broker_id) == 0)
    return fail(ErrorCode::kCorrupt, "the record unregisters an unknown broker");
  return {};
}

Result<void> fold(MetadataImage& image, const wire::BrokerRegistrationChangeRecord& record) {
  const auto found = image.brokers.find(record.broker_id);
  if (found == image.brokers.end())
    return fail(ErrorCode::kCorrupt, "the record changes an unknown broker");
  BrokerImage& broker = found->second;
  if (broker.epoch != record.broker_epoch)
    return fail(ErrorCode::kCorrupt, "the record is for another epoch of the broker");
  if (record.fenced != 0) broker.is_fenced = record.fenced > 0;
  if (record.in_controlled_shutdown != 0)
    broker.in_controlled_shutdown = record.in_controlled_shutdown > 0;
  if (!record.log_dirs.empty()) broker.log_dirs = record.log_dirs;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::TopicRecord& record) {
  if (!image.topic_names.try_emplace(record.topic_id, record.name).second)
    return fail(ErrorCode::kCorrupt, "the topic id already exists");
  TopicImage topic;
  topic.name = record.name;
  topic.id = record.topic_id;
  if (!image.topics.try_emplace(record.name, std::move(topic)).second)
    return fail(ErrorCode::kCorrupt, "topic " + record.name + " already exists");
  return {};
}

TopicImage* find_topic(MetadataImage& image, const Uuid& id) {
  const auto name = image.topic_names.find(id);
  if (name == image.topic_names.end()) return nullptr;
  const auto topic = image.topics.find(name->second);
  ASSERT(topic != image.topics.end());
  return &topic->second;
}

Result<void> fold(MetadataImage& image, const wire::PartitionRecord& record) {
  TopicImage* topic = find_topic(image, record.topic_id);
  if (topic == nullptr)
    return fail(ErrorCode::kCorrupt, "the partition belongs to an unknown topic");
  const auto [entry, is_new] = topic->partitions.try_emplace(record.partition_id);
  PartitionImage& partition = entry->second;
  topic->revision += (is_new ? int64_t{1} : 0) + record.partition_epoch -
                     partition.partition_epoch + record.leader_epoch - partition.leader_epoch;
  partition.replicas = record.replicas;
  partition.isr = record.isr;
  partition.directories = record.directories;
  partition.adding_replicas = record.adding_replicas;
  partition.removing_replicas = record.removing_replicas;
  partition.eligible_leader_replicas = record.eligible_leader_replicas.value_or(Brokers());
  partition.last_known_eligible = record.last_known_elr.value_or(Brokers());
  partition.leader = record.leader;
  partition.leader_epoch = record.leader_epoch;
  partition.partition_epoch = record.partition_epoch;
  partition.leader_recovery_state = record.leader_recovery_state;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::PartitionChangeRecord& record) {
  TopicImage* topic = find_topic(image, record.topic_id);
  if (topic == nullptr)
    return fail(ErrorCode::kCorrupt, "the changed partition belongs to an unknown topic");
  const auto found = topic->partitions.find(record.partition_id);
  if (found == topic->partitions.end())
    return fail(ErrorCode::kCorrupt, "the record changes an unknown partition");
  PartitionImage& partition = found->second;
  if (record.isr) partition.isr = *record.isr;
  if (record.replicas) partition.replicas = *record.replicas;
  if (record.directories) partition.directories = *record.directories;
  if (record.adding_replicas) partition.adding_replicas = *record.adding_replicas;
  if (record.removing_replicas) partition.removing_replicas = *record.removing_replicas;
  if (record.eligible_leader_replicas)
    partition.eligible_leader_replicas = *record.eligible_leader_replicas;
  if (record.last_known_elr) partition.last_known_eligible = *record.last_known_elr;
  // Kafka raises the leader epoch on every election, even if the leader stays the same or there is
  // none.
  if (record.leader != -2) {
    partition.leader = record.leader;
    ++partition.leader_epoch;
    ++topic->revision;
  }
  ++partition.partition_epoch;
  ++topic->revision;
  if (record.leader_recovery_state >= 0)
    partition.leader_recovery_state = record.leader_recovery_state;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::RemoveTopicRecord& record) {
  const auto name = image.topic_names.find(record.topic_id);
  if (name == image.topic_names.end())
    return fail(ErrorCode::kCorrupt, "the record deletes an unknown topic");
  image.configs.erase(ConfigResource{ConfigResourceType::kTopic, name->second});
  image.topics.erase(name->second);
  image.topic_names.erase(name);
  return {};
}

// Clears the replicas of one topic, or of all topics if the record names none.
Result<void> fold(MetadataImage& image, const wire::ClearElrRecord& record) {
  if (!record.topic_name.empty() && !image.topics.contains(record.topic_name))
    return fail(ErrorCode::kCorrupt, "the record clears the eligible leaders of an unknown topic");
  for (auto& [name, topic] : image.topics) {
    if (!record.topic_name.empty() && name != record.topic_name) continue;
    for (auto& [index, partition] : topic.partitions) {
      if (partition.eligible_leader_replicas.empty() && partition.last_known_eligible.empty())
        continue;
      partition.eligible_leader_replicas.clear();
      partition.last_known_eligible.clear();
      ++topic.revision;
      ++partition.partition_epoch;
    }
  }
  return {};
}

Result<void> fold(MetadataImage& image, const wire::ConfigRecord& record) {
  const ConfigResource resource{ConfigResourceType{record.resource_type}, record.resource_name};
  if (record.value) {
    image.configs[resource][record.name] = *record.value;
    return {};
  }
  const auto found = image.configs.find(resource);
  if (found == image.configs.end()) return {};
  found->second.erase(record.name);
  if (found->second.empty()) image.configs.erase(found);
  return {};
}

Result<void> fold(MetadataImage& image, const wire::ClientQuotaRecord& record) {
  QuotaEntity entity;
  for (const auto& part : record.entity) entity[part.entity_type] = part.entity_name;
  if (!record.remove) {
    image.client_quotas[entity][record.key] = record.value;
    return {};
  }
  const auto found = image.client_quotas.find(entity);
  if (found == image.client_quotas.end()) return {};
  found->second.erase(record.key);
  if (found->second.empty()) image.client_quotas.erase(found);
  return {};
}

Result<void> fold(MetadataImage& image, const wire::FeatureLevelRecord& record) {
  if (record.feature_level == 0)
    image.features.erase(record.name);
  else
    image.features[record.name] = record.feature_level;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::ProducerIdsRecord& record) {
  if (record.next_producer_id < image.next_producer_id)
    return fail(ErrorCode::kCorrupt, "the next producer id is lower than before");
  image.next_producer_id = record.next_producer_id;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::AccessControlEntryRecord& record) {
  access::Acl acl;
  acl.resource_type = access::ResourceType{record.resource_type};
  acl.pattern_type = access::PatternType{record.pattern_type};
  acl.resource_name = record.resource_name;
  acl.principal = record.principal;
  acl.host = record.host;
  acl.operation = access::Operation{record.operation};
  acl.permission = access::Permission{record.permission_type};
  image.acls.add(record.id, acl);
  return {};
}

Result<void> fold(MetadataImage& image, const wire::RemoveAccessControlEntryRecord& record) {
  if (!image.acls.remove(record.id))
    return fail(ErrorCode::kCorrupt, "the record deletes an unknown ACL");
  return {};
}

Result<void> fold(MetadataImage& image, const wire::UserScramCredentialRecord& record) {
  image.scram_credentials[{record.name, sasl::ScramMechanism{record.mechanism}}] = {
      std::string(record.salt.text()), std::string(record.stored_key.text()),
      std::string(record.server_key.text()), record.iterations};
  return {};
}

Result<void> fold(MetadataImage& image, const wire::RemoveUserScramCredentialRecord& record) {
  if (image.scram_credentials.erase({record.name, sasl::ScramMechanism{record.mechanism}}) == 0)
    return fail(ErrorCode::kCorrupt, "the record deletes an unknown credential");
  return {};
}

Result<void> fold(MetadataImage& image, const wire::DelegationTokenRecord& record) {
  image.delegation_tokens[record.token_id] = record;
  return {};
}

Result<void> fold(MetadataImage& image, const wire::RemoveDelegationTokenRecord& record) {
  image.delegation_tokens.erase(record.token_id);
  return {};
}

// Records that do not change the image.
Result<void> fold(MetadataImage&, const wire::NoOpRecord&) { return {}; }
Result<void> fold(MetadataImage&, const wire::BeginTransactionRecord&) { return {}; }
Result<void> fold(MetadataImage&, const wire::EndTransactionRecord&) { return {}; }
Result<void> fold(MetadataImage&, const wire::RegisterControllerRecord&) { return {}; }

}  // namespace

Result<MetadataImage> apply(MetadataImage image, const MetadataRecord& record) {
  TRY(std::visit([&image](const auto& typed) { return fold(image, typed); }, record));
  ASSERT_OP(image.topics.size(), ==, image.topic_names.size());
  return image;
}

Uuid PartitionImage::directory_on(int32_t broker) const {
  const auto place = static_cast<size_t>(std::ranges::find(replicas, broker) - replicas.begin());
  return place < std::min(replicas.size(), directories.size()) ? directories[place] : Uuid();
}

bool BrokerImage::has_directory(const Uuid& directory) const {
  if (directory == kMigratingDirectory || directory == kUnassignedDirectory) return true;
  if (directory == kLostDirectory) return false;
  return log_dirs.empty() || std::ranges::find(log_dirs, directory) != log_dirs.end();
}

const TopicImage* MetadataImage::find_topic(std::string_view name) const {
  const auto found = topics.find(name);
  return found == topics.end() ? nullptr : &found->second;
}

const TopicImage* MetadataImage::find_topic(const Uuid& id) const {
  const auto found = topic_names.find(id);
  return found == topic_names.end() ? nullptr : find_topic(found->second);
}

const PartitionImage* MetadataImage::find_partition(std::string_view topic, int32_t index) const {
  const TopicImage* image = find_topic(topic);
  if (image == nullptr) return nullptr;
  const auto found = image->partitions.find(index);
  return found == image->partitions.end() ? nullptr : &found->second;
}

const ConfigMap& MetadataImage::configs_of(const ConfigResource& resource) const {
  static const ConfigMap kNone;
  const auto found = configs.find(resource);
  return found == configs.end() ? kNone : found->second;
}

const std::string* MetadataImage::find_config(const ConfigResource& resource,
                                              std::string_view name) const {
  const ConfigMap& map = configs_of(resource);
  const auto found = map.find(name);
  return found == map.end() ? nullptr : &found->second;
}

}  // namespace faultline::metadata
