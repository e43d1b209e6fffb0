// SPDX-License-Identifier: Apache-2.0
// Gp6 and Gp8: a group moves forward through its partitions and skips nothing.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "broker/base/indexed_map.h"
#include "model/judge/check/group_checks.h"
#include "model/judge/check/group_places.h"

namespace faultline::check {
namespace {

// Keeps what a group has read of a partition as one range that grows at its end.
class SkippingChecker final : public PropertyChecker {
 public:
  SkippingChecker() : PropertyChecker("Gp6") {}

  void on(const Moment& moment, const history::GroupAssigned& event) {
    group_of_[reader_of(moment)] = event.group;
  }
  void on(const Moment& moment, const history::CommittedFound& event) {
    group_of_[reader_of(moment)] = event.group;
    for (const history::GroupOffset& each : event.offsets)
      if (each.offset >= 0) {
        const Place place{event.group, partition_of(each)};
        // The group may have committed records that were lost since.
        if (lost_.contains(place.second) && each.offset <= highest_commits_[place])
          read_end_[place] = std::max(read_end_[place], each.offset);
        judge(moment, place, each.offset, "continues from");
      }
  }
  void on(const Moment&, const RecordsLost& lost) { lost_.insert(lost.partition); }
  void on(const Moment& moment, const history::CommitSent& event) {
    for (const history::GroupOffset& each : event.offsets) {
      const Place place{event.group, partition_of(each)};
      judge(moment, place, each.offset, "commits");
      highest_commits_[place] = std::max(highest_commits_[place], each.offset);
      committed_[place] = {reader_of(moment), each.offset, moment.header.id};
    }
  }
  // An administrator has moved the group to these offsets.
  void on(const Moment&, const history::OffsetsReset& event) {
    for (const history::GroupOffset& each : event.offsets)
      resets_[{event.group, partition_of(each)}].insert(each.offset);
  }
  // After an aborted commit, the member returns to the offset committed before.
  void on(const Moment&, const history::CommitAnswered& event) {
    if (!event.error.empty() && event.error != "NETWORK_EXCEPTION")
      std::erase_if(resets_, [&](const auto& entry) { return entry.first.first == event.group; });
    if (event.error != "ABORTED") return;
    committed_.erase_if([&](const auto& entry) { return entry.second.commit == event.commit; });
  }
  void on(const Moment& moment, const history::PositionReset& event) {
    const auto group = group_of_.find(reader_of(moment));
    if (group == group_of_.end()) return;
    // It may drop records that it reads for the second time, or that have replaced lost ones.
    const auto committed = committed_.find({group->second, partition_of(event)});
    if (committed != committed_.end() && committed->second.reader == reader_of(moment) &&
        event.offset < committed->second.offset)
      committed_.erase(committed);
    if (event.reason == history::ResetReason::kCommittedOffset) return;
    Offset& end = read_end_[{group->second, partition_of(event)}];
    end = std::max(end, event.offset);  // such a skip is reported, so it is no error
  }
  // Readers move past offsets without records.
  void on(const Moment& moment, const history::FetchSent& event) {
    const auto group = group_of_.find(reader_of(moment));
    if (group == group_of_.end()) return;
    const bool has_fetched = next_.contains({reader_of(moment), partition_of(event)});
    Offset& next = next_[{reader_of(moment), partition_of(event)}];
    Offset& end = read_end_[{group->second, partition_of(event)}];
    if (has_fetched && event.offset > next &&
        (next >= end || ends_compacted_batch(partition_of(event), end, event.offset)))
      end = event.offset;
    next = event.offset;
  }
  void on(const Moment& moment, const history::PassedOver& event) {
    if (group_of_.contains(reader_of(moment)))
      passed_end_[{reader_of(moment), partition_of(event)}] = event.end_offset;
  }
  void on(const Moment& moment, const history::Polled& event) {
    const auto group = group_of_.find(reader_of(moment));
    const auto passed = passed_end_.extract({reader_of(moment), partition_of(event)});
    if (group == group_of_.end() || (event.records.empty() && passed.empty())) return;
    Offset& next = next_[{reader_of(moment), partition_of(event)}];
    Offset& end = read_end_[{group->second, partition_of(event)}];
    const bool continues = next <= end;
    if (!event.records.empty()) next = event.records.back().offset + 1;
    if (!passed.empty()) next = std::max(next, passed.mapped());
    if (continues) end = std::max(end, next);
  }
  void on(const Moment&, const history::LogCompacted& event) {
    for (const history::Batch& batch : event.left)
      compacted_ends_[partition_of(event)].insert(batch.last_offset + 1);
  }
  void on(const Moment& moment, const history::RecordsDropped& event) {
    const auto group = group_of_.find(reader_of(moment));
    if (group == group_of_.end()) return;
    const Place place{group->second, partition_of(event)};
    const auto committed = committed_.find(place);
    count_check("committed-was-delivered");
    // Other members may have read further than one that was removed from the group.
    const bool is_own =
        committed != committed_.end() && committed->second.reader == reader_of(moment);
    if (is_own && committed->second.offset > event.offset) {
      violated(finding_in_group(
          moment, place, "committed-was-delivered",
          fmt::format("offset {} is committed, but records from offset {} on were never delivered",
                      committed->second.offset, event.offset)));
    }
    next_.erase({reader_of(moment), place.second});
    Offset& end = read_end_[place];
    if (end == event.offset + event.count) end = std::max(event.offset, read_by_others(place, end));
  }

