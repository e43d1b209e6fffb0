// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/override.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/harness/schema/outline.h"
#include "scenarios/harness/schema/suggest.h"

namespace faultline::scenarios {

namespace {

// One step of a path: a key, an index, or the item of a list whose member `key` has the value
// `text`.
struct PathStep {
  enum class Kind : uint8_t { kKey, kIndex, kMatch } kind = Kind::kKey;
  std::string key;
  std::string text;
  size_t index = 0;
  size_t at = 0;  // offset in the path
};

struct Path {
  std::vector<PathStep> steps;
  std::string complaint;  // empty if well-formed
  size_t complaint_at = 0;
};

PathStep bracket(std::string_view inside, size_t at) {
  if (const size_t equals = inside.find('='); equals != std::string_view::npos) {
    return {.kind = PathStep::Kind::kMatch,
            .key = std::string(inside.substr(0, equals)),
            .text = std::string(inside.substr(equals + 1)),
            .at = at};
  }
  if (inside.size() >= 2 && inside.front() == '"' && inside.back() == '"') {
    return {.key = std::string(inside.substr(1, inside.size() - 2)), .at = at};
  }
  PathStep step{.kind = PathStep::Kind::kIndex, .text = std::string(inside), .at = at};
  const char* end = inside.data() + inside.size();
  const auto [stop, error] = std::from_chars(inside.data(), end, step.index);
  if (error != std::errc() || stop != end || inside.empty()) step.kind = PathStep::Kind::kKey;
  return step;
}

// Everything after "config." is one Kafka config name, including its dots.
Path split(std::string_view text) {
  Path path;
  size_t at = 0;
  while (at < text.size()) {
    if (text[at] == '[') {
      const size_t close = text.find(']', at);
      if (close == std::string_view::npos) return {{}, "'[' without ']'", at};
      PathStep step = bracket(text.substr(at + 1, close - at - 1), at);
      if (step.kind == PathStep::Kind::kKey && step.key.empty()) {
        return {{}, "expected [NUMBER], [key=value] or [\"key\"]", at};
      }
      path.steps.push_back(std::move(step));
      at = close + 1;
    } else {
      const bool verbatim = !path.steps.empty() && path.steps.back().key == "config";
      const size_t end =
          verbatim ? text.size() : std::min(text.find_first_of(".[", at), text.size());
      if (end == at) return {{}, "expected a key", at};
      path.steps.push_back({.key = std::string(text.substr(at, end - at)), .at = at});
      at = end;
    }
    if (at < text.size() && text[at] == '.') {
      if (++at == text.size()) return {{}, "expected a key after '.'", at - 1};
    }
  }
  if (path.steps.empty()) return {{}, "expected PATH=VALUE", 0};
  return path;
}

// Sets the position of every part of a value relative to the override that it comes from.
void move_to(JsonValue& value, Place origin) {
  const auto moved = [&](Place place) {
    place.source = origin.source;
    if (place.line == 1) place.column += origin.column - 1;
    return place;
  };
  value.place = moved(value.place);
  for (JsonValue& item : value.items) move_to(item, origin);
  for (JsonMember& member : value.members) {
    member.key_place = moved(member.key_place);
    move_to(member.value, origin);
  }
}

// Parses the text as JSON, or treats it as a string if it is not valid JSON.
JsonValue value_of(std::string_view text, Place place) {
  JsonParse parsed = parse_json(text, place.source);
  if (!parsed.error) {
    move_to(parsed.root, place);
    return std::move(parsed.root);
  }
  return {.type = JsonType::kString, .text = std::string(text), .place = place};
}

// Returns the key for which a bare value at this path is short, as "held" is for the `verdict` of
// `expect`. Returns an empty text if there is none.
std::string shorthand_at(std::span<const PathStep> steps) {
  const OutlineKey root = outline();
  const OutlineKey* key = &root;
  bool needs_item = false;  // `key` is a list or a map, and the next step selects one of its items
  for (const PathStep& step : steps) {
    if (std::exchange(needs_item, false)) continue;
    const auto found = std::ranges::find(key->keys, step.key, &OutlineKey::name);
    if (found == key->keys.end()) return {};
    key = &*found;
    needs_item = key->kind == KeyKind::kList || key->kind == KeyKind::kMap;
  }
  return needs_item ? "" : key->shorthand;
}

class Walker {
 public:
  Walker(std::string_view path, Place at, Report& report) : path_(path), at_(at), report_(report) {}

