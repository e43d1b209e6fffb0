// SPDX-License-Identifier: Apache-2.0
// The waits of readers: for records that other clients have seen, and for their commits.
#include <algorithm>

#include "model/harm/waits.h"

namespace faultline::check {

void Waits::grow(const SeenLog& log, Offset end) {
  LogState& state = state_of(log);
  if (end <= state.end || log.is_doomed) return;
  state.end = end;
  state.ends.emplace_back(end, now_ns_);
  if (!std::exchange(state.has_readers, true))
    for (const std::string& name : {log.name.topic, "=" + log.name.to_string()})
      if (readers_.contains(name))
        for (const int32_t node : readers_[name])
          line_of(*parties_.reader_of({{.node = node}}), Activity::kReads, &log);
  for (const size_t number : state.lines)
    if (lines_[number].activity == Activity::kReads) await(lines_[number]);
}

// The records from this offset on were lost, so a wait for them alone was none.
void Waits::cut(const SeenLog& log, Offset from) {
  if (from == INT64_MAX) return;
  LogState& state = state_of(log);
  state.end = std::min(state.end, from);
  auto& ends = state.ends;
  while (ends.size() > 1 && ends[ends.size() - 2].first >= state.end) ends.pop_back();
  if (!ends.empty()) ends.back().first = state.end;
  for (const size_t number : state.lines) {
    Line& line = lines_[number];
    if (line.activity != Activity::kReads || line.position < state.end) continue;
    line.position = state.end;
    line.since_ns = -1;
  }
}

void Waits::await(Line& line) {
  const Offset end = logs_[line.log->number].end;
  const PartyState& party = state_of(*line.party);
  if (line.position >= end || line.since_ns >= 0) return;
  // A new queue ignores the records from before its start.
  if (!line.is_queue && setup_of(line).deliveries_max > 0 && setup_of(line).starts_at_end &&
      (party.wanting.empty() || now_ns_ < party.wanted_ns + kStartsWithinNs))
    line.position = end;
  else if (line.is_open && !party.wanting.empty())
    begin(line, now_ns_);
}

// Only a record that is new to the party ends its wait.
void Waits::read(const Moment& moment, const SeenLog& log, Offset end, int64_t work_ns) {
  const Party* const party = parties_.reader_of(moment);
  Line* const line = party == nullptr ? nullptr : find_line(*party, Activity::kReads, &log);
  if (line == nullptr) return;
  if (end > line->position) {
    if (line->since_ns >= 0 && !line->is_ahead) note_age(*line, age_of(*line));
    line->position = end;
    this->end(line);
    note_progress(Activity::kReads);
    expect_commit(*party, *parties_.setup_of(moment), work_ns);
  }
  await(*line);
}

// --- consumers ---

bool Waits::reads_at_once(const Moment& moment) {
  const ClientSetup& setup = *parties_.setup_of(moment);
  return setup.is_program ? !state_of(*parties_.reader_of(moment)).reports_work
                          : setup.record_ns == 0;
}

// The fetches of a driver run ahead of its work.
void Waits::on(const Moment& moment, const history::PositionReset& event) {
  if (parties_.setup_of(moment) == nullptr || !state_of(*parties_.reader_of(moment)).reports_work)
    return;
  const SeenLog& log = records_.log(event.topic, event.partition);
  const Receipts::Receipt before = receipts_.at(*parties_.reader_of(moment), log, event.offset - 1);
  if (before.times == 0) read(moment, log, std::min(event.offset, state_of(log).end));
}

// The groups and topics of a user's program are known only now.
void Waits::on(const Moment& moment, const history::GroupAssigned& event) {
  const ClientSetup* const setup = parties_.setup_of(moment);
  if (setup == nullptr) return;
  const Party& party = *parties_.reader_of(moment);
  if (setup->is_opaque()) {
    want(party, {moment.header.node, moment.header.entity});
    state_of(party).wanting.erase({moment.header.node, 0});  // its previous process
  }
  for (const auto& each : event.partitions)
    await(line_of(party, Activity::kReads, &records_.log(each.topic, each.partition)));
  if (!setup->is_opaque()) return;
  for (const size_t number : state_of(party).lines) {
    Line& line = lines_[number];
    if (line.activity != Activity::kReads || party.clients.size() > 1 || event.topics.empty() ||
        state_of(party).wanting.size() > 1)
      continue;
    line.is_open = std::ranges::count(event.topics, line.log->name.topic) > 0;
    if (!line.is_open) end(&line, /*is_served=*/false);  // it has changed its subscription
  }
}

void Waits::on(const Moment& moment, const history::GroupRevoked& event) {
  const ClientSetup* const setup = parties_.setup_of(moment);
  if (setup == nullptr || !setup->is_opaque() || event.reason != "left") return;
  const Party& party = *parties_.reader_of(moment);
  state_of(party).wanting.erase({moment.header.node, moment.header.entity});
  state_of(party).left_ns = now_ns_;
  leave(party);
}

void Waits::on(const Moment& moment, const history::FetchSent& event) {
  const ClientSetup* const setup = parties_.setup_of(moment);
  if (setup == nullptr) return;
  const SeenLog& log = records_.log(event.topic, event.partition);
  if (setup->is_opaque()) {
    const Party& party = *parties_.reader_of(moment);
    Line& line = line_of(party, Activity::kReads, &log);
    if (line.is_inferred) want(party, {moment.header.node, moment.header.entity});
    line.is_open = true;
    line.sign_ns = now_ns_;
  }
  if (!setup->is_program || reads_at_once(moment))
    read(moment, log, std::min(event.offset, state_of(log).end));
}

void Waits::on(const Moment& moment, const history::Polled& event) {
  const ClientSetup* const setup = parties_.setup_of(moment);
  if (setup == nullptr || event.records.empty()) return;
  const SeenLog& log = *records_.step().log;
  cut(log, records_.step().replaced);
  const Offset end = next_offset(event.records.back().offset);
  grow(log, end);  // with acks=0, or before the ack
  // A program outside any group wants more only if it fetches again.
  Line* const line = find_line(*parties_.reader_of(moment), Activity::kReads, &log);
  if (line != nullptr && line->is_inferred) line->is_open = false;
  if (reads_at_once(moment)) read(moment, log, end);
}

void Waits::on(const Moment& moment, const history::PassedOver& event) {
  const ClientSetup* const setup = parties_.setup_of(moment);
  if (setup != nullptr && reads_at_once(moment))
    read(moment, records_.log(event.topic, event.partition), event.end_offset);
}

void Waits::on(const Moment& moment, const history::WorkBegan& event) {
  const Party* const party = parties_.reader_of(moment);
  if (party == nullptr) return;
  state_of(*party).reports_work = parties_.setup_of(moment)->is_program;
  // It sends no commit while it works.
  Line* const commits = find_line(*party, Activity::kCommits, nullptr);
  if (commits != nullptr && commits->since_ns > now_ns_)
    commits->since_ns = std::max(commits->since_ns, now_ns_ + event.duration_ns);
  for (const auto& each : event.ends)
    read(moment, records_.log(each.topic, each.partition), each.offset, event.duration_ns);
}

// --- queues ---

void Waits::on(const Moment& moment, const history::ShareReceived& event) {
  const Party* const party = parties_.reader_of(moment);
  if (party == nullptr || event.records.empty()) return;
  const SeenLog& log = *records_.step().log;
  cut(log, records_.step().replaced);
  const Offset end = next_offset(event.records.back().offset);
  Line& line = line_of(*party, Activity::kReads, &log);
  line.is_queue = true;
  grow(log, end);
  // A record that no worker has finished waits until it is delivered again.
  for (const history::PolledRecord& record : event.records) {
    const Receipts::Receipt receipt = receipts_.at(*party, log, record.offset);
    if (record.offset >= line.position || (receipt.is_of(record.digest) && receipt.is_finished))
      continue;
    note_age(line, age_at(line, record.offset));
    break;
  }
  read(moment, log, end);
}

// A record also waits inside a worker that is busy with earlier ones, or hangs.
void Waits::on(const Moment& moment, const history::ShareWorked& event) {
  const Party* const party = parties_.reader_of(moment);
  const SeenLog& log = records_.log(event.topic, event.partition);
  Line* const line = party == nullptr ? nullptr : find_line(*party, Activity::kReads, &log);
  if (line == nullptr || receipts_.at(*party, log, event.start).is_finished) return;
  const int64_t age_ns = age_at(*line, event.start) - setup_of(*line).record_ns;
  if (age_ns >= least_.lag_ns / 4) note_age(*line, age_ns);
}

// Runs of release 0.4 have no ShareReceived.
void Waits::on(const Moment& moment, const history::ShareHeard& event) {
  if (event.what == history::ShareHeard::kFinished)
    read(moment, records_.log(event.topic, event.partition), event.end);
}

// --- commits ---

// Without a coordinator, a client does not even send the commit that is due. A program is expected
// to commit as soon as it has always done.
void Waits::expect_commit(const Party& party, const ClientSetup& client, int64_t work_ns) {
  constexpr int64_t kCommitsMin = 2;
  PartyState& state = state_of(party);
  if (state.uncommitted_ns < 0) state.uncommitted_ns = now_ns_;
  const bool is_regular =
      client.is_program && state.commits >= kCommitsMin && state.commit_delay_ns < kStallMinNs;
  Line* const known = find_line(party, Activity::kCommits, nullptr);
  if (known != nullptr && !known->is_open) known->sign_ns = now_ns_;
  if (client.commit_interval_ns == 0 && !is_regular) return;
  Line& line = line_of(party, Activity::kCommits, nullptr);
  begin(line, now_ns_ + std::max({client.commit_interval_ns, work_ns,
                                  is_regular ? state.commit_delay_ns : 0}));
  line.is_open = true;
}

// librdkafka fetches far ahead of its program. Only commits show how old the next record is. After
// an outage it sends old commits in a burst, so it takes two regular ones in a row.
void Waits::note_processed(const Party& party, const history::GroupOffset& offset) {
  Line* const line =
      find_line(party, Activity::kReads, &records_.log(offset.topic, offset.partition));
  if (line == nullptr || line->is_inferred) return;
  const int64_t age_ns = offset.offset < line->position ? age_at(*line, offset.offset) : 0;
  const Commit before =
      std::exchange(line->commit, {offset.offset, now_ns_, age_ns >= least_.lag_ns / 4});
  const bool is_regular =
      offset.offset > before.offset && now_ns_ - before.time_ns >= kSecondNs / 2;
  const bool was_ahead = line->is_ahead;
  line->is_ahead = line->commit.is_old && (was_ahead || (before.is_old && is_regular));
  if ((line->is_ahead && is_regular) || (was_ahead && !line->is_ahead)) note_age(*line, age_ns);
  line->was_ahead |= line->is_ahead;
}

void Waits::on(const Moment& moment, const history::CommitSent& event) {
  const Party* const party = parties_.reader_of(moment);
  if (party == nullptr) return;
  Line& line = line_of(*party, Activity::kCommits, nullptr);
  if (parties_.setup_of(moment)->is_program && reads_at_once(moment))
    for (const history::GroupOffset& each : event.offsets) note_processed(*party, each);
  PartyState& state = state_of(*party);
  const int64_t delay_ns = now_ns_ - std::exchange(state.uncommitted_ns, -1);
  const bool is_late = line.since_ns >= 0 && now_ns_ - line.since_ns >= kStallMinNs;
  if (delay_ns <= now_ns_ && !is_late) {
    ++state.commits;
    state.commit_delay_ns = std::max(state.commit_delay_ns, delay_ns);
  }
  ask(&line);
}

void Waits::on(const Moment& moment, const history::CommitAnswered& event) {
  const Party* const party = parties_.reader_of(moment);
  if (party == nullptr) return;
  Line& line = line_of(*party, Activity::kCommits, nullptr);
  line.sign_ns = now_ns_;
  if (event.error.empty()) {
    end(&line);
    note_progress(Activity::kCommits);
  } else {
    line.is_open = parties_.setup_of(moment)->commit_interval_ns > 0 && line.since_ns >= 0;
  }
}

}  // namespace faultline::check
