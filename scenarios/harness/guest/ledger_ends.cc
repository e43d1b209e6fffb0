// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/ledger_ends.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "scenarios/harness/guest/record_ids.h"
#include "scenarios/harness/schema/samples.h"

namespace faultline::scenarios {

// The commands print to the standard error, so the standard output has only the script's own lines.
std::string offering_script(const Client& client, int64_t first_id) {
  std::string quoted;
  for (std::string_view rest = client.command; !rest.empty();) {
    const bool is_id = rest.starts_with(kIdPlace);
    quoted += is_id ? "'$faultline_id'" : rest.front() == '\'' ? "'\\''" : rest.substr(0, 1);
    rest.remove_prefix(is_id ? kIdPlace.size() : 1);
  }
  const int64_t interval_ms = client.input_interval.to_ms();
  return fmt::format(
      "faultline_id={}; while :; do "
      "{{ echo $faultline_id; (eval '{}') >&2; echo $faultline_id $?; echo >&2; }} & "
      "[ $faultline_id != {} ] || break; faultline_id=$((faultline_id + 1)); sleep {}.{:03}; "
      "done; wait",
      first_id, quoted, first_id + client.inputs - 1, interval_ms / 1000, interval_ms % 1000);
}

void note_offer(Probe& probe, std::string_view line, RunSignals& signals) {
  std::istringstream words{std::string(line)};
  int64_t number = 0;
  int32_t code = 0;
  if (!(words >> number)) return;
  const uint64_t id = hash_of_id(std::to_string(number));
  if (!(words >> code)) {
    signals.refused_inputs.insert(number);  // until it is accepted
    emit(probe, 0, history::InputOffered{number, id});
    return;
  }
  if (code == 0) signals.refused_inputs.erase(number);
  emit(probe, 0, history::InputAnswered{number, id, code});
}

bool ResultList::end(Env& env, int exit_code, const RunSignals& signals) {
  constexpr Duration kRestIfComplete = seconds(10);
  constexpr Duration kRest = seconds(60);
  const std::string output = std::exchange(output_, {});
  // A pipeline has only the exit code of its last command.
  const bool has_only_error = std::exchange(printed_, 0) > output.size() && output.empty();
  history::ResultsListed list{.lines = {}, .has_failed = exit_code != 0 || has_only_error};
  uint64_t digest = list.has_failed ? 1 : 0;
  for (const auto line : std::views::split(std::string_view(output), '\n')) {
    std::vector<uint64_t> ids =
        ids_in(std::string_view(line), {signals.writers, signals.samples_sent});
    if (ids.empty() || list.has_failed) continue;
    // The rows may come in any order. Other ids, such as that of the request, may change.
    for (const uint64_t id : ids) digest += signals.samples_sent == 0 ? id : 0;
    list.lines.push_back({std::move(ids)});
  }
  std::set<int64_t> settled = signals.refused_inputs;
  for (const int64_t number :
       samples_in(list.has_failed ? std::string_view() : output, signals.samples_sent)) {
    digest += hash_of_id(std::to_string(number));
    if (number < kFirstSampleId + signals.samples_sent) settled.insert(number);
  }
  const bool is_complete = signals.samples_sent > 0 && std::ssize(settled) == signals.samples_sent;
  next_ = env.clock.now() + (is_complete ? kRestIfComplete : kRest);
  if (std::exchange(digest_, digest) != digest) return false;
  emit(env.probe, 0, list);
  return true;
}

}  // namespace faultline::scenarios
