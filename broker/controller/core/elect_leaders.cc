// SPDX-License-Identifier: Apache-2.0
// Validation of requests for elections. Error messages are Kafka's.
#include "broker/controller/core/elect_leaders.h"

#include <algorithm>
#include <string>

#include "broker/metadata/refusal.h"

namespace faultline::controller {
namespace {

using metadata::refuse;
using metadata::Verdict;
using wire::KafkaError;

constexpr int8_t kPreferred = 0;
constexpr int8_t kUnclean = 1;

struct Wish {
  const std::string& topic;
  int32_t partition = 0;
  ElectionKind kind = ElectionKind::kPreferred;
};

class Elections {
 public:
  Elections(const metadata::MetadataImage& image, const ClusterSettings& settings,
            const ControllerRules& rules, std::vector<metadata::MetadataRecord>& records)
      : image_(image),
        settings_(settings),
        rules_(rules),
        active_(active_brokers(image)),
        records_(records) {}

  Verdict elect(const Wish& wish) {
    const metadata::TopicImage* topic = image_.find_topic(wish.topic);
    if (topic == nullptr)
      return refuse(KafkaError::kUnknownTopicOrPartition, "No such topic as " + wish.topic);
    const auto found = topic->partitions.find(wish.partition);
    if (found == topic->partitions.end())
      return refuse(KafkaError::kUnknownTopicOrPartition,
                    "No such partition as " + wish.topic + "-" + std::to_string(wish.partition));
    const metadata::PartitionImage& partition = found->second;
    const bool is_preferred = wish.kind == ElectionKind::kPreferred;
    const int32_t wanted = partition.replicas.front();
    if (is_preferred ? partition.leader == wanted : partition.leader != kNoLeader)
      return refuse(KafkaError::kElectionNotNeeded,
                    "Leader election not needed for topic partition.");
    Election election = election_of(image_, *topic, partition, settings_);
    election.kind = wish.kind;
    std::vector<metadata::MetadataRecord> records;
    const auto choose = [&] {
      return change_partition(*topic, wish.partition, election, active_, rules_, records);
    };
    int32_t leader = choose();
    // An unclean election prefers a replica with an empty disk to no leader at all.
    if (leader == kNoLeader && !is_preferred) {
      election.without_copy.clear();
      records.clear();
      leader = choose();
    }
    // As in Kafka, any leader is better than none.
    if (is_preferred && leader != wanted && (leader == kNoLeader || partition.leader != kNoLeader))
      return refuse(KafkaError::kPreferredLeaderNotAvailable,
                    "The preferred leader was not available.");
    if (leader == kNoLeader)
      return refuse(KafkaError::kEligibleLeadersNotAvailable,
                    "Eligible topic partition leaders are not available.");
    for (metadata::MetadataRecord& record : records) records_.push_back(std::move(record));
    return std::nullopt;
  }

 private:
  const metadata::MetadataImage& image_;
  const ClusterSettings& settings_;
  const ControllerRules& rules_;
  const ActiveBrokers active_;
  std::vector<metadata::MetadataRecord>& records_;
};

// If the request covers all partitions, the response only lists those that needed an election.
std::vector<wire::ElectLeadersRequest::TopicPartitions> wanted_partitions(
    const wire::ElectLeadersRequest& request, const metadata::MetadataImage& image) {
  if (request.topic_partitions) return *request.topic_partitions;
  std::vector<wire::ElectLeadersRequest::TopicPartitions> all;
  for (const auto& [name, topic] : image.topics) {
    auto& asked = all.emplace_back();
    asked.topic = name;
    for (const auto& [index, partition] : topic.partitions) asked.partitions.push_back(index);
  }
  return all;
}

}  // namespace

ElectLeadersDecision decide_elect_leaders(const wire::ElectLeadersRequest& request,
                                          const metadata::MetadataImage& image,
                                          const ClusterSettings& settings,
                                          const ControllerRules& rules) {
  ElectLeadersDecision decision;
  if (request.election_type != kPreferred && request.election_type != kUnclean) {
    decision.response.error_code = KafkaError::kInvalidRequest;
    return decision;
  }
  const ElectionKind kind =
      request.election_type == kUnclean ? ElectionKind::kUnclean : ElectionKind::kPreferred;
  Elections elections(image, settings, rules, decision.records);
  for (const auto& topic : wanted_partitions(request, image)) {
    wire::ElectLeadersResponse::ReplicaElectionResult result;
    result.topic = topic.topic;
    for (const int32_t index : topic.partitions) {
      Verdict verdict = elections.elect({topic.topic, index, kind});
      const bool is_idle = verdict && verdict->error == KafkaError::kElectionNotNeeded;
      if (is_idle && !request.topic_partitions) continue;
      auto& answer = result.partition_result.emplace_back();
      answer.partition_id = index;
      if (!verdict) continue;
      answer.error_code = verdict->error;
      answer.error_message = std::move(verdict->message);
    }
    decision.response.replica_election_results.push_back(std::move(result));
  }
  return decision;
}

}  // namespace faultline::controller
