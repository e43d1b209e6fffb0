// SPDX-License-Identifier: Apache-2.0
// SentRecords: follows each record from its send to the last reader. It sees only the events of
// clients, so no fault, state of a broker or exemption can hide harm from it.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "broker/history/compaction.h"
#include "broker/history/operations.h"
#include "broker/history/programs.h"
#include "broker/history/reads.h"
#include "broker/history/sends.h"
#include "broker/history/transactions.h"
#include "model/harm/record_fates.h"
#include "model/state/moment.h"

namespace faultline::check {

// What became of the records of one client.
struct WriteCounts {
  uint64_t doubled = 0;
  uint64_t doubled_idempotent = 0;  // of these
  uint64_t sent_again = 0;
  std::string sent_again_first;
  uint64_t processed_twice = 0;
  uint64_t aborted_but_read = 0;
  bool was_fenced = false;
};

struct RecordCounts {
  std::vector<Fate::Kind> fates;           // by SentRecord::number
  std::map<int32_t, WriteCounts> clients;  // by node
};

class SentRecords {
 public:
  // `groups`: that of each client, by node, or ""; the last reader is on another node. Topics that
  // are not in `uncompacted` may be compacted.
  SentRecords(std::map<int32_t, std::string> groups, std::set<std::string> uncompacted)
      : groups_(std::move(groups)), uncompacted_(std::move(uncompacted)) {}

  void on(const Moment& moment, const history::SendInvoked& event);
  void on(const Moment& moment, const history::SendAcked& event);
  void on(const Moment& moment, const history::SentAgain& event);
  void on(const Moment& moment, const history::RecordKeyed& event);
  void on(const Moment& moment, const history::RecordDerived& event);
  void on(const Moment& moment, const history::TransactionBegun& event);
  void on(const Moment& moment, const history::TransactionEnding& event);
  void on(const Moment& moment, const history::TransactionEnded& event);
  void on(const Moment& moment, const history::IdentityLost&) {
    fenced_.insert(moment.header.node);
  }
  void on(const Moment& moment, const history::OperationAsked& event);
  void on(const Moment& moment, const history::ReadsCommitted& event);
  void on(const Moment& moment, const history::Polled& event);
  void on(const Moment& moment, const history::PassedOver& event);
  void on(const Moment& moment, const history::ReadBegun& event);
  void on(const Moment& moment, const history::Unreadable& event);
  void on(const Moment& moment, const history::ReadThrough& event);

  RecordCounts count() const;
  // Returns how many records wait at or after this offset. Aborted ones do not count.
  uint64_t waiting_from(const TopicPartition& partition, Offset offset) const;

 private:
  using ClientKey = std::pair<int32_t, uint64_t>;  // (node, entity)
  using RecordRef = std::pair<SeenLog*, size_t>;
  // The group that has read a record, and its partition, offset and digest.
  using Input = std::tuple<std::string, TopicPartition, Offset, uint64_t>;
  struct Writer {
    std::map<int64_t, RecordRef> unacked;  // by send id
    bool is_in_transaction = false;
    std::vector<RecordRef> transaction;
  };

  static ClientKey key_of(const Moment& moment) {
    return {moment.header.node, moment.header.entity};
  }
  SeenLog& log_of(const std::string& topic, int32_t partition);
  bool is_last_reader(const Moment& moment) const;
  void end_transaction(const Moment& moment, TransactionEnd end);

  const std::map<int32_t, std::string> groups_;
  const std::set<std::string> uncompacted_;
  IndexedMap<TopicPartition, SeenLog> logs_;
  IndexedMap<ClientKey, Writer> writers_;
  std::set<ClientKey> careful_;  // with read_committed
  std::set<int32_t> fenced_;
  std::set<std::string> deleted_;
  std::deque<EventId> sends_;  // by SentRecord::number
  RecordKeys keys_;
  IndexedMap<uint64_t, Input> inputs_;  // by the digest of their result
  // Records that programs sent several times: the first send of each, by send.
  std::map<EventId, EventId> first_sends_;
  std::map<EventId, std::string> contents_;  // by first send
};

}  // namespace faultline::check
