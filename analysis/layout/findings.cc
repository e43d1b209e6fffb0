// SPDX-License-Identifier: Apache-2.0
#include "analysis/layout/findings.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/layout/read/controls.h"
#include "analysis/layout/words.h"

namespace faultline::layout {
namespace {

std::string down_reason(const Cluster& cluster) {
  return cluster.lists_brokers ? "the cluster does not list it as running"
                               : "it leads no partition and is in sync with no leader";
}

std::string stranded_text(const Cluster& cluster) {
  std::vector<uint32_t> holders;
  for (const Stranded& stranded : cluster.stranded)
    for (const uint32_t broker : stranded.complete)
      if (std::ranges::find(holders, broker) == holders.end()) holders.push_back(broker);
  if (holders.empty()) return "; no broker is known to have a complete copy";
  std::ranges::sort(holders);
  return fmt::format(
      "; {} complete {} on broker{} {}, which must come back",
      cluster.stranded.size() == 1 ? "its only" : "their only",
      cluster.stranded.size() == 1 && holders.size() == 1 ? "replica is" : "replicas are",
      holders.size() == 1 ? "" : "s", broker_names(cluster, holders));
}

// Describes partitions that have another number of replicas than the rest of their topic. `what`
// says why that may be, and what to do about it.
std::string copies_text(const Cluster& cluster, const std::vector<uint32_t>& partitions,
                        std::string_view what) {
  const uint32_t first = partitions.front();
  const uint32_t topic = cluster.partitions[first].topic;
  size_t usual = 0;
  for (size_t at = 0; at < cluster.partitions.size() && usual == 0; ++at)
    if (cluster.partitions[at].topic == topic &&
        cluster.lists[at].size() != cluster.lists[first].size())
      usual = cluster.lists[at].size();
  std::string text = fmt::format("{} has {}, others of its topic have {}", cluster.name_of(first),
                                 counted(cluster.lists[first].size(), "replica"), usual);
  if (partitions.size() > 1)
    text += fmt::format("; the same is true of {}",
                        partition_names(cluster, std::span(partitions).subspan(1)));
  return fmt::format("{}. {}{}", text, what,
                     by(cluster.surface, Control::kReplication,
                        fmt::format("{}={}", cluster.topics[topic].name, usual)));
}

}  // namespace

std::vector<Finding> findings_of(const Cluster& cluster, const Health& health) {
  std::vector<Finding> findings;
  const auto of_brokers = [&](std::string what, const std::vector<uint32_t>& brokers,
                              std::string_view why) {
    if (brokers.empty()) return;
    findings.push_back(
        {std::move(what), fmt::format("broker{} {}: {}", brokers.size() == 1 ? "" : "s",
                                      broker_names(cluster, brokers), why)});
  };
  const auto of_partitions = [&](std::string what, const std::vector<uint32_t>& partitions,
                                 std::string_view how) {
    if (partitions.empty()) return;
    findings.push_back(
        {std::move(what), fmt::format("{} {}: {}", counted(partitions.size(), "partition"), how,
                                      partition_names(cluster, partitions))});
  };
  of_brokers("down", health.down, down_reason(cluster));
  of_brokers("behind", health.behind, "running, but not in sync yet");
  of_partitions("offline", health.offline, "without a leader");
  if (!health.offline.empty()) findings.back().told += stranded_text(cluster);
  of_partitions("refusing", health.refusing, "with too few in-sync replicas for acks=all");
  of_partitions("lagging", health.lagging, "with a replica that is not in the ISR");
  if (!health.surplus.empty())
    findings.push_back({"copies", copies_text(cluster, health.surplus,
                                              "Perhaps a move was cancelled: delete the surplus")});
  if (!health.scarce.empty())
    findings.push_back({"copies", copies_text(cluster, health.scarce, "Add the missing ones")});
  if (health.wants_election())
    findings.push_back(
        {"leaders", fmt::format("one broker leads {}; after a preferred leader election, no broker "
                                "would lead more than {}, and no data has to move",
                                counted(health.most_led, "partition"), health.most_led_by_first)});
  return findings;
}

std::string health_text(const Cluster& cluster, const Health& health) {
  constexpr size_t kIndent = 14;
  std::string text;
  for (const auto& [what, told] : findings_of(cluster, health))
    text += wrapped(fmt::format("  {:<12}{}", what, told), kIndent) + "\n";
  if (health.wants_election()) text += fmt::format("  {}\n", election_command("HOST:9092"));
  return text;
}

}  // namespace faultline::layout
