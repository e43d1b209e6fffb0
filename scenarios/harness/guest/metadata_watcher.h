// SPDX-License-Identifier: Apache-2.0
// MetadataWatcher: reports what a real node knows about its cluster: the controllers' decisions,
// read from its copy of the metadata log, and the leader of the controllers, read from
// quorum-state.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "broker/env/probe.h"
#include "broker/metadata/image.h"
#include "broker/quorum/quorum_state_file.h"
#include "scenarios/harness/guest/cluster_decisions.h"
#include "scenarios/harness/guest/log_watcher.h"
#include "scenarios/harness/guest/segment_reader.h"
#include "scenarios/harness/programs/broker_program.h"

namespace faultline::scenarios {

class MetadataWatcher {
 public:
  // `data` is the node's real log directory. `decisions` is shared by all nodes of the run. Both
  // references must outlive this object.
  MetadataWatcher(Probe& probe, int32_t node_id, const std::string& data,
                  ClusterDecisions& decisions, LogWatcher& logs);

  // Makes look() assert that the cluster has begun with the features of this bootstrap.checkpoint.
  // Kafka starts without a complaint if it does not find them, and the run would be misleading.
  void expect_features(const std::string& bootstrap);
  // Reports what has changed since the last call.
  void look();
  // The node has created, renamed or deleted this path.
  void name_changed(const std::string& path);
  int32_t node_id() const { return node_id_; }

  const metadata::MetadataImage& image() const { return image_; }
  // Returns the name of a topic that a message identifies by name or by id.
  std::string topic(const std::string& name, const Uuid& id) const;
  // The roles of this node, as it knows them itself.
  std::vector<ReplicaView> replicas() const;
  std::optional<LeaderEpoch> controller_epoch() const;

 private:
  using Changed = std::vector<std::pair<Uuid, int32_t>>;  // topic and partition

  void look_at_log();
  void end_roles();
  void look_at_quorum();
  void verify_features();
  void load_snapshot(Changed& changed);
  void look_at_voters(const SegmentBatch& batch);
  void apply(const SegmentBatch& batch, Changed& changed);
  void take_role(const TopicPartition& partition, const metadata::PartitionImage& decided);

  Probe& probe_;
  const int32_t node_id_;
  const std::string quorum_file_;
  ClusterDecisions& decisions_;
  const Offset started_at_;  // earlier registrations are those of other processes
  LogWatcher& logs_;
  SegmentReader log_;
  metadata::MetadataImage image_;
  Offset applied_end_ = 0;
  ClusterDecisions::Epochs epochs_;
  // Other leaders, with their epochs. This node leads on until they are committed.
  std::map<TopicPartition, std::pair<LeaderEpoch, int32_t>> successors_;
  std::vector<std::pair<std::string, int16_t>> unverified_features_;
  std::string quorum_text_;
  quorum::Persist quorum_;
};

}  // namespace faultline::scenarios
