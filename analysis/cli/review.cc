// SPDX-License-Identifier: Apache-2.0
// `faultline review`: loads the files, and prints and saves the result.
#include <algorithm>
#include <filesystem>
#include <random>

#include <fmt/format.h>

#include "analysis/cli/file_bytes.h"
#include "analysis/cli/layout_input.h"
#include "analysis/cli/processors.h"
#include "analysis/cli/review_options.h"
#include "analysis/cli/service_options.h"
#include "analysis/cli/waiting_line.h"
#include "analysis/review/alarms.h"
#include "analysis/review/output.h"
#include "analysis/review/read/read.h"
#include "analysis/support/output/shell_text.h"
#include "broker/runtime/client_settings.h"

namespace faultline::cli {

namespace {

namespace fs = std::filesystem;

// Loads the files that a reader may want. What cannot be read is an error.
class DeploymentFiles {
 public:
  void add_named(const fs::path& path) {
    std::error_code error;
    if (fs::is_directory(path, error)) return add_folder(path);
    add(path, true);
    // Compose, Helm and Terraform read these by themselves.
    const fs::path folder = path.has_parent_path() ? path.parent_path() : ".";
    for (fs::recursive_directory_iterator each(folder, fs::directory_options::none, error), last;
         path != "-" && each != last; each.increment(error)) {
      each.disable_recursion_pending();
      const std::string name = each->path().filename().string();
      const bool is_terraform =
          name.ends_with(".tf") || name == "terraform.tfvars" || name.ends_with(".auto.tfvars");
      if ((name.ends_with(".env") || name == "Chart.yaml" ||
           (is_terraform && path.extension() == ".tf")) &&
          each->is_regular_file(error))
        add(each->path(), false);
    }
  }

  std::map<std::string, review::File> files;
  std::vector<std::string> errors;

 private:
  void add_folder(const fs::path& folder) {
    constexpr std::string_view kGenerated[] = {".git", ".terraform", ".venv", "node_modules",
                                               "target"};
    constexpr std::string_view kEnds[] = {
        ".yaml", ".yml",    ".json", ".tf",  ".tfvars", ".tpl", ".tftpl", ".properties",
        ".conf", ".config", ".cfg",  ".env", ".txt",    ".csv", ".rules", ""};
    std::error_code error;
    for (fs::recursive_directory_iterator each(folder, fs::directory_options::none, error);
         !error && each != fs::recursive_directory_iterator(); each.increment(error)) {
      const std::string name = each->path().filename().string();
      const std::string end = each->path().extension().string();
      if (std::ranges::count(kGenerated, name) > 0) each.disable_recursion_pending();
      if (std::ranges::count(kEnds, end) == 0 && !name.starts_with(".env")) continue;
      std::error_code unread;
      if (!each->is_regular_file(unread)) {
        if (unread && unread != std::errc::no_such_file_or_directory && !end.empty())
          errors.push_back(fmt::format("{}: {}", each->path().string(), unread.message()));
        continue;
      }
      if (fs::file_size(each->path(), unread) <= kBytesMax || end.starts_with(".y"))
        add(each->path(), false);  // larger files are data
    }
    if (error) errors.push_back(fmt::format("{}: {}", folder.string(), error.message()));
  }

  void add(const fs::path& path, bool is_named) {
    const std::string name = path == "-" ? "stdin" : path.lexically_normal().string();
    Result<std::string> text = read_file_up_to(path.string(), kBytesMax);
    if (!text) return errors.push_back(fmt::format("{}: {}", name, text.error().detail));
    review::File& file = files[name];
    file = {name, std::move(*text), is_named || file.is_named};
  }

