// SPDX-License-Identifier: Apache-2.0
// What a program asks the brokers, and what they tell it. These events contain no keys, values,
// headers or credentials. See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

// A field of a message, under its name in Kafka's protocol.
struct MessageField {
  std::string name;
  std::string value;
  void wire(auto& a) {
    a.field("name", name);
    a.field("value", value);
  }
};

// What a message says about a partition or a topic. The first part of each message has no topic,
// and is about the whole.
struct MessagePart {
  std::string topic;
  int32_t partition = -1;
  std::string error;  // Kafka's name; empty: none
  std::vector<MessageField> fields;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("error", error);
    a.field("fields", fields);
  }
};

struct ProgramMessage {
  int64_t exchange = 0;  // counts the requests of one process, from 1
  std::string broker;
  std::string api;
  int32_t version = 0;
  std::vector<MessagePart> parts;
  void wire(auto& a) {
    a.field("exchange", exchange);
    a.field("broker", broker);
    a.field("api", api);
    a.field("version", version);
    a.field("parts", parts);
  }
};

// The program has written the last byte of a request.
struct RequestWritten {
  static constexpr MessageSpec kSpec = event_spec("app.request");
  static constexpr EventType kType = event_type<RequestWritten>(0x1273, kSpec);
  ProgramMessage message;
  bool needs_response = true;  // false with acks=0
  void wire(auto& a) {
    a.field("message", message);
    a.field("needs_response", needs_response);
  }
};

// The program has read the last byte of a response.
struct ResponseRead {
  static constexpr MessageSpec kSpec = event_spec("app.response");
  static constexpr EventType kType = event_type<ResponseRead>(0x1274, kSpec);
  ProgramMessage message;
  void wire(auto& a) { a.field("message", message); }
};

// The program has closed a connection to a broker, or has seen its end.
struct ConnectionEnded {
  static constexpr MessageSpec kSpec = event_spec("app.disconnected");
  static constexpr EventType kType = event_type<ConnectionEnded>(0x1275, kSpec);
  std::string broker;
  bool is_by_program = false;
  std::vector<int64_t> exchanges;  // those without a response
  void wire(auto& a) {
    a.field("broker", broker);
    a.field("is_by_program", is_by_program);
    a.field("exchanges", exchanges);
  }
};

}  // namespace faultline::history
