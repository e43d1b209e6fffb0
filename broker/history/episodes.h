// SPDX-License-Identifier: Apache-2.0
// Events for a search with episodes. See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>

#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

struct EpisodeBegan {
  static constexpr MessageSpec kSpec = event_spec("run.episode_began");
  static constexpr EventType kType = event_type<EpisodeBegan>(0x12b2, kSpec);
  int64_t number = 0;
  void wire(auto& a) { a.field("number", number); }
};

// The cluster has recovered from the faults of an episode, or its time for that is over.
struct EpisodeEnded {
  static constexpr MessageSpec kSpec = event_spec("run.episode_ended");
  static constexpr EventType kType = event_type<EpisodeEnded>(0x12b3, kSpec);
  int64_t recovery_ns = 0;
  std::string rule;  // the condition of recovery that does not hold; empty: all hold
  std::string observed;
  std::string bound;
  void wire(auto& a) {
    a.field("recovery_ns", recovery_ns);
    a.field("rule", rule);
    a.field("observed", observed);
    a.field("bound", bound);
  }
};

// For half a second or more, a thread of a real program has polled in vain or only woken itself.
struct ThreadBusy {
  static constexpr MessageSpec kSpec = event_spec("app.thread_busy");
  static constexpr EventType kType = event_type<ThreadBusy>(0x126f, kSpec);
  std::string thread;
  void wire(auto& a) { a.field("thread", thread); }
};

// What the batch is that a real broker has just appended: a marker, or the state of a transaction.
struct TransactionWritten {
  static constexpr MessageSpec kSpec = event_spec("log.transaction_written");
  static constexpr EventType kType = event_type<TransactionWritten>(0x12b5, kSpec);
  std::string topic;
  int32_t partition = 0;
  int64_t offset = 0;
  int64_t producer_id = -1;
  int32_t epoch = -1;
  std::string what;  // "commit marker", "abort marker", or Kafka's name of a state
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("offset", offset);
    a.field("producer_id", producer_id);
    a.field("epoch", epoch);
    a.field("what", what);
  }
};

}  // namespace faultline::history
