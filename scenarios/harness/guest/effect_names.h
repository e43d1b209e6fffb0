// SPDX-License-Identifier: Apache-2.0
// Names the effects of a program in its author's terms. Effects of one kind get the same name, and
// each name reads well behind "before" and "after".
#pragma once

#include <string>
#include <string_view>

#include "scenarios/harness/guest/wire_names.h"
#include "sim/guest/calls/options.h"

namespace faultline::scenarios {

// Returns "state.json was synced", or "orders.db was committed" for the journals of SQLite.
std::string effect_name(const guest::FileEffect& effect);
// Returns "the Produce to orders", or an empty string for a request that changes nothing.
std::string effect_name(const Exchange& exchange, const Slice& body, const WireNames& names);
// For other protocols: returns "the COMMIT to db", "the POST to shop" or "the request to cache".
std::string effect_name(std::string_view bytes, const std::string& host);

}  // namespace faultline::scenarios
