// SPDX-License-Identifier: Apache-2.0
// Measuring rates, and parsing lists of replicas.
#include "broker/replication/throttle.h"

#include <algorithm>

#include <fmt/format.h>

namespace faultline::replication {
namespace {

constexpr int64_t kNanosecondsPerSecond = 1'000'000'000;

}  // namespace

void ByteRate::add(Instant now, int64_t bytes) {
  const int64_t second = now.ns / kNanosecondsPerSecond;
  Window& window = windows_[static_cast<size_t>(second) % windows_.size()];
  if (window.second != second) window = {second, 0};
  window.bytes += bytes;
}

bool ByteRate::is_exceeded(Instant now) const {
  if (limit_ == INT64_MAX) return false;
  const int64_t second = now.ns / kNanosecondsPerSecond;
  int64_t first = second;
  int64_t bytes = 0;
  for (const Window& window : windows_) {
    const bool is_recent = window.second > second - static_cast<int64_t>(windows_.size());
    if (window.second < 0 || !is_recent) continue;
    first = std::min(first, window.second);
    bytes += window.bytes;
  }
  const int64_t elapsed_ms = std::max<int64_t>(now.ns / 1'000'000 - first * 1000, 1000);
  return bytes / elapsed_ms * 1000 + bytes % elapsed_ms * 1000 / elapsed_ms > limit_;
}

bool is_on_list(std::string_view list, int32_t partition, int32_t broker) {
  if (list.empty() || list == "*") return !list.empty();
  const std::string wanted = fmt::format("{}:{}", partition, broker);
  while (!list.empty()) {
    const size_t comma = std::min(list.find(','), list.size());
    if (list.substr(0, comma) == wanted) return true;
    list.remove_prefix(std::min(comma + 1, list.size()));
  }
  return false;
}

}  // namespace faultline::replication
