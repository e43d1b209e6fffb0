// SPDX-License-Identifier: Apache-2.0
// Time limits for the phases of a run that the scenario does not set. They are the same in the
// simulator and on real nodes.
#pragma once

#include "broker/base/time.h"

namespace faultline::scenarios {

constexpr Duration kSetUpMax = seconds(60);
constexpr Duration kLargeSetUpMax = seconds(600);  // with very many partitions
constexpr Duration kTail = seconds(5);  // how long producers continue after the settle time
constexpr Duration kOperationBound = seconds(10);
// Time for producers to send what they have buffered, perhaps one record at a time with a flush for
// each.
constexpr Duration kFlushMax = seconds(300);
constexpr Duration kAuditMax = seconds(300);  // granted again while the audit makes progress

}  // namespace faultline::scenarios
