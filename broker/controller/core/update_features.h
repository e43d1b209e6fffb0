// SPDX-License-Identifier: Apache-2.0
// Updates of the feature levels that the cluster shares (KIP-584). Levels can be raised, or lowered
// if the request allows a downgrade.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "broker/metadata/image.h"
#include "broker/metadata/records.h"
#include "broker/wire/messages/update_features.h"

namespace faultline::controller {

// Whether the metadata log lists the voters (KIP-853). The quorum manages this level itself; the
// records of these decisions do not change it.
inline constexpr std::string_view kRaftVersion = "kraft.version";

struct SupportedFeature {
  std::string_view name;
  int16_t min = 0;
  int16_t max = 0;
  bool is_fixed = false;  // always at the highest level, without a record of it
};
// Returns the features that this program supports.
std::span<const SupportedFeature> supported_features();

inline constexpr std::string_view kMetadataVersionName = "metadata.version";
// The highest metadata.version that each controller supports, by id. None: it did not answer.
using ControllerLevels = std::map<int32_t, std::optional<int16_t>>;

struct UpdateFeaturesDecision {
  std::vector<metadata::MetadataRecord> records;
  wire::UpdateFeaturesResponse response;
};

// Applies all updates of a request, or none. `raft_version`: the present level of kRaftVersion.
// `min_isr`: the controller's own min.insync.replicas. A level must be supported by `controllers`
// and by all registered brokers.
UpdateFeaturesDecision decide_update_features(const wire::UpdateFeaturesRequest& request,
                                              const metadata::MetadataImage& image,
                                              int16_t raft_version, int32_t min_isr,
                                              const ControllerLevels& controllers = {});

}  // namespace faultline::controller
