// SPDX-License-Identifier: Apache-2.0
// A recorded run and its file format, .flrun: what was run, the event types with the notation of
// their payloads (so that a program that knows none of them can print the file), the choice log,
// checkpoints and events. Works on bytes; the command line reads and writes the files.
//
//   file    = "flrun\r\n\x1a" version:u32 section* hash64-of-all-before:u64     (big-endian)
//   section = tag:u8 length:u64 bytes            tags unknown to a reader are skipped
//   event   = node:varint kind:uvarint time-delta:varlong id-delta:varlong entity:uvarint
//             id-minus-cause:varlong (0: none) payload-length:uvarint payload
// A delta is relative to the previous event; for ids, to the next number of that node.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "broker/base/bytes.h"
#include "broker/base/result.h"
#include "sim/trace/event_log.h"
#include "sim/trace/recorder.h"

namespace faultline::sim {

// A key of RunInfo::more: the release whose defaults the scenario has.
inline constexpr std::string_view kWrittenBy = "written by";

struct RunInfo {
  std::string scenario;  // makes the run repeatable from this file alone
  uint64_t seed = 0;
  std::string build;    // identifies the program that recorded the run
  std::string verdict;  // one word; details belong in `more`
  uint64_t event_count = 0;
  Fingerprint fingerprint;
  std::vector<std::pair<std::string, std::string>> more;  // in order; keys may repeat

  bool operator==(const RunInfo&) const = default;
};

// An event type as stored in a file.
struct TypeInfo {
  uint16_t id = 0;
  std::string name;
  std::string schema;  // the output of EventType::describe

  bool operator==(const TypeInfo&) const = default;
};

struct RunFile {
  RunInfo info;
  std::vector<TypeInfo> types;  // by id
  std::vector<uint64_t> choices;
  std::vector<Checkpoint> checkpoints;
  EventLog events;  // none, the newest, or all

  // Returns whether all events of the run are available.
  bool is_complete() const { return events.size() == info.event_count; }
  const TypeInfo* type(uint16_t id) const;
};

// Moves event count, fingerprint, types, checkpoints and events out of the recorder.
RunFile make_run(RunInfo info, std::vector<uint64_t> choices, Recorder&& recorder);

Slice encode_run(const RunFile& run);

// Fails with kUnsupported (another version), kTruncated, or kCorrupt (wrong checksum or structure,
// or the events do not match the fingerprint in the file).
Result<RunFile> decode_run(Bytes bytes);

}  // namespace faultline::sim
