// SPDX-License-Identifier: Apache-2.0
#include "broker/share/core/record_states.h"

#include <algorithm>
#include <iterator>

namespace faultline::share {

bool is_finished(RecordState state) {
  return state == RecordState::kAcknowledged || state == RecordState::kArchived;
}

const char* to_string(RecordState state) {
  switch (state) {
    case RecordState::kAvailable: return "available";
    case RecordState::kAcquired: return "acquired";
    case RecordState::kAcknowledged: return "acknowledged";
    case RecordState::kArchived: return "archived";
  }
  return "unknown";
}

RecordStates::RecordStates(Offset start, std::map<Offset, Run> runs)
    : start_(start),
      end_(runs.empty() ? start : runs.rbegin()->second.last + 1),
      runs_(std::move(runs)) {
  tidy();
}

std::optional<RecordStates> RecordStates::restore(Offset start,
                                                  std::span<const wire::ShareStateBatch> batches) {
  RecordStates states(start);
  for (const wire::ShareStateBatch& batch : batches) {
    const auto state = RecordState{batch.delivery_state};
    const bool is_known = state == RecordState::kAvailable || is_finished(state);
    if (!is_known || batch.first_offset < states.end_ || batch.last_offset < batch.first_offset)
      return std::nullopt;
    // Kafka does not store records that a member had acquired for the first time.
    if (batch.first_offset > states.end_)
      states.runs_[states.end_] = {batch.first_offset - 1, RecordState::kAvailable, 0, {}, {}};
    states.runs_[batch.first_offset] = {batch.last_offset, state, batch.delivery_count, {}, {}};
    states.end_ = batch.last_offset + 1;
  }
  states.tidy();
  return states;
}

std::vector<wire::ShareStateBatch> RecordStates::to_stored() const {
  std::vector<wire::ShareStateBatch> batches;
  for (const auto& [first, run] : runs_) {
    const bool is_out = run.state == RecordState::kAcquired;
    const auto state = static_cast<int8_t>(is_out ? RecordState::kAvailable : run.state);
    const auto deliveries = static_cast<int16_t>(run.deliveries - (is_out ? 1 : 0));
    const bool continues = !batches.empty() && batches.back().delivery_state == state &&
                           batches.back().delivery_count == deliveries;
    if (continues)
      batches.back().last_offset = run.last;
    else
      batches.push_back({first, run.last, state, deliveries});
  }
  return batches;
}

Offset RecordStates::next() const {
  for (const auto& [first, run] : runs_)
    if (run.state == RecordState::kAvailable) return first;
  return end_;
}

std::optional<Instant> RecordStates::next_timeout() const {
  std::optional<Instant> next;
  for (const auto& [first, run] : runs_)
    if (run.state == RecordState::kAcquired) next = next ? std::min(*next, run.until) : run.until;
  return next;
}

Run RecordStates::at(Offset offset) const {
  if (offset < start_) return {start_ - 1, RecordState::kArchived, 0, {}, {}};
  if (offset >= end_) return {INT64_MAX, RecordState::kAvailable, 0, {}, {}};
  return std::prev(runs_.upper_bound(offset))->second;
}

std::vector<Acquired> RecordStates::acquire(const ShareRules&, const Limits& limits,
                                            const std::string& member, Instant until,
                                            std::span<const OffsetRange> batches, int64_t count,
                                            bool is_exact) {
  std::vector<Acquired> acquired;
  int64_t taken = 0;
  for (const OffsetRange& batch : batches) {
    const bool is_full = end_ - start_ >= limits.records_max;
    const Offset last = is_full ? std::min(batch.last, end_ - 1) : batch.last;
    if (taken >= count) break;
    if (last < start_ || last < batch.first) continue;
    if (last >= end_) {
      // Offsets between two batches have no records any more, so they need not be acquired.
      const Offset first = std::max(batch.first, end_);
      if (first > end_) runs_[end_] = {first - 1, RecordState::kArchived, 0, {}, {}};
      runs_[first] = {last, RecordState::kAvailable, 0, {}, {}};
      end_ = last + 1;
    }
    split(batch.first);
    split(last + 1);
    for (auto run = runs_.lower_bound(batch.first); run != runs_.end() && run->first <= last;
         ++run) {
      if (run->second.state != RecordState::kAvailable) continue;
      if (is_exact && taken >= count) break;
      if (is_exact) split(run->first + (count - taken));
      Run& given = run->second;
      given = {given.last, RecordState::kAcquired, static_cast<int16_t>(given.deliveries + 1),
               member, until};
      acquired.push_back({{run->first, given.last}, given.deliveries});
      taken += given.last - run->first + 1;
    }
  }
  tidy();
  return acquired;
}

bool RecordStates::may_judge(const ShareRules& rules, const std::string& member,
                             const wire::AcknowledgementBatch& batch) const {
  const int64_t count = batch.last_offset - batch.first_offset + 1;
  const auto types = static_cast<int64_t>(batch.acknowledge_types.size());
  if (count < 1 || (types != 1 && types != count) || batch.last_offset >= end_) return false;
  const bool are_valid = std::ranges::all_of(batch.acknowledge_types, [](int8_t type) {
    return type >= 0 && type <= static_cast<int8_t>(Verdict::kRenew);
  });
  if (!are_valid) return false;
  // The log may have deleted the first records in the meantime.
  Offset offset = std::max(batch.first_offset, start_);
  while (offset <= batch.last_offset) {
    const Run run = at(offset);
    const bool is_holder = run.state == RecordState::kAcquired && run.member == member;
    if (!is_holder && (rules.check_holder || is_finished(run.state))) return false;
    offset = run.last + 1;
  }
  return true;
}

void RecordStates::apply(const ShareRules& rules, const Limits& limits, Verdict verdict,
                         Instant until, Run& run) {
  switch (verdict) {
    case Verdict::kAccept:
      run = {run.last, RecordState::kAcknowledged, run.deliveries, {}, {}};
      break;
    case Verdict::kGap:
    case Verdict::kReject: run = {run.last, RecordState::kArchived, run.deliveries, {}, {}}; break;
    case Verdict::kRelease: take_back(rules, limits, run); break;
    case Verdict::kRenew: run.until = until; break;
  }
}

bool RecordStates::judge(const ShareRules& rules, const Limits& limits, const std::string& member,
                         Instant until, std::span<const wire::AcknowledgementBatch> batches) {
  const RecordStates before = *this;
  for (const wire::AcknowledgementBatch& batch : batches) {
    if (!may_judge(rules, member, batch)) {
      *this = before;
      return false;
    }
    const bool is_same = batch.acknowledge_types.size() == 1;
    Offset first = std::max(batch.first_offset, start_);
    while (first <= batch.last_offset) {
      const auto type_of = [&](Offset offset) {
        return batch
            .acknowledge_types[is_same ? 0 : static_cast<size_t>(offset - batch.first_offset)];
      };
      Offset last = is_same ? batch.last_offset : first;
      while (last < batch.last_offset && type_of(last + 1) == type_of(first)) ++last;
      split(first);
      split(last + 1);
      for (auto run = runs_.lower_bound(first); run != runs_.end() && run->first <= last; ++run)
        apply(rules, limits, Verdict{type_of(first)}, until, run->second);
      first = last + 1;
    }
  }
  tidy();
  return true;
}

void RecordStates::take_back(const ShareRules& rules, const Limits& limits, Run& run) {
  const int most = limits.deliveries_max - (rules.use_all_deliveries ? 0 : 1);
  const bool is_last = rules.limit_deliveries && run.deliveries >= most;
  run = {
      run.last, is_last ? RecordState::kArchived : RecordState::kAvailable, run.deliveries, {}, {}};
}

bool RecordStates::release(const ShareRules& rules, const Limits& limits,
                           const std::string& member) {
  bool had_any = false;
  for (auto& [first, run] : runs_) {
    if (run.state != RecordState::kAcquired || run.member != member) continue;
    take_back(rules, limits, run);
    had_any = true;
  }
  tidy();
  return had_any;
}

bool RecordStates::expire(const ShareRules& rules, const Limits& limits, Instant now) {
  if (!rules.take_back_late) return false;
  bool had_any = false;
  for (auto& [first, run] : runs_) {
    if (run.state != RecordState::kAcquired || run.until > now) continue;
    take_back(rules, limits, run);
    had_any = true;
  }
  tidy();
  return had_any;
}

void RecordStates::delete_before(Offset log_start) {
  if (log_start <= start_) return;
  split(log_start);
  runs_.erase(runs_.begin(), runs_.lower_bound(log_start));
  start_ = log_start;
  end_ = std::max(end_, log_start);
  tidy();
}

std::vector<Change> changes_between(const RecordStates& before, const RecordStates& after) {
  std::vector<Change> changes;
  const Offset end = std::max(before.end(), after.end());
  for (Offset first = before.start(); first < end;) {
    const Run old = before.at(first);
    const Run now = after.at(first);
    const Offset last = std::min({old.last, now.last, end - 1});
    const bool is_same = old.state == now.state && old.member == now.member;
    if (!is_same) changes.push_back({{first, last}, old, now});
    first = last + 1;
  }
  return changes;
}

// Makes a run begin at this offset, if the offset is part of one.
void RecordStates::split(Offset at) {
  const auto next = runs_.upper_bound(at);
  if (next == runs_.begin()) return;
  const auto run = std::prev(next);
  if (run->first == at || run->second.last < at) return;
  Run rest = run->second;
  run->second.last = at - 1;
  runs_.emplace_hint(next, at, std::move(rest));
}

// Drops finished records at the start, and joins equal neighbours.
void RecordStates::tidy() {
  while (!runs_.empty() && is_finished(runs_.begin()->second.state)) {
    start_ = runs_.begin()->second.last + 1;
    runs_.erase(runs_.begin());
  }
  for (auto run = runs_.begin(); run != runs_.end();) {
    const auto next = std::next(run);
    if (next == runs_.end()) return;
    Run joined = next->second;
    joined.last = run->second.last;
    if (joined == run->second) {
      run->second.last = next->second.last;
      runs_.erase(next);
    } else {
      run = next;
    }
  }
}

}  // namespace faultline::share
