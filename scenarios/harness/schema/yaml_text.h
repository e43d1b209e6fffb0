// SPDX-License-Identifier: Apache-2.0
// Writes a scenario in the format that the name of its file asks for.
#pragma once

#include <string>
#include <string_view>

namespace faultline::scenarios {

// Returns `json`, or the same values as YAML if the name ends with .yaml or .yml.
std::string text_for(std::string_view file_name, std::string_view json);

// Returns whether text_for() could have written this YAML.
bool is_written_yaml(std::string_view text);

}  // namespace faultline::scenarios
