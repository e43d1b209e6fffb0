// SPDX-License-Identifier: Apache-2.0
// Splits a plan into batches of acceptable duration.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "analysis/layout/copying.h"
#include "analysis/layout/plan.h"
#include "analysis/layout/words.h"

namespace faultline::layout {
namespace {

constexpr size_t kCommandsShown = 3;
constexpr size_t kManyAtOnce = 50;  // partitions

}  // namespace

double least_throttle(const std::vector<Batch>& batches) {
  double least = 0;
  for (const Batch& batch : batches) least = std::max(least, batch.least_throttle);
  return least;
}

Pace with_fitting_throttle(const Cluster& cluster, const Option& option, Pace pace) {
  const auto fitting = [&] {
    double most = 0;
    for (const Batch& batch : batches_of(cluster, option, pace))
      if (batch.receivers_max > 0) most = std::max(most, batch.fitting_throttle);
    return most > 0 ? std::ceil(most / 1e6) * 1e6 : pace.throttle;
  };
  // A higher throttle makes larger batches, and producers write more to the partitions in these.
  double wanted = fitting();
  while (wanted != pace.throttle) {
    pace.throttle = wanted;
    wanted = std::max(wanted, fitting());
  }
  return pace;
}

std::vector<std::string> pace_notes(const Cluster& cluster, const std::vector<Batch>& batches,
                                    const Pace& pace) {
  std::vector<std::string> notes;
  uint32_t receivers = 0;
  for (const Batch& batch : batches) receivers = std::max(receivers, batch.receivers_max);
  if (receivers == 0) return notes;
  const queueing::CopyTime time = std::ranges::max_element(batches, {}, [](const Batch& batch) {
                                    return std::pair(batch.time.is_starved, batch.time.seconds);
                                  })->time;
  if (time.is_starved)
    notes.push_back(
        fmt::format("the traffic fills {} already, so the copy slows clients and may never end",
                    limit_text(cluster, time)));
  else if (time.seconds > 0)
    notes.push_back("the copy is limited by " + limit_text(cluster, time));
  if (cluster.traffic.empty())
    notes.push_back(fmt::format(
        "the traffic is unknown: this throttle assumes that producers write much less than {}/s "
        "to the moving partitions of each leader; at that rate, the move never ends",
        bytes_text(pace.throttle / receivers)));
  const queueing::Capacity& capacity = pace.capacity.of(time.broker);
  if (time.seconds > 0 && capacity.network <= 0 && capacity.disk <= 0)
    notes.emplace_back(
        "the machines are unknown: the times assume that networks and disks keep up");
  return notes;
}

std::string batch_text(const Batch& batch) {
  std::string text = counted(batch.moves.partitions.size(), "partition");
  if (batch.bytes > 0)
    text += fmt::format(", {} to copy, about {}", bytes_text(batch.bytes),
                        hours_text(batch.time.seconds / 3600));
  return text;
}

std::string commands_text(const std::string& folder, const std::vector<Batch>& batches,
                          const Pace& pace, const std::string& bootstrap) {
  std::string text;
  for (size_t i = 0; i < std::min(batches.size(), kCommandsShown); ++i) {
    const std::string command = fmt::format(
        "  kafka-reassign-partitions.sh --bootstrap-server {} --reassignment-json-file "
        "{}/steps/{}.json",
        bootstrap, folder, i + 1);
    if (batches[i].bytes > 0) text += fmt::format("  {}: {}\n", i + 1, batch_text(batches[i]));
    text += fmt::format("{} --execute --throttle {:.0f}\n{} --verify\n", command, pace.throttle,
                        command);
  }
  if (batches.size() > kCommandsShown)
    text += fmt::format("  and {} more\n", batches.size() - kCommandsShown);
  if (!batches.empty() && batches.front().bytes <= 0 &&
      batches.front().moves.partitions.size() > kManyAtOnce)
    text +=
        fmt::format("  sizes are unknown, so {} move at the same time; --at-once {} moves fewer\n",
                    counted(batches.front().moves.partitions.size(), "partition"), kManyAtOnce);
  double seconds = 0;
  for (const Batch& batch : batches) seconds += batch.time.seconds;
  if (!batches.empty())
    text +=
        fmt::format("  all of them, stopping if the cluster gets unhealthy{}: sh {}/move.sh {}\n",
                    seconds > 0 ? fmt::format(", about {}", hours_text(seconds / 3600)) : "",
                    folder, bootstrap);
  return text;
}

}  // namespace faultline::layout
