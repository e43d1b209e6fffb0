// SPDX-License-Identifier: Apache-2.0
// Reads frames, dispatches requests and writes responses.
#include "broker/server/connection.h"

#include "broker/server/controller_apis.h"
#include "broker/server/guards/rights.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/metrics/request_times.h"
#include "broker/server/scripted_errors.h"
#include "broker/server/server_events.h"
#include "broker/server/share_host.h"

namespace faultline::server {
namespace {

constexpr size_t kReadBytesMax = 1 << 20;

// Returns whether the bytes begin a TLS handshake. As a frame size, they would mean 369 MB.
bool begins_tls(const Slice& bytes) {
  return bytes.size() >= 2 && bytes.data()[0] == 0x16 && bytes.data()[1] == 0x03;
}

bool is_api_versions(const wire::ReceivedRequest& request) {
  return request.header.api_key == static_cast<int16_t>(wire::ApiKey::kApiVersions);
}

}  // namespace

ClientConnection::ClientConnection(BrokerContext& broker, std::unique_ptr<Stream> stream,
                                   const ClientListener& listener, std::string_view login_secret,
                                   uint64_t number)
    : broker_(broker),
      stream_(std::move(stream)),
      listener_(listener),
      number_(number),
      peer_(stream_->peer()),
      frames_(broker.settings.request_bytes_max),
      last_active_(broker.env.clock.now()) {
  if (listener.login)
    login_.emplace(Login::Parts{broker.env, broker.metadata, *listener.login, login_secret});
}

Task<void> ClientConnection::run() {
  const std::string reason = co_await serve();
  broker_.share.disconnected(number_);
  if (!reason.empty() && is_stranger())
    log_warn(broker_.env.probe, peer_.to_string() + " at " + listener_.name + ": " + reason);
  if (reason.empty() && !broker_.env.probe.wants_details()) co_return;
  ConnectionClosed event;
  event.peer = peer_.to_string();
  event.reason = reason.empty() ? "closed by the client" : reason;
  event.requests = requests_;
  emit(broker_.env.probe, number_, event);
}

std::optional<Instant> ClientConnection::idle_since() const {
  const bool waits_for_request = pending_read_ != nullptr && pending_read_->is_pending();
  const bool waits_for_reader = pending_write_ != nullptr && pending_write_->is_pending();
  if (!waits_for_request && !waits_for_reader) return std::nullopt;
  // A large request may take longer to arrive than a connection may be idle.
  return reserved > 0 ? std::max(last_active_, progress_.latest()) : last_active_;
}

void ClientConnection::close_idle() { end_waiting(ErrorCode::kTimedOut); }

void ClientConnection::stop() {
  is_stopping_ = true;
  end_waiting(ErrorCode::kClosed);
  broker_.request_memory.freed().ring();
}

void ClientConnection::end_waiting(ErrorCode code) {
  if (pending_read_ != nullptr && pending_read_->is_pending()) pending_read_->cancel(code);
  if (pending_write_ != nullptr && pending_write_->is_pending()) pending_write_->cancel(code);
  if (pending_sleep_ != nullptr && pending_sleep_->is_pending()) pending_sleep_->cancel(code);
}

Task<std::string> ClientConnection::serve() {
  while (!is_stopping_) {
    Result<std::optional<Slice>> frame = co_await read_frame();
    if (!frame) co_return frame.error().to_string();
    const std::optional<Slice>& request = *frame;
    if (!request) co_return std::string();
    if (++requests_ == 1) take_principal();
    const Instant arrived = broker_.env.clock.now();
    const ServedApi* served = nullptr;
    Reply reply;
    if (login_ && login_->concerns(*request)) {
      reply = login_->answer(*request);
    } else if ((served = begin_request(*request, reply)) != nullptr) {
      const bool is_scripted = broker_.config.scripted_errors != nullptr;
      Task<Reply> answer =
          is_scripted ? serve_scripted(served, broker_, info_of_request(), std::move(request_.body))
                      : served->serve(broker_, info_of_request(), std::move(request_.body));
      reply = co_await std::move(answer);
    }
    frame->reset();  // its memory is free while the client reads the response
    broker_.request_memory.give_back(*this);
    const bool is_end = reply.kind == Reply::Kind::kClose;
    const bool is_login = login_ && !login_->is_done();
    // The login has failed, or the client sent a request without one. Each attempt costs a delay.
    if (is_end && is_login) {
      const Result<void> slept = co_await ignore_client(listener_.login->failure_delay);
      if (!slept) co_return std::move(reply.reason);
    }
    if (is_end && reply.frame.empty()) co_return std::move(reply.reason);
    if (reply.kind != Reply::Kind::kNothing) {
      broker_.env.cpu.charge(Work::kNetworkByte, static_cast<int64_t>(total_size(reply.frame)));
      StreamWrite write = stream_->write(std::move(reply.frame));
      pending_write_ = &write;
      last_active_ = broker_.env.clock.now();
      const Result<void> written = co_await write;
      pending_write_ = nullptr;
      if (!written) co_return written.error().to_string();
    }
    if (served != nullptr) note_time(*served, reply, arrived);
    if (is_end) co_return std::move(reply.reason);
    if (reply.throttle > Duration{}) {
      const Result<void> slept = co_await ignore_client(reply.throttle);
      if (!slept) co_return slept.error().to_string();
    }
    last_active_ = broker_.env.clock.now();
  }
  co_return "the broker is shutting down";
}

// Returns whether the listener requires authentication and the client has not authenticated yet.
bool ClientConnection::is_stranger() const {
  if (login_) return !login_->is_done();
  return listener_.owner_of && requests_ == 0;
}

void ClientConnection::take_principal() {
  if (listener_.owner_of) principal_ = listener_.owner_of(*stream_);
  if (principal_.empty()) principal_ = kAnonymous;
}

[[gnu::noinline]] Task<Result<void>> ClientConnection::ignore_client(Duration time) {
  SleepUntil sleep = broker_.env.sleep(time);
  pending_sleep_ = &sleep;
  const Result<void> slept = co_await sleep;
  pending_sleep_ = nullptr;
  co_return slept;
}

Task<Result<std::optional<Slice>>> ClientConnection::read_frame() {
  while (true) {
    CO_TRY_ASSIGN(std::optional<Slice> frame, frames_.next());
    CO_TRY(check_size(frame ? frame->size() : frames_.expected()));
    if (frame) co_return frame;
    const bool needs_memory = frames_.expected() > 0 && reserved == 0;
    if (needs_memory) CO_TRY(co_await take_memory());
    StreamRead read = stream_->read(kReadBytesMax);
    pending_read_ = &read;
    Result<Slice> bytes = co_await read;
    pending_read_ = nullptr;
    if (has_stalled_)
      co_return fail(ErrorCode::kTimedOut, "the client stopped sending a request of " +
                                               std::to_string(reserved) +
                                               " bytes, and others waited for its memory");
    if (!bytes) co_return std::unexpected(bytes.error());
    if (bytes->empty()) {
      if (frames_.buffered() > 0) co_return fail(ErrorCode::kTruncated, "request cut off");
      co_return std::nullopt;
    }
    if (requests_ == 0 && frames_.buffered() == 0 && begins_tls(*bytes))
      co_return fail(ErrorCode::kUnsupported,
                     "the client speaks TLS, but listener " + listener_.name + " does not");
    broker_.env.cpu.charge(Work::kNetworkByte, static_cast<int64_t>(bytes->size()));
    frames_.feed(std::move(*bytes));
    if (reserved > 0) progress_.note(frames_.buffered(), broker_.env.clock.now());
  }
}

Result<void> ClientConnection::check_size(size_t bytes) const {
  const bool may_be_large = !login_ || login_->is_done();
  if (may_be_large || bytes <= listener_.login->request_bytes_max) return {};
  return fail(ErrorCode::kTooLarge,
              "frame of " + std::to_string(bytes) +
                  " bytes before the login, more than sasl.server.max.receive.size allows");
}

[[gnu::noinline]] Task<Result<void>> ClientConnection::take_memory() {
  const size_t wanted = frames_.expected();
  RequestMemory& memory = broker_.request_memory;
  while (!memory.try_take(*this, wanted)) {
    if (is_stopping_) co_return fail(ErrorCode::kClosed, "the broker is shutting down");
    const Instant look_again_at = memory.disconnect_stalled(wanted, broker_.env.clock.now());
    CO_TRY(co_await memory.freed().wait_until(look_again_at));
  }
  progress_.begin(wanted, frames_.buffered(), broker_.env.clock.now());
  co_return Result<void>{};
}

std::optional<Instant> ClientConnection::stalls_at() const {
  const bool waits_for_client = pending_read_ != nullptr && pending_read_->is_pending();
  return waits_for_client ? std::optional(progress_.stalls_at()) : std::nullopt;
}

void ClientConnection::disconnect_stalled() {
  has_stalled_ = true;
  pending_read_->cancel(ErrorCode::kTimedOut);
}

const ServedApi* ClientConnection::begin_request(const Slice& frame, Reply& reply) {
  broker_.env.cpu.charge(Work::kRequest, 1);
  Result<wire::ReceivedRequest> request = wire::parse_request(frame);
  if (!request) {
    reply = Reply::close("malformed header: " + request.error().to_string());
    return nullptr;
  }
  request_ = std::move(*request);
  note_request(frame.size());
  const wire::RequestHeader& header = request_.header;
  const bool is_of_cluster = listener_.name == kControllerListener;
  const ServedApi* served =
      is_of_cluster ? find_controller_api(header.api_key) : find_served_api(header.api_key);
  if (is_of_cluster && !is_api_versions(request_) && !is_node()) {
    reply =
        Reply::close(std::string(info_of_request().principal) + " is not a node of the cluster");
    return nullptr;
  }
  const RequestInfo info = info_of_request();
  if (served != nullptr && served->accepts(header.api_version) &&
      broker_.config.api_limits.allow(info.client_id, *served, header.api_version))
    return served;
  if (is_api_versions(request_)) {
    reply.frame = encode_unsupported_api_versions(broker_, info);
  } else {
    reply = Reply::close("not served: " + wire::api_name(header.api_key) + " version " +
                         std::to_string(header.api_version));
  }
  return nullptr;
}

// Returns whether the client may act as a node of the cluster: use the controller's listener and
// send decisions on behalf of other clients.
bool ClientConnection::is_node() const {
  if (!broker_.config.access) return true;
  const Rights rights(broker_, info_of_request(), wire::api_name(request_.header.api_key));
  return rights.may_in_cluster(Operation::kClusterAction);
}

RequestInfo ClientConnection::info_of_request() const {
  const wire::RequestHeader& header = request_.header;
  RequestInfo info;
  info.version = header.api_version;
  info.correlation_id = header.correlation_id;
  if (header.client_id) info.client_id = *header.client_id;
  info.client_host = peer_.host;
  info.listener = listener_.name;
  info.principal = login_ ? login_->principal() : principal_;
  info.connection = number_;
  return info;
}

void ClientConnection::note_time(const ServedApi& served, const Reply& reply, Instant arrived) {
  const int16_t version = request_.header.api_version;
  const Instant now = broker_.env.clock.now();
  RequestTimes& times = broker_.request_times;
  times.add(served.api->name, version, now, now - arrived);
  // As in Kafka, fetches are counted by the kind of reader, too.
  if (served.api->key == wire::ApiKey::kFetch)
    times.add(reply.is_for_follower ? "FetchFollower" : "FetchConsumer", version, now,
              now - arrived);
}

void ClientConnection::note_request(size_t bytes) {
  if (!broker_.env.probe.wants_details()) return;
  const wire::RequestHeader& header = request_.header;
  RequestReceived event;
  event.api = wire::api_name(header.api_key);
  event.version = header.api_version;
  event.correlation_id = header.correlation_id;
  if (header.client_id) event.client_id = *header.client_id;
  event.bytes = static_cast<int32_t>(bytes);
  emit(broker_.env.probe, number_, event);
}

}  // namespace faultline::server
