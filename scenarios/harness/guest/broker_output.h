// SPDX-License-Identifier: Apache-2.0
// The log of Apache Kafka: how it is configured, and how to find the error in it.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>

namespace faultline::scenarios {

// Returns names and contents of the files that configure log4j. `levels` is Cluster::log_levels.
std::map<std::string, std::string> log_settings(std::span<const std::string> levels);

// Returns the line that best explains why a broker has ended: the last Java exception with its
// innermost cause, else the last error, else the last line.
std::string error_in(std::string_view output);

}  // namespace faultline::scenarios
