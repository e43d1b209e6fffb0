// SPDX-License-Identifier: Apache-2.0
// Properties of the machine: its name, its single processor, random numbers and the layout of
// memory.
#include <algorithm>
#include <cerrno>
#include <string>

#include <sched.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "sim/guest/calls/caller.h"
#include "sim/guest/files/small_files.h"

namespace faultline::guest {
namespace {

constexpr int64_t kNoHeap = 0x10000000;
constexpr uint64_t kMappingStep = 2 << 20;
constexpr size_t kChanceMax = 4096;  // for each call

int64_t give_chance(Caller& caller) {
  std::string bytes;
  ChanceFile([&] {
    return caller.system.chance();
  }).read(std::min<size_t>(caller.arg(1), kChanceMax), bytes, false);
  caller.memory().write(caller.arg(0), bytes.data(), bytes.size());
  return static_cast<int64_t>(bytes.size());
}

int64_t tell_machine(Caller& caller) {
  struct sysinfo answer{};
  answer.uptime = caller.system.clock.monotonic_ns() / 1'000'000'000;
  answer.totalram = uint64_t{4} << 30;
  answer.freeram = uint64_t{2} << 30;
  answer.procs = static_cast<uint16_t>(caller.system.processes.thread_count());
  answer.mem_unit = 1;
  caller.memory().put(caller.arg(0), answer);
  return 0;
}

int64_t tell_names(Caller& caller) {
  utsname names{};
  const auto put = [](auto& field, const std::string& text) {
    text.copy(field, std::min(text.size(), sizeof field - 1));
  };
  put(names.sysname, "Linux");
  put(names.nodename, caller.system.options.name);
  put(names.release, "6.1.0");
  put(names.version, "#1 SMP");
  put(names.machine, "x86_64");
  caller.memory().put(caller.arg(0), names);
  return 0;
}

int64_t tell_processor(Caller& caller) {
  caller.memory().put(caller.arg(0), uint32_t{0});
  caller.memory().put(caller.arg(1), uint32_t{0});
  return 0;
}

int64_t tell_processors(Caller& caller) {
  if (caller.thread_with(caller.arg(0)) == nullptr) return -ESRCH;
  if (caller.arg(1) < sizeof(uint64_t)) return -EINVAL;
  caller.memory().put(caller.arg(2), uint64_t{1});
  return sizeof(uint64_t);
}

int64_t choose_processors(Caller& caller) {
  return caller.thread_with(caller.arg(0)) == nullptr ? -ESRCH : 0;
}

int64_t accept_quietly(Caller&) { return 0; }

// Reports the guest's limit on descriptors. The kernel's own limit is lower, as it excludes the
// simulator's descriptors.
int64_t tell_limit(Caller& caller) {
  const bool has_process = caller.call().number == SYS_prlimit64;
  const size_t resource = has_process ? 1 : 0;
  const Thread* const thread = caller.thread_with(has_process ? caller.arg(0) : 0);
  if (thread == nullptr) return -ESRCH;
  if (caller.arg(resource) == RLIMIT_NOFILE) {
    const uint64_t to = has_process ? caller.arg(3) : caller.arg(1);
    const bool is_question = has_process || caller.call().number == SYS_getrlimit;
    const auto end = static_cast<rlim_t>(caller.system.options.command.files_end);
    if (is_question) caller.memory().put(to, rlimit{end, end});
    return 0;
  }
  SystemCall call = caller.call();
  if (has_process && call.args[0] != 0) call.args[0] = static_cast<uint64_t>(thread->real);
  return caller.perform(call);
}

// If the kernel randomizes addresses, the simulator chooses them: it refuses brk() and places
// mappings one after the other.
int64_t refuse_heap(Caller&) { return kNoHeap; }

int64_t place_mapping(Caller& caller) {
  SystemCall call = caller.call();
  call.args[0] = caller.process().next_mapping;
  caller.process().next_mapping += (call.args[1] + kMappingStep) / kMappingStep * kMappingStep;
  return caller.perform(call);
}

constexpr AnsweredCall kMachineCalls[] = {
    {SYS_getrandom, "getrandom", Held::kAlways, &give_chance},
    {SYS_sysinfo, "sysinfo", Held::kAlways, &tell_machine},
    {SYS_uname, "uname", Held::kAlways, &tell_names},
    {SYS_getcpu, "getcpu", Held::kAlways, &tell_processor},
    {SYS_sched_getaffinity, "sched_getaffinity", Held::kAlways, &tell_processors},
    {SYS_sched_setaffinity, "sched_setaffinity", Held::kAlways, &choose_processors},
    {SYS_getrlimit, "getrlimit", Held::kAlways, &tell_limit},
    {SYS_setrlimit, "setrlimit", Held::kAlways, &tell_limit},
    {SYS_prlimit64, "prlimit64", Held::kAlways, &tell_limit},
    {SYS_sched_yield, "sched_yield", Held::kAlways, &accept_quietly},
    {SYS_brk, "brk", Held::kLayout, &refuse_heap},
    {SYS_mmap, "mmap", Held::kLayout, &place_mapping},
};

}  // namespace

std::span<const AnsweredCall> machine_calls() { return kMachineCalls; }

}  // namespace faultline::guest
