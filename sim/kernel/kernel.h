// SPDX-License-Identifier: Apache-2.0
// Kernel: virtual time and the event loop of a world. It fires timed events in order of (time,
// sequence) and runs ready fibers as the Chooser picks them; idle time is skipped. It does not know
// about networks, disks or programs. One kernel is one world; a process may have several. Not
// thread-safe, and needs no threads.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "broker/base/intrusive_list.h"
#include "broker/base/time.h"
#include "sim/kernel/chooser.h"
#include "sim/kernel/event_sink.h"
#include "sim/kernel/timing_wheel.h"

namespace faultline::sim {

class Processor;

class Kernel {
 public:
  // `sink` must outlive the kernel. Every random draw of the world derives from `seed`.
  Kernel(uint64_t seed, std::unique_ptr<Chooser> chooser, EventSink& sink);
  Kernel(const Kernel&) = delete;
  Kernel& operator=(const Kernel&) = delete;

  uint64_t seed() const { return seed_; }
  // Continues with another seed and another chooser: an alternative future of the same past.
  void reseed(uint64_t seed, std::unique_ptr<Chooser> chooser);
  Instant now() const { return now_; }

  // Runs everything that happens up to and including `limit`, then sets the time to `limit` unless
  // the kernel was stopped.
  void run_until(Instant limit);
  // Makes run_until() return before the next event or fiber. Only the first reason is kept.
  void stop(std::string reason);
  bool is_stopped() const { return !stop_reason_.empty(); }
  const std::string& stop_reason() const { return stop_reason_; }

  // A time before now() counts as now().
  void schedule(TimedEvent& event, Instant time) {
    wheel_.insert(event, time < now_ ? now_ : time);
  }
  void cancel(TimedEvent& event) { wheel_.cancel(event); }
  uint64_t pending_events() const { return wheel_.size(); }

  // --- causes: which event led to what is happening ---
  EventId cause() const { return cause_; }
  void set_cause(EventId cause) { cause_ = cause; }
  // Records an event of `node` with cause() as its cause. The event then becomes the cause of what
  // follows.
  EventId emit(int32_t node, int64_t time_ns, const EventType& type, uint64_t entity,
               const EventPayload& payload) {
    cause_ = sink_.record(time_ns, node, type, entity, cause_, payload);
    return cause_;
  }
  bool wants_details() const { return sink_.wants_details(); }
  std::span<uint8_t> payload_room() { return sink_.payload_room(); }

  // --- for Processor ---
  void add_runnable(Processor& processor);

  // The ids of the fibers chosen so far, for all choices between two or more ready fibers.
  const std::vector<uint64_t>& choice_log() const { return choice_log_; }
  void keep_no_choices() { keeps_choices_ = false; }
  bool is_replay_on_track() const { return chooser_->is_on_track(); }
  uint64_t resumes() const { return resumes_; }
  uint64_t events_fired() const { return events_fired_; }

 private:
  bool fire_next(Instant limit);
  bool has_runnable_fiber();
  void run_one_fiber();
  Fiber& pick_fiber();

  uint64_t seed_;
  std::unique_ptr<Chooser> chooser_;
  EventSink& sink_;
  Instant now_{};
  EventId cause_ = 0;
  uint64_t resumes_ = 0;
  uint64_t events_fired_ = 0;
  std::string stop_reason_;
  bool keeps_choices_ = true;
  std::vector<uint64_t> choice_log_;
  std::vector<Fiber*> candidates_;  // scratch space of pick_fiber()
  TimingWheel wheel_;
  IntrusiveList<Processor, struct RunnableTag> runnable_;
};

}  // namespace faultline::sim
