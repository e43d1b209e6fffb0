// SPDX-License-Identifier: Apache-2.0
// The threads and processes of a guest, with the numbers that the guest sees.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <sys/types.h>

#include "broker/env/alarm.h"
#include "broker/env/clock.h"
#include "sim/guest/files/open_files.h"
#include "sim/guest/tracing/memory.h"
#include "sim/guest/tracing/tracer.h"

namespace faultline::guest {

struct Thread;

struct Process {
  pid_t real = 0;
  int32_t id = 0;
  int32_t parent = 0;
  int32_t space = 0;  // identifies its memory; a child may run in its parent's for a while
  Descriptors descriptors;
  std::vector<Thread*> threads{};  // live threads
  uint64_t next_mapping = 0;   // address of the next mapping, if the simulator chooses addresses
  bool tells_threads = false;  // its own code answers gettid()
  bool holds_parent = false;   // its parent waits until it executes another program (vfork)
  bool has_executed = false;   // it has replaced its program (exec)
  std::optional<int> end_status{};  // as waitpid() reports it
  bool is_reaped = false;
  Instant alarm_at = Instant::far_future();  // setitimer(), alarm()
  Duration alarm_every{};
  uint64_t alarm_setting = 0;
};

// Counts how often a thread has polled for events within the current second.
struct PollCounts {
  Instant since{};
  int in_vain = 0;
  int found = 0;
  Duration spent{};  // on them, with the slowdown
};

// What a thread has done since it last waited or did any work: see SpinWatch.
struct Fruitless {
  int64_t calls = 0;
  Duration time{};  // starts again after each second
};

// What a thread has asked of the scheduler. New threads inherit it.
struct Scheduling {
  int32_t policy = 0;
  int32_t priority = 0;
  int32_t nice = 0;
  int32_t io_priority = 0;
};

struct Thread {
  Thread(pid_t real_id, int32_t own_id, Process& owner, Timers& timers)
      : real(real_id), id(own_id), process(owner), memory(real_id), alarm(timers) {}

  const pid_t real;
  const int32_t id;
  Process& process;
  const Memory memory;
  SystemCall call{};           // the latest one; other threads may have made calls since
  uint64_t clear_address = 0;  // the kernel writes 0 here when the thread ends
  int idle_looks = 0;          // consecutive polls that found nothing
  int path_questions = 0;      // consecutive calls that only ask about paths
  bool keeps_turn = false;     // its latest call took no time and gave others no turn
  PollCounts looks{};
  Instant reads_paid_at{};  // see Options::brakes_loops
  Fruitless fruitless{};
  Scheduling scheduling{};
  Alarm alarm;              // wakes the thread when it waits
  bool is_waiting = false;  // also if its alarm has rung and it has not run since
  bool waits_for_change = false;
  bool is_interrupted = false;               // a signal arrived during its wait
  uint64_t awaited = 0;                      // signals that it waits for (sigwait)
  std::optional<uint64_t> suspended_with{};  // signals that it blocks during sigsuspend()
};

}  // namespace faultline::guest
