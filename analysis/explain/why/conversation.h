// SPDX-License-Identifier: Apache-2.0
// Tells what a real program asked and was told around a failure: its last good exchange, and the
// exchanges that followed, with repeats folded and beside its own output.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "analysis/explain/why/explain.h"
#include "analysis/explain/why/run_events.h"
#include "broker/history/requests.h"

namespace faultline::why {

struct Scene {
  std::string client;
  std::optional<check::Activity> activity{};  // none: any
  TopicPartition partition{};                 // no topic: all
  int64_t since_ns = 0;                       // when its trouble began
  int64_t to_ns = 0;
  EventId proof = 0;  // this exchange decides, and is never folded or dropped
};

// Returns at most about 20 steps, in order; none if the client has sent no request.
std::vector<ChainStep> tell_conversation(const RunEvents& events, const Scene& scene);

// Returns "acks=-1; orders-0 NOT_LEADER_OR_FOLLOWER leader_id=2".
std::string parts_text(std::span<const history::MessagePart> parts);

}  // namespace faultline::why
