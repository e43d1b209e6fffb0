// SPDX-License-Identifier: Apache-2.0
// `faultline events --requests`: prints the requests and responses of a run.
#pragma once

#include "analysis/cli/console.h"
#include "sim/trace/run_file.h"
#include "sim/trace/select.h"

namespace faultline::cli {

// Prints each message at the time at which it is written. `selection.kind` is the name of an API,
// in any letter case; `selection.node` is the sender or the receiver.
Exit print_requests(const sim::RunFile& run, const sim::Selection& selection, bool json,
                    const Console& console);

}  // namespace faultline::cli
