// SPDX-License-Identifier: Apache-2.0
// `faultline review`: loads the files, and prints and saves the result.
#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <random>

#include <fmt/format.h>
#include <sys/stat.h>

#include "analysis/cli/file_bytes.h"
#include "analysis/cli/layout_input.h"
#include "analysis/cli/passwords.h"
#include "analysis/cli/processors.h"
#include "analysis/cli/review_options.h"
#include "analysis/cli/service_options.h"
#include "analysis/cli/waiting_line.h"
#include "analysis/deployment/machine/base.h"
#include "analysis/deployment/machine/folders.h"
#include "analysis/review/alarms.h"
#include "analysis/review/change/compare.h"
#include "analysis/review/change/patch.h"
#include "analysis/review/findings.h"
#include "analysis/review/output.h"
#include "analysis/review/read/read.h"
#include "analysis/support/output/shell_text.h"
#include "broker/runtime/client_settings.h"

namespace faultline::cli {

namespace {

namespace fs = std::filesystem;

Result<review::Deployment> running_cluster(const ReviewOptions& options, const Console& console) {
  LayoutOptions asked;
  asked.bootstrap = options.bootstrap;
  asked.command_config = options.command_config;
  const auto cluster = read_cluster(asked, {}, console);
  if (!cluster) return fail(ErrorCode::kIo, "cannot read this cluster");
  TRY_ASSIGN(const auto settings, ClientSettings::read(options.command_config));
  TRY_ASSIGN(const layout::LiveDetails details,
             layout::read_details(options.bootstrap, settings.security()));
  return review::deployment_of(*cluster, details, options.bootstrap);
}

// All that the files of one view say.
struct Described : review::Reading {
  std::vector<review::RuleFile> rules{};
  std::vector<deployment::Acceptance> accepted{};
};

Described read_view(const deployment::View& whole, const ReviewOptions& options,
                    const std::map<std::string, std::string>& sets,
                    const std::vector<review::Deployment>& running) {
  const std::vector<std::string>& paths = options.paths;
  const deployment::View view = whole.confined_to(paths, /*is_of_change=*/!options.base.empty());
  Described all;
  std::vector<review::RuleFile>& rules = all.rules;
  const deployment::Machine machine = deployment::machine_of(view);
  const auto append = [](auto& list, auto more) {
    std::ranges::move(more, std::back_inserter(list));
  };
  std::vector<deployment::Input> inputs = deployment::load_inputs(view, paths);
  std::map<std::string, size_t> unused;  // a --set is a mistake only if no environment uses it
  for (deployment::Input& input : inputs) {
    append(all.errors, input.errors);
    append(all.accepted, input.accepted);
    append(all.skipped, input.skipped);
    if (input.files.empty() && !input.errors.empty()) continue;
    for (review::RuleFile& each : review::find_rule_files(input.files))
      if (std::ranges::count(rules, each.path, &review::RuleFile::path) == 0)
        rules.push_back(std::move(each));
    for (const auto& [name, text] : sets) input.sets[name] = text;
    review::Reading own =
        review::read_deployments(std::move(input.files), input.sets, running, machine);
    for (review::Deployment& each : own.deployments)
      if (!input.environment.empty()) each.environment = input.environment;
    std::erase_if(own.errors, [&](const std::string& each) {
      return each.starts_with("--set: nothing") &&
             sets.contains(each.substr(each.rfind(' ') + 1)) && ++unused[each] < inputs.size();
    });
    append(all.deployments, std::move(own.deployments));
    append(all.errors, own.errors);
    append(all.skipped, own.skipped);
  }
  append(all.errors, view.refusals());
  return all;
}

// Returns the folder to which the paths of a patch are relative.
std::string root_of_patch(const std::string& path) {
  const std::string here = deployment::resolved(".");
  const std::string there = deployment::resolved(path);
  return (there + "/").starts_with(here + "/") ? here
         : deployment::View().is_folder(path)  ? there
                                               : there.substr(0, there.rfind('/'));
}

// What the options supply.
struct Supplied {
  std::map<std::string, std::string> sets;
  monitoring::Labels labels;
  std::vector<deployment::Acceptance> accepted;
};

// Adds the clusters, and the acceptances of their files. Returns the patch.
std::string add_clusters(const ReviewOptions& options, Supplied& supplied, const Console& console,
                         review::Reviews& reviews) {
  std::vector<review::Deployment> running;
  if (!options.bootstrap.empty()) {
    const Result<review::Deployment> cluster = running_cluster(options, console);
    cluster ? running.push_back(*cluster)
            : reviews.errors.push_back(options.bootstrap + ": " + cluster.error().detail);
  }
  const Result<deployment::View> base = options.base.empty()
                                            ? deployment::View()
                                            : deployment::view_of_base(options.base, options.paths);
  if (!base)
    reviews.errors.push_back(fmt::format("--base {}: {}", options.base, base.error().detail));
  if (!reviews.errors.empty()) return {};
  const auto read = [&](const deployment::View& view) {
    return read_view(view, options, supplied.sets, running);
  };
  const Described present = read({});
  reviews = {.errors = present.errors, .skipped = present.skipped, .base = options.base};
  WaitingLine line(console);
  review::Player player(jobs_or_all(options.jobs), [&](size_t runs) {
    line.show([&](int64_t ms) {
      return fmt::format("{} failures and repairs simulated in {}", runs, span_text(ms));
    });
  });
  if (options.base.empty()) {
    for (const review::Deployment& each : present.deployments)
      add_review(review_of(each, player), reviews);
    for (const review::Review& each : reviews.clusters)
      std::ranges::move(effects_of({}, each), std::back_inserter(reviews.effects));
  } else {
    const Described before = read(*base);
    reviews.base_errors = before.errors;
    std::erase_if(reviews.base_errors, [&](const std::string& each) {
      return std::ranges::count(present.errors, each) > 0;
    });
    add_change(before.deployments, present.deployments, player, reviews);
  }
  std::ranges::copy(present.accepted, std::back_inserter(supplied.accepted));
  accept(reviews, supplied.accepted);
  add_alarms(present.rules, supplied.labels, reviews);
  std::set<std::string> unread;
  for (const std::string& error : reviews.errors) unread.insert(error.substr(0, error.find(':')));
  for (review::Review& each : reviews.clusters) each.unread.assign(unread.begin(), unread.end());
  return options.patch.empty()
             ? ""
             : patch_of(present, read, root_of_patch(options.paths[0]), player, reviews);
}

// Commands are not wrapped, so that they can be pasted.
std::string lines_text(const review::Lines& lines, size_t indent, const Console& console) {
  std::string text;
  for (const auto& [label, line] : lines) {
    const Style style = label == "WEAK"    ? Style::kRed
                        : label == "SOUND" ? Style::kGreen
                                           : Style::kPlain;
    text += fmt::format(
        "{:{}}{}{}\n", "", indent, console.styled(style, padded(label, 10)),
        label == "replay" ? line : wrapped(one_line(line), console.columns, indent + 10));
  }
  return text;
}

std::string service_text(const review::ServiceReview& review, const Console& console) {
  std::string text = lines_text(headline_of(review), 0, console) + "\n";
  const std::vector<std::vector<std::string>> table = table_of(review);
  std::vector<size_t> widths(table[0].size());
  for (const std::vector<std::string>& cells : table)
    for (size_t i = 0; i < cells.size(); ++i) widths[i] = std::max(widths[i], cells[i].size());
  for (size_t row = 0; row < table.size(); ++row) {
    const std::vector<std::string>& cells = table[row];
    std::string line = fmt::format("{:{}}", cells.front(), widths.front());
    for (size_t i = 1; i + 1 < cells.size(); ++i)
      line += fmt::format("  {:>{}}", cells[i], widths[i]);
    const bool is_weak = row > 0 && review.rows[row - 1].is_weak;
    text +=
        console.styled(is_weak ? Style::kRed : Style::kPlain, line + "  " + cells.back()) + "\n";
  }
  size_t number = 0;
  for (const review::ServiceRow& row : review.rows)
    if (row.is_weak)
      text += fmt::format("\n{:<2} {}\n{}", ++number,
                          console.styled(Style::kBold, wrapped(one_line(title_of(review, row)),
                                                               console.columns, 3)),
                          lines_text(details_of(review, row), 2, console));
  review::Lines replays;
  for (const review::ServiceRow& row : review.rows)
    if (!row.is_weak) replays.emplace_back("replay", row.replay);
  return text + "\n" + lines_text(limits_of(review), 0, console) + lines_text(replays, 0, console);
}

// The review quotes what the programs have printed.
void mask_output(const Passwords& passwords, review::ServiceReview& review) {
  const auto mask = [&](std::string& text) { text = passwords.masked(text); };
  std::ranges::for_each(review.errors, mask);
  mask(review.healthy.needs);
  for (review::ServiceRow& row : review.rows) {
    mask(row.outcome.crash);
    for (review::CheckEnd& check : row.outcome.checks) mask(check.output);
  }
}

// Writes the scenario of each row, and notes the command that plays it.
bool add_service(review::Service service, const ReviewOptions& options, const Console& console,
                 review::Reviews& reviews) {
  WaitingLine line(console);
  line.log();
  const auto on_runs = [&](size_t done, size_t total) {
    line.show([&](int64_t ms) {
      return total == 0 ? fmt::format("run {} without faults, after {}", done + 1, span_text(ms))
                        : fmt::format("{} of {} runs simulated in {}", done, total, span_text(ms));
    });
  };
  const auto on_warning = [&](const std::string& text) {
    line.clear();
    console.complain("faultline: warning: " + text + "\n");
  };
  review::ServiceReview& review = reviews.service =
      review_service(std::move(service), jobs_or_all(options.jobs), {on_runs, on_warning});
  line.clear();
  if (console.passwords != nullptr) mask_output(*console.passwords, review);
  std::error_code ignored;  // saving fails with a message
  std::string folder = options.out;
  const char* const temporary = std::getenv("TMPDIR");
  const fs::path parent = temporary == nullptr || *temporary == 0 ? "/tmp" : temporary;
  fs::create_directories(folder.empty() ? parent : fs::path(folder), ignored);
  constexpr mode_t kOnlyForOwner = 0700;  // the scenarios may contain passwords
  if (folder.empty()) do {
      folder = parent / fmt::format("faultline-review-{:06x}", std::random_device()() >> 8);
    } while (::mkdir(folder.c_str(), kOnlyForOwner) != 0 && errno == EEXIST);
  warn_of_passwords(folder + "/", console);
  Console without_warnings = console;
  without_warnings.passwords = nullptr;
  const auto replay = [&](const std::string& id, const std::string& scenario) {
    const std::string path = fmt::format("{}/{}.json", folder, id);
    return save(path, Content::kScenario, scenario, without_warnings)
               ? fmt::format("faultline run {} --allow-commands", shell_quoted(path))
               : "";
  };
  for (review::ServiceRow& row : review.rows)
    if ((row.replay = replay(row.id, row.scenario)).empty()) return false;
  if (review.rows.empty())
    review.errors.back() += fmt::format("; to see its output: {} --app-output -",
                                        replay("no-failure", review.healthy_scenario));
  reviews.errors.insert(reviews.errors.end(), review.errors.begin(), review.errors.end());
  return true;
}

std::string review_text(const review::Review& review, const ReviewOptions& options,
                        const Console& console) {
  std::string text;
  const auto add = [&](const review::Lines& lines, size_t indent) {
    text += lines_text(lines, indent, console);
  };
  add(headline_of(review), 0);
  if (!review.findings.empty() &&
      std::ranges::all_of(review.findings, &review::Finding::is_repeated))
    return text;
  for (const review::Finding& finding : review.findings) {
    if (finding.is_repeated) continue;
    text += fmt::format("\n{:<2} {}\n", finding.number,
                        console.styled(Style::kBold, wrapped(one_line(title_of(review, finding)),
                                                             console.columns, 3)));
    add(details_of(review, finding), 2);
    if (!options.out.empty())
      text += fmt::format("  replay    faultline run {}\n",
                          shell_quoted(fmt::format("{}/{}.json", options.out, finding.number)));
  }
  text += "\n";
  add(limits_of(review), 0);
  return text;
}

void print_reviews(const review::Reviews& reviews, const ReviewOptions& options,
                   const Console& console) {
  for (const std::string& error : reviews.errors) {
    const bool is_of_service = std::ranges::count(reviews.service.errors, error) > 0;
    console.complain(fmt::format(
        "{} {}\n", console.styled_err(Style::kRed, is_of_service ? "UNKNOWN" : "UNREADABLE"),
        one_line(error)));
  }
  if (options.json) return console.print(json_of(reviews));
  for (const review::Review& review : reviews.clusters)
    console.print((&review == reviews.clusters.data() ? "" : "\n\n") +
                  review_text(review, options, console));
  console.print(lines_text(change_of(reviews), 0, console));
  if (!reviews.skipped.empty())
    console.print(lines_text({{"skipped", check::list_text(reviews.skipped)}}, 0, console));
  if (!reviews.service.rows.empty())
    console.print((reviews.clusters.empty() ? "" : "\n\n") +
                  service_text(reviews.service, console));
  else if (reviews.is_weak() && options.out.empty())
    console.print(
        "next      --patch FILE writes repairs, -o FOLDER scenarios, and --page FILE draws each "
        "failure\n");
}

bool save_scenarios(const review::Reviews& reviews, const std::string& folder,
                    const Console& console) {
  std::error_code ignored;  // saving fails with a message
  fs::create_directories(folder, ignored);
  for (const review::Review& review : reviews.clusters)
    for (const review::Finding& finding : review.findings)
      for (const auto& [end, text] :
           {std::pair("", review.trial_of(finding).scenario), {"-repaired", finding.repaired}})
        if (!text.empty() && !finding.is_repeated &&
            !save(fmt::format("{}/{}{}.json", folder, finding.number, end), Content::kScenario,
                  text, console))
          return false;
  return true;
}

}  // namespace

Exit review_verb(const ReviewOptions& options, const Console& console) {
  const bool has_clusters = !options.paths.empty() || !options.bootstrap.empty();
  auto service = service_of(options, console);
  if (!service) return service.error();
  if (!has_clusters && service->main.name.empty())
    return refuse(console, Exit::kBadUsage,
                  "name files or folders to review, or use --bootstrap or --app")
        .error();
  if (!(options.base + options.patch).empty() &&
      (options.paths.empty() || std::ranges::count(options.paths, "-") > 0))
    return refuse(console, Exit::kBadUsage,
                  "--base and --patch need files or folders, and not the standard input")
        .error();
  Supplied supplied;
  auto& [sets, labels, accepted] = supplied;
  for (const std::string& each : options.sets) {
    const size_t equals = each.find('=');
    if (equals == each.npos || equals == 0)
      return refuse(console, Exit::kBadUsage, "--set expects NAME=VALUE").error();
    sets[each.substr(0, equals)] = each.substr(equals + 1);
  }
  if (!monitoring::read_labels(options.labels, labels))
    return refuse(console, Exit::kBadUsage, "--label expects NAME=VALUE").error();
  const auto outputs = {std::tuple(options.sarif, Content::kReview, &review::sarif_of),
                        std::tuple(options.junit, Content::kJunit, &review::junit_of),
                        std::tuple(options.markdown, Content::kReview, &review::markdown_of),
                        std::tuple(options.page, Content::kPage, &review::page_of)};
  for (const auto& [path, content, write] : outputs)
    if (!path.empty() && !can_save(path, content, console)) return Exit::kNoInput;
  if (!options.patch.empty() && !can_save(options.patch, Content::kReview, console))
    return Exit::kNoInput;
  accepted.resize(options.accepted.size());
  for (size_t i = 0; i < accepted.size(); ++i) accepted[i].weakness = options.accepted[i];
  review::Reviews reviews;
  const std::string patch = has_clusters ? add_clusters(options, supplied, console, reviews) : "";
  if (!service->main.name.empty() && !add_service(std::move(*service), options, console, reviews))
    return Exit::kNoInput;
  for (const deployment::Acceptance& rule : accept(reviews, accepted))
    if (options.base.empty())  // with a base, known weaknesses are not listed
      console.complain(
          fmt::format("faultline: warning: {} {} matches no weakness\n",
                      rule.reason.empty() ? "--accept" : one_line(rule.environment.place()) + ":",
                      one_line(rule.weakness)));
  merge_and_number(reviews);
  print_reviews(reviews, options, console);
  for (const auto& [path, content, write] : outputs)
    if (!path.empty() && !save(path, content, write(reviews), console)) return Exit::kNoInput;
  if (!patch.empty() && !save(options.patch, Content::kReview, patch, console))
    return Exit::kNoInput;
  if (!options.out.empty() && !save_scenarios(reviews, options.out, console)) return Exit::kNoInput;
  return reviews.is_weak()        ? Exit::kViolated
         : reviews.errors.empty() ? Exit::kHeld
                                  : Exit::kUnknown;
}

}  // namespace faultline::cli
