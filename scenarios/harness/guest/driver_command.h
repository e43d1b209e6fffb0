// SPDX-License-Identifier: Apache-2.0
// The arguments with which a shipped driver (analysis/real/drivers) plays a client of a scenario.
#pragma once

#include <string>
#include <vector>

#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// Returns KEY=VALUE for library, id, type, topics, partitions, gap_ns, arrivals, keys, key_count,
// value_size, fields, transaction_size, abort_every, record_ns, to, commit and, if its group
// assigns the partitions, subscribe. Then follow "--" and the settings under the library's names.
std::vector<std::string> driver_arguments(const Scenario& scenario, const Client& client);

}  // namespace faultline::scenarios
