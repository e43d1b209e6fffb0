// SPDX-License-Identifier: Apache-2.0
// Node: a simulated machine's processor and clocks, and the one process on it. The process is a
// Program that sees only its Env. Killing it destroys its frames wherever they wait, without any
// clean-up by the program; the program must survive that. Disk and network belong to the machine
// and outlive the process. The world notifies both of a kill or a power loss.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "broker/base/ids.h"
#include "broker/env/env.h"
#include "broker/env/scope.h"
#include "sim/faults/thread_choice.h"
#include "sim/node/node_ports.h"

namespace faultline::sim {

// Asks a program to hold one of its threads.
struct ThreadPause {
  ThreadChoice thread;
  uint64_t key = 0;  // of the random choices
  Duration length;
  std::function<bool()> is_over;  // it has ended, or was cancelled
  // `held` chooses the same thread and call without a draw.
  std::function<void(const std::string& where, const ThreadChoice& held)> begin;
};

// What a node runs. It is destroyed after its frames, so it may have a Scope as a member.
class Program {
 public:
  virtual ~Program() = default;
  // Runs the process. Returning is an orderly exit.
  virtual Task<void> run() = 0;
  // Asks run() to return soon. Programs that do not support this ignore it.
  virtual void request_stop() {}
  // Programs without real threads ignore this.
  virtual void pause_thread(const ThreadPause&) {}
  // Called just before a crash. A program that is watched from outside emits its last events.
  virtual void flush_events() {}
};

struct NodeConfig {
  NodeId id;
  std::string name;
  ClockConfig clock;
  CostTable costs;
  bool has_whims = false;   // enables Random::buggify()
  int32_t site_offset = 0;  // added to `id` in the kernel, on the network and in events
};

class Node {
 public:
  using ProgramFactory = std::function<std::unique_ptr<Program>(Env& env)>;

  Node(Kernel& kernel, const NodeConfig& config);
  ~Node();

  // Attaches the machine's ports. Call once, before start(). Both must outlive the node.
  void attach(Network& network, Disk& disk);

  // Starts a process. Requires that none is running.
  void start(const ProgramFactory& make_program);
  // Kills the process at this instant. Must not be called from one of its own fibers.
  void kill();
  bool is_running() const { return program_ != nullptr; }
  // True after run() has returned by itself, until the next start() or kill().
  bool has_exited() const { return has_exited_; }

  NodeId id() const { return config_.id; }
  const std::string& name() const { return config_.name; }
  Processor& processor() { return processor_; }
  Program* program() { return program_.get(); }
  Probe& probe() { return probe_; }
  Clock& clock() { return clock_; }
  // `on_exit` is called at the very end of a process that exits by itself. It may schedule further
  // actions, but must not restart the process.
  void set_on_exit(std::function<void()> on_exit) { on_exit_ = std::move(on_exit); }

  // Derives all further draws of the node's processes from this seed.
  void reseed(uint64_t seed) { random_.reseed(seed); }
  // Makes Random::buggify() return false from now on.
  void end_whims() { random_.end_whims(); }

  // Clock faults. True time is the kernel's.
  void step_wall_clock(Duration by);
  // Undoes all steps, as a time service would: the wall clock then shows its start time plus the
  // monotonic time.
  void set_wall_clock_right();
  void set_clock_drift(int64_t drift_ppb);
  void freeze_clock();
  void thaw_clock();

 private:
  static Task<void> run_program(Node* node);

  Kernel& kernel_;
  const NodeConfig config_;
  Processor processor_;
  NodeClock node_clock_;
  SimClock clock_;
  SimTimers timers_;
  SimRandom random_;
  SimProbe probe_;
  std::unique_ptr<Env> env_;
  bool has_exited_ = false;
  std::function<void()> on_exit_;
  std::unique_ptr<Program> program_;
  // Destroyed before the program, because it owns the program's frames.
  std::unique_ptr<Scope> scope_;
};

}  // namespace faultline::sim
