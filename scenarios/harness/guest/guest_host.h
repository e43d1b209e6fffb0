// SPDX-License-Identifier: Apache-2.0
// GuestHost: runs the commands of applications, and brokers that are not this project's own, as
// guests of the simulator.
#pragma once

#include <functional>
#include <utility>

#include "scenarios/harness/guest/broker_software.h"
#include "scenarios/harness/programs/applications.h"

namespace faultline::scenarios {

class GuestHost final : public ApplicationHost {
 public:
  enum class Commands : uint8_t { kRefused, kAllowed };
  // `find` may be empty: then only this project's own brokers run. For `is_interrupted`, see
  // guest::Options.
  explicit GuestHost(Commands commands = Commands::kAllowed, FindSoftware find = {},
                     std::function<bool()> is_interrupted = {})
      : commands_(commands), find_(std::move(find)), is_interrupted_(std::move(is_interrupted)) {}

  bool may_run_commands() const override { return commands_ == Commands::kAllowed; }
  std::string why_no_brokers(const std::string& software) const override;
  std::string why_no_library(const Client& client) const override;
  std::string why_no_plugins(const Scenario& scenario) const override;
  std::string properties_of(const Scenario& scenario, size_t index) const override;
  std::unique_ptr<RunningApplications> begin(const Scenario& scenario, RunSignals& signals,
                                             RunningApplications* first) const override;

 private:
  const Commands commands_;
  const FindSoftware find_;
  const std::function<bool()> is_interrupted_;
};

}  // namespace faultline::scenarios
