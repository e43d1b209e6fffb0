// SPDX-License-Identifier: Apache-2.0
// Formats and parses the text files of a log directory.
#include "broker/log/directory_files.h"

#include <charconv>
#include <optional>
#include <vector>

#include <fmt/format.h>

namespace faultline::log {
namespace {

using Fields = std::vector<std::string_view>;  // views of the parsed text

template <class Int>
bool parse_integer(std::string_view text, Int* value) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *value);
  return error == std::errc() && end == text.data() + text.size();
}

Fields split_fields(std::string_view line) {
  Fields fields;
  size_t at = 0;
  while (at < line.size()) {
    const size_t end = std::min(line.find(' ', at), line.size());
    if (end > at) fields.push_back(line.substr(at, end - at));
    at = end + 1;
  }
  return fields;
}

// Splits a string into lines without their line endings. The last line need not have one.
std::vector<std::string_view> split_lines(std::string_view text) {
  std::vector<std::string_view> lines;
  size_t at = 0;
  while (at < text.size()) {
    const size_t end = std::min(text.find('\n', at), text.size());
    std::string_view line = text.substr(at, end - at);
    if (line.ends_with('\r')) line.remove_suffix(1);
    lines.push_back(line);
    at = end + 1;
  }
  return lines;
}

// Parses the common format of Kafka's text checkpoints: "0\n<count>\n", then <count> lines of
// fields separated by spaces. Fails with kCorrupt for anything else.
Result<std::vector<Fields>> parse_checkpoint_lines(std::string_view text, size_t fields_a_line) {
  const std::vector<std::string_view> lines = split_lines(text);
  if (lines.size() < 2) return fail(ErrorCode::kCorrupt, "checkpoint has no header");
  int64_t version = -1;
  int64_t count = -1;
  if (!parse_integer(lines[0], &version) || version != 0)
    return fail(ErrorCode::kCorrupt, "checkpoint version is not 0");
  if (!parse_integer(lines[1], &count) || count != static_cast<int64_t>(lines.size()) - 2)
    return fail(ErrorCode::kCorrupt, "checkpoint line count does not match");
  std::vector<Fields> parsed;
  for (size_t i = 2; i < lines.size(); ++i) {
    parsed.push_back(split_fields(lines[i]));
    if (parsed.back().size() != fields_a_line)
      return fail(ErrorCode::kCorrupt, "checkpoint line '" + std::string(lines[i]) + "'");
  }
  return parsed;
}

// Returns the number that follows `key` in JSON written by Kafka.
std::optional<int64_t> number_behind(std::string_view text, std::string_view key) {
  const size_t at = text.find(key);
  if (at == std::string_view::npos) return std::nullopt;
  std::string_view digits = text.substr(at + key.size());
  digits = digits.substr(0, digits.find_first_not_of("-0123456789"));
  int64_t number = 0;
  if (!parse_integer(digits, &number)) return std::nullopt;
  return number;
}

}  // namespace

std::string format_partition_metadata(const Uuid& topic_id) {
  return "version: 0\ntopic_id: " + topic_id.to_string();
}

Result<Uuid> parse_partition_metadata(std::string_view text) {
  constexpr std::string_view kVersion = "version: ";
  constexpr std::string_view kTopicId = "topic_id: ";
  const std::vector<std::string_view> lines = split_lines(text);
  if (lines.size() != 2 || !lines[0].starts_with(kVersion) || !lines[1].starts_with(kTopicId))
    return fail(ErrorCode::kCorrupt, "partition.metadata");
  if (lines[0].substr(kVersion.size()) != "0")
    return fail(ErrorCode::kUnsupported, "partition.metadata version is not 0");
  const auto topic_id = Uuid::parse(lines[1].substr(kTopicId.size()));
  if (!topic_id || topic_id->is_zero())
    return fail(ErrorCode::kCorrupt, "invalid topic_id in partition.metadata");
  return *topic_id;
}

