// SPDX-License-Identifier: Apache-2.0
// Validation of updates of features. Error messages are Kafka's.
#include "broker/controller/core/update_features.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string>

#include <fmt/format.h>

#include "broker/metadata/min_isr.h"
#include "broker/metadata/refusal.h"
#include "broker/metadata/releases.h"

namespace faultline::controller {
namespace {

using metadata::refuse;
using metadata::Verdict;
using wire::KafkaError;

constexpr auto kSupported = std::to_array<SupportedFeature>({
    {kMetadataVersionName, metadata::kMetadataVersionMin, metadata::kMetadataVersion},
    {metadata::kEligibleLeadersName, 0, 1},
    {kRaftVersion, 0, 1},
    {metadata::kTransactionVersionName, 0, metadata::kTransactionVersion, true},
    {"group.version", 0, 1, true},  // the consumer protocol (KIP-848)
});

// Returns the level of a feature that is not in the image.
int16_t level_unsaid(std::string_view feature, int16_t raft_version) {
  if (feature == kRaftVersion) return raft_version;
  const auto known = std::ranges::find(kSupported, feature, &SupportedFeature::name);
  return known != kSupported.end() && known->is_fixed ? known->max : int16_t{0};
}

constexpr int8_t kUpgrade = 1;
constexpr int8_t kUnsafeDowngrade = 3;

// Returns Kafka's message if the node does not support the level, otherwise an empty string.
std::string reason_against(int16_t level, const std::string& node, int16_t min, int16_t max) {
  if (level >= min && level <= max) return "";
  return min == max ? fmt::format("{} only supports versions {}", node, min)
                    : fmt::format("{} only supports versions {}-{}", node, min, max);
}

Verdict check(const wire::UpdateFeaturesRequest::FeatureUpdate& update, int16_t present) {
  const auto invalid = [&update](const std::string& reason) {
    return refuse(KafkaError::kInvalidUpdateVersion,
                  fmt::format("Invalid update version {} for feature {}. {}",
                              update.max_version_level, update.feature, reason));
  };
  const auto known = std::ranges::find(kSupported, update.feature, &SupportedFeature::name);
  if (known == kSupported.end()) return invalid("The controller does not know this feature.");
  if (update.upgrade_type < kUpgrade || update.upgrade_type > kUnsafeDowngrade)
    return invalid("The controller does not support the given upgrade type.");
  const int16_t wanted = update.max_version_level;
  if (wanted < 0) return invalid("A feature version cannot be less than 0.");
  const int16_t lowest = known->is_fixed ? known->max : known->min;
  if (wanted < lowest || wanted > known->max)
    return invalid(fmt::format("The controllers support versions {}-{}.", lowest, known->max));
  const bool may_fall = update.upgrade_type > kUpgrade || update.allow_downgrade;
  if (wanted < present && !may_fall)
    return invalid(
        "Can't downgrade the version of this feature without setting the upgrade type to either "
        "safe or unsafe downgrade.");
  if (wanted > present && may_fall) return invalid("Can't downgrade to a newer version.");
  return std::nullopt;
}

// Brokers register only the features whose levels they depend on.
Verdict check_nodes(const wire::UpdateFeaturesRequest::FeatureUpdate& update,
                    const metadata::MetadataImage& image, const ControllerLevels& controllers) {
  const int16_t wanted = update.max_version_level;
  std::string reason;
  for (const auto& [id, broker] : image.brokers)
    for (const auto& supported : broker.features)
      if (reason.empty() && supported.name == update.feature)
        reason = reason_against(wanted, "Broker " + std::to_string(id),
                                supported.min_supported_version, supported.max_supported_version);
  for (const auto& [id, level] : controllers) {
    if (!reason.empty() || update.feature != kMetadataVersionName) break;
    const std::string node = "Controller " + std::to_string(id);
    reason = level ? reason_against(wanted, node, metadata::kMetadataVersionMin, *level)
                   : node + " does not answer, and may not support this version";
  }
  if (reason.empty()) return std::nullopt;
  return refuse(
      KafkaError::kInvalidUpdateVersion,
      fmt::format("Invalid update version {} for feature {}. {}", wanted, update.feature, reason));
}

// Clears the eligible leaders, because they are not maintained any more. In partitions without an
// ISR, the replicas in these sets become the ISR, because only they can lead.
void end_eligible_leaders(const metadata::MetadataImage& image,
                          std::vector<metadata::MetadataRecord>& records) {
  records.emplace_back(wire::ClearElrRecord{});
  for (const auto& [name, topic] : image.topics) {
    for (const auto& [index, partition] : topic.partitions) {
      if (!partition.isr.empty()) continue;
      wire::PartitionChangeRecord record;
      record.partition_id = index;
      record.topic_id = topic.id;
      record.isr = partition.eligible_leader_replicas;
      if (record.isr->empty()) record.isr = partition.last_known_eligible;
      records.emplace_back(std::move(record));
    }
  }
}

}  // namespace

std::span<const SupportedFeature> supported_features() { return kSupported; }

UpdateFeaturesDecision decide_update_features(const wire::UpdateFeaturesRequest& request,
                                              const metadata::MetadataImage& image,
                                              int16_t raft_version, int32_t min_isr,
                                              const ControllerLevels& controllers) {
  UpdateFeaturesDecision decision;
  for (const auto& update : request.feature_updates) {
    const auto found = image.features.find(update.feature);
    const int16_t present =
        found == image.features.end() ? level_unsaid(update.feature, raft_version) : found->second;
    Verdict verdict = check(update, present);
    if (!verdict) verdict = check_nodes(update, image, controllers);
    if (verdict) {
      decision.records.clear();
      decision.response.results.clear();
      decision.response.error_code = verdict->error;
      decision.response.error_message =
          "The update failed for all features since the following feature had an error: " +
          verdict->message;
      return decision;
    }
    decision.response.results.push_back({update.feature, KafkaError::kNone, std::nullopt});
    if (update.max_version_level == present || update.feature == kRaftVersion) continue;
    const bool is_of_leaders = update.feature == metadata::kEligibleLeadersName;
    if (is_of_leaders && update.max_version_level == 0)
      end_eligible_leaders(image, decision.records);
    if (is_of_leaders && update.max_version_level > 0)
      std::ranges::move(metadata::decide_one_min_isr(image, min_isr),
                        std::back_inserter(decision.records));
    decision.records.emplace_back(
        wire::FeatureLevelRecord{update.feature, update.max_version_level});
  }
  if (request.validate_only) decision.records.clear();
  return decision;
}

}  // namespace faultline::controller
