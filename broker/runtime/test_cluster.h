// SPDX-License-Identifier: Apache-2.0
// TestCluster: brokers for the test of an application, each in a process of its own, on ports that
// they keep. One broker is a cluster, too.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "broker/runtime/real_env.h"
#include "broker/runtime/relays.h"
#include "broker/runtime/test_broker.h"
#include "broker/runtime/test_cluster_options.h"
#include "broker/runtime/test_security.h"
#include "broker/runtime/test_wait.h"

namespace faultline {

// Returns the path of the file in which the brokers count errors on demand together.
std::string shared_errors_in(const std::string& folder);

class TestCluster {
 public:
  using Ids = std::vector<int>;  // of brokers, from 1

  // `program` is faultline-broker. Each broker gets a folder in `folder`, which exists.
  TestCluster(RealEnv& real, TestClusterOptions options, std::string program, std::string folder);

  // Starts all brokers, and waits until they know each other. Fails if one does not start, or with
  // kExists if a port is in use.
  Task<Result<void>> open();
  // Kills all brokers.
  Task<Result<void>> close();

  const Ids& ids() const { return ids_; }
  TestBroker& broker(int id) { return *brokers_[static_cast<size_t>(id) - 1]; }
  // Returns the address for clients.
  std::string address(int id) const;
  std::string addresses() const;  // of all brokers, with commas
  const std::string& protocol() const { return options_.security; }
  const TestSecurity& security() const { return security_; }
  // Returns what the user must know about the settings. Call it after open().
  std::vector<std::string> warnings() const;

  // Starts those that are not running, and waits until they are ready.
  Task<Result<void>> start(Ids ids);
  Task<Result<void>> stop(Ids ids);
  // Cuts these brokers off from all others; none: restores the network.
  void cut(const Ids& ids) { relays_.cut({ids.begin(), ids.end()}); }
  // Returns the leader of a partition. Waits while that is a broker that does not respond. Fails
  // with kNotFound if the partition does not exist.
  Task<Result<int>> leader(std::string topic, int32_t partition);
  // Fails like wait_for_goal().
  Task<Result<void>> wait_for(WaitGoal goal);

 private:
  Result<void> choose_ports();
  Task<Result<void>> wait_until_all_are_known();
  Endpoint broker_place(int id) const;  // for connections from this process
  bool responds(int id) { return broker(id).is_running() && !broker(id).is_paused(); }

  RealEnv& real_;
  TestClusterOptions options_;
  TestSecurity security_;
  const std::string program_;
  const std::string folder_;
  Ids ids_;
  std::vector<TestBrokerPlaces> places_;
  std::vector<std::unique_ptr<TestBroker>> brokers_;
  Relays relays_;
};

}  // namespace faultline
