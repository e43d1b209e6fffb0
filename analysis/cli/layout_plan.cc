// SPDX-License-Identifier: Apache-2.0
// `faultline layout plan`: sizes a cluster that does not exist yet.
#include <fmt/format.h>

#include "analysis/cli/files.h"
#include "analysis/cli/layout_input.h"
#include "analysis/layout/asked_plan.h"
#include "analysis/layout/plan.h"
#include "analysis/support/output/shell_text.h"

namespace faultline::cli {

Exit layout_plan(const LayoutOptions& options, const Console& console) {
  const auto models = read_profile(layout::text_of(options.sizing, "--profile"), console);
  if (!models) return models.error();
  const Result<layout::Needs> needs = layout::read_needs(options.sizing, models->cpu.costs);
  if (!needs) return refuse(console, Exit::kBadUsage, needs.error().detail).error();
  const Result<layout::Sizing> sizing = layout::size_cluster(*needs);
  if (!sizing) return refuse(console, Exit::kBadUsage, sizing.error().detail).error();
  const std::vector<std::string> assumed = layout::assumptions(options.sizing, *sizing);
  console.print(options.json ? sizing_json(*needs, *sizing, assumed)
                             : sizing_text(*needs, *sizing, assumed));
  if (!options.json) {
    const std::string command =
        creation_command(*needs, *sizing, options.out.empty() ? "plan.json" : options.out);
    console.print(fmt::format(
        "\nto create the topic as planned (brokers take turns among the racks){}:\n  {}\n",
        options.out.empty() && command.contains("plan.json") ? ",\nadd -o plan.json, and run" : "",
        command));
  }
  if (options.out.empty()) return Exit::kHeld;
  const layout::Cluster& cluster = sizing->cluster;
  const std::string text = layout::layout_json(cluster, cluster.lists, cluster.is_alive);
  if (!save(options.out, Content::kLayout, text, console)) return Exit::kNoInput;
  if (!options.json)
    console.print(
        fmt::format("\nwrote {0}\n"
                    "  simulate its failure   faultline report {1}\n"
                    "  rate all failures      faultline layout score {1}\n"
                    "  edit it as a scenario  faultline init cluster.yaml --template {1}\n",
                    options.out, shell_quoted(options.out)));
  return Exit::kHeld;
}

}  // namespace faultline::cli
