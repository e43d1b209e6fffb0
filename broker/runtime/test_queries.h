// SPDX-License-Identifier: Apache-2.0
// What the control address of a test cluster answers, as commands. They are for the Python module,
// which runs the processes of its brokers itself.
#pragma once

#include <span>
#include <string>

#include "broker/base/result.h"

namespace faultline {

// `arguments` are those after --test-query:
//
//   wait GOAL SETTINGS HOST:PORT...   as POST /wait. SETTINGS is a file for ClientSettings, or
//   empty triggered FILE                    the failed requests in a file of SharedErrors, as JSON
//
// Returns what to print. Fails with a sentence, and with kTimedOut if the goal is not reached.
Result<std::string> answer_test_query(std::span<const char* const> arguments);

}  // namespace faultline
