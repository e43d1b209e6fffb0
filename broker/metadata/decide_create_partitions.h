// SPDX-License-Identifier: Apache-2.0
// CreatePartitions: adds partitions to topics. See decide.h for how decisions work.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "broker/metadata/decide.h"
#include "broker/metadata/ring_topics.h"

namespace faultline::metadata {

struct TopicToGrow {
  std::string name;
  int32_t count = 0;  // the new total
  // The brokers of each new partition, if the request assigns them.
  std::optional<std::vector<std::vector<int32_t>>> assignments;
};

struct GrownTopic {
  std::string name;
  wire::KafkaError error = wire::KafkaError::kNone;
  std::optional<std::string> message;
};

struct CreatePartitionsDecision {
  std::vector<MetadataRecord> records;
  std::vector<GrownTopic> topics;  // in the order of the request, each name once
};

// Rejects __consumer_offsets: with another number of partitions, groups would map to other
// partitions and lose their offsets. (In Kafka the tools reject this, the controller does not.)
CreatePartitionsDecision decide_create_partitions(const std::vector<TopicToGrow>& topics,
                                                  const MetadataImage& image,
                                                  const RingTopics& ring = {});

}  // namespace faultline::metadata
