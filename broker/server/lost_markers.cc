// SPDX-License-Identifier: Apache-2.0
// Asks the coordinators about open transactions, and writes the missing markers.
#include "broker/server/lost_markers.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "broker/metadata/topic_name.h"
#include "broker/server/cluster_node.h"
#include "broker/server/handlers/handlers.h"

namespace faultline::server {
namespace {

using transactions::Outcome;
using transactions::Phase;
using transactions::Transaction;
using wire::KafkaError;

// Whether the transaction began under another leader, or is older than any may be.
bool may_be_lost(const Partition& partition, const producer::ProducerEntry& entry, int64_t now_ms,
                 int32_t timeout_ms_max) {
  if (!entry.open_transaction) return false;
  const auto begun_in = partition.log->leader_epochs().epoch_of(*entry.open_transaction);
  return begun_in.value_or(-1) < partition.epoch() ||
         now_ms - entry.last_timestamp_ms > timeout_ms_max;
}

// Returns a transactional id for each partition of __transaction_state. Describing one is the only
// way to learn whether a broker coordinates the partition.
std::vector<std::string> probes_for(const std::set<int32_t>& partitions,
                                    const transactions::TransactionCoordinator& coordinator) {
  constexpr int kTriesMax = 1'000'000;
  std::vector<std::string> ids;
  std::set<int32_t> left = partitions;
  for (int i = 0; i < kTriesMax && !left.empty(); ++i) {
    std::string id = std::to_string(i);
    if (left.erase(coordinator.partition_of(id)) > 0) ids.push_back(std::move(id));
  }
  return ids;
}

Transaction transaction_of(const wire::DescribeTransactionsResponse::Transaction& described) {
  constexpr std::array kPhases = {Phase::kOngoing, Phase::kPrepareCommit, Phase::kPrepareAbort,
                                  Phase::kCompleteCommit, Phase::kCompleteAbort};
  Transaction transaction;
  transaction.producer = {described.producer_id, described.producer_epoch};
  transaction.timeout_ms = described.transaction_timeout_ms;
  const auto phase = std::ranges::find(kPhases, described.transaction_state,
                                       [](Phase each) { return to_string(each); });
  if (phase != kPhases.end()) transaction.phase = *phase;
  for (const auto& topic : described.topics)
    for (const int32_t index : topic.partitions)
      transaction.partitions.insert({topic.topic, index});
  return transaction;
}

}  // namespace

std::vector<LostMarkers::Found> LostMarkers::find() {
  if (broker_.replicas.openings() == all_closed_at_) return {};
  all_closed_at_ = broker_.replicas.openings();
  const int64_t now_ms = broker_.env.clock.wall_now().to_ms();
  const int32_t timeout_ms_max = broker_.transactions.config().timeout_ms_max;
  std::vector<Found> found;
  for (const Partition* partition : broker_.replicas.all()) {
    const producer::ProducerState& producers = partition->log->producers();
    if (!partition->leads || producers.open_transactions.empty()) continue;
    all_closed_at_.reset();
    for (const auto& [producer, entry] : producers.entries)
      if (may_be_lost(*partition, entry, now_ms, timeout_ms_max))
        found.push_back({{partition->id, {producer, entry.epoch}, entry.last_timestamp_ms},
                         entry.open_transaction.value_or(-1),
                         entry.coordinator_epoch});
  }
  return found;
}

Task<bool> LostMarkers::ask(int32_t coordinator, std::set<int32_t> partitions,
                            std::vector<int64_t> producers, Known* known) {
  const RequestInfo nobody;
  const bool is_here = coordinator == broker_.config.node_id;
  wire::ListTransactionsRequest list;
  list.producer_id_filters = std::move(producers);
  Result<wire::ListTransactionsResponse> listed;
  if (is_here)
    listed = co_await handle_list_transactions(broker_, nobody, std::move(list));
  else
    listed = co_await peers_.call(coordinator, std::move(list));
  if (!listed || listed->error_code != KafkaError::kNone) co_return false;
  wire::DescribeTransactionsRequest describe;
  describe.transactional_ids = probes_for(partitions, broker_.transactions);
  for (const auto& transaction : listed->transaction_states)
    describe.transactional_ids.push_back(transaction.transactional_id);
  Result<wire::DescribeTransactionsResponse> described;
  if (is_here)
    described = co_await handle_describe_transactions(broker_, nobody, std::move(describe));
  else
    described = co_await peers_.call(coordinator, std::move(describe));
  if (!described) co_return false;
  bool coordinates_all = true;
  for (const auto& transaction : described->transaction_states) {
    if (transaction.error_code == KafkaError::kNone)
      known->emplace(transaction.producer_id, transaction_of(transaction));
    else
      coordinates_all &= transaction.error_code == KafkaError::kTransactionalIdNotFound;
  }
  co_return coordinates_all;
}

Task<void> LostMarkers::end(Found found, transactions::Producer by, bool is_commit) {
  const TopicPartition& id = found.open.partition;
  // While the coordinators were asked, the marker may have come, and the next transaction begun.
  const Partition* const partition = broker_.replicas.find(id.topic, id.partition);
  if (partition == nullptr || !partition->leads) co_return;
  const auto& entries = partition->log->producers().entries;
  const auto entry = entries.find(found.open.producer.id);
  if (entry == entries.end() || entry->second.open_transaction != found.first_offset) co_return;
  wire::WriteTxnMarkersRequest request;
  request.markers.push_back({by.id,
                             by.epoch,
                             is_commit,
                             {{id.topic, {id.partition}}},
                             std::max(found.coordinator_epoch, 0)});
  // KIP-1228: the log rejects such a marker if a transaction of its own epoch is open by then.
  if (by.epoch > found.open.producer.epoch)
    request.markers.back().transaction_version = transactions::kBumpingVersion;
  const RequestInfo nobody;
  const wire::WriteTxnMarkersResponse response =
      co_await handle_write_txn_markers(broker_, nobody, std::move(request));
  (void)response;  // tried again if the transaction stays open
}

Task<Result<void>> LostMarkers::replace() {
  const std::vector<Found> found = find();
  const std::set<ProducerId> unknown_before = std::exchange(unknown_, {});
  if (found.empty()) co_return Result<void>{};
  std::vector<int64_t> producers;
  for (const Found& each : found) producers.push_back(each.open.producer.id);
  const std::string topic(metadata::kTransactionsTopicName);
  std::map<int32_t, std::set<int32_t>> coordinators;
  for (int32_t i = 0; i < broker_.transactions.config().partitions; ++i)
    if (const std::optional<int32_t> leader = broker_.transaction_host.leader_of({topic, i}))
      coordinators[*leader].insert(i);
  Known known;
  bool are_all_known = true;
  for (const auto& [coordinator, partitions] : coordinators) {
    bool has_answered = false;
    if (coordinator >= 0) has_answered = co_await ask(coordinator, partitions, producers, &known);
    are_all_known &= has_answered;
  }
  const int64_t now_ms = broker_.env.clock.wall_now().to_ms();
  for (const Found& each : found) {
    const transactions::Producer& producer = each.open.producer;
    const auto coordinated = known.find(producer.id);
    const bool is_unknown = coordinated == known.end();
    if (is_unknown && are_all_known) unknown_.insert(producer.id);
    if (is_unknown && (!are_all_known || !unknown_before.contains(producer.id))) continue;
    const Transaction* const latest = is_unknown ? nullptr : &coordinated->second;
    const Outcome outcome = outcome_of(each.open, latest, now_ms);
    if (outcome == Outcome::kOpen) continue;
    const bool is_commit = outcome == Outcome::kCommitted;
    const transactions::Producer by = is_commit ? latest->producer : producer;
    co_await end(each, by, is_commit);
  }
  co_return Result<void>{};
}

}  // namespace faultline::server
