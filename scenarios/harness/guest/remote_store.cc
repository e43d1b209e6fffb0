// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/remote_store.h"

#include <algorithm>
#include <cerrno>

#include "scenarios/harness/guest/broker_software.h"
#include "scenarios/harness/plan/derive_plan.h"

namespace faultline::scenarios {

// With Kafka's intervals of 30 s and 5 minutes, no segment would leave a disk in a usual run.
ConfigValues RemoteStore::settings(const Cluster& cluster) {
  if (!cluster.has_remote_storage) return {};
  const auto copies = [&](size_t most) {
    return std::to_string(std::min(most, cluster.brokers.size()));
  };
  return {{"remote.log.storage.system.enable", "true"},
          {"remote.log.storage.manager.class.name",
           "org.apache.kafka.server.log.remote.storage.LocalTieredStorage"},
          {"remote.log.storage.manager.class.path", std::string(kGuestStoreJars) + "/*"},
          {"remote.log.metadata.manager.listener.name", "PLAINTEXT"},
          {"rsm.config.dir", kGuestFolder},
          {"rlmm.config.remote.log.metadata.topic.replication.factor", copies(3)},
          {"rlmm.config.remote.log.metadata.topic.min.isr", copies(2)},
          {"rlmm.config.remote.log.metadata.topic.num.partitions", "1"},
          {"remote.log.manager.task.interval.ms", "1000"},
          {"log.retention.check.interval.ms", "1000"},
          {"log.initial.task.delay.ms", "1000"}};
}

bool RemoteStore::has_faults(const Scenario& scenario) {
  const auto hits = [](const Fault& fault) { return fault.node == kRemoteNode; };
  return scenario.cluster.has_remote_storage &&
         (std::ranges::any_of(scenario.faults.timeline, hits) ||
          std::ranges::any_of(scenario.faults.random.budget, hits, &FaultBudget::fault));
}

RemoteStore::RemoteStore(Env& env, const Scenario& scenario, const RunSignals& signals)
    : env_(env), world_(signals.world) {
  if (scenario.cluster.has_remote_storage)
    node_ = number_nodes(scenario).at(std::string(kRemoteNode));
}

Task<int64_t> RemoteStore::complete(std::string path, int64_t size) {
  constexpr Duration kPauseLook = milliseconds(100);
  constexpr Duration kOneRequest =
      milliseconds(1);  // calls in quick succession transfer one object
  if (world_->feel(node_, FaultKind::kPause) != nullptr)
    while (world_->machine(node_).node.processor().is_paused()) {
      const Result<void> slept = co_await env_.sleep(kPauseLook);
      if (!slept) co_return -EINTR;
    }
  if (const sim::PlannedFault* const slow = world_->feel(node_, FaultKind::kLinkSlow)) {
    if (env_.clock.now() > accessed_[path] + kOneRequest) {
      const Duration latency = sim::QuantileTable::latency(slow->latency_p50, slow->latency_p99)
                                   .at(env_.random.next(stream_id("guest.remote")));
      const Result<void> slept = co_await env_.sleep(latency);
      if (!slept) co_return -EINTR;
    }
    accessed_[path] = env_.clock.now();
  }
  co_return world_->feel(node_, FaultKind::kKill) == nullptr ? size : -EIO;
}

}  // namespace faultline::scenarios
