// SPDX-License-Identifier: Apache-2.0
// Compares what coordinators of transactions load, decide and send with what their producers do. A
// wrong load is a suspect only when it has an effect: a coordinator that is replaced at once may
// load an old log.
#include <map>

#include "analysis/why/culprit/detective.h"
#include "broker/wire/messages/end_txn.h"
#include "broker/wire/messages/init_producer_id.h"
#include "broker/wire/messages/produce.h"
#include "broker/wire/messages/write_txn_markers.h"
#include "broker/wire/record_prefix.h"
#include "broker/wire/records_transaction.h"
#include "broker/wire/state_log.h"

namespace faultline::why {
namespace {

using namespace history;

class TransactionsDetective : public Detective {
 public:
  using Detective::Detective;

  void on(const TransactionLoaded& event) {
    wrong_loads_.erase(event.producer_id);
    for (const auto& [id, open] : cluster_.transactions().open_at_leaders()) {
      if (open.producer != event.producer_id) continue;
      if (std::ranges::count(event.partitions, GroupPartition{id.topic, id.partition}) > 0)
        continue;
      wrong_loads_[event.producer_id] =
          this_step(fmt::format("becomes the coordinator of {} and loads its transaction without "
                                "{}, where it is open since offset {}",
                                event.id, id.to_string(), open.first_offset));
    }
  }

  void on(const TransactionBegun& event) {
    open_[client()] = {.id = event.id, .commits_before = ids_[event.id].decided};
  }
  void on(const SendInvoked&) { ++open_[client()].unacked; }
  void on(const SendAcked&) {
    open_[client()].has_records = true;
    --open_[client()].unacked;
  }
  void on(const TransactionEnding& event) {
    if (event.end == TransactionEnding::kCommit) ++ids_[open_[client()].id].requested;
  }
  void on(const TransactionEnded& event) {
    const Open& open = open_[client()];
    if (event.outcome == TransactionEnded::kAborted && open.is_committed)
      suspect(
          fmt::format("reports its transaction as aborted, although it has requested a commit, "
                      "which the coordinator of {} has stored",
                      open.id));
    if (event.outcome != TransactionEnded::kCommitted || !open.has_records) return;
    if (ids_[open.id].decided == open.commits_before && has_coordinators_)
      suspect(fmt::format(
          "reports its transaction as committed, although no coordinator of {} has decided that",
          open.id));
  }

  void on_delivered(const wire::InitProducerIdRequest&,
                    const wire::InitProducerIdResponse& response) {
    note_epoch(response);
  }
  void on_delivered(const wire::EndTxnRequest&, const wire::EndTxnResponse& response) {
    note_epoch(response);
  }
  void on_sent(const wire::ProduceRequest& request) {
    for (const auto& topic : request.topic_data)
      for (const auto& data : topic.partition_data)
        for (const wire::BatchView& batch : batches_in(data.records))
          if (request.transactional_id)
            judge_epoch("writes", batch.producer_id(), batch.producer_epoch());
  }
  void on_sent(const wire::EndTxnRequest& request) {
    judge_epoch("ends its transaction", request.producer_id, request.producer_epoch);
    if (const Open* const open = open_at(node(), request.transactional_id);
        open != nullptr && request.committed && open->unacked > 0)
      suspect(fmt::format("commits the transaction of {}, although {} of its records are not acked",
                          open->id, open->unacked));
  }
  void on_received(const wire::EndTxnRequest& request) {
    if (request.committed) ids_[request.transactional_id].requester = exchange().client;
  }
  void on_answered(const wire::EndTxnRequest& request, const wire::EndTxnResponse& response) {
    const std::optional<bool> is_commit = outcomes_[request.producer_id];
    const int32_t epoch = epochs_[request.producer_id];
    if (response.error_code == Error::kNone && response.producer_id == request.producer_id &&
        response.producer_epoch > request.producer_epoch + 1)
      suspect(
          fmt::format("accepts the end of a transaction of {} from epoch {}, although that is "
                      "fenced by epoch {}",
                      request.transactional_id, request.producer_epoch, epoch));
    if (response.error_code == Error::kNone && is_commit && *is_commit != request.committed &&
        !cluster_.has_lost_state())
      suspect(fmt::format("confirms to {} that the transaction of {} is {}, although it is {}",
                          name(exchange().client), request.transactional_id,
                          outcome(request.committed), outcome(*is_commit)));
  }

