// SPDX-License-Identifier: Apache-2.0
// The configurations of groups: those of Kafka 4.4's GroupConfig that belong to the consumer
// protocol and to share groups.
#include "broker/metadata/group_configs.h"

#include <charconv>

#include "broker/base/assert.h"

namespace faultline::metadata {
namespace {

constexpr auto kGroupConfigs = std::to_array<ConfigDef>({
    {.name = "consumer.assignment.interval.ms",
     .type = ConfigType::kInt,
     .default_value = "1000",
     .doc = "Minimum time between two assignments of the group's partitions.",
     .min = 0,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.consumer.assignment.interval.ms"}}},
    {.name = "consumer.heartbeat.interval.ms",
     .type = ConfigType::kInt,
     .default_value = "5000",
     .doc = "Interval at which members of the group send heartbeats.",
     .min = 1,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.consumer.heartbeat.interval.ms"}}},
    {.name = "consumer.session.timeout.ms",
     .type = ConfigType::kInt,
     .default_value = "45000",
     .doc = "Time without a heartbeat after which a member of the group is removed.",
     .min = 1,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.consumer.session.timeout.ms"}}},
    {.name = "share.assignment.interval.ms",
     .type = ConfigType::kInt,
     .default_value = "1000",
     .doc = "Minimum time between two assignments of the group's partitions.",
     .min = 0,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.share.assignment.interval.ms"}}},
    {.name = "share.auto.offset.reset",
     .type = ConfigType::kString,
     .default_value = "latest",
     .doc = "Where a share group begins to read: earliest, latest or by_duration:PnDTnHnMn.nS."},
    {.name = "share.delivery.count.limit",
     .type = ConfigType::kInt,
     .default_value = "5",
     .doc = "How often the group delivers a record before it gives up.",
     .min = 2,
     .synonyms = {ConfigSynonym{"group.share.delivery.count.limit"}}},
    {.name = "share.heartbeat.interval.ms",
     .type = ConfigType::kInt,
     .default_value = "5000",
     .doc = "Interval at which members of the group send heartbeats.",
     .min = 1,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.share.heartbeat.interval.ms"}}},
    {.name = "share.isolation.level",
     .type = ConfigType::kString,
     .default_value = "read_uncommitted",
     .doc = "Whether the group gets records of open and aborted transactions.",
     .values = "read_committed|read_uncommitted"},
    {.name = "share.partition.max.record.locks",
     .type = ConfigType::kInt,
     .default_value = "2000",
     .doc = "How many records of a partition the group can have in work.",
     .min = 100,
     .synonyms = {ConfigSynonym{"group.share.partition.max.record.locks"}}},
    {.name = "share.record.lock.duration.ms",
     .type = ConfigType::kInt,
     .default_value = "30000",
     .doc = "How long a member of the group can work on a record before another one gets it.",
     .min = 1000,
     .max = 3600000,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.share.record.lock.duration.ms"}}},
    {.name = "share.renew.acknowledge.enable",
     .type = ConfigType::kBoolean,
     .default_value = "true",
     .doc = "Whether a member of the group can ask for more time for a record."},
    {.name = "share.session.timeout.ms",
     .type = ConfigType::kInt,
     .default_value = "45000",
     .doc = "Time without a heartbeat after which a member of the group is removed.",
     .min = 1,
     .unit = ConfigUnit::kMilliseconds,
     .synonyms = {ConfigSynonym{"group.share.session.timeout.ms"}}},
});

// If the text begins with a number of this unit, removes both and returns the milliseconds.
// Otherwise returns 0. Only seconds can have a fraction.
int64_t take_duration_part(std::string_view& text, char unit, int64_t unit_ms) {
  uint32_t number = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc()) return 0;
  std::string_view rest = text.substr(static_cast<size_t>(stop - text.data()));
  int64_t ms = number * unit_ms;
  if (unit == 'S' && (rest.starts_with('.') || rest.starts_with(','))) {
    for (rest.remove_prefix(1); !rest.empty() && rest[0] >= '0' && rest[0] <= '9';
         rest.remove_prefix(1)) {
      unit_ms /= 10;
      ms += (rest[0] - '0') * unit_ms;
    }
  }
  if (!rest.starts_with(unit)) return 0;
  text = rest.substr(1);
  return ms;
}

}  // namespace

std::span<const ConfigDef> group_config_defs() { return kGroupConfigs; }

std::optional<std::string> own_group_config(const ConfigLookup& group, std::string_view name) {
  if (!group(name)) return std::nullopt;
  const ConfigDef* known = find_config(kGroupConfigs, name);
  ASSERT(known != nullptr);
  ConfigDef def = *known;
  def.default_value.reset();
  return broker_config(def, group);
}

std::optional<int64_t> own_group_integer(const ConfigLookup& group, std::string_view name) {
  const std::optional<std::string> value = own_group_config(group, name);
  if (!value) return std::nullopt;
  return config_integer(*find_config(kGroupConfigs, name), *value);
}

std::optional<int64_t> reset_duration_ms(std::string_view text) {
  constexpr std::string_view kPrefix = "by_duration:";
  if (!text.starts_with(kPrefix)) return std::nullopt;
  std::string upper(text.substr(kPrefix.size()));
  for (char& c : upper)
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  if (!upper.starts_with('P') || upper == "P" || upper.ends_with('T')) return std::nullopt;
  text = std::string_view(upper).substr(1);
  int64_t ms = take_duration_part(text, 'D', 86'400'000);
  if (text.starts_with('T')) {
    text.remove_prefix(1);
    ms += take_duration_part(text, 'H', 3'600'000);
    ms += take_duration_part(text, 'M', 60'000);
    ms += take_duration_part(text, 'S', 1'000);
  }
  if (!text.empty()) return std::nullopt;
  return ms;
}

}  // namespace faultline::metadata
