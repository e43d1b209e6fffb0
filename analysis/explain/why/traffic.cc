// SPDX-License-Identifier: Apache-2.0
#include "analysis/explain/why/traffic.h"

#include <deque>
#include <map>
#include <utility>

#include "analysis/explain/why/recorded_run.h"
#include "broker/wire/frame.h"
#include "broker/wire/messages/produce.h"
#include "broker/wire/registry.h"
#include "scenarios/harness/programs/applications.h"
#include "sim/net/wiretap.h"

namespace faultline::why {
namespace {

// One direction of a connection.
struct Direction {
  wire::FrameAssembler frames{kTrafficBytesMax};
  uint64_t written = 0;  // bytes of whole frames
  uint64_t read = 0;
  std::deque<std::pair<uint64_t, size_t>> unread;  // the end of each frame, and its exchange
};

struct Conversation {
  Direction requests;
  Direction responses;
  std::optional<size_t> handled;  // the exchange that the server has yet to answer
  bool is_foreign = false;
};

bool needs_response(const Exchange& exchange) {
  if (exchange.api != wire::ApiKey::kProduce) return true;
  const auto request = Codec<wire::ProduceRequest>::decode(exchange.request, exchange.version);
  return !request || request->acks != 0;
}

class Tap final : public sim::Wiretap, public sim::EventObserver {
 public:
  void on_event(const sim::EventView&) override { ++events_; }

  void on_write(const End& end, const Slices& bytes) override {
    Conversation& conversation = conversations_[end.connection];
    bytes_ += total_size(bytes);
    if (conversation.is_foreign || is_full()) return;
    Direction& direction = end.is_client ? conversation.requests : conversation.responses;
    // Copies, because some bytes belong to a simulated disk.
    for (const Slice& each : bytes) direction.frames.feed(Slice::copy_of(each.text()));
    conversation.is_foreign = !take_frames(end, conversation, direction);
  }

  void on_read(const End& end, size_t bytes) override {
    Conversation& conversation = conversations_[end.connection];
    (end.is_client ? conversation.responses : conversation.requests).read += bytes;
    if (!end.is_client) return handle_next(end, conversation);
    while (const std::optional<size_t> exchange = next_read(conversation.responses))
      note(Passage::kDelivered, *exchange, end);
  }

  bool is_full() const { return bytes_ > kTrafficBytesMax; }
  Traffic take() { return std::move(traffic_); }

 private:
  static std::optional<size_t> next_read(Direction& direction) {
    if (direction.unread.empty() || direction.unread.front().first > direction.read)
      return std::nullopt;
    const size_t exchange = direction.unread.front().second;
    direction.unread.pop_front();
    return exchange;
  }

  void note(Passage::Stage stage, size_t exchange, const End& end) {
    traffic_.passages.push_back({stage, exchange, events_, (end.time - Instant{}).ns});
  }

  Result<void> take_frames(const End& end, Conversation& conversation, Direction& direction) {
    while (true) {
      TRY_ASSIGN(const std::optional<Slice> frame, direction.frames.next());
      if (!frame) return {};
      direction.written += wire::kFrameLengthSize + frame->size();
      TRY(end.is_client ? take_request(end, conversation, *frame)
                        : take_response(end, conversation, *frame));
    }
  }

  Result<void> take_request(const End& end, Conversation& conversation, const Slice& frame) {
    TRY_ASSIGN(const wire::ReceivedRequest request, wire::parse_request(frame));
    if (!request.version_is_known) return fail(ErrorCode::kUnsupported);
    const size_t exchange = traffic_.exchanges.size();
    traffic_.exchanges.push_back({end.connection, end.node.value, end.peer.value, request.api->key,
                                  request.header.api_version, request.body, std::nullopt});
    conversation.requests.unread.emplace_back(conversation.requests.written, exchange);
    note(Passage::kSent, exchange, end);
    return {};
  }

  Result<void> take_response(const End& end, Conversation& conversation, const Slice& frame) {
    const std::optional<size_t> handled = std::exchange(conversation.handled, std::nullopt);
    if (!handled) return fail(ErrorCode::kCorrupt);
    Exchange& exchange = traffic_.exchanges[*handled];
    TRY_ASSIGN(const wire::ReceivedResponse response,
               wire::parse_response(frame, wire::api_info(exchange.api), exchange.version));
    exchange.response = response.body;
    conversation.responses.unread.emplace_back(conversation.responses.written, *handled);
    note(Passage::kAnswered, *handled, end);
    handle_next(end, conversation);
    return {};
  }

  // A server handles the requests of a connection one at a time.
  void handle_next(const End& end, Conversation& conversation) {
    while (!conversation.handled) {
      const std::optional<size_t> next = next_read(conversation.requests);
      if (!next) return;
      traffic_.exchanges[*next].received_before = events_;
      note(Passage::kReceived, *next, end);
      if (needs_response(traffic_.exchanges[*next])) conversation.handled = next;
    }
  }

  Traffic traffic_;
  std::map<uint64_t, Conversation> conversations_;
  uint64_t events_ = 0;
  uint64_t bytes_ = 0;
};

std::string text_of(wire::MessageKind kind, const Exchange& exchange, const Slice& body,
                    PrintStyle style) {
  const wire::MessageInfo* const message = wire::find_message(kind, static_cast<int>(exchange.api));
  const Result<std::string> text = message->print(body, exchange.version, style);
  if (text) return *text;
  if (style != PrintStyle::kJson) return text.error().to_string();
  std::string json;
  append_json_string(json, text.error().to_string());
  return json;
}

}  // namespace

Result<Traffic> traffic_of(const sim::RunFile& run) {
  TRY_ASSIGN(const scenarios::Scenario scenario, scenario_of(run, "the recorded scenario"));
  if (scenarios::has_applications(scenario) || !scenario.cluster.has_own_brokers())
    return fail(ErrorCode::kUnsupported, "the run starts other programs");
  Tap tap;
  scenarios::RunOptions options;
  options.observer = &tap;
  options.wiretap = &tap;
  TRY(repeat(run, scenario, options));
  if (tap.is_full()) return fail(ErrorCode::kTooLarge, "the run has more than 512 MiB of traffic");
  return tap.take();
}

std::string request_text(const Exchange& exchange, PrintStyle style) {
  return text_of(wire::MessageKind::kRequest, exchange, exchange.request, style);
}

std::string response_text(const Exchange& exchange, PrintStyle style) {
  return text_of(wire::MessageKind::kResponse, exchange, exchange.response.value_or(Slice()),
                 style);
}

}  // namespace faultline::why
