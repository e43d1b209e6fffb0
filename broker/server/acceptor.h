// SPDX-License-Identifier: Apache-2.0
// Acceptor: accepts connections on the configured listeners and owns them. It limits their number
// and closes idle ones.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "broker/base/in_order.h"
#include "broker/env/scope.h"
#include "broker/env/shared_alarm.h"
#include "broker/server/connection.h"

namespace faultline::server {

class Acceptor {
 public:
  explicit Acceptor(BrokerContext& broker) : Acceptor(broker, broker.config.listeners) {}
  Acceptor(BrokerContext& broker, std::vector<ClientListener> configured)
      : broker_(broker),
        configured_(std::move(configured)),
        left_(broker.env.timers),
        scope_(broker.env.executor),
        accepting_(broker.env.executor) {}

  // Starts to listen and to accept. Fails with the errors of Network::listen.
  Result<void> start();
  // Returns the addresses it listens on, in the order of the configuration. Call it after start().
  std::vector<Endpoint> endpoints() const;
  // Stops accepting connections and requests. Requests in progress are answered, except those that
  // take longer than a few seconds.
  Task<Result<void>> stop();
  // Cancels every connection immediately, whatever it is doing.
  Task<Result<void>> abort();
  // Returns the number of connections of each listener, by its name.
  std::map<std::string, int64_t> connection_counts() const;

 private:
  struct Place {
    ClientConnection* connection;
    size_t listener;
    bool is_given_up = false;
  };

  Task<Result<void>> finish_connections();
  Task<void> run_accept(size_t listener);
  Task<void> run_connection(std::unique_ptr<Stream> stream, size_t listener, uint64_t number);
  Task<void> run_idle_check();
  bool is_for_brokers(size_t listener) const;
  void free_place();
  bool is_over_host_limit(const std::string& host) const;
  void refuse(const Stream& stream, uint64_t number);

  BrokerContext& broker_;
  const std::vector<ClientListener> configured_;
  InOrder<std::vector<std::unique_ptr<Listener>>> listeners_;  // in the order of the configuration
  uint64_t last_number_ = 0;
  std::map<uint64_t, Place> connections_;
  std::map<std::string, int64_t> per_host_;  // accepted and not yet closed
  int64_t open_ = 0;                         // total
  std::string login_secret_;                 // see sasl::KnownUsers
  SharedAlarm left_;
  Scope scope_;      // of the connections; both scopes are last because their frames use the rest
  Scope accepting_;  // of the accept loops and the idle check
};

}  // namespace faultline::server
