// SPDX-License-Identifier: Apache-2.0
#include "analysis/explain/report/charts.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/support/output/outcome_text.h"
#include "analysis/support/output/text.h"

namespace faultline::report {

namespace {

using check::Timeline;

// In the units of the picture.
constexpr int64_t kPlotLeft = 170;
constexpr int64_t kPlotWidth = 1010;
constexpr int64_t kRowHeight = 20;
constexpr int64_t kChartHeight = 62;
constexpr int64_t kChartGap = 14;
constexpr int64_t kLetterWidth = 7;

constexpr std::string_view kChartStyle = R"svg(<style>
.charts { width: 100%; max-width: 1400px; min-width: 760px; display: block; font: 12px system-ui, sans-serif; }
.charts text { fill: var(--ink); } .charts .scale { fill: var(--dim); font-size: 11px; }
.charts .grid { stroke: var(--line); } .charts .mark { stroke: var(--fault); stroke-dasharray: 2 3; }
.charts .run0 { color: var(--flushed); } .charts .run1 { color: var(--platter); stroke-dasharray: 5 2; }
.charts .curve { fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linecap: round; }
.charts .stall { fill: var(--cached); } .charts .some { fill: url(#hatch); } .charts .shade { opacity: .35; }
</style><pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
<rect class="stall" width="4" height="6"/></pattern>)svg";

struct Quantity {
  std::string_view title;
  int64_t Timeline::Step::* value;
};
constexpr Quantity kQuantities[] = {{"acked records/s", &Timeline::Step::acked},
                                    {"highest latency", &Timeline::Step::latency_ns},
                                    {"consumer lag", &Timeline::Step::lag}};

// Returns the next of 1, 2, 5, 10, 20, and so on.
int64_t round_number(int64_t least) {
  for (int64_t power = 1;; power *= 10)
    for (const int64_t digit : {1, 2, 5})
      if (digit * power >= least) return digit * power;
}

class ChartDrawer {
 public:
  explicit ChartDrawer(const std::vector<ChartedRun>& runs) : runs_(runs) {
    for (const ChartedRun& run : runs) {
      const Timeline& timeline = run.report->timeline;
      end_ns_ = std::max(end_ns_, std::ssize(timeline.steps) * timeline.step_ns);
    }
  }

  std::string draw() {
    for (const ChartedRun& run : runs_) {
      const std::string side = run.name.empty() ? "" : run.name.substr(0, 3);
      draw_faults(side, run.report->timeline);
      for (const auto activity :
           {check::Activity::kWrites, check::Activity::kReads, check::Activity::kCommits})
        draw_stalls(side, run.report->stalls, activity);
    }
    draw_shades();
    for (const Quantity& quantity : kQuantities) draw_chart(quantity);
    const int64_t every = round_number(end_ns_ / check::kSecondNs / 12);
    for (int64_t at = 0; at * check::kSecondNs <= end_ns_; at += every)
      text(x(at * check::kSecondNs), top_ + 15, R"(class="scale" text-anchor="middle")",
           fmt::format("{} s", at));
    return fmt::format(
        R"(<svg class="charts" viewBox="0 0 1200 {}" role="img" aria-label="Acknowledged records, )"
        R"(latency and consumer lag over time, with faults and stalls">{}{}</svg>)",
        top_ + kRowHeight, kChartStyle, svg_);
  }

 private:
  int64_t x(int64_t time_ns) const {
    return kPlotLeft + std::min(time_ns, end_ns_) / (end_ns_ / kPlotWidth);
  }
  int64_t width(const check::Stall& stall) const {
    return std::max<int64_t>(2, x(stall.to_ns()) - x(stall.from_ns));
  }
  void text(int64_t left, int64_t y, std::string_view style, std::string_view words) {
    svg_ += fmt::format(R"(<text x="{}" y="{}" {}>{}</text>)", left, y, style, html_text(words));
  }

