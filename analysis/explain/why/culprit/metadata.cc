// SPDX-License-Identifier: Apache-2.0
// Applies the committed records of the metadata log a second time, and compares the result with
// what controllers and brokers report.
#include "broker/wire/messages/metadata.h"

#include <map>

#include "analysis/explain/why/culprit/suspects.h"
#include "broker/wire/messages/broker_heartbeat.h"
#include "broker/wire/messages/describe_configs.h"
#include "broker/wire/record_prefix.h"
#include "broker/wire/records_metadata_brokers.h"
#include "broker/wire/records_metadata_topics.h"
#include "broker/wire/state_log.h"

namespace faultline::why {
namespace {

using history::BrokerDecided;
using history::PartitionDecided;

constexpr int32_t kNoElection = -2;
constexpr int8_t kOfTopic = 2;  // the type of a config resource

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

  void apply(const wire::TopicRecord& record) {
    topics[record.topic_id] = record.name;
    for (auto& [name, values] : configs[record.name]) values[end] = std::nullopt;
  }
  void apply(const wire::ConfigRecord& record) {
    if (record.resource_type == kOfTopic)
      configs[record.resource_name][record.name][end] = record.value;
  }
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
    replicas[{topic, record.partition_id}] = record.replicas;
    versions[{record.topic_id, record.partition_id}][end] =
        partitions[{topic, record.partition_id}];
  }
  void apply(const wire::PartitionChangeRecord& record) {
    PartitionDecided& partition = partitions[{topics[record.topic_id], record.partition_id}];
    partition.in_sync = record.isr.value_or(partition.in_sync);
    partition.eligible = record.eligible_leader_replicas.value_or(partition.eligible);
    ++partition.partition_epoch;
    if (record.replicas) replicas[{partition.topic, partition.partition}] = *record.replicas;
    if (record.leader != kNoElection) {
      partition.leader = record.leader;
      ++partition.epoch;
    }
    versions[{record.topic_id, record.partition_id}][end] = partition;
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
  std::map<TopicPartition, std::vector<int32_t>> replicas;
  // By the end of the batch that makes each.
  std::map<std::pair<Uuid, int32_t>, std::map<Offset, PartitionDecided>> versions;
  // By topic, name, and the end of the batch that sets each. No value: the default.
  std::map<std::string, std::map<std::string, std::map<Offset, std::optional<std::string>>>>
      configs;
  std::map<int32_t, Broker> brokers;
  std::set<int32_t> changed;  // brokers
  Offset end = 0;
  bool is_exact = true;
};

class MetadataDetective : public Detective {
 public:
  using Detective::Detective;

  void on(const history::WatermarkMoved& event) {
    if (event.topic != kMetadataTopic) return judge_minimum(event);
    const Replica& log = cluster_.replica(node(), id_of(event));
    // The previous commit has been applied by now.
    if (commit_ && commit_->node == node() && log.leads() && log.settled_at < commit_->index)
      judge_brokers();
    if (event.offset <= metadata_.end) return;
    metadata_.changed.clear();
    // A controller reports nothing about the first commit of its epoch.
    commit_ = {log.watermark() > log.epoch_start() ? node() : -1, index_};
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
    differs("the ISR", names(event.in_sync), names(real.in_sync));
    differs("the eligible leaders", names(event.eligible), names(real.eligible));
    differs("the leader epoch", event.epoch, real.epoch);
    differs("the partition epoch", event.partition_epoch, real.partition_epoch);
    const std::vector<int32_t>& replicas = metadata_.replicas[id_of(event)];
    for (const int32_t member : real.in_sync)
      if (!replicas.empty() && !contains(replicas, member))
        suspect(
            wrong_step(index_, "controllers",
                       fmt::format("set the replicas of {} to {}, although they keep {} in sync",
                                   name_of(event), names(replicas), name(member))));
  }

  void on_sent(const wire::BrokerHeartbeatRequest& request) {
    Applied& applied = applied_[node()];
    if (applied.end != request.current_metadata_offset + 1) applied.since = index_;
    applied.end = request.current_metadata_offset + 1;
    applied.told_ns = now_ns();
  }
  void on(const history::NodeStarted&) { applied_.erase(node()); }

  void on_answered(const wire::MetadataRequest&, const wire::MetadataResponse& response) {
    if (!metadata_.is_exact || cluster_.has_lost(kMetadataTopic)) return;
    for (const auto& topic : response.topics)
      for (const auto& each : topic.partitions)
        if (each.leader_id >= 0) suspect(wrong_with(topic.topic_id, each));
  }

  void on_answered(const wire::DescribeConfigsRequest&,
                   const wire::DescribeConfigsResponse& response) {
    for (const auto& result : response.results) {
      if (result.resource_type != kOfTopic) continue;
      for (const auto& each : result.configs)
        if (const auto real = setting(result.resource_name, each.name); real && each.value != real)
          suspect(fmt::format(
              "applies the metadata records of topic {} and gets {}={}, although they say {}",
              result.resource_name, each.name, each.value.value_or("null"), *real));
    }
  }

