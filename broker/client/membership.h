// SPDX-License-Identifier: Apache-2.0
// Membership: a consumer's membership in a group of either protocol. It finds the coordinator,
// joins, sends heartbeats, and commits and looks up offsets; MemberCore decides what the answers
// mean. As in Kafka's consumer, partitions change hands and offsets are committed only while the
// application polls, because then it is done with all records that it has received.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "broker/client/client_config.h"
#include "broker/client/cluster.h"
#include "broker/client/member_core.h"
#include "broker/env/alarm.h"
#include "broker/env/shared_alarm.h"
#include "broker/history/groups.h"
#include "broker/wire/messages/consumer_group_heartbeat.h"
#include "broker/wire/messages/join_group.h"

namespace faultline::client {

struct GroupPosition {
  Offset offset = -1;             // of the next record; -1: none
  LeaderEpoch leader_epoch = -1;  // of the record before it
};
using GroupPositions = std::map<TopicPartition, GroupPosition>;

// Identifies a member, for a transaction that commits offsets in its name.
struct GroupMember {
  std::string group;
  std::string id;
  std::optional<std::string> instance_id;
  int32_t generation = -1;
};

// Reads the partitions that a Membership obtains.
class GroupReader {
 public:
  // The application's position in each of its partitions.
  virtual GroupPositions consumed() const = 0;
  virtual std::vector<TopicPartition> assignment() const = 0;
  // Delivers nothing more to the application until take_over(), because its offsets are being
  // committed for the last time.
  virtual void hold_back() = 0;
  virtual void take_over(std::vector<TopicPartition> partitions) = 0;

 protected:
  ~GroupReader() = default;
};

class Membership {
 public:
  // All references must outlive it. `number` is the consumer's in events.
  Membership(Env& env, const ConsumerConfig& config, Cluster& cluster, uint64_t number,
             GroupReader& reader);

  // Joins the group as a subscriber of these topics. Without this call the group only stores
  // offsets.
  void subscribe(std::vector<std::string> topics);

  // The generation in which the partitions were assigned. A committed offset that was looked up in
  // another generation may be outdated.
  int32_t generation() const { return assigned_generation_; }
  GroupMember member() const {
    // In the consumer protocol a member's epoch also rises while it keeps its partitions.
    const bool is_current =
        group_.is_consumer_protocol && has_taken_over_ && !core_.is_out_of_group();
    return {group_.id, core_.identity().id, group_.instance_id,
            is_current ? core_.identity().generation : assigned_generation_};
  }

  void begin_poll();
  void end_poll() { is_polling_ = false; }
  // Returns whether tasks are waiting for this poll, to change the assignment. wait_for_callers()
  // returns when they have started.
  bool has_callers() const { return callers_ > 0; }
  Task<Result<void>> wait_for_callers();
  // Returns whether a poll must call wait_for_coordinator(), as in Java's classic consumer.
  bool lacks_coordinator() const {
    return !config_.safety.read_without_coordinator && !coordinator_ && !topics_.empty() &&
           !group_.is_consumer_protocol;
  }
  Task<Result<void>> wait_for_coordinator(Instant deadline);
  // Returns the error that permanently keeps the member out of the group, but only once. The member
  // then tries to join again.
  Result<void> take_failure();

  // Returns the committed offsets of these partitions, -1 where there is none. Fails with a network
  // error.
  Task<Result<GroupPositions>> committed(std::vector<TopicPartition> partitions);
  // Commits these positions, and returns whether the group stored them. Tries once or, without the
  // rule read_without_coordinator, for default.api.timeout.ms.
  Task<Result<bool>> commit_now(GroupPositions positions);
  // Commits a last time if enable.auto.commit=true, and leaves the group. Returns after at most
  // request.timeout.ms or 30 s, whichever is shorter.
  Task<Result<void>> leave();

 private:
  Task<void> run_joins();
  Task<void> run_heartbeats();
  bool is_poll_overdue() const;
  Task<Result<void>> pause_heartbeats(Duration pause);
  void leave_silent_coordinator();
  Task<Result<void>> rebalance();
  Task<Result<void>> prepare();
  Task<Result<NextStep>> join();
  Task<Result<NextStep>> sync(wire::JoinGroupResponse joined);
  wire::JoinGroupRequest join_request() const;
  NextStep refused(const char* request, wire::KafkaError error, NextStep next);
  void keep_out(const char* request, wire::KafkaError error);  // see take_failure()
  Task<std::map<std::string, Slice>> make_assignments(wire::JoinGroupResponse joined);
  bool must_check_plan() const;
  Task<void> check_plan();
  void take_over(const Slice& assignment);
  void give_up(const std::vector<TopicPartition>& partitions, history::RevokeReason reason);

