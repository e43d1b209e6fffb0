// SPDX-License-Identifier: Apache-2.0
// Between rebalances: the coordinator, heartbeats and offsets.
#include <algorithm>

#include "broker/client/membership.h"
#include "broker/env/deadline.h"
#include "broker/history/commits.h"
#include "broker/history/groups.h"
#include "broker/wire/messages/find_coordinator.h"
#include "broker/wire/messages/heartbeat.h"
#include "broker/wire/messages/leave_group.h"
#include "broker/wire/messages/offset_commit.h"
#include "broker/wire/messages/offset_fetch.h"

namespace faultline::client {
namespace {

using wire::KafkaError;

constexpr int kOffsetCommitVersionCap = 9;        // from 10 on, topics are identified by id
constexpr int kOffsetFetchVersionCap = 7;         // from 8 on, a request names several groups
constexpr Duration kClosePatience = seconds(30);  // of Kafka's Consumer.close()
constexpr Duration kLookAtSession = seconds(1);

// Returns the first error of any partition.
KafkaError error_of(const wire::OffsetCommitResponse& response) {
  for (const auto& topic : response.topics)
    for (const auto& partition : topic.partitions)
      if (partition.error_code != KafkaError::kNone) return partition.error_code;
  return KafkaError::kNone;
}

template <class Topics>
auto& topic_entry(Topics& topics, const std::string& name) {
  if (topics.empty() || topics.back().name != name) topics.emplace_back().name = name;
  return topics.back();
}

// Returns whether a partition has been given up, or is read from an earlier offset now.
bool has_moved_back(const GroupPositions& before, const GroupPositions& now) {
  return std::ranges::any_of(before, [&](const auto& each) {
    const auto found = now.find(each.first);
    return found == now.end() || found->second.offset < each.second.offset;
  });
}

}  // namespace

Task<Result<void>> Membership::find_coordinator() {
  CO_TRY_ASSIGN(Connection* const connection, co_await cluster_.any_connection());
  const int version = connection->version_of(wire::ApiKey::kFindCoordinator);
  if (version < 0) co_return fail(ErrorCode::kUnsupported, "FindCoordinator");
  wire::FindCoordinatorRequest request;
  request.key = group_.id;
  request.coordinator_keys = {group_.id};
  CO_TRY_ASSIGN(const wire::FindCoordinatorResponse response,
                co_await connection->call(request, version));
  wire::FindCoordinatorResponse::Coordinator found;
  if (!response.coordinators.empty()) {
    found = response.coordinators.front();
  } else {
    found.host = response.host;
    found.port = response.port;
    found.error_code = response.error_code;
  }
  if (found.error_code != KafkaError::kNone)
    co_return fail(ErrorCode::kNotFound, std::string(wire::to_string(found.error_code)));
  coordinator_ = Endpoint{found.host, static_cast<uint16_t>(found.port)};
  heard_at_ = env_.clock.now();
  answered_.ring();
  co_return Result<void>{};
}

// The heartbeats, or the join, keep looking for the coordinator.
Task<Result<void>> Membership::wait_for_coordinator(Instant deadline) {
  while (!coordinator_ && env_.clock.now() < deadline)
    CO_TRY(co_await answered_.wait_until(deadline));
  co_return Result<void>{};
}

Task<Result<Connection*>> Membership::coordinator(Cluster& through) {
  if (!coordinator_) CO_TRY(co_await find_coordinator());
  const Endpoint endpoint = *coordinator_;
  Result<Connection*> connection = co_await through.open(endpoint);
  if (!connection) coordinator_.reset();
  co_return connection;
}

// Waits before the next attempt of a request that was rejected.
Task<Result<void>> Membership::pause_before(NextStep next) {
  if (next == NextStep::kGoOn || next == NextStep::kJoinAgain) co_return Result<void>{};
  if (next == NextStep::kFindCoordinator) coordinator_.reset();
  co_return co_await env_.sleep(config_.connection.retry_backoff);
}

void Membership::note_refusal(const char* request, KafkaError error) {
  emit(env_.probe, number_,
       history::GroupRefused{.group = group_.id,
                             .member = core_.identity().id,
                             .request = request,
                             .error = std::string(wire::to_string(error))});
}

void Membership::apply_answer(NextStep next) {
  if (next == NextStep::kFindCoordinator) coordinator_.reset();
  if (core_.must_join()) changed_.notify_all();
}

bool Membership::is_poll_overdue() const {
  return !is_polling_ && env_.clock.now() - polled_at_ > group_.max_poll_interval;
}

// Returns early if the alarm rings. Java's heartbeat thread also looks at the last poll every
// retry.backoff.ms, and leaves the group at once if the next one is overdue.
Task<Result<void>> Membership::pause_heartbeats(Duration pause) {
  const Instant end = env_.clock.now() + pause;
  const int64_t tick_ns = std::max(config_.connection.retry_backoff, milliseconds(1)).ns;
  while (!config_.safety.check_polls_at_heartbeats) {
    const Instant due = std::max(polled_at_ + group_.max_poll_interval, env_.clock.now());
    const Instant look = due + Duration{tick_ns - (due - Instant{}).ns % tick_ns};
    if (look >= end) break;
    CO_TRY(co_await heartbeat_alarm_.sleep_until(look));
    if (env_.clock.now() < look || (core_.is_in_generation() && is_poll_overdue()))
      co_return Result<void>{};
  }
  co_return co_await heartbeat_alarm_.sleep_until(end);
}

Task<void> Membership::run_heartbeats() {
  Duration pause = group_.heartbeat_interval;
  while (true) {
    const Result<void> slept = co_await pause_heartbeats(pause);
    if (!slept) co_return;
    pause = group_.heartbeat_interval;
    if (!core_.is_in_generation()) continue;
    if (must_check_plan()) scope_.spawn(check_plan());
    if (is_poll_overdue()) {
      // A static member sends no LeaveGroup: its place is kept until its session ends.
      Result<void> left;
      if (group_.instance_id)
        core_.on_left();
      else
        left = co_await send_leave("consumer poll timeout has expired.");
      if (!left) co_return;
      changed_.notify_all();  // the member joins again when the application polls
      continue;
    }
    const Result<NextStep> next = co_await send_heartbeat();
    if (!next) co_return;
    apply_answer(*next);
    if (*next == NextStep::kFindCoordinator || *next == NextStep::kRetry)
      pause = config_.connection.retry_backoff;
  }
}

// If the coordinator has not answered for session.timeout.ms, the group may have another one. As in
// Kafka's classic protocol, the member then disconnects and looks for it, whatever
// request.timeout.ms is.
void Membership::leave_silent_coordinator() {
  const bool is_silent = env_.clock.now() >= heard_at_ + group_.session_timeout;
  const bool awaits_answer = coordinator_ && core_.is_in_generation();
  if (!is_silent || !awaits_answer || group_.is_consumer_protocol) return;
  own_cluster_.disconnect(*coordinator_, Error(ErrorCode::kTimedOut, "no heartbeat response"));
  heard_at_ = env_.clock.now();
}

Task<Result<NextStep>> Membership::send_heartbeat() {
  const MemberIdentity sent = core_.identity();
  wire::HeartbeatRequest request;
  request.group_id = group_.id;
  request.generation_id = sent.generation;
  request.member_id = sent.id;
  request.group_instance_id = group_.instance_id;
  const Result<Connection*> connection = co_await coordinator(own_cluster_);
  KafkaError error = KafkaError::kNetworkException;
  if (connection) {
    const int version = (*connection)->version_of(wire::ApiKey::kHeartbeat);
    if (version < 0) co_return NextStep::kGiveUp;
    const Result<wire::HeartbeatResponse> response = co_await (*connection)->call(request, version);
    if (!response && response.error().code == ErrorCode::kCancelled)
      co_return std::unexpected(response.error());
    if (response) error = response->error_code;
  } else if (connection.error().code == ErrorCode::kCancelled) {
    co_return std::unexpected(connection.error());
  }
  if (error != KafkaError::kNetworkException) heard_at_ = env_.clock.now();
  if (error != KafkaError::kNone) note_refusal("Heartbeat", error);
  const NextStep next = core_.on_heartbeat(sent, error);
  if (next == NextStep::kGiveUp) keep_out("Heartbeat", error);
  co_return next;
}

Task<void> Membership::commit_in_background(GroupPositions positions) {
  const Result<NextStep> next = co_await commit(std::move(positions));
  if (!next) co_return;
  is_committing_ = false;
  commit_ended_.ring();
  apply_answer(*next);
  if (*next == NextStep::kFindCoordinator || *next == NextStep::kRetry)
    next_commit_ = env_.clock.now() + config_.connection.retry_backoff;
}

Task<Result<bool>> Membership::commit_now(GroupPositions positions) {
  if (config_.safety.read_without_coordinator) {
    CO_TRY_ASSIGN(const NextStep next, co_await commit(std::move(positions)));
    apply_answer(next);
    co_return next == NextStep::kGoOn;
  }
  // As in Java's commitSync(), a request stays in flight when the time is up.
  const Instant deadline = env_.clock.now() + group_.commit_timeout;
  ++awaited_commit_;
  commit_outcome_.reset();
  scope_.spawn(retry_commit(std::move(positions), deadline));
  while (!commit_outcome_ && env_.clock.now() < deadline) {
    const Instant silent = heard_at_ + group_.session_timeout;
    const Instant look = silent > env_.clock.now() ? silent : env_.clock.now() + kLookAtSession;
    CO_TRY(co_await answered_.wait_until(std::min(deadline, look)));
    leave_silent_coordinator();
  }
  co_return commit_outcome_.value_or(false);
}

Task<void> Membership::retry_commit(GroupPositions positions, Instant deadline) {
  const uint64_t number = awaited_commit_;
  const GroupPositions consumed = reader_.consumed();
  bool is_stored = false;
  // Another member may have committed for a partition that this one has lost in the meantime.
  for (int attempt = 1; !has_moved_back(consumed, reader_.consumed()); ++attempt) {
    const Result<NextStep> next = co_await commit(positions);
    if (!next) co_return;
    apply_answer(*next);
    is_stored = *next == NextStep::kGoOn;
    if (*next != NextStep::kRetry && *next != NextStep::kFindCoordinator) break;
    const Result<void> slept = co_await env_.sleep(cluster_.backoff(attempt));
    if (!slept || env_.clock.now() >= deadline) co_return;
  }
  if (number != awaited_commit_) co_return;
  commit_outcome_ = is_stored;
  answered_.ring();
}

// Retries until the coordinator has accepted or rejected the offsets, for up to
// max.poll.interval.ms.
Task<Result<void>> Membership::commit_for_good() {
  const Instant deadline = env_.clock.now() + group_.max_poll_interval;
  while (env_.clock.now() < deadline) {
    // During a pause the application may have received records that it has yet to process.
    CO_TRY(co_await wait_for_poll());
    CO_TRY_ASSIGN(const NextStep next, co_await commit(reader_.consumed()));
    if (next != NextStep::kRetry && next != NextStep::kFindCoordinator) break;
    CO_TRY(co_await pause_before(next));
  }
  co_return Result<void>{};
}

Task<Result<NextStep>> Membership::commit(GroupPositions positions) {
  if (positions.empty()) co_return NextStep::kGoOn;
  // Java's client throws CommitFailedException here. An empty group would accept the commit.
  if (!topics_.empty() && core_.is_out_of_group()) co_return NextStep::kJoinAgain;
  const MemberIdentity sent = core_.identity();
  const uint64_t number = ++commits_begun_;
  const GroupPositions consumed = reader_.consumed();
  wire::OffsetCommitRequest request;
  request.group_id = group_.id;
  request.generation_id_or_member_epoch = sent.generation;
  request.member_id = sent.id;
  if (!topics_.empty()) request.group_instance_id = group_.instance_id;
  history::CommitSent event{
      .group = group_.id, .member = sent.id, .generation = sent.generation, .offsets = {}};
  for (const auto& [id, position] : positions) {
    auto& partition = topic_entry(request.topics, id.topic).partitions.emplace_back();
    partition.partition_index = id.partition;
    partition.committed_offset = position.offset;
    partition.committed_leader_epoch = position.leader_epoch;
    partition.committed_metadata = "";
    event.offsets.push_back({id.topic, id.partition, position.offset});
  }
  const Result<Connection*> connection = co_await coordinator(own_cluster_);
  if (!connection) {
    if (connection.error().code == ErrorCode::kCancelled)
      co_return std::unexpected(connection.error());
    co_return NextStep::kFindCoordinator;
  }
  // While this task waited for the connection, the group or this member may have moved on, or a
  // newer commit may have been sent.
  if (sent != core_.identity() || number < newest_commit_) co_return NextStep::kRetry;
  // A member of the consumer protocol may have lost its partitions and got them back with the same
  // epoch. It then reads from the committed offsets again, and must not commit what is ahead.
  if (has_moved_back(consumed, reader_.consumed())) co_return NextStep::kRetry;
  newest_commit_ = number;
  const int version =
      (*connection)->version_of(wire::ApiKey::kOffsetCommit, kOffsetCommitVersionCap);
  if (version < 0) co_return NextStep::kGiveUp;
  const EventId commit = emit(env_.probe, number_, event);
  const Result<wire::OffsetCommitResponse> response =
      co_await (*connection)->call(request, version);
  if (!response && response.error().code == ErrorCode::kCancelled)
    co_return std::unexpected(response.error());
  const KafkaError error = response ? error_of(*response) : KafkaError::kNetworkException;
  const bool is_good = error == KafkaError::kNone;
  emit(env_.probe, number_,
       history::CommitAnswered{.group = group_.id,
                               .commit = commit,
                               .error = is_good ? "" : std::string(wire::to_string(error))});
  // The coordinator stores no offsets of a deleted topic. Retries would hold up a rebalance for
  // max.poll.interval.ms, as in Kafka's classic consumer (KAFKA-20959).
  if (error == KafkaError::kUnknownTopicOrPartition) co_return NextStep::kGoOn;
  co_return core_.on_committed(sent, error);
}

Task<Result<GroupPositions>> Membership::committed(std::vector<TopicPartition> partitions) {
  wire::OffsetFetchRequest request;
  request.group_id = group_.id;
  request.require_stable = true;
  request.topics.emplace();
  for (const TopicPartition& each : partitions)
    topic_entry(*request.topics, each.topic).partition_indexes.push_back(each.partition);
  CO_TRY_ASSIGN(Connection* const connection, co_await coordinator(own_cluster_));
  const int version = connection->version_of(wire::ApiKey::kOffsetFetch, kOffsetFetchVersionCap);
  if (version < 0) co_return fail(ErrorCode::kUnsupported, "OffsetFetch");
  history::CommittedFound event{.group = group_.id, .asked = 0, .offsets = {}};
  event.asked = emit(env_.probe, number_, history::CommittedAsked{.group = group_.id});
  const Result<wire::OffsetFetchResponse> response = co_await connection->call(request, version);
  if (!response) {
    coordinator_.reset();
    co_return std::unexpected(response.error());
  }
  KafkaError error = response->error_code;
  GroupPositions positions;
  for (const auto& topic : response->topics) {
    for (const auto& each : topic.partitions) {
      if (error == KafkaError::kNone) error = each.error_code;
      positions[{topic.name, each.partition_index}] = {each.committed_offset,
                                                       each.committed_leader_epoch};
      event.offsets.push_back({topic.name, each.partition_index, each.committed_offset});
    }
  }
  if (error != KafkaError::kNone) {
    if (wire::needs_metadata_refresh(error)) coordinator_.reset();
    co_return fail(ErrorCode::kIo, std::string(wire::to_string(error)));
  }
  emit(env_.probe, number_, event);
  co_return positions;
}

Task<Result<void>> Membership::leave() {
  const Instant deadline =
      env_.clock.now() + std::min(kClosePatience, config_.connection.request_timeout);
  // Cancelling a commit closes its connection, so it could overwrite the last one, which uses a new
  // connection. Java's client sends both on the same one.
  while (is_committing_ && env_.clock.now() < deadline)
    CO_TRY(co_await commit_ended_.wait_until(deadline));
  scope_.cancel();
  CO_TRY(co_await scope_.join());
  Task<Result<void>> leaving = commit_and_leave();
  const Result<void> left =
      co_await with_deadline(env_.executor, env_.timers, deadline, std::move(leaving));
  give_up(reader_.assignment(), history::RevokeReason::kLeft);
  const bool is_late = !left && left.error().code == ErrorCode::kTimedOut;
  co_return is_late ? Result<void>() : left;
}

// The commit is repeated until the coordinator has accepted or rejected it.
Task<Result<void>> Membership::commit_and_leave() {
  NextStep next = NextStep::kRetry;
  const bool commits =
      group_.auto_commit && (topics_.empty() || core_.phase() == MemberPhase::kStable);
  while (commits && (next == NextStep::kRetry || next == NextStep::kFindCoordinator)) {
    CO_TRY_ASSIGN(next, co_await commit(reader_.consumed()));
    CO_TRY(co_await pause_before(next));
  }
  give_up(reader_.assignment(), history::RevokeReason::kLeft);
  co_return co_await leave_for_good();
}

// Tried once: if the request is lost, the member is removed after the session timeout.
Task<Result<void>> Membership::send_leave(const char* reason) {
  const std::string member = core_.identity().id;
  if (member.empty()) co_return Result<void>{};
  const Result<Connection*> connection = co_await coordinator(own_cluster_);
  core_.on_left();
  if (!connection) co_return Result<void>{};
  const int version = (*connection)->version_of(wire::ApiKey::kLeaveGroup);
  if (version < 0) co_return Result<void>{};
  wire::LeaveGroupRequest request;
  request.group_id = group_.id;
  request.member_id = member;
  request.members.push_back(
      {.member_id = member, .group_instance_id = std::nullopt, .reason = reason});
  const Result<wire::LeaveGroupResponse> response = co_await (*connection)->call(request, version);
  if (!response && response.error().code == ErrorCode::kCancelled)
    co_return std::unexpected(response.error());
  co_return Result<void>{};
}

}  // namespace faultline::client
