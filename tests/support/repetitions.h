// SPDX-License-Identifier: Apache-2.0
// Lets a slow test run a few of its seeds or inputs in `./dev test`, and all of them in
// `./dev repetitions`. That command runs the tests of each file that includes this header.
#pragma once

#include <cstdlib>

namespace faultline {

inline bool repeats_all() { return std::getenv("FAULTLINE_REPETITIONS") != nullptr; }

}  // namespace faultline
