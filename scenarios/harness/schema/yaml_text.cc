// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/yaml_text.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/harness/schema/json_tree.h"
#include "scenarios/harness/schema/short_forms.h"

namespace faultline::scenarios {
namespace {

constexpr size_t kYamlColumns = 120;

// Quotes a text unless every version of YAML reads it as that text.
std::string yaml_scalar(const std::string& text) {
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  constexpr std::string_view kReserved[] = {"true", "false", "null", "yes", "no",
                                            "on",   "off",   "y",    "n"};
  const bool is_plain =
      !text.empty() && std::ranges::count(kReserved, text) == 0 &&
      (is_letter(text.front()) || (is_digit(text.front()) && text.ends_with('s'))) &&
      std::ranges::all_of(text, [&](char c) {
        return is_letter(c) || is_digit(c) || std::string_view("._-/").contains(c);
      });
  return is_plain ? text : json_quoted(text);
}

std::string yaml_flow(const JsonValue& value) {
  std::vector<std::string> parts;
  for (const JsonValue& item : value.items) parts.push_back(yaml_flow(item));
  for (const JsonMember& each : value.members)
    parts.push_back(yaml_scalar(each.key) + ": " + yaml_flow(each.value));
  switch (value.type) {
    case JsonType::kNull: return "null";
    case JsonType::kBoolean: return value.boolean ? "true" : "false";
    case JsonType::kInteger:
    case JsonType::kFloat: return value.text;
    case JsonType::kString: return yaml_scalar(value.text);
    case JsonType::kArray: return fmt::format("[{}]", fmt::join(parts, ", "));
    case JsonType::kObject: return fmt::format("{{{}}}", fmt::join(parts, ", "));
  }
  return {};
}

// Writes each item, and each member that fits, on one line.
std::string yaml_block(const JsonValue& value, const std::string& indent) {
  std::string text;
  for (const JsonValue& item : value.items) text += indent + "- " + yaml_flow(item) + "\n";
  for (const JsonMember& each : value.members) {
    const std::string key = indent + yaml_scalar(each.key) + ":";
    const std::string flow = yaml_flow(each.value);
    const bool is_scalar = each.value.items.empty() && each.value.members.empty();
    text += is_scalar || key.size() + flow.size() < kYamlColumns
                ? key + " " + flow + "\n"
                : key + "\n" + yaml_block(each.value, indent + "  ");
  }
  return text;
}

}  // namespace

std::string text_for(std::string_view file_name, std::string_view json) {
  if (!file_name.ends_with(".yaml") && !file_name.ends_with(".yml")) return std::string(json);
  const JsonParse parsed = parse_json(json);
  return parsed.error ? std::string(json) : yaml_block(parsed.root, "");
}

bool is_written_yaml(std::string_view text) {
  const JsonParse parsed = parse_tree(text, "a.yaml");
  return !parsed.error && text.starts_with("version: ") && yaml_block(parsed.root, "") == text;
}

}  // namespace faultline::scenarios
