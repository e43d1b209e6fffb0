// SPDX-License-Identifier: Apache-2.0
// ShareFetch (78): members of share groups (KIP-932) acquire records, and report what became of
// earlier ones. Both belong to a session, which the first request opens. A request that finds less
// than min_bytes waits until there is more, or until max_wait has passed.
#include <algorithm>

#include "broker/base/in_order.h"
#include "broker/env/scope.h"
#include "broker/server/handlers/handlers.h"
#include "broker/server/handlers/share_verdicts.h"
#include "broker/share/core/failing_records.h"
#include "broker/share/core/missing_records.h"

namespace faultline::server {
namespace {

using wire::KafkaError;
using ShareAnswer = wire::ShareFetchResponse::Topic::Partition;
using SharedId = ShareHost::PartitionId;

constexpr Duration kLookAgainForState = milliseconds(50);  // while a state cannot be read yet
constexpr int8_t kRecordLimit = 1;                         // share.acquire.mode=record_limit

// Returns the offsets of each batch.
std::vector<share::OffsetRange> ranges_of(const Slice& batches) {
  std::vector<share::OffsetRange> ranges;
  for (size_t position = 0; position < batches.size();) {
    const auto batch = wire::batch_at_start(batches.subslice(position).view());
    if (!batch) break;
    ranges.push_back({batch->base_offset(), batch->last_offset()});
    position += batch->size();
  }
  return ranges;
}

// Returns the batches up to the one that contains `last`.
Slice batches_until(const Slice& batches, Offset last) {
  size_t end = 0;
  while (end < batches.size()) {
    const auto batch = wire::batch_at_start(batches.subslice(end).view());
    if (!batch || batch->base_offset() > last) break;
    end += batch->size();
  }
  return batches.subslice(0, end);
}

// Returns the offsets of the batches that a read at `from` has returned, without those of aborted
// transactions.
Task<Result<std::vector<share::OffsetRange>>> committed_ranges(log::Log* log, Offset from,
                                                               const log::ReadResult* read) {
  CO_TRY_ASSIGN(const auto aborted, co_await log->find_aborted(from, read->next_offset));
  if (from < log->log_start_offset())
    co_return fail(ErrorCode::kOutOfRange, "the records were deleted in the meantime");
  std::vector<share::OffsetRange> ranges;
  Slice rest = read->batches;
  while (const auto batch = wire::batch_at_start(rest.view())) {
    const auto contains = [&batch](const log::AbortedTransaction& each) {
      return each.producer_id == batch->producer_id() &&
             each.first_offset <= batch->base_offset() && batch->base_offset() < each.last_offset;
    };
    if (std::ranges::none_of(aborted, contains))
      ranges.push_back({batch->base_offset(), batch->last_offset()});
    rest = rest.subslice(batch->size());
  }
  co_return ranges;
}

// Returns the offset before which the group may read.
Offset shared_end(const log::Log& log, const ShareGroupSettings& settings) {
  return settings.is_read_committed ? log.last_stable_offset() : log.high_watermark();
}

log::ReadRequest shared_read(Offset from, int64_t bytes, const ShareGroupSettings& settings) {
  return {
      from, static_cast<size_t>(bytes),
      settings.is_read_committed ? log::Isolation::kLastStable : log::Isolation::kHighWatermark};
}

// What is still free in a response.
struct ShareRoom {
  int64_t records = 0;
  int64_t bytes = 0;
};

struct TakenRecords {
  ShareAnswer answer;
  std::optional<Instant> look_again_at;  // a record may become available then
};

// Acquires records of one partition, whose state is fresh.
Task<TakenRecords> take_records(BrokerContext* broker, ShareReader reader, SharedId id,
                                ShareRoom* room, bool is_exact) {
  TakenRecords taken;
  taken.answer.partition_index = id.second;
  const PartitionLookup lookup = find_shared(*broker, id);
  taken.answer.error_code = lookup.error;
  if (lookup.partition == nullptr) co_return taken;
  const PartitionPin partition(*lookup.partition);
  const share::ShareKey key{reader.group, id.first, id.second};
  const share::RecordStates* known = broker->share.find(key);
  if (known == nullptr) {
    taken.look_again_at = broker->env.clock.now() + kLookAgainForState;
    co_return taken;
  }
  const share::ShareRules& rules = broker->share.rules();
  if (rules.take_back_late) taken.look_again_at = known->next_timeout();
  const ShareGroupSettings settings = broker->share.settings_of(reader.group);
  const log::ReadRequest request = shared_read(known->next(), room->bytes, settings);
  if (request.offset >= shared_end(*partition->log, settings)) co_return taken;
  const Result<log::ReadResult> read = co_await partition->log->read(request);
  if (!read) taken.answer.error_code = to_kafka_error(*broker, read.error());
  if (!read || read->batches.empty()) co_return taken;
  Result<std::vector<share::OffsetRange>> ranges = ranges_of(read->batches);
  if (settings.is_read_committed)
    ranges = co_await committed_ranges(partition->log, request.offset, &*read);
  if (!ranges) taken.answer.error_code = to_kafka_error(*broker, ranges.error());
  share::RecordStates* const states = broker->share.find(key);
  const bool is_here = broker->share.find_session(reader.group, reader.member) != nullptr;
  if (!ranges || states == nullptr || !is_here) co_return taken;
  const share::RecordStates before = *states;
  if (ranges->empty()) {  // all were aborted
    if (request.offset <= states->end())
      share::archive_available(*states, {request.offset, read->next_offset - 1});
    broker->share.tell(key, before, *states, "");
    taken.look_again_at = broker->env.clock.now();
    co_return taken;
  }
  share::archive_missing(*states, request.offset, *ranges);
  if (rules.isolate_failing_records)
    ranges = share::isolate_failing(*states, settings.limits, *ranges);
  const Instant until = broker->env.clock.now() + settings.lock_duration;
  for (const share::Acquired& each : states->acquire(rules, settings.limits, reader.member, until,
                                                     *ranges, room->records, is_exact)) {
    taken.answer.acquired_records.push_back(
        {each.records.first, each.records.last, each.deliveries});
    room->records -= each.records.last - each.records.first + 1;
  }
  broker->share.tell(key, before, *states, "");
  if (rules.take_back_late) taken.look_again_at = states->next_timeout();
  if (taken.answer.acquired_records.empty()) co_return taken;
  taken.answer.records =
      batches_until(read->batches, taken.answer.acquired_records.back().last_offset);
  room->bytes -= static_cast<int64_t>(taken.answer.records.size());
  co_return taken;
}

// If a state cannot be loaded, take_records() says when to try again.
Task<void> refresh_one(BrokerContext* broker, share::ShareKey key) {
  (void)co_await broker->share.refresh(std::move(key));
}

// Returns none if the partitions have `bytes` to read together, or an error to report. Otherwise
// returns when that may change without a new record.
Task<std::optional<Instant>> too_little_until(BrokerContext* broker, std::string group,
                                              const std::vector<SharedId>* ids, int64_t bytes) {
  const ShareGroupSettings settings = broker->share.settings_of(group);
  Instant until = Instant::far_future();
  for (const SharedId& id : *ids) {
    const PartitionLookup lookup = find_shared(*broker, id);
    if (lookup.partition == nullptr) co_return std::nullopt;
    const PartitionPin partition(*lookup.partition);
    const share::RecordStates* states = broker->share.find({group, id.first, id.second});
    if (states == nullptr) {
      until = std::min(until, broker->env.clock.now() + kLookAgainForState);
      continue;
    }
    if (broker->share.rules().take_back_late)
      until = std::min(until, states->next_timeout().value_or(until));
    const Offset end = shared_end(*partition->log, settings);
    const log::ReadRequest request = shared_read(states->next(), bytes, settings);
    if (request.offset >= end) continue;
    const Result<log::ReadResult> read = co_await partition->log->read(request);
    if (!read || read->next_offset < end) co_return std::nullopt;
    bytes -= static_cast<int64_t>(read->batches.size());
    if (bytes <= 0) co_return std::nullopt;
  }
  co_return until;
}

// Returns which of `count` partitions is read first; it may fill the response. Acknowledgements use
// up epochs too, so `epoch % count` could leave partitions out. Steps of the golden ratio do not.
int32_t first_in_turn(int32_t epoch, uint64_t count) {
  const uint64_t fraction = (static_cast<uint64_t>(epoch) * 0x9e3779b9U) & UINT32_MAX;
  return static_cast<int32_t>((fraction * count) >> 32);
}

using ShareAnswers = std::map<SharedId, ShareAnswer>;

// Acquires records for a member, or waits for them.
Task<void> acquire_or_wait(BrokerContext* broker, ShareReader reader,
                           const wire::ShareFetchRequest* request, ShareAnswers* answers) {
  const Instant deadline =
      broker->env.clock.now() + milliseconds(std::max(request->max_wait_ms, 0));
  PartitionWaiter waiter(broker->env.timers);
  while (true) {
    const ShareHost::Session* session = broker->share.find_session(reader.group, reader.member);
    if (session == nullptr) co_return;
    std::vector<SharedId> ids(session->partitions.begin(), session->partitions.end());
    if (ids.empty()) co_return;
    std::ranges::rotate(ids, ids.begin() + first_in_turn(request->share_session_epoch, ids.size()));
    InOrder<std::vector<PartitionWatch>> watches;
    watches.reserve(ids.size());
    waiter.is_notified = false;
    Scope states(broker->env.executor);
    for (const SharedId& id : ids) {
      const PartitionLookup lookup = find_shared(*broker, id);
      if (lookup.partition == nullptr) continue;
      watches.emplace_back(*lookup.partition, waiter);
      states.spawn(refresh_one(broker, {reader.group, id.first, id.second}));
    }
    const Result<void> refreshed = co_await states.join();
    if (!refreshed) co_return;
    std::optional<Instant> postponed;
    if (request->min_bytes > 1 && broker->env.clock.now() < deadline && !broker->is_stopping)
      postponed = co_await too_little_until(broker, reader.group, &ids, request->min_bytes);
    if (postponed) {
      if (waiter.is_notified) continue;
      const Instant wake_at = std::min(deadline, *postponed);
      const Result<void> slept = co_await waiter.alarm.sleep_until(wake_at);
      if (!slept) co_return;
      continue;
    }
    ShareRoom room{std::max(request->max_records, 1), std::max(request->max_bytes, 1)};
    Instant look_again_at = deadline;
    bool has_news = !answers->empty();
    for (const SharedId& id : ids) {
      if (room.records <= 0 || room.bytes <= 0) break;
      TakenRecords taken = co_await take_records(broker, reader, id, &room,
                                                 request->share_acquire_mode == kRecordLimit);
      if (taken.look_again_at) look_again_at = std::min(look_again_at, *taken.look_again_at);
      const bool is_news =
          taken.answer.error_code != KafkaError::kNone || !taken.answer.acquired_records.empty();
      if (!is_news) continue;
      has_news = true;
      const ShareAnswer& known = (*answers)[id];
      taken.answer.acknowledge_error_code = known.acknowledge_error_code;
      if (taken.answer.error_code == KafkaError::kNotLeaderOrFollower)
        taken.answer.current_leader = leader_to_tell(*broker, id);
      (*answers)[id] = std::move(taken.answer);
    }
    const bool is_late = broker->env.clock.now() >= deadline || broker->is_stopping;
    if (has_news || is_late || watches.empty()) co_return;
    if (waiter.is_notified) continue;
    const Result<void> woken = co_await waiter.alarm.sleep_until(look_again_at);
    if (!woken) co_return;
  }
}

void update_session(ShareHost::Session& session, const wire::ShareFetchRequest& request) {
  for (const auto& topic : request.topics)
    for (const auto& partition : topic.partitions)
      session.partitions.insert({topic.topic_id, partition.partition_index});
  for (const auto& topic : request.forgotten_topics_data)
    for (const int32_t partition : topic.partitions)
      session.partitions.erase({topic.topic_id, partition});
}

}  // namespace

Task<wire::ShareFetchResponse> handle_share_fetch(BrokerContext& broker, RequestInfo info,
                                                  wire::ShareFetchRequest request) {
  wire::ShareFetchResponse response;
  const ShareReader reader{request.group_id.value_or(""), request.member_id.value_or("")};
  response.acquisition_lock_timeout_ms =
      static_cast<int32_t>(broker.share.settings_of(reader.group).lock_duration.to_ms());
  ShareVerdicts verdicts = take_verdicts(request.topics);
  const bool is_first = request.share_session_epoch == ShareHost::kFirstEpoch;
  if (reader.group.empty() || reader.member.empty() || (is_first && !verdicts.empty())) {
    response.error_code = KafkaError::kInvalidRequest;
    co_return response;
  }
  const ShareHost::Opened opened = broker.share.open_session(
      reader.group, reader.member, request.share_session_epoch, info.connection);
  response.error_code = opened.error;
  if (opened.error != KafkaError::kNone) co_return response;
  if (opened.session != nullptr) update_session(*opened.session, request);
  ShareAnswers answers;
  const ShareErrors errors = co_await judge_records(&broker, reader, std::move(verdicts));
  for (const auto& [id, error] : errors) {
    answers[id].partition_index = id.second;
    answers[id].acknowledge_error_code = error;
  }
  if (opened.session == nullptr)
    broker.share.end_session(reader.group, reader.member);
  else if (!request.is_renew_ack)
    co_await acquire_or_wait(&broker, reader, &request, &answers);
  for (auto& [id, answer] : answers) {
    auto& topics = response.responses;
    if (topics.empty() || topics.back().topic_id != id.first) topics.push_back({id.first, {}});
    if (answer.current_leader.leader_id >= 0)
      add_node(broker, info.listener, answer.current_leader.leader_id, response.node_endpoints);
    topics.back().partitions.push_back(std::move(answer));
  }
  co_return response;
}

}  // namespace faultline::server
