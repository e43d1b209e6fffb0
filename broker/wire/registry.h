// SPDX-License-Identifier: Apache-2.0
// All described messages by name, kind and number, for code that does not know their types:
// printing captured bytes, and tests that must cover every message. Request handlers use the types
// directly.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "broker/base/notation.h"
#include "broker/base/notation_print.h"
#include "broker/base/notation_schema.h"
#include "broker/base/result.h"

namespace faultline::wire {

enum class MessageKind : uint8_t {
  kRequest,
  kResponse,
  kMetadataRecord,     // value in __cluster_metadata, after its prefix
  kControlRecord,      // value of a control record
  kGroupRecord,        // key or value in __consumer_offsets, after its prefix
  kTransactionRecord,  // key or value in __transaction_state, after its prefix
  kShareRecord,        // key or value in __share_group_state, after its prefix
  kConsumerProtocol,   // opaque bytes inside group requests, after their version
};

struct MessageInfo {
  MessageKind kind = {};
  MessageSpec spec;
  Result<std::string> (*print)(const Slice& body, int version, PrintStyle style) = nullptr;
  const notation::Type& (*type)() = nullptr;
  // Decodes the message in the visitor's version, and calls the visitor for each field.
  Result<void> (*visit)(const Slice& body, FieldVisitor& visitor) = nullptr;

  std::vector<SchemaField> schema() const { return schema_of(type()); }

  template <class M>
  static constexpr MessageInfo of(MessageKind kind);
};

std::span<const MessageInfo> all_messages();

// Return nullptr if there is no such message. `type` is the API key or the record type.
const MessageInfo* find_message(MessageKind kind, int type);
const MessageInfo* find_message(std::string_view name);

}  // namespace faultline::wire
