// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/life.h"

#include <array>

#include <sched.h>
#include <signal.h>
#include <sys/syscall.h>

#include "sim/guest/calls/signals.h"

namespace faultline::guest {
namespace {

struct CloneWish {
  uint64_t flags = 0;
  uint64_t parent_word = 0;
  uint64_t child_word = 0;
};

CloneWish wish_of(const Thread& parent) {
  const SystemCall& call = parent.call;
  if (call.number == SYS_vfork) return {.flags = CLONE_VM | CLONE_VFORK};
  if (call.number == SYS_fork) return {};
  if (call.number == SYS_clone)
    return {.flags = call.args[0], .parent_word = call.args[2], .child_word = call.args[3]};
  const auto words = parent.memory.get<std::array<uint64_t, 4>>(call.args[0]);
  return {.flags = words[0], .parent_word = words[3], .child_word = words[2]};
}

// Clears a word of memory and wakes its waiters, as the kernel does when a thread ends: that is how
// threads are joined.
void clear_word(System& system, const Thread& thread) {
  if (thread.clear_address == 0) return;
  thread.memory.put(thread.clear_address, int32_t{0});
  for (const int32_t space : {0, thread.process.space})
    system.futexes.wake({.space = space, .address = thread.clear_address}, INT32_MAX);
}

void forget(Thread& thread) {
  Processes::remove(thread);
  thread.alarm.ring();  // the thread's fiber notices that the thread is over
}

}  // namespace

Thread& adopt(System& system, Thread& parent, pid_t real) {
  const CloneWish wish = wish_of(parent);
  const bool is_thread = (wish.flags & CLONE_THREAD) != 0;
  Thread& child =
      is_thread ? system.processes.add_thread(real, parent.process)
                : system.processes.add_process(real, parent.process, (wish.flags & CLONE_VM) != 0);
  if ((wish.flags & CLONE_PARENT_SETTID) != 0) parent.memory.put(wish.parent_word, child.id);
  if ((wish.flags & CLONE_CHILD_SETTID) != 0) child.memory.put(wish.child_word, child.id);
  if ((wish.flags & CLONE_CHILD_CLEARTID) != 0) child.clear_address = wish.child_word;
  child.process.holds_parent = !is_thread && (wish.flags & CLONE_VFORK) != 0;
  child.scheduling = parent.scheduling;
  system.on_thread(child);
  return child;
}

void end_thread(System& system, Thread& thread) {
  Process& process = thread.process;
  if (process.threads.size() == 1) return end_process(system, thread);
  clear_word(system, thread);
  system.tracer.let_end(thread.real, process.real);
  forget(thread);
}

void end_process(System& system, Thread& thread) {
  Process& process = thread.process;
  std::vector<pid_t> threads;
  for (const Thread* each : process.threads) threads.push_back(each->real);
  system.tracer.let_process_end(thread.real, process.real, threads);
  process.end_status = system.tracer.end_status();
  process.holds_parent = false;
  process.descriptors.close_all();
  while (!process.threads.empty()) forget(*process.threads.back());
  if (Process* const parent = system.processes.find_process(process.parent))
    send_signal(*parent, nullptr, SIGCHLD);
  system.changed();
}

}  // namespace faultline::guest
