// SPDX-License-Identifier: Apache-2.0
// Events of share groups (KIP-932): which member has which records, and what became of them. The
// leader of the partition emits all but ShareHeard. See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>

#include "broker/base/ids.h"
#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

// The leader has read the progress of the group. Nobody has any record now.
struct ShareBegan {
  static constexpr MessageSpec kSpec = event_spec("share.began");
  static constexpr EventType kType = event_type<ShareBegan>(0x1180, kSpec);
  std::string group;
  std::string topic;
  int32_t partition = 0;
  Offset start = 0;  // everything before it is finished
  int16_t deliveries_max = 0;
  int64_t lock_ms = 0;  // a member loses a record after this time
  void wire(auto& a) {
    a.field("group", group);
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("start", start);
    a.field("deliveries_max", deliveries_max);
    a.field("lock_ms", lock_ms);
  }
};

// The leader forgets who has which records, because it could not store a change or the progress of
// the group was deleted.
struct ShareDropped {
  static constexpr MessageSpec kSpec = event_spec("share.dropped");
  static constexpr EventType kType = event_type<ShareDropped>(0x1184, kSpec);
  std::string group;
  std::string topic;
  int32_t partition = 0;
  void wire(auto& a) {
    a.field("group", group);
    a.field("topic", topic);
    a.field("partition", partition);
  }
};

// A member gets these records to work on.
struct ShareTaken {
  static constexpr MessageSpec kSpec = event_spec("share.taken");
  static constexpr EventType kType = event_type<ShareTaken>(0x1181, kSpec);
  std::string group;
  std::string topic;
  int32_t partition = 0;
  Offset start = 0;
  Offset end = 0;
  std::string member;
  int16_t deliveries = 0;  // including this one
  void wire(auto& a) {
    a.field("group", group);
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("start", start);
    a.field("end", end);
    a.field("member", member);
    a.field("deliveries", deliveries);
  }
};

// The member does not have the records any more.
struct ShareEnded {
  static constexpr MessageSpec kSpec = event_spec("share.ended");
  static constexpr EventType kType = event_type<ShareEnded>(0x1182, kSpec);
  static constexpr std::string_view kAcknowledged = "acknowledged";
  static constexpr std::string_view kArchived = "archived";    // rejected, or delivered too often
  static constexpr std::string_view kAvailable = "available";  // for another member
  std::string group;
  std::string topic;
  int32_t partition = 0;
  Offset start = 0;
  Offset end = 0;
  std::string member;
  std::string state;
  std::string reason;  // see share_reasons.h
  void wire(auto& a) {
    a.field("group", group);
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("start", start);
    a.field("end", end);
    a.field("member", member);
    a.field("state", state);
    a.field("reason", reason);
  }
};

// A member has read this about the records in a response.
struct ShareHeard {
  static constexpr MessageSpec kSpec = event_spec("share.heard");
  static constexpr EventType kType = event_type<ShareHeard>(0x1183, kSpec);
  static constexpr std::string_view kMissing = "missing";    // acquired, but in none of the batches
  static constexpr std::string_view kFinished = "finished";  // accepted or rejected, without error
  std::string group;
  std::string topic;
  int32_t partition = 0;
  Offset start = 0;
  Offset end = 0;
  std::string what;
  void wire(auto& a) {
    a.field("group", group);
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("start", start);
    a.field("end", end);
    a.field("what", what);
  }
};

}  // namespace faultline::history
