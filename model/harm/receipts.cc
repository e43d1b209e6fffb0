// SPDX-License-Identifier: Apache-2.0
#include "model/harm/receipts.h"

#include <algorithm>
#include <ranges>

#include "model/harm/wait.h"

namespace faultline::check {

Receipts::Progress* Receipts::progress_of(const Moment& moment, const std::string& topic,
                                          int32_t partition) {
  const Party* const party = parties_.reader_of(moment);
  if (party == nullptr) return nullptr;
  const SeenLog& log = records_.log(topic, partition);
  Progress& progress = progress_[{party->number, log.number}];
  if (progress.log == nullptr) {
    const ClientSetup& setup = *parties_.setup_of(moment);
    progress.party = party;
    progress.log = &log;
    progress.is_input = !setup.is_member || !setup.topics.empty();
  }
  return &progress;
}

Receipts::Receipt Receipts::at(const Party& party, const SeenLog& log, Offset offset) const {
  const auto found = progress_.find(std::pair(party.number, log.number));
  return found == progress_.end() ? Receipt{} : found->second.receipts.at(offset);
}

void Receipts::on(const Moment& moment, const history::ClientStarted&) {
  const ClientSetup* const setup = parties_.setup_of(moment);
  if (setup == nullptr) return;
  clients_[moment.header.node].is_at_work = true;
  if (!setup->is_opaque())
    began_.emplace(std::pair(parties_.reader_of(moment)->number, ""), moment.header.time_ns);
}

void Receipts::rest(const Moment& moment) {
  if (parties_.setup_of(moment) != nullptr) clients_[moment.header.node].is_at_work = false;
}

void Receipts::receive(const Moment& moment, Progress& progress,
                       const history::PolledRecord& record) {
  Client& client = clients_[moment.header.node];
  client.is_at_work = true;
  ++client.counts.read;
  Receipt& receipt = progress.receipts[record.offset];
  if (receipt.is_of(record.digest))
    ++client.counts.read_again;
  else
    receipt = {.digest = static_cast<uint32_t>(record.digest),
               .reader = static_cast<uint16_t>(moment.header.node)};
  if (receipt.times < UINT8_MAX) ++receipt.times;
  progress.reader = moment.header.node;
  progress.end = std::max(progress.end, next_offset(record.offset));
}

// --- consumers ---

void Receipts::on(const Moment& moment, const history::GroupAssigned& event) {
  for (const history::GroupPartition& each : event.partitions)
    if (Progress* const progress = progress_of(moment, each.topic, each.partition))
      progress->is_input = true;
}

void Receipts::on(const Moment& moment, const history::PositionReset& event) {
  Progress* const progress = progress_of(moment, event.topic, event.partition);
  if (progress == nullptr) return;
  clients_[moment.header.node].is_at_work = true;
  const int64_t now_ns = moment.header.time_ns;
  const int64_t began_ns =
      began_.emplace(std::pair(parties_.reader_of(moment)->number, event.topic), now_ns)
          .first->second;
  if (progress->position < 0 &&
      (event.reason == "auto.offset.reset" || parties_.setup_of(moment)->is_program)) {
    progress->begin = event.offset;
    // If a partition was added later and auto.offset.reset is latest, the group misses what was
    // written there since the group began.
    progress->known_ns = now_ns - began_ns > kStartsWithinNs ? began_ns : now_ns;
    if (!parties_.setup_of(moment)->starts_at_end)
      progress->known_ns = began_[{progress->party->number, ""}];
  }
  progress->position = event.offset;
  progress->reader = moment.header.node;
}

void Receipts::on(const Moment& moment, const history::Polled& event) {
  if (event.records.empty()) return;
  Progress* const progress = progress_of(moment, event.topic, event.partition);
  if (progress == nullptr) return;
  ReadCounts& counts = clients_[moment.header.node].counts;
  const uint64_t again_before = counts.read_again;
  for (const history::PolledRecord& record : event.records) receive(moment, *progress, record);
  if (parties_.setup_of(moment)->is_opaque()) {
    auto& [read, again] = counts.parts[{parties_.reader_of(moment)->group, event.topic}];
    read += event.records.size();
    again += counts.read_again - again_before;
  }
  progress->position = next_offset(event.records.back().offset);
  const Offset lag = event.high_watermark - std::max<Offset>(0, event.records.front().offset);
  counts.lag_max = std::max(counts.lag_max, static_cast<uint64_t>(std::max<Offset>(0, lag)));
}

void Receipts::on(const Moment& moment, const history::PassedOver& event) {
  Progress* const progress = progress_of(moment, event.topic, event.partition);
  for (Offset offset = event.offset; progress != nullptr && offset < event.end_offset; ++offset)
    progress->receipts[offset].is_passed = true;
}

// The application never received these records, so their next read is the first one.
void Receipts::on(const Moment& moment, const history::RecordsDropped& event) {
  Progress* const progress = progress_of(moment, event.topic, event.partition);
  if (progress == nullptr) return;
  ReadCounts& counts = clients_[moment.header.node].counts;
  int64_t left = event.count;
  counts.read -= std::min(counts.read, static_cast<uint64_t>(std::max<int64_t>(0, left)));
  for (Offset offset = event.offset; left > 0 && offset < progress->end; ++offset) {
    if (progress->receipts.at(offset).times == 0) continue;
    --left;
    if (--progress->receipts[offset].times > 0 && counts.read_again > 0) --counts.read_again;
  }
  if (progress->reader == moment.header.node)
    progress->position = std::min(progress->position, event.offset);
}

void Receipts::on(const Moment& moment, const history::WorkBegan& event) {
  if (parties_.setup_of(moment) == nullptr) return;
  Client& client = clients_[moment.header.node];
  client.worked += static_cast<uint64_t>(event.records);
  client.busy_until_ns = moment.header.time_ns + event.duration_ns;
}

// --- queues ---

void Receipts::on(const Moment& moment, const history::ShareReceived& event) {
  Progress* const progress = progress_of(moment, event.topic, event.partition);
  if (progress == nullptr || event.records.empty()) return;
  const ClientSetup& setup = *parties_.setup_of(moment);
  if (!std::exchange(progress->is_queue, true) && setup.starts_at_end) {
    progress->begin = event.records.front().offset;
    progress->known_ns = began_[{parties_.reader_of(moment)->number, ""}] + kStartsWithinNs;
  }
  for (const history::PolledRecord& record : event.records) {
    receive(moment, *progress, record);
    progress->receipts[record.offset].is_last = event.deliveries >= setup.deliveries_max;
  }
  progress->position = std::max(progress->position, next_offset(event.records.back().offset));
}

void Receipts::on(const Moment& moment, const history::ShareWorked& event) {
  Progress* const progress = progress_of(moment, event.topic, event.partition);
  for (Offset offset = event.start; progress != nullptr && offset < event.end; ++offset)
    progress->receipts[offset].is_finished = true;
}

// Runs of release 0.4 have no ShareReceived, so only their confirmed records can be counted.
void Receipts::on(const Moment& moment, const history::ShareHeard& event) {
  const Progress* const progress = progress_of(moment, event.topic, event.partition);
  if (progress != nullptr && !progress->is_queue && event.what == history::ShareHeard::kFinished)
    clients_[moment.header.node].counts.read += static_cast<uint64_t>(event.end - event.start);
}

// --- the end ---

// A gap belongs to the member that has read the next record after it.
void Receipts::count_gaps(const Progress& progress, const WantedRecords& wanted, int64_t end_ns,
                          std::map<int32_t, ReadCounts>& counts) const {
  int32_t reader = progress.reader;
  const bool has_workers = std::ranges::any_of(progress.party->clients, [&](int32_t node) {
    return clients_.contains(node) && clients_.at(node).is_at_work;
  });
  bool is_passed = false;  // the party has received a later record
  for (const WantedRecord& record : std::views::reverse(wanted)) {
    const Receipt receipt = progress.receipts.at(record.offset);
    const bool is_received = receipt.is_of(record.digest);
    if (is_received) reader = receipt.reader;
    is_passed |= is_received;
    // A queue delivers records again and in any order, so young ones may still come.
    if (progress.is_queue && !receipt.is_last && end_ns - record.acked_ns < kStallMinNs) continue;
    if (is_received && progress.is_queue && !receipt.is_finished) {
      ReadCounts& own = counts[reader];
      if (receipt.is_last)
        ++own.given_up;
      else if (has_workers)
        ++(record.is_deleted ? own.skipped : own.unfinished);
    }
    // A queue does not tell its workers that records were deleted.
    const bool is_behind = is_passed || record.offset < progress.position ||
                           (progress.is_queue && has_workers && record.is_deleted);
    if (is_received || receipt.is_passed || !is_behind) continue;
    if (record.offset >= progress.begin || record.acked_ns > progress.known_ns)
      ++counts[reader].skipped;
  }
}

std::map<int32_t, ReadCounts> Receipts::count(const std::vector<WantedRecords>& wanted,
                                              int64_t end_ns) const {
  std::map<int32_t, ReadCounts> counts;
  for (const auto& [node, client] : clients_) {
    ReadCounts& own = counts[node] = client.counts;
    // Fetched records may still be in the buffer of a slow consumer.
    if (client.worked > 0) own.read = std::min(own.read, client.worked);
    const int64_t record_ns = parties_.clients().at(node).record_ns;
    if (client.is_at_work && record_ns > 0 && client.busy_until_ns - end_ns >= kStallMinNs) {
      own.unfinished =
          std::min(own.read, static_cast<uint64_t>((client.busy_until_ns - end_ns) / record_ns));
      own.read -= own.unfinished;
    }
    own.read_again = std::min(own.read_again, own.read);
  }
  for (const auto& [key, progress] : progress_) {
    const WantedRecords& records = wanted[progress.log->number];
    if (progress.position < 0 || !progress.is_input || records.empty()) continue;
    count_gaps(progress, records, end_ns, counts);
    const Offset lag = next_offset(records.back().offset) - progress.position;
    uint64_t& lag_max = counts[progress.reader].lag_max;
    if (lag > 0 && clients_.at(progress.reader).is_at_work)
      lag_max = std::max(lag_max, static_cast<uint64_t>(lag));
  }
  return counts;
}

}  // namespace faultline::check
