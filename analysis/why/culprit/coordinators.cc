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
  CoordinatorsReader(const RunEvents& events, const check::Finding& finding)
      : Reader(events), finding_(finding), subject_(finding.subject) {}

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
    if (sent != sent_.end() && sent->second >= 0 && event.error.empty()) load_.reset();
  }
  void on(const OffsetsLoaded& event) {
    if (is_group(event.group)) load_ = {index_, offset_in(event.offsets)};
  }
  // If a checker rejects an offset that nobody has committed since the load, the load is wrong.
  void on(const CommittedFound& event) {
    const bool is_rejected = finding_.rule == "committed-offset-found" && is_group(event.group) &&
                             std::ranges::count(finding_.events, events_.header(index_).id) > 0;
    if (!is_rejected || !load_ || offset_in(event.offsets) != load_->offset) return;
    suspect_ = wrong_step(
        load_->index, name(events_.header(load_->index).node),
        fmt::format("becomes the coordinator of group {} and loads {} for {} (expected: {})",
                    event.group,
                    load_->offset < 0 ? "no offset" : fmt::format("offset {}", load_->offset),
                    subject_.partition.to_string(), finding_.expectation()));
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
  struct Load {
    uint64_t index = 0;
    Offset offset = -1;
  };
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

  const check::Finding& finding_;
  const check::Subject& subject_;
  std::map<EventId, Offset> sent_;  // commits of the group, by event
  std::optional<Load> load_;        // after the last commit
  std::map<Client, Open> open_;
  std::map<std::string, Commits> commits_;  // by transactional.id
  bool has_coordinators_ = false;           // those of Apache Kafka emit no events
  check::OpenTransactions transactions_;
  std::map<ProducerId, Decision> wrong_partitions_;
};

}  // namespace

std::optional<Decision> suspect_of_coordinators(const RunEvents& events, const Failure& failure) {
  CoordinatorsReader reader(events, failure.finding);
  return reader.first_suspect(reader, failure.last);
}

}  // namespace faultline::why
