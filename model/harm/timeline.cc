// SPDX-License-Identifier: Apache-2.0
#include "model/harm/timeline.h"

#include <algorithm>

namespace faultline::check {

Timeline::Step& Timeline::at(int64_t time_ns) {
  constexpr int64_t kStepsMax = 1000;
  for (; time_ns / step_ns >= kStepsMax; step_ns *= 2) {
    std::vector<Step> longer((steps.size() + 1) / 2);
    for (size_t i = 0; i < steps.size(); ++i) {
      Step& both = longer[i / 2];
      both = {both.acked + steps[i].acked, std::max(both.latency_ns, steps[i].latency_ns),
              std::max(both.lag, steps[i].lag)};
    }
    steps = std::move(longer);
  }
  const auto index = static_cast<size_t>(std::max<int64_t>(0, time_ns / step_ns));
  if (index >= steps.size()) steps.resize(index + 1);
  return steps[index];
}

}  // namespace faultline::check
