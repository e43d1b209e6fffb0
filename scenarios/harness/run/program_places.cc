// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/run/program_places.h"

#include <algorithm>

#include "broker/base/prng.h"

namespace faultline::scenarios {

namespace {

constexpr Duration kRecent = seconds(10);
constexpr Duration kRare = milliseconds(500);  // between two passages
constexpr size_t kTimesMax = 64;

}  // namespace

// Each kind of place gets about the same share of the faults, however often it is passed. So a
// single passage of a rare kind is the most likely.
bool ProgramPlaces::draws(const Program& program, const std::string& place, uint32_t fault) const {
  const Kind& kind = program.kinds.at(place);
  const Instant now = world_.kernel().now();
  const int64_t recent = std::ranges::count_if(program.kinds, [&](const auto& each) {
    return each.second.count > 0 && now - each.second.last < kRecent;
  });
  const Duration gap = kind.count == 0 ? kRare : std::min(now - kind.last, kRare);
  // Not keyed by the time, so that a slightly slower program is struck at the same place.
  Draws dice(world_.kernel().seed(), stream_id("fault.place"),
             mix(fault, stream_id(place), kind.count, 0));
  return dice.between(1, kRare.ns * (recent + 2)) <= gap.ns;
}

bool ProgramPlaces::pass(NodeId node, const std::string& effect, bool is_after) {
  Program& program = programs_[node];
  const std::string place = (is_after ? "after " : "before ") + effect;
  Kind& kind = program.kinds[place];
  std::string where = place;
  if (is_after && !kind.next.empty()) where += ", before " + kind.next;
  if (!is_after && !program.last.empty()) where = program.last + ", " + place;
  const bool strikes = world_.strike(node, where, [&](const sim::PlannedFault& fault) {
    return fault.place == place ||
           (fault.place == Fault::kAnyPlace && draws(program, place, fault.id));
  });
  kind.last = world_.kernel().now();
  if (kind.count++ % kind.stride == 0) kind.times.push_back(kind.last);
  if (kind.times.size() == kTimesMax) {
    for (size_t i = 0; i < kTimesMax / 2; ++i) kind.times[i] = kind.times[2 * i];
    kind.times.resize(kTimesMax / 2);
    kind.stride *= 2;
  }
  if (is_after && !program.last.empty()) program.kinds[program.last].next = effect;
  if (is_after) program.last = place;
  return strikes;
}

std::vector<PassedPlace> ProgramPlaces::list(Instant begin) const {
  std::vector<PassedPlace> places;
  for (const auto& [node, program] : programs_)
    for (const auto& [place, kind] : program.kinds)
      places.push_back({world_.machine(node).node.name(), place, kind.count,
                        kind.times[kind.times.size() / 2] - begin});
  std::ranges::sort(places, [](const PassedPlace& a, const PassedPlace& b) {
    return std::tie(a.client, a.middle, b.place) < std::tie(b.client, b.middle, a.place);
  });
  return places;
}

}  // namespace faultline::scenarios
