// SPDX-License-Identifier: Apache-2.0
// Parses JSON into a tree that records the position of each key and value. nlohmann/json 3.11
// validates and decodes the text, but does not report positions, so a small cursor follows the text
// beside it. // and /* */ comments and a comma after the last item are accepted. Members keep the
// order of the file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace faultline::scenarios {

// A position in the file (source 0) or in another text, such as that of an override (numbered from
// 1).
struct Place {
  int source = 0;
  int line = 0;    // from 1; 0: no particular line
  int column = 0;  // from 1, in bytes

  bool operator==(const Place&) const = default;
};

enum class JsonType : uint8_t { kNull, kBoolean, kInteger, kFloat, kString, kArray, kObject };

struct JsonMember;

struct JsonValue {
  JsonType type = JsonType::kNull;
  bool boolean = false;
  int64_t integer = 0;
  std::string text;  // of a string; of a number: as written in the file
  std::vector<JsonValue> items;
  std::vector<JsonMember> members;  // may contain duplicate keys
  Place place;

  // Returns the first member with this key, or null.
  const JsonMember* find(std::string_view key) const;
  JsonMember* find(std::string_view key);
};

struct JsonMember {
  std::string key;
  Place key_place;
  JsonValue value;
};

struct JsonError {
  Place place;
  std::string message;
};

struct JsonParse {
  JsonValue root;
  std::optional<JsonError> error;  // if set, the text is not valid JSON and `root` is empty
};

inline constexpr size_t kJsonDepthMax = 64;
inline constexpr size_t kJsonBytesMax = 64 << 20;

JsonParse parse_json(std::string_view text, int source = 0);

std::string_view describe(JsonType type);  // "a string"

// Returns the text as a JSON string, quoted and escaped.
std::string json_quoted(std::string_view text);

}  // namespace faultline::scenarios
