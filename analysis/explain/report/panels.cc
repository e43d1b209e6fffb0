// SPDX-License-Identifier: Apache-2.0
#include "analysis/explain/report/panels.h"

#include <algorithm>
#include <numeric>
#include <ranges>

#include <fmt/format.h>

namespace faultline::report {

namespace {

using check::Timeline;
using Measure = Timeline::Measure;
using Unit = Panel::Unit;

constexpr size_t kColours = 8;

// Adds a curve with one member of each step.
void add_total(Panel& panel, const Timeline& timeline, int64_t Timeline::Step::* member,
               std::string name, std::string style) {
  Panel::Curve& curve = panel.curves.emplace_back(
      Panel::Curve{std::move(name), std::move(style), timeline.step_ns, {}});
  for (const Timeline::Step& step : timeline.steps) {
    int64_t value = step.*member;
    if (panel.unit == Unit::kRate) value = value * 1000 / (timeline.step_ns / check::kSecondNs);
    if (panel.unit == Unit::kBytes) value /= timeline.step_ns / check::kSecondNs;
    curve.values.push_back(panel.unit == Unit::kTime && value == 0 ? -1 : value);  // no ack
  }
}

// Adds a curve for each broker or group. Leaves out the start-up, in which new groups catch up.
void add_series(Panel& panel, const check::CheckReport& report, Measure measure) {
  const Timeline& timeline = report.timeline;
  if (!timeline.series.contains(measure)) return;
  const int64_t started_ns = start_up_ns(report);
  for (auto [name, values] : timeline.series.at(measure)) {
    values.resize(measure == Measure::kSpace ? values.size() : timeline.steps.size());
    int64_t time_ns = 0;
    for (int64_t& value : values) {
      if (measure >= Measure::kCardIn)
        value = std::min<int64_t>(value * 1'000'000 / timeline.step_ns, 1000);
      if (panel.unit == Unit::kShare  ? time_ns < std::max(report.load.measured_from_ns, started_ns)
          : panel.unit == Unit::kTime ? value == 0
                                      : time_ns < started_ns)
        value = -1;
      time_ns += timeline.step_ns;
    }
    values.resize(timeline.steps.size(), -1);
    panel.curves.push_back({name, {}, timeline.step_ns, std::move(values)});
  }
}

// Returns the names that get a colour, in their natural order. If there are too many, each panel in
// turn chooses its highest curve.
std::vector<std::string> coloured_names(const std::vector<Panel*>& panels) {
  std::vector<std::string> names;
  const auto is_new = [&](const Panel::Curve& curve) {
    return std::ranges::count(names, curve.name) == 0;
  };
  for (size_t before = SIZE_MAX; before != names.size() && names.size() <= kColours;) {
    before = names.size();
    for (const Panel* panel : panels) {
      auto rest = panel->curves | std::views::filter(is_new);
      const auto highest = std::ranges::max_element(rest, {}, [](const Panel::Curve& curve) {
        return std::reduce(curve.values.begin(), curve.values.end());
      });
      if (highest != rest.end()) names.push_back(highest->name);
    }
  }
  if (names.size() > kColours) names.resize(kColours - 1);
  std::ranges::sort(names, {},
                    [](const std::string& name) { return std::pair(name.size(), name); });
  return names;
}

// Gives each name the same colour in all panels. Those without one share the last, as their upper
// edge.
void colour(const std::vector<Panel*>& panels) {
  const std::vector<std::string> names = coloured_names(panels);
  for (Panel* panel : panels) {
    std::vector<Panel::Curve> rest = std::exchange(panel->curves, {});
    for (size_t i = 0; i < names.size(); ++i) {
      const auto own = std::ranges::find(rest, names[i], &Panel::Curve::name);
      if (own == rest.end()) continue;
      panel->curves.emplace_back(std::move(*own)).style = fmt::format("c{}", i);
      rest.erase(own);
    }
    if (rest.empty()) continue;
    Panel::Curve edge = rest.front();
    for (const Panel::Curve& curve : rest)
      std::ranges::transform(edge.values, curve.values, edge.values.begin(), std::ranges::max);
    if (rest.size() > 1) edge.name = fmt::format("the highest of {} others", rest.size());
    edge.style = fmt::format("c{}", kColours - 1);
    panel->curves.push_back(std::move(edge));
  }
}

// The load is in bytes, unless the size of some records is unknown.
bool has_sizes(const Timeline& timeline) {
  return std::ranges::none_of(timeline.steps, &Timeline::Step::lacks_sizes);
}

bool has_any(const Timeline& timeline, int64_t Timeline::Step::* member) {
  return std::ranges::any_of(timeline.steps,
                             [&](const Timeline::Step& step) { return step.*member > 0; });
}

}  // namespace

int64_t start_up_ns(const check::CheckReport& report) {
  return report.load.measured_from_ns < 0 ? 0 : report.load.started_ns;
}

std::vector<Panel> panels_of(const check::CheckReport& report) {
  using Step = Timeline::Step;
  const Timeline& timeline = report.timeline;
  const bool is_sized = has_sizes(timeline);
  std::vector<Panel> panels{
      is_sized ? Panel{"load", Unit::kBytes} : Panel{"records/s", Unit::kRate},
      {"highest latency", Unit::kTime},
      {"consumer lag"},
      {"partitions"}};
  add_total(panels[0], timeline, is_sized ? &Step::offered_bytes : &Step::offered, "offered",
            "offered");
  add_total(panels[0], timeline, is_sized ? &Step::acked_bytes : &Step::acked, "acked records",
            "total");
  add_series(panels[1], report, Measure::kLatency);
  add_series(panels[2], report, Measure::kLag);
  colour({&panels[2]});
  if (panels[2].curves.empty()) add_total(panels[2], timeline, &Timeline::Step::lag, "", "total");
  if (has_any(timeline, &Timeline::Step::under_replicated) || report.load.measured_from_ns >= 0)
    add_total(panels[3], timeline, &Timeline::Step::under_replicated, "under-replicated", "total");
  if (has_any(timeline, &Timeline::Step::offline))
    add_total(panels[3], timeline, &Timeline::Step::offline, "offline", "harm");
  constexpr std::pair<std::string_view, Measure> kResources[] = {
      {"network interface, in", Measure::kCardIn},
      {"network interface, out", Measure::kCardOut},
      {"busiest link", Measure::kLink},
      {"disk busy", Measure::kDisk},
      {"disk space", Measure::kSpace},
      {"CPU", Measure::kProcessor}};
  for (const auto& [title, measure] : kResources)
    add_series(panels.emplace_back(Panel{title, Unit::kShare}), report, measure);
  std::vector<Panel*> of_brokers;
  for (Panel& panel : panels)
    if (panel.unit == Unit::kTime || panel.unit == Unit::kShare) of_brokers.push_back(&panel);
  colour(of_brokers);
  std::erase_if(panels, [](const Panel& panel) { return panel.curves.empty(); });
  return panels;
}

std::vector<Panel> panels_of(const Timeline& first, const Timeline& second) {
  std::vector<Panel> panels;
  const auto add = [&](Panel panel, int64_t Timeline::Step::* member) {
    add_total(panel, first, member, "", "run0");
    add_total(panel, second, member, "", "run1");
    panels.push_back(std::move(panel));
  };
  if (has_sizes(first) && has_sizes(second))
    add({"acked load", Unit::kBytes}, &Timeline::Step::acked_bytes);
  else
    add({"acked records/s", Unit::kRate}, &Timeline::Step::acked);
  add({"highest latency", Unit::kTime}, &Timeline::Step::latency_ns);
  add({"consumer lag"}, &Timeline::Step::lag);
  add({"under-replicated"}, &Timeline::Step::under_replicated);
  return panels;
}

}  // namespace faultline::report
