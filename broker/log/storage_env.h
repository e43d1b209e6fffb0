// SPDX-License-Identifier: Apache-2.0
// StorageEnv: the ports of Env that logs need. It has no network, so that tools can read a log
// directory without one.
#pragma once

#include "broker/env/env.h"

namespace faultline::log {

struct StorageEnv {
  Executor& executor;
  Clock& clock;
  Timers& timers;
  Disk& disk;
  Random& random;
  Cpu& cpu;
  Probe& probe;

  // As Env::let_others_run().
  SleepUntil let_others_run() { return timers.sleep_until(clock.now()); }

  StorageEnv with(Probe& other) const {
    return {executor, clock, timers, disk, random, cpu, other};
  }

  static StorageEnv of(Env& env) {
    return {env.executor, env.clock, env.timers, env.disk, env.random, env.cpu, env.probe};
  }
};

}  // namespace faultline::log
