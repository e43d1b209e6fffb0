// SPDX-License-Identifier: Apache-2.0
// Finds a client library on this machine, and prepares the shipped driver for it (drivers/).
#pragma once

#include <filesystem>
#include <string_view>

#include "scenarios/harness/guest/broker_software.h"

namespace faultline::real {

// Returns the command that starts the driver, without its arguments. `library` is a value of the
// key `library`; drivers are stored in `cache`. If the library is missing, the error has the
// command that installs it.
Result<scenarios::BrokerSoftware> find_driver(std::string_view library,
                                              const std::filesystem::path& cache);

// Returns the names of the libraries in a folder.
std::vector<std::string> libraries_in(const std::string& folder);

}  // namespace faultline::real
