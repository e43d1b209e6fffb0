// SPDX-License-Identifier: Apache-2.0
// Decisions of a partition's leader.
#include "broker/replication/core/leader.h"

#include <algorithm>

#include "broker/base/assert.h"

namespace faultline::replication {
namespace {

std::vector<int32_t> sorted(std::vector<int32_t> set) {
  std::ranges::sort(set);
  return set;
}

bool contains(const std::vector<int32_t>& sorted_set, int32_t id) {
  return std::ranges::binary_search(sorted_set, id);
}

class LeaderStep {
 public:
  LeaderStep(LeaderState& state, const ReplicationRules& rules, const epochs::LogView& log)
      : state_(state), rules_(rules), log_(log) {}

  void on(const Elected& elected) {
    const PartitionFacts& facts = elected.facts;
    if (facts.leader_epoch <= state_.epoch) return;
    state_.epoch = facts.leader_epoch;
    state_.epoch_start = log_.end;
    state_.partition_epoch = -1;
    state_.followers.clear();  // their state belongs to the former epoch
    learn(facts);
    commit();
  }

  void on(const ImageChanged& changed) {
    if (changed.facts.leader_epoch != state_.epoch) return;  // a new epoch starts with Elected
    learn(changed.facts);
    commit();
  }

  void on(const Appended&) { commit(); }

  void on(const Fetched& fetched) {
    // B05, KIP-320: a follower in another epoch may still be instructed to truncate its log.
    const bool is_current = fetched.leader_epoch == state_.epoch;
    Follower* follower = find(fetched.replica);
    if (!is_current || follower == nullptr) return;
    const bool is_older = fetched.broker_epoch < follower->broker_epoch;
    if (is_older && rules_.check_broker_epochs) return;
    // An empty log that starts after this one's end has none of its records.
    if (fetched.offset > log_.end && fetched.last_epoch < 0) return;
    const std::optional<epochs::EpochEnd> parted =
        epochs::find_divergence(log_, state_.epoch, fetched.offset, fetched.last_epoch);
    const bool diverges = parted && must_report_divergence(rules_, *parted, fetched.offset);
    if (diverges && rules_.diverging_fetch_not_counted) return;
    follower->end_offset = std::min(fetched.offset, log_.end);
    follower->broker_epoch = fetched.broker_epoch;
    follower->is_eligible = fetched.is_eligible || !rules_.check_broker_epochs;
    const bool has_all = fetched.offset >= log_.end;
    // Do not wait for a returning follower that has much to copy from its first fetch on.
    const bool had_all = follower->met_end >= 0 && fetched.offset >= follower->met_end;
    if (has_all || had_all) {
      follower->keeps_up = true;
      outputs_.emplace_back(KeepsUp{follower->id, !has_all});
    }
    follower->met_end = log_.end;
    // Before commit(), so that the high watermark does not move past a follower that is about to
    // join.
    if (may_join(*follower)) {
      // The follower may lack uncommitted records. It gets as much time to fetch them as any other
      // member.
      outputs_.emplace_back(KeepsUp{follower->id});
      std::vector<int32_t> larger = state_.isr;
      larger.push_back(follower->id);
      propose(sorted(std::move(larger)));
    }
    commit();
  }

  void on(const FollowerLags& lags) {
    Follower* follower = find(lags.replica);
    if (follower == nullptr) return;
    follower->keeps_up = false;
    if (!state_.is_waiting && contains(state_.isr, lags.replica)) {
      std::vector<int32_t> smaller = state_.isr;
      std::erase(smaller, lags.replica);
      propose(std::move(smaller));
    }
    commit();
  }

  void on(const ProposalAnswered& answered) {
    if (answered.partition_epoch != state_.partition_epoch) return;  // the response is outdated
    state_.is_waiting = false;
    if (answered.accepted) {
      if (answered.accepted->leader_epoch != state_.epoch) return;
      learn(*answered.accepted);
    } else if (answered.is_ineligible && !state_.proposed.empty()) {
      // An earlier attempt of the same proposal may still be in flight, and be accepted when the
      // broker is back. Proposing the present ISR creates a new partition epoch, which rules that
      // out.
      propose(state_.isr);
    }
    commit();
  }