  Task<void> commit_in_background(GroupPositions positions);
  Task<void> retry_commit(GroupPositions positions, Instant deadline);
  Task<Result<void>> commit_for_good();
  Task<Result<void>> commit_and_leave();
  Task<Result<NextStep>> commit(GroupPositions positions);
  Task<Result<NextStep>> send_heartbeat();
  Task<Result<void>> send_leave(const char* reason);

  // For the consumer protocol (membership_epochs.cc).
  using EpochRequest = wire::ConsumerGroupHeartbeatRequest;
  using EpochResponse = wire::ConsumerGroupHeartbeatResponse;
  Task<void> run_epochs();
  Task<void> run_handovers();
  Task<Result<void>> learn_topic_ids();
  EpochRequest epoch_request() const;
  Task<Result<EpochResponse>> ask_epoch(EpochRequest request);
  Task<Result<NextStep>> send_epoch();
  void aim_at(const EpochResponse::Assignment& assignment);
  Task<Result<void>> hand_over();
  bool must_wait_for_response(const std::vector<TopicPartition>& target) const;
  Task<Result<void>> leave_epochs(int32_t epoch);
  Task<Result<void>> leave_for_good();

  Task<Result<void>> wait_for_poll();
  Task<Result<void>> pause_before(NextStep next);
  Task<Result<Connection*>> coordinator(Cluster& through);
  Task<Result<void>> find_coordinator();
  void apply_answer(NextStep next);  // for answers to heartbeats and commits
  void note_refusal(const char* request, wire::KafkaError error);
  bool is_cooperative() const;

  Env& env_;
  const ConsumerConfig& config_;
  const GroupConfig& group_;
  Cluster& cluster_;
  const uint64_t number_;
  GroupReader& reader_;
  // Connections of its own: as in Kafka, an answer of the coordinator does not wait behind a fetch.
  Cluster own_cluster_;
  // A join is answered when all members have joined, so it has its own connection and a long
  // timeout.
  const ConnectionConfig join_config_;
  Cluster join_cluster_;
  std::vector<std::string> topics_;
  MemberCore core_;
  std::vector<TopicPartition> last_assigned_;  // the sticky assignor needs them after revocation
  std::vector<TopicPartition> claimed_;  // by a static member, in joins since its last assignment
  int32_t assigned_generation_ = -1;     // the generation that assigned them
  // The number of partitions of each topic when this member computed the assignment. Empty if
  // another member leads.
  std::map<std::string, int32_t> planned_;
  std::map<std::string, int32_t> first_plan_;  // the same, at its first attempt in this generation
  int32_t planned_generation_ = -1;
  Instant plan_checked_{};
  std::string member_id_;  // in the consumer protocol: its own choice, for life
  std::map<std::string, Uuid> topic_ids_;
  std::optional<std::vector<TopicPartition>> target_;  // what the coordinator assigned
  std::optional<std::vector<TopicPartition>> told_;    // what this member last reported as its own
  bool is_reporting_ = false;  // no heartbeat has succeeded since one listed the partitions
  bool has_taken_over_ = false;
  int32_t joined_epoch_ = -1;
  Duration epoch_interval_ = seconds(5);
  Alarm heartbeat_alarm_;
  SharedAlarm answered_;  // the coordinator was found, or has decided a commit of commit_now()
  std::optional<Endpoint> coordinator_;
  Instant heard_at_{};  // when the coordinator was found, or last answered a heartbeat
  std::optional<Error> failure_;
  bool is_polling_ = false;
  Instant polled_at_{};
  Instant next_commit_{};
  bool is_committing_ = false;  // automatically, in the background
  SharedAlarm commit_ended_{env_.timers};
  uint64_t commits_begun_ = 0;
  uint64_t newest_commit_ = 0;          // the newest commit that was sent
  uint64_t awaited_commit_ = 0;         // counts the calls of commit_now() that retry
  std::optional<bool> commit_outcome_;  // of the last of them
  Notifier polled_;
  int callers_ = 0;   // tasks that wait for a poll
  Notifier heard_;    // callers_ has decreased
  Notifier changed_;  // core_ may have to join
  Scope scope_;
};

}  // namespace faultline::client
