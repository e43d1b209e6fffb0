// SPDX-License-Identifier: Apache-2.0
// Reading of metadata batches.
#include "broker/quorum/metadata_fold.h"

#include <algorithm>

#include "broker/wire/state_log.h"

namespace faultline::quorum {
namespace {

// Returns whether the change gives the partition a leader that was not known to have all committed
// records.
bool elects_uncleanly(const metadata::MetadataImage& image,
                      const wire::PartitionChangeRecord& change) {
  if (change.leader < 0) return false;
  const metadata::TopicImage* topic = image.find_topic(change.topic_id);
  if (topic == nullptr) return false;
  const auto found = topic->partitions.find(change.partition_id);
  if (found == topic->partitions.end()) return false;
  const auto has_leader = [&](const std::vector<int32_t>& replicas) {
    return std::ranges::find(replicas, change.leader) != replicas.end();
  };
  return !has_leader(found->second.isr) && !has_leader(found->second.eligible_leader_replicas);
}

void note_cleared(const metadata::MetadataImage& before, const wire::ClearElrRecord& record,
                  FoldNotes& notes) {
  for (const auto& [name, topic] : before.topics) {
    if (!record.topic_name.empty() && name != record.topic_name) continue;
    for (const auto& [index, partition] : topic.partitions)
      if (!partition.eligible_leader_replicas.empty()) notes.changed.emplace_back(topic.id, index);
  }
}

// `before`: the image without the record.
void note_record(const metadata::MetadataImage& before, const metadata::MetadataRecord& record,
                 FoldNotes& notes) {
  if (const auto* made = std::get_if<wire::PartitionRecord>(&record))
    notes.changed.emplace_back(made->topic_id, made->partition_id);
  if (const auto* change = std::get_if<wire::PartitionChangeRecord>(&record)) {
    notes.changed.emplace_back(change->topic_id, change->partition_id);
    if (change->replicas) notes.reassigned.insert(notes.changed.back());
    if (elects_uncleanly(before, *change)) ++notes.unclean_elections;
  }
  if (const auto* clear = std::get_if<wire::ClearElrRecord>(&record))
    note_cleared(before, *clear, notes);
  const auto* feature = std::get_if<wire::FeatureLevelRecord>(&record);
  if (feature != nullptr && feature->name == "metadata.version")
    notes.metadata_version = std::max(notes.metadata_version, feature->feature_level);
}

}  // namespace

Result<metadata::MetadataImage> fold_batches(metadata::MetadataImage image, const Slice& bytes,
                                             Offset offset, FoldNotes* notes) {
  TRY(wire::fold_records(bytes, [&](const wire::StateRecord& record) -> Result<void> {
    if (record.offset < offset) return {};
    if (!record.value) return fail(ErrorCode::kCorrupt, "a metadata record has no value");
    TRY_ASSIGN(const metadata::MetadataRecord decoded, metadata::decode_record(*record.value));
    if (notes != nullptr) note_record(image, decoded, *notes);
    TRY_ASSIGN(image, metadata::apply(std::move(image), decoded));
    return {};
  }));
  return image;
}

}  // namespace faultline::quorum
