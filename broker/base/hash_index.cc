// SPDX-License-Identifier: Apache-2.0
#include "broker/base/hash_index.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace faultline {

uint64_t hash_of(std::string_view text) {
  uint64_t hash = text.size();
  uint64_t word = 0;
  if (text.size() < sizeof word) {
    for (const char each : text) hash = hash << 8 | static_cast<uint8_t>(each);
    return hash ^ hash >> 29;
  }
  for (size_t at = 0; at < text.size(); at += sizeof word) {
    std::memcpy(&word, &text[std::min(at, text.size() - sizeof word)], sizeof word);
    hash = (hash ^ word) * 0xff51afd7ed558ccd;
    hash ^= hash >> 32;
  }
  return hash;
}

void HashIndex::add(uint64_t hash, uintptr_t handle) {
  if (5 * (used_ + 1) > 4 * slots_.size()) {
    std::vector<Slot> old(std::max<size_t>(16, 2 * slots_.size()));
    old.swap(slots_);
    used_ = 0;
    for (const Slot& slot : old)
      if (slot.handle != 0) add(slot.hash, slot.handle);
  }
  size_t at = home_of(hash);
  while (slots_[at].handle != 0) at = after(at);
  slots_[at] = {hash, handle};
  ++used_;
}

// Closes the gap with each later slot that a search would otherwise not reach.
void HashIndex::remove(uint64_t hash, uintptr_t handle) {
  size_t gap = home_of(hash);
  while (slots_[gap].handle != handle) gap = after(gap);
  const size_t mask = slots_.size() - 1;
  for (size_t at = after(gap); slots_[at].handle != 0; at = after(at)) {
    if (((at - home_of(slots_[at].hash)) & mask) < ((at - gap) & mask)) continue;
    slots_[gap] = slots_[at];
    gap = at;
  }
  slots_[gap] = {};
  --used_;
}

}  // namespace faultline
