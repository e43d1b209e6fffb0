// SPDX-License-Identifier: Apache-2.0
// One heartbeat of a member of a share group, or the end of a member, as a pure step: it changes
// the group through records, which the caller writes before it responds.
#pragma once

#include <optional>
#include <string>

#include "broker/base/time.h"
#include "broker/groups/core/consumer/consumer_step.h"
#include "broker/groups/core/share/share_group.h"
#include "broker/wire/messages/share_group_heartbeat.h"

namespace faultline::groups::share {

struct ShareConfig {
  Duration session_timeout = milliseconds(45'000);     // group.share.session.timeout.ms
  Duration heartbeat_interval = milliseconds(5'000);   // group.share.heartbeat.interval.ms
  int32_t max_size = 200;                              // group.share.max.size
  Duration assignment_interval = milliseconds(1'000);  // group.share.assignment.interval.ms
};

struct Context {
  ShareConfig config;
  const consumer::Topics& topics;
  int64_t wall_ms = 0;
  bool assign_at_once = true;  // see ConsumerRules
};

struct Effects {
  wire::ShareGroupHeartbeatResponse response;
  Records records;
  bool has_left = false;
};

// Returns the response. If it contains an error, the group has not changed.
Effects heartbeat(Group& group, const Context& context, const consumer::Caller& caller,
                  const wire::ShareGroupHeartbeatRequest& request);
// Creates the group if it is new, and remembers partitions that an administrator has given it.
Records start(Group& group, const consumer::Topics& topics, Partitions partitions);
// Removes a member that has been silent for too long.
Records remove(Group& group, const Context& context, const std::string& member_id);

}  // namespace faultline::groups::share
