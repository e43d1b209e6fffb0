// SPDX-License-Identifier: Apache-2.0
// Topics and configurations of groups.
#include "broker/server/cluster_facts.h"

#include "broker/base/hash.h"
#include "broker/metadata/group_configs.h"
#include "broker/metadata/refused_configs.h"

namespace faultline::server {
namespace {

// Returns `config` with the times that the group has set for itself. `kind`: the prefix of their
// names.
template <class Config>
Config with_own_times(Config config, const std::string& kind, const metadata::MetadataImage& image,
                      const std::string& group) {
  const metadata::ConfigMap& own = image.configs_of({metadata::ConfigResourceType::kGroup, group});
  if (own.empty()) return config;
  const auto read = [&](const char* name, Duration& value) {
    if (const auto ms = metadata::own_group_integer(metadata::lookup_in(own), kind + name))
      value = milliseconds(*ms);
  };
  read(".session.timeout.ms", config.session_timeout);
  read(".heartbeat.interval.ms", config.heartbeat_interval);
  read(".assignment.interval.ms", config.assignment_interval);
  return config;
}

}  // namespace

using groups::consumer::KnownTopic;

std::optional<KnownTopic> ClusterFacts::find(const std::string& name) const {
  const metadata::TopicImage* topic = metadata_.image().find_topic(name);
  if (topic == nullptr) return std::nullopt;
  return KnownTopic{topic->id, static_cast<int32_t>(topic->partitions.size())};
}

std::optional<std::string> ClusterFacts::name_of(const Uuid& id) const {
  const metadata::TopicImage* topic = metadata_.image().find_topic(id);
  if (topic == nullptr) return std::nullopt;
  return topic->name;
}

std::vector<std::string> ClusterFacts::names() const {
  std::vector<std::string> names;
  for (const auto& [name, topic] : metadata_.image().topics) names.push_back(name);
  return names;
}

int64_t ClusterFacts::version() const {
  const Offset now = metadata_.applied_offset();
  if (last_look_.at == now) return last_look_.changed_at;
  uint64_t digest = 0;
  for (const auto& [name, topic] : metadata_.image().topics)
    digest = hash64(topic.id.bytes, digest + topic.partitions.size());
  const bool has_changed = last_look_.at < 0 || digest != last_look_.digest;
  last_look_ = {now, digest, has_changed ? now : last_look_.changed_at};
  return last_look_.changed_at;
}

groups::consumer::ConsumerConfig ClusterFacts::consumer_config(const std::string& group) const {
  return with_own_times(settings_.consumer_groups, "consumer", metadata_.image(), group);
}

groups::share::ShareConfig ClusterFacts::share_config(const std::string& group) const {
  return with_own_times(settings_.share.groups, "share", metadata_.image(), group);
}

}  // namespace faultline::server
