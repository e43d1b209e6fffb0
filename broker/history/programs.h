// SPDX-License-Identifier: Apache-2.0
// Events of third-party programs that run as clients. See records.h for the rules of all events.
#pragma once

#include <cstdint>
#include <string>

#include "broker/base/notation.h"
#include "broker/env/emit.h"
#include "broker/env/probe.h"

namespace faultline::history {

// The program printed a line, or ended with an unfinished one.
struct LinePrinted {
  static constexpr MessageSpec kSpec = event_spec("app.printed");
  static constexpr EventType kType = event_type<LinePrinted>(0x1260, kSpec);
  std::string text;
  void wire(auto& a) { a.field("text", text); }
};

// The program has ended, by itself with an exit code or by a signal.
struct ProgramEnded {
  static constexpr MessageSpec kSpec = event_spec("app.ended");
  static constexpr EventType kType = event_type<ProgramEnded>(0x1261, kSpec);
  int32_t code = 0;    // 128 plus the signal, as in shells
  std::string reason;  // why the simulator could not start or continue it; empty: no problem
  void wire(auto& a) {
    a.field("code", code);
    a.field("reason", reason);
  }
};

// The program reads a file of the host. On a host with another version of the file, the run
// differs.
struct FileRead {
  static constexpr MessageSpec kSpec = event_spec("app.file_read");
  static constexpr EventType kType = event_type<FileRead>(0x1262, kSpec);
  std::string path;
  int64_t size = 0;
  uint64_t digest = 0;
  void wire(auto& a) {
    a.field("path", path);
    a.field("size", size);
    a.field("digest", digest);
  }
};

// The program used a feature that the simulator does not have, for the first time. Most programs
// continue without it.
struct CallRefused {
  static constexpr MessageSpec kSpec = event_spec("app.call_refused");
  static constexpr EventType kType = event_type<CallRefused>(0x1263, kSpec);
  std::string call;
  std::string advice;
  void wire(auto& a) {
    a.field("call", call);
    a.field("advice", advice);
  }
};

// The program's progress: the number of its system calls, and a digest of them and their results.
struct ProgramProgress {
  static constexpr MessageSpec kSpec = event_spec("app.course");
  static constexpr EventType kType = event_type<ProgramProgress>(0x1264, kSpec);
  int64_t calls = 0;
  uint64_t digest = 0;
  void wire(auto& a) {
    a.field("calls", calls);
    a.field("digest", digest);
  }
};

// Within one second of simulated time, a thread has polled this many times without result. It does
// not wait for data, so it would keep a processor busy.
struct PolledInVain {
  static constexpr MessageSpec kSpec = event_spec("app.polled_in_vain");
  static constexpr EventType kType = event_type<PolledInVain>(0x1265, kSpec);
  int64_t times = 0;
  void wire(auto& a) { a.field("times", times); }
};

// The node starts a broker that is not this project's own.
struct BrokerStarted {
  static constexpr MessageSpec kSpec = event_spec("app.broker");
  static constexpr EventType kType = event_type<BrokerStarted>(0x1266, kSpec);
  std::string software;  // names and versions, such as "Apache Kafka 4.1.0, Java 17.0.15"
  void wire(auto& a) { a.field("software", software); }
};

// The program sent a record whose key and value it had already sent to this topic. A retry by its
// client library is reported only if it has another producer id or epoch. Records of transactions,
// which may have been aborted, are not reported.
struct SentAgain {
  static constexpr MessageSpec kSpec = event_spec("app.sent_again");
  static constexpr EventType kType = event_type<SentAgain>(0x1267, kSpec);
  EventId send = 0;   // its client.send_invoked event
  EventId first = 0;  // that of the first record with this key and value
  // "key 17, value paid"; only with the first repetition of a record.
  std::string record;
  void wire(auto& a) {
    a.field("send", send);
    a.field("first", first);
    a.field("record", record);
  }
};

// A record is at least 10 s older than the time of sending, by its timestamp: the program has
// chosen the timestamp, or the record has waited in the client. Retention goes by timestamps.
struct OldTimestamp {
  static constexpr MessageSpec kSpec = event_spec("app.old_timestamp");
  static constexpr EventType kType = event_type<OldTimestamp>(0x1268, kSpec);
  EventId send = 0;  // its client.send_invoked event
  std::string topic;
  int32_t partition = 0;
  int64_t age_ms = 0;
  void wire(auto& a) {
    a.field("send", send);
    a.field("topic", topic);
    a.field("partition", partition);
    a.field("age_ms", age_ms);
  }
};

}  // namespace faultline::history
