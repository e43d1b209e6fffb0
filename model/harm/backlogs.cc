// SPDX-License-Identifier: Apache-2.0
// The age of waiting records: since their send for writes, and since their ack for reads. An age
// counts when its record gets a result or the run ends, because a lost record is not late.
#include <algorithm>

#include "model/harm/waits.h"

namespace faultline::check {

int64_t Waits::age_at(const Line& line, Offset offset) const {
  const auto& ends = logs_[line.log->number].ends;
  const auto first = std::ranges::upper_bound(ends, offset, {}, &std::pair<Offset, int64_t>::first);
  if (first == ends.end()) return 0;
  const int64_t age_ns = now_ns_ - std::max(first->second, states_[line.party->number].wanted_ns);
  // A program outside any group may not have wanted the record before.
  return line.is_inferred && line.since_ns >= 0 ? std::min(age_ns, now_ns_ - line.since_ns)
                                                : age_ns;
}

int64_t Waits::age_of(const Line& line) const {
  if (!line.sent_ns.empty()) return now_ns_ - *line.sent_ns.begin();
  const bool is_waiting = line.activity == Activity::kReads && line.since_ns >= 0;
  return is_waiting ? age_at(line, line.position) : 0;
}

void Waits::note_age(Line& line, int64_t age_ns) {
  const bool is_read = line.activity == Activity::kReads;
  if (is_read) counts_.lag_max_ns = std::max(counts_.lag_max_ns, age_ns);
  if (age_ns < (is_read ? least_.lag_ns : least_.write_ns) / 4)
    return keep_backlog(line, /*is_endless=*/false);
  Backlog& backlog = line.backlog;
  if (age_ns <= backlog.age_ns) return;
  backlog.from_ns = now_ns_ - age_ns;
  if (backlog.age_ns == 0) {
    backlog.began_ns = backlog.from_ns;
    if (is_read && backlog.from_ns == states_[line.party->number].wanted_ns)
      backlog.inherited = logs_[line.log->number].end - line.position;
  }
  backlog.age_ns = age_ns;
}

// Leaves out a backlog that a wait without progress describes well, and one that a new reader is
// working off.
void Waits::keep_backlog(Line& line, bool is_endless) {
  if (line.backlog.age_ns == 0) return;
  Backlog backlog = std::exchange(line.backlog, {});
  if (line.since_ns >= 0)
    backlog.stalled_ns = std::max(backlog.stalled_ns, now_ns_ - line.since_ns);
  if (backlog.age_ns < (line.activity == Activity::kReads ? least_.lag_ns : least_.write_ns) ||
      backlog.age_ns <= backlog.stalled_ns + backlog.stalled_ns / 4)
    return;
  const bool is_of_start = backlog.from_ns <= states_[line.party->number].wanted_ns + kStallMinNs;
  if (backlog.inherited > 0 && is_of_start &&
      logs_[line.log->number].end - line.position < backlog.inherited)
    return;
  counts_.waits.push_back({.line = line.number,
                           .from_ns = backlog.from_ns,
                           .length_ns = backlog.age_ns,
                           .is_endless = is_endless,
                           .backlog_ns = std::min(backlog.began_ns, backlog.from_ns)});
}

// Returns how many records beyond its position a reader still waits for, and sets the age of the
// oldest record that it waits for. Drops a wait for records that turned out to be lost or aborted.
uint64_t Waits::close_reads(Line& line, const WantedRecords& wanted, int64_t& age_ns) {
  age_ns = 0;
  const PartyState& party = state_of(*line.party);
  if (party.wanting.empty()) {
    // The program has closed its consumer but runs on, on purpose or after an error.
    if (party.left_ns >= 0)
      note_unsure(*line.party, std::min(now_ns_ - party.left_ns, age_at(line, line.position)));
    return 0;
  }
  // It has fetched on without committing, as librdkafka does for a program that hangs.
  if (const int64_t length_ns = now_ns_ - party.uncommitted_ns;
      setup_of(line).is_opaque() && party.commits > 0 && party.uncommitted_ns >= 0 &&
      length_ns > 3 * party.commit_delay_ns)
    note_unsure(*line.party, length_ns);
  // A program that has just committed far behind its fetches has not processed the rest.
  if (line.is_ahead && now_ns_ - line.commit.time_ns < kStallMinNs &&
      age_at(line, line.commit.offset) >= 2 * kStallMinNs) {
    const auto first =
        std::ranges::lower_bound(wanted, line.commit.offset, {}, &WantedRecord::offset);
    if (first != wanted.end())
      age_ns = age_at(line, first->offset) - (now_ns_ - line.commit.time_ns);
    return static_cast<uint64_t>(wanted.end() - first);
  }
  auto next = std::ranges::lower_bound(wanted, line.position, {}, &WantedRecord::offset);
  while (line.is_queue && next != wanted.end() && next->is_deleted) ++next;  // it has skipped them
  if (next == wanted.end() || next->offset >= logs_[line.log->number].end) line.since_ns = -1;
  if (line.since_ns >= 0 && line.is_inferred) {
    note_unsure(*line.party, now_ns_ - line.since_ns);
    return 0;
  }
  if (line.since_ns >= 0) age_ns = age_at(line, next->offset);
  for (auto record = wanted.begin(); line.is_queue && record != next; ++record) {
    const Receipts::Receipt receipt = receipts_.at(*line.party, *line.log, record->offset);
    if (!receipt.is_of(record->digest) || receipt.is_finished || receipt.is_last ||
        record->is_deleted)
      continue;
    age_ns = age_at(line, record->offset);
    break;
  }
  return line.since_ns < 0 ? 0 : static_cast<uint64_t>(wanted.end() - next);
}

void Waits::note_unsure(const Party& party, int64_t length_ns) {
  int64_t& unsure_ns = counts_.unsure_reads_ns[parties_.clients().at(party.clients.back()).name];
  unsure_ns = std::max(unsure_ns, length_ns);
}

WaitCounts Waits::count(const std::vector<WantedRecords>& wanted) const {
  return Waits(*this).close(wanted);
}

WaitCounts Waits::close(const std::vector<WantedRecords>& wanted) && {
  std::map<uint32_t, uint64_t> left;  // by party
  std::set<uint32_t> behind;
  for (Line& line : lines_) {
    int64_t age_ns = line.is_sure() ? age_of(line) : 0;
    if (line.activity == Activity::kReads) {
      left[line.party->number] += close_reads(line, wanted[line.log->number], age_ns);
      if (age_ns >= kStallMinNs + setup_of(line).fetch_wait_ns) behind.insert(line.party->number);
    }
    if (age_ns > 0) note_age(line, age_ns);
    end(&line, /*is_served=*/false);
    keep_backlog(line,
                 age_ns >= (line.activity == Activity::kReads ? least_.lag_ns : least_.write_ns));
  }
  for (const uint32_t party : behind)
    counts_.left_unread[parties_.clients().at(parties_.all()[party].clients.front()).name] +=
        left[party];
  counts_.silences = silences();
  return std::move(counts_);
}

}  // namespace faultline::check