  void on_answered(const wire::WriteTxnMarkersRequest&,
                   const wire::WriteTxnMarkersResponse& response) {
    for (const auto& marker : response.markers)
      for (const auto& topic : marker.topics)
        for (const auto& each : topic.partitions)
          if (each.error_code == Error::kNone)
            suspect(missing_marker(marker.producer_id, {topic.name, each.partition_index}));
  }

  // Followers get what the coordinator has written.
  void on_answered(const wire::FetchRequest&, const wire::FetchResponse& response) {
    for (const auto& topic : response.responses)
      for (const auto& answer : topic.partitions)
        if (const TopicPartition id{cluster_.topic(topic.topic, topic.topic_id),
                                    answer.partition_index};
            id.topic == "__transaction_state" && answer.records)
          (void)wire::fold_records(*answer.records, [&](const wire::StateRecord& record) {
            return judge_record(id, record);
          });
  }

  void on(const LogTransaction& event) {
    const auto known = phases_.find(event.producer_id);
    if (event.state != LogTransaction::kBegun || known == phases_.end() ||
        cluster_.has_lost_state())
      return;
    const bool has_ended = known->second.starts_with("Complete") || known->second == "Empty";
    const Replica& log = cluster_.replica(node(), id_of(event));
    if (has_ended && log.leads && log.led_epoch == cluster_.decided(id_of(event)).epoch)
      suspect(
          fmt::format("begins a transaction of producer {} at offset {} of {}, although its "
                      "coordinator has it in state {}",
                      event.producer_id, event.first_offset, name_of(event), known->second));
  }

  void on(const TransactionDecided& event) {
    has_coordinators_ = true;
    // A replaced coordinator may report an old state.
    if (event.progress != TransactionDecided::kStored &&
        (event.phase == "Ongoing" || event.epoch >= epochs_[event.producer_id]))
      phases_[event.producer_id] = event.phase;
    epochs_[event.producer_id] = std::max(epochs_[event.producer_id], event.epoch);
    const bool is_in_log = event.progress == TransactionDecided::kStored ||
                           event.progress == TransactionDecided::kLoaded;
    if (is_in_log && event.phase.starts_with("Prepare"))
      outcomes_[event.producer_id] = event.phase == "PrepareCommit";
    if (event.phase == "PrepareCommit") judge_commit(event);
    const auto wrong = wrong_loads_.find(event.producer_id);
    if (wrong == wrong_loads_.end() || !event.phase.starts_with("Complete")) return;
    const auto is_own = [&](const auto& each) {
      return each.transaction.producer == event.producer_id;
    };
    if (std::ranges::any_of(cluster_.transactions().open_at_leaders(), is_own))
      suspect_ = wrong->second;
    wrong_loads_.erase(wrong);
  }

 private:
  using Client = std::pair<int32_t, uint64_t>;  // node and entity
  // The present transaction of a producer.
  struct Open {
    std::string id;  // transactional.id
    int64_t commits_before = 0;
    int64_t unacked = 0;
    bool has_records = false;
    bool is_committed = false;
  };
  // A record of __transaction_state.
  struct Written {
    LeaderEpoch epoch = -1;
    Offset offset = -1;
    bool is_ongoing = false;
    std::set<TopicPartition> partitions;
  };
  static constexpr int8_t kOngoing = 1;  // Kafka's numbers
  static constexpr int8_t kPrepareAbort = 3;
  // The commits of a transactional.id.
  struct Commits {
    int64_t requested = 0;
    int64_t decided = 0;
    int64_t stored = 0;
    int32_t requester = -1;  // of the last request
    int32_t owner = -1;      // of the last decision
  };

  static std::string_view outcome(bool is_commit) { return is_commit ? "committed" : "aborted"; }
  Client client() const { return {node(), events_.header(index_).entity}; }
  // A restarted producer has a new entity, which is not lower.
  Open* open_at(int32_t node, const std::string& id) {
    Open* found = nullptr;
    for (auto& [client, open] : open_)
      if (client.first == node && open.id == id) found = &open;
    return found;
  }

