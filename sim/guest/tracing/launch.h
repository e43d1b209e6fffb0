// SPDX-License-Identifier: Apache-2.0
// Starts a program of this machine as a traced child that is stopped at its first instruction.
#pragma once

#include <span>
#include <string>
#include <vector>

#include <sys/types.h>

#include "broker/base/result.h"
#include "sim/guest/tracing/held_filter.h"

namespace faultline::guest {

struct Command {
  std::vector<std::string> words;
  std::vector<std::string> environment;  // "NAME=value"
  std::string folder;                    // working directory; empty: the current one
  bool lays_out_memory = false;          // as if can_fix_addresses() returned false
  int files_end = kGuestFilesEnd;        // limit of descriptors, if this machine permits so many
  int computing_seconds_max = 30;        // CPU time of a thread without progress
};

// Returns whether address randomization can be turned off. The default rules of containers forbid
// that; then the simulator chooses the addresses of mappings.
bool can_fix_addresses();

// `shared_pages` is a file of kSharedBytes that the child inherits as kSharedPagesFile. Fails with
// kNotFound, or with kDenied if this machine does not permit tracing.
Result<pid_t> launch(const Command& command, std::span<const HeldCall> held, bool lays_out_memory,
                     int shared_pages);

}  // namespace faultline::guest
