// SPDX-License-Identifier: Apache-2.0
// Carries out the outputs of a partition's cores, and checks them.
#include "tests/broker/replication/replica_cluster.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "broker/base/assert.h"

namespace faultline::replication {
namespace {

const Uuid kTopicId = Uuid::from_words(1, 1);
constexpr const char* kTopic = "t";

bool contains(const std::vector<int32_t>& set, int32_t id) {
  return std::ranges::find(set, id) != set.end();
}

}  // namespace

ReplicaCluster::ReplicaCluster(int brokers, int min_isr, const ClusterRules& rules)
    : min_isr_(min_isr), rules_(rules) {
  std::vector<metadata::MetadataRecord> records;
  records.emplace_back(wire::FeatureLevelRecord{"eligible.leader.replicas.version", 1});
  records.emplace_back(wire::TopicRecord{kTopic, kTopicId});
  wire::PartitionRecord partition;
  partition.partition_id = 0;
  partition.topic_id = kTopicId;
  partition.leader = 1;
  partition.leader_epoch = 0;
  partition.partition_epoch = 0;
  brokers_.resize(static_cast<size_t>(brokers));
  for (int id = 1; id <= brokers; ++id) {
    Broker& broker = at(id);
    broker.id = id;
    broker.leader.id = id;
    broker.epoch = id;
    wire::RegisterBrokerRecord registration;
    registration.broker_id = id;
    registration.broker_epoch = id;
    registration.fenced = false;
    records.emplace_back(registration);
    partition.replicas.push_back(id);
    partition.isr.push_back(id);
  }
  records.emplace_back(partition);
  apply(records);
  for (int id = 1; id <= brokers; ++id) learn(id);
}

const metadata::PartitionImage& ReplicaCluster::image_of_partition() const {
  return *image_.find_partition(kTopic, 0);
}

epochs::LogView ReplicaCluster::view(const Broker& broker) {
  const auto end = static_cast<Offset>(broker.log.size());
  return {0, end, end, broker.epochs};
}

PartitionFacts ReplicaCluster::facts_of(const metadata::PartitionImage& partition, int min_isr) {
  return {partition.leader_epoch, partition.partition_epoch, partition.replicas, partition.isr,
          min_isr};
}

void ReplicaCluster::apply(const std::vector<metadata::MetadataRecord>& records) {
  for (const metadata::MetadataRecord& record : records) {
    Result<metadata::MetadataImage> next = metadata::apply(std::move(image_), record);
    ASSERT(next.has_value());
    image_ = std::move(*next);
    ++next_offset_;
    const metadata::PartitionImage* partition = image_.find_partition(kTopic, 0);
    const bool is_news =
        partition != nullptr && (states_.empty() || !(states_.back() == *partition));
    if (is_news) states_.push_back(*partition);
  }
  if (!states_.empty()) check_candidates();
}

void ReplicaCluster::fence(int broker) {
  apply(controller::decide_fence_broker(broker, image_, {min_isr_, false}, rules_.controller));
}

void ReplicaCluster::unfence(int broker) {
  wire::BrokerHeartbeatRequest request;
  request.broker_id = broker;
  request.broker_epoch = at(broker).epoch;
  request.current_metadata_offset = next_offset_;
  apply(controller::decide_heartbeat(request, image_, 0, -1, {min_isr_, false}, rules_.controller)
            .records);
}

bool ReplicaCluster::learn(int id) {
  Broker& broker = at(id);
  if (broker.seen == states_.size()) return false;
  const metadata::PartitionImage partition = states_[broker.seen++];
  const PartitionFacts facts = facts_of(partition, min_isr_);
  const bool is_new_epoch =
      facts.leader_epoch > std::max(broker.leader.epoch, broker.follower.epoch);
  broker.leads = partition.leader == id;
  if (broker.leads && is_new_epoch) {
    broker.leader.high_watermark =
        std::max(broker.leader.high_watermark, broker.follower.high_watermark);
    step(broker, FollowerInput(Follow{-1, facts.leader_epoch}));
    step(broker, Elected{facts});
  } else if (broker.leads) {
    step(broker, ImageChanged{facts});
  } else if (is_new_epoch) {
    broker.follower.high_watermark =
        std::max(broker.leader.high_watermark, broker.follower.high_watermark);
    step(broker, Follow{partition.leader, partition.leader_epoch});
  }
  return true;
}

void ReplicaCluster::step(Broker& broker, const LeaderInput& input) {
  for (const LeaderOutput& output :
       replication::step(broker.leader, rules_.replication, view(broker), input)) {
    if (const auto* watermark = std::get_if<HighWatermark>(&output))
      commit(broker, watermark->offset);
    const auto* proposal = std::get_if<ProposeIsr>(&output);
    if (proposal == nullptr) continue;
    wire::AlterPartitionRequest request;
    request.broker_id = broker.id;
    request.broker_epoch = broker.epoch;
    auto& partition = request.topics.emplace_back().partitions.emplace_back();
    request.topics[0].topic_id = kTopicId;
    partition.leader_epoch = proposal->leader_epoch;
    partition.partition_epoch = proposal->partition_epoch;
    for (const IsrMember& member : proposal->isr)
      partition.new_isr_with_epochs.push_back({member.id, member.broker_epoch});
    broker.proposal = request;
    send(broker.id, 0, Proposed{request});
  }
}

void ReplicaCluster::step(Broker& broker, const FollowerInput& input,
                          const std::vector<Record>& records) {
  bool has_moved = false;
  for (const FollowerOutput& output :
       replication::step(broker.follower, rules_.replication, view(broker), input)) {
    if (std::holds_alternative<AppendFetched>(output)) {
      for (const Record& record : records) {
        broker.epochs.assign_if_newer(record.epoch, static_cast<Offset>(broker.log.size()));
        broker.log.push_back(record);
      }
      has_moved = true;
    }
    if (const auto* truncate = std::get_if<Truncate>(&output)) {
      broker.log.resize(static_cast<size_t>(truncate->offset));
      if (rules_.replication.cut_epochs_with_log) broker.epochs.truncate_from_end(truncate->offset);
      has_moved = true;
    }
    if (const auto* watermark = std::get_if<FollowedWatermark>(&output))
      commit(broker, watermark->offset);
  }
  if (has_moved) step(broker, FollowerInput(LogMoved{}));
  check_candidates();
}

bool ReplicaCluster::write(int id, int value) {
  Broker& broker = at(id);
  const bool accepts =
      broker.leads && static_cast<int>(broker.leader.isr.size()) >= broker.leader.min_isr;
  if (!accepts) return false;
  broker.epochs.assign_if_newer(broker.leader.epoch, static_cast<Offset>(broker.log.size()));
  broker.log.push_back({broker.leader.epoch, value});
  step(broker, Appended{});
  return true;
}

bool ReplicaCluster::fetch(int id) {
  const Broker& broker = at(id);
  const int leader = broker.follower.leader;
  if (broker.leads || leader < 0 || leader == id) return false;
  const epochs::LogView log = view(broker);
  send(id, leader,
       FetchAsked{{id, broker.epoch, broker.follower.epoch, log.end,
                   told_epoch(rules_.replication, log), true},
                  log.last_epoch()});
  return true;
}

bool ReplicaCluster::lag(int id, int follower) {
  Broker& broker = at(id);
  if (!broker.leads || follower == id) return false;
  step(broker, FollowerLags{follower});
  return true;
}

bool ReplicaCluster::ask_again(int id) {
  const Broker& broker = at(id);
  if (!broker.leads || !broker.leader.is_waiting) return false;
  send(id, 0, Proposed{broker.proposal});
  return true;
}

void ReplicaCluster::restart(int id, size_t lost_records) {
  Broker& broker = at(id);
  broker.log.resize(broker.log.size() - std::min(lost_records, broker.log.size()));
  broker.epochs.truncate_from_end(static_cast<Offset>(broker.log.size()));
  broker.leader = {};
  broker.leader.id = id;
  broker.follower = {};
  broker.leads = false;
  wire::BrokerRegistrationRequest request;
  request.broker_id = id;
  request.incarnation_id = Uuid::from_words(static_cast<uint64_t>(next_offset_), 1);
  const controller::RegisterBrokerDecision decision = controller::decide_register_broker(
      request, image_, next_offset_, false, {min_isr_, false}, rules_.controller);
  broker.epoch = decision.response.broker_epoch;
  apply(decision.records);
  broker.seen = states_.size() - 1;
}

void ReplicaCluster::send(int from, int to, decltype(Message::body) body) {
  messages_.push_back({from, to, to == 0 ? 0 : at(to).epoch, std::move(body)});
}

void ReplicaCluster::deliver(size_t index) {
  const Message message = messages_[index];
  drop(index);
  const bool is_for_another = message.to != 0 && message.to_epoch != at(message.to).epoch;
  if (is_for_another) return;
  std::visit([&](const auto& body) { handle(message, body); }, message.body);
}

void ReplicaCluster::deliver_all() {
  while (!messages_.empty()) deliver(0);
}

void ReplicaCluster::handle(const Message& message, const FetchAsked& asked) {
  Broker& leader = at(message.to);
  const bool is_same_epoch = asked.fetch.leader_epoch == leader.leader.epoch;
  if (!leader.leads || !is_same_epoch) return;
  Fetched fetch = asked.fetch;
  const metadata::BrokerImage& known = image_.brokers.at(fetch.replica);
  fetch.is_eligible = known.epoch == fetch.broker_epoch && !known.is_fenced;
  step(leader, fetch);
  const epochs::LogView log = view(leader);
  FetchAnswered answered;
  answered.answer.epoch = asked.fetch.leader_epoch;
  answered.answer.offset = fetch.offset;
  answered.answer.last_epoch = asked.last_epoch;
  answered.answer.diverging =
      epochs::find_divergence(log, leader.leader.epoch, fetch.offset, fetch.last_epoch);
  const std::optional<epochs::EpochEnd>& parted = answered.answer.diverging;
  if (parted && !must_report_divergence(rules_.replication, *parted, fetch.offset))
    answered.answer.diverging.reset();
  answered.answer.high_watermark = leader.leader.high_watermark;
  const auto offset = static_cast<size_t>(fetch.offset);
  if (!answered.answer.diverging && offset < leader.log.size())
    answered.records.assign(leader.log.begin() + fetch.offset, leader.log.end());
  answered.answer.has_records = !answered.records.empty();
  send(message.to, message.from, answered);
}

void ReplicaCluster::handle(const Message& message, const FetchAnswered& answered) {
  step(at(message.to), FollowerInput(answered.answer), answered.records);
}

void ReplicaCluster::handle(const Message& message, const Proposed& proposed) {
  controller::AlterPartitionDecision decision = controller::decide_alter_partition(
      proposed.request, image_, {min_isr_, false}, rules_.controller);
  apply(decision.records);
  Decided decided;
  decided.epoch = proposed.request.topics[0].partitions[0].leader_epoch;
  decided.answer.partition_epoch = proposed.request.topics[0].partitions[0].partition_epoch;
  if (decision.response.topics.empty()) return;  // from a broker that has restarted since
  const auto& answer = decision.response.topics[0].partitions[0];
  decided.answer.is_ineligible = answer.error_code == wire::KafkaError::kIneligibleReplica;
  if (answer.error_code == wire::KafkaError::kNone)
    decided.answer.accepted = facts_of(image_of_partition(), min_isr_);
  send(0, message.from, decided);
}

void ReplicaCluster::handle(const Message& message, const Decided& decided) {
  Broker& leader = at(message.to);
  if (leader.leads && leader.leader.epoch == decided.epoch) step(leader, decided.answer);
}

void ReplicaCluster::commit(const Broker& broker, Offset offset) {
  if (static_cast<size_t>(offset) > broker.log.size()) {
    broken = "the high watermark is beyond the log";
    return;
  }
  for (size_t i = 0; i < static_cast<size_t>(offset); ++i) {
    if (i == committed_.size()) committed_.push_back(broker.log[i]);
    if (!(committed_[i] == broker.log[i])) broken = "two records were committed in one place";
  }
  check_candidates();
}

// Every replica that may become the leader must have all committed records.
void ReplicaCluster::check_candidates() {
  const metadata::PartitionImage& partition = image_of_partition();
  for (const Broker& broker : brokers_) {
    const bool may_lead = contains(partition.isr, broker.id) ||
                          contains(partition.eligible_leader_replicas, broker.id);
    if (!may_lead) continue;
    const bool is_behind = broker.log.size() < committed_.size();
    if (is_behind || !std::equal(committed_.begin(), committed_.end(), broker.log.begin()))
      broken = fmt::format("broker {} may lead and lacks committed records", broker.id);
  }
}

std::string ReplicaCluster::log_of(int id) const {
  const Broker& broker = at(id);
  const Offset committed =
      broker.leads ? broker.leader.high_watermark : broker.follower.high_watermark;
  std::string text;
  for (size_t i = 0; i <= broker.log.size(); ++i) {
    if (static_cast<Offset>(i) == committed) text += "| ";
    if (i < broker.log.size())
      text += fmt::format("{}:{} ", broker.log[i].epoch, broker.log[i].value);
  }
  if (!text.empty()) text.pop_back();
  return text;
}

std::string ReplicaCluster::partition() const {
  const metadata::PartitionImage& now = image_of_partition();
  std::string text = fmt::format("leader {} epoch {} isr {}", now.leader, now.leader_epoch,
                                 fmt::join(now.isr, " "));
  if (!now.eligible_leader_replicas.empty())
    text += fmt::format(" eligible {}", fmt::join(now.eligible_leader_replicas, " "));
  return text;
}

}  // namespace faultline::replication
