// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/record_ids.h"

#include <algorithm>

#include "broker/base/hash.h"
#include "broker/client/record_identity.h"
#include "broker/history/results.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {
namespace {

constexpr std::string_view kDigits = "0123456789";
constexpr std::string_view kOfNames =
    "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-";
constexpr size_t kIdMax = 200;

char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

uint64_t hash_of_id(std::string id) {
  std::ranges::transform(id, id.begin(), lower);
  return hash64(as_bytes(id));
}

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

// Only the first million samples have this prefix. Later ones are found as JSON fields or copies.
void add_samples(std::string_view text, std::vector<uint64_t>& ids) {
  const std::string first = std::to_string(kFirstSampleId);
  const std::string prefix = first.substr(0, 4);
  for (size_t at = text.find(prefix); at != text.npos; at = text.find(prefix, at + 1)) {
    const std::string_view id = text.substr(at, first.size());
    if (id.size() == first.size() && id.find_first_not_of(kDigits) == id.npos)
      ids.push_back(hash_of_id(std::string(id)));
  }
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

std::vector<uint64_t> ids_in(std::string_view text, std::span<const std::string> writers) {
  std::vector<uint64_t> ids;
  add_simulated(text, writers, ids);
  add_samples(text, ids);
  add_fields(text, ids);
  add_uuids(text, ids);
  return ids;
}

void note_ids(Probe& probe, uint64_t client, const wire::RecordView& record, bool is_sent,
              std::span<const std::string> writers) {
  history::IdsFound found{.digest = client::digest_on_wire(record), .ids = {}, .is_sent = is_sent};
  const auto search = [&](const std::optional<Bytes>& bytes) {
    if (!bytes) return;
    for (const uint64_t id :
         ids_in({reinterpret_cast<const char*>(bytes->data()), bytes->size()}, writers))
      if (found.ids.empty() || (is_sent && found.ids.back() != id)) found.ids.push_back(id);
  };
  search(record.value);
  if (is_sent) {
    search(record.key);
    wire::HeaderIterator headers = record.headers();
    while (const auto header = headers.next()) search(header->value);
  }
  if (!found.ids.empty()) emit(probe, client, found);
}

}  // namespace faultline::scenarios
