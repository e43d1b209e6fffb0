// SPDX-License-Identifier: Apache-2.0
// Maps group ids and transactional ids to partitions of the coordinators' internal topics.
#pragma once

#include <cstdint>
#include <string_view>

namespace faultline::coordinator {

// Returns the partition for a key, by Java's String.hashCode, which hashes UTF-16.
int32_t partition_of_key(std::string_view key, int32_t partitions);
// Kafka negates a negative hash (Utils.abs), while this broker drops its sign bit. Its stored
// groups and transactions depend on that.
int32_t partition_in_kafka(std::string_view key, int32_t partitions);
using PlaceOfKey = int32_t (*)(std::string_view key, int32_t partitions);  // one of these

}  // namespace faultline::coordinator
