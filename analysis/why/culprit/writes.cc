// SPDX-License-Identifier: Apache-2.0
// Follows the batches of idempotent producers into the logs of a partition.
#include <algorithm>
#include <map>
#include <ranges>

#include <fmt/format.h>

#include "analysis/why/culprit/reader.h"
#include "analysis/why/culprit/suspects.h"

namespace faultline::why {
namespace {

using namespace history;

class WritesReader : public Reader {
 public:
  WritesReader(const RunEvents& events, const check::Finding& finding)
      : Reader(events), finding_(finding) {}

  void on(const LeaderBegan& event) {
    if (is_subject(event)) leader_ = node();
  }
  void on(const LogTruncated& event) { cut(event); }
  void on(const LogRecovered& event) { cut(event); }

  void on(const LogAppended& event) {
    if (!is_subject(event) || event.producer_id < 0) return;
    std::vector<LogAppended>& log = logs_[node()];
    if (event.base_sequence >= 0 && (leader_ < 0 || leader_ == node())) judge(event, log);
    log.push_back(event);
  }

  void on(const SendFailed& event) {
    if (finding_.rule != "failed-send-absent" || finding_.events.empty()) return;
    if (events_.header(index_).id != finding_.events.front()) return;
    suspect(
        fmt::format("reports that record {} was not written ({}), although an attempt "
                    "reaches the log",
                    event.send_id, event.error));
  }

 private:
  bool is_subject(const auto& event) const { return id_of(event) == finding_.subject.partition; }
  void cut(const auto& event) {
    if (!is_subject(event)) return;
    std::erase_if(logs_[node()], [&](const LogAppended& each) {
      return each.batch.last_offset >= event.end_offset;
    });
  }
  static bool holds(const LogAppended& event, Offset offset) {
    return event.batch.base_offset <= offset && offset <= event.batch.last_offset;
  }

  void judge(const LogAppended& event, const std::vector<LogAppended>& log) {
    const auto is_own = [&](const LogAppended& each) {
      return each.producer_id == event.producer_id;
    };
    const std::string appends =
        fmt::format("appends sequence {} of producer {} at offset {} of {}", event.base_sequence,
                    event.producer_id, event.batch.base_offset, name_of(event));
    for (const LogAppended& each : log | std::views::filter(is_own))
      if (each.batch.crc == event.batch.crc && each.base_sequence == event.base_sequence)
        return suspect(fmt::format("{}, although it has that batch at offset {}", appends,
                                   each.batch.base_offset));
    const auto last = std::ranges::find_if(log.rbegin(), log.rend(), is_own);
    // A new epoch starts with 0.
    if (last != log.rend() && last->base_sequence >= 0 && event.base_sequence > 0) {
      const int64_t next =
          last->base_sequence + last->batch.last_offset - last->batch.base_offset + 1;
      if (event.base_sequence != next)
        return suspect(fmt::format("{}, although the next sequence is {}", appends, next));
    }
    judge_retry(event, log);
  }

  // If a duplicate is in another batch than its original, no broker could have recognized it.
  void judge_retry(const LogAppended& event, const std::vector<LogAppended>& log) {
    if (finding_.rule != "record-stored-once" || finding_.compared_with.empty()) return;
    const auto [first, second] = std::minmax(finding_.subject.from, finding_.compared_with.front());
    const auto original =
        std::ranges::find_if(log, [&](const LogAppended& each) { return holds(each, first); });
    if (!holds(event, second) || original == log.end()) return;
    suspect_ = wrong_step(
        index_, "the producer",
        fmt::format("sends the record at offset {} of {} again in another batch (sequence {}, "
                    "then {}), so {} cannot recognize the retry",
                    first, name_of(event), original->base_sequence, event.base_sequence, name()));
  }

  const check::Finding& finding_;
  int32_t leader_ = -1;
  std::map<int32_t, std::vector<LogAppended>> logs_;  // by node
};

}  // namespace

std::optional<Decision> suspect_of_writes(const RunEvents& events, const Failure& failure) {
  WritesReader reader(events, failure.finding);
  return reader.first_suspect(reader, failure.last);
}

}  // namespace faultline::why
