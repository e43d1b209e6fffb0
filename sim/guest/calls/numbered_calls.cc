// SPDX-License-Identifier: Apache-2.0
// Calls that query or change a process or thread by its number. A guest's numbers mean other
// processes to the kernel, so none of them may reach it. Priorities are stored, but have no effect.
#include <algorithm>
#include <cerrno>

#include <sched.h>
#include <sys/resource.h>
#include <time.h>

#include "sim/guest/calls/caller.h"
#include "sim/guest/tracing/call_numbers.h"

namespace faultline::guest {
namespace {

constexpr int32_t kNiceMin = -20;
constexpr int32_t kNiceMax = 19;
constexpr int32_t kRealTimePriorityMax = 99;
constexpr int kIoOfProcess = 1;  // IOPRIO_WHO_PROCESS

// The first version of the kernel's struct sched_attr.
struct SchedulingAttributes {
  uint32_t size = sizeof(SchedulingAttributes);
  int32_t policy = 0;
  uint64_t flags = 0;
  int32_t nice = 0;
  int32_t priority = 0;
  uint64_t deadline_times[3] = {};
};

using SchedulingCall = int64_t (*)(Caller&, Scheduling&);

// Answers a call whose first argument is a thread. Like all calls of this file, it takes no time.
template <SchedulingCall kAnswer>
int64_t of_thread(Caller& caller) {
  caller.keeps_turn = true;
  Thread* const thread = caller.thread_with(caller.arg(0));
  return thread == nullptr ? -ESRCH : kAnswer(caller, thread->scheduling);
}

// The first argument says whether the second is a thread (`kOfThread`), a process group or a user.
// A guest has one group and one user, and the calling thread represents them.
template <SchedulingCall kAnswer, int kOfThread>
int64_t of_kind(Caller& caller) {
  caller.keeps_turn = true;
  const int kind = static_cast<int>(caller.arg(0)) - kOfThread;
  if (kind < PRIO_PROCESS || kind > PRIO_USER) return -EINVAL;
  Thread* const thread = caller.thread_with(kind == PRIO_USER ? 0 : caller.arg(1));
  return thread == nullptr ? -ESRCH : kAnswer(caller, thread->scheduling);
}

int64_t schedule(Scheduling& scheduling, int32_t policy, int32_t priority) {
  const int32_t kind = policy & ~SCHED_RESET_ON_FORK;
  const bool is_valid =
      kind == SCHED_FIFO || kind == SCHED_RR
          ? priority >= 1 && priority <= kRealTimePriorityMax
          : priority == 0 && (kind == SCHED_OTHER || kind == SCHED_BATCH || kind == SCHED_IDLE);
  if (!is_valid) return -EINVAL;
  scheduling.policy = policy;
  scheduling.priority = priority;
  return 0;
}

int64_t get_policy(Caller&, Scheduling& scheduling) { return scheduling.policy; }

int64_t set_policy(Caller& caller, Scheduling& scheduling) {
  return schedule(scheduling, static_cast<int32_t>(caller.arg(1)),
                  caller.memory().get<int32_t>(caller.arg(2)));
}

int64_t get_priority(Caller& caller, Scheduling& scheduling) {
  caller.memory().put(caller.arg(1), scheduling.priority);
  return 0;
}

int64_t set_priority(Caller& caller, Scheduling& scheduling) {
  return schedule(scheduling, scheduling.policy, caller.memory().get<int32_t>(caller.arg(1)));
}

int64_t get_attributes(Caller& caller, Scheduling& scheduling) {
  if (caller.arg(2) < sizeof(SchedulingAttributes)) return -EINVAL;
  caller.memory().put(caller.arg(1),
                      SchedulingAttributes{.policy = scheduling.policy & ~SCHED_RESET_ON_FORK,
                                           .nice = scheduling.nice,
                                           .priority = scheduling.priority});
  return 0;
}

int64_t set_attributes(Caller& caller, Scheduling& scheduling) {
  const auto wanted = caller.memory().get<SchedulingAttributes>(caller.arg(1));
  const int64_t result = schedule(scheduling, wanted.policy, wanted.priority);
  if (result == 0) scheduling.nice = std::clamp(wanted.nice, kNiceMin, kNiceMax);
  return result;
}

int64_t get_time_slice(Caller& caller, Scheduling&) {
  caller.memory().put(caller.arg(1), timespec{0, milliseconds(100).ns});
  return 0;
}

// The system call returns 40 to 1, because negative results are errors.
int64_t get_nice(Caller&, Scheduling& scheduling) { return kNiceMax + 1 - scheduling.nice; }

int64_t set_nice(Caller& caller, Scheduling& scheduling) {
  scheduling.nice = std::clamp(static_cast<int32_t>(caller.arg(2)), kNiceMin, kNiceMax);
  return 0;
}

int64_t get_io_priority(Caller&, Scheduling& scheduling) { return scheduling.io_priority; }

int64_t set_io_priority(Caller& caller, Scheduling& scheduling) {
  scheduling.io_priority = static_cast<uint16_t>(caller.arg(2));
  return 0;
}

// Lets the kernel execute the call with real numbers in its first `kCount` arguments.
template <size_t kCount = 1>
int64_t pass_numbers(Caller& caller) {
  caller.keeps_turn = true;
  SystemCall call = caller.call();
  for (size_t i = 0; i < kCount; ++i) {
    const Thread* const thread = caller.thread_with(call.args[i]);
    if (thread == nullptr) return -ESRCH;
    call.args[i] = static_cast<uint64_t>(thread->real);
  }
  return caller.perform(call);
}

// capget() and capset() take the number in a structure, after its version.
int64_t pass_capabilities(Caller& caller) {
  caller.keeps_turn = true;
  const uint64_t address = caller.arg(0) + sizeof(uint32_t);
  const auto number = caller.memory().get<uint32_t>(address);
  if (number == 0) return kKernelDoesIt;
  const Thread* const thread = caller.thread_with(number);
  if (thread == nullptr) return -ESRCH;
  caller.memory().put(address, thread->real);
  const int64_t result = caller.perform(caller.call());
  caller.memory().put(address, number);
  return result;
}

// A negative id is the CPU clock of the process or thread with the number ~(id >> 3). CPU time is
// not simulated, so only the caller's own such clock exists.
int64_t get_resolution(Caller& caller) {
  caller.keeps_turn = true;
  const auto clock = static_cast<int32_t>(caller.arg(0));
  return clock >= 0 || ~(clock >> 3) == 0 ? kKernelDoesIt : -EINVAL;
}

constexpr AnsweredCall kNumberedCalls[] = {
    {SYS_sched_getscheduler, "sched_getscheduler", Held::kAlways, &of_thread<get_policy>},
    {SYS_sched_setscheduler, "sched_setscheduler", Held::kAlways, &of_thread<set_policy>},
    {SYS_sched_getparam, "sched_getparam", Held::kAlways, &of_thread<get_priority>},
    {SYS_sched_setparam, "sched_setparam", Held::kAlways, &of_thread<set_priority>},
    {SYS_sched_getattr, "sched_getattr", Held::kAlways, &of_thread<get_attributes>},
    {SYS_sched_setattr, "sched_setattr", Held::kAlways, &of_thread<set_attributes>},
    {SYS_sched_rr_get_interval, "sched_rr_get_interval", Held::kAlways, &of_thread<get_time_slice>},
    {SYS_getpriority, "getpriority", Held::kAlways, &of_kind<get_nice, PRIO_PROCESS>},
    {SYS_setpriority, "setpriority", Held::kAlways, &of_kind<set_nice, PRIO_PROCESS>},
    {SYS_ioprio_get, "ioprio_get", Held::kAlways, &of_kind<get_io_priority, kIoOfProcess>},
    {SYS_ioprio_set, "ioprio_set", Held::kAlways, &of_kind<set_io_priority, kIoOfProcess>},
    {SYS_get_robust_list, "get_robust_list", Held::kAlways, &pass_numbers<>},
    {SYS_migrate_pages, "migrate_pages", Held::kAlways, &pass_numbers<>},
    {SYS_move_pages, "move_pages", Held::kAlways, &pass_numbers<>},
    {SYS_process_vm_readv, "process_vm_readv", Held::kAlways, &pass_numbers<>},
    {SYS_process_vm_writev, "process_vm_writev", Held::kAlways, &pass_numbers<>},
    {SYS_kcmp, "kcmp", Held::kAlways, &pass_numbers<2>},
    {SYS_capget, "capget", Held::kAlways, &pass_capabilities},
    {SYS_capset, "capset", Held::kAlways, &pass_capabilities},
    {SYS_clock_getres, "clock_getres", Held::kAlways, &get_resolution},
};

}  // namespace

std::span<const AnsweredCall> numbered_calls() { return kNumberedCalls; }

}  // namespace faultline::guest
