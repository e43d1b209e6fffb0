// SPDX-License-Identifier: Apache-2.0
// What members of share groups (KIP-932) say of their records. ShareAcknowledge (79) contains only
// that; ShareFetch (78) also requests new records.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "broker/server/broker_context.h"
#include "broker/server/handlers/common.h"
#include "broker/server/share_host.h"
#include "broker/wire/share_batches.h"

namespace faultline::server {

// One member, as its request names it.
struct ShareReader {
  std::string group;
  std::string member;
};

// By partition: the verdicts on its records.
using ShareVerdicts = std::map<ShareHost::PartitionId, std::vector<wire::AcknowledgementBatch>>;
using ShareErrors = std::map<ShareHost::PartitionId, wire::KafkaError>;

// Moves the verdicts out of the topics of a request.
template <class Topics>
ShareVerdicts take_verdicts(Topics& topics) {
  ShareVerdicts verdicts;
  for (auto& topic : topics)
    for (auto& partition : topic.partitions)
      if (!partition.acknowledgement_batches.empty())
        verdicts[{topic.topic_id, partition.partition_index}] =
            std::move(partition.acknowledgement_batches);
  return verdicts;
}

// Applies the verdicts and stores the result, all partitions at the same time.
Task<ShareErrors> judge_records(BrokerContext* broker, ShareReader reader, ShareVerdicts verdicts);

PartitionLookup find_shared(BrokerContext& broker, const ShareHost::PartitionId& id);
// Returns the leader for a client that has asked the wrong broker.
wire::CurrentLeader leader_to_tell(BrokerContext& broker, const ShareHost::PartitionId& id);

}  // namespace faultline::server
