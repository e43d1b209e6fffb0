// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/processes.h"

#include <algorithm>

#include "sim/guest/tracing/held_filter.h"

namespace faultline::guest {
namespace {

constexpr uint64_t kFirstMapping = 0x100000000000;

}  // namespace

Thread& Processes::begin(pid_t real) {
  processes_.push_back(std::make_unique<Process>(
      Process{.real = real,
              .id = next_id_,
              .parent = 1,
              .space = next_space_++,
              .descriptors = Descriptors(files_, kFirstGuestFile, kGuestFilesEnd),
              .next_mapping = kFirstMapping}));
  return add_thread(real, *processes_.back());
}

Thread& Processes::add_thread(pid_t real, Process& process) {
  threads_.push_back(std::make_unique<Thread>(real, next_id_++, process, timers_));
  process.threads.push_back(threads_.back().get());
  return *threads_.back();
}

Thread& Processes::add_process(pid_t real, const Process& parent, bool shares_memory) {
  processes_.push_back(
      std::make_unique<Process>(Process{.real = real,
                                        .id = next_id_,
                                        .parent = parent.id,
                                        .space = shares_memory ? parent.space : next_space_++,
                                        .descriptors = parent.descriptors,
                                        .next_mapping = parent.next_mapping}));
  return add_thread(real, *processes_.back());
}

void Processes::remove(Thread& thread) { std::erase(thread.process.threads, &thread); }

void Processes::become_program(Process& process) {
  process.has_executed = true;
  process.space = next_space_++;
  process.next_mapping = kFirstMapping;
  process.tells_threads = false;
  process.descriptors.on_exec();
}

Process* Processes::find_process(int64_t id) const {
  const auto found = std::ranges::find(processes_, id, [](const auto& each) { return each->id; });
  return found == processes_.end() || (*found)->is_reaped ? nullptr : found->get();
}

Thread* Processes::find_thread(int64_t id) const {
  for (const auto& process : processes_)
    for (Thread* thread : process->threads)
      if (thread->id == id) return thread;
  return nullptr;
}

}  // namespace faultline::guest
