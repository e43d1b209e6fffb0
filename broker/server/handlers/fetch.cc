// SPDX-License-Identifier: Apache-2.0
// Fetch (1): returns whole batches, beginning with the one that contains the offset. The first
// partition with records returns at least one batch, however large (KIP-74); after that the limits
// apply. A request that finds less than min_bytes waits until enough has been appended, max_wait
// has passed, or a partition has an error. The fetch session decides which partitions are read and
// which answers are sent (fetch_sessions.h).
#include <algorithm>
#include <iterator>

#include "broker/base/in_order.h"
#include "broker/env/env.h"
#include "broker/history/markers.h"
#include "broker/history/records.h"
#include "broker/history/states.h"
#include "broker/metadata/topic_name.h"
#include "broker/server/cluster_node.h"
#include "broker/server/decode_request.h"
#include "broker/server/guards/guard.h"
#include "broker/server/handlers/common.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/handlers/nearest_replica.h"

namespace faultline::server {
namespace {

using wire::FetchRequest;
using wire::FetchResponse;
using wire::KafkaError;
using FetchAnswer = FetchResponse::Topic::Partition;

constexpr int16_t kFirstFetchWithRack = 11;  // from then on, followers serve consumers (KIP-392)

// The result of reading every partition once.
struct Attempt {
  std::vector<FetchAnswer> answers;  // one for each target of the plan
  int64_t bytes = 0;
  int64_t bytes_found = 0;   // includes records that did not fit, see found_by()
  bool must_answer = false;  // because of an error, or of a log that diverges
};

// What is requested of one partition. Like everything it refers to, it lives in the frame that
// reads.
struct PartitionToRead {
  const std::string& topic;
  const FetchRequest::Topic::Partition& partition;
  bool is_read_committed = false;
  int16_t version = 0;
  size_t bytes_max = 0;
  bool at_least_one = false;
  wire::FetchRequest::ReplicaState replica;  // -1: a consumer
  std::string_view rack;                     // of the consumer; empty: not known
  bool is_consumer() const { return replica.replica_id < 0; }
};

FetchAnswer failed(int32_t index, KafkaError error) {
  FetchAnswer answer;
  answer.partition_index = index;
  answer.error_code = error;
  answer.high_watermark = -1;
  answer.records = Slice();
  return answer;
}

FetchAnswer denied(int32_t index) {
  FetchAnswer answer = failed(index, KafkaError::kTopicAuthorizationFailed);
  answer.aborted_transactions.emplace();
  return answer;
}

// Returns whether the error tells the client that it is outdated. As in Kafka, the metric for
// failed fetches leaves these out.
bool is_usual(KafkaError error) {
  constexpr KafkaError kUsual[] = {
      KafkaError::kUnknownTopicOrPartition, KafkaError::kUnknownTopicId,
      KafkaError::kInconsistentTopicId,     KafkaError::kNotLeaderOrFollower,
      KafkaError::kUnknownLeaderEpoch,      KafkaError::kFencedLeaderEpoch,
      KafkaError::kReplicaNotAvailable,     KafkaError::kKafkaStorageError,
      KafkaError::kOffsetOutOfRange};
  return std::ranges::find(kUsual, error) != std::end(kUsual);
}

FetchAnswer refuse(BrokerContext& broker, const PartitionToRead& input, KafkaError error,
                   std::string detail = {}) {
  replication::TopicTraffic* traffic = broker.replicas.traffic().find(input.topic);
  if (traffic != nullptr && !is_usual(error)) ++traffic->failed_fetch_requests;
  note_refusal(broker, "Fetch", input.topic, input.partition.partition, error, std::move(detail));
  FetchAnswer answer = failed(input.partition.partition, error);
  const bool is_unknown =
      error == KafkaError::kUnknownTopicOrPartition || error == KafkaError::kUnknownTopicId;
  if (is_unknown) answer.aborted_transactions.emplace();
  const metadata::PartitionImage* image =
      broker.metadata.image().find_partition(input.topic, input.partition.partition);
  const bool tells_leader =
      error == KafkaError::kNotLeaderOrFollower || error == KafkaError::kFencedLeaderEpoch;
  if (image != nullptr && tells_leader && input.version >= 12)
    answer.current_leader = {image->leader, image->leader_epoch};
  return answer;
}

// KIP-320: returns an answer if the client's last epoch ended here before the offset that it
// requests.
std::optional<FetchAnswer> find_divergence(BrokerContext& broker, const Partition& partition,
                                           const PartitionToRead& input) {
  const log::Log& log = *partition.log;
  const LeaderEpoch last = input.partition.last_fetched_epoch;
  if (last < 0) return std::nullopt;
  const epochs::EpochEnd end = end_of_epoch(partition, last);
  const bool diverges = end.epoch < last || end.end_offset < input.partition.fetch_offset;
  if (!diverges) return std::nullopt;
  const bool is_replica = input.replica.replica_id >= 0;
  if (is_replica && !replication::must_report_divergence(broker.replicas.config().rules,
                                                         {end.epoch, end.end_offset},
                                                         input.partition.fetch_offset))
    return std::nullopt;
  FetchAnswer answer = failed(input.partition.partition, KafkaError::kNone);
  answer.high_watermark = log.high_watermark();
  answer.last_stable_offset = log.last_stable_offset();
  answer.log_start_offset = log.log_start_offset();
  answer.diverging_epoch = {end.epoch, end.end_offset};
  return answer;
}

// A replica reads to the log end, and the offset that it requests shows how much it has.
void note_replica(BrokerContext& broker, Partition& partition, const PartitionToRead& input) {
  if (input.replica.replica_id < 0) return;
  replication::Fetched fetched;
  fetched.replica = input.replica.replica_id;
  fetched.broker_epoch = input.replica.replica_epoch;
  fetched.leader_epoch = input.partition.current_leader_epoch;
  fetched.offset = input.partition.fetch_offset;
  fetched.last_epoch = input.partition.last_fetched_epoch;
  broker.replicas.fetched(partition, fetched, input.partition.log_start_offset);
}

// Returns an answer without records if the consumer should read from a follower instead.
std::optional<FetchAnswer> refer_to_nearest(BrokerContext& broker, const Partition& partition,
                                            const PartitionToRead& input) {
  if (!broker.settings.offers_nearest_replica || !partition.leads || !input.is_consumer())
    return std::nullopt;
  const int32_t nearest =
      nearest_replica(partition, broker.metadata.image(), input.rack, input.partition.fetch_offset);
  if (nearest < 0) return std::nullopt;
  FetchAnswer answer = failed(input.partition.partition, KafkaError::kNone);
  answer.high_watermark = partition.log->high_watermark();
  answer.last_stable_offset = partition.log->last_stable_offset();
  answer.log_start_offset = partition.log->log_start_offset();
  answer.preferred_read_replica = nearest;
  return answer;
}

// Returns the answer if there is one without reading. Otherwise sets `partition` to the one to
// read.
std::optional<FetchAnswer> answer_at_once(BrokerContext& broker, const PartitionToRead& input,
                                          PartitionPin& partition) {
  const auto find =
      input.is_consumer() && input.version >= kFirstFetchWithRack ? find_readable : find_leader;
  const PartitionLookup lookup =
      find(broker, input.topic, input.partition.partition, input.partition.current_leader_epoch);
  if (lookup.partition == nullptr) return refuse(broker, input, lookup.error);
  const LeaderEpoch last = input.partition.last_fetched_epoch;
  if (last >= 0 && end_of_epoch(*lookup.partition, last).end_offset < 0)
    return refuse(broker, input, KafkaError::kOffsetOutOfRange,
                  "the last fetched epoch is unknown");
  partition = PartitionPin(*lookup.partition);
  note_replica(broker, *lookup.partition, input);
  if (auto divergence = find_divergence(broker, *lookup.partition, input)) return divergence;
  return refer_to_nearest(broker, *lookup.partition, input);
}

log::ReadRequest read_request_of(const PartitionToRead& input) {
  log::ReadRequest request;
  request.offset = input.partition.fetch_offset;
  request.bytes_max = input.bytes_max;
  if (input.replica.replica_id < 0)
    request.isolation =
        input.is_read_committed ? log::Isolation::kLastStable : log::Isolation::kHighWatermark;
  request.at_least_one = input.at_least_one;
  return request;
}

// Returns whether a replica that is being moved must wait, to leave bandwidth for clients (KIP-73).
bool is_held_back(BrokerContext& broker, const PartitionToRead& input, const Partition& partition) {
  return input.replica.replica_id >= 0 &&
         broker.replicas.holds_back(partition, input.replica.replica_id);
}

// Returns how many bytes count towards min_bytes. As in Kafka, the whole limit counts if there is
// more than fits. Batches are not split and rarely fill the limit exactly, so a client that wants
// as much as fits would otherwise wait in vain.
int64_t found_by(const log::ReadRequest& request, const log::ReadResult& result) {
  const Offset end = request.isolation == log::Isolation::kLogEnd ? result.log_end_offset
                     : request.isolation == log::Isolation::kHighWatermark
                         ? result.high_watermark
                         : result.last_stable_offset;
  const size_t size = result.batches.size();
  return static_cast<int64_t>(result.next_offset < end ? std::max(size, request.bytes_max) : size);
}

FetchAnswer answer_of(BrokerContext& broker, const PartitionToRead& input, Offset log_start,
                      const Result<log::ReadResult>& result) {
  if (!result) {
    const KafkaError error = to_kafka_error(broker, result.error());
    FetchAnswer refusal = refuse(broker, input, error, result.error().to_string());
    // A follower whose log ends before this one starts continues from this offset.
    if (input.replica.replica_id >= 0) refusal.log_start_offset = log_start;
    return refusal;
  }
  FetchAnswer answer;
  answer.partition_index = input.partition.partition;
  answer.high_watermark = result->high_watermark;
  answer.last_stable_offset = result->last_stable_offset;
  answer.log_start_offset = result->log_start_offset;
  // As in Kafka, the list of aborted transactions is null if the first batch did not fit.
  const bool had_room = !result->batches.empty() || input.bytes_max == 0 ||
                        input.partition.fetch_offset >= result->last_stable_offset;
  if (input.is_read_committed && had_room) answer.aborted_transactions.emplace();
  answer.records = result->batches;
  if (input.is_read_committed && !result->batches.empty())
    emit(broker.env.probe, history::partition_entity(input.topic, answer.partition_index),
         history::StableRead{input.topic, answer.partition_index, answer.last_stable_offset,
                             answer.high_watermark});
  return answer;
}

// Adds the aborted transactions, whose records a read_committed consumer must skip.
Task<Result<void>> add_aborted(Probe* probe, log::Log* log, Offset from, Offset to,
                               FetchAnswer* answer) {
  CO_TRY_ASSIGN(const auto aborted, co_await log->find_aborted(from, to));
  // Retention has deleted the records in the meantime, and with them the list of their
  // transactions.
  if (from < log->log_start_offset())
    co_return fail(ErrorCode::kOutOfRange, "the records were deleted in the meantime");
  for (const log::AbortedTransaction& each : aborted)
    answer->aborted_transactions->push_back({each.producer_id, each.first_offset});
  if (!probe->wants_details()) co_return Result<void>{};
  const TopicPartition& id = log->partition();
  history::AbortedListed listed{id.topic, id.partition, from, to, {}};
  for (const auto& each : *answer->aborted_transactions)
    listed.aborted.push_back(each.first_offset);
  emit(*probe, history::partition_entity(id.topic, id.partition), listed);
  co_return Result<void>{};
}

bool is_complaint(const FetchAnswer& answer) {
  return answer.error_code != KafkaError::kNone || answer.diverging_epoch.end_offset >= 0 ||
         answer.preferred_read_replica >= 0;
}

wire::FetchRequest::ReplicaState replica_of(const FetchRequest& request) {
  if (request.replica_state.replica_id >= 0) return request.replica_state;
  return {request.replica_id, -1};  // before version 15
}

// What is read, and for which client. It outlives the coroutine frames that read.
struct Job {
  const FetchRequest* request = nullptr;
  FetchPlan* plan = nullptr;
  int16_t version = 0;
  int64_t bytes_max = 0;           // of the whole response
  const Rights* rights = nullptr;  // null: there is no authorizer
  std::string_view listener;
};

// Returns an empty string if no topic has the id.
const std::string& name_of(BrokerContext& broker, const Job& job, const FetchTarget& target) {
  if (!job.plan->has_ids) return target.topic;
  const std::string* name = topic_name_of(broker, target.topic_id);
  return name == nullptr ? target.topic : *name;
}

Task<Attempt> read_all(BrokerContext& broker, Job job) {
  Attempt attempt;
  attempt.answers.reserve(job.plan->targets.size());
  int64_t budget = job.bytes_max;
  for (const FetchTarget& target : job.plan->targets) {
    const std::string topic = name_of(broker, job, target);
    const int64_t limit = std::min<int64_t>(target.partition.partition_max_bytes, budget);
    const PartitionToRead input{.topic = topic,
                                .partition = target.partition,
                                .is_read_committed = job.request->isolation_level == 1,
                                .version = job.version,
                                .bytes_max = static_cast<size_t>(std::max<int64_t>(limit, 0)),
                                .at_least_one = attempt.bytes == 0,
                                .replica = replica_of(*job.request),
                                .rack = job.request->rack_id};
    PartitionPin partition;
    std::optional<FetchAnswer> answer;
    if (topic.empty() && job.plan->has_ids)
      answer = refuse(broker, input, KafkaError::kUnknownTopicId);
    else if (job.rights != nullptr && !may_fetch(*job.rights, topic, input.replica.replica_id >= 0))
      answer = denied(target.partition.partition);
    else
      answer = answer_at_once(broker, input, partition);
    if (!answer) {
      log::ReadRequest request = read_request_of(input);
      if (is_held_back(broker, input, *partition)) {
        request.bytes_max = 0;
        request.at_least_one = false;
      }
      const LeaderEpoch epoch = partition->epoch();
      const bool leads = partition->leads;
      ++partition->traffic->fetch_requests;
      broker.env.cpu.charge(Work::kLogRead, 1);
      // Most fetches arrive before the records that they wait for, and need no file.
      std::optional<Result<log::ReadResult>> result = partition->log->read_at_once(request);
      if (!result) result = co_await partition->log->read(request);
      if (*result) attempt.bytes_found += found_by(request, **result);
      // If another broker has become the leader in the meantime, what was read may have been
      // truncated.
      if (partition->is_usable() && partition->epoch() == epoch && partition->leads == leads)
        answer = answer_of(broker, input, partition->log->log_start_offset(), *result);
      else
        answer = refuse(broker, input, KafkaError::kNotLeaderOrFollower);
      const bool is_careful =
          answer->error_code == KafkaError::kNone && answer->aborted_transactions && *result;
      if (is_careful && (*result)->next_offset > request.offset) {
        const Result<void> added = co_await add_aborted(
            &broker.env.probe, partition->log, request.offset, (*result)->next_offset, &*answer);
        if (!added) answer = refuse(broker, input, to_kafka_error(broker, added.error()));
      }
    }
    const auto size = static_cast<int64_t>(answer->records ? answer->records->size() : 0);
    attempt.bytes += size;
    const bool is_copy = input.replica.replica_id >= 0 && partition;
    if (is_copy) broker.replicas.gave(*partition, size);
    budget -= size;
    // A follower is sent a new high watermark with the next records, or when max_wait has passed.
    // Reporting every change immediately would double its fetches (KAFKA-9952).
    attempt.must_answer |= is_complaint(*answer);
    attempt.answers.push_back(std::move(*answer));
  }
  co_return attempt;
}

// Watches the targets from index `first` on.
void watch(BrokerContext& broker, const Job& job, size_t first, PartitionWaiter& waiter,
           InOrder<std::vector<PartitionWatch>>& watches) {
  watches.reserve(job.plan->targets.size());
  for (size_t i = first; i < job.plan->targets.size(); ++i) {
    const FetchTarget& target = job.plan->targets[i];
    Partition* partition =
        broker.replicas.find(name_of(broker, job, target), target.partition.partition);
    if (partition != nullptr) watches.emplace_back(*partition, waiter);
  }
}

Task<std::vector<FetchAnswer>> read_or_wait(BrokerContext& broker, Job job) {
  const FetchRequest& request = *job.request;
  const Instant deadline = broker.env.clock.now() + milliseconds(std::max(request.max_wait_ms, 0));
  const int64_t bytes_min = std::min<int64_t>(request.min_bytes, job.bytes_max);
  PartitionWaiter waiter(broker.env.timers);
  const FetchSessionCache::Watch session(broker.fetch_sessions, *job.plan, waiter);
  const bool can_wake = job.plan->kind == FetchPlan::Kind::kIncremental;
  InOrder<std::vector<PartitionWatch>> watches;
  watch(broker, job, 0, waiter, watches);
  while (true) {
    waiter.is_notified = false;
    Attempt attempt = co_await read_all(broker, job);
    const bool is_enough =
        attempt.must_answer || attempt.bytes_found >= bytes_min || (watches.empty() && !can_wake);
    const bool is_late = broker.env.clock.now() >= deadline || broker.is_stopping;
    if (is_enough || is_late) co_return std::move(attempt.answers);
    if (!waiter.is_notified) {
      const Result<void> woken = co_await waiter.alarm.sleep_until(deadline);
      if (!woken) co_return std::move(attempt.answers);
    }
    const size_t known = job.plan->targets.size();
    broker.fetch_sessions.add_woken(*job.plan);
    watch(broker, job, known, waiter, watches);
  }
}

// The follower must know the latest high watermark and log start, because it gets no further
// answers until there is news.
bool may_follower_rest(BrokerContext& broker, const Job& job, Partition& partition,
                       const FetchTarget& target, const FetchAnswer& answer) {
  const log::Log& log = *partition.log;
  const bool has_heard = answer.high_watermark == log.high_watermark() &&
                         answer.log_start_offset == log.log_start_offset();
  return has_heard && broker.replicas.mark_idle(partition, replica_of(*job.request).replica_id,
                                                target.partition.fetch_offset);
}

// Returns whether the partition was read to its end and will notify the session when there is more.
// Group coordinators append to their partitions without a notification.
bool may_rest(BrokerContext& broker, const Job& job, size_t i, const FetchAnswer& answer) {
  const FetchTarget& target = job.plan->targets[i];
  if (is_complaint(answer) || (answer.records && !answer.records->empty())) return false;
  const std::string& topic = name_of(broker, job, target);
  Partition* partition = broker.replicas.find(topic, target.partition.partition);
  if (partition == nullptr || !partition->leads) return false;
  if (job.plan->is_follower) return may_follower_rest(broker, job, *partition, target, answer);
  if (metadata::is_internal_topic(topic)) return false;
  const bool is_read_committed = job.request->isolation_level == 1;
  const Offset end =
      is_read_committed ? partition->log->last_stable_offset() : partition->log->high_watermark();
  return target.partition.fetch_offset >= end;
}

FetchResponse respond(BrokerContext& broker, const Job& job, std::vector<FetchAnswer> answers) {
  constexpr uint64_t kStream = stream_id("broker.fetch_session");
  FetchPlan& plan = *job.plan;
  if (plan.kind != FetchPlan::Kind::kSessionless)
    for (size_t i = 0; i < answers.size(); ++i)
      plan.may_rest.push_back(may_rest(broker, job, i, answers[i]));
  const bool is_new = plan.kind == FetchPlan::Kind::kFull;
  const uint64_t chance = is_new ? broker.env.random.next(kStream) : 0;
  const FetchSessionCache::Outcome outcome =
      broker.fetch_sessions.finish(plan, answers, chance, broker.env.clock.now());
  FetchResponse response;
  response.error_code = outcome.error;
  response.session_id = outcome.session_id;
  for (const size_t i : outcome.kept) {
    const FetchTarget& target = plan.targets[i];
    auto& topics = response.responses;
    const bool is_same = !topics.empty() && topics.back().topic == target.topic &&
                         topics.back().topic_id == target.topic_id;
    if (!is_same) {
      topics.push_back({target.topic, target.topic_id, {}});
      topics.back().partitions.reserve(outcome.kept.size());
    }
    const int32_t new_leader = answers[i].current_leader.leader_id;
    if (new_leader >= 0) add_node(broker, job.listener, new_leader, response.node_endpoints);
    topics.back().partitions.push_back(std::move(answers[i]));
  }
  return response;
}

// Adds what a consumer is sent to the traffic of each topic. Returns the total.
int64_t count_sent(BrokerContext& broker, const Job& job, const FetchResponse& response) {
  int64_t total = 0;
  for (const auto& topic : response.responses) {
    int64_t bytes = 0;
    for (const FetchAnswer& partition : topic.partitions)
      if (partition.records) bytes += static_cast<int64_t>(partition.records->size());
    if (bytes == 0) continue;
    total += bytes;
    const std::string* name =
        job.plan->has_ids ? topic_name_of(broker, topic.topic_id) : &topic.topic;
    if (name == nullptr) continue;
    if (replication::TopicTraffic* traffic = broker.replicas.traffic().find(*name))
      traffic->bytes_out += bytes;
  }
  return total;
}

}  // namespace

Task<Reply> serve_fetch(BrokerContext& broker, RequestInfo info, Slice body) {
  constexpr int16_t kFirstFetchWithIds = 13;
  const Result<FetchRequest> request = decode_request<FetchRequest>(body, info.version);
  if (!request) co_return Reply::close("malformed request: " + request.error().to_string());
  const bool has_ids = info.version >= kFirstFetchWithIds;
  if (request->session_epoch > 0 && broker.env.random.buggify(stream_id("broker.forget_session")))
    broker.fetch_sessions.remove(request->session_id);
  FetchPlan plan = broker.fetch_sessions.begin(*request, has_ids, broker.env.clock.now());
  const std::optional<Rights> rights =
      broker.config.access ? std::optional<Rights>(std::in_place, broker, info, "Fetch")
                           : std::nullopt;
  int64_t bytes_max = std::min<int64_t>(request->max_bytes, broker.settings.fetch_bytes_max);
  if (!plan.is_follower)
    bytes_max = std::min(bytes_max, broker.quotas.burst_max(metadata::kConsumerByteRate, info));
  const Job job{&*request,    &plan, info.version, bytes_max, rights ? &*rights : nullptr,
                info.listener};
  if (plan.is_follower && plan.error == KafkaError::kNone)
    broker.replicas.heard(replica_of(*request).replica_id);
  std::vector<FetchAnswer> answers;
  if (plan.error == KafkaError::kNone) answers = co_await read_or_wait(broker, job);
  FetchResponse response = respond(broker, job, std::move(answers));
  Reply reply;
  reply.is_for_follower = plan.is_follower;
  if (!plan.is_follower)
    reply.throttle =
        broker.quotas.charge(metadata::kConsumerByteRate, info, count_sent(broker, job, response));
  response.throttle_time_ms = static_cast<int32_t>(reply.throttle.to_ms());
  reply.frame = wire::encode_response<FetchRequest>(info.version, info.correlation_id, response);
  co_return reply;
}

}  // namespace faultline::server
