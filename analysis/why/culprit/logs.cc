// SPDX-License-Identifier: Apache-2.0
// Finds a log that loses records or fails, although its machine has given it no reason.
#include "analysis/why/culprit/suspects.h"
#include "broker/server/server_events.h"

namespace faultline::why {
namespace {

class LogsDetective : public Detective {
 public:
  using Detective::Detective;

  // Checkers know the keys, and notice the loss only when a reader misses the record.
  void on(const history::LogCompacted& event) {
    const bool is_of_compaction = failure_.finding.rule == "newest-record-kept" ||
                                  failure_.finding.rule == "deletion-seen-in-time";
    const Offset offset = subject_.from;
    if (!is_of_compaction || id_of(event) != subject_.partition || offset < event.start_offset ||
        offset >= event.end_offset)
      return;
    const auto holds_it = [offset](const history::Batch& each) {
      return each.base_offset <= offset && offset <= each.last_offset;
    };
    if (std::ranges::none_of(event.left, holds_it))
      suspect(fmt::format("compacts {} and removes offset {}, the newest record of its key",
                          name_of(event), offset));
  }

  void on(const history::NodeCrashed& event) {
    if (event.how != "kill") unplugged_.insert(node());
  }
  void on(const history::LogRecovered& event) {
    const Replica& log = cluster_.replica(node(), id_of(event));
    if (event.end_offset < std::min(log.watermark(), log.end) && !unplugged_.contains(node()) &&
        !cluster_.has_bad_disk(node()))
      suspect(
          fmt::format("recovers {} only up to offset {}, although it had committed everything "
                      "below {} and its machine has "
                      "lost nothing",
                      name_of(event), event.end_offset, log.watermark()));
  }

  // Checkers report open transactions that it forgets, and ended ones that it takes for open.
  void on(const history::LogRebuilt& event) {
    const Replica& log = cluster_.replica(node(), id_of(event));
    for (const Offset first : event.open_transactions) {
      const auto begins_there = [first](const auto& each) { return each.first_offset == first; };
      const check::OpenTransactions& known = cluster_.transactions();
      const StoredBatch* const batch = log.batch_at(first);
      if (batch == nullptr || log.is_compacted ||
          std::ranges::any_of(known.open_at(node(), id_of(event)), begins_there) ||
          std::ranges::any_of(known.ended_at(node(), id_of(event)), begins_there))
        continue;
      // A process may end between an append and its report of the transaction.
      if (batch->producer < 0 || first < log.watermark())
        suspect(fmt::format(
            "restores the producers of {} with a transaction that is open since offset {}, "
            "although none has begun there",
            name_of(event), first));
    }
  }

  void on_event() {
    const auto stopped = events_.as<server::BrokerStopped>(index_);
    if (stopped && !stopped->is_clean && !is_full(stopped->reason) && is_calm() &&
        !cluster_.has_bad_disk(node()) && failure_.finding.rule == "brokers-stay-up")
      suspect("exits by itself: " + stopped->reason);
    const auto failed = events_.as<server::LogDirFailed>(index_);
    if (failed && !is_full(failed->reason) && !cluster_.has_bad_disk(node()) &&
        !cluster_.has_lost(kMetadataTopic))
      suspect("gives up its log directory, although its disk has had no error: " + failed->reason);
  }

 private:
  // A disk also fills up without any fault.
  static bool is_full(const std::string& reason) { return reason.contains("no space left"); }

  std::set<int32_t> unplugged_;  // nodes that have lost power
};

}  // namespace

std::unique_ptr<Detective> detective_of_logs(const Case& shared) {
  return std::make_unique<Following<LogsDetective>>(shared);
}

}  // namespace faultline::why
