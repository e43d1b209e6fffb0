// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/record_ids.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <optional>

#include "broker/client/record_identity.h"
#include "broker/history/results.h"
#include "scenarios/harness/schema/samples.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::string_view kOfNames =
    "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-";
constexpr size_t kIdMax = 200;

char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

// Removes the characters in `set` from the start of `text`, and returns them.
std::string_view take(std::string_view& text, std::string_view set) {
  const std::string_view taken = text.substr(0, text.substr(0, kIdMax).find_first_not_of(set));
  text.remove_prefix(taken.size());
  return taken;
}

void add_simulated(std::string_view text, std::span<const std::string> writers,
                   std::vector<uint64_t>& ids) {
  for (size_t at = text.find(':'); at != text.npos; at = text.find(':', at + 1)) {
    std::string_view rest = text.substr(at + 1);
    if (take(rest, kDigits).empty() || take(rest, ":").size() != 1 || take(rest, kDigits).empty())
      continue;
    size_t length = 0;
    for (const std::string& name : writers)
      if (name.size() <= at &&
          std::ranges::equal(text.substr(at - name.size(), name.size()), name, {}, lower, lower))
        length = std::max(length, name.size());
    if (length > 0) ids.push_back(hash_of_id({text.data() + at - length, rest.data()}));
  }
}

// Returns the numbers that may be encoded at the start of `bytes`; 0 where they do not fit.
std::array<uint64_t, 6> numbers_at(std::string_view bytes) {
  constexpr size_t kVarintBytes = 5;
  uint64_t little = 0;
  uint64_t varint = 0;
  for (size_t i = 0; i < std::min<size_t>(bytes.size(), 8); ++i) {
    const uint64_t byte = static_cast<uint8_t>(bytes[i]);
    little |= byte << 8 * i;
    if (i < kVarintBytes) varint |= (byte & 0x7f) << 7 * i;
  }
  if ((little & 0x80'8080'8080) != 0x8080'8080) varint = 0;
  const auto whole = [&](uint64_t bits) {
    const auto number = std::bit_cast<double>(bits);
    const bool fits = bytes.size() >= 8 && number > 0 && number < 4e9;
    return fits && number == std::floor(number) ? static_cast<uint64_t>(number) : 0;
  };
  const auto word = static_cast<uint32_t>(bytes.size() < 4 ? 0 : little);
  return {word,          std::byteswap(word),         varint, varint % 2 == 0 ? varint / 2 : 0,
          whole(little), whole(std::byteswap(little))};
}

// JSON may be nested in a string, with escaped quotes. A number identifies a record only together
// with the name of its field.
void add_fields(std::string_view text, std::vector<uint64_t>& ids) {
  std::vector<uint64_t> others;
  for (size_t at = text.find('"'); at != text.npos; at = text.find('"', at + 1)) {
    std::string_view rest = text.substr(at + 1);
    const std::string_view name = take(rest, kOfNames);
    const bool is_id = name == "id" || name == "ID" || name == "Id";
    if (!is_id && !name.ends_with("_id") && !name.ends_with("Id") && !name.ends_with("ID"))
      continue;
    if (!take(rest, "\\\"").ends_with('"') || !take(rest, " \t\r\n:").contains(':')) continue;
    const bool is_text = !take(rest, "\\\"").empty();
    const std::string_view value =
        is_text ? rest.substr(0, rest.substr(0, kIdMax).find_first_of("\\\""))
                : take(rest, kDigits);
    if (value.empty() || value.size() > kIdMax) continue;
    const bool is_number = value.find_first_not_of(kDigits) == value.npos;
    (is_id ? ids : others)
        .push_back(hash_of_id(std::string(is_number ? name : "") + std::string(value)));
  }
  ids.insert(ids.end(), others.begin(), others.end());
}

void add_uuids(std::string_view text, std::vector<uint64_t>& ids) {
  constexpr std::string_view kShape = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  const size_t dash = kShape.find('-');
  const auto fits = [](char c, char shape) {
    return shape == '-' ? c == '-' : kOfNames.substr(0, 16).contains(lower(c));
  };
  for (size_t at = text.find('-', dash); at != text.npos; at = text.find('-', at + 1))
    if (const std::string_view id = text.substr(at - dash, kShape.size());
        std::ranges::equal(id, kShape, fits))
      ids.push_back(hash_of_id(std::string(id)));
}

}  // namespace

// Only the first million samples have the same first digits. Later ones are found as JSON fields or
// copies.
std::vector<int64_t> samples_in(std::string_view bytes, int64_t issued) {
  std::vector<int64_t> numbers;
  const std::string first = std::to_string(kFirstSampleId);
  const std::string prefix = first.substr(0, 4);
  for (size_t at = bytes.find(prefix); at != bytes.npos; at = bytes.find(prefix, at + 1)) {
    const std::string id(bytes.substr(at, first.size()));
    if (id.size() == first.size() && id.find_first_not_of(kDigits) == id.npos)
      numbers.push_back(std::stoll(id));
  }
  // Other bytes would too often look like one of very many samples.
  constexpr int64_t kBinaryMax = 10'000;
  const auto count = static_cast<uint64_t>(std::min(issued, kBinaryMax));
  for (; count > 0 && !bytes.empty(); bytes.remove_prefix(1))
    for (const uint64_t number : numbers_at(bytes))
      if (number - kFirstSampleId < count) numbers.push_back(static_cast<int64_t>(number));
  return numbers;
}

std::vector<uint64_t> ids_in(std::string_view text, const IssuedIds& issued) {
  std::vector<uint64_t> ids;
  add_simulated(text, issued.writers, ids);
  for (const int64_t number : samples_in(text, issued.samples))
    ids.push_back(hash_of_id(std::to_string(number)));
  add_fields(text, ids);
  add_uuids(text, ids);
  return ids;
}

void note_ids(Probe& probe, uint64_t client, const wire::RecordView& record, bool is_sent,
              const IssuedIds& issued) {
  history::IdsFound found{.digest = client::digest_on_wire(record), .ids = {}, .is_sent = is_sent};
  bool has_sample = is_sent || issued.samples == 0;
  const auto search = [&](const std::optional<Bytes>& bytes, bool is_header) {
    if (!bytes) return;
    const std::string_view text(reinterpret_cast<const char*>(bytes->data()), bytes->size());
    if (!has_sample)
      if (const std::vector<int64_t> samples = samples_in(text, issued.samples); !samples.empty()) {
        has_sample = true;
        found.ids = {hash_of_id(std::to_string(samples.front()))};
      }
    if (!is_sent && (is_header || !found.ids.empty())) return;  // a header may be of a trace
    for (const uint64_t id : ids_in(text, issued))
      if (found.ids.empty() || (is_sent && found.ids.back() != id)) found.ids.push_back(id);
  };
  search(record.value, /*is_header=*/false);
  search(record.key, /*is_header=*/false);
  wire::HeaderIterator headers = record.headers();
  while (const auto header = headers.next()) search(header->value, /*is_header=*/true);
  if (!found.ids.empty()) emit(probe, client, found);
}

}  // namespace faultline::scenarios