  static constexpr size_t kBytesMax = 32 << 20;
};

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

review::Reviews reviews_of(const ReviewOptions& options,
                           const std::map<std::string, std::string>& sets,
                           const monitoring::Labels& labels, const Console& console) {
  DeploymentFiles loaded;
  for (const std::string& path : options.paths) loaded.add_named(path);
  std::vector<review::Deployment> running;
  if (!options.bootstrap.empty()) {
    const Result<review::Deployment> cluster = running_cluster(options, console);
    cluster ? running.push_back(*cluster)
            : loaded.errors.push_back(options.bootstrap + ": " + cluster.error().detail);
  }
  if (!loaded.errors.empty()) return {.errors = loaded.errors};
  std::vector<review::File> files;
  files.reserve(loaded.files.size());
  for (auto& [name, file] : loaded.files) files.push_back(std::move(file));
  const std::vector<review::RuleFile> rules = review::find_rule_files(files);
  review::Reading reading = review::read_deployments(std::move(files), sets, std::move(running));
  review::Reviews reviews{.errors = reading.errors, .skipped = reading.skipped};
  WaitingLine line(console);
  review::Player player(jobs_or_all(options.jobs), [&](size_t runs) {
    line.show([&](int64_t ms) {
      return fmt::format("cluster {} of {}: {} failures and repairs simulated in {}",
                         reviews.clusters.size() + 1, reading.deployments.size(), runs,
                         span_text(ms));
    });
  });
  for (review::Deployment& each : reading.deployments) add_review(std::move(each), player, reviews);
  add_alarms(rules, labels, reviews);
  return reviews;
}

// Commands are not wrapped, so that they can be pasted.
std::string lines_text(const review::Lines& lines, size_t indent, const Console& console) {
  std::string text;
  for (const auto& [label, line] : lines) {
    const Style style = label == "WEAK"    ? Style::kRed
                        : label == "SOUND" ? Style::kGreen
                                           : Style::kPlain;
    text += fmt::format("{:{}}{}{}\n", "", indent, console.styled(style, padded(label, 10)),
                        label == "replay" ? line : wrapped(line, console.columns, indent + 10));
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
      text += fmt::format(
          "\n{:<2} {}\n{}", ++number,
          console.styled(Style::kBold, wrapped(title_of(review, row), console.columns, 3)),
          lines_text(details_of(review, row), 2, console));
  review::Lines replays;
  for (const review::ServiceRow& row : review.rows)
    if (!row.is_weak) replays.emplace_back("replay", row.replay);
  return text + "\n" + lines_text(limits_of(review), 0, console) + lines_text(replays, 0, console);
}

// Writes the scenario of each row, and notes the command that plays it.
bool add_service(review::Service service, const ReviewOptions& options, const Console& console,
                 review::Reviews& reviews) {
  WaitingLine line(console);
  review::ServiceReview& review = reviews.service =
      review_service(std::move(service), jobs_or_all(options.jobs), [&](size_t done, size_t total) {
        line.show([&](int64_t ms) {
          return total == 0
                     ? fmt::format("run {} without faults, after {}", done + 1, span_text(ms))
                     : fmt::format("{} of {} runs simulated in {}", done, total, span_text(ms));
        });
      });
  line.clear();
  std::error_code ignored;  // saving fails with a message
  std::string folder = options.out;
  if (folder.empty()) do {
      folder = fs::temp_directory_path(ignored) /
               fmt::format("faultline-review-{:06x}", std::random_device()() >> 8);
    } while (!fs::create_directory(folder, ignored) && !ignored);
  fs::create_directories(folder, ignored);
  const auto replay = [&](const std::string& id, const std::string& scenario) {
    const std::string path = fmt::format("{}/{}.json", folder, id);
    return save(path, Content::kScenario, scenario, console)
               ? fmt::format("faultline run {} --allow-commands", shell_quoted(path))
               : "";
  };
  for (review::ServiceRow& row : review.rows)
    if ((row.replay = replay(row.id, row.scenario)).empty()) return false;
  if (review.rows.empty())
    review.errors.back() += fmt::format("\n  to see its output: {} --app-output -",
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
  for (const review::Finding& finding : review.findings) {
    text += fmt::format(
        "\n{:<2} {}\n", finding.number,
        console.styled(Style::kBold, wrapped(title_of(review, finding), console.columns, 3)));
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
  for (const std::string& error : reviews.errors)
    console.complain(fmt::format("{} {}\n", console.styled_err(Style::kRed, "UNREADABLE"), error));
  if (options.json) return console.print(json_of(reviews));
  for (const review::Review& review : reviews.clusters)
    console.print((&review == reviews.clusters.data() ? "" : "\n\n") +
                  review_text(review, options, console));
  if (!reviews.skipped.empty())
    console.print(fmt::format("skipped   {}\n",
                              wrapped(check::list_text(reviews.skipped), console.columns, 10)));
  if (!reviews.service.rows.empty())
    console.print((reviews.clusters.empty() ? "" : "\n\n") +
                  service_text(reviews.service, console));
  else if (reviews.is_weak() && options.out.empty())
    console.print(
        "next      -o FOLDER writes scenarios that replay this; --page FILE draws each failure\n");
}

bool save_scenarios(const review::Reviews& reviews, const std::string& folder,
                    const Console& console) {
  std::error_code ignored;  // saving fails with a message
  fs::create_directories(folder, ignored);
  for (const review::Review& review : reviews.clusters)
    for (const review::Finding& finding : review.findings)
      for (const auto& [end, text] :
           {std::pair("", review.trial_of(finding).scenario), {"-repaired", finding.repaired}})
        if (!text.empty() && !save(fmt::format("{}/{}{}.json", folder, finding.number, end),
                                   Content::kScenario, text, console))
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
  std::map<std::string, std::string> sets;
  for (const std::string& each : options.sets) {
    const size_t equals = each.find('=');
    if (equals == each.npos || equals == 0)
      return refuse(console, Exit::kBadUsage, "--set expects NAME=VALUE").error();
    sets[each.substr(0, equals)] = each.substr(equals + 1);
  }
  monitoring::Labels labels;
  if (!monitoring::read_labels(options.labels, labels))
    return refuse(console, Exit::kBadUsage, "--label expects NAME=VALUE").error();
  const auto outputs = {std::tuple(options.sarif, Content::kReview, &review::sarif_of),
                        std::tuple(options.junit, Content::kJunit, &review::junit_of),
                        std::tuple(options.markdown, Content::kReview, &review::markdown_of),
                        std::tuple(options.page, Content::kPage, &review::page_of)};
  for (const auto& [path, content, write] : outputs)
    if (!path.empty() && !can_save(path, content, console)) return Exit::kNoInput;
  review::Reviews reviews =
      has_clusters ? reviews_of(options, sets, labels, console) : review::Reviews{};
  if (!service->main.name.empty() && !add_service(std::move(*service), options, console, reviews))
    return Exit::kNoInput;
  for (const std::string& rule : accept(reviews, options.accepted))
    console.complain(fmt::format("faultline: warning: --accept {} matches no weakness\n", rule));
  print_reviews(reviews, options, console);
  for (const auto& [path, content, write] : outputs)
    if (!path.empty() && !save(path, content, write(reviews), console)) return Exit::kNoInput;
  if (!options.out.empty() && !save_scenarios(reviews, options.out, console)) return Exit::kNoInput;
  return !reviews.errors.empty() ? Exit::kUnknown
         : reviews.is_weak()     ? Exit::kViolated
                                 : Exit::kHeld;
}

}  // namespace faultline::cli
