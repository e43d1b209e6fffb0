// SPDX-License-Identifier: Apache-2.0
#include "analysis/cli/files.h"

#include <fmt/format.h>

#include "analysis/explain/why/recorded_run.h"
#include "analysis/search/outcome.h"
#include "scenarios/harness/schema/parse.h"
#include "scenarios/harness/schema/software.h"

namespace faultline::cli {

std::expected<scenarios::Scenario, Exit> load_scenario(const Source& source,
                                                       std::span<const std::string> sets,
                                                       const Console& console,
                                                       const std::string& plan) {
  if (const auto usable = require_scenario(source, console); !usable)
    return std::unexpected(usable.error());
  scenarios::PlanText plan_text{.text = {}, .file_name = plan};
  if (!plan.empty()) {
    Result<std::string> read = read_file(plan);
    if (!read) {
      console.complain(fmt::format("faultline: cannot read {}: {}\n", plan, read.error().detail));
      return std::unexpected(Exit::kNoInput);
    }
    if (is_written_as(Content::kRun, *read)) {
      console.complain(fmt::format("faultline: {} is a recorded run, not a fault plan\n", plan));
      return std::unexpected(Exit::kBadUsage);
    }
    plan_text.text = std::move(*read);
  }
  auto overrides = app_overrides(console);
  if (!overrides) return std::unexpected(overrides.error());
  for (const std::string& set : sets) overrides->push_back(scenarios::parse_override(set));
  // A plan holds what these keys have drawn, and replaces them wherever they are set.
  constexpr std::string_view kDrawing[] = {"faults.episodes", "faults.random.clusters",
                                           "faults.random.workloads", "faults.random.releases"};
  if (!plan.empty())
    std::erase_if(*overrides,
                  [&](const auto& each) { return std::ranges::count(kDrawing, each.path) > 0; });
  auto outcome = scenarios::parse_scenario(source.scenario, source.path, *overrides,
                                           plan.empty() ? nullptr : &plan_text, read_file);
  if (console.applications.allow_commands)
    std::erase_if(outcome.diagnostics,
                  [](const auto& each) { return each.message == scenarios::kGuardedWarning; });
  else
    for (const std::string& name : scenarios::guarded_settings(outcome.scenario.cluster))
      outcome.scenario.cluster.config.erase(name);
  console.complain(outcome.to_string());
  if (!outcome.ok()) return std::unexpected(Exit::kBadUsage);
  if (source.run && std::ranges::count(*overrides, "seed", &scenarios::Override::path) == 0)
    outcome.scenario.seed = source.run->info.seed;
  return with_applications(std::move(outcome.scenario), console);
}

std::expected<scenarios::Scenario, Exit> load_scenario(const std::string& path,
                                                       std::span<const std::string> sets,
                                                       const Console& console,
                                                       const std::string& plan) {
  const auto source = read_source(path, console);
  if (!source) return std::unexpected(source.error());
  return load_scenario(*source, sets, console, plan);
}

std::expected<Past, Exit> load_past(const std::string& path, std::optional<uint64_t> seed,
                                    const Console& console, std::span<const std::string> sets) {
  const auto source = read_source(path, console);
  if (!source) return std::unexpected(source.error());
  const std::optional<sim::RunFile>& run = source->run;
  if (!run || !sets.empty()) {
    auto scenario = load_scenario(*source, sets, console);
    if (!scenario) return std::unexpected(scenario.error());
    const uint64_t own_seed = scenario->seed;
    return Past{std::move(*scenario), seed.value_or(own_seed)};
  }
  const auto refuse = [&](const std::string& why) {
    console.complain(why);
    return std::unexpected(Exit::kBadUsage);
  };
  if (seed && *seed != run->info.seed)
    return refuse(fmt::format("faultline: {} was recorded with seed {}; leave out --seed\n", path,
                              run->info.seed));
  if (const auto usable = require_scenario(*source, console); !usable)
    return std::unexpected(usable.error());
  Result<scenarios::Scenario> scenario = why::scenario_of(*run, path);
  if (!scenario) return refuse(scenario.error().detail);
  warn_of_unplayed_options(run->info.scenario, path, console);
  auto permitted = with_applications(std::move(*scenario), console);
  if (!permitted) return std::unexpected(permitted.error());
  return Past{std::move(*permitted), run->info.seed, search::failure_in(run->info)};
}

}  // namespace faultline::cli