  // Writes into the current row, unless an earlier label is in the way.
  void label(int64_t left, const std::string& words) {
    const int64_t length = std::ssize(words) * kLetterWidth;
    left = std::min(left + 4, kPlotLeft + kPlotWidth - length);
    if (std::ranges::any_of(taken_, [&](const auto& each) {
          return each.first < left + length && left < each.second;
        }))
      return;
    taken_.emplace_back(left, left + length);
    text(left, top_ + 13, R"(pointer-events="none")", words);
  }
  void end_row(const std::string& title) {
    if (taken_.empty()) return;
    text(0, top_ + 13, "", title);
    taken_.clear();
    top_ += kRowHeight;
  }

  void draw_faults(const std::string& side, const Timeline& timeline) {
    std::map<std::pair<int64_t, std::string>, std::vector<std::string>> nodes;
    for (const Timeline::Mark& mark : timeline.marks)
      if (!mark.is_end) nodes[{x(mark.time_ns), mark.what}].push_back(mark.node);
    for (const auto& [fault, names] : nodes) {
      const std::string words = fault.second + " " + check::list_text(names);
      svg_ += fmt::format(
          R"(<line class="mark" x1="{0}" x2="{0}" y1="{1}" y2="94%"><title>{2}</title></line>)",
          fault.first, top_, html_text(words));
      label(fault.first, words);
    }
    end_row(side + "faults");
  }

  void draw_stalls(const std::string& side, const std::vector<check::Stall>& stalls,
                   check::Activity activity) {
    for (const check::Stall& stall : stalls) {
      if (stall.activity != activity) continue;
      svg_ += fmt::format(
          R"(<rect class="stall{}" x="{}" y="{}" width="{}" height="18" data-stall="{}">)"
          "<title>{}</title></rect>",
          stall.is_total() ? "" : " some", x(stall.from_ns), top_, width(stall),
          &stall - stalls.data(), html_text(stall_text(stall) + ": " + cause_text(stall)));
      label(x(stall.from_ns), fmt::format("{}: {}", check::length_text(stall.length_ns),
                                          title_of(stall.cause().kind)));
    }
    end_row(fmt::format("{}stalled {}", side, to_string(activity)));
  }

  void draw_shades() {
    if (runs_.size() > 1) return;
    std::string path;
    for (const check::Stall& stall : runs_[0].report->stalls)
      path += fmt::format("M{0} {1}h{2}v{3}h-{2}z", x(stall.from_ns), top_, width(stall),
                          std::ssize(kQuantities) * (kChartHeight + kChartGap));
    svg_ += fmt::format(R"(<path class="stall shade" d="{}"/>)", path);
  }

  // Rates are in thousandths.
  static std::vector<int64_t> values_of(const Timeline& timeline, const Quantity& quantity) {
    std::vector<int64_t> values;
    values.reserve(timeline.steps.size());
    for (const Timeline::Step& step : timeline.steps)
      values.push_back(quantity.value == &Timeline::Step::acked
                           ? step.acked * 1000 / (timeline.step_ns / check::kSecondNs)
                           : step.*quantity.value);
    return values;
  }

