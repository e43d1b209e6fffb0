// SPDX-License-Identifier: Apache-2.0
// MetadataImage: the state of the cluster at one offset of the metadata log: brokers, topics,
// configurations, features, producer ids, ACLs and credentials. It is a value. It changes only
// through apply(), which takes an image and a record and returns the next image. References into an
// image must not be kept across an await.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "broker/access/acl_table.h"
#include "broker/base/ids.h"
#include "broker/base/indexed_map.h"
#include "broker/base/result.h"
#include "broker/metadata/records.h"
#include "broker/sasl/scram.h"

namespace faultline::metadata {

struct PartitionImage {
  std::vector<int32_t> replicas;
  std::vector<int32_t> isr;
  std::vector<Uuid> directories;  // of each replica, in the order of `replicas`
  // A reassignment in progress: the replicas that it adds (also in `replicas`), and those that it
  // removes (KIP-455).
  std::vector<int32_t> adding_replicas;
  std::vector<int32_t> removing_replicas;
  // Replicas outside the ISR that have all committed records, and the last ones known to have had
  // them when no such replica was left (KIP-966).
  std::vector<int32_t> eligible_leader_replicas;
  std::vector<int32_t> last_known_eligible;
  int32_t leader = -1;  // -1: none
  LeaderEpoch leader_epoch = 0;
  int32_t partition_epoch = 0;
  int8_t leader_recovery_state = 0;  // 1: only the leader is in sync, after an unclean election

  // Returns the log directory of this broker's replica; zero if it is not known.
  Uuid directory_on(int32_t broker) const;

  bool operator==(const PartitionImage&) const = default;
};

struct TopicImage {
  std::string name;
  Uuid id;
  IndexedMap<int32_t, PartitionImage> partitions;

  // Rises with each change of a partition. It depends on the contents only, so it survives
  // snapshots.
  int64_t revision = 0;

  bool operator==(const TopicImage& other) const {
    return name == other.name && id == other.id && partitions == other.partitions;
  }
};

struct BrokerImage {
  int32_t id = -1;
  int64_t epoch = -1;
  Uuid incarnation;
  std::vector<wire::RegisterBrokerRecord::EndPoint> endpoints;
  std::vector<wire::RegisterBrokerRecord::Feature> features;
  std::optional<std::string> rack;
  std::vector<Uuid> log_dirs;
  bool is_fenced = true;
  bool in_controlled_shutdown = false;

  // Returns whether replicas in this directory are online. True if the directory is not known yet;
  // Kafka reserves ids for that, and for lost directories.
  bool has_directory(const Uuid& directory) const;

  bool operator==(const BrokerImage&) const = default;
};

// What a configuration belongs to. The numbers are those of Kafka's protocol.
enum class ConfigResourceType : int8_t { kTopic = 2, kBroker = 4, kBrokerLogger = 8, kGroup = 32 };

struct ConfigResource {
  ConfigResourceType type = ConfigResourceType::kTopic;
  std::string name;  // "" is the cluster-wide default of brokers

  auto operator<=>(const ConfigResource&) const = default;
};

using ConfigMap = std::map<std::string, std::string, std::less<>>;

// The clients that a quota applies to: types of entities ("user", "client-id") with their names. A
// type without a name stands for the default of that type.
using QuotaEntity = std::map<std::string, std::optional<std::string>, std::less<>>;
using QuotaMap = std::map<std::string, double, std::less<>>;

struct MetadataImage {
  IndexedMap<std::string, TopicImage> topics;
  IndexedMap<Uuid, std::string> topic_names;  // from ids to names; the same topics as above
  std::map<int32_t, BrokerImage> brokers;
  std::map<ConfigResource, ConfigMap> configs;  // no entry is empty
  std::map<std::string, int16_t, std::less<>> features;
  std::map<QuotaEntity, QuotaMap> client_quotas;  // no entry is empty
  access::AclTable acls;
  sasl::ScramCredentials scram_credentials;
  // Kept as Apache Kafka wrote them. Logging in with a delegation token is not supported.
  std::map<std::string, wire::DelegationTokenRecord> delegation_tokens;
  int64_t next_producer_id = 0;

  bool operator==(const MetadataImage&) const = default;

  const TopicImage* find_topic(std::string_view name) const;
  const TopicImage* find_topic(const Uuid& id) const;
  const PartitionImage* find_partition(std::string_view topic, int32_t index) const;
  // Returns the configurations set on a resource; empty if there are none.
  const ConfigMap& configs_of(const ConfigResource& resource) const;
  const std::string* find_config(const ConfigResource& resource, std::string_view name) const;
};

// Returns kCorrupt if the record does not fit the image, such as a partition of an unknown topic.
Result<MetadataImage> apply(MetadataImage image, const MetadataRecord& record);

}  // namespace faultline::metadata
