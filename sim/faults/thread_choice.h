// SPDX-License-Identifier: Apache-2.0
// ThreadChoice: the thread that a `thread_pause` holds, and when.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "broker/base/time.h"

namespace faultline::sim {

struct ThreadChoice {
  std::string name;    // a part of it; empty: any
  int64_t number = 0;  // among the threads with that name, from 1 for the oldest; 0: any
  std::string call;    // the system call after which it is held; empty: the seed draws one
  Duration after;      // calls before this time, counted from the start of the fault, pass
};

using PausedThreads = std::map<int64_t, ThreadChoice>;  // by the id of the fault

}  // namespace faultline::sim
