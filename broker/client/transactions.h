// SPDX-License-Identifier: Apache-2.0
// Transactions: the protocol between a producer and the coordinator of its transactional.id, as in
// transaction.version 2 (KIP-890): a write adds its partition to the transaction, and each
// transaction ends with a new epoch. One transaction at a time; records go through the Producer.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "broker/client/client_config.h"
#include "broker/client/cluster.h"
#include "broker/client/membership.h"
#include "broker/client/producer.h"

namespace faultline::client {

enum class TransactionOutcome : uint8_t {
  kCommitted,
  kAborted,
  kUnknown,  // the producer was fenced, or its coordinator replaced; either may have happened
};

// All tasks fail with kCancelled; with kUnsupported if a broker is older than Kafka 4.0; and with
// kInvalidArgument if the coordinator permanently rejects the transactional.id or
// transaction.timeout.ms.
class Transactions {
 public:
  // `config`, which has the transactional.id, and `producer` must outlive this object.
  Transactions(Env& env, const ProducerConfig& config, Producer& producer);

  // initTransactions(): fences any earlier producer with the same transactional.id. Retries until
  // that is done. Fails with kFenced if this producer has been fenced itself.
  Task<Result<void>> begin_session();
  // sendOffsetsToTransaction(): the offsets take effect when the transaction commits. Fails with
  // kInvalidArgument if the group member or the producer has expired; the transaction must then be
  // aborted.
  Task<Result<void>> add_offsets(GroupMember member, GroupPositions positions);
  // Commits or aborts the transaction. Retries until a coordinator has done so.
  Task<Result<TransactionOutcome>> end(bool is_commit);

 private:
  // The key types of FindCoordinator.
  enum class KeyType : int8_t { kGroup = 0, kTransaction = 1 };

  template <class Request>
  Task<Result<typename Request::Response>> ask(KeyType type, std::string key, Request request);
  // Repeats the request until the answer is final, whatever happens to brokers meanwhile.
  using IsFinal = bool (*)(wire::KafkaError);
  template <class Request>
  Task<Result<typename Request::Response>> settle(KeyType type, std::string key, Request request,
                                                  IsFinal is_final);
  Task<Result<void>> find_coordinator(KeyType type, std::string key);
  // Waits before the next attempt of a request that failed with `error`.
  Task<Result<void>> pause(KeyType type, wire::KafkaError error);
  std::unexpected<Error> refused(wire::KafkaError error) const;
  void take_identity(ProducerId id, ProducerEpoch epoch);

  Env& env_;
  const ProducerConfig& config_;
  Producer& producer_;
  Cluster cluster_;
  std::map<KeyType, Endpoint> coordinators_;
  ProducerIdentity identity_;
  uint64_t attempts_in_doubt_ = 0;
};

}  // namespace faultline::client
