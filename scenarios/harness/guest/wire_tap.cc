// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/wire_tap.h"

#include <utility>

#include "scenarios/harness/guest/streams_heartbeat.h"

namespace faultline::scenarios {
namespace {

const wire::ApiInfo* tapped_api(wire::ApiKey key) {
  return key == kStreamsHeartbeat.key ? &kStreamsHeartbeat
                                      : wire::find_api(static_cast<int16_t>(key));
}

}  // namespace

void WireTap::sent(uint64_t connection, std::string_view bytes, int32_t node) {
  Connection& tapped = connections_[connection];
  tapped.node = node;
  tapped.out.feed(Slice::copy_of(bytes));
  for (auto frame = tapped.out.next(); frame && *frame; frame = tapped.out.next())
    on_request(connection, tapped, **frame);
}

void WireTap::received(uint64_t connection, std::string_view bytes) {
  Connection& tapped = connections_[connection];
  tapped.in.feed(Slice::copy_of(bytes));
  for (auto frame = tapped.in.next(); frame && *frame; frame = tapped.in.next())
    on_answer(tapped, **frame);
}

void WireTap::disconnected(uint64_t connection, bool is_by_client) {
  const auto ended = connections_.extract(connection);
  if (!ended) return;
  std::vector<int64_t> unanswered;
  for (const auto& [id, exchange] : ended.mapped().exchanges)
    unanswered.push_back(static_cast<int64_t>(exchange.number));
  for (WireListener* listener : listeners_)
    listener->on_disconnect(ended.mapped().node, is_by_client, unanswered);
}

void WireTap::end() {
  for (WireListener* listener : listeners_) listener->on_end();
}

void WireTap::on_request(uint64_t number, Connection& connection, const Slice& frame) {
  const Result<wire::ReceivedRequest> request = wire::parse_request(frame);
  const wire::ApiInfo* const api =
      request ? tapped_api(wire::ApiKey{request->header.api_key}) : nullptr;
  if (api == nullptr) return;
  if (!api->has_version(request->header.api_version)) {
    for (WireListener* listener : listeners_)
      listener->on_unknown_version(*api, request->header.api_version);
    return;
  }
  const Exchange exchange{.number = ++last_exchange_,
                          .connection = number,
                          .api = api->key,
                          .version = request->header.api_version,
                          .client_id = request->header.client_id.value_or(""),
                          .node = connection.node};
  connection.exchanges[request->header.correlation_id] = exchange;
  for (WireListener* listener : listeners_) listener->on_request(exchange, request->body);
}

void WireTap::on_answer(Connection& connection, const Slice& frame) {
  if (frame.size() < sizeof(int32_t)) return;
  const auto asked = connection.exchanges.extract(load_big_endian<int32_t>(frame.data()));
  if (!asked) return;  // response to an unknown request
  const Exchange& exchange = asked.mapped();
  const Result<wire::ReceivedResponse> answer =
      wire::parse_response(frame, *tapped_api(exchange.api), exchange.version);
  if (!answer) return;
  for (WireListener* listener : listeners_) listener->on_answer(exchange, answer->body);
}

}  // namespace faultline::scenarios
