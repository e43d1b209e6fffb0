// SPDX-License-Identifier: Apache-2.0
// The settings that a swarm with `extremes` varies, besides the knobs: timers of hours and days
// become seconds, and limits come within reach. A value that the scenario sets is never changed.
#pragma once

#include "broker/base/prng.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// These vary each setting with the given chance.
void vary_broker_settings(Scenario& scenario, Draws& draws, Ratio chance);
void vary_topic_settings(Scenario& scenario, Draws& draws, Ratio chance);
void vary_client_settings(Scenario& scenario, Draws& draws, Ratio chance);

// Makes every timeout that the scenario leaves open shorter than `kLongestTimeout`, or equal to it.
inline constexpr Duration kLongestTimeout = seconds(60);
void shorten_timeouts(Scenario& scenario);

}  // namespace faultline::scenarios
