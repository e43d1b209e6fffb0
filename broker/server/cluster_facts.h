// SPDX-License-Identifier: Apache-2.0
// ClusterFacts: answers the group coordinator's questions about the cluster from the metadata.
#pragma once

#include "broker/groups/group_facts.h"
#include "broker/metadata/metadata_writer.h"
#include "broker/server/settings.h"

namespace faultline::server {

class ClusterFacts final : public groups::GroupFacts {
 public:
  ClusterFacts(const metadata::MetadataWriter& metadata, const BrokerSettings& settings)
      : metadata_(metadata), settings_(settings) {}

  std::optional<groups::consumer::KnownTopic> find(const std::string& name) const override;
  std::optional<std::string> name_of(const Uuid& id) const override;
  std::vector<std::string> names() const override;
  int64_t version() const override;
  groups::consumer::ConsumerConfig consumer_config(const std::string& group) const override;
  groups::share::ShareConfig share_config(const std::string& group) const override;

 private:
  const metadata::MetadataWriter& metadata_;
  const BrokerSettings& settings_;
  // The result of the last version(). Most metadata records are about leaders and replicas, which
  // do not matter to groups, so the version changes only when the topics do.
  struct Look {
    Offset at = -1;
    uint64_t digest = 0;  // of all topics
    Offset changed_at = 0;
  };
  mutable Look last_look_;
};

}  // namespace faultline::server
