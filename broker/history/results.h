// SPDX-License-Identifier: Apache-2.0
// Events from which the results of a program are matched with its inputs. See records.h for the
// rules of all events.
#pragma once

#include <cstdint>
#include <string>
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

}  // namespace faultline::history
