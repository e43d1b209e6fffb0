// SPDX-License-Identifier: Apache-2.0
// The list of all described messages.
#include "broker/wire/registry.h"

#include <algorithm>
#include <iterator>

#include "broker/wire/message_list.h"

namespace faultline::wire {
namespace {

template <class M>
Result<std::string> print_as(const Slice& body, int version, PrintStyle style) {
  TRY_ASSIGN(const M message, Codec<M>::decode(body, version));
  return print(message, version, style);
}

template <class M>
Result<void> visit_as(const Slice& body, FieldVisitor& visitor) {
  TRY_ASSIGN(M message, Codec<M>::decode(body, visitor.version()));
  Codec<M>::visit(message, visitor);
  return {};
}

}  // namespace

template <class M>
constexpr MessageInfo MessageInfo::of(MessageKind kind) {
  return {kind, M::kSpec, print_as<M>, Codec<M>::type, visit_as<M>};
}

namespace {

constexpr auto kMessages = list_messages<MessageInfo>();

}  // namespace

std::span<const MessageInfo> all_messages() { return kMessages; }

const MessageInfo* find_message(MessageKind kind, int type) {
  const auto found = std::ranges::find_if(kMessages, [&](const MessageInfo& message) {
    return message.kind == kind && message.spec.type == type;
  });
  return found == std::end(kMessages) ? nullptr : &*found;
}

const MessageInfo* find_message(std::string_view name) {
  const auto found = std::ranges::find(
      kMessages, name, [](const MessageInfo& message) { return message.spec.name; });
  return found == std::end(kMessages) ? nullptr : &*found;
}

}  // namespace faultline::wire
