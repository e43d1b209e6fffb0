// SPDX-License-Identifier: Apache-2.0
// Profile: the result of a calibration, and its file. The file has the keys cpu, network and disk
// of a scenario's cluster (scenarios/profiles/README.md).
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "broker/base/result.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::calibrate {

struct Profile {
  std::vector<std::pair<std::string, std::string>> notes;  // free text, in this order
  scenarios::CpuCosts costs;
  scenarios::CpuCosts client_costs;
  scenarios::Latency network;
  scenarios::Latency write;
  scenarios::Latency fsync;
};

// Returns a scenario with one broker and one client under the profile; their names are below.
scenarios::Scenario scenario_under(const Profile& profile);
inline constexpr std::string_view kBroker = "b1";
inline constexpr std::string_view kClient = "load";

std::string to_json(const Profile& profile);

}  // namespace faultline::calibrate
