// SPDX-License-Identifier: Apache-2.0
// ThreadPauses: decides which thread a `thread_pause` holds, and at which system call. Each thread
// counts down from a number that is drawn in proportion to its recent calls. So a thread that
// seldom runs is as likely to be held as a busy one.
#pragma once

#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/guest/calls/thread.h"
#include "sim/node/node.h"

namespace faultline::guest {

std::string thread_name(const Thread& thread);

class ThreadPauses {
 public:
  void add(const sim::ThreadPause& pause, Instant now) { waiting_.push_back({pause, now, {}, {}}); }
  // Returns whether a pause waits for a thread. Reads of the clock should then be system calls.
  bool is_waiting() const { return !waiting_.empty(); }
  // Counts a call of the thread. Returns the pause that begins after it, if any.
  std::optional<sim::ThreadPause> pass(const Thread& thread, std::string_view call, Instant now);

 private:
  struct Waiting {
    sim::ThreadPause pause;
    Instant since;
    std::map<int32_t, int64_t> calls_left;  // by thread
    std::map<std::pair<int32_t, std::string_view>, Duration>
        passed;  // by thread and call: the last
  };
  struct Calls {
    int64_t second = 0;
    int64_t in_it = 0;
    int64_t before = 0;
  };

  std::vector<Waiting> waiting_;
  std::map<int32_t, Calls> calls_;  // by thread
};

}  // namespace faultline::guest
