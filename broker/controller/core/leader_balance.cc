// SPDX-License-Identifier: Apache-2.0
// Preferred leader elections, and unclean ones.
#include "broker/controller/core/leader_balance.h"

#include <algorithm>

namespace faultline::controller {

std::vector<metadata::MetadataRecord> decide_leader_balance(const metadata::MetadataImage& image,
                                                            const ClusterSettings& settings,
                                                            const ControllerRules& rules) {
  std::vector<metadata::MetadataRecord> records;
  const ActiveBrokers active = active_brokers(image);
  for (const auto& [name, topic] : image.topics) {
    for (const auto& [index, partition] : topic.partitions) {
      const int32_t wanted = partition.replicas.front();
      const bool can_lead = std::ranges::find(partition.isr, wanted) != partition.isr.end() &&
                            std::ranges::binary_search(active, wanted);
      if (partition.leader == wanted || (!can_lead && partition.leader != kNoLeader)) continue;
      Election election = election_of(image, topic, partition, settings);
      election.kind = ElectionKind::kPreferred;
      change_partition(topic, index, election, active, rules, records);
    }
  }
  return records;
}

std::vector<metadata::MetadataRecord> decide_unclean_elections(const metadata::MetadataImage& image,
                                                               const ClusterSettings& settings,
                                                               const ControllerRules& rules) {
  std::vector<metadata::MetadataRecord> records;
  const ActiveBrokers active = active_brokers(image);
  for (const auto& [name, topic] : image.topics) {
    for (const auto& [index, partition] : topic.partitions) {
      if (partition.leader >= 0) continue;
      const Election election = election_of(image, topic, partition, settings);
      if (election.kind != ElectionKind::kUnclean) continue;
      change_partition(topic, index, election, active, rules, records);
    }
  }
  return records;
}

}  // namespace faultline::controller
