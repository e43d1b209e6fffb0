// SPDX-License-Identifier: Apache-2.0
// The time during which a client works: from `start` to `stop`, relative to the start of the
// scenario, or until its process is asked to stop. A process that restarts within this time
// continues immediately.
#pragma once

#include <algorithm>
#include <string>

#include "broker/env/alarm.h"
#include "broker/env/env.h"
#include "broker/env/task.h"
#include "broker/history/clients.h"
#include "broker/history/work.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

class WorkingTime {
 public:
  // `begin`: time 0 of the scenario. `end`: when clients without a `stop` finish their work; it may
  // move. Null: never.
  WorkingTime(Env& env, const Client& client, Instant begin, const Instant* end = nullptr)
      : env_(env),
        start_(std::max(env.clock.now(), begin + client.start)),
        stop_(client.stop ? begin + *client.stop : Instant::far_future()),
        end_(end),
        alarm_(env.timers) {}

  Instant start() const { return start_; }
  Instant stop() const { return end_ == nullptr ? stop_ : std::min(stop_, *end_); }
  bool is_due() const { return env_.clock.now() >= stop(); }
  bool is_over() const { return is_asked_to_stop_ || is_due(); }

  // Completes at `time`, or when the process is asked to stop. Errors: kCancelled.
  Alarm::Sleep sleep_until(Instant time) {
    return alarm_.sleep_until(is_asked_to_stop_ ? Instant{} : time);
  }
  // Completes when the process is asked to stop, or immediately if that has happened.
  Task<void> rest() {
    while (!is_asked_to_stop_) {
      const Result<void> woken = co_await alarm_.sleep_until(Instant::far_future());
      if (!woken) co_return;
    }
  }
  void request_stop() {
    is_asked_to_stop_ = true;
    alarm_.ring();
  }

  void note_start(uint64_t number, const char* type) const {
    emit(env_.probe, number, history::ClientStarted{.type = type});
  }
  void note_work(uint64_t number, const auto& records, Duration each) const {
    if (records.empty() || each == Duration{}) return;
    history::WorkBegan work{std::ssize(records), each.ns * std::ssize(records), {}};
    for (const auto& record : records) {
      if (work.ends.empty() || work.ends.back().partition != record.partition ||
          work.ends.back().topic != record.topic)
        work.ends.push_back({record.topic, record.partition, 0});
      work.ends.back().offset = record.offset + 1;
    }
    emit(env_.probe, number, work);
  }
  // `worked`: contains the error that ended the work, if any.
  void note_stop(uint64_t number, const Result<void>& worked = {}) const {
    using Stopped = history::ClientStopped;
    std::string reason(is_asked_to_stop_ ? Stopped::kAsked : Stopped::kTimeIsUp);
    if (!worked) reason = worked.error().to_string();
    emit(env_.probe, number, Stopped{.reason = std::move(reason)});
  }

 private:
  Env& env_;
  const Instant start_;
  const Instant stop_;
  const Instant* const end_;
  bool is_asked_to_stop_ = false;
  Alarm alarm_;
};

}  // namespace faultline::scenarios
