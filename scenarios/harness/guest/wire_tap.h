// SPDX-License-Identifier: Apache-2.0
// WireTap: extracts requests and responses from the connections of an external client. A request is
// reported when the client writes it, a response when the client has read it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

#include "broker/wire/frame.h"

namespace faultline::scenarios {

struct Exchange {
  uint64_t number = 0;  // counts all requests of the client, from 1
  uint64_t connection = 0;
  wire::ApiKey api{};
  int version = 0;
  std::string client_id;
  int32_t node = -1;  // at the other end; -1: unknown

  template <class Message>
  Result<Message> read(const Slice& body) const {
    return Codec<Message>::decode(body, version);
  }
};

// Handles the APIs that it knows and ignores all others.
class WireListener {
 public:
  virtual ~WireListener() = default;
  virtual void on_request(const Exchange& exchange, const Slice& body) = 0;
  virtual void on_answer(const Exchange& exchange, const Slice& body) = 0;
  virtual void on_unknown_version(const wire::ApiInfo&, int /*version*/) {}
  virtual void on_end() {}  // the process has ended; there will be no more responses
  virtual void on_disconnect(int32_t /*node*/, bool /*is_by_client*/,
                             const std::vector<int64_t>& /*unanswered*/) {}
};

class WireTap {
 public:
  // The listeners are called in this order. They must outlive the tap.
  explicit WireTap(std::vector<WireListener*> listeners) : listeners_(std::move(listeners)) {}

  // `node`: the one at the other end of the connection.
  void sent(uint64_t connection, std::string_view bytes, int32_t node = -1);
  void received(uint64_t connection, std::string_view bytes);
  // Does nothing if the connection is unknown, or has ended already.
  void disconnected(uint64_t connection, bool is_by_client);
  void end();

 private:
  static constexpr size_t kFrameMax = size_t{1} << 30;
  struct Connection {
    wire::FrameAssembler out{kFrameMax};
    wire::FrameAssembler in{kFrameMax};
    int32_t node = -1;
    std::map<int32_t, Exchange> exchanges;  // by correlation id
  };

  void on_request(uint64_t number, Connection& connection, const Slice& frame);
  void on_answer(Connection& connection, const Slice& frame);

  const std::vector<WireListener*> listeners_;
  std::map<uint64_t, Connection> connections_;
  uint64_t last_exchange_ = 0;
};

}  // namespace faultline::scenarios
