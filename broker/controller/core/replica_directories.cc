// SPDX-License-Identifier: Apache-2.0
// Changes the directories of replicas, and the leaders and ISRs that depend on them.
#include "broker/controller/core/replica_directories.h"

#include <algorithm>

namespace faultline::controller {
namespace {

using metadata::BrokerImage;
using metadata::MetadataImage;
using metadata::MetadataRecord;
using metadata::PartitionImage;
using metadata::TopicImage;
using wire::KafkaError;

class ReplicaMoves {
 public:
  ReplicaMoves(const BrokerImage& broker, const MetadataImage& image,
               const ClusterSettings& settings, const ControllerRules& rules,
               std::vector<MetadataRecord>& records)
      : broker_(broker),
        image_(image),
        settings_(settings),
        rules_(rules),
        active_(active_brokers(image)),
        others_(without(active_, {broker.id})),
        records_(records) {}

  // The broker's replica is in a directory that is offline.
  void lose(const TopicImage& topic, int32_t index, const Uuid& directory) {
    const PartitionImage& partition = topic.partitions.at(index);
    Election election = election_of(image_, topic, partition, settings_);
    std::erase(election.isr, broker_.id);
    set_directory(*election.plan, directory);
    change_partition(topic, index, election, others_, rules_, records_);
  }

  // The broker's replica is in a directory that is online.
  void place(const TopicImage& topic, int32_t index, const Uuid& directory) {
    const PartitionImage& partition = topic.partitions.at(index);
    Election election = election_of(image_, topic, partition, settings_);
    set_directory(*election.plan, directory);
    if (partition.leader == kNoLeader && !broker_.has_directory(partition.directory_on(broker_.id)))
      election.unplaced.push_back(broker_.id);
    // The replica may be a new, empty one in place of a lost one. If the partition has no leader,
    // its old directory shows that, so keep it until there is one.
    const bool is_replaced =
        partition.leader == kNoLeader &&
        std::ranges::find(election.without_copy, broker_.id) != election.without_copy.end();
    std::vector<MetadataRecord> records;
    const int32_t leader = change_partition(topic, index, election, active_, rules_, records);
    if (is_replaced && leader == kNoLeader) return;
    std::ranges::move(records, std::back_inserter(records_));
  }

 private:
  void set_directory(ReplicaPlan& plan, const Uuid& directory) const {
    plan.directories.resize(plan.replicas.size());
    for (size_t i = 0; i < plan.replicas.size(); ++i)
      if (plan.replicas[i] == broker_.id) plan.directories[i] = directory;
  }

  const BrokerImage& broker_;
  const MetadataImage& image_;
  const ClusterSettings& settings_;
  const ControllerRules& rules_;
  const ActiveBrokers active_;
  const ActiveBrokers others_;
  std::vector<MetadataRecord>& records_;
};

bool has(const std::vector<Uuid>& directories, const Uuid& id) {
  return std::ranges::find(directories, id) != directories.end();
}

KafkaError check(const TopicImage* topic, int32_t index, int32_t broker) {
  if (topic == nullptr) return KafkaError::kUnknownTopicId;
  const auto partition = topic->partitions.find(index);
  if (partition == topic->partitions.end()) return KafkaError::kUnknownTopicOrPartition;
  const std::vector<int32_t>& replicas = partition->second.replicas;
  const bool is_replica = std::ranges::find(replicas, broker) != replicas.end();
  return is_replica ? KafkaError::kNone : KafkaError::kNotLeaderOrFollower;
}

}  // namespace

std::vector<MetadataRecord> decide_lost_directories(const BrokerImage& broker,
                                                    const std::vector<Uuid>& offline,
                                                    const MetadataImage& image,
                                                    const ClusterSettings& settings,
                                                    const ControllerRules& rules) {
  std::vector<MetadataRecord> records;
  std::vector<Uuid> left = broker.log_dirs;
  std::erase_if(left, [&offline](const Uuid& id) { return has(offline, id); });
  if (left.size() == broker.log_dirs.size()) return records;
  ReplicaMoves moves(broker, image, settings, rules, records);
  for (const auto& [name, topic] : image.topics)
    for (const auto& [index, partition] : topic.partitions) {
      const Uuid directory = partition.directory_on(broker.id);
      if (has(offline, directory)) moves.lose(topic, index, directory);
    }
  wire::BrokerRegistrationChangeRecord record;
  record.broker_id = broker.id;
  record.broker_epoch = broker.epoch;
  record.log_dirs = std::move(left);
  records.emplace_back(std::move(record));
  return records;
}

AssignDirectoriesDecision decide_assign_directories(
    const wire::AssignReplicasToDirsRequest& request, const MetadataImage& image,
    const ClusterSettings& settings, const ControllerRules& rules) {
  AssignDirectoriesDecision decision;
  const auto broker = image.brokers.find(request.broker_id);
  if (broker == image.brokers.end() || broker->second.epoch != request.broker_epoch) {
    decision.response.error_code = broker == image.brokers.end()
                                       ? KafkaError::kBrokerIdNotRegistered
                                       : KafkaError::kStaleBrokerEpoch;
    return decision;
  }
  ReplicaMoves moves(broker->second, image, settings, rules, decision.records);
  for (const auto& directory : request.directories) {
    const bool is_online = has(broker->second.log_dirs, directory.id);
    auto& answered = decision.response.directories.emplace_back();
    answered.id = directory.id;
    for (const auto& asked : directory.topics) {
      const TopicImage* topic = image.find_topic(asked.topic_id);
      auto& answered_topic = answered.topics.emplace_back();
      answered_topic.topic_id = asked.topic_id;
      for (const auto& partition : asked.partitions) {
        const int32_t index = partition.partition_index;
        const KafkaError error = check(topic, index, request.broker_id);
        answered_topic.partitions.push_back({index, error});
        if (error != KafkaError::kNone) continue;
        if (is_online)
          moves.place(*topic, index, directory.id);
        else
          moves.lose(*topic, index, directory.id);
      }
    }
  }
  return decision;
}

}  // namespace faultline::controller
