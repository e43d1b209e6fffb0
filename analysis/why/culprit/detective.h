// SPDX-License-Identifier: Apache-2.0
// Detective: the base of the searches in suspects.h. It follows events and traffic up to the
// failure, and knows the state of the cluster just before each of them. Besides on(event), a
// derived class may have these for each type of request:
//
//     on_sent(request)                    the client writes it
//     on_received(request)                the server begins to handle it
//     on_answered(request, response)      the server writes the response
//     on_delivered(request, response)     the client reads it
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/why/culprit/cluster_state.h"
#include "analysis/why/culprit/reader.h"
#include "analysis/why/culprit/suspects.h"
#include "broker/wire/error_codes.h"

namespace faultline::why {

// A step is overdue if everything that it needs has been there for this long.
inline constexpr int64_t kPatienceNs = 5'000'000'000;

class Detective : public Reader {
 public:
  Detective(const RunEvents& events, const Failure& failure)
      : Reader(events), failure_(failure), subject_(failure.finding.subject), cluster_(events) {}

  // Reads up to the failure, or until there is a suspect, which it returns. `derived` is this
  // object; it gets the requests of these types.
  template <class... Requests, class Derived>
  std::optional<Decision> search(Derived& derived) {
    const std::vector<Passage>& passages = failure_.traffic.passages;
    auto passage = passages.begin();
    const uint64_t last = last_event_of(events_, failure_);
    for (uint64_t index = 0; index <= last; ++index) {
      for (; passage != passages.end() && passage->before <= index; ++passage) {
        begin(*passage);
        (pass<Requests>(derived, passage->stage), ...);
        if constexpr (requires { derived.on_passage(*passage); }) derived.on_passage(*passage);
        cluster_.read(*passage, exchange());
      }
      if (suspect_) break;
      read(derived, index);
      if constexpr (requires { derived.on_event(); }) derived.on_event();
      note_event();
    }
    return suspect_;
  }

 protected:
  using Error = wire::KafkaError;

  // The exchange of the present request or response.
  const Exchange& exchange() const { return *exchange_; }
  // Returns the server's replica, or null if it has changed other than by appends and commits while
  // the request was handled. The response may then be about any of its states.
  const Replica* steady_replica(const TopicPartition& id) const;

  // Returns the present step as a wrong one.
  Decision this_step(std::string what = {}) const;
  Decision wrong_step(uint64_t index, std::string who, std::string what) const;
  // Blames the node of the present step, unless `what` is empty or there is a suspect already.
  void suspect(std::string what);
  // Returns the omission, if it has lasted for kPatienceNs after `since` plus `within_ns`.
  std::optional<Decision> owed(const Decision& since, std::string who, std::string what,
                               int64_t within_ns = 0) const;
  std::optional<Decision> owed(uint64_t since, std::string who, std::string what) const;

  bool has_faults() const { return !faults_.empty(); }
  // Returns the event at which the last fault ended, or the first event of the run.
  uint64_t last_healed() const { return last_healed_; }
  // Returns whether no fault has been active for kPatienceNs plus `longer_ns`.
  bool is_calm(int64_t longer_ns = 0) const;
  bool is_subject_group(const std::string& group) const {
    return subject_.name == "group " + group;
  }

  const Failure& failure_;
  const check::Subject& subject_;
  ClusterState cluster_;
  std::optional<Decision> suspect_;

 private:
  void begin(const Passage& passage);
  void note_event();

  template <class Request, class Derived>
  void pass(Derived& derived, Passage::Stage stage) {
    if (exchange().api != Request::kKey) return;
    const auto request = Codec<Request>::decode(exchange().request, exchange().version);
    if (!request) return;
    if constexpr (requires { derived.on_sent(*request); })
      if (stage == Passage::kSent) derived.on_sent(*request);
    if constexpr (requires { derived.on_received(*request); })
      if (stage == Passage::kReceived) derived.on_received(*request);
    if (stage < Passage::kAnswered || !exchange().response) return;
    const auto response =
        Codec<typename Request::Response>::decode(*exchange().response, exchange().version);
    if (!response) return;
    if constexpr (requires { derived.on_answered(*request, *response); })
      if (stage == Passage::kAnswered) derived.on_answered(*request, *response);
    if constexpr (requires { derived.on_delivered(*request, *response); })
      if (stage == Passage::kDelivered) derived.on_delivered(*request, *response);
  }

  const Exchange* exchange_ = nullptr;
  std::set<uint32_t> faults_;
  uint64_t last_healed_ = 0;
};

}  // namespace faultline::why
