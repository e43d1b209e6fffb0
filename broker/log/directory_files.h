// SPDX-License-Identifier: Apache-2.0
// Formats and parsers of the small text files in a log directory and in its partitions.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "broker/base/ids.h"
#include "broker/base/result.h"
#include "broker/epochs/leader_epoch_cache.h"

namespace faultline::log {

// partition.metadata: "version: 0\ntopic_id: <uuid>".
std::string format_partition_metadata(const Uuid& topic_id);
Result<Uuid> parse_partition_metadata(std::string_view text);

// In the `others` of a directory that only temporary brokers have used. See LogManagerOptions.
inline constexpr std::string_view kTemporaryProperty = "faultline.temporary";

// meta.properties, a Java properties file. Unknown keys are preserved.
struct MetaProperties {
  std::string cluster_id;
  int32_t node_id = -1;
  Uuid directory_id;
  std::map<std::string, std::string> others;
  bool operator==(const MetaProperties&) const = default;
};
std::string format_meta_properties(const MetaProperties& meta);
Result<MetaProperties> parse_meta_properties(std::string_view text);

// .kafka_cleanshutdown: {"version":0,"brokerEpoch":N}. Older versions of Kafka leave the file
// empty, which is parsed as -1.
std::string format_clean_marker(int64_t broker_epoch);
int64_t parse_clean_marker(std::string_view text);

// leader-epoch-checkpoint: "0\n<count>\n<epoch> <start offset>\n".
std::string format_epochs(const epochs::LeaderEpochCache& epochs);
Result<epochs::LeaderEpochCache> parse_epochs(std::string_view text);

// One offset per partition: recovery points, high watermarks or log start offsets. The format is
// "0\n<count>\n<topic> <partition> <offset>\n". Written in sorted order, accepted in any order.
using OffsetCheckpoint = std::map<TopicPartition, Offset>;

std::string format_offset_checkpoint(const OffsetCheckpoint& offsets);
void append_checkpoint_line(const TopicPartition& partition, Offset offset, std::string& text);
Result<OffsetCheckpoint> parse_offset_checkpoint(std::string_view text);

}  // namespace faultline::log
