// SPDX-License-Identifier: Apache-2.0
// What the traffic of a program shows about its client library, besides the events that built-in
// clients emit, too. See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>

#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

// Names the producer or consumer whose events have this entity. `library` and `version` are empty
// if the library does not name itself (KIP-511).
struct ClientNamed {
  static constexpr MessageSpec kSpec = event_spec("app.client");
  static constexpr EventType kType = event_type<ClientNamed>(0x1269, kSpec);
  std::string client_id;
  std::string library;
  std::string version;
  void wire(auto& a) {
    a.field("client_id", client_id);
    a.field("library", library);
    a.field("version", version);
  }
};

// The record of the next SendInvoked has already waited: inside a library, as its timestamp shows,
// or for room in the buffer of a built-in producer.
struct SendDelayed {
  static constexpr MessageSpec kSpec = event_spec("app.send_delayed");
  static constexpr EventType kType = event_type<SendDelayed>(0x126a, kSpec);
  int64_t delay_ms = 0;
  void wire(auto& a) { a.field("delay_ms", delay_ms); }
};

// A send of a built-in producer has waited for buffer.memory, although most of that was the unused
// room of batches.
struct BatchesExhausted {
  static constexpr MessageSpec kSpec = event_spec("app.batches_exhausted");
  static constexpr EventType kType = event_type<BatchesExhausted>(0x12ca, kSpec);
  int64_t waited_ns = 0;
  void wire(auto& a) { a.field("waited_ns", waited_ns); }
};

// The library has sent records to this partition again, or has received an error for them.
struct SendRetried {
  static constexpr MessageSpec kSpec = event_spec("app.send_retried");
  static constexpr EventType kType = event_type<SendRetried>(0x126b, kSpec);
  std::string topic;
  int32_t partition = 0;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
  }
};

// From the next Polled on, this broker serves the consumer's fetches of the partition.
struct ReadFrom {
  static constexpr MessageSpec kSpec = event_spec("app.read_from");
  static constexpr EventType kType = event_type<ReadFrom>(0x126c, kSpec);
  std::string topic;
  int32_t partition = 0;
  int32_t broker = -1;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("broker", broker);
  }
};

}  // namespace faultline::history
