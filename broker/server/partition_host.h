// SPDX-License-Identifier: Apache-2.0
// PartitionHost: keeps the logs, the replicas and the groups of this broker in
// line with the metadata, whichever node has written it. It applies one image at a time and skips
// those that are already superseded.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "broker/env/env.h"
#include "broker/env/scope.h"
#include "broker/env/shared_alarm.h"
#include "broker/log/log_directories.h"
#include "broker/quorum/metadata_quorum.h"
#include "broker/replication/replica_set.h"
#include "broker/server/broker_config.h"
#include "broker/server/controller.h"
#include "broker/server/coordinators.h"
#include "broker/server/directory_reports.h"
#include "broker/server/log_dir_health.h"
#include "broker/server/replica_moves.h"
#include "broker/server/settings.h"

namespace faultline::server {

// The differences between two images.
struct ImageChanges {
  bool is_any = false;
  bool has_brokers = false;
  std::vector<metadata::ConfigResource> configs;
  // Partitions that were added, removed or changed, by topic, so that the work depends on the
  // number of changes.
  std::map<std::string, std::set<int32_t>> partitions;

  // Returns whether the settings of a topic may have changed.
  bool concerns_settings_of(const std::string& topic) const;
};

struct HostedTopic {
  Uuid id;
  TopicSettings settings;
};

class PartitionHost {
 public:
  struct Parts {
    Env& env;
    const BrokerConfig& config;
    BrokerSettings& settings;  // updated when configurations change at runtime
    quorum::MetadataQuorum& metadata;
    log::LogDirectories& logs;
    DirectoryReports& directories;
    ReplicaMoves& moves;
    replication::ReplicaSet& replicas;
    Controller& controller;
    Coordinators coordinators;
    LogDirHealth& health;
  };
  explicit PartitionHost(const Parts& parts)
      : parts_(parts), followed_(parts.env.timers), scope_(parts.env.executor) {}

  // Call it once, when the image is up to date. Loads the logs and
  // sets aside those that belong to no topic.
  Task<Result<void>> load();
  void start();
  // Waits until the logs match the metadata that has been applied so far, but not beyond
  // `deadline`.
  Task<Result<void>> settled(Instant deadline);
  // Takes the leadership away from partitions whose logs cannot be read, so that clients get an
  // error. Does nothing if there are other nodes, because then the controller decides.
  Task<Result<void>> give_up_unreadable();
  Task<Result<void>> abort();

  // Returns null if the topic does not exist, or if this broker does not know it yet. Valid while a
  // partition of the topic is pinned.
  const HostedTopic* find_topic(std::string_view name) const;
  // Returns whether the partition is in a log directory that is offline.
  bool is_offline(const TopicPartition& partition) const { return offline_.contains(partition); }

 private:
  Task<void> run();
  // Updates `image_` to the latest metadata and returns the differences.
  ImageChanges take_image();
  std::set<int32_t> take_topic(const metadata::TopicImage& now, metadata::TopicImage& mine) const;
  void follow_settings(const StaticConfigs& in_force);
  void look_again_soon();
  bool is_replica(const metadata::TopicImage& topic, int32_t index) const;
  Task<Result<void>> align(ImageChanges changes);
  Task<Result<void>> set_strays_aside();
  Task<Result<void>> pass_log_epochs();
  // Applies the changed partitions of a topic, or all of them if there are new settings.
  Task<Result<void>> host(const metadata::TopicImage* topic, std::set<int32_t> changed,
                          std::optional<TopicSettings> settings);
  // Hosts the next partitions of `new_`.
  Task<Result<void>> host_new(size_t count_max);
  Task<Result<void>> try_host(const metadata::TopicImage* topic, int32_t index);
  Task<Result<void>> host_partition(const metadata::TopicImage* topic, int32_t index);
  // Returns the log of the partition, which may be a new one, or null if its directory is offline.
  Task<Result<log::Log*>> find_log(const metadata::TopicImage* topic, int32_t index);
  // Stops serving the partitions of directories that were taken offline.
  Task<Result<void>> drop_offline();
  // Replaces the logs of partitions that have been copied to another directory.
  Task<Result<void>> finish_moves();
  // Continues the moves between directories that the last process has begun.
  Task<Result<void>> resume_moves();
  Task<Result<void>> unhost(std::string name);

  const Parts parts_;
  metadata::MetadataImage image_;  // as last applied, without the partitions of other brokers
  std::map<std::string, HostedTopic, std::less<>> topics_;
  // Partitions that are not hosted yet. Creating a log is slow, and the other partitions that this
  // broker leads must not wait for it.
  std::set<TopicPartition> new_;
  bool has_left_out_ = false;          // a partition could not be hosted yet
  std::set<TopicPartition> left_out_;  // partitions whose failure has been logged
  std::set<TopicPartition> offline_;   // in log directories that are offline
  bool has_loaded_ = false;            // from then on, a partition without a log is new
  Instant look_again_at_ = Instant::far_future();
  bool is_registered_ = false;  // `image_` has reached the registration of this process
  bool is_running_ = false;
  Offset followed_to_ = -1;  // offset of the metadata that the logs match
  SharedAlarm followed_;
  Scope scope_;  // last: its frames use the rest
};

}  // namespace faultline::server