  // Returns the value that a step leads to. Creates a missing key, and a missing list item if
  // `may_add` is set. Returns null after reporting an error.
  JsonValue* follow(JsonValue& from, const PathStep& step, bool may_add) {
    may_add_ = may_add;
    if (step.kind == PathStep::Kind::kKey) expand(from);
    taken_.push_back(step);
    switch (step.kind) {
      case PathStep::Kind::kKey: return key(from, step);
      case PathStep::Kind::kIndex: return index(from, step);
      case PathStep::Kind::kMatch: return match(from, step);
    }
    return nullptr;
  }

 private:
  // Replaces a bare value with the object that it is short for.
  void expand(JsonValue& value) const {
    if (value.type != JsonType::kString && value.type != JsonType::kInteger) return;
    if (const std::string key = shorthand_at(taken_); !key.empty())
      value = {
          .type = JsonType::kObject, .members = {{key, value.place, value}}, .place = value.place};
  }

  JsonValue* key(JsonValue& from, const PathStep& step) {
    if (from.type == JsonType::kArray) return item(from, step);
    // Created by the previous step.
    if (from.type == JsonType::kNull) from.type = JsonType::kObject;
    if (from.type != JsonType::kObject) return refuse(step, from, "has no keys");
    if (JsonMember* found = from.find(step.key)) return &found->value;
    const Place place = place_of(step);
    from.members.push_back({.key = step.key, .key_place = place, .value = {.place = place}});
    return &from.members.back().value;
  }

  // "clients.p1" and "clients.0": finds an item by its id, or else by its index.
  JsonValue* item(JsonValue& from, const PathStep& step) {
    PathStep wanted = bracket(step.key, step.at);
    const bool has_id = std::ranges::any_of(from.items, [&](const JsonValue& item) {
      const JsonMember* id = item.find("id");
      return (id != nullptr ? id->value : item).text == step.key;
    });
    if (wanted.kind == PathStep::Kind::kIndex && !has_id) return index(from, wanted);
    return match(from,
                 {.kind = PathStep::Kind::kMatch, .key = "id", .text = step.key, .at = step.at});
  }

  JsonValue* index(JsonValue& from, const PathStep& step) {
    if (from.type != JsonType::kArray) return refuse(step, from, "is not a list");
    if (step.index < from.items.size()) return &from.items[step.index];
    return refuse(step, from, fmt::format("has {} items, counted from 0", from.items.size()));
  }

  JsonValue* match(JsonValue& from, const PathStep& step) {
    if (may_add_ && from.type == JsonType::kNull) from.type = JsonType::kArray;
    if (from.type != JsonType::kArray) return refuse(step, from, "is not a list");
    std::vector<std::string_view> names;
    for (JsonValue& item : from.items) {
      const JsonMember* member = item.find(step.key);
      // A bare string is short for an item with that id.
      const JsonValue* value = member != nullptr                ? &member->value
                               : item.type == JsonType::kString ? &item
                                                                : nullptr;
      if (value == nullptr) continue;
      if (value->text == step.text) return &item;
      names.push_back(value->text);
    }
    if (may_add_) {
      from.items.push_back({.place = place_of(step)});
      return &from.items.back();
    }
    return refuse(step, from,
                  fmt::format("has no item with {} \"{}\"{}", step.key, step.text,
                              did_you_mean(step.text, names)),
                  valid_list("values", names));
  }

  Place place_of(const PathStep& step) const {
    return {
        .source = at_.source, .line = at_.line, .column = at_.column + static_cast<int>(step.at)};
  }

  JsonValue* refuse(const PathStep& step, const JsonValue& from, std::string message,
                    std::string hint = {}) {
    const bool is_list = from.type == JsonType::kArray;
    std::string_view before = path_.substr(0, step.at);
    if (before.ends_with('.')) before.remove_suffix(1);
    report_.error(place_of(step), std::string(before),
                  fmt::format("{} {}", is_list ? "the list" : describe(from.type), message),
                  std::move(hint));
    return nullptr;
  }

