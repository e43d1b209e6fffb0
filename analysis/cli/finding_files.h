// SPDX-License-Identifier: Apache-2.0
// Writes the findings of a campaign with episodes as short scenarios.
#pragma once

#include <string>

#include "analysis/cli/console.h"
#include "analysis/search/results.h"

namespace faultline::cli {

// Writes a file into the folder for each kind of finding that has none yet, and prints the commands
// that replay them. Returns false if a file cannot be written.
bool write_findings(const scenarios::Scenario& scenario, const search::Results& results,
                    const std::string& folder, bool prints, const Console& console);

}  // namespace faultline::cli
