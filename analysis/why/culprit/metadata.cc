// SPDX-License-Identifier: Apache-2.0
// Applies the committed records of the metadata log a second time, and compares the result with
// what controllers and brokers report.
#include "broker/wire/messages/metadata.h"

#include <map>

#include "analysis/why/culprit/detective.h"
#include "broker/wire/record_prefix.h"
#include "broker/wire/records_metadata_brokers.h"
#include "broker/wire/records_metadata_topics.h"
#include "broker/wire/state_log.h"

namespace faultline::why {
namespace {

using history::BrokerDecided;
using history::PartitionDecided;

// The part of the metadata that events report.
struct Metadata {
  struct Broker {
    int64_t epoch = -1;
    bool is_fenced = true;
    bool is_stopping = false;
    std::string_view state() const {
      return is_fenced     ? BrokerDecided::kFenced
             : is_stopping ? BrokerDecided::kStopping
                           : BrokerDecided::kActive;
    }
  };

  void apply(const wire::TopicRecord& record) { topics[record.topic_id] = record.name; }
  void apply(const wire::PartitionRecord& record) {
    const std::string& topic = topics[record.topic_id];
    partitions[{topic, record.partition_id}] = {
        topic,
        record.partition_id,
        record.leader,
        record.leader_epoch,
        record.partition_epoch,
        record.isr,
        record.eligible_leader_replicas.value_or(std::vector<int32_t>()),
        false};
    leaders[{record.topic_id, record.partition_id, record.leader_epoch}] = record.leader;
  }
  void apply(const wire::PartitionChangeRecord& record) {
    PartitionDecided& partition = partitions[{topics[record.topic_id], record.partition_id}];
    partition.in_sync = record.isr.value_or(partition.in_sync);
    partition.eligible = record.eligible_leader_replicas.value_or(partition.eligible);
    ++partition.partition_epoch;
    if (record.leader == -2) return;  // no election
    partition.leader = record.leader;
    leaders[{record.topic_id, record.partition_id, ++partition.epoch}] = record.leader;
  }
  void apply(const wire::ClearElrRecord&) { is_exact = false; }
  void apply(const wire::RegisterBrokerRecord& record) {
    brokers[record.broker_id] = {record.broker_epoch, record.fenced, record.in_controlled_shutdown};
    changed.insert(record.broker_id);
  }
  void apply(const wire::BrokerRegistrationChangeRecord& record) {
    Broker& broker = brokers[record.broker_id];
    const std::string_view before = broker.state();
    if (record.fenced != 0) broker.is_fenced = record.fenced > 0;
    broker.is_stopping |= record.in_controlled_shutdown > 0;
    if (broker.state() != before) changed.insert(record.broker_id);
  }

  template <class... Records>
  void apply_one_of(const wire::MetadataRecordPrefix& prefix) {
    const auto try_type = [&]<class Record>(std::type_identity<Record>) {
      if (prefix.type != Record::kSpec.type) return;
      if (const auto record = Codec<Record>::decode(prefix.body, prefix.version)) apply(*record);
    };
    (try_type(std::type_identity<Records>()), ...);
  }

  std::map<Uuid, std::string> topics;
  std::map<TopicPartition, PartitionDecided> partitions;
  std::map<std::tuple<Uuid, int32_t, LeaderEpoch>, int32_t> leaders;
  std::map<int32_t, Broker> brokers;
  std::set<int32_t> changed;  // brokers
  Offset end = 0;
  bool is_exact = true;
};

class MetadataDetective : public Detective {
 public:
  // A single controller commits a batch before anybody fetches it, so all are collected first.
  MetadataDetective(const RunEvents& events, const Failure& failure) : Detective(events, failure) {
    for (const Exchange& each : failure.traffic.exchanges)
      if (each.api == wire::ApiKey::kFetch && each.response)
        if (const auto response = Codec<wire::FetchResponse>::decode(*each.response, each.version))
          collect(*response);
  }

  void on(const history::WatermarkMoved& event) {
    if (event.topic != kMetadataTopic) return;
    const Replica& log = cluster_.replica(node(), id_of(event));
    // The previous commit has been applied by now.
    if (commit_ && commit_->node == node() && log.leads && log.settled_at < commit_->index)
      judge_brokers();
    if (event.offset <= metadata_.end) return;
    metadata_.changed.clear();
    commit_ = {node(), index_};
    while (metadata_.is_exact && metadata_.end < event.offset) apply_next(log);
  }

