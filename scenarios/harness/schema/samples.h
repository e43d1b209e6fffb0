// SPDX-License-Identifier: Apache-2.0
// Samples: templates of records, each with a place for a unique id. A sample is a value, or has
// sections:
//
//   {{key}} {{id:int64}} {{header type}} order {{value}} {{hex:08}}{{id:varint}}
#pragma once

#include <array>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace faultline::scenarios {

struct SampleRecord {
  std::optional<std::string> key{};
  std::vector<std::pair<std::string, std::string>> headers{};
  std::string value{};
  bool has_id_in_value = false;
};

// Returns the record with this id, or what is wrong with the sample: "has no {{value}}".
std::expected<SampleRecord, std::string> sample_record(std::string_view sample, int64_t id);

// The binary forms of an id. Those of 64 bits contain those of 32 bits.
inline constexpr std::array<std::string_view, 8> kIdEncodings = {
    "int32", "int32le", "varint", "zigzag", "double", "doublele", "int64", "int64le"};
// Returns an empty string if the encoding is unknown.
std::string encoded_id(int64_t id, std::string_view encoding);

// Returns the hash by which events refer to an id, regardless of its letter case.
uint64_t hash_of_id(std::string id);

}  // namespace faultline::scenarios
