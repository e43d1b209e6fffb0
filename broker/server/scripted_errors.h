// SPDX-License-Identifier: Apache-2.0
// ScriptedErrors: errors on demand, for tests of clients. A test says which requests go wrong, and
// how: the broker answers with one of Kafka's errors, closes the connection, loses its response,
// answers late, or not at all. Everything that was triggered is listed, so that a test can verify
// it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "broker/base/time.h"
#include "broker/server/api_registry.h"
#include "broker/wire/error_codes.h"

namespace faultline::server {

struct ScriptedError {
  enum class Kind : uint8_t {
    kError,         // the request is not handled; its response has the error
    kDisconnect,    // the request is not handled; the connection is closed
    kLoseResponse,  // the request is handled; the connection is closed instead of a response
    kDelay,         // the request is handled later
    kSilence,       // the request is not handled; the connection stays open without a response
    kCrash,         // the request is not handled; the broker dies
    kThrottle,      // the request is handled; its response slows the client down, as a quota does
  };
  Kind kind = Kind::kError;
  wire::KafkaError error = wire::KafkaError::kUnknownServerError;
  bool takes_effect = false;  // of kError: the request is handled, but its response has the error
  Duration delay{};           // before anything else happens; of kThrottle: throttle_time_ms

  bool is_realistic = false;  // it passes over requests that Kafka cannot answer like this

  // Which requests it concerns. Empty strings and -1 stand for all.
  std::string api;     // Kafka's name, such as "EndTxn"
  std::string client;  // client.id, or its beginning and a `*`; if empty, requests of other nodes
                       // of the cluster are left alone
  std::string topic;
  int32_t partition = -1;
  std::string group;             // of consumers
  std::string transactional_id;  // of a producer

  Duration from{};         // earlier requests succeed; see Host::now
  int64_t skip = 0;        // how many of these requests succeed first
  int64_t times = 1;       // how often it is triggered; 0: always
  double probability = 1;  // of each request after the skipped ones
  // Brokers that have an error with the same number count its requests together; -1: this one
  // counts alone.
  int32_t shared = -1;

  int64_t triggered = 0;
};

// Returns Kafka's name of the error, or the name of the kind: "disconnect", "lose_response",
// "delay", "silence", "crash" or "throttle".
std::string_view name_of(const ScriptedError& error);
// Sets `kind` and `error` by such a name. Returns false if there is none.
bool set_by_name(std::string_view name, ScriptedError& error);

struct TriggeredError {
  size_t number = 0;  // of the ScriptedError, from 1
  std::string api;
  std::string client;
  WallTime time;
};

// Counts the requests of errors that several brokers have.
class SharedErrorCounts {
 public:
  // Returns how many requests the error has concerned before this one.
  virtual int64_t count_concerned(int32_t shared) = 0;
  // Counts and lists a request that fails. Returns false if `times` others have already failed; 0
  // is no limit.
  virtual bool count_triggered(int32_t shared, int64_t times, const TriggeredError& request) = 0;

 protected:
  ~SharedErrorCounts() = default;
};

class ScriptedErrors {
 public:
  static constexpr size_t kErrorsMax = 1'000;
  static constexpr size_t kTriggeredMax = 10'000;  // listed; all are counted

  struct Host {
    std::function<void()> crash;          // ends the broker at once; none: errors cannot do that
    SharedErrorCounts* shared = nullptr;  // none: every broker counts alone
    std::function<Duration()> now;        // the time for ScriptedError::from; none: always due
  };
  ScriptedErrors() = default;
  explicit ScriptedErrors(Host host) : host_(std::move(host)) {}

  // Returns the number of the error, from 1. Fails with kInvalidArgument if the API does not exist
  // or cannot fail in this way, and with kTooLarge if there are too many.
  Result<size_t> add(ScriptedError error);
  // Removes all errors and the list of those triggered.
  void clear();

  const std::vector<ScriptedError>& errors() const { return errors_; }
  const std::vector<TriggeredError>& triggered() const { return triggered_; }

  // Returns the first error that concerns this request and is due, and counts it.
  std::optional<ScriptedError> take(BrokerContext& broker, const ServedApi& served,
                                    const RequestInfo& info, const Slice& body);

  void crash() const { host_.crash(); }

 private:
  int64_t count_concerned(size_t index);
  bool count_triggered(size_t index, TriggeredError request);

  const Host host_;
  std::vector<ScriptedError> errors_;
  std::vector<int64_t> seen_;  // by error: requests that it concerned
  std::vector<TriggeredError> triggered_;
};

// Serves a request unless an error of broker.config.scripted_errors concerns it.
Task<Reply> serve_scripted(const ServedApi* served, BrokerContext& broker, RequestInfo info,
                           Slice body);

}  // namespace faultline::server
