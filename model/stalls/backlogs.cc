// SPDX-License-Identifier: Apache-2.0
// The age of the oldest waiting record: since its send for writes, and since its ack for reads.
#include <algorithm>

#include "model/harm/sent_records.h"
#include "model/stalls/stall_finder.h"

namespace faultline::check {

// A user's program may not want the records that it leaves, so they have no age.
int64_t StallFinder::age_of(const Line& line) const {
  if (!line.sent_ns.empty()) return now_ns_ - *line.sent_ns.begin();
  if (line.activity != Activity::kReads || line.needs_proof || line.party->wanting.empty())
    return 0;
  const auto& ends = logs_[*line.partition].ends;
  const auto oldest =
      std::ranges::upper_bound(ends, line.position, {}, &std::pair<Offset, int64_t>::first);
  return oldest == ends.end() ? 0 : now_ns_ - std::max(oldest->second, line.party->wanted_ns);
}

int64_t StallFinder::least_age_ns(const Line& line) const {
  return line.activity == Activity::kWrites ? setup_.write_stall_ns : setup_.read_lag_ns;
}

// A cause explains only the time by which the age grows: a backlog drains after its cause has
// ended.
void StallFinder::note_age(Line& line) {
  const int64_t age_ns = age_of(line);
  const bool is_read = line.activity == Activity::kReads;
  if (is_read) lag_max_ns_ = std::max(lag_max_ns_, age_ns);
  Backlog& backlog = line.backlog;
  if (age_ns < least_age_ns(line) / 4) {
    if (backlog.age_ns == 0) return;
    keep_backlog(line, stalls_);
    backlog = {};
    return;
  }
  int64_t unblamed_ns = age_ns;
  for (const Cause& each : backlog.causes) unblamed_ns -= each.length_ns;
  // Causes are taken at the regular looks: when a record arrives, its cause has just ended.
  if (now_ns_ == looked_ns_ && unblamed_ns > 0)
    add_cause(cause_of(line), unblamed_ns, backlog.causes);
  if (age_ns <= backlog.age_ns) return;
  if (is_read && backlog.age_ns == 0 && now_ns_ - age_ns == line.party->wanted_ns)
    backlog.inherited = logs_[*line.partition].end - line.position;
  backlog.from_ns = now_ns_ - age_ns;
  backlog.age_ns = age_ns;
}

// Leaves out a backlog that a stall describes well, and one that a new reader is working off.
void StallFinder::keep_backlog(const Line& line, std::vector<Stall>& stalls) const {
  const Backlog& backlog = line.backlog;
  if (backlog.age_ns < least_age_ns(line)) return;
  std::vector<Stall> present;
  if (line.since_ns >= 0) keep(line, /*is_served=*/false, present);
  const int64_t stalled_ns =
      std::max(backlog.stalled_ns, present.empty() ? 0 : present[0].length_ns);
  if (backlog.age_ns <= stalled_ns + stalled_ns / 4) return;
  const bool is_of_start = backlog.from_ns <= line.party->wanted_ns + kStallMinNs;
  if (backlog.inherited > 0 && is_of_start &&
      logs_[*line.partition].end - line.position < backlog.inherited)
    return;
  stalls.push_back(stall_of(line, {.causes = backlog.causes, .is_backlog = true}, backlog.from_ns,
                            backlog.from_ns + backlog.age_ns));
  stalls.back().is_endless = age_of(line) >= least_age_ns(line);
}

std::map<std::string, uint64_t> StallFinder::left_unread(const SentRecords& records) const {
  std::map<std::string, uint64_t> left;
  std::set<const Party*> behind;
  for (const Line& line : lines_)
    if (line.activity == Activity::kReads && age_of(line) >= kStallMinNs) behind.insert(line.party);
  for (const Line& line : lines_)
    if (line.activity == Activity::kReads && age_of(line) > 0 && behind.contains(line.party))
      left[setup_.clients.at(line.party->clients.front()).name] +=
          records.waiting_from(line.partition->name, line.position);
  return left;
}

}  // namespace faultline::check
