// SPDX-License-Identifier: Apache-2.0
#include "analysis/cli/finding_files.h"

#include <map>

#include <fmt/format.h>
#include <sys/stat.h>

#include "analysis/cli/applications.h"
#include "analysis/cli/file_bytes.h"
#include "analysis/search/findings.h"
#include "analysis/search/short_finding.h"
#include "analysis/support/output/shell_text.h"
#include "scenarios/harness/schema/parse.h"

namespace faultline::cli {

bool write_findings(const scenarios::Scenario& scenario, const search::Results& results,
                    const std::string& folder, bool prints, const Console& console) {
  // The earlier the episode, the cheaper the attempts.
  std::map<std::string, std::pair<uint64_t, const search::EpisodeFinding*>> earliest;
  for (const auto& [seed, outcome] : results.outcomes)
    for (const search::EpisodeFinding& each : outcome.findings)
      if (auto& known = earliest[each.signature];
          known.second == nullptr || each.episode < known.second->episode)
        known = {seed, &each};
  for (const auto& [signature, found] : earliest) {
    const auto& [seed, finding] = found;
    ::mkdir(folder.c_str(), 0777);  // can_save() reports why it fails
    // The end of the name tells findings of other runs apart.
    std::string path = folder + "/" + search::file_name_of(signature, {});
    path.insert(
        path.rfind('.'),
        fmt::format("-{:04x}",
                    stream_id(signature + results.outcomes.at(seed).fingerprint) & 0xffffU));
    if (struct stat file{}; ::stat(path.c_str(), &file) != 0) {
      if (!can_save(path, Content::kScenario, console)) return false;
      console.complain(
          fmt::format("shortening the finding of seed {}, episode {}\n", seed, finding->episode));
      const scenarios::Scenario made = search::shorten(scenario, seed, *finding);
      if (!save(path, Content::kScenario, scenarios::to_json(made), console)) return false;
    }
    if (prints)
      console.print(
          fmt::format("  finding   faultline run {}{}\n", shell_quoted(path), apps_again(console)));
  }
  return true;
}

}  // namespace faultline::cli
