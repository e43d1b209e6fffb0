// SPDX-License-Identifier: Apache-2.0
// WrongClocks: by how much the faults so far can have moved the clocks behind a decision. That is
// all that they excuse.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "model/state/events.h"

namespace faultline::check {

class WrongClocks {
 public:
  static constexpr int64_t kAnyNs = INT64_MAX / 4;

  void note(const Moment& moment, const ClockWentWrong& event) {
    add(event.by_ns, event.is_of_client ? clients_[moment.header.node].error_ns : brokers_ns_);
  }
  // A client's clock matters for the timestamps that it has written.
  void note_write(const Moment& moment, const std::string& topic) {
    const auto client = clients_.find(moment.header.node);
    if (client != clients_.end()) client->second.topics.insert(topic);
  }

  // Brokers compare their clock with times that other brokers have stored.
  int64_t of_brokers_ns() const { return brokers_ns_; }
  int64_t of_topic_ns(const std::string& topic) const {
    int64_t sum = brokers_ns_;
    for (const auto& [node, client] : clients_)
      if (client.topics.contains(topic)) add(client.error_ns, sum);
    return sum;
  }

 private:
  struct Client {
    int64_t error_ns = 0;
    std::set<std::string> topics;
  };

  static void add(int64_t ns, int64_t& sum) { sum = std::min(kAnyNs, sum + std::min(ns, kAnyNs)); }

  int64_t brokers_ns_ = 0;
  std::map<int32_t, Client> clients_;
};

}  // namespace faultline::check
