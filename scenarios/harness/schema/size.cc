// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/size.h"

#include <algorithm>

namespace faultline::scenarios {

namespace {

// In bytes, fitted to the runs of `./dev bench scale`.
constexpr double kOfReplica = 19'000;
constexpr double kOfPartitionInImage = 400;
constexpr double kOfConnection = 20'000;
constexpr double kOfRecord = 1'800;
constexpr double kEventsOfRecord = 3'000;
constexpr double kEventsOfIdleSecond = 500;  // on a connection

}  // namespace

ScenarioSize size_of(const Scenario& scenario) {
  ScenarioSize size;
  for (const Topic& topic : scenario.topics) {
    size.partitions += topic.partitions;
    size.replicas += topic.partitions * topic.replication;
  }
  const auto brokers = static_cast<double>(scenario.cluster.brokers.size());
  size.memory = kOfReplica * static_cast<double>(size.replicas) +
                kOfPartitionInImage * static_cast<double>(size.partitions) * brokers;
  const Duration end = scenario.time + scenario.settle;
  for (const Client& client : scenario.clients) {
    size.memory += kOfConnection * brokers;
    const Duration time = std::min(client.stop.value_or(end), end) - client.start;
    if (client.type != ClientType::kProducer || time.ns <= 0 || client.rate.per.ns <= 0) continue;
    const double records = static_cast<double>(client.rate.count) * static_cast<double>(time.ns) /
                           static_cast<double>(client.rate.per.ns);
    size.records += records;
    size.memory +=
        records *
        (kOfRecord + static_cast<double>(client.value_size.min + client.value_size.max) / 2);
  }
  const auto connections = brokers * (brokers + static_cast<double>(scenario.clients.size()));
  size.events_memory = size.records * kEventsOfRecord +
                       connections * kEventsOfIdleSecond * static_cast<double>(end.to_ms()) / 1000;
  return size;
}

}  // namespace faultline::scenarios
