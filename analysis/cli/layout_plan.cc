// SPDX-License-Identifier: Apache-2.0
// `faultline layout plan`: sizes a cluster that does not exist yet.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/cli/files.h"
#include "analysis/cli/layout_input.h"
#include "analysis/layout/asked_plan.h"
#include "analysis/layout/page.h"
#include "analysis/layout/plan.h"
#include "analysis/support/output/shell_text.h"

namespace faultline::cli {

namespace {

constexpr std::string_view kNeedsTraffic = "--traffic is required, for example --traffic 200MB";

Exit plan_candidates(const LayoutOptions& options, const Console& console) {
  const auto reject = [&](const std::string& why) {
    return refuse(console, Exit::kBadUsage, why).error();
  };
  const auto combinations = candidates::combinations(options.vary);
  if (!combinations) return reject(combinations.error().detail);
  const bool draws_out = options.out.ends_with(".html") && options.page.empty();
  if (!options.out.empty() && !draws_out)
    return reject(
        "-o writes one plan, but --vary makes several; use the options of the one that you have "
        "chosen, or --page for the table");
  for (const candidates::Setting& setting : combinations->front())
    if (const std::string option = layout::option_named(setting.name);
        options.sizing.contains(option) && option != "--traffic")
      console.complain(fmt::format("faultline: warning: --vary {} replaces {} {}\n", setting.name,
                                   option, options.sizing.at(option)));
  const layout::CostsOf costs_of = profile_reader();
  std::vector<layout::Rated> all;
  for (const candidates::Settings& settings : *combinations) {
    const Result<layout::Told> told = layout::with_settings(options.sizing, settings);
    if (!told) return reject(told.error().detail);
    if (!told->contains("--traffic")) return reject(std::string(kNeedsTraffic));
    all.push_back(layout::rate_plan({.settings = settings}, *told, costs_of));
    if (const std::vector<std::string> assumed = layout::assumptions(*told); !assumed.empty())
      all.back().candidate.notes.push_back(fmt::format("assumed {}", fmt::join(assumed, " ")));
  }
  return show_candidates(all, options, draws_out ? options.out : options.page,
                         /*has_pictures=*/false, console);
}

}  // namespace

Exit layout_plan(const LayoutOptions& options, const Console& console) {
  if (!options.vary.empty()) return plan_candidates(options, console);
  if (!options.sizing.contains("--traffic"))
    return refuse(console, Exit::kBadUsage, std::string(kNeedsTraffic)).error();
  const layout::CostsOf costs_of = profile_reader();
  Result<layout::SizedPlan> plan = layout::plan_for(options.sizing, costs_of);
  if (!plan) return refuse(console, Exit::kBadUsage, plan.error().detail).error();
  auto& [needs, sizing] = *plan;
  candidates::Table table = layout::add_alternatives(options.sizing, costs_of, *plan);
  layout::add_details(needs, sizing);
  const std::vector<std::string> assumed = layout::assumptions(options.sizing, sizing.disk_size);
  console.print(options.json ? sizing_json(needs, sizing, assumed)
                             : sizing_text(needs, sizing, assumed));
  if (!options.json && table.candidates.size() > 1)
    console.print("\nthis plan, and cheaper ones with other options\n" + layout::table_text(table));
  if (!options.page.empty() &&
      !save(options.page, Content::kPage, layout::page_html(table, {}), console))
    return Exit::kNoInput;
  if (!options.json) {
    const std::string command =
        creation_command(needs, sizing, options.out.empty() ? "plan.json" : options.out);
    console.print(fmt::format(
        "\nto create the topic as planned (brokers take turns among the racks){}:\n  {}\n",
        options.out.empty() && command.contains("plan.json") ? ",\nadd -o plan.json, and run" : "",
        command));
  }
  if (options.out.empty()) return Exit::kHeld;
  const layout::Cluster& cluster = sizing.cluster;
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
