// SPDX-License-Identifier: Apache-2.0
// Processes: the threads and processes of a guest, by the numbers that the guest sees. Numbers
// are assigned in order of creation, to threads and processes alike, as on Linux.
#pragma once

#include <memory>
#include <vector>

#include "sim/guest/calls/thread.h"

namespace faultline::guest {

class Processes {
 public:
  Processes(OpenFiles& files, Timers& timers, int32_t first_id)
      : files_(files), timers_(timers), next_id_(first_id) {}

  // Adds the program's first process and its first thread.
  Thread& begin(pid_t real);
  Thread& add_thread(pid_t real, Process& process);
  // If `shares_memory` is set, the process runs in its parent's memory.
  Thread& add_process(pid_t real, const Process& parent, bool shares_memory);
  // Call when the thread or its process has ended. Its number becomes invalid.
  static void remove(Thread& thread);
  void become_program(Process& process);  // on exec

  Process& main() const { return *processes_.front(); }
  Process* find_process(int64_t id) const;
  Thread* find_thread(int64_t id) const;
  const std::vector<std::unique_ptr<Process>>& all() const { return processes_; }
  size_t thread_count() const { return threads_.size(); }

 private:
  OpenFiles& files_;
  Timers& timers_;
  // Never erased: the parent may still ask how it ended.
  std::vector<std::unique_ptr<Process>> processes_;
  std::vector<std::unique_ptr<Thread>> threads_;  // never erased: their fibers end later
  int32_t next_id_;
  int32_t next_space_ = 1;
};

}  // namespace faultline::guest