  void draw_chart(const Quantity& quantity) {
    const bool is_rate = quantity.value == &Timeline::Step::acked;
    const bool is_time = quantity.value == &Timeline::Step::latency_ns;
    std::vector<int64_t> all{is_time ? 1'000'000 : 1};
    for (const ChartedRun& run : runs_)
      std::ranges::copy_if(values_of(run.report->timeline, quantity), std::back_inserter(all),
                           [](int64_t each) { return each > 0; });
    std::ranges::sort(all);
    // The burst after an outage would flatten the usual rate, so it is cut off.
    const int64_t most = round_number(
        is_rate ? std::max<int64_t>(1000, std::min(all.back(), all[all.size() * 9 / 10] * 3 / 2))
                : all.back());
    const auto words = [&](int64_t value) {
      return is_time ? check::length_text(value)
                     : grouped(static_cast<uint64_t>(is_rate ? value / 1000 : value));
    };
    top_ += kChartGap;
    text(0, top_ + 32, "", quantity.title);
    if (all.size() > 1) text(0, top_ + 46, R"(class="scale")", "peak " + words(all.back()));
    text(kPlotLeft - 5, top_ + 8, R"(class="scale" text-anchor="end")", words(most));
    text(kPlotLeft - 5, top_ + kChartHeight, R"(class="scale" text-anchor="end")", "0");
    svg_ += fmt::format(R"(<path class="grid" d="M{0} {1}h{2}m0 {3}h-{2}"/>)", kPlotLeft, top_,
                        kPlotWidth, kChartHeight);
    top_ += kChartHeight;
    for (const ChartedRun& run : runs_) {
      const Timeline& timeline = run.report->timeline;
      std::string path;
      bool is_joined = false;
      int64_t time_ns = timeline.step_ns / 2;
      for (const int64_t value : values_of(timeline, quantity)) {
        const bool is_known = !is_time || value > 0;  // without acks, there is no latency
        if (is_known)
          path += fmt::format("{}{} {}h0", is_joined ? 'L' : 'M', x(time_ns),
                              top_ - std::min(value, most) * kChartHeight / most);
        is_joined = is_known;
        time_ns += timeline.step_ns;
      }
      svg_ += fmt::format(R"(<path class="curve run{}" d="{}"/>)", &run - runs_.data(), path);
    }
  }

  const std::vector<ChartedRun>& runs_;
  int64_t end_ns_ = check::kSecondNs;
  int64_t top_ = 0;                                 // of the next row or chart
  std::vector<std::pair<int64_t, int64_t>> taken_;  // by the labels of this row
  std::string svg_;
};

}  // namespace

std::string html_text(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    switch (c) {
      case '&': safe += "&amp;"; break;
      case '<': safe += "&lt;"; break;
      case '>': safe += "&gt;"; break;
      case '"': safe += "&quot;"; break;
      default: safe += c;
    }
  }
  return safe;
}

std::string charts_svg(const std::vector<ChartedRun>& runs) {
  return runs.front().report->account.empty() ? "" : ChartDrawer(runs).draw();
}

std::string charts_page(const std::string& title, const std::vector<ChartedRun>& runs,
                        const std::string& more) {
  std::string sides;
  for (const ChartedRun& run : runs) {
    const bool is_first = &run == runs.data();
    const char* const line_style = is_first ? "&#9473;&#9473;" : "&#9549;&#9549;";
    sides += fmt::format(R"(<section><h2 style="color: var(--{});">{} {}</h2><table>)",
                         is_first ? "flushed" : "platter", runs.size() == 1 ? "" : line_style,
                         html_text(run.name));
    for (const OutcomeLine& line : outcome_with_rules(*run.report))
      sides += fmt::format(R"(<tr><th>{}<td class="{}">{})", line.label, to_string(line.mood),
                           html_text(line.text));
    sides += "</table></section>";
  }
  return R"(<!doctype html>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<html lang="en"><meta charset="utf-8"><meta name="generator" content="faultline">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
:root { --ink: #1b1f24; --dim: #5c6570; --line: #dcdfe4; --fault: #b3261e; --flushed: #0072b2; --platter: #9b2f7a; --cached: #e69f0057; }
body { margin: 16px; font: 14px/1.45 system-ui, sans-serif; color: var(--ink); background: #fff; }
main { display: grid; grid-auto-flow: column; grid-auto-columns: 1fr; gap: 24px; margin-bottom: 16px; overflow-wrap: anywhere; }
h1, h2 { font-size: 16px; margin: 4px 0; } .warn { color: #8a6100; } .bad { color: var(--fault); }
th { width: 6em; padding-right: 1em; white-space: nowrap; text-align: left; vertical-align: top; font-weight: normal; color: var(--dim); }
</style>)" +
         fmt::format("<title>{0}</title><h1>{0}</h1><main>{1}</main>{2}</html>\n", html_text(title),
                     sides, charts_svg(runs) + more);
}

}  // namespace faultline::report