 private:
  // Returns whether the first compacted batch that ends after `from` ends at `to`. A batch keeps
  // its last offset when compaction removes its last records.
  bool ends_compacted_batch(const TopicPartition& partition, Offset from, Offset to) {
    const std::set<Offset>& batch_ends = compacted_ends_[partition];
    const auto next = batch_ends.upper_bound(from);
    return next != batch_ends.end() && *next == to;
  }

  void judge(const Moment& moment, const Place& place, Offset offset, const char* what) {
    const auto [end, is_first] = read_end_.try_emplace(place, offset);
    count_check("group-skips-nothing");
    if (is_first || offset <= end->second) return;
    if (ends_compacted_batch(place.second, end->second, offset)) {
      end->second = offset;
      return;
    }
    const auto resets = resets_.find(place);
    if (resets != resets_.end() && excuses("position-chosen", resets->second.contains(offset))) {
      end->second = offset;
      return;
    }
    violated(finding_in_group(
        moment, place, "group-skips-nothing",
        fmt::format("a member {} offset {}, but the group has read only up to offset {}", what,
                    offset, end->second)));
    end->second = offset;  // reported once
  }

  struct Committed {
    Reader reader{-1, 0};
    Offset offset = -1;
    EventId commit = 0;
  };

  // Two members may read the same records while one of them does not know yet that it was removed
  // from the group.
  Offset read_by_others(const Place& place, Offset end) const {
    Offset read = 0;
    for (const auto& [key, next] : next_) {
      const auto group = group_of_.find(key.first);
      const bool is_of_group = group != group_of_.end() && group->second == place.first;
      if (is_of_group && key.second == place.second) read = std::max(read, std::min(next, end));
    }
    return read;
  }

  IndexedMap<Reader, std::string> group_of_;
  IndexedMap<Place, Offset> read_end_;
  IndexedMap<Place, Committed> committed_;  // the latest
  IndexedMap<Place, Offset> highest_commits_;
  std::set<TopicPartition> lost_;  // partitions that have lost committed records
  std::map<Place, std::set<Offset>> resets_;
  std::map<TopicPartition, std::set<Offset>> compacted_ends_;  // of batches
  IndexedMap<std::pair<Reader, TopicPartition>, Offset> next_;
  std::map<std::pair<Reader, TopicPartition>, Offset> passed_end_;  // markers and aborted records
};

// A member that owned a partition before may remember its old position, which other members have
// passed since.
class ForwardChecker final : public PropertyChecker {
 public:
  ForwardChecker() : PropertyChecker("Gp8") {}

  void on(const Moment& moment, const history::CommittedFound& event) {
    for (const history::GroupOffset& each : event.offsets)
      reached_[{reader_of(moment), partition_of(each)}] = {each.offset, moment.header.id};
  }
  void on(const Moment& moment, const history::GroupRevoked& event) {
    for (const history::GroupPartition& each : event.partitions)
      reached_.erase({reader_of(moment), partition_of(each)});
  }
  void on(const Moment& moment, const history::PositionReset& event) {
    readers_.insert(reader_of(moment));
    if (event.reason == history::ResetReason::kCommittedOffset) return;
    Reached& reached = reached_[{reader_of(moment), partition_of(event)}];
    // An earlier step back may not have been committed yet.
    const bool is_behind = reached.reset_to >= 0 && reached.reset_to < reached.offset;
    if (reached.offset < 0)
      reached = {event.offset, moment.header.id};
    else if (!is_behind || event.offset < reached.reset_to)
      reached.reset_to = event.offset;  // after it has committed the records in progress
  }
  void on(const Moment& moment, const history::CommitSent& event) {
    // An admin client, such as MirrorMaker's, may set any offset.
    if (event.member.empty() && !readers_.contains(reader_of(moment))) return;
    for (const history::GroupOffset& each : event.offsets) {
      const auto known = reached_.find({reader_of(moment), partition_of(each)});
      if (known == reached_.end()) continue;
      Reached& reached = known->second;
      count_check("commits-go-forward");
      const bool goes_back = each.offset < reached.offset;
      const bool was_reset = reached.reset_to >= 0 && each.offset >= reached.reset_to;
      if (goes_back && !was_reset)
        violated(finding_in_group(moment, {event.group, partition_of(each)}, "commits-go-forward",
                                  fmt::format("{} commits offset {} after offset {}", event.member,
                                              each.offset, reached.offset),
                                  {reached.event}));
      reached = {each.offset, moment.header.id, goes_back ? -1 : reached.reset_to};
    }
  }

 private:
  struct Reached {
    Offset offset = -1;
    EventId event = 0;
    Offset reset_to = -1;  // the member may go back to this offset
  };
  IndexedMap<std::pair<Reader, TopicPartition>, Reached> reached_;
  std::set<Reader> readers_;
};

}  // namespace

std::unique_ptr<PropertyChecker> make_skipping_checker(EventBus& bus) {
  return subscribed<SkippingChecker>(bus);
}
std::unique_ptr<PropertyChecker> make_forward_checker(EventBus& bus) {
  return subscribed<ForwardChecker>(bus);
}

}  // namespace faultline::check
