// SPDX-License-Identifier: Apache-2.0
// Text about many runs: their outcome, failures by signature, coverage, and a progress line.
#pragma once

#include <string>

#include "analysis/cli/console.h"
#include "analysis/cli/verbs.h"
#include "analysis/search/campaign.h"
#include "analysis/search/summary.h"
#include "analysis/support/output/outcome_text.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::cli {

// Returns what is wrong with the campaign as a whole although each run is as expected, e.g. too
// many unknown runs. Empty if nothing is.
std::string campaign_fault(const scenarios::Scenario& scenario, const search::Summary& summary);

Exit campaign_exit(const scenarios::Scenario& scenario, const search::Summary& summary);

// Counts what was lost and which promises were broken. `lines` come from lines_of().
report::RunCounts counts_of(const std::vector<search::Line>& lines, const search::Results& results,
                            const search::Summary& summary);

// Returns the harms with their causes, the result, and the command that simulates the repairs.
report::OutcomeLines campaign_outcome(const scenarios::Scenario& scenario, report::RunCounts counts,
                                      const search::Results& results);

// Formats what was lost, whether promises were broken, the failures, what the clients experienced,
// and the faults. With `is_verbose`, also what was reached inside the broker.
std::string campaign_text(const scenarios::Scenario& scenario, const search::Results& results,
                          const search::Summary& summary, const Console& console,
                          bool is_verbose = false);

// Lists the seeds that run differently than under another build, whose results are `then`. Only
// these seeds reach what was changed in between.
std::string reached_text(const search::Results& then, const search::Results& now);

// "12,480/50,000 seeds [####....] 25%  231/s  1 failure (1 signature)  2 unknown  16s left".
struct Progress {
  uint64_t done = 0;
  uint64_t total = 0;  // 0: no end
  uint64_t played = 0;
  int64_t elapsed_ms = 0;
  int64_t time_ms = 0;  // 0: no limit
  uint64_t failures = 0;
  uint64_t signatures = 0;
  uint64_t unknown = 0;
};
std::string progress_line(const Progress& progress, const Console& console);

}  // namespace faultline::cli
