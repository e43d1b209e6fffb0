// SPDX-License-Identifier: Apache-2.0
// HeldEvents: a probe that keeps the events of a log until it is known whether the broker uses that
// log. Events name only node and partition, so those of a second copy would contradict the first.
#pragma once

#include <utility>
#include <vector>

#include "broker/env/probe.h"

namespace faultline::log {

class HeldEvents final : public Probe {
 public:
  explicit HeldEvents(Probe& target) : target_(target) {}

  // Returns 0 for an event that is held.
  EventId emit(const EventType& type, uint64_t entity, const EventPayload& payload) override {
    if (is_released_) return target_.emit(type, entity, payload);
    events_.push_back({&type, entity, Slice::copy_of(payload.bytes)});
    return 0;
  }
  bool wants_details() const override { return target_.wants_details(); }

  // Emits the events so far, and all later ones at once.
  void release() {
    is_released_ = true;
    for (const Event& event : std::exchange(events_, {}))
      target_.emit(*event.type, event.entity, event.bytes.view());
  }

 private:
  struct Event {
    const EventType* type;
    uint64_t entity;
    Slice bytes;
  };

  Probe& target_;
  std::vector<Event> events_;
  bool is_released_ = false;
};

}  // namespace faultline::log
