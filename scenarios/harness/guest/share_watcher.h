// SPDX-License-Identifier: Apache-2.0
// ShareWatcher: reads what a real broker does for share groups: from the requests of their members,
// and from its own requests to the share coordinator.
#pragma once

#include <map>
#include <string>

#include "broker/env/env.h"
#include "scenarios/harness/guest/metadata_watcher.h"
#include "scenarios/harness/guest/share_deliveries.h"
#include "scenarios/harness/guest/wire_tap.h"

namespace faultline::scenarios {

class ShareWatcher final : public WireListener {
 public:
  // All references must outlive this object.
  ShareWatcher(Probe& probe, Clock& clock, const Scenario& scenario,
               const MetadataWatcher& metadata, const LogWatcher& logs,
               AllShareDeliveries& deliveries)
      : probe_(probe),
        clock_(clock),
        scenario_(scenario),
        metadata_(metadata),
        logs_(logs),
        deliveries_(deliveries) {}

  void on_request(const Exchange& exchange, const Slice& body) override;
  void on_answer(const Exchange& exchange, const Slice& body) override;
  // Listens to the connections that the broker has opened.
  WireListener& own_requests() { return own_; }

 private:
  static constexpr Duration kAbandonedAfter = seconds(10);  // a request without a response
  using Place = AllShareDeliveries::key_type;
  struct Request {
    std::string group;
    std::string member;
    Instant asked;
    std::map<TopicPartition, std::vector<wire::AcknowledgementBatch>> verdicts;
    std::map<TopicPartition, Offset> starts;  // of the logs, when it arrived
    std::map<Place, LeaderEpoch> epochs;      // of the places in read_, when it arrived
  };
  struct OwnRequests final : WireListener {
    explicit OwnRequests(ShareWatcher& owner) : watcher(owner) {}
    void on_request(const Exchange& exchange, const Slice& body) override;
    void on_answer(const Exchange& exchange, const Slice& body) override;
    ShareWatcher& watcher;
    std::map<uint64_t, Slice> bodies;  // by the number of their exchange
  };

  template <class Message>
  void note_verdicts(const Exchange& exchange, const Slice& body);
  void on_fetched(Request& request, const Exchange& exchange, const Slice& body);
  void on_read(const Exchange& exchange, const Slice& asked, const Slice& body);
  void on_written(const Exchange& exchange, const Slice& asked, const Slice& body);
  void store(const Place& place, Offset start, std::span<const wire::ShareStateBatch> states);
  void begin(const Place& place, Offset start);
  Place place_of(const std::string& group, const Uuid& topic, int32_t partition) const;
  LeaderEpoch epoch_of(const Place& place) const;
  int64_t setting(const std::string& group, const std::string& name) const;
  ShareDeliveries::Leader leader() const { return {probe_, metadata_.node_id(), clock_.now()}; }

  Probe& probe_;
  Clock& clock_;
  const Scenario& scenario_;
  const MetadataWatcher& metadata_;
  const LogWatcher& logs_;
  AllShareDeliveries& deliveries_;
  OwnRequests own_{*this};
  std::map<uint64_t, Request> requests_;  // by the number of their exchange
  std::map<Place, LeaderEpoch> begun_;
  std::map<Place, LeaderEpoch> read_;  // from a coordinator, by a request with this epoch
};

}  // namespace faultline::scenarios
