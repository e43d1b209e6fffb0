// SPDX-License-Identifier: Apache-2.0
// WireRequests: records the requests and responses of a program (broker/history/requests.h). It
// copies only the fields on its list, so payloads and credentials stay out of the history.
#pragma once

#include <set>
#include <span>
#include <string>

#include "broker/env/probe.h"
#include "broker/history/requests.h"
#include "scenarios/harness/guest/wire_names.h"

namespace faultline::scenarios {

class WireRequests final : public WireListener {
 public:
  // `hosts`: the names of the nodes, from node 1 on. All references must outlive this object.
  WireRequests(Probe& probe, uint64_t entity, const WireNames& names,
               std::span<const std::string> hosts)
      : probe_(probe), entity_(entity), names_(names), hosts_(hosts) {}

  void on_request(const Exchange& exchange, const Slice& body) override;
  void on_answer(const Exchange& exchange, const Slice& body) override;
  void on_disconnect(int32_t node, bool is_by_client,
                     const std::vector<int64_t>& unanswered) override;

 private:
  history::ProgramMessage message_of(const Exchange& exchange, const Slice& body,
                                     bool is_request) const;

  Probe& probe_;
  const uint64_t entity_;
  const WireNames& names_;
  const std::span<const std::string> hosts_;
  std::set<int64_t> awaited_;  // exchanges
};

}  // namespace faultline::scenarios
