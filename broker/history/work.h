// SPDX-License-Identifier: Apache-2.0
// Events of an application that works on records. See records.h for the rules of all events.
#pragma once

#include <vector>

#include "broker/history/commits.h"
#include "broker/history/reads.h"

namespace faultline::history {

// The application has received the records of one poll, and will not poll again for `duration_ns`.
struct WorkBegan {
  static constexpr MessageSpec kSpec = event_spec("client.work");
  static constexpr EventType kType = event_type<WorkBegan>(0x12c6, kSpec);
  int64_t records = 0;
  int64_t duration_ns = 0;
  std::vector<GroupOffset> ends;  // the offset after its last record of each partition
  void wire(auto& a) {
    a.field("records", records);
    a.field("duration_ns", duration_ns);
    a.field("ends", ends);
  }
};

// A consumer with application.commit has finished its work on this record.
struct RecordProcessed {
  static constexpr MessageSpec kSpec = event_spec("app.record_processed");
  static constexpr EventType kType = event_type<RecordProcessed>(0x1252, kSpec);
  std::string topic;
  int32_t partition = 0;
  Offset offset = 0;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("offset", offset);
  }
};

// A worker of a queue (KIP-932) has received these records.
struct ShareReceived {
  static constexpr MessageSpec kSpec = event_spec("client.share_received");
  static constexpr EventType kType = event_type<ShareReceived>(0x12c8, kSpec);
  std::string topic;
  int32_t partition = 0;
  int16_t deliveries = 0;  // including this one
  std::vector<PolledRecord> records;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("deliveries", deliveries);
    a.field("records", records);
  }
};

// The worker has accepted or rejected these offsets. Its broker may never learn of that.
struct ShareWorked {
  static constexpr MessageSpec kSpec = event_spec("client.share_worked");
  static constexpr EventType kType = event_type<ShareWorked>(0x12c9, kSpec);
  std::string topic;
  int32_t partition = 0;
  Offset start = 0;
  Offset end = 0;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("start", start);
    a.field("end", end);
  }
};

// The application wants no more records. Without a coordinator, ClientStopped may follow much
// later.
struct ClosingBegan {
  static constexpr MessageSpec kSpec = event_spec("client.closing");
  static constexpr EventType kType = event_type<ClosingBegan>(0x12c7, kSpec);
  std::string type;
  void wire(auto& a) { a.field("type", type); }
};

}  // namespace faultline::history
