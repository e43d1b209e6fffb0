// SPDX-License-Identifier: Apache-2.0
// Reading the image, and changing its partitions.
#include "broker/controller/core/cluster_view.h"

#include <algorithm>
#include <string>

#include "broker/metadata/config_defs.h"
#include "broker/metadata/directory_id.h"
#include "broker/metadata/min_isr.h"
#include "broker/metadata/refused_configs.h"

namespace faultline::controller {
namespace {

using metadata::ConfigResource;
using metadata::ConfigResourceType;

// Returns the value of the topic, otherwise that of all brokers, otherwise `at_start`. Values are
// stored as the client sent them, so they may have spaces around them or be written as "True".
std::string config_of(const metadata::ConfigDef& def, const metadata::MetadataImage& image,
                      const std::string& topic, const std::string& at_start) {
  const auto of_broker = [&](std::string_view name) -> std::optional<std::string_view> {
    const std::string* value = image.find_config({ConfigResourceType::kBroker, ""}, name);
    return value != nullptr && metadata::check_config(def, *value) ? *value : at_start;
  };
  const metadata::ConfigMap& own = image.configs_of({ConfigResourceType::kTopic, topic});
  return *metadata::topic_config(def, metadata::lookup_in(own), of_broker);
}

int64_t min_isr_of(const metadata::MetadataImage& image, const std::string& topic,
                   const ClusterSettings& settings) {
  const metadata::ConfigDef& def =
      *metadata::find_config(metadata::topic_config_defs(), metadata::kMinIsrName);
  return metadata::config_integer(def,
                                  config_of(def, image, topic, std::to_string(settings.min_isr)));
}

bool has_unclean_elections(const metadata::MetadataImage& image, const std::string& topic,
                           const ClusterSettings& settings) {
  const metadata::ConfigDef& def =
      *metadata::find_config(metadata::topic_config_defs(), "unclean.leader.election.enable");
  return metadata::config_boolean(
      def, config_of(def, image, topic, settings.has_unclean_elections ? "true" : "false"));
}

// Sets Election::without_copy, offline, unplaced and unregistered.
void find_gone(const metadata::MetadataImage& image, const ReplicaPlan& plan, Election& election) {
  std::vector<int32_t>& gone = election.without_copy;
  bool is_any_left = false;
  const size_t count = std::min(plan.replicas.size(), plan.directories.size());
  for (size_t i = 0; i < count; ++i) {
    const auto broker = image.brokers.find(plan.replicas[i]);
    if (broker == image.brokers.end())
      election.unregistered.push_back(plan.replicas[i]);
    else if (broker->second.has_directory(plan.directories[i]))
      is_any_left = true;
    else
      gone.push_back(plan.replicas[i]);
    if (std::ranges::count(gone, plan.replicas[i]) > 0 &&
        plan.directories[i] != metadata::kLostDirectory)
      election.offline.push_back(plan.replicas[i]);
  }
  for (const int32_t id : gone)
    if (image.brokers.at(id).is_fenced) election.unplaced.push_back(id);
  if (!is_any_left) gone.clear();
}

}  // namespace

ActiveBrokers active_brokers(const metadata::MetadataImage& image) {
  ActiveBrokers active;
  for (const auto& [id, broker] : image.brokers)
    if (!broker.is_fenced && !broker.in_controlled_shutdown) active.push_back(id);
  return active;
}

Election election_of(const metadata::MetadataImage& image, const metadata::TopicImage& topic,
                     const metadata::PartitionImage& partition, const ClusterSettings& settings) {
  Election election;
  election.isr = partition.isr;
  const auto replicas = static_cast<int64_t>(partition.replicas.size());
  election.min_isr =
      static_cast<int32_t>(std::min(min_isr_of(image, topic.name, settings), replicas));
  if (has_unclean_elections(image, topic.name, settings)) election.kind = ElectionKind::kUnclean;
  election.has_eligible_leaders = image.features.contains(metadata::kEligibleLeadersName);
  // Keep them without a leader: a broker of the ISR may have returned with an empty disk.
  election.plan = plan_of(partition);
  if (partition.leader != kNoLeader) renew_directories(*election.plan, partition.isr, image);
  find_gone(image, *election.plan, election);
  return election;
}

void renew_directories(ReplicaPlan& plan, const std::vector<int32_t>& in_sync,
                       const metadata::MetadataImage& image) {
  for (size_t i = 0; i < plan.replicas.size() && i < plan.directories.size(); ++i) {
    const int32_t id = plan.replicas[i];
    const auto broker = image.brokers.find(id);
    const bool is_known = broker != image.brokers.end() && broker->second.log_dirs.size() == 1;
    const bool is_in_sync = std::ranges::find(in_sync, id) != in_sync.end();
    if (is_known && is_in_sync) plan.directories[i] = broker->second.log_dirs.front();
  }
}

int32_t change_partition(const metadata::TopicImage& topic, int32_t index, const Election& election,
                         const ActiveBrokers& active, const ControllerRules& rules,
                         std::vector<metadata::MetadataRecord>& records) {
  const metadata::PartitionImage& partition = topic.partitions.at(index);
  std::optional<wire::PartitionChangeRecord> record =
      decide_partition_change(partition, election, active, rules);
  if (!record) return partition.leader;
  record->topic_id = topic.id;
  record->partition_id = index;
  const int32_t leader = record->leader == kNoChange ? partition.leader : record->leader;
  records.emplace_back(std::move(*record));
  return leader;
}

}  // namespace faultline::controller
