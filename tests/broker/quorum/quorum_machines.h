// SPDX-License-Identifier: Apache-2.0
// Several controllers on one in-memory network with one clock, each with its own disk. Runs the
// metadata quorum, and the active controller on top of it.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "broker/controller/active_controller.h"
#include "broker/env/local_executor.h"
#include "broker/log/log_manager.h"
#include "broker/quorum/metadata_quorum.h"
#include "tests/support/hand_ports.h"
#include "tests/support/manual_timers.h"
#include "tests/support/memory_disk.h"
#include "tests/support/memory_network.h"

namespace faultline::quorum {

class QuorumMachines {
 public:
  explicit QuorumMachines(int controllers);

  // Adjusts the configuration of controllers that start later.
  std::function<void(QuorumConfig& config)> configure = [](QuorumConfig&) {};
  bool may_fail = false;  // otherwise, a controller that reports an error fails the test
  static Endpoint endpoint_of(int id) { return {"localhost", static_cast<uint16_t>(9190 + id)}; }

  void start(int controller);
  void kill(int controller);                       // the disk keeps all writes
  void lose_power(int controller, uint64_t seed);  // the disk may lose unflushed writes
  void lose_disk(int controller);                  // the next start finds an empty disk
  void advance(Duration by);
  // Advances time until the condition holds. Returns false after a minute.
  bool wait_for(const std::function<bool()>& condition);
  int active() const;  // the active controller; -1: none
  Instant now() { return clock_.now(); }
  // Returns how many requests for votes this controller has received.
  int votes_asked(int id) { return at(id).votes_asked; }

  // Runs a task to its end while time passes.
  template <class T>
  T await(Task<T> task) {
    std::optional<T> result;
    Scope scope(executor_);
    scope.spawn(run(std::move(task), &result));
    EXPECT_TRUE(wait_for([&result] { return result.has_value(); }));
    return std::move(*result);
  }

  // Runs a task until the condition holds, and cancels it.
  template <class T>
  void cancel_when(Task<T> task, const std::function<bool()>& condition) {
    std::optional<T> result;
    Scope scope(executor_);
    scope.spawn(run(std::move(task), &result));
    EXPECT_TRUE(wait_for(condition));
    EXPECT_FALSE(result.has_value());
    scope.cancel();
    EXPECT_TRUE(wait_for([&result] { return result.has_value(); }));
  }

  // Runs several tasks in parallel. Calls `meanwhile` repeatedly after they have started.
  template <class T>
  std::vector<T> await_all(std::vector<Task<T>> tasks, const std::function<void()>& meanwhile) {
    std::vector<std::optional<T>> results(tasks.size());
    Scope scope(executor_);
    for (size_t i = 0; i < tasks.size(); ++i) scope.spawn(run(std::move(tasks[i]), &results[i]));
    executor_.run_until_idle();
    std::vector<T> all;
    for (std::optional<T>& result : results) {
      EXPECT_TRUE(wait_for([&] {
        meanwhile();
        return result.has_value();
      }));
      all.push_back(std::move(*result));
    }
    return all;
  }

  MetadataQuorum& metadata(int controller) { return *at(controller).metadata; }
  log::Log& log(int id) { return *at(id).logs->find({kMetadataTopic, 0}); }
  testing::MemoryDisk& disk(int id) { return at(id).disk; }
  Uuid directory(int id) { return at(id).logs->meta().directory_id; }
  controller::ActiveController& controller(int id) { return *at(id).controller; }

 private:
  class SeededRandom final : public Random {
   public:
    explicit SeededRandom(uint64_t seed) : seed_(seed) {}
    uint64_t next(uint64_t stream) override { return mix(seed_, stream, 0, counter_++); }

   private:
    const uint64_t seed_;
    uint64_t counter_ = 0;
  };
  struct Machine {
    int id = 0;
    testing::MemoryDisk disk;
    std::string directory = "kafka";
    std::unique_ptr<SeededRandom> random;
    std::unique_ptr<Env> env;
    std::unique_ptr<log::LogManager> logs;
    std::unique_ptr<MetadataQuorum> metadata;
    Mutex deciding;
    std::unique_ptr<controller::ActiveController> controller;
    std::unique_ptr<Listener> listener;
    std::unique_ptr<Scope> scope;
    bool is_up = false;
    int votes_asked = 0;
  };

  template <class T>
  static Task<void> run(Task<T> task, std::optional<T>* result) {
    T value = co_await std::move(task);
    result->emplace(std::move(value));
  }
  Task<void> live(Machine* machine);
  static Task<void> accept(Machine* machine);
  static Task<void> serve(Machine* machine, std::unique_ptr<Stream> stream);
  Machine& at(int id) { return *machines_[static_cast<size_t>(id - 1)]; }

  LocalExecutor executor_;
  testing::HandClock clock_;
  testing::ManualTimers timers_{clock_};
  testing::MemoryNetwork network_;
  testing::FreeCpu cpu_;
  testing::SilentProbe probe_;
  std::map<int32_t, Endpoint> voters_;
  std::vector<std::unique_ptr<Machine>> machines_;
};

}  // namespace faultline::quorum
