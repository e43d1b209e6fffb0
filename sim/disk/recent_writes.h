// SPDX-License-Identifier: Apache-2.0
// RecentWrites: finds the bytes of a write among those that other disks have just written, so
// that the replicas of a batch take the memory of one.
#pragma once

#include <algorithm>
#include <vector>

#include "broker/base/bytes.h"
#include "broker/base/hash.h"

namespace faultline::sim {

class RecentWrites {
 public:
  // Replaces `bytes` by an equal slice, if one is known.
  void share(Slice& bytes) {
    if (bytes.size() > kBytesMax) return;
    Slice& known = slices_[hash64(bytes.view().first(std::min(bytes.size(), kHashed))) % kSlices];
    if (known == bytes)
      bytes = known;
    else
      known = bytes;
  }

 private:
  static constexpr size_t kBytesMax = 2 << 20;
  static constexpr size_t kHashed = 64;  // a batch has its checksum there
  static constexpr size_t kSlices = 1024;

  std::vector<Slice> slices_ = std::vector<Slice>(kSlices);
};

}  // namespace faultline::sim
