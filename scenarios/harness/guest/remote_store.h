// SPDX-License-Identifier: Apache-2.0
// RemoteStore: the store of tiered storage, as one broker sees it. It is Kafka's own
// LocalTieredStorage in a folder that all nodes share. The faults of the node "remote" hit the
// reads and writes in that folder.
#pragma once

#include <map>
#include <string>

#include "scenarios/harness/programs/client_programs.h"
#include "sim/world/world.h"

namespace faultline::scenarios {

class RemoteStore {
 public:
  static constexpr const char* kFolder = ".remote-store";  // among the folders of the run
  static constexpr const char* kGuestFolder = "/tmp/remote";

  // Returns the settings of the brokers; none without cluster.remote_storage.
  static ConfigValues settings(const Cluster& cluster);
  static bool has_faults(const Scenario& scenario);

  RemoteStore(Env& env, const Scenario& scenario, const RunSignals& signals);

  bool has(const std::string& path) const { return node_.value > 0 && path.contains(kFolder); }
  // Like GuestDisk::complete().
  Task<int64_t> complete(std::string path, int64_t size);

 private:
  Env& env_;
  sim::World* const world_;
  NodeId node_;
  std::map<std::string, Instant> accessed_;  // by path, while the store is slow
};

}  // namespace faultline::scenarios
