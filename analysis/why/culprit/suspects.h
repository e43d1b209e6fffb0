// SPDX-License-Identifier: Apache-2.0
// The searches of find_culprit(), one for each kind of node. They are not checkers: after losses
// that the settings permit, a correct node can take such a step, too. So they only explain a
// failure that a checker has found. Each returns its first suspect.
#pragma once

#include <optional>

#include "analysis/why/culprit/culprit.h"

namespace faultline::why {

// A leader appends a batch that it must reject, or a producer breaks the rules of idempotence.
std::optional<Decision> suspect_of_writes(const RunEvents& events, const Failure& failure);
// A coordinator loads something other than its predecessor has stored, or ends a transaction
// differently from what its producer requests or learns.
std::optional<Decision> suspect_of_coordinators(const RunEvents& events, const Failure& failure);
// The controllers leave a partition in a state that does not fit the states of its brokers.
std::optional<Decision> suspect_of_controllers(const RunEvents& events, const Failure& failure);

// A step is overdue if everything that it needs has been there for this long.
inline constexpr int64_t kPatienceNs = 5'000'000'000;
// Return the step that is overdue when the failure shows.
std::optional<Decision> awaited_by_partitions(const RunEvents& events, const Failure& failure);
std::optional<Decision> awaited_by_clients(const RunEvents& events, const Failure& failure);

}  // namespace faultline::why
