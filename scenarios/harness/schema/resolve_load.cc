// SPDX-License-Identifier: Apache-2.0
// Warnings about a load that differs from what the file suggests. Each appears at most once.
#include <set>

#include <fmt/format.h>

#include "broker/client/partitioner.h"
#include "scenarios/harness/schema/batches.h"
#include "scenarios/harness/schema/config.h"
#include "scenarios/harness/schema/resolve.h"

namespace faultline::scenarios {
namespace {

bool is_placed_by_keys(const Client& producer) {
  return producer.keys.distribution != KeyDistribution::kNone &&
         producer.keys.distribution != KeyDistribution::kEachPartition &&
         producer.samples.empty() && !producer.config.contains("partitioner.class") &&
         !client_boolean(producer, "partitioner.ignore.keys") &&
         (producer.library == ClientLibrary::kBuiltIn || producer.library == ClientLibrary::kJava);
}

int64_t empty_partitions(int64_t partitions) {
  std::set<int32_t> used;
  for (int64_t key = 0; key < Keys().count && std::ssize(used) < partitions; ++key)
    used.insert(client::partition_for_key(as_bytes(fmt::format("key-{}", key)),
                                          static_cast<int32_t>(partitions)));
  return partitions - std::ssize(used);
}

}  // namespace

void warn_of_unreal_load(const Scenario& scenario, const Places& places, Report& report) {
  std::set<std::string_view> said;
  const auto warn = [&](std::string_view kind, const std::string& path, std::string text) {
    if (said.insert(kind).second) report.warning(places.find(path), path, std::move(text));
  };
  for (const auto& [setting, key] :
       {std::pair("num.partitions", "partitions"), {"default.replication.factor", "replication"}}) {
    const int64_t usual = broker_integer(scenario, setting);
    for (const Topic& topic : scenario.topics)
      if (usual > 1 && topic.replicas.empty() && !topic.is_mirrored &&
          !places.has(fmt::format("topics.{}.{}", topic.name, key)))
        warn(key, "topics." + topic.name,
             fmt::format(
                 "it gets `{0}: 1`, because {1}={2} does not apply to listed topics; set `{0}`",
                 key, setting, usual));
  }
  std::set<int64_t> sizes;  // of the topics that have been looked at
  for (size_t i = 0; i < scenario.clients.size(); ++i) {
    const Client& producer = scenario.clients[i];
    if (producer.type != ClientType::kProducer) continue;
    const std::string path = fmt::format("clients[{}]", i);
    if (places.has(path + ".value_size") && producer.fields.empty() && producer.samples.empty() &&
        client_text(producer, "compression.type") != "none")
      warn("compression", path + ".value_size",
           "these values are padding, which compression can shrink by a factor of 60 or more; for "
           "a realistic load, remove the compression, and set value_size to the compressed size");
    if (!is_placed_by_keys(producer) || producer.keys.count != Keys().count ||
        places.has(path + ".keys.count"))
      continue;
    for (const std::string& name : producer.topics) {
      const size_t number = topic_number(scenario, name);
      const int64_t count =
          number < scenario.topics.size() ? scenario.topics[number].partitions : 1;
      if (const int64_t empty = sizes.insert(count).second ? empty_partitions(count) : 0; empty > 0)
        warn(
            "keys", path,
            fmt::format(
                "the default of {} keys leaves {} of the {} partitions of {} empty; set keys.count",
                Keys().count, empty, count, name));
    }
  }
}

}  // namespace faultline::scenarios
