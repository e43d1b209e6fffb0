// SPDX-License-Identifier: Apache-2.0
// The longest wait of each client, even if it is too short for a stall.
#include <algorithm>

#include "model/stalls/stall_finder.h"

namespace faultline::check {

// Calls use(line, wait in its partition, wait for anything) for each line that feels the present
// wait of this one: readers also wait while the writes to their partition do.
void StallFinder::each_silence(const Line& line, bool is_served, const auto& use) const {
  const bool is_write = line.activity == Activity::kWrites;
  if (line.since_ns < 0 || line.activity == Activity::kCommits) return;
  if (line.partition == nullptr && line.stall.refused == 0 && line.stall.causes.empty()) return;
  const int64_t to_ns = is_served || !is_write || !line.sent_ns.empty() ? now_ns_ : line.sign_ns;
  const auto feel = [&](const Line& each, int64_t from_ns) {
    const int64_t all_from_ns = std::max(from_ns, each.party->served_ns);
    use(each, Silence{from_ns, to_ns - from_ns}, Silence{all_from_ns, to_ns - all_from_ns});
  };
  feel(line, line.since_ns - line.unproved_ns);
  if (!is_write || line.partition == nullptr) return;
  for (const Line* const each : logs_[*line.partition].lines)
    if (each->activity == Activity::kReads && !each->party->wanting.empty())
      feel(*each, std::max({line.since_ns, each->party->wanted_ns, each->served_ns}));
}

void StallFinder::note_silence(Line& line, bool is_served) {
  const auto note = [&](const Line& each, Silence here, Silence anywhere) {
    lines_[each.number].longest.raise_to(here);
    each.party->longest.raise_to(anywhere);
  };
  each_silence(line, is_served, note);
  // The first line that is served after a pause need not be the one that has waited longest.
  if (is_served && line.partition != nullptr && now_ns_ - line.party->served_ns >= kSecondNs)
    for (const Line* const each : line.party->lines) each_silence(*each, /*is_served=*/false, note);
  // A reader may get a record before its writer gets the ack.
  if (line.activity == Activity::kReads && now_ns_ - line.served_ns >= kSecondNs)
    for (const Line* const each : logs_[*line.partition].lines)
      each_silence(*each, /*is_served=*/false, note);
  line.unproved_ns = 0;
  if (is_served && line.partition != nullptr) line.served_ns = line.party->served_ns = now_ns_;
}

std::map<std::string, Silences> StallFinder::silences() const {
  std::map<const Party*, Silences> parties;
  const auto add = [&](const Line& line, Silence here, Silence anywhere) {
    Silences& known = parties[line.party];
    known.longest.raise_to(anywhere);
    if (line.partition == nullptr || here.length_ns <= 0) return;
    PartitionSilence& longest = known.by_topic[line.partition->name.topic];
    if (here.length_ns > longest.silence.length_ns)
      longest = {line.partition->name.partition, here};
  };
  std::vector<Stall> stalls = stalls_;
  for (const Line& line : lines_) {
    add(line, line.longest, line.party->longest);
    each_silence(line, /*is_served=*/false, add);
    keep_backlog(line, stalls);
  }
  std::map<std::string, Silences> clients;
  for (const auto& [name, party] : parties_)
    for (const int32_t node : party.clients) {
      Silences& own = clients[setup_.clients.at(node).name];
      own.longest.raise_to(parties[&party].longest);
      for (const auto& [topic, longest] : parties[&party].by_topic)
        if (longest.silence.length_ns > own.by_topic[topic].silence.length_ns)
          own.by_topic[topic] = longest;
    }
  for (const Stall& stall : stalls)
    if (stall.is_backlog)
      for (const std::string& name : stall.members)
        clients[name].longest.raise_to({stall.from_ns, stall.length_ns});
  return clients;
}

}  // namespace faultline::check
