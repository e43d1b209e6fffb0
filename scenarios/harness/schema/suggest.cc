// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/suggest.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace faultline::scenarios {

namespace {

constexpr size_t kListMax = 28;

struct Synonym {
  std::string_view word;
  std::string_view ours;
};

// Names that other tools and users have for ours.
constexpr Synonym kSynonyms[] = {
    {"restart", "stop"},
    {"reboot", "stop"},
    {"crash", "kill"},
    {"sigkill", "kill"},
    {"network_partition", "partition"},
    {"freeze", "pause"},
    {"power_failure", "power_loss"},
    {"packet_loss", "link_stall"},
    {"latency", "link_slow"},
    {"reader", "consumer"},
    {"subscriber", "consumer"},
    {"writer", "producer"},
    {"publisher", "producer"},
    {"program", "application"},
};

}  // namespace

std::string did_you_mean(std::string_view name, std::span<const std::string_view> candidates) {
  std::string_view best = nearest(name, candidates);
  for (const Synonym& synonym : kSynonyms)
    if (synonym.word == name && std::ranges::count(candidates, synonym.ours) > 0)
      best = synonym.ours;
  return best.empty() ? std::string() : fmt::format("; did you mean \"{}\"?", best);
}

std::string valid_list(std::string_view what, std::span<const std::string_view> names) {
  if (names.empty()) return {};
  if (names.size() > kListMax) {
    return fmt::format("there are {} {}: `faultline lint --keys` lists them", names.size(), what);
  }
  return fmt::format("valid {}: {}", what, fmt::join(names, ", "));
}

}  // namespace faultline::scenarios
