// SPDX-License-Identifier: Apache-2.0
// Calls that work on any descriptor: creating, copying and closing it, and querying its properties.
#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>

#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>

#include "sim/guest/calls/caller.h"
#include "sim/guest/calls/file_status.h"
#include "sim/guest/files/pipe_file.h"
#include "sim/guest/files/small_files.h"
#include "sim/guest/files/stream_file.h"

namespace faultline::guest {
namespace {

constexpr int kCloseRangeOnExec = 4;  // CLOSE_RANGE_CLOEXEC

bool is_low(int descriptor) { return descriptor >= 0 && descriptor < kLowFilesEnd; }

template <class Ends>
int64_t give_ends(Caller& caller, Ends ends, uint64_t to, uint64_t flags) {
  std::array<int32_t, 2> made{};
  for (size_t i = 0; i < ends.size(); ++i) {
    ends[i]->is_nonblocking = (flags & O_NONBLOCK) != 0;
    const FileNumber file = caller.system.files.add(std::move(ends[i]));
    const int64_t descriptor = caller.process().descriptors.add(file, (flags & O_CLOEXEC) != 0);
    if (descriptor < 0) return descriptor;
    made[i] = static_cast<int32_t>(descriptor);
  }
  caller.memory().put(to, made);
  return 0;
}

int64_t make_pipe(Caller& caller) {
  const uint64_t flags = caller.call().number == SYS_pipe2 ? caller.arg(1) : 0;
  return give_ends(caller, PipeFile::make_pipe(), caller.arg(0), flags);
}

int64_t make_pair(Caller& caller) {
  auto ends = PipeFile::make_pair();
  for (const auto& end : ends) end->family = AF_UNIX;
  return give_ends(caller, std::move(ends), caller.arg(3), caller.arg(1));
}

int64_t add_file(Caller& caller, std::unique_ptr<File> file, uint64_t flags) {
  file->is_nonblocking = (flags & O_NONBLOCK) != 0;
  const FileNumber number = caller.system.files.add(std::move(file));
  return caller.process().descriptors.add(number, (flags & O_CLOEXEC) != 0);
}

int64_t make_counter(Caller& caller) {
  const uint64_t flags = caller.call().number == SYS_eventfd2 ? caller.arg(1) : 0;
  const bool is_semaphore = (flags & EFD_SEMAPHORE) != 0;
  return add_file(caller, std::make_unique<CounterFile>(caller.arg(0), is_semaphore), flags);
}

// signalfd() creates a file, or changes the signals of an existing one.
int64_t make_signal_file(Caller& caller) {
  const auto signals = caller.memory().get<uint64_t>(caller.arg(1));
  const uint64_t flags = caller.call().number == SYS_signalfd4 ? caller.arg(3) : 0;
  if (caller.descriptor() < 0)
    return add_file(caller, std::make_unique<SignalFile>(signals), flags);
  auto* const file = caller.file_as<SignalFile>();
  if (file == nullptr) return -EINVAL;
  file->set(signals);
  return caller.descriptor();
}

int64_t make_watch_file(Caller& caller) {
  const uint64_t flags = caller.call().number == SYS_inotify_init1 ? caller.arg(0) : 0;
  return add_file(caller, std::make_unique<WatchFile>(), flags);
}

int64_t add_watch(Caller& caller) {
  auto* const file = caller.file_as<WatchFile>();
  if (file == nullptr) return caller.file() == nullptr ? -EBADF : -EINVAL;
  std::error_code error;
  const std::string path = std::filesystem::canonical(
      caller.place_of(caller.memory().text(caller.arg(1)), AT_FDCWD), error);
  if (error) return -error.value();
  caller.system.refuse("inotify", "changes of files are never reported: poll for them");
  // As at the limit of watches, after which programs such as tail poll the file.
  if (!std::filesystem::is_directory(path, error)) return -ENOSPC;
  return file->add(path);
}

int64_t remove_watch(Caller& caller) {
  auto* const file = caller.file_as<WatchFile>();
  if (file == nullptr) return caller.file() == nullptr ? -EBADF : -EINVAL;
  if (!file->remove(static_cast<int>(caller.arg(1)))) return -EINVAL;
  caller.system.changed();
  return 0;
}

int64_t make_timer(Caller& caller) {
  Env& env = caller.system.env;
  auto timer =
      std::make_unique<TimerFile>(env.executor, env.clock, env.timers, caller.system.on_change());
  return add_file(caller, std::move(timer), caller.arg(1));
}

itimerspec setting_of(const TimerFile& timer) {
  constexpr int64_t kSecond = 1'000'000'000;
  const auto spec = [](Duration time) { return timespec{time.ns / kSecond, time.ns % kSecond}; };
  return {.it_interval = spec(timer.every()), .it_value = spec(timer.left())};
}

int64_t tell_timer(Caller& caller) {
  const auto* timer = caller.file_as<TimerFile>();
  if (timer == nullptr) return -EINVAL;
  caller.memory().put(caller.arg(1), setting_of(*timer));
  return 0;
}

int64_t set_timer(Caller& caller) {
  auto* const timer = caller.file_as<TimerFile>();
  if (timer == nullptr) return -EINVAL;
  caller.memory().put(caller.arg(3), setting_of(*timer));
  const auto wanted = caller.memory().get<itimerspec>(caller.arg(2));
  const bool is_set = wanted.it_value.tv_sec != 0 || wanted.it_value.tv_nsec != 0;
  const bool is_absolute = (caller.arg(1) & TFD_TIMER_ABSTIME) != 0;
  const uint64_t value = caller.arg(2) + offsetof(itimerspec, it_value);
  const Instant next =
      is_set ? caller.system.clock.deadline(caller.memory(), value, is_absolute, CLOCK_MONOTONIC)
             : Instant::far_future();
  timer->set(next,
             Duration{wanted.it_interval.tv_sec * 1'000'000'000 + wanted.it_interval.tv_nsec});
  return 0;
}

int64_t close_file(Caller& caller) {
  if (!caller.process().descriptors.close(caller.descriptor())) return -EBADF;
  caller.system.changed();
  return 0;
}

int64_t close_range(Caller& caller) {
  const uint64_t first = caller.arg(0);
  const uint64_t last = caller.arg(1);
  for (int descriptor = 0; descriptor < kGuestFilesEnd; ++descriptor) {
    const auto each = static_cast<uint64_t>(descriptor);
    if (each < first || each > last) continue;
    if ((caller.arg(2) & kCloseRangeOnExec) != 0)
      caller.process().descriptors.set_closes_on_exec(descriptor, true);
    else
      caller.process().descriptors.close(descriptor);
  }
  caller.system.changed();
  SystemCall rest = caller.call();
  rest.args[0] = std::max<uint64_t>(first, kGuestFilesEnd);
  if (caller.system.options.command.files_end > kGuestFilesEnd && rest.args[0] <= last)
    caller.perform(rest);
  rest.args[0] = std::max<uint64_t>(first, kLowFilesEnd);
  rest.args[1] = std::min<uint64_t>(last, kKernelFilesEnd - 1);
  if (rest.args[0] > rest.args[1]) return 0;
  return caller.perform(rest);
}

int64_t duplicate(Caller& caller) {
  Descriptors& descriptors = caller.process().descriptors;
  if (caller.file_as<KernelFile>() != nullptr) return kKernelDoesIt;
  const FileNumber file = descriptors.number_of(caller.descriptor());
  return file == kNoFile ? -EBADF : descriptors.add(file, false);
}

// dup2() and dup3(). Either descriptor may belong to the simulator or to the kernel.
int64_t duplicate_to(Caller& caller) {
  Descriptors& descriptors = caller.process().descriptors;
  const int from = caller.descriptor(0);
  const int to = caller.descriptor(1);
  const bool closes_on_exec = caller.call().number == SYS_dup3 && (caller.arg(2) & O_CLOEXEC) != 0;
  if (is_of_kernel(from) || caller.file_as<KernelFile>() != nullptr) {
    if (!is_low(to)) return is_of_kernel(to) ? kKernelDoesIt : -EBADF;
    // Keep it open across exec, or the kernel would reuse its number.
    const SystemCall plain{.number = SYS_dup2, .args = {caller.arg(0), caller.arg(1)}};
    if (from != to)
      descriptors.set(to, caller.system.files.add(std::make_unique<KernelFile>()), closes_on_exec);
    return caller.perform(plain);
  }
  const FileNumber file = descriptors.number_of(from);
  if (file == kNoFile || to >= kGuestFilesEnd) return -EBADF;
  if (!is_low(to) && to < kFirstGuestFile) {
    caller.system.refuse("dup2", "pipes and sockets cannot become descriptors 16 to 511");
    return -EBADF;
  }
  if (from != to) descriptors.set(to, file, closes_on_exec);
  caller.system.changed();
  return to;
}

int64_t control(Caller& caller) {
  Descriptors& descriptors = caller.process().descriptors;
  const int descriptor = caller.descriptor();
  File* const file = caller.file();
  if (file == nullptr) return -EBADF;
  const bool is_kernels = caller.file_as<KernelFile>() != nullptr;
  switch (caller.arg(1)) {
    case F_GETFD: return descriptors.closes_on_exec(descriptor) ? FD_CLOEXEC : 0;
    case F_SETFD:
      descriptors.set_closes_on_exec(descriptor, (caller.arg(2) & FD_CLOEXEC) != 0);
      return 0;
    default: break;
  }
  if (is_kernels) return kKernelDoesIt;
  switch (caller.arg(1)) {
    case F_GETFL: return O_RDWR | (file->is_nonblocking ? O_NONBLOCK : 0);
    case F_SETFL: file->is_nonblocking = (caller.arg(2) & O_NONBLOCK) != 0; return 0;
    case F_DUPFD: return descriptors.add(descriptors.number_of(descriptor), false);
    case F_DUPFD_CLOEXEC: return descriptors.add(descriptors.number_of(descriptor), true);
    default: return 0;
  }
}

int64_t control_device(Caller& caller) {
  File* const file = caller.file();
  if (file == nullptr) return -EBADF;
  if (caller.file_as<KernelFile>() != nullptr) return kKernelDoesIt;
  if (caller.arg(1) == FIONBIO) {
    file->is_nonblocking = caller.memory().get<int32_t>(caller.arg(2)) != 0;
    return 0;
  }
  if (caller.arg(1) != FIONREAD) return -ENOTTY;
  std::string bytes;
  constexpr size_t kAll = 1 << 20;
  const int64_t size = std::max<int64_t>(0, file->read(kAll, bytes, /*keep=*/true));
  caller.memory().put(caller.arg(2), static_cast<int32_t>(size));
  return 0;
}

int64_t tell_status(Caller& caller) {
  const File* const file = caller.file();
  if (is_of_kernel(caller.descriptor()) || caller.file_as<KernelFile>() != nullptr) {
    const int64_t result = caller.perform(caller.call());
    if (result == 0) caller.correct_status<struct stat>(caller.arg(1));
    return result;
  }
  if (file == nullptr) return -EBADF;
  caller.memory().put(caller.arg(1), status_of(*file, caller.descriptor()));
  return 0;
}

int64_t seek(Caller& caller) {
  File* const file = caller.file();
  if (file == nullptr) return -EBADF;
  if (caller.file_as<KernelFile>() != nullptr) return kKernelDoesIt;
  return file->seek(static_cast<int64_t>(caller.arg(1)), static_cast<int>(caller.arg(2)));
}

constexpr AnsweredCall kDescriptorCalls[] = {
    {SYS_pipe, "pipe", Held::kAlways, &make_pipe},
    {SYS_pipe2, "pipe2", Held::kAlways, &make_pipe},
    {SYS_socketpair, "socketpair", Held::kAlways, &make_pair},
    {SYS_eventfd, "eventfd", Held::kAlways, &make_counter},
    {SYS_eventfd2, "eventfd2", Held::kAlways, &make_counter},
    {SYS_signalfd, "signalfd", Held::kAlways, &make_signal_file},
    {SYS_signalfd4, "signalfd4", Held::kAlways, &make_signal_file},
    {SYS_inotify_init, "inotify_init", Held::kAlways, &make_watch_file},
    {SYS_inotify_init1, "inotify_init1", Held::kAlways, &make_watch_file},
    {SYS_inotify_add_watch, "inotify_add_watch", Held::kAlways, &add_watch},
    {SYS_inotify_rm_watch, "inotify_rm_watch", Held::kAlways, &remove_watch},
    {SYS_timerfd_create, "timerfd_create", Held::kAlways, &make_timer},
    {SYS_timerfd_settime, "timerfd_settime", Held::kAlways, &set_timer},
    {SYS_timerfd_gettime, "timerfd_gettime", Held::kAlways, &tell_timer},
    {SYS_close, "close", Held::kByDescriptor, &close_file},
    {SYS_close_range, "close_range", Held::kAlways, &close_range},
    {SYS_dup, "dup", Held::kByDescriptor, &duplicate},
    {SYS_dup2, "dup2", Held::kAlways, &duplicate_to},
    {SYS_dup3, "dup3", Held::kAlways, &duplicate_to},
    {SYS_fcntl, "fcntl", Held::kByDescriptor, &control},
    {SYS_ioctl, "ioctl", Held::kByDescriptor, &control_device},
    {SYS_fstat, "fstat", Held::kAlways, &tell_status},
    {SYS_lseek, "lseek", Held::kByDescriptor, &seek},
};

}  // namespace

std::span<const AnsweredCall> descriptor_calls() { return kDescriptorCalls; }

}  // namespace faultline::guest
