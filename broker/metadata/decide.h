// SPDX-License-Identifier: Apache-2.0
// The controller's decisions about topics, producer ids and elections. Each takes a request and an
// image, and returns the records to write and the response. They are pure: no clock, no await, and
// fresh ids are passed in. The caller must write the records durably and apply them before it
// responds. Error messages are Kafka's.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "broker/metadata/image.h"
#include "broker/metadata/records.h"
#include "broker/metadata/ring_topics.h"
#include "broker/wire/error_codes.h"

namespace faultline::metadata {

constexpr int32_t kPartitionsPerRequestMax = 10'000;
constexpr int32_t kProducerIdBlockSize = 1'000;

struct Assignment {
  int32_t partition = 0;
  std::vector<int32_t> brokers;
};

struct ConfigSetting {
  std::string name;
  std::optional<std::string> value;
};

struct NewTopic {
  std::string name;
  int32_t partition_count = -1;     // -1: the default
  int16_t replication_factor = -1;  // -1: the default
  std::vector<Assignment> assignments;
  std::vector<ConfigSetting> configs;
};

// The controller's own settings and ids, which are not in the image.
struct ControllerView {
  int32_t partition_count_default = 1;
  int16_t replication_factor_default = 1;
  ConfigMap broker_configs;  // the effective ones
  // One fresh id for each topic of the request, in order.
  std::vector<Uuid> topic_ids;
  RingTopics ring{};
};

struct CreatedTopic {
  std::string name;
  wire::KafkaError error = wire::KafkaError::kNone;
  std::optional<std::string> message;
  Uuid id;
  int32_t partition_count = -1;
  int16_t replication_factor = -1;
};

struct CreateTopicsDecision {
  std::vector<MetadataRecord> records;
  std::vector<CreatedTopic> topics;  // in the order of the request, each name once
};

// Returns records for validate-only requests, too: the caller must discard them.
CreateTopicsDecision decide_create_topics(const std::vector<NewTopic>& topics,
                                          const MetadataImage& image, const ControllerView& view);

// Identified by name, or by id if it has no name.
struct TopicToDelete {
  std::optional<std::string> name;
  Uuid id;
};

struct DeletedTopic {
  std::optional<std::string> name;
  Uuid id;
  wire::KafkaError error = wire::KafkaError::kNone;
  std::optional<std::string> message;
};

struct DeleteTopicsDecision {
  std::vector<MetadataRecord> records;
  std::vector<DeletedTopic> topics;
};

DeleteTopicsDecision decide_delete_topics(const std::vector<TopicToDelete>& topics,
                                          const MetadataImage& image);

// Allocates the ids [first, first + kProducerIdBlockSize) to one broker.
struct ProducerIdBlock {
  wire::ProducerIdsRecord record;
  ProducerId first = 0;
};
Result<ProducerIdBlock> decide_producer_ids(int32_t broker_id, const MetadataImage& image);

// Elects `leader` (-1: none). `log_epoch` is the last leader epoch in that replica's log (-1: it is
// empty). The new leader epoch signals to clients that the tail of the log may have been lost
// (KIP-101, KIP-320). It is above `log_epoch` even if a disk fault truncated the metadata log: a
// leader with a lower epoch than its log could not append.
MetadataRecord decide_election(const TopicImage& topic, int32_t partition, int32_t leader,
                               LeaderEpoch log_epoch);

// Returns the first records of a new cluster, which set its feature levels. Returns none if the
// image already has them.
// `metadata_version`: the level of the new cluster.
std::vector<MetadataRecord> decide_bootstrap(const MetadataImage& image,
                                             int16_t metadata_version = kMetadataVersion);

}  // namespace faultline::metadata
