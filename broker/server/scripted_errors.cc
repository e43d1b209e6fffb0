// SPDX-License-Identifier: Apache-2.0
#include "broker/server/scripted_errors.h"

#include <algorithm>
#include <array>

#include "broker/env/env.h"
#include "broker/server/realistic_errors.h"
#include "broker/server/scripted_parts.h"
#include "broker/server/scripted_replies.h"
#include "broker/server/server_events.h"

namespace faultline::server {
namespace {

using Kind = ScriptedError::Kind;

constexpr std::pair<Kind, std::string_view> kKinds[] = {
    {Kind::kDisconnect, "disconnect"}, {Kind::kLoseResponse, "lose_response"},
    {Kind::kDelay, "delay"},           {Kind::kSilence, "silence"},
    {Kind::kCrash, "crash"},           {Kind::kThrottle, "throttle"},
};
constexpr int16_t kErrorsEnd = 200;  // above Kafka's highest error code
// Longer than clients wait. Afterwards the broker notices that the client has disconnected.
constexpr Duration kSilence = seconds(600);
constexpr Duration kDelayStep = milliseconds(50);  // a broker that stops waits no longer than this

bool is_same_client(const std::string& wanted, std::string_view client) {
  if (wanted.ends_with('*'))
    return client.starts_with(std::string_view(wanted).substr(0, wanted.size() - 1));
  return wanted == client;
}

RequestPart filter_of(const ScriptedError& error) {
  return {error.topic, error.partition, error.group, error.transactional_id};
}

// Returns whether the error names a part of the request, and the response can show it.
bool concerns(const ScriptedError& error, wire::ApiKey api, int version,
              const std::vector<RequestPart>& parts) {
  if (error.kind == Kind::kThrottle && !has_throttle_time(api, version)) return false;
  const ErrorPlace place = error.kind == Kind::kError ? place_of_error(api, version, error.error)
                                                      : ErrorPlace::kResponse;
  const RequestPart filter = filter_of(error);
  return std::ranges::any_of(
      parts, [&](const RequestPart& part) { return hits_part(filter, place, part); });
}

}  // namespace

std::string_view name_of(const ScriptedError& error) {
  const auto kind =
      std::ranges::find(kKinds, error.kind, &std::pair<Kind, std::string_view>::first);
  return kind == std::end(kKinds) ? wire::to_string(error.error) : kind->second;
}

bool set_by_name(std::string_view name, ScriptedError& error) {
  const auto kind = std::ranges::find(kKinds, name, &std::pair<Kind, std::string_view>::second);
  if (kind != std::end(kKinds)) {
    error.kind = kind->first;
    return true;
  }
  for (int16_t code = -1; code < kErrorsEnd; ++code) {
    if (code == 0 || wire::to_string(wire::KafkaError{code}) != name) continue;
    error.kind = Kind::kError;
    error.error = wire::KafkaError{code};
    return true;
  }
  return false;
}

Result<size_t> ScriptedErrors::add(ScriptedError error) {
  if (errors_.size() >= kErrorsMax)
    return fail(ErrorCode::kTooLarge,
                "there are " + std::to_string(kErrorsMax) + " errors already; remove them first");
  const auto is_it = [&](const ServedApi& served) { return served.api->name == error.api; };
  const auto served = std::ranges::find_if(served_apis(), is_it);
  if (!error.api.empty() && served == served_apis().end())
    return fail(ErrorCode::kInvalidArgument, "no API is called '" + error.api + "'");
  if (!error.api.empty()) {
    const wire::ApiKey api = served->api->key;
    if (error.kind == Kind::kError && !can_refuse(api))
      return fail(ErrorCode::kInvalidArgument,
                  error.api + " can be disconnected or delayed, but not refused with an error");
    if (error.kind == Kind::kThrottle && !has_throttle_time(api, served->version_max()))
      return fail(ErrorCode::kInvalidArgument, error.api + " has no throttle time; use delay");
    const std::string filter(unusable_filter(api, filter_of(error)));
    if (!filter.empty())
      return fail(ErrorCode::kInvalidArgument,
                  error.api + " requests cannot be chosen by " + filter + "; use client");
  }
  if (error.kind == Kind::kDelay && error.delay <= Duration{})
    return fail(ErrorCode::kInvalidArgument, "delay needs a time: how long the request waits");
  if (error.kind == Kind::kThrottle && error.delay <= Duration{})
    return fail(ErrorCode::kInvalidArgument, "throttle needs a delay: the time for the client");
  if (error.kind == Kind::kCrash && !host_.crash)
    return fail(ErrorCode::kInvalidArgument, "this broker cannot crash on demand");
  error.triggered = 0;
  errors_.push_back(std::move(error));
  seen_.push_back(0);
  return errors_.size();
}

void ScriptedErrors::clear() {
  errors_.clear();
  seen_.clear();
  triggered_.clear();
}

std::optional<ScriptedError> ScriptedErrors::take(BrokerContext& broker, const ServedApi& served,
                                                  const RequestInfo& info, const Slice& body) {
  std::optional<std::vector<RequestPart>> parts;  // not needed in most cases
  for (size_t i = 0; i < errors_.size(); ++i) {
    ScriptedError& error = errors_[i];
    const bool is_spent = error.times > 0 && error.triggered >= error.times;
    const bool is_client = error.client.empty() ? !is_from_node(info.client_id)
                                                : is_same_client(error.client, info.client_id);
    const bool is_api = error.api.empty() || error.api == served.api->name;
    const bool is_early = host_.now && host_.now() < error.from;
    if (is_spent || !is_client || !is_api || is_early) continue;
    if (!parts) parts = parts_of_request(broker, served.api->key, info, body);
    if (!concerns(error, served.api->key, info.version, *parts)) continue;
    if (error.is_realistic && error.kind == Kind::kError &&
        !can_answer({served.api->key, error.error, error.takes_effect}, info.version, body))
      continue;
    if (count_concerned(i) < error.skip) continue;
    constexpr uint64_t kScale = 1'000'000;
    const uint64_t draw = broker.env.random.next(stream_id("scripted errors")) % kScale;
    if (static_cast<double>(draw) >= error.probability * static_cast<double>(kScale)) continue;
    TriggeredError request{i + 1, std::string(served.api->name), std::string(info.client_id),
                           broker.env.clock.wall_now()};
    const RequestFailed event{static_cast<uint32_t>(i + 1), request.api, request.client,
                              std::string(name_of(error))};
    if (!count_triggered(i, std::move(request))) continue;
    emit(broker.env.probe, 0, event);
    return error;
  }
  return std::nullopt;
}

int64_t ScriptedErrors::count_concerned(size_t index) {
  const int32_t shared = errors_[index].shared;
  const bool is_shared = shared >= 0 && host_.shared != nullptr;
  return is_shared ? host_.shared->count_concerned(shared) : seen_[index]++;
}

bool ScriptedErrors::count_triggered(size_t index, TriggeredError request) {
  ScriptedError& error = errors_[index];
  if (error.shared >= 0 && host_.shared != nullptr &&
      !host_.shared->count_triggered(error.shared, error.times, request))
    return false;
  ++error.triggered;
  if (triggered_.size() < kTriggeredMax) triggered_.push_back(std::move(request));
  return true;
}

Task<Reply> serve_scripted(const ServedApi* served, BrokerContext& broker, RequestInfo info,
                           Slice body) {
  const std::optional<ScriptedError> error =
      broker.config.scripted_errors->take(broker, *served, info, body);
  const bool is_throttle = error && error->kind == Kind::kThrottle;
  if (error && !is_throttle && error->delay > Duration{}) {
    const Instant until = broker.env.clock.now() + error->delay;
    while (broker.env.clock.now() < until && !broker.is_stopping) {
      const Result<void> slept = co_await broker.env.sleep(kDelayStep);
      if (!slept) co_return Reply::close("the broker is shutting down");
    }
  }
  if (error && error->kind == Kind::kError) {
    const WantedRefusal wanted{filter_of(*error), error->error, error->takes_effect};
    const RefusalPlan plan = plan_refusal(broker, served->api->key, info, body, wanted);
    Reply refused;
    if (plan.to_serve) {
      Task<Reply> handling = served->serve(broker, info, *plan.to_serve);
      refused = co_await std::move(handling);
    }
    plan.finish(refused);
    co_return refused;
  }
  if (error && error->kind == Kind::kCrash) {
    broker.config.scripted_errors->crash();
    co_return Reply::close("a scripted crash");
  }
  if (error && error->kind == Kind::kDisconnect) co_return Reply::close("a scripted disconnect");
  if (error && error->kind == Kind::kSilence) {
    Reply silence = Reply::nothing();
    silence.throttle = kSilence;
    co_return silence;
  }
  Task<Reply> answer = served->serve(broker, info, std::move(body));
  Reply reply = co_await std::move(answer);
  if (error && error->kind == Kind::kLoseResponse) co_return Reply::close("a scripted loss");
  if (is_throttle) {
    if (reply.kind == Reply::Kind::kSend)
      set_throttle_time(served->api->key, info, error->delay, reply);
    reply.throttle = std::max(reply.throttle, error->delay);
  }
  co_return reply;
}

}  // namespace faultline::server
