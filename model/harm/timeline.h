// SPDX-License-Identifier: Apache-2.0
// Timeline: what all clients together experienced over time, for charts.
#pragma once

#include <string>
#include <vector>

#include "broker/env/probe.h"
#include "model/harm/wait.h"

namespace faultline::check {

struct Timeline {
  struct Step {
    int64_t acked = 0;
    int64_t latency_ns = 0;  // the longest of these records
    int64_t lag = 0;         // the most records that waited for readers at one time
  };
  // The beginning or the end of a fault.
  struct Mark {
    int64_t time_ns = 0;
    EventId event = 0;
    std::string node;
    std::string what;
    bool is_end = false;
  };

  // Returns the step that contains this time. Steps become longer, so that there are at most 1,000.
  Step& at(int64_t time_ns);

  int64_t step_ns = kSecondNs;
  std::vector<Step> steps;
  std::vector<Mark> marks;  // model/stalls adds them
};

}  // namespace faultline::check