  void note_epoch(const auto& response) {
    if (response.error_code == Error::kNone && response.producer_id >= 0)
      given_[{node(), response.producer_id}] = response.producer_epoch;
  }
  void judge_epoch(std::string_view action, ProducerId producer, int32_t epoch) {
    const auto given = given_.find({node(), producer});
    if (given != given_.end() && given->second != epoch)
      suspect(fmt::format("{} in epoch {}, although its coordinator has given it epoch {}", action,
                          epoch, given->second));
  }

  void judge_commit(const TransactionDecided& event) {
    Commits& commits = ids_[event.id];
    if (event.progress == TransactionDecided::kWriting) {
      ++commits.decided;
      commits.owner = commits.requester;
    }
    if (event.progress != TransactionDecided::kStored) return;
    if (Open* const open = open_at(commits.owner, event.id))
      open->is_committed = commits.decided > open->commits_before;
    if (++commits.stored > commits.requested)
      suspect(fmt::format(
          "commits the transaction of {}, although its producer has not requested that", event.id));
  }

  // Until its markers are written, a transaction only gains partitions.
  Result<void> judge_record(const TopicPartition& id, const wire::StateRecord& record) {
    const StoredBatch* const stored = cluster_.replica(node(), id).batch_at(record.offset);
    if (!record.value || stored == nullptr) return {};
    TRY_ASSIGN(const auto value,
               wire::decode_coordinator_value<wire::TransactionLogValue>(*record.value));
    Written now{stored->epoch, record.offset, value.transaction_status == kOngoing, {}};
    for (const auto& topic : value.transaction_partitions.value_or(
             decltype(value.transaction_partitions)::value_type()))
      for (const int32_t partition : topic.partition_ids)
        now.partitions.insert({topic.topic, partition});
    Written& before = written_[value.producer_id];
    if (std::pair(now.epoch, now.offset) <= std::pair(before.epoch, before.offset)) return {};
    if (before.is_ongoing && before.epoch == now.epoch &&
        value.transaction_status <= kPrepareAbort && !suspect_)
      for (const TopicPartition& each : before.partitions)
        if (!now.partitions.contains(each))
          suspect_ = wrong_step(
              stored->index, name(),
              fmt::format(
                  "stores the transaction of producer {} without {}, which it had added before",
                  value.producer_id, each.to_string()));
    before = std::move(now);
    return {};
  }

  std::string missing_marker(ProducerId producer, const TopicPartition& id) const {
    const Replica& log = cluster_.replica(node(), id);
    const auto is_marker = [&](const StoredBatch& each) {
      return each.producer == producer && each.sequence < 0;
    };
    const auto since =
        std::ranges::lower_bound(log.batches, exchange().received_before, {}, &StoredBatch::index);
    const auto marker = std::find_if(since, log.batches.end(), is_marker);
    if (marker == log.batches.end() || marker->last_offset < log.watermark()) return {};
    return fmt::format("confirms the marker at offset {} of {} before it is committed",
                       marker->last_offset, id.to_string());
  }

  std::map<Client, Open> open_;
  std::map<std::string, Commits> ids_;
  std::map<ProducerId, std::optional<bool>> outcomes_;       // the last one; true: committed
  std::map<std::pair<int32_t, ProducerId>, int32_t> given_;  // the last epoch, by node
  std::map<ProducerId, Written> written_;
  std::map<ProducerId, std::string> phases_;
  std::map<ProducerId, int32_t> epochs_;
  std::map<ProducerId, Decision> wrong_loads_;
  bool has_coordinators_ = false;  // those of Apache Kafka emit no events
};

}  // namespace

std::optional<Decision> suspect_of_transactions(const RunEvents& events, const Failure& failure) {
  TransactionsDetective detective(events, failure);
  return detective.search<wire::FetchRequest, wire::ProduceRequest, wire::InitProducerIdRequest,
                          wire::EndTxnRequest, wire::WriteTxnMarkersRequest>(detective);
}

}  // namespace faultline::why
