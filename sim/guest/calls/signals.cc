// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/signals.h"

#include <array>
#include <charconv>
#include <string_view>

#include <fcntl.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/guest/files/small_files.h"

namespace faultline::guest {
namespace {

struct SignalSets {
  uint64_t blocked = 0;
  uint64_t ignored = 0;
  uint64_t caught = 0;
  uint64_t pending = 0;
};

SignalSets sets_of(const Thread& thread) {
  const std::string path = "/proc/" + std::to_string(thread.real) + "/status";
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  std::array<char, 4096> bytes{};
  const ssize_t size = file < 0 ? 0 : ::read(file, bytes.data(), bytes.size());
  if (file >= 0) ::close(file);
  const std::string_view text(bytes.data(), static_cast<size_t>(size > 0 ? size : 0));
  const auto field = [&](std::string_view name) {
    uint64_t set = 0;
    const size_t at = text.find(name);
    if (at == text.npos) return set;
    const char* const begin = text.data() + at + name.size();
    std::from_chars(begin, text.data() + text.size(), set, 16);
    return set;
  };
  return {.blocked = thread.suspended_with.value_or(field("SigBlk:\t")),
          .ignored = field("SigIgn:\t"),
          .caught = field("SigCgt:\t"),
          .pending = field("SigPnd:\t") | field("ShdPnd:\t")};
}

bool has(uint64_t set, int signal) { return (set >> (signal - 1) & 1) != 0; }

// Returns whether the signal interrupts a waiting thread: it is neither blocked nor ignored, and it
// has a handler or a default action with an effect.
bool interrupts(const SignalSets& sets, int signal) {
  if (has(sets.blocked, signal) || has(sets.ignored, signal)) return false;
  const bool does_nothing =
      signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT;
  return has(sets.caught, signal) || !does_nothing;
}

Thread& receiver_of(const Process& process, int signal) {
  for (Thread* thread : process.threads)
    if (has(thread->awaited, signal)) return *thread;
  for (Thread* thread : process.threads)
    if (!has(sets_of(*thread).blocked, signal)) return *thread;
  return *process.threads.front();
}

// Delivers the signal to a file of the process (signalfd). Returns false if no file takes it.
bool deliver_to_file(const Process& process, int signal) {
  for (int descriptor = 0; descriptor < kGuestFilesEnd; ++descriptor) {
    auto* const file = dynamic_cast<SignalFile*>(process.descriptors.find(descriptor));
    if (file == nullptr || !file->deliver(signal)) continue;
    for (Thread* thread : process.threads)
      if (thread->waits_for_change) thread->alarm.ring();
    return true;
  }
  return false;
}

}  // namespace

bool send_signal(Process& process, Thread* thread, int signal) {
  if (process.end_status || process.threads.empty()) return false;
  if (signal <= 0) return true;  // signal 0 only checks whether the process exists
  if (thread == nullptr && deliver_to_file(process, signal)) return true;
  Thread& to = thread != nullptr ? *thread : receiver_of(process, signal);
  const bool would_stop =
      signal == SIGSTOP || signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU;
  if (would_stop && !has(to.awaited | sets_of(to).caught, signal)) return true;
  const bool ends_wait =
      to.is_waiting && (has(to.awaited, signal) || interrupts(sets_of(to), signal));
  syscall(SYS_tgkill, process.real, to.real, signal);
  if (!ends_wait) return true;
  to.is_interrupted = true;
  to.alarm.ring();
  return true;
}

bool has_default_action(const Process& process, int signal) {
  if (process.threads.empty()) return true;
  const SignalSets sets = sets_of(*process.threads.front());
  return !has(sets.caught | sets.ignored, signal);
}

bool has_pending(const Thread& thread, uint64_t signals) {
  return (sets_of(thread).pending & signals) != 0;
}

}  // namespace faultline::guest
