// SPDX-License-Identifier: Apache-2.0
// RecentWrites: finds the bytes of a small write among those that other disks have just written, so
// that the replicas of a batch take the memory of one.
#pragma once

#include <vector>

#include "broker/base/bytes.h"
#include "broker/base/hash.h"

namespace faultline::sim {

class RecentWrites {
 public:
  // Replaces `bytes` by an equal slice, if one is known.
  void share(Slice& bytes) {
    if (bytes.size() > kBytesMax) return;
    Slice& known = slices_[hash64(bytes.view()) % kSlices];
    if (known == bytes)
      bytes = known;
    else
      known = bytes;
  }

 private:
  static constexpr size_t kBytesMax = 16 << 10;
  static constexpr size_t kSlices = 1024;

  std::vector<Slice> slices_ = std::vector<Slice>(kSlices);
};

}  // namespace faultline::sim
