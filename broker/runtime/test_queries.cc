// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/test_queries.h"

#include "broker/env/silent_probe.h"
#include "broker/runtime/client_settings.h"
#include "broker/runtime/cluster_options.h"
#include "broker/runtime/test_control.h"
#include "broker/runtime/test_wait.h"

namespace faultline {

Result<std::string> answer_test_query(std::span<const char* const> arguments) {
  const std::string_view query = arguments.empty() ? "" : arguments.front();
  if (query == "triggered" && arguments.size() == 2) {
    TRY_ASSIGN(const auto requests, SharedErrors::read_triggered(arguments[1]));
    return triggered_as_json(requests) + "\n";
  }
  if (query != "wait" || arguments.size() < 4)
    return fail(ErrorCode::kInvalidArgument,
                "--test-query: expected `wait GOAL SETTINGS HOST:PORT...` or `triggered FILE`");
  TRY_ASSIGN(const WaitGoal goal, parse_wait_goal(arguments[1]));
  TRY_ASSIGN(const ClientSettings settings, ClientSettings::read(arguments[2]));
  std::vector<Endpoint> brokers;
  for (const char* address : arguments.subspan(3)) {
    TRY_ASSIGN(brokers.emplace_back(), parse_endpoint(address));
  }
  SilentProbe probe;
  TRY_ASSIGN(const std::unique_ptr<RealEnv> real, RealEnv::create({.disk_root = "/"}, probe));
  TRY(real->loop().run(wait_for_goal(&real->env(), brokers, settings.security(), goal)));
  return std::string();
}

}  // namespace faultline
