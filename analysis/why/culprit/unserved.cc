// SPDX-License-Identifier: Apache-2.0
// Finds what clients are waiting for although the partitions work: a transaction or a rebalance
// that its coordinator does not end, or a request that is rejected again and again.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "analysis/why/culprit/reader.h"
#include "analysis/why/culprit/suspects.h"
#include "broker/server/server_events.h"

namespace faultline::why {
namespace {

using namespace history;

constexpr int kRefusalsMin = 5;  // fewer are normal while a leader or coordinator changes

class ServiceReader : public FaultAwareReader {
 public:
  using FaultAwareReader::on;

  ServiceReader(const RunEvents& events, const check::Subject& subject)
      : FaultAwareReader(events), subject_(subject) {}

  std::optional<Decision> search(uint64_t last) {
    for (uint64_t index = 0; index <= last && index < events_.size(); ++index) {
      read(*this, index);
      if (const auto refused = events_.as<server::RequestRefused>(index)) note(*refused);
    }
    std::optional<Decision> oldest;
    for (const auto& [key, wait] : waits_) {
      const bool is_refusal = wait.refusals > 0;
      const bool goes_on = wait.refusals >= kRefusalsMin && now_ns() - wait.last_ns < kPatienceNs;
      if (is_refusal ? !goes_on : has_faults()) continue;
      const int64_t since_ns =
          is_refusal ? wait.due_ns : std::max(wait.due_ns, events_.header(last_healed()).time_ns);
      if (now_ns() - since_ns < kPatienceNs) continue;
      if (!oldest || wait.step.index < oldest->index) oldest = wait.step;
    }
    return oldest;
  }

  void on(const TransactionDecided& event) {
    if (event.progress == TransactionDecided::kWriting) return;
    const std::string key = "transaction " + event.id;
    if (event.phase == "Ongoing" && waits_.contains(key)) return;
    waits_.erase(key);
    if (event.phase == "Ongoing")
      await(key, int64_t{event.timeout_ms} * 1'000'000,
            fmt::format("does not abort the transaction of {} after its timeout of {} ms", event.id,
                        event.timeout_ms));
    if (event.phase.starts_with("Prepare"))
      await(key, 0,
            fmt::format("does not complete the transaction of {}, which is in state {}", event.id,
                        event.phase));
  }

  void on(const GroupDecided& event) {
    if (subject_.name != "group " + event.group || event.after.phase == event.before.phase) return;
    waits_.erase("rebalance");
    if (event.after.phase.ends_with("Rebalance"))
      await("rebalance", 0,
            fmt::format("keeps group {} in state {}", event.group, event.after.phase));
  }
  void on(const GroupRefused& event) {
    if (subject_.name == "group " + event.group)
      refuse("member " + name(),
             fmt::format("gets {} for each {} request", event.error, event.request));
  }
  void on(const GroupAssigned&) { waits_.erase("member " + name()); }
  void on(const BrokerAcked& event) {
    if (id_of(event) == subject_.partition) waits_.erase("Produce");
  }
  void on(const Polled& event) {
    if (id_of(event) == subject_.partition && !event.records.empty()) waits_.erase("Fetch");
  }

 private:
  struct Wait {
    Decision step;
    int64_t due_ns = 0;
    int refusals = 0;     // 0: a step of a coordinator is awaited
    int64_t last_ns = 0;  // of the last refusal
  };

  void await(const std::string& key, int64_t within_ns, std::string what) {
    Wait& wait = waits_[key] = {wrong_step(index_, name(), std::move(what)), now_ns() + within_ns};
    wait.step.is_omission = true;
  }
  void refuse(const std::string& key, std::string what) {
    const auto known = waits_.find(key);
    if (known == waits_.end() || known->second.step.what != what) await(key, 0, std::move(what));
    ++waits_[key].refusals;
    waits_[key].last_ns = now_ns();
  }
  void note(const server::RequestRefused& event) {
    if (id_of(event) != subject_.partition) return;
    refuse(event.api,
           fmt::format("rejects {} requests for {} with {}{}{}", event.api, name_of(event),
                       event.error, event.detail.empty() ? "" : ": ", event.detail));
  }

  const check::Subject& subject_;
  std::map<std::string, Wait> waits_;  // by what is waiting
};

}  // namespace

std::optional<Decision> awaited_by_clients(const RunEvents& events, const Failure& failure) {
  return ServiceReader(events, failure.finding.subject).search(failure.last);
}

}  // namespace faultline::why
