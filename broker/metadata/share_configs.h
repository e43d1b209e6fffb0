// SPDX-License-Identifier: Apache-2.0
// Broker configurations of share groups (KIP-932): part of the table in broker_configs.cc.
#pragma once

#include "broker/metadata/broker_config_rows.h"

namespace faultline::metadata {

// A bound for the configurations of single groups. Unlike in Kafka, the broker's own value may be
// outside of it.
constexpr ConfigDef share_bound(std::string_view name, std::string_view standard,
                                std::string_view doc, int64_t min, int64_t max = INT64_MAX) {
  ConfigDef def = fixed_int(name, standard, doc, min,
                            name.ends_with(".ms") ? ConfigUnit::kMilliseconds : ConfigUnit::kNone);
  def.max = max;
  return def;
}

inline constexpr auto kShareConfigs = std::to_array<ConfigDef>({
    {.name = "group.share.assignment.interval.ms",
     .type = ConfigType::kInt,
     .default_value = "1000",
     .doc = "Minimum time between two assignments of a share group's partitions. Has an effect "
            "only in scenarios with the rules of Kafka 4.4.",
     .min = 0,
     .unit = ConfigUnit::kMilliseconds},
    {.name = "group.share.delivery.count.limit",
     .type = ConfigType::kInt,
     .default_value = "5",
     .doc = "How often a share group delivers a record before it gives up.",
     .min = 2,
     .max = 10,
     .scope = ConfigScope::kReadOnly},
    fixed_int("group.share.heartbeat.interval.ms", "5000",
              "Interval at which members of share groups send heartbeats.", 1,
              ConfigUnit::kMilliseconds),
    share_bound("group.share.max.assignment.interval.ms", "15000",
                "Largest share.assignment.interval.ms of a group.", 0),
    share_bound("group.share.max.delivery.count.limit", "10",
                "Largest share.delivery.count.limit of a group.", 5, 25),
    share_bound("group.share.max.heartbeat.interval.ms", "15000",
                "Largest share.heartbeat.interval.ms of a group.", 1),
    share_bound("group.share.max.partition.max.record.locks", "4000",
                "Largest share.partition.max.record.locks of a group.", 2000, 10000),
    share_bound("group.share.max.record.lock.duration.ms", "60000",
                "Largest share.record.lock.duration.ms of a group.", 30000, 3600000),
    share_bound("group.share.max.session.timeout.ms", "60000",
                "Largest share.session.timeout.ms of a group.", 1),
    {.name = "group.share.max.size",
     .type = ConfigType::kInt,
     .default_value = "200",
     .doc = "Maximum number of members of a share group.",
     .min = 1,
     .max = 1000,
     .scope = ConfigScope::kReadOnly},
    share_bound("group.share.min.assignment.interval.ms", "0",
                "Smallest share.assignment.interval.ms of a group.", 0),
    share_bound("group.share.min.delivery.count.limit", "2",
                "Smallest share.delivery.count.limit of a group.", 2, 5),
    share_bound("group.share.min.heartbeat.interval.ms", "5000",
                "Smallest share.heartbeat.interval.ms of a group.", 1),
    share_bound("group.share.min.partition.max.record.locks", "100",
                "Smallest share.partition.max.record.locks of a group.", 100, 2000),
    share_bound("group.share.min.record.lock.duration.ms", "15000",
                "Smallest share.record.lock.duration.ms of a group.", 1000, 30000),
    share_bound("group.share.min.session.timeout.ms", "45000",
                "Smallest share.session.timeout.ms of a group.", 1),
    {.name = "group.share.partition.max.record.locks",
     .type = ConfigType::kInt,
     .default_value = "2000",
     .doc = "How many records of a partition a share group can have in work.",
     .min = 100,
     .max = 10000,
     .scope = ConfigScope::kReadOnly},
    {.name = "group.share.record.lock.duration.ms",
     .type = ConfigType::kInt,
     .default_value = "30000",
     .doc = "How long a member of a share group can work on a record before another one gets it.",
     .min = 1000,
     .max = 3600000,
     .unit = ConfigUnit::kMilliseconds,
     .scope = ConfigScope::kReadOnly},
    fixed_int("group.share.session.timeout.ms", "45000",
              "Time without a heartbeat after which a member of a share group is removed.", 1,
              ConfigUnit::kMilliseconds),
    {.name = "share.coordinator.state.topic.min.isr",
     .type = ConfigType::kShort,
     .default_value = "2",
     .doc = "min.insync.replicas of __share_group_state when the topic is created.",
     .min = 1,
     .scope = ConfigScope::kReadOnly},
    fixed_int("share.coordinator.state.topic.num.partitions", "50",
              "Number of partitions of __share_group_state when the topic is created.", 1,
              ConfigUnit::kNone),
    {.name = "share.coordinator.state.topic.replication.factor",
     .type = ConfigType::kShort,
     .default_value = "3",
     .doc = "Replication factor of __share_group_state when the topic is created. If unset, it is "
            "the number of brokers, but at most three.",
     .min = 1,
     .scope = ConfigScope::kReadOnly},
    fixed_int("share.coordinator.state.topic.segment.bytes", "104857600",
              "Segment size of __share_group_state.", 1, ConfigUnit::kBytes),
});

}  // namespace faultline::metadata
