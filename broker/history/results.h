// SPDX-License-Identifier: Apache-2.0
// Events that show what a program needs, and from which its results are matched with its inputs.
// See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

// The program is about to read or send the record with this digest, which contains these ids. The
// first is the id of the record itself.
struct IdsFound {
  static constexpr MessageSpec kSpec = event_spec("app.ids_found");
  static constexpr EventType kType = event_type<IdsFound>(0x126d, kSpec);
  uint64_t digest = 0;
  std::vector<uint64_t> ids;  // hashes
  bool is_sent = false;
  void wire(auto& a) {
    a.field("digest", digest);
    a.field("ids", ids);
    a.field("sent", is_sent);
  }
};

// The process has learned for the first time that a topic which it asked for does not exist.
struct TopicMissed {
  static constexpr MessageSpec kSpec = event_spec("app.topic_missed");
  static constexpr EventType kType = event_type<TopicMissed>(0x126e, kSpec);
  std::string topic;
  void wire(auto& a) { a.field("topic", topic); }
};

// The client starts its command for one input. `id` is the hash of `number`, as in IdsFound.
struct InputOffered {
  static constexpr MessageSpec kSpec = event_spec("app.input_offered");
  static constexpr EventType kType = event_type<InputOffered>(0x1276, kSpec);
  int64_t number = 0;
  uint64_t id = 0;
  void wire(auto& a) {
    a.field("number", number);
    a.field("id", id);
  }
};

// That command has ended. Exit code 0 means that the service has accepted the input.
struct InputAnswered {
  static constexpr MessageSpec kSpec = event_spec("app.input_answered");
  static constexpr EventType kType = event_type<InputAnswered>(0x1277, kSpec);
  int64_t number = 0;
  uint64_t id = 0;
  int32_t code = 0;
  void wire(auto& a) {
    a.field("number", number);
    a.field("id", id);
    a.field("code", code);
  }
};

struct ListedLine {
  std::vector<uint64_t> ids;  // one for each occurrence
  void wire(auto& a) { a.field("ids", ids); }
};

// The list of a client with `results_of` no longer changes. It is empty if the command fails.
struct ResultsListed {
  static constexpr MessageSpec kSpec = event_spec("app.results_listed");
  static constexpr EventType kType = event_type<ResultsListed>(0x1278, kSpec);
  std::vector<ListedLine> lines;  // those with ids
  bool has_failed = false;
  void wire(auto& a) {
    a.field("lines", lines);
    a.field("failed", has_failed);
  }
};

// The process listens at a port, or has tried an address that is no machine of the scenario.
struct AddressUsed {
  static constexpr MessageSpec kSpec = event_spec("app.address_used");
  static constexpr EventType kType = event_type<AddressUsed>(0x1279, kSpec);
  static constexpr std::string_view kListens = "listens";
  static constexpr std::string_view kRefused = "refused";
  static constexpr std::string_view kAnswered = "answered";
  std::string host;
  int32_t port = 0;
  std::string outcome;
  void wire(auto& a) {
    a.field("host", host);
    a.field("port", port);
    a.field("outcome", outcome);
  }
};

// The process has sent something that the brokers never accept, for the first time.
struct RequestUnsupported {
  static constexpr MessageSpec kSpec = event_spec("app.request_unsupported");
  static constexpr EventType kType = event_type<RequestUnsupported>(0x127a, kSpec);
  std::string api;   // its name in Kafka's protocol, or "TLS"
  std::string text;  // a clause, with the remedy
  void wire(auto& a) {
    a.field("api", api);
    a.field("text", text);
  }
};

}  // namespace faultline::history
