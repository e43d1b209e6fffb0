// SPDX-License-Identifier: Apache-2.0
// murmur2 and the choice of a partition.
#include "broker/client/partitioner.h"

#include <algorithm>
#include <cstring>

#include "broker/base/assert.h"

namespace faultline::client {
namespace {

constexpr uint32_t kSeed = 0x9747b28c;
constexpr uint32_t kMultiplier = 0x5bd1e995;

uint32_t load_little_endian(const uint8_t* from) {
  uint32_t value;
  std::memcpy(&value, from, sizeof value);
  return value;
}

// Picks a partition at random, weighted by (longest queue - its queue) + 1.
int32_t pick_by_load(std::span<const int32_t> waiting, uint64_t draw) {
  const int32_t longest = std::ranges::max(waiting);
  const auto chances = [&](int32_t length) {
    return length < 0 ? uint64_t{0} : static_cast<uint64_t>(longest - length + 1);
  };
  uint64_t all = 0;
  for (const int32_t length : waiting) all += chances(length);
  uint64_t left = draw % all;
  for (size_t i = 0; i < waiting.size(); ++i) {
    if (left < chances(waiting[i])) return static_cast<int32_t>(i);
    left -= chances(waiting[i]);
  }
  UNREACHABLE();
}

}  // namespace

uint32_t murmur2(Bytes key) {
  uint32_t hash = kSeed ^ static_cast<uint32_t>(key.size());
  const size_t whole = key.size() / 4 * 4;
  for (size_t i = 0; i < whole; i += 4) {
    uint32_t word = load_little_endian(key.data() + i) * kMultiplier;
    word ^= word >> 24;
    hash = hash * kMultiplier ^ word * kMultiplier;
  }
  const size_t left = key.size() - whole;
  if (left >= 3) hash ^= uint32_t{key[whole + 2]} << 16;
  if (left >= 2) hash ^= uint32_t{key[whole + 1]} << 8;
  if (left >= 1) hash = (hash ^ key[whole]) * kMultiplier;
  hash = (hash ^ hash >> 13) * kMultiplier;
  return hash ^ hash >> 15;
}

int32_t partition_for_key(Bytes key, int32_t partitions) {
  ASSERT_OP(partitions, >, 0);
  return static_cast<int32_t>(murmur2(key) & 0x7fffffff) % partitions;
}

bool KeylessPartitioner::moves_on(int32_t partitions, bool is_batch_open) const {
  if (strategy_ == KeylessStrategy::kRoundRobin) return true;
  if (current_ < 0 || current_ >= partitions) return true;
  return bytes_ >= (is_batch_open ? 2 * batch_bytes_ : batch_bytes_);
}

int32_t KeylessPartitioner::choose(int32_t partitions, bool is_batch_open, uint64_t draw,
                                   std::span<const int32_t> waiting) {
  ASSERT_OP(partitions, >, 0);
  if (!moves_on(partitions, is_batch_open)) return current_;
  bytes_ = 0;
  const bool takes_any = waiting.empty() || std::ranges::max(waiting) < 0;
  if (strategy_ == KeylessStrategy::kRoundRobin) {
    do current_ = (current_ + 1) % partitions;
    while (!takes_any && waiting[static_cast<size_t>(current_)] < 0);
  } else if (takes_any) {
    current_ = static_cast<int32_t>(draw % static_cast<uint64_t>(partitions));
  } else {
    current_ = pick_by_load(waiting, draw);
  }
  return current_;
}

}  // namespace faultline::client