std::string format_meta_properties(const MetaProperties& meta) {
  std::string text = fmt::format("cluster.id={}\ndirectory.id={}\nnode.id={}\nversion=1\n",
                                 meta.cluster_id, meta.directory_id.to_string(), meta.node_id);
  for (const auto& [key, value] : meta.others) text += fmt::format("{}={}\n", key, value);
  return text;
}

Result<MetaProperties> parse_meta_properties(std::string_view text) {
  MetaProperties meta;
  std::string_view version;
  for (std::string_view line : split_lines(text)) {
    if (line.empty() || line.front() == '#' || line.front() == '!') continue;
    const size_t equals = line.find('=');
    if (equals == std::string_view::npos)
      return fail(ErrorCode::kCorrupt, "meta.properties line '" + std::string(line) + "'");
    const std::string_view key = line.substr(0, equals);
    const std::string_view value = line.substr(equals + 1);
    if (key == "version") {
      version = value;
    } else if (key == "cluster.id") {
      meta.cluster_id = value;
    } else if (key == "node.id") {
      if (!parse_integer(value, &meta.node_id))
        return fail(ErrorCode::kCorrupt, "invalid node.id in meta.properties");
    } else if (key == "directory.id") {
      const auto id = Uuid::parse(value);
      if (!id) return fail(ErrorCode::kCorrupt, "invalid directory.id in meta.properties");
      meta.directory_id = *id;
    } else {
      meta.others[std::string(key)] = value;
    }
  }
  if (version != "0" && version != "1")
    return fail(ErrorCode::kUnsupported, "meta.properties version " + std::string(version) +
                                             ": written by newer software; no file was changed");
  return meta;
}

std::string format_clean_marker(int64_t broker_epoch) {
  return fmt::format("{{\"version\":0,\"brokerEpoch\":{}}}", broker_epoch);
}

int64_t parse_clean_marker(std::string_view text) {
  return number_behind(text, "\"brokerEpoch\":").value_or(-1);
}

std::string format_epochs(const epochs::LeaderEpochCache& epochs) {
  std::string text = fmt::format("0\n{}\n", epochs.entries().size());
  for (const epochs::EpochStart& entry : epochs.entries())
    text += fmt::format("{} {}\n", entry.epoch, entry.start_offset);
  return text;
}

Result<epochs::LeaderEpochCache> parse_epochs(std::string_view text) {
  TRY_ASSIGN(const std::vector<Fields> lines, parse_checkpoint_lines(text, 2));
  epochs::LeaderEpochCache cache;
  for (const Fields& fields : lines) {
    epochs::EpochStart entry;
    if (!parse_integer(fields[0], &entry.epoch) || !parse_integer(fields[1], &entry.start_offset) ||
        entry.epoch < 0 || entry.start_offset < 0)
      return fail(ErrorCode::kCorrupt, "leader epoch checkpoint");
    cache.assign(entry.epoch, entry.start_offset);
  }
  return cache;
}

void append_checkpoint_line(const TopicPartition& partition, Offset offset, std::string& text) {
  text += partition.topic;
  for (const int64_t number : {int64_t{partition.partition}, offset}) {
    const fmt::format_int digits(number);
    text += ' ';
    text.append(digits.data(), digits.size());
  }
  text += '\n';
}

std::string format_offset_checkpoint(const OffsetCheckpoint& offsets) {
  std::string text = fmt::format("0\n{}\n", offsets.size());
  for (const auto& [partition, offset] : offsets) append_checkpoint_line(partition, offset, text);
  return text;
}

Result<OffsetCheckpoint> parse_offset_checkpoint(std::string_view text) {
  TRY_ASSIGN(const std::vector<Fields> lines, parse_checkpoint_lines(text, 3));
  OffsetCheckpoint offsets;
  for (const Fields& fields : lines) {
    TopicPartition partition{std::string(fields[0]), 0};
    Offset offset = 0;
    if (!parse_integer(fields[1], &partition.partition) || !parse_integer(fields[2], &offset) ||
        offset < 0)
      return fail(ErrorCode::kCorrupt, "offset checkpoint of " + partition.topic);
    offsets[std::move(partition)] = offset;
  }
  return offsets;
}

}  // namespace faultline::log