  std::string_view path_;
  Place at_;
  Report& report_;
  bool may_add_ = false;
  std::vector<PathStep> taken_;
};

// Removes the next step from `steps`, and returns it. If `from` has no such key, but one that
// consists of several steps, such as the topic "payments.eu", these count as one.
PathStep take_step(const JsonValue& from, std::span<const PathStep>& steps) {
  PathStep joined = steps.front();
  for (size_t count = 1; count <= steps.size() && steps[count - 1].kind == PathStep::Kind::kKey;
       ++count) {
    if (count > 1) joined.key += "." + steps[count - 1].key;
    if (from.find(joined.key) == nullptr) continue;
    steps = steps.subspan(count);
    return joined;
  }
  return std::exchange(steps, steps.subspan(1)).front();
}

// Returns the value at a path, or null after reporting an error. `is_item`: the caller will store a
// whole list item there.
JsonValue* find_place(JsonValue& root, std::string_view text, Place at, bool is_item,
                      Report& report) {
  const Path path = split(text);
  if (path.steps.empty()) {
    report.error({at.source, at.line, at.column + static_cast<int>(path.complaint_at)}, "",
                 path.complaint, "such as topics.orders.partitions=2 or clients.c1.acks=1");
    return nullptr;
  }
  Walker walker(text, at, report);
  JsonValue* target = &root;
  for (std::span steps = path.steps; target != nullptr && !steps.empty();) {
    const PathStep step = take_step(*target, steps);
    target = walker.follow(*target, step, is_item && steps.empty());
  }
  return target;
}

// "clients[every=producer].acks" stands for all clients of that type, and
// "clients[every=simulated]" for all but applications. With sites, "cluster" stands for both.
std::vector<Override> for_every(const JsonValue& root, const Override& change) {
  std::vector<Override> each;
  if (const JsonMember* sites = root.find("sites");
      sites != nullptr && change.path.starts_with("cluster."))
    for (const JsonMember& site : sites->value.members)
      each.emplace_back(change).path.replace(0, change.path.find('.'), "sites." + site.key);
  const JsonMember* clients = root.find("clients");
  if (clients == nullptr || !change.path.starts_with("clients[every=")) return each;
  for (size_t i = 0; i < clients->value.items.size(); ++i) {
    const JsonMember* type = clients->value.items[i].find("type");
    const std::string name = type == nullptr ? "" : type->value.text;
    const bool is_any = change.path.starts_with("clients[every=simulated]") &&
                        name != "application" && name != "connect" && name != "mirror-maker";
    const std::string start = fmt::format("clients[every={}]", is_any ? "simulated" : name);
    if (change.path.starts_with(start))
      each.emplace_back(change).path.replace(0, start.size(), fmt::format("clients[{}]", i));
  }
  return each;
}

// Replaces `target`, and warns of the keys that this removes. --app changes only the command of a
// client that is an application already.
void replace_value(JsonValue& target, JsonValue value, const Override& change, Report& report) {
  const JsonMember* type = target.find("type");
  const bool keeps =
      change.option == "--app" && type != nullptr && type->value.text == "application";
  std::vector<std::string> dropped;
  for (JsonMember& member : target.members) {
    if (value.type != JsonType::kObject || value.find(member.key) != nullptr) continue;
    if (keeps)
      value.members.push_back(std::move(member));
    else
      dropped.push_back(member.key);
  }
  if (!dropped.empty())
    report.warning(
        target.place, change.path,
        fmt::format("{} replaces it, which drops {}", change.option, fmt::join(dropped, ", ")));
  target = std::move(value);
}

}  // namespace

Override parse_override(std::string_view text) {
  int depth = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '[') ++depth;
    if (text[i] == ']') --depth;
    if (text[i] == '=' && depth <= 0) {
      return {.path = std::string(text.substr(0, i)), .value = std::string(text.substr(i + 1))};
    }
  }
  return {.path = {}, .value = std::string(text)};
}

JsonValue* find_value(JsonValue& root, std::string_view path, Place at, Report& report) {
  return find_place(root, path, at, /*is_item=*/false, report);
}

void apply_override(JsonValue& root, const Override& change, int source, Report& report) {
  const Place at{.source = source, .line = 1, .column = 1};
  if (const std::vector<Override> each = for_every(root, change); !each.empty()) {
    for (const Override& one : each) apply_override(root, one, source, report);
    return;
  }
  const int column = static_cast<int>(change.path.size()) + 2;
  JsonValue value = value_of(change.value, {.source = source, .line = 1, .column = column});
  const bool is_item = value.type == JsonType::kObject && value.find("id") != nullptr;
  if (JsonValue* target = find_place(root, change.path, at, is_item, report))
    replace_value(*target, std::move(value), change, report);
}

}  // namespace faultline::scenarios
