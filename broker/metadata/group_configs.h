// SPDX-License-Identifier: Apache-2.0
// Reads the configurations of one group. Their table is group_config_defs().
#pragma once

#include "broker/metadata/config_defs.h"

namespace faultline::metadata {

// Return the group's own value in canonical form, or none if it has no valid one.
std::optional<std::string> own_group_config(const ConfigLookup& group, std::string_view name);
std::optional<int64_t> own_group_integer(const ConfigLookup& group, std::string_view name);

// Returns the milliseconds of "by_duration:PnDTnHnMn.nS" (ISO 8601), or none for any other text.
std::optional<int64_t> reset_duration_ms(std::string_view text);

}  // namespace faultline::metadata
