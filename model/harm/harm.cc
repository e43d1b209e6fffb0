// SPDX-License-Identifier: Apache-2.0
#include "model/harm/harm.h"

#include <fmt/format.h>

namespace faultline::check {

std::string HarmKind::text(std::string_view amount) const {
  return fmt::format("{} {}{} {}", amount, noun, amount == "1" ? "" : "s", rest);
}

std::string harm_json(const Harm& harm) {
  std::string json;
  for (const HarmKind& kind : kHarmKinds)
    json += fmt::format(R"({}"{}":{})", json.empty() ? "{" : ",", kind.key, harm.*kind.count);
  return json + "}";
}

}  // namespace faultline::check
