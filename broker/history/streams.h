// SPDX-License-Identifier: Apache-2.0
// Events of a fault-free reader of the topics of stream applications. See records.h for the rules
// of all events. These events contain whole records, because a stream is judged by its output.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "broker/base/bytes.h"
#include "broker/base/ids.h"
#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

// A committed record, as it was written. Also emitted for records that compaction removes later.
struct StreamRecordSeen {
  static constexpr MessageSpec kSpec = event_spec("stream.record_seen");
  static constexpr EventType kType = event_type<StreamRecordSeen>(0x1300, kSpec);
  std::string topic;
  int32_t partition = 0;
  Offset offset = 0;
  int64_t timestamp_ms = 0;
  std::optional<Slice> key;
  std::optional<Slice> value;
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("offset", offset);
    a.field("timestamp_ms", timestamp_ms);
    a.nullable("key", key);
    a.nullable("value", value);
  }
};

// The reader is about to request the end offsets of the topics, in order to read them completely.
// Records committed before this event are in the events that follow.
struct StreamsAsked {
  static constexpr MessageSpec kSpec = event_spec("stream.asked");
  static constexpr EventType kType = event_type<StreamsAsked>(0x1301, kSpec);
  int32_t levels = 0;  // of topics; derived topics come before their sources
  void wire(auto& a) { a.field("levels", levels); }
};

// The state of a task at this offset of its changelog: the entries that were committed before it.
struct StreamState {
  static constexpr MessageSpec kSpec = event_spec("stream.state");
  static constexpr EventType kType = event_type<StreamState>(0x1302, kSpec);
  std::string topic;  // the changelog
  int32_t partition = 0;
  Offset offset = 0;
  int64_t entries = 0;
  uint64_t digest = 0;
  std::string occasion;  // "restored": a task starts with it; "written", "given up": to disk
  void wire(auto& a) {
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("offset", offset);
    a.field("entries", entries);
    a.field("digest", digest);
    a.field("occasion", occasion);
  }
};

// A process of a stream has passed these inputs without a result.
struct StreamDiscarded {
  static constexpr MessageSpec kSpec = event_spec("stream.discarded");
  static constexpr EventType kType = event_type<StreamDiscarded>(0x1303, kSpec);
  int64_t records = 0;
  std::string flaw;     // why the last one was rejected; empty: they came too late for their window
  std::string kept_in;  // the topic to which they were written; may be empty
  void wire(auto& a) {
    a.field("records", records);
    a.field("flaw", flaw);
    a.field("kept_in", kept_in);
  }
};

}  // namespace faultline::history
