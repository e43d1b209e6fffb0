// SPDX-License-Identifier: Apache-2.0
// HashIndex: a table from hashes to handles, with open addressing. It is the part of IndexedMap
// that does not depend on the types.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace faultline {

// Returns a hash for tables in memory. It may differ between machines, so no result may depend on
// it.
uint64_t hash_of(std::string_view text);

class HashIndex {
 public:
  bool empty() const { return used_ == 0 || slots_.empty(); }

  // Returns the handle with this hash that `matches` accepts, or 0. REQUIRE: not empty.
  uintptr_t find(uint64_t hash, const auto& matches) const {
    for (size_t at = home_of(hash);; at = after(at)) {
      const Slot& slot = slots_[at];
      if (slot.handle == 0 || (slot.hash == hash && matches(slot.handle))) return slot.handle;
    }
  }
  void add(uint64_t hash, uintptr_t handle);     // REQUIRE: the handle is new, and not 0
  void remove(uint64_t hash, uintptr_t handle);  // REQUIRE: it was added

 private:
  struct Slot {
    uint64_t hash = 0;
    uintptr_t handle = 0;
  };

  size_t home_of(uint64_t hash) const {
    return static_cast<size_t>(hash * 0x9e3779b97f4a7c15 >> 32) & (slots_.size() - 1);
  }
  size_t after(size_t at) const { return (at + 1) & (slots_.size() - 1); }

  std::vector<Slot> slots_;  // a power of two of them
  size_t used_ = 0;
};

}  // namespace faultline
