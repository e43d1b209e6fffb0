// SPDX-License-Identifier: Apache-2.0
// GuestProgram: an unmodified program of this machine as the process of a simulated node. Each of
// its threads has a fiber. The fiber lets the real thread run, alone, until it makes a system call
// whose result could depend on the real world. The fiber answers the call from the Env, charges its
// price and yields. So the chooser picks the next thread as it picks any other fiber, and idle time
// is skipped.
#pragma once

#include <memory>

#include "sim/guest/calls/options.h"
#include "sim/node/node.h"

namespace faultline::guest {

// If `observer` is null, a program that exits with a code other than 0 is restarted.
std::unique_ptr<sim::Program> make_guest_program(Env& env, Options options,
                                                 std::unique_ptr<GuestObserver> observer);

// Sends a signal to the first process of a program that make_guest_program() has returned.
void signal_guest(sim::Program& program, int signal);

}  // namespace faultline::guest
