// SPDX-License-Identifier: Apache-2.0
// Signals between the threads and processes of a guest. The kernel delivers them when the thread
// runs; the functions here only end the wait of the thread.
#pragma once

#include "sim/guest/calls/thread.h"

namespace faultline::guest {

// Sends a signal to `thread`, or if that is null, to any thread that can take it. Returns false if
// the process has ended.
bool send_signal(Process& process, Thread* thread, int signal);

// Returns whether one of `signals` is pending for the thread, which blocks it.
bool has_pending(const Thread& thread, uint64_t signals);
// Returns whether the process neither catches nor ignores the signal.
bool has_default_action(const Process& process, int signal);

}  // namespace faultline::guest
