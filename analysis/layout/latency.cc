// SPDX-License-Identifier: Apache-2.0
#include "analysis/layout/latency.h"

#include <algorithm>
#include <vector>

#include "analysis/layout/prices.h"
#include "model/queueing/stations.h"
#include "scenarios/harness/schema/latency_table.h"

namespace faultline::layout {
namespace {

constexpr size_t kRecords = 10'000;
constexpr double kBusyMax = 0.99;  // a queue that only grows has no mean
constexpr double kVariation = 1;   // of service times, because requests vary in size

class Ways {
 public:
  Ways(std::span<const queueing::Load> loads, const Machines& machines)
      : loads_(loads),
        network_(scenarios::latency_table(machines.models.network.latency,
                                          machines.models.network.kind)),
        write_(scenarios::latency_table(machines.models.disk.write)),
        draws_(1, stream_id("layout.latency"), 0) {
    const scenarios::CpuCosts& costs = machines.models.cpu.costs;
    const double bytes = machines.record_bytes;
    work_ =
        kPicosecond * (static_cast<double>(costs.request + 2 * costs.log_append + costs.record) +
                       bytes * static_cast<double>(costs.network_byte + costs.checksum_byte));
  }

  // Draws the time for one record: to the leader, from there to each follower, whose next fetch
  // confirms the record, and back to the producer.
  double produce(std::span<const uint32_t> replicas, uint32_t leader) {
    double slowest = 0;
    for (const uint32_t follower : replicas) {
      if (follower == leader) continue;
      const double there = hop() + stay(follower) + seconds_of(write_);
      const double back = hop() + stay(leader);
      slowest = std::max(slowest, there + back);
    }
    return hop() + stay(leader) + seconds_of(write_) + slowest + hop();
  }

  uint64_t below(uint64_t count) { return draws_.below(count); }

 private:
  double seconds_of(const sim::QuantileTable& times) {
    return static_cast<double>(times.draw(draws_).ns) / 1e9;
  }
  double hop() { return seconds_of(network_); }
  double stay(uint32_t broker) const {
    const double busy = loads_.empty() ? 0 : std::min(kBusyMax, loads_[broker].processor);
    return work_ * queueing::mean_sojourn_time(busy, kVariation);
  }

  std::span<const queueing::Load> loads_;
  sim::QuantileTable network_;
  sim::QuantileTable write_;
  Draws draws_;
  double work_ = 0;  // seconds of processor time that a broker needs for a request
};

}  // namespace

Latency estimate_latency(const Cluster& cluster, std::span<const queueing::Load> loads,
                         const Machines& machines) {
  std::vector<size_t> led;
  for (size_t partition = 0; partition < cluster.states.size(); ++partition)
    if (cluster.states[partition].leader >= 0) led.push_back(partition);
  if (led.empty()) return {};
  Ways ways(loads, machines);
  std::vector<double> times;
  for (size_t i = 0; i < kRecords; ++i) {
    const size_t partition = led[ways.below(led.size())];
    const std::span<const uint32_t> list = cluster.lists[partition];
    times.push_back(
        ways.produce(list, list[static_cast<size_t>(cluster.states[partition].leader)]));
  }
  std::ranges::sort(times);
  return {.p50 = times[kRecords / 2], .p99 = times[kRecords * 99 / 100]};
}

}  // namespace faultline::layout
