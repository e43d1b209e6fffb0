// SPDX-License-Identifier: Apache-2.0
// Checks the steps of streams and the topics that they name.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "broker/streams/core/fields.h"
#include "scenarios/harness/schema/resolve.h"
#include "scenarios/harness/schema/suggest.h"

namespace faultline::scenarios {
namespace {

constexpr std::string_view kKindKeys[] = {"filter", "map", "key", "aggregate", "join"};
constexpr std::string_view kFoldWords[] = {"count", "sum", "min", "max", "mean"};

class StreamChecker {
 public:
  StreamChecker(const Scenario& scenario, const Places& places, Report& report)
      : scenario_(scenario), places_(places), report_(report) {
    for (const Topic& topic : scenario.topics) topics_.push_back(topic.name);
  }

  void check(const streams::Topology& stream) {
    const std::string path = "streams." + stream.name;
    check_name(stream.name, path);
    for (size_t i = 0; i < stream.from.size(); ++i)
      check_topic(stream.from[i], fmt::format("{}.from[{}]", path, i));
    check_topic(stream.to, path + ".to");
    check_topic(stream.rejects_to, path + ".rejects_to");
    check_topic(stream.late_to, path + ".late_to");
    for (const std::string& topic : stream.from) {
      if (topic == stream.to && !topic.empty())
        error(path + ".to",
              fmt::format("it reads from and writes to the same topic \"{}\"", topic));
      if (std::ranges::count(stream.from, topic) > 1)
        return error(path + ".from", fmt::format("topic \"{}\" appears twice", topic));
    }
    for (size_t i = 0; i < stream.steps.size(); ++i)
      check(stream, stream.steps[i], fmt::format("{}.steps[{}]", path, i));
    check_partitions(stream, path);
  }

 private:
  // State is stored per partition, so topics that meet in one stage need the same partitioning.
  void check_partitions(const streams::Topology& stream, const std::string& path) {
    std::vector<std::string> joined;
    for (const streams::Stage& stage : streams::stages_of(stream)) {
      for (const std::string& table : stage.tables) {
        if (std::ranges::find(joined, table) != joined.end())
          error(path, fmt::format("topic \"{}\" is joined twice, with different keys", table));
        joined.push_back(table);
      }
      const Topic* first = nullptr;
      for (const std::string& input : streams::inputs_of(stage)) {
        const auto topic = std::ranges::find(scenario_.topics, input, &Topic::name);
        if (topic == scenario_.topics.end() || stage.changelog.empty()) continue;
        if (first == nullptr) first = &*topic;
        if (topic->partitions != first->partitions)
          error(path, fmt::format("topic \"{}\" has {} partitions and topic \"{}\" has {}: records "
                                  "with equal keys would not meet",
                                  first->name, first->partitions, topic->name, topic->partitions));
      }
    }
  }

  // The name of a stream becomes part of topic names.
  void check_name(std::string_view name, const std::string& path) {
    constexpr size_t kNameMax = 200;
    const bool is_plain = std::ranges::all_of(name, [](char c) {
      return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
             std::string_view("._-").contains(c);
    });
    if (!is_plain || name.empty() || name.size() > kNameMax)
      error(path, "this is not a valid name for a stream",
            fmt::format("use up to {} letters, digits, '.', '_' and '-'", kNameMax));
  }

  // A file that simulates nothing may omit the topics.
  void check_topic(const std::string& name, const std::string& path) {
    if (name.empty() || topics_.empty() || std::ranges::find(topics_, name) != topics_.end())
      return;
    error(path, fmt::format("topic \"{}\" does not exist{}", name, did_you_mean(name, topics_)),
          fmt::format("topics: {}", fmt::join(topics_, ", ")));
  }

  void check(const streams::Topology& stream, const streams::Step& step, const std::string& path) {
    std::vector<std::string_view> kinds;
    for (const std::string_view key : kKindKeys)
      if (places_.has(fmt::format("{}.{}", path, key))) kinds.push_back(key);
    if (kinds.size() != 1) {
      return error(path,
                   kinds.empty()
                       ? "a step needs a key that sets its kind"
                       : fmt::format("a step cannot have both {} and {}", kinds[0], kinds[1]),
                   fmt::format("one of: {}", fmt::join(kKindKeys, ", ")));
    }
    const std::string at = fmt::format("{}.{}", path, kinds[0]);
    const bool is_blank = step.field.empty() && step.fields.empty() && step.folds.empty();
    if (is_blank) return;  // reported when read
    using enum streams::StepKind;
    if (step.kind == kFilter) check_filter(step, path);
    if (step.kind == kAggregate) check_aggregate(step, path);
    if (step.kind != kJoin) return;
    check_topic(step.field, at);
    if (std::ranges::find(stream.from, step.field) != stream.from.end())
      error(at, fmt::format("the stream already reads topic \"{}\": join another one", step.field));
  }

  void check_filter(const streams::Step& step, const std::string& path) {
    if (step.is.empty() && step.is_not.empty() && step.above.empty() && step.below.empty())
      error(path, "there is no condition for the field", "add is, is_not, above or below");
    for (const auto& [key, json] : {std::pair{"above", step.above}, std::pair{"below", step.below}})
      if (!json.empty() && !streams::number_of(json))
        error(fmt::format("{}.{}", path, key),
              fmt::format("{} is not a number that can be compared", json),
              "use numbers up to 9,000,000,000,000");
  }

  void check_aggregate(const streams::Step& step, const std::string& path) {
    for (const streams::FoldedField& folded : step.folds) {
      const std::string at = fmt::format("{}.aggregate.{}", path, folded.name);
      if (step.window && folded.name == "window")
        error(at, "the result already has a field \"window\" with the start of its window");
      if (folded.fold != streams::Fold::kCount || folded.from.empty()) continue;
      const std::string_view word = std::string_view(folded.from).substr(0, folded.from.find(' '));
      const bool is_word = std::ranges::find(kFoldWords, word) != std::end(kFoldWords);
      error(at,
            !is_word
                ? fmt::format("unknown value \"{}\"{}", folded.from, did_you_mean(word, kFoldWords))
            : word == "count" ? std::string("count takes no field")
                              : fmt::format("{} needs a field", word),
            "count, sum FIELD, min FIELD, max FIELD or mean FIELD");
    }
    if (step.window) {
      if (step.window->ns % milliseconds(1).ns != 0)
        error(path + ".window",
              "must be a whole number of milliseconds, like the timestamps of records");
      return;
    }
    if (step.grace != Duration{}) error(path + ".grace", "needs a \"window\"");
    if (step.tell == streams::Tell::kClosed) error(path + ".tell", "\"closed\" needs a \"window\"");
  }

  void error(const std::string& path, std::string message, std::string hint = {}) {
    report_.error(places_.find(path), path, std::move(message), std::move(hint));
  }

  const Scenario& scenario_;
  const Places& places_;
  Report& report_;
  std::vector<std::string_view> topics_;
};

}  // namespace

void resolve_streams(const Scenario& scenario, const Places& places, Report& report) {
  StreamChecker checker(scenario, places, report);
  for (const Stream& stream : scenario.streams) checker.check(stream.topology);
}

}  // namespace faultline::scenarios
