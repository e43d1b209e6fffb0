// SPDX-License-Identifier: Apache-2.0
// A coordinator confirms a change only after its log has committed it. Finds one that does not
// wait.
#include <map>

#include "analysis/why/culprit/detective.h"
#include "broker/wire/messages/offset_commit.h"
#include "broker/wire/messages/txn_offset_commit.h"
#include "broker/wire/messages/write_share_group_state.h"

namespace faultline::why {
namespace {

using history::TransactionDecided;

class CoordinatorsDetective : public Detective {
 public:
  using Detective::Detective;

  void on_answered(const wire::OffsetCommitRequest& request,
                   const wire::OffsetCommitResponse& response) {
    if (has_success(response.topics))
      judge("__consumer_offsets", exchange().received_before,
            "offsets of group " + request.group_id);
  }
  void on_answered(const wire::TxnOffsetCommitRequest& request,
                   const wire::TxnOffsetCommitResponse& response) {
    if (has_success(response.topics))
      judge("__consumer_offsets", exchange().received_before,
            "offsets of group " + request.group_id);
  }
  void on_answered(const wire::WriteShareGroupStateRequest& request,
                   const wire::WriteShareGroupStateResponse& response) {
    if (has_success(response.results))
      judge("__share_group_state", exchange().received_before,
            "the state of group " + request.group_id);
  }
  void on(const TransactionDecided& event) {
    if (event.progress == TransactionDecided::kWriting) writing_[{node(), event.id}] = index_;
    if (event.progress == TransactionDecided::kStored)
      judge("__transaction_state", writing_[{node(), event.id}],
            fmt::format("the state {} of {}", event.phase, event.id));
  }

 private:
  static bool has_success(const auto& topics) {
    return std::ranges::any_of(topics, [](const auto& topic) {
      return std::ranges::any_of(topic.partitions,
                                 [](const auto& each) { return each.error_code == Error::kNone; });
    });
  }

  // The change is in some batch that the node has appended to the topic since that event.
  void judge(std::string_view topic, uint64_t since, const std::string& change) {
    bool has_log = false;
    for (const auto& [key, log] : cluster_.replicas()) {
      if (key.first != node() || key.second.topic != topic) continue;
      has_log = true;
      const auto first = std::ranges::lower_bound(log.batches, since, {}, &StoredBatch::index);
      if (first != log.batches.end() && first->last_offset < log.watermark()) return;
    }
    if (has_log)
      suspect(fmt::format("confirms {} before {} has committed the record", change, topic));
  }

  std::map<std::pair<int32_t, std::string>, uint64_t> writing_;  // by node and transactional.id
};

}  // namespace

std::optional<Decision> suspect_of_coordinators(const RunEvents& events, const Failure& failure) {
  CoordinatorsDetective detective(events, failure);
  return detective.search<wire::OffsetCommitRequest, wire::TxnOffsetCommitRequest,
                          wire::WriteShareGroupStateRequest>(detective);
}

}  // namespace faultline::why
