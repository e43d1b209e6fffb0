// SPDX-License-Identifier: Apache-2.0
// Simple files: counters that threads use to wake each other (eventfd), timers (timerfd), signals
// (signalfd), watches (inotify), random bytes (/dev/urandom), texts that replace files of the
// machine, and datagram sockets, which reach no other machine.
#pragma once

#include <deque>
#include <functional>
#include <utility>

#include "broker/env/clock.h"
#include "broker/env/scope.h"
#include "sim/guest/files/byte_box.h"
#include "sim/guest/files/file.h"

namespace faultline::guest {

class CounterFile final : public File {
 public:
  CounterFile(uint64_t value, bool is_semaphore) : value_(value), is_semaphore_(is_semaphore) {}
  uint32_t events() const override;
  uint64_t changes() const override { return changes_; }
  mode_t type() const override;
  int64_t read(size_t size_max, std::string& to, bool keep) override;
  int64_t write(std::string_view bytes) override;

 private:
  uint64_t value_;
  uint64_t changes_ = 0;
  const bool is_semaphore_;
};

class TimerFile final : public File {
 public:
  // `on_change` is called when the timer expires.
  TimerFile(Executor& executor, Clock& clock, Timers& timers, std::function<void()> on_change);
  uint32_t events() const override;
  uint64_t changes() const override { return changes_; }
  mode_t type() const override;
  int64_t read(size_t size_max, std::string& to, bool keep) override;

  // Expires at `next`, and then every `every` unless that is 0. far_future() disarms the timer.
  void set(Instant next, Duration every);
  Duration left() const;
  Duration every() const { return every_; }

 private:
  Task<void> tick(uint64_t setting);

  Executor& executor_;
  Clock& clock_;
  Timers& timers_;
  const std::function<void()> on_change_;
  Instant next_ = Instant::far_future();
  Duration every_;
  uint64_t setting_ = 0;  // counts calls of set(); a tick() for an earlier setting ends
  uint64_t ticks_ = 0;
  uint64_t changes_ = 0;
  Scope scope_;  // last member: its tasks use the others
};

// Delivers signals that the guest blocks. Bit n-1 of `signals` stands for signal n.
class SignalFile final : public File {
 public:
  explicit SignalFile(uint64_t signals) : signals_(signals) {}
  uint32_t events() const override;
  uint64_t changes() const override { return changes_; }
  mode_t type() const override;
  int64_t read(size_t size_max, std::string& to, bool keep) override;

  void set(uint64_t signals) { signals_ = signals; }
  // Returns false if the file does not take this signal.
  bool deliver(int signal);

 private:
  uint64_t signals_;
  uint64_t changes_ = 0;
  std::deque<int> pending_;
};

// An inotify instance. It reports no change of any file, only that a watch was removed: programs
// use that event to wake the thread that reads.
class WatchFile final : public File {
 public:
  uint32_t events() const override;
  uint64_t changes() const override { return changes_; }
  mode_t type() const override { return 0; }
  int64_t read(size_t size_max, std::string& to, bool keep) override;

  // Returns the number of the watch, which is the same for the same `path`.
  int add(const std::string& path);
  // Returns false if there is no such watch.
  bool remove(int watch);

 private:
  std::map<std::string, int> watches_;
  int last_watch_ = 0;
  uint64_t changes_ = 0;
  ByteBox unread_;
};

class ChanceFile final : public File {
 public:
  explicit ChanceFile(std::function<uint64_t()> random) : random_(std::move(random)) {}
  uint32_t events() const override;
  mode_t type() const override;
  int64_t read(size_t size_max, std::string& to, bool keep) override;

 private:
  const std::function<uint64_t()> random_;
};

class TextFile final : public File {
 public:
  explicit TextFile(std::string text) : text_(std::move(text)) {}
  uint32_t events() const override;
  mode_t type() const override;
  int64_t size() const override { return static_cast<int64_t>(text_.size()); }
  int64_t read(size_t size_max, std::string& to, bool keep) override;
  int64_t seek(int64_t offset, int whence) override;

 private:
  const std::string text_;
  size_t position_ = 0;
};

// A standard stream that the guest prints to.
class OutputFile final : public File {
 public:
  explicit OutputFile(std::function<void(std::string_view)> print) : print_(std::move(print)) {}
  uint32_t events() const override;
  mode_t type() const override;
  int64_t write(std::string_view bytes) override;

 private:
  const std::function<void(std::string_view)> print_;
};

// A file of the real kernel that the guest put in place of one of the simulator's (dup2). Calls are
// passed on to the kernel.
class KernelFile final : public File {
 public:
  uint32_t events() const override;
  mode_t type() const override { return 0; }
};

class DatagramFile final : public File {
 public:
  uint32_t events() const override;
  mode_t type() const override;
  uint64_t changes() const override { return changes_; }
  int64_t read(size_t size_max, std::string& to, bool keep) override;
  int64_t write(std::string_view bytes) override { return static_cast<int64_t>(bytes.size()); }

  void deliver(std::string datagram);

  SocketAddress peer;  // the last destination, which is also the source of all replies

 private:
  std::deque<std::string> unread_;
  uint64_t changes_ = 0;
};

}  // namespace faultline::guest
