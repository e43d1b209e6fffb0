// SPDX-License-Identifier: Apache-2.0
// Reviews a service: learns its habits from runs without faults, then simulates each failure of the
// list with the same inputs.
#pragma once

#include <functional>

#include "analysis/review/service/failure_list.h"
#include "analysis/review/service/outcome.h"

namespace faultline::review {

// One failure, with the worst of its runs.
struct ServiceRow {
  std::string id{};
  std::string text{};
  std::string where{};  // of several runs, the one that is shown
  size_t runs = 0;
  std::string scenario{};
  std::string replay{};  // a command
  Outcome outcome{};
  bool is_weak = false;
  bool is_accepted = false;
};

struct ServiceReview {
  bool forbids_repeats() const { return service.forbids_repeats || healthy.has_transactions; }

  Service service{};
  Surroundings around{};
  Sighting healthy{};
  Insight insight = Insight::kResults;
  std::string unmeasured{};  // what the table lacks, and why
  bool has_verdict = true;   // false: neither results nor a check can show dropped inputs
  std::string healthy_scenario{};
  std::vector<ServiceRow> rows{};  // the first has no failure; none if that run does not work
  std::vector<std::string> untested{};
  std::vector<std::string> errors{};
};

struct ServiceProgress {
  std::function<void(size_t done, size_t total)> on_runs;  // the total is 0 while it is unknown
  std::function<void(const std::string&)> on_warning;
};

ServiceReview review_service(Service service, size_t jobs, const ServiceProgress& progress);

}  // namespace faultline::review
