// SPDX-License-Identifier: Apache-2.0
// SiteEvents: hands each event of a run with two sites to the site that it concerns, with the node
// numbers of that site. No other code of the checkers translates them.
#pragma once

#include <map>
#include <optional>

#include "scenarios/harness/schema/scenario.h"
#include "sim/trace/event_log.h"

namespace faultline::scenarios {

// A program numbers its clients of the other site's cluster from here.
inline constexpr uint64_t kFarClients = uint64_t{0xfa2} << 32;

class SiteEvents {
 public:
  explicit SiteEvents(const Scenario& whole);

  size_t site_of(const EventHeader& header) const;
  // Returns the event as this site sees it, if it does. Both see the life of an application.
  std::optional<sim::EventView> seen_at(size_t site, sim::EventView event) const;

 private:
  bool is_far(const EventHeader& header) const;

  std::map<int32_t, int32_t> visitors_;  // the number of each application at the other site
};

}  // namespace faultline::scenarios
