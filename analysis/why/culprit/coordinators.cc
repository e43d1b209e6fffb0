// SPDX-License-Identifier: Apache-2.0
// Compares what coordinators load and decide with what their clients have done. A wrong load is a
// suspect only when it has an effect: a coordinator that is replaced at once may load an old log.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "analysis/why/culprit/reader.h"
#include "analysis/why/culprit/suspects.h"
#include "scenarios/check/open_transactions.h"

namespace faultline::why {
namespace {

using namespace history;

class CoordinatorsReader : public Reader {
 public:
  CoordinatorsReader(const RunEvents& events, const check::Subject& subject)
      : Reader(events), subject_(subject) {}

  template <class Event>
    requires check::Receives<check::OpenTransactions, Event>
  void on(const Event& event) {
    transactions_.on({events_.header(index_), index_}, event);
  }

  void on(const CommitSent& event) {
    if (is_group(event.group)) sent_[events_.header(index_).id] = offset_in(event.offsets);
  }
  void on(const CommitAnswered& event) {
    const auto sent = sent_.find(event.commit);
    if (sent == sent_.end() || sent->second < 0 || !event.error.empty()) return;
    committed_ = sent->second;
    wrong_offset_.reset();
  }
  void on(const OffsetExpired&) { committed_ = -1; }
  void on(const GroupForgotten&) { committed_ = -1; }
  void on(const OffsetsReset&) { committed_ = -1; }

  void on(const OffsetsLoaded& event) {
    if (!is_group(event.group)) return;
    loaded_ = offset_in(event.offsets);
    wrong_offset_.reset();
    if (loaded_ >= committed_) return;
    wrong_offset_ = wrong_step(
        index_, name(),
        fmt::format("becomes the coordinator of group {} and loads {} for {}, although offset {} "
                    "was committed",
                    event.group, loaded_ < 0 ? "no offset" : fmt::format("offset {}", loaded_),
                    subject_.partition.to_string(), committed_));
  }
  void on(const CommittedFound& event) {
    if (is_group(event.group) && offset_in(event.offsets) == loaded_) suspect_ = wrong_offset_;
  }

  void on(const TransactionLoaded& event) {
    wrong_partitions_.erase(event.producer_id);
    for (const auto& [id, open] : transactions_.open_at_leaders()) {
      if (open.producer != event.producer_id) continue;
      if (std::ranges::count(event.partitions, GroupPartition{id.topic, id.partition}) > 0)
        continue;
      wrong_partitions_[event.producer_id] = wrong_step(
          index_, name(),
          fmt::format("becomes the coordinator of {} and loads its transaction without {}, where "
                      "it is open since offset {}",
                      event.id, id.to_string(), open.first_offset));
    }
  }
  void on(const TransactionBegun& event) {
    open_[client()] = {.id = event.id, .commits_before = commits_[event.id].decided};
  }
  void on(const SendAcked&) { open_[client()].has_records = true; }
  void on(const TransactionEnding& event) {
    if (event.end == TransactionEnding::kCommit) ++commits_[open_[client()].id].requested;
  }
  void on(const TransactionEnded& event) {
    const Open& open = open_[client()];
    if (event.outcome != TransactionEnded::kCommitted || !open.has_records) return;
    if (commits_[open.id].decided == open.commits_before && has_coordinators_)
      suspect(
          fmt::format("reports its transaction as committed, although no coordinator of {} has "
                      "decided that",
                      open.id));
  }

  void on(const TransactionDecided& event) {
    has_coordinators_ = true;
    if (event.phase == "PrepareCommit") {
      Commits& commits = commits_[event.id];
      if (event.progress == TransactionDecided::kWriting) ++commits.decided;
      if (event.progress == TransactionDecided::kStored && ++commits.stored > commits.requested)
        suspect(
            fmt::format("commits the transaction of {}, although its producer has not "
                        "requested that",
                        event.id));
    }
    const auto wrong = wrong_partitions_.find(event.producer_id);
    if (wrong == wrong_partitions_.end() || !event.phase.starts_with("Complete")) return;
    const auto is_own = [&](const auto& each) {
      return each.transaction.producer == event.producer_id;
    };
    if (std::ranges::any_of(transactions_.open_at_leaders(), is_own)) suspect_ = wrong->second;
    wrong_partitions_.erase(wrong);
  }

 private:
  using Client = std::pair<int32_t, uint64_t>;  // node and entity
  struct Open {
    std::string id;  // transactional.id
    int64_t commits_before = 0;
    bool has_records = false;
  };
  struct Commits {
    int64_t requested = 0;
    int64_t decided = 0;
    int64_t stored = 0;
  };

  Client client() const { return {node(), events_.header(index_).entity}; }
  bool is_group(const std::string& group) const { return subject_.name == "group " + group; }
  Offset offset_in(const std::vector<GroupOffset>& offsets) const {
    for (const GroupOffset& each : offsets)
      if (id_of(each) == subject_.partition) return each.offset;
    return -1;
  }

  const check::Subject& subject_;
  std::map<EventId, Offset> sent_;  // commits of the group, by event
  Offset committed_ = -1;
  Offset loaded_ = -1;
  std::optional<Decision> wrong_offset_;
  std::map<Client, Open> open_;
  std::map<std::string, Commits> commits_;  // by transactional.id
  bool has_coordinators_ = false;           // those of Apache Kafka emit no events
  check::OpenTransactions transactions_;
  std::map<ProducerId, Decision> wrong_partitions_;
};

}  // namespace

std::optional<Decision> suspect_of_coordinators(const RunEvents& events, const Failure& failure) {
  CoordinatorsReader reader(events, failure.finding.subject);
  return reader.first_suspect(reader, failure.last);
}

}  // namespace faultline::why
