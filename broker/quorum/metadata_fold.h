// SPDX-License-Identifier: Apache-2.0
// Applies batches of the metadata log to an image.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "broker/metadata/image.h"

namespace faultline::quorum {

// A partition that was created or changed: topic id and index.
using ChangedPartition = std::pair<Uuid, int32_t>;

struct FoldNotes {
  std::vector<ChangedPartition> changed;
  std::set<ChangedPartition> reassigned;  // those of them that have other replicas
  int64_t unclean_elections = 0;          // of leaders that may lack committed records
  int16_t metadata_version = 0;           // the highest level that a record has set
};

// Applies the records in `bytes`, a sequence of complete batches, to the image. Skips records
// before `offset`, because a snapshot may end in the middle of a batch. Returns kCorrupt for
// malformed bytes and for records that do not fit the image. Adds what has changed to `notes` if it
// is not null.
Result<metadata::MetadataImage> fold_batches(metadata::MetadataImage image, const Slice& bytes,
                                             Offset offset = 0, FoldNotes* notes = nullptr);

}  // namespace faultline::quorum
