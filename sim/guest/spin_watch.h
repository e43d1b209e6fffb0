// SPDX-License-Identifier: Apache-2.0
// SpinWatch: finds the threads of a guest that make call after call without getting any work done.
// It counts calls and simulated time, so its results are the same in every run.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/guest/calls/caller.h"

namespace faultline::guest {

bool looks_for_events(int64_t call);

class SpinWatch {
 public:
  // Notes a call that has completed. Returns the least time that it must take: 0, unless the thread
  // spins.
  Duration note_call(const Caller& caller, int64_t result, bool has_waited);
  // Notes the time that the thread's turn takes.
  void note_turn(const Caller& caller, Duration time);
  // Returns why the guest must be stopped, or an empty string.
  std::string why_stuck() const;

 private:
  Duration spun_;  // by all threads, since one of them last worked or polled a descriptor
};

// Slows a program that prints the same text many times, as a slow log would. Kafka repeats some
// requests without a pause, and each such second would take a minute to simulate.
class FloodBrake {
 public:
  void note(std::string_view text, Instant now);
  // Returns how much longer the call takes that has just printed.
  Duration take_delay() { return std::exchange(delay_, {}); }

 private:
  struct Text {
    int64_t count = 0;
    Instant last;
  };
  std::map<uint64_t, Text> texts_;  // by hash
  Duration delay_;
};

}  // namespace faultline::guest
