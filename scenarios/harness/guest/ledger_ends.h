// SPDX-License-Identifier: Apache-2.0
// The two ends of the ledger that are commands: one offers inputs, and one lists results. Each
// turns the standard output of its process into events.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "broker/history/results.h"
#include "scenarios/harness/programs/client_programs.h"

namespace faultline::scenarios {

// Returns a script for /bin/sh that runs the command of a client with `inputs` for each of them.
std::string offering_script(const Client& client, int64_t first_id);
// Handles one line that this script has written.
void note_offer(Probe& probe, std::string_view line, RunSignals& signals);

// The successive lists of a client with `results_of`. A sink may buffer its results, so the command
// is repeated until two lists are equal.
class ResultList {
 public:
  void add_output(std::string_view text) { output_ += text; }
  void note_printed(std::string_view text) { printed_ += text.size(); }  // on any stream
  // Call when the command has ended. Emits the list and returns true if it is the last.
  bool end(Env& env, int exit_code, const RunSignals& signals);
  Instant next() const { return next_; }  // the command must not start earlier

 private:
  std::string output_;
  size_t printed_ = 0;
  std::optional<uint64_t> digest_;  // of the last list
  Instant next_;
};

}  // namespace faultline::scenarios
