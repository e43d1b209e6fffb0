// SPDX-License-Identifier: Apache-2.0
// ShareConsumer: a member of a share group (KIP-932). It gets records to work on, and says of each
// what became of it. Verdicts travel with the next request. If the member stops talking to a
// broker, others get the records that it has there.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "broker/client/client_config.h"
#include "broker/client/cluster.h"
#include "broker/env/env.h"
#include "broker/env/scope.h"
#include "broker/wire/messages/share_fetch.h"
#include "broker/wire/share_batches.h"

namespace faultline::client {

// share.acquire.mode: whether a poll may return more than max.poll.records to complete a batch.
enum class AcquireMode : int8_t { kBatchOptimized = 0, kRecordLimit = 1 };  // Kafka's numbers

enum class ShareVerdict : int8_t { kAccept = 1, kRelease = 2, kReject = 3 };  // Kafka's numbers

// Consecutive records of one partition.
struct SharedRecords {
  TopicPartition partition;
  Offset first = 0;
  Offset last = 0;
  int16_t deliveries = 0;
  int32_t leader = -1;  // the broker that gave them
};

class ShareConsumer {
 public:
  // Requires group.id.
  ShareConsumer(Env& env, ConsumerConfig config, AcquireMode mode, std::vector<std::string> topics);

  // Returns records to work on, and waits up to `wait` for them at each broker. An empty list is
  // not an error: the member may still be joining, or a broker may be down. Fails with kCancelled,
  // and with kUnsupported if the brokers have no share groups.
  Task<Result<std::vector<SharedRecords>>> poll(Duration wait);
  // Says what became of one record of `records`. It is sent with the next poll().
  void judge(const SharedRecords& records, Offset offset, ShareVerdict verdict);
  // Sends the last verdicts and leaves the group.
  Task<Result<void>> close();

 private:
  using PartitionId = std::pair<Uuid, int32_t>;
  using Verdicts = std::map<PartitionId, std::vector<wire::AcknowledgementBatch>>;
  // The session with one broker.
  struct Session {
    int32_t epoch = 0;
    std::set<PartitionId> partitions;
    Verdicts verdicts;
  };

  Task<void> stay_in_group();
  Task<Result<void>> heartbeat(int32_t epoch);
  Task<Result<void>> find_coordinator();
  Task<Result<std::map<int32_t, std::set<PartitionId>>>> by_leader();
  Task<Result<void>> fetch(int32_t leader, std::set<PartitionId> wanted, Duration wait,
                           std::vector<SharedRecords>* to);
  void receive(int32_t leader, const PartitionId& id,
               const wire::ShareFetchResponse::Topic::Partition& answer,
               std::vector<SharedRecords>* to);
  void report(const PartitionId& id, Offset start, Offset end, std::string_view what);

  Env& env_;
  const ConsumerConfig config_;
  const AcquireMode mode_;
  const std::vector<std::string> topics_;
  const std::string member_;
  Cluster cluster_;
  std::optional<Endpoint> coordinator_;
  int32_t epoch_ = 0;  // 0: not a member yet
  Duration interval_ = seconds(5);
  std::map<Uuid, std::string> names_;
  std::set<PartitionId> assigned_;
  std::map<int32_t, Session> sessions_;  // by broker
  std::optional<Error> failure_;
  Scope scope_;
};

}  // namespace faultline::client
