// SPDX-License-Identifier: Apache-2.0
// Reader: the base of classes that follow a run with one public on() for each type of event.
#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/why/culprit/decisions.h"
#include "analysis/why/run_events.h"
#include "scenarios/check/event_bus.h"

namespace faultline::why {

class Reader {
 public:
  explicit Reader(const RunEvents& events) : events_(events) {}

  // Passes an event to the matching on() of `derived`, which is this object.
  template <class Derived>
  void read(Derived& derived, uint64_t index) {
    index_ = index;
    check::deliver(
        events_.at(index), [&derived](const auto& event)
          requires requires(Derived& reader) { reader.on(event); }
        { derived.on(event); });
  }
  // Reads up to the event `last`, or until there is a suspect.
  template <class Derived>
  std::optional<Decision> first_suspect(Derived& derived, uint64_t last) {
    for (uint64_t index = 0; index <= last && index < events_.size() && !suspect_; ++index)
      read(derived, index);
    return suspect_;
  }

 protected:
  int32_t node() const { return events_.header(index_).node; }
  int64_t now_ns() const { return events_.header(index_).time_ns; }
  std::string name() const { return name(node()); }
  std::string name(int32_t node) const { return events_.node_name(node); }
  static TopicPartition id_of(const auto& event) { return {event.topic, event.partition}; }
  static std::string name_of(const auto& event) { return id_of(event).to_string(); }
  static bool contains(const std::vector<int32_t>& nodes, int32_t node) {
    return std::ranges::find(nodes, node) != nodes.end();
  }
  Decision wrong_step(uint64_t index, std::string who, std::string what) const {
    return {.index = index,
            .time_ns = events_.header(index).time_ns,
            .who = std::move(who),
            .what = std::move(what),
            .kind = {},
            .is_wrong = true};
  }
  // Blames the node of the present event, unless there is a suspect already.
  void suspect(std::string what) {
    if (!suspect_) suspect_ = wrong_step(index_, name(), std::move(what));
  }

  const RunEvents& events_;
  uint64_t index_ = 0;
  std::optional<Decision> suspect_;
};

// A reader that looks for overdue steps, and must know whether a fault explains a wait.
class FaultAwareReader : public Reader {
 public:
  using Reader::Reader;

  void on(const history::FaultInjected& event) { faults_.insert(event.fault); }
  void on(const history::FaultHealed& event) {
    faults_.erase(event.fault);
    last_healed_ = index_;
  }

 protected:
  bool has_faults() const { return !faults_.empty(); }
  // Returns the event at which the last fault ended, or the first event of the run.
  uint64_t last_healed() const { return last_healed_; }

 private:
  std::set<uint32_t> faults_;
  uint64_t last_healed_ = 0;
};

}  // namespace faultline::why
