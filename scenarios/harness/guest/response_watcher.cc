// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/response_watcher.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "broker/history/replicas.h"
#include "broker/history/sends.h"
#include "broker/wire/messages/delete_records.h"
#include "broker/wire/messages/fetch.h"
#include "broker/wire/messages/produce.h"
#include "broker/wire/record_batch.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::scenarios {

using wire::ApiKey;

ResponseWatcher::ResponseWatcher(Probe& probe, const Scenario& scenario,
                                 const MetadataWatcher& metadata, const ClusterDecisions& decisions,
                                 LogWatcher& logs)
    : probe_(probe), metadata_(metadata), decisions_(decisions), logs_(logs) {
  for (const Topic& topic : scenario.topics)
    promises_[topic.name] = {
        .min_in_sync = static_cast<int32_t>(topic_integer(scenario, topic, "min.insync.replicas")),
        .is_flushed = topic_integer(scenario, topic, "flush.messages") == 1};
  default_promise_.min_in_sync =
      static_cast<int32_t>(topic_integer(scenario, Topic{}, "min.insync.replicas"));
}

ResponseWatcher::Promises::iterator ResponseWatcher::promise_for(const TopicPartition& id) {
  return logs_.watches(id) ? promises_.try_emplace(id.topic, default_promise_).first
                           : promises_.find(id.topic);
}

void ResponseWatcher::on_request(const Exchange& exchange, const Slice& body) {
  if (exchange.api == ApiKey::kDeleteRecords)
    if (const auto deletion = exchange.read<wire::DeleteRecordsRequest>(body))
      for (const auto& topic : deletion->topics)
        for (const auto& each : topic.partitions)
          logs_.permit_deletion({topic.name, each.partition_index}, each.offset);
  if (exchange.api != ApiKey::kProduce) return;
  const auto produce = exchange.read<wire::ProduceRequest>(body);
  if (!produce || produce->acks == 0) return;  // without acks, there is no response
  Request& request = requests_[exchange.number];
  request.acks = produce->acks;
  for (const auto& topic : produce->topic_data)
    for (const auto& each : topic.partition_data) {
      const auto batch = wire::batch_at_start(each.records ? each.records->view() : Bytes());
      const TopicPartition id{metadata_.topic(topic.name, topic.topic_id), each.index};
      if (batch) request.batches[id] = {batch->record_count(), logs_.end_of(id)};
    }
}

void ResponseWatcher::on_answer(const Exchange& exchange, const Slice& body) {
  if (exchange.api == ApiKey::kFetch) return report_watermarks(exchange, body);
  if (exchange.api == ApiKey::kDeleteRecords) return report_deletions(exchange, body);
  const auto request = requests_.extract(exchange.number);
  if (request) report_acks(request.mapped(), exchange, body);
}

void ResponseWatcher::report_deletions(const Exchange& exchange, const Slice& body) {
  const auto response = exchange.read<wire::DeleteRecordsResponse>(body);
  if (!response) return;
  for (const auto& topic : response->topics)
    for (const auto& each : topic.partitions)
      if (each.error_code == wire::KafkaError::kNone)
        logs_.move_start({topic.name, each.partition_index}, each.low_watermark);
}

// An administrator may have changed the settings of the topic.
void ResponseWatcher::update(const std::string& topic, Promise& promise) const {
  const metadata::ConfigResource resource{.name = topic};
  if (const std::string* text = metadata_.image().find_config(resource, "min.insync.replicas"))
    std::from_chars(text->data(), text->data() + text->size(), promise.min_in_sync);
  // The broker applies a change later than it stores it, so a new promise does not count.
  if (const std::string* text = metadata_.image().find_config(resource, "flush.messages"))
    promise.is_flushed &= *text == "1";
}

void ResponseWatcher::report_acks(const Request& request, const Exchange& exchange,
                                  const Slice& body) {
  const auto response = exchange.read<wire::ProduceResponse>(body);
  if (!response) return;
  for (const auto& topic : response->responses)
    for (const auto& each : topic.partition_responses) {
      const TopicPartition id{metadata_.topic(topic.name, topic.topic_id), each.index};
      const auto sent = request.batches.find(id);
      const auto promise = promise_for(id);
      if (sent == request.batches.end() || promise == promises_.end()) continue;
      if (each.error_code != wire::KafkaError::kNone || each.base_offset < 0) continue;
      logs_.confirm_leader(id);
      update(id.topic, promise->second);
      logs_.move_start(id, each.log_start_offset);
      // A leader may not know yet that the controllers have replaced it.
      const auto* const known = metadata_.image().find_partition(id.topic, id.partition);
      const size_t in_sync =
          std::max(decisions_.in_sync(id).size(),
                   request.acks == 1 && known != nullptr ? known->isr.size() : 0);
      emit(probe_, history::partition_entity(id.topic, id.partition),
           history::BrokerAcked{.topic = id.topic,
                                .partition = id.partition,
                                .base_offset = each.base_offset,
                                .last_offset = each.base_offset + sent->second.records - 1,
                                .acks = request.acks,
                                .promises_flush = promise->second.is_flushed,
                                .is_duplicate = each.base_offset < sent->second.log_end,
                                .in_sync_replicas = static_cast<int32_t>(in_sync),
                                .min_in_sync_replicas = promise->second.min_in_sync});
    }
}

// A response tells followers and consumers how far the leader considers the log committed. The
// replicas that it waited for are those that the controllers consider in sync, or more.
void ResponseWatcher::report_watermarks(const Exchange& exchange, const Slice& body) {
  const auto response = exchange.read<wire::FetchResponse>(body);
  if (!response) return;
  for (const auto& topic : response->responses)
    for (const auto& each : topic.partitions) {
      const TopicPartition id{metadata_.topic(topic.topic, topic.topic_id), each.partition_index};
      const auto promise = promise_for(id);
      if (promise == promises_.end()) continue;
      if (each.error_code != wire::KafkaError::kNone || each.high_watermark < 0) continue;
      const metadata::PartitionImage* const known =
          metadata_.image().find_partition(id.topic, id.partition);
      if (known == nullptr) continue;
      logs_.confirm_leader(id);
      update(id.topic, promise->second);
      logs_.move_start(id, each.log_start_offset);
      logs_.show_watermark(id, each.high_watermark);
      Offset& latest = watermarks_.emplace(id, -1).first->second;
      if (std::exchange(latest, each.high_watermark) == each.high_watermark) continue;
      emit(probe_, history::partition_entity(id.topic, id.partition),
           history::WatermarkMoved{.topic = id.topic,
                                   .partition = id.partition,
                                   .epoch = known->leader_epoch,
                                   .offset = each.high_watermark,
                                   .in_sync = decisions_.in_sync(id),
                                   .min_in_sync = promise->second.min_in_sync});
    }
}

}  // namespace faultline::scenarios