  LeaderOutputs take() { return std::move(outputs_); }

 private:
  Follower* find(int32_t id) {
    const auto found = std::ranges::find(state_.followers, id, &Follower::id);
    return found == state_.followers.end() ? nullptr : &*found;
  }

  void learn(const PartitionFacts& facts) {
    const bool is_older = facts.partition_epoch < state_.partition_epoch;
    if (is_older && rules_.ignore_older_partition_epochs) return;
    state_.min_isr = facts.min_isr;
    if (facts.partition_epoch == state_.partition_epoch) return;
    state_.partition_epoch = facts.partition_epoch;
    state_.isr = sorted(facts.isr);
    // The controller rejects proposals for an older partition epoch.
    state_.proposed.clear();
    state_.is_waiting = false;
    std::vector<Follower> followers;
    for (const int32_t replica : sorted(facts.replicas)) {
      if (replica == state_.id) continue;
      const Follower* known = find(replica);
      followers.push_back(known != nullptr ? *known : Follower{.id = replica});
    }
    state_.followers = std::move(followers);
  }

  bool may_join(const Follower& follower) const {
    if (state_.is_waiting || contains(state_.isr, follower.id) ||
        contains(state_.maximal_isr(), follower.id))
      return false;
    const bool has_committed =
        follower.end_offset >= state_.high_watermark || !rules_.join_at_high_watermark;
    const bool has_found =
        follower.end_offset >= state_.epoch_start || !rules_.join_after_epoch_start;
    return has_committed && has_found && follower.is_eligible;
  }

  void propose(std::vector<int32_t> isr) {
    ProposeIsr proposal{state_.epoch, state_.partition_epoch, {}};
    for (const int32_t id : isr) {
      const Follower* follower = find(id);
      const bool is_new = follower != nullptr && !contains(state_.isr, id);
      proposal.isr.push_back({id, is_new ? follower->broker_epoch : -1});
    }
    state_.proposed.push_back(std::move(isr));
    state_.is_waiting = true;
    outputs_.emplace_back(std::move(proposal));
  }

  void commit() {
    if (state_.epoch < 0) return;
    const bool are_enough = static_cast<int32_t>(state_.isr.size()) >= state_.min_isr;
    if (!are_enough && rules_.commit_needs_min_isr) return;
    const std::vector<int32_t> needed = waited_for(state_, rules_);
    Offset offset = log_.end;
    for (const Follower& follower : state_.followers) {
      // A follower that keeps up but has not joined yet could never reach a high watermark that
      // does not wait for it.
      const bool is_about_to_join = follower.keeps_up && follower.is_eligible;
      if (contains(needed, follower.id) || is_about_to_join)
        offset = std::min(offset, follower.end_offset);
    }
    if (offset <= state_.high_watermark) return;
    state_.high_watermark = offset;
    outputs_.emplace_back(HighWatermark{offset});
  }

  LeaderState& state_;
  const ReplicationRules& rules_;
  const epochs::LogView& log_;
  LeaderOutputs outputs_;
};

}  // namespace

std::vector<int32_t> LeaderState::maximal_isr() const {
  std::vector<int32_t> all = isr;
  if (proposed.empty() && std::ranges::is_sorted(all)) return all;
  for (const std::vector<int32_t>& set : proposed) all.insert(all.end(), set.begin(), set.end());
  std::ranges::sort(all);
  const auto repeated = std::ranges::unique(all);
  all.erase(repeated.begin(), repeated.end());
  return all;
}

bool must_report_divergence(const ReplicationRules& rules, const epochs::EpochEnd& leaders,
                            Offset offset) {
  return rules.compare_epochs || leaders.end_offset < offset;
}

std::vector<int32_t> waited_for(const LeaderState& state, const ReplicationRules& rules) {
  return rules.maximal_isr ? state.maximal_isr() : state.isr;
}

LeaderOutputs step(LeaderState& state, const ReplicationRules& rules, const epochs::LogView& log,
                   const LeaderInput& input) {
  LeaderStep step(state, rules, log);
  std::visit([&step](const auto& typed) { step.on(typed); }, input);
  return step.take();
}

}  // namespace faultline::replication
