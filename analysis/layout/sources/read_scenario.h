// SPDX-License-Identifier: Apache-2.0
// Reads a scenario as a layout: its brokers, its topics where the simulated controller places them,
// and the traffic of its clients.
#pragma once

#include <string>
#include <string_view>

#include "analysis/layout/read/draft.h"
#include "scenarios/harness/schema/parse.h"

namespace faultline::layout {

// Returns whether the text describes a cluster to simulate, even if it has mistakes.
bool is_scenario(std::string_view text);

// Parses a scenario of which only the layout and the settings matter, so its profile is not read.
scenarios::ParseOutcome parse_without_costs(std::string_view text, const std::string& name);

// Reads a scenario or anything that read_layout() accepts.
Result<> read_any(std::string_view bytes, const std::string& name, Draft& draft);

// Fails with kInvalidArgument and the mistakes in the scenario with their places.
Result<> read_scenario(std::string_view text, const std::string& name, Place place, Draft& draft);

}  // namespace faultline::layout