  void on(const PartitionDecided& event) {
    const auto found = metadata_.partitions.find(id_of(event));
    if (!is_comparable() || found == metadata_.partitions.end()) return;
    const PartitionDecided& real = found->second;
    const auto differs = [&](std::string_view what, const auto& got, const auto& wanted) {
      if (got != wanted)
        suspect(
            fmt::format("applies the metadata records of {} and gets {} {}, although they say {}",
                        name_of(event), what, got, wanted));
    };
    const auto leader_of = [this](const PartitionDecided& each) {
      return each.leader < 0 ? "none" : name(each.leader);
    };
    differs("the leader", leader_of(event), leader_of(real));
    differs("the in-sync set", names(event.in_sync), names(real.in_sync));
    differs("the eligible leaders", names(event.eligible), names(real.eligible));
    differs("the leader epoch", event.epoch, real.epoch);
    differs("the partition epoch", event.partition_epoch, real.partition_epoch);
  }

  void on_answered(const wire::MetadataRequest&, const wire::MetadataResponse& response) {
    if (!metadata_.is_exact || cluster_.has_lost_state()) return;
    for (const auto& topic : response.topics) {
      for (const auto& each : topic.partitions) {
        const auto real =
            metadata_.leaders.find({topic.topic_id, each.partition_index, each.leader_epoch});
        if (each.leader_id >= 0 && real != metadata_.leaders.end() &&
            real->second != each.leader_id)
          suspect(fmt::format(
              "tells {} that {} leads {}-{} in epoch {}, although the controllers elected {}",
              name(exchange().client), name(each.leader_id), topic.name.value_or(""),
              each.partition_index, each.leader_epoch,
              real->second < 0 ? "no leader" : name(real->second)));
      }
    }
  }

 private:
  struct Commit {
    int32_t node = -1;
    uint64_t index = 0;
  };

  void collect(const wire::FetchResponse& response) {
    for (const auto& topic : response.responses)
      for (const auto& answer : topic.partitions)
        if (cluster_.topic(topic.topic, topic.topic_id) == kMetadataTopic)
          for (const wire::BatchView& batch : batches_in(answer.records))
            batches_[{batch.base_offset(), batch.crc()}] = Slice::copy_of(as_text(batch.bytes()));
  }

  void apply_next(const Replica& log) {
    const StoredBatch* const next = log.batch_at(metadata_.end);
    const auto bytes =
        next == nullptr ? batches_.end() : batches_.find({next->base_offset, next->crc});
    if (bytes == batches_.end()) {
      metadata_.is_exact = false;
      return;
    }
    metadata_.end = next->last_offset + 1;
    (void)wire::fold_records(
        bytes->second, [this](const wire::StateRecord& record) -> Result<void> {
          TRY_ASSIGN(const auto prefix,
                     wire::parse_metadata_prefix(record.value.value_or(Slice())));
          metadata_.apply_one_of<wire::TopicRecord, wire::PartitionRecord,
                                 wire::PartitionChangeRecord, wire::ClearElrRecord,
                                 wire::RegisterBrokerRecord, wire::BrokerRegistrationChangeRecord>(
              prefix);
          return {};
        });
  }

  bool is_comparable() const {
    const Replica& log = cluster_.replica(node(), {std::string(kMetadataTopic), 0});
    return metadata_.is_exact && !cluster_.has_lost_state() && log.watermark() == metadata_.end;
  }

  void judge_brokers() {
    if (!commit_ || !is_comparable()) return;
    for (const int32_t id : std::exchange(metadata_.changed, {})) {
      const std::string_view real = metadata_.brokers[id].state();
      if (cluster_.broker(id).state != real && !suspect_)
        suspect_ = wrong_step(commit_->index, name(),
                              fmt::format("applies the metadata records of broker {} and takes it "
                                          "for {}, although they say that it is {}",
                                          name(id), cluster_.broker(id).state, real));
    }
  }

  std::map<std::pair<Offset, uint32_t>, Slice> batches_;  // by base offset and CRC
  Metadata metadata_;
  std::optional<Commit> commit_;  // the last one that was applied
};

}  // namespace

std::optional<Decision> suspect_of_metadata(const RunEvents& events, const Failure& failure) {
  MetadataDetective detective(events, failure);
  return detective.search<wire::MetadataRequest>(detective);
}

}  // namespace faultline::why
