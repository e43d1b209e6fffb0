// SPDX-License-Identifier: Apache-2.0
// Reports the producers, open transactions and epochs that a log has derived from its batches.
#pragma once

#include "broker/env/probe.h"
#include "broker/log/log_state.h"

namespace faultline::log {

// Emits history::LogRebuilt. Call it after a recovery or a truncation.
void emit_rebuilt_state(Probe& probe, const LogState& log);

}  // namespace faultline::log
