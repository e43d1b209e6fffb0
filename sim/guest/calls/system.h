// SPDX-License-Identifier: Apache-2.0
// System: the state that a guest's held calls work on, in place of a kernel's. The calls themselves
// are in the files *_calls.cc, each with a table of the calls that it implements.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "broker/env/env.h"
#include "broker/env/scope.h"
#include "broker/env/task.h"
#include "sim/guest/calls/addresses.h"
#include "sim/guest/calls/course.h"
#include "sim/guest/calls/file_times.h"
#include "sim/guest/calls/futexes.h"
#include "sim/guest/calls/guest_clock.h"
#include "sim/guest/calls/named_pipes.h"
#include "sim/guest/calls/options.h"
#include "sim/guest/calls/paths.h"
#include "sim/guest/calls/printer.h"
#include "sim/guest/calls/processes.h"
#include "sim/guest/calls/read_files.h"
#include "sim/guest/files/open_files.h"
#include "sim/guest/tracing/tracer.h"

namespace faultline::guest {

class System {
 public:
  // All arguments must outlive the system; `watcher` may be null.
  System(Env& environment, const Options& start_options, Tracer& holder, GuestObserver* watcher);

  // Waits until the thread is notified or `deadline` passes. Returns false if a signal arrives or
  // the process ends.
  Task<bool> wait(Thread* thread, Instant deadline);
  // Like wait(), but also returns after any change to files or processes.
  Task<bool> wait_for_change(Thread* thread, Instant deadline);
  // Wakes all threads that wait for a change.
  void changed();
  std::function<void()> on_change();

  uint64_t chance() { return env.random.next(stream_id("guest")); }
  // Returns a port for a socket that did not choose one.
  uint16_t next_port();
  uint64_t next_accepted() { return ++last_accepted_; }
  // Reports that the guest used an unsupported feature. Returns -ENOSYS.
  int64_t refuse(const std::string& call, const std::string& advice);

  Env& env;
  const Options& options;
  Tracer& tracer;
  GuestObserver* const observer;
  Addresses addresses;
  const Paths paths;
  const uint64_t folder_salt = env.random.next(stream_id("guest.folders"));
  GuestClock clock;
  Course course;
  Printer printer;
  ReadFiles read_files;
  FileTimes file_times;
  Inodes own_inodes;
  Inodes& inodes = options.inodes == nullptr ? own_inodes : *options.inodes;
  NamedPipes named_pipes;  // must outlive the files
  OpenFiles files;
  Futexes futexes;
  Processes processes;
  std::function<void(Thread&)> on_thread;           // starts the fiber of a new thread
  std::map<std::string, FileNumber> local_sockets;  // bound Unix sockets: see local_sockets.h
  std::optional<uint64_t> forwarded;  // chooses where the last forwarded connection went first

  // Background tasks. They use the other members, so the scope is constructed last.
  Scope& tasks() { return tasks_; }

 private:
  static constexpr uint16_t kPortsBegin = 40'000;

  std::set<std::string> refused_;
  uint16_t last_port_ = kPortsBegin;
  uint64_t last_accepted_ = 0;
  const Copies::Listener copies_;
  Scope tasks_;
};

}  // namespace faultline::guest