  std::optional<Decision> awaited() override {
    for (const auto& [id, applied] : applied_) {
      const Replica& log = cluster_.replica(id, {std::string(kMetadataTopic), 0});
      const std::optional<uint64_t> healed = cluster_.healed_at({id});
      const auto later = std::ranges::find_if(
          log.watermarks, [&](const auto& each) { return each.second > applied.end; });
      if (!healed || later == log.watermarks.end() || log.watermark() <= applied.end) continue;
      const uint64_t since = std::max({later->first, applied.since, *healed});
      if (applied.told_ns - events_.header(since).time_ns > kPatienceNs)
        return owed(
            since, name(id),
            fmt::format(
                "does not apply offset {} of the metadata log, which it knows to be committed",
                applied.end));
    }
    return std::nullopt;
  }

 private:
  // The metadata that a broker has applied, according to its heartbeats.
  struct Applied {
    Offset end = 0;
    uint64_t since = 0;
    int64_t told_ns = 0;
  };
  struct Commit {
    int32_t node = -1;
    uint64_t index = 0;
  };

  // Returns the setting of a topic, if it has one and the present node has applied it.
  std::optional<std::string> setting(const std::string& topic, const std::string& name) {
    const auto applied = applied_.find(node());
    const auto& values = metadata_.configs[topic][name];
    if (!metadata_.is_exact || cluster_.has_lost(kMetadataTopic) || values.empty() ||
        applied == applied_.end() || applied->second.end < values.rbegin()->first ||
        applied->second.end > metadata_.end)
      return std::nullopt;
    return values.rbegin()->second;
  }

  // With fewer replicas than that, all of them are enough.
  void judge_minimum(const history::WatermarkMoved& event) {
    if (event.in_sync.empty()) return;
    const std::optional<std::string> real = setting(event.topic, "min.insync.replicas");
    const bool may_be_limited = event.min_in_sync == std::ssize(metadata_.replicas[id_of(event)]);
    if (real && *real != std::to_string(event.min_in_sync) && !may_be_limited)
      suspect(
          fmt::format("commits up to offset {} of {} with min.insync.replicas={}, although the "
                      "metadata that it has applied says {}",
                      event.offset - 1, name_of(event), event.min_in_sync, *real));
  }

  // The answer must be a version of the partition that is not older than what the broker has
  // applied.
  std::string wrong_with(const Uuid& topic, const wire::MetadataResponse::Topic::Partition& told) {
    const auto& versions = metadata_.versions[{topic, told.partition_index}];
    const Offset applied = applied_.contains(node()) ? applied_[node()].end : 0;
    if (versions.empty() || applied > metadata_.end) return {};
    auto oldest = versions.upper_bound(applied);
    if (oldest != versions.begin()) --oldest;
    const std::string tells =
        fmt::format("tells {} that {} leads {} in epoch {}", client(), name(told.leader_id),
                    name_of(oldest->second), told.leader_epoch);
    if (told.leader_epoch >= 0 && told.leader_epoch < oldest->second.epoch &&
        oldest->first <= applied)
      return fmt::format("{}, although the metadata that it has applied has epoch {}", tells,
                         oldest->second.epoch);
    for (const auto& [end, real] : versions)
      if (real.epoch == told.leader_epoch && real.leader != told.leader_id)
        return fmt::format("{}, although the controllers elected {}", tells,
                           real.leader < 0 ? "no leader" : name(real.leader));
    return {};
  }

  void apply_next(const Replica& log) {
    const StoredBatch* const next = log.batch_at(metadata_.end);
    const Slice* const bytes = next == nullptr ? nullptr : contents_.bytes_of(*next);
    if (bytes == nullptr) {
      metadata_.is_exact = false;
      return;
    }
    metadata_.end = next->last_offset + 1;
    std::ignore =
        wire::fold_records(*bytes, [this](const wire::StateRecord& record) -> Result<void> {
          TRY_ASSIGN(const auto prefix,
                     wire::parse_metadata_prefix(record.value.value_or(Slice())));
          metadata_.apply_one_of<wire::TopicRecord, wire::ConfigRecord, wire::PartitionRecord,
                                 wire::PartitionChangeRecord, wire::ClearElrRecord,
                                 wire::RegisterBrokerRecord, wire::BrokerRegistrationChangeRecord>(
              prefix);
          return {};
        });
  }

  bool is_comparable() const {
    const Replica& log = cluster_.replica(node(), {std::string(kMetadataTopic), 0});
    return metadata_.is_exact && !cluster_.has_lost(kMetadataTopic) &&
           log.watermark() == metadata_.end;
  }

  void judge_brokers() {
    if (!commit_ || !is_comparable()) return;
    for (const int32_t id : std::exchange(metadata_.changed, {})) {
      const std::string_view real = metadata_.brokers[id].state();
      if (cluster_.broker(id).state != real)
        suspect(wrong_step(commit_->index, name(),
                           fmt::format("applies the metadata records of broker {} and takes it "
                                       "for {}, although they say that it is {}",
                                       name(id), cluster_.broker(id).state, real)));
    }
  }

  Metadata metadata_;
  std::map<int32_t, Applied> applied_;  // by node
  std::optional<Commit> commit_;        // the last one that was applied
};

}  // namespace

std::unique_ptr<Detective> detective_of_metadata(const Case& shared) {
  return std::make_unique<Following<MetadataDetective, wire::MetadataRequest,
                                    wire::BrokerHeartbeatRequest, wire::DescribeConfigsRequest>>(
      shared);
}

}  // namespace faultline::why
