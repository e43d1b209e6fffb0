// SPDX-License-Identifier: Apache-2.0
#include "analysis/layout/sizing.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "analysis/layout/read/draft.h"
#include "analysis/layout/words.h"
#include "broker/metadata/stripes.h"
#include "model/placement/spread.h"

namespace faultline::layout {
namespace {

// Partitions are added to spread the load of a failure until a broker leads this many. In a large
// cluster, a successor then takes over 5% more.
constexpr uint32_t kLedForSpreadMax = 20;
// So many partitions fit into the free space of a broker, so that replicas can be moved.
constexpr double kFitting = 4;
constexpr double kLeastFree =
    0.1;  // of a disk; --fill 100% would otherwise need endless partitions
constexpr double kDay = 86'400;
constexpr std::array kDiskSizes = {5e11, 1e12, 2e12, 4e12, 8e12, 16e12};  // sizes on the market
constexpr double kWorthIt = 0.9;  // of the price; a smaller saving is not worth mentioning
constexpr int32_t kFirstController = 9001;  // far above the ids of brokers that may be added
constexpr size_t kAlternativesMax = 3;
constexpr std::string_view kThirdSite =
    "the controllers need a third site; otherwise one of two racks has at least half of their "
    "votes";

uint32_t rounded_up(double value) {
  const auto whole = static_cast<uint32_t>(value);
  return whole < value ? whole + 1 : whole;
}

uint32_t multiple(uint32_t value, uint32_t of) { return (value + of - 1) / of * of; }

double partitions_needed(const Needs& needs) {
  return std::max(needs.traffic / needs.partition, static_cast<double>(needs.partitions));
}

struct Demand {
  std::string_view name;
  double brokers;
};

// Returns how many brokers each resource requires if the load is balanced.
std::array<Demand, 6> demands_of(const Needs& needs) {
  const double followers = needs.replication - 1;
  const double copied = needs.traffic * needs.replication;
  const double sent =
      needs.traffic * (followers + needs.consumers + (needs.remote_seconds > 0 ? 1 : 0));
  // At least: a fetch also costs something for each partition.
  const queueing::Prices& prices = needs.prices;
  const queueing::Fetches& fetches = followers > 0 ? prices.replicated : prices.alone;
  const double worked = needs.traffic * (prices.produced + followers * prices.copied) +
                        sent * (prices.sent + fetches.request) +
                        (followers > 0 ? needs.traffic * prices.awaited : 0);
  const auto over = [&](double load, double capacity) {
    return capacity > 0 ? load / (needs.fill * capacity) : 0;
  };
  return {{{"disk space", over(copied * needs.retention_seconds, needs.disk_size)},
           {"disk writes", over(copied, needs.capacity.disk)},
           {"network in", over(copied, needs.capacity.network)},
           {"network out", over(sent, needs.capacity.network)},
           {"processors", over(worked, needs.capacity.processors)},
           {"partitions per broker",
            needs.replicas_per_broker == 0
                ? 0
                : partitions_needed(needs) * needs.replication / needs.replicas_per_broker}}};
}

uint32_t replicas_in_a_rack(const Needs& needs) {
  return (needs.replication + needs.racks - 1) / needs.racks;
}

// Returns min.insync.replicas of the planned topic: with three replicas or more, at least two.
uint32_t min_insync_for(const Needs& needs) {
  if (needs.replication < 3) return 1;
  const uint32_t down =
      needs.survive_rack ? replicas_in_a_rack(needs) : std::max(needs.survive, 1u);
  return std::max(2u, needs.replication - std::min(down, needs.replication));
}

// Returns the smallest number of brokers that can hold the replicas and still accept acks=all while
// some brokers are down.
uint32_t least_brokers(const Needs& needs) {
  return std::max(needs.replication, min_insync_for(needs) + needs.survive);
}

// The controllers keep their majority in every failure that the partitions survive.
void add_controllers(const Needs& needs, Cluster& cluster) {
  const uint32_t may_fail = std::min(needs.survive, needs.replication - min_insync_for(needs));
  const uint32_t sites = needs.racks == 2 ? 3 : needs.racks;  // see kThirdSite
  for (uint32_t i = 0; i < 2 * std::max(may_fail, 1u) + 1; ++i)
    cluster.configuration.voters[kFirstController + static_cast<int32_t>(i)] =
        fmt::format("r{}", i % sites + 1);
}

Machine machine_of(const Needs& needs) {
  return {.network = needs.capacity.network,
          .disk = needs.capacity.disk,
          .processors = needs.capacity.processors,
          .profile = needs.profile,
          .disk_size = needs.disk_size,
          .planned = {.retention = needs.retention_seconds,
                      .is_tiered = needs.remote_seconds > 0,
                      .survive = needs.survive,
                      .survive_rack = needs.survive_rack,
                      .record_bytes = needs.machines.record_bytes,
                      .batch_bytes = needs.machines.batch_bytes,
                      .producers = needs.machines.producers,
                      .waits_for_all = needs.machines.waits_for_all}};
}

// Each broker leads `led` partitions.
Cluster make_cluster(const Needs& needs, uint32_t brokers, uint32_t led) {
  Cluster cluster{.is_behind = std::vector<bool>(brokers),
                  .lists_brokers = true,
                  .knows_in_sync = true,
                  .known_racks = Racks::kNamed,
                  .machine = machine_of(needs)};
  cluster.topics.push_back({"planned", min_insync_for(needs)});
  for (uint32_t rack = 0; rack < needs.racks; ++rack)
    cluster.racks.push_back(fmt::format("r{}", rack + 1));
  for (uint32_t broker = 0; broker < brokers; ++broker) {
    cluster.brokers.push_back(static_cast<int32_t>(broker + 1));
    cluster.is_alive.push_back(true);
    cluster.rack_of.push_back(broker % needs.racks);
  }
  cluster.lists = placement::spread({brokers, needs.racks, needs.replication, led});
  const uint32_t partitions = brokers * led;
  for (uint32_t partition = 0; partition < partitions; ++partition)
    cluster.partitions.push_back({0, static_cast<int32_t>(partition)});
  const uint64_t all = UINT64_MAX >> (64 - needs.replication);
  cluster.states.assign(partitions,
                        {.in_sync = all, .electable = all, .needed = min_insync_for(needs)});
  cluster.traffic.assign(partitions, needs.traffic / partitions);
  cluster.readers.assign(partitions, needs.consumers);
  return cluster;
}

// Returns the position of each leader if broker 0 takes over as many partitions as any `down`
// failures can give it. There are too many sets of brokers to try them all.
std::vector<int32_t> leaders_at_worst(const placement::ReplicaLists& lists, uint32_t down) {
  std::vector<int32_t> leaders(lists.size());
  uint32_t left = placement::taken_over_max(lists, 0, down);
  for (size_t partition = 0; left > 0; ++partition) {
    const std::span<const uint32_t> list = lists[partition];
    const auto place = std::ranges::find(list, 0u);
    if (place == list.begin() || place == list.end()) continue;
    leaders[partition] = static_cast<int32_t>(place - list.begin());
    --left;
  }
  return leaders;
}

queueing::Load peak_of(const Needs& needs, const Cluster& cluster, const Outage& outage) {
  const queueing::Loads loads(cluster.lists, cluster.states,
                              traffic_of(cluster, needs.consumers, needs.prices), cluster.is_alive);
  queueing::Load peak;
  for (const queueing::Load& load : loads.without(outage.down))
    peak = {std::max(peak.in, load.in), std::max(peak.out, load.out),
            std::max(peak.written, load.written), std::max(peak.processor, load.processor)};
  return peak;
}

void add_peak_in_kafka(const Needs& needs, Sizing& sizing) {
  constexpr size_t kDraws = 20;
  Cluster cluster = sizing.cluster;
  std::vector<metadata::StripeBroker> brokers;
  for (const uint32_t rack : cluster.rack_of)
    brokers.push_back({static_cast<int32_t>(brokers.size()), cluster.racks[rack]});
  std::array<queueing::Load, kDraws> peaks;
  for (size_t draw = 0; draw < kDraws; ++draw) {
    const auto lists =
        metadata::place_in_stripes(brokers, sizing.partitions, needs.replication, draw);
    for (size_t i = 0; i < lists.size(); ++i) std::ranges::copy(lists[i], cluster.lists[i].begin());
    peaks[draw] = peak_of(needs, cluster, promised_outage(cluster));
  }
  using queueing::Load;
  for (const auto use : {&Load::in, &Load::out, &Load::written, &Load::processor}) {
    std::ranges::sort(peaks, {}, use);
    sizing.peak_in_kafka.*use = (peaks[kDraws / 2 - 1].*use + peaks[kDraws / 2].*use) / 2;
  }
  sizing.disk_used_in_kafka = sizing.peak_in_kafka.written * needs.retention_seconds;
}

// Returns the load of a survivor if all of them share it evenly.
queueing::Load mean_of(std::span<const queueing::Load> loads, size_t down) {
  queueing::Load mean;
  const auto up = static_cast<double>(std::max<size_t>(loads.size() - down, 1));
  for (const queueing::Load& load : loads)
    mean = {mean.in + load.in / up, mean.out + load.out / up, mean.written + load.written / up,
            mean.processor + load.processor / up};
  return mean;
}

// The layout is symmetric, so the first broker and the first rack stand for all. Returns false if
// no spread of the load can keep these brokers within the fill level.
bool add_headroom(const Needs& needs, Sizing& sizing) {
  const Cluster& cluster = sizing.cluster;
  const queueing::Traffic traffic = traffic_of(cluster, needs.consumers, needs.prices);
  const queueing::Loads loads(cluster.lists, cluster.states, traffic, cluster.is_alive);
  queueing::Capacity capacity = capacity_of(cluster.machine);
  capacity.processors = needs.capacity.processors;
  sizing.headroom = queueing::headroom_of(loads.now(), capacity);
  sizing.headroom_range = range_of(loads.now(), capacity);
  sizing.headroom_after_failure = {};
  bool may_fit = !sizing.headroom.is_overloaded(needs.fill);
  const auto survive = [&](const std::vector<queueing::Load>& after, size_t down) {
    queueing::Headroom& worst = sizing.headroom_after_failure;
    worst = std::ranges::max(worst, queueing::headroom_of(after, capacity), {},
                             &queueing::Headroom::use);
    const queueing::Load mean = mean_of(after, down);
    may_fit &= !queueing::headroom_of(std::span(&mean, 1), capacity).is_overloaded(needs.fill);
  };
  std::vector<uint32_t> rack;
  for (uint32_t broker = 0; broker < cluster.brokers.size(); broker += needs.racks)
    rack.push_back(broker);
  if (needs.survive_rack) survive(loads.without(rack), rack.size());
  if (needs.survive_rack || needs.survive > 0) survive(loads.without(std::span(rack).first(1)), 1);
  if (needs.survive > 1)
    survive(queueing::loads_of(cluster.lists, leaders_at_worst(cluster.lists, needs.survive),
                               traffic, cluster.brokers.size()),
            0);
  return may_fit;
}

// Returns how many partitions each broker must lead so that they are small enough to move.
uint32_t led_to_move(const Needs& needs, uint32_t brokers) {
  const double led_bytes = needs.traffic * needs.retention_seconds / brokers;
  const double free =
      std::max(needs.disk_size - led_bytes * needs.replication, kLeastFree * needs.disk_size);
  return rounded_up(kFitting * led_bytes / free);
}

// Lays out the fewest partitions with which these brokers stay within the fill level, also after a
// failure. If there is no such layout, returns false and sets `sizing.limit` to the reason.
bool lay_out(const Needs& needs, uint32_t brokers, Sizing& sizing) {
  const uint32_t allowed =
      needs.replicas_per_broker > 0 ? needs.replicas_per_broker / needs.replication : UINT32_MAX;
  const uint32_t least = std::max({rounded_up(partitions_needed(needs) / brokers),
                                   std::min(led_to_move(needs, brokers), allowed), 1u});
  for (uint32_t led = least; led <= std::min(std::max(least, kLedForSpreadMax), allowed); ++led) {
    sizing.cluster = make_cluster(needs, brokers, led);
    sizing.partitions = brokers * led;
    if (!add_headroom(needs, sizing)) break;
    if (!sizing.headroom_after_failure.is_overloaded(needs.fill)) return true;
  }
  const queueing::Headroom full = std::ranges::max(sizing.headroom, sizing.headroom_after_failure,
                                                   {}, &queueing::Headroom::use);
  sizing.limit = !full.is_known()                                  ? "partitions per broker"
                 : full.resource == queueing::Resource::kProcessor ? "processors"
                                                                   : resource_name(full.resource);
  return false;
}

void add_bill(const Needs& needs, Sizing& sizing) {
  sizing.crossing = crossing_of(sizing.cluster, needs.consumers);
  sizing.bill = {
      .brokers = sizing.brokers * needs.rates.broker,
      .disks = sizing.brokers * needs.disk_size / 1e12 * needs.rates.disk,
      .crossing = dollars_a_month(sizing.crossing.all(), needs.rates.crossing),
      .crossing_nearby = dollars_a_month(sizing.crossing.all_nearby(), needs.rates.crossing),
      .remote = needs.traffic * needs.remote_seconds / 1e12 * needs.rates.remote};
}

void add_notes(const Needs& needs, Sizing& sizing) {
  if (needs.racks == 2) sizing.notes.emplace_back(kThirdSite);
  if (sizing.partitions < sizing.brokers * led_to_move(needs, sizing.brokers))
    sizing.notes.emplace_back(
        "with --partitions-per-broker, the partitions are too large to move easily");
  sizing.notes.emplace_back(needs.compression > 1
                                ? "the cost of TLS and of decompression is not counted"
                                : "the cost of TLS is not counted");
  sizing.notes.emplace_back(
      "this is an upper bound: it needs even traffic, and consumers that read from the page cache");
}

// Returns the smallest cluster, without alternatives.
Result<Sizing> size_alone(const Needs& needs) {
  const auto demands = demands_of(needs);
  const Demand& most = *std::ranges::max_element(demands, {}, &Demand::brokers);
  Sizing sizing{.limit = std::string(most.name)};
  const double brokers = std::max(most.brokers, 1.0);
  if (needs.survive_rack && needs.racks < 2)
    return fail(ErrorCode::kInvalidArgument,
                "to survive the loss of a rack, there must be at least two");
  const uint32_t left = needs.replication - replicas_in_a_rack(needs);
  if (needs.survive_rack && left < min_insync_for(needs))
    return fail(
        ErrorCode::kInvalidArgument,
        fmt::format("without one of {} racks, a partition has {} of {} left, but acks=all needs "
                    "{}; use --replication {}",
                    needs.racks, left, counted(needs.replication, "replica"), min_insync_for(needs),
                    needs.racks == 2 ? fmt::format("4. Also, {}", kThirdSite) : "3"));
  if (brokers > kBrokersMax)
    return fail(ErrorCode::kInvalidArgument,
                fmt::format("{} requires {:.0f} brokers of that kind (limit {})", most.name,
                            brokers, kBrokersMax));
  uint32_t count = rounded_up(brokers);  // lay_out() checks the failure
  if (count < least_brokers(needs)) {
    count = least_brokers(needs);
    sizing.limit = count == needs.replication ? "a broker for each replica"
                                              : "enough replicas for acks=all, even after failures";
  }
  if (partitions_needed(needs) > kPartitionsMax)
    return fail(ErrorCode::kInvalidArgument, fmt::format("{:.0f} partitions (limit {})",
                                                         partitions_needed(needs), kPartitionsMax));
  for (count = multiple(count, needs.racks);; count += needs.racks) {
    if (count > kBrokersMax)
      return fail(ErrorCode::kInvalidArgument,
                  fmt::format("{} brokers (limit {})", count, kBrokersMax));
    if (lay_out(needs, count, sizing)) break;
  }
  sizing.brokers = count;
  sizing.disk_size = needs.disk_size;
  sizing.disk_used = needs.traffic * needs.retention_seconds * needs.replication / count;
  add_bill(needs, sizing);
  return sizing;
}

// Returns the size on the market with which brokers and disks cost least. On a tie, it is the
// larger one, which needs fewer brokers.
double cheapest_disk(Needs needs) {
  double best = kDiskSizes.back();
  double least = 0;
  for (const double size : kDiskSizes) {
    needs.disk_size = size;
    const Result<Sizing> sized = size_alone(needs);
    if (!sized) continue;
    const double price = sized->bill.brokers + sized->bill.disks;
    if (least > 0 && price > least) continue;
    least = price;
    best = size;
  }
  return best;
}

// A setting that users would change first.
struct OtherTerms {
  std::string name;
  Needs needs;
  std::string gives_up;
};

std::vector<OtherTerms> other_terms(const Needs& needs) {
  std::vector<OtherTerms> terms;
  const auto add = [&](std::string name, std::string gives_up, const auto& change) {
    terms.push_back({std::move(name), needs, std::move(gives_up)});
    change(terms.back().needs);
  };
  for (const double size : kDiskSizes)
    if (size > needs.disk_size)
      add(fmt::format("disks of {}", bytes_text(size)), "",
          [&](Needs& other) { other.disk_size = size; });
  const bool is_tiered = needs.remote_seconds > 0;
  if (needs.retention_seconds > kDay)
    add(is_tiered ? "local retention of 1 day" : "retention of 1 day",
        is_tiered ? "fast reads of records older than a day" : "records older than a day",
        [](Needs& other) { other.retention_seconds = kDay; });
  if (needs.replication > 2)
    add(fmt::format("replication factor {}", needs.replication - 1),
        needs.replication == 3
            ? "safety: while a broker is down, only one replica is left, and its disk "
              "must not fail"
            : "safety: one broker less may fail",
        [](Needs& other) { --other.replication; });
  if (needs.capacity.processors > 0)
    add(fmt::format("{:g} CPUs per broker", 2 * needs.capacity.processors), "", [](Needs& other) {
      other.capacity.processors *= 2;
      other.rates.broker *= 2;
    });
  return terms;
}

std::vector<Alternative> alternatives_to(const Needs& needs, const Sizing& sizing) {
  std::vector<Alternative> found;
  for (const auto& [name, other, gives_up] : other_terms(needs)) {
    const Result<Sizing> sized = size_alone(other);
    if (!sized || sized->bill.all() > kWorthIt * sizing.bill.all()) continue;
    const Alternative one{name, sized->brokers, sized->bill.all(), gives_up};
    // Report only the cheapest disk size.
    const bool is_disk = other.disk_size != needs.disk_size;
    if (is_disk && !found.empty()) {
      if (one.dollars_a_month < found.front().dollars_a_month) found.front() = one;
    } else {
      found.push_back(one);
    }
  }
  std::ranges::sort(found, {}, &Alternative::dollars_a_month);
  if (found.size() > kAlternativesMax) found.resize(kAlternativesMax);
  return found;
}

}  // namespace

Result<Sizing> size_cluster(const Needs& asked) {
  Needs needs = asked;
  if (needs.disk_size <= 0) needs.disk_size = cheapest_disk(needs);
  Result<Sizing> sizing = size_alone(needs);
  if (!sizing) return sizing;
  sizing->alternatives = alternatives_to(needs, *sizing);
  add_notes(needs, *sizing);
  sizing->outage = promised_outage(sizing->cluster);
  sizing->peak = peak_of(needs, sizing->cluster, sizing->outage);
  add_peak_in_kafka(needs, *sizing);
  add_controllers(needs, sizing->cluster);
  sizing->cluster.fill_retention();
  sizing->replacement = slowest_replacement(sizing->cluster, needs.consumers, needs.capacity);
  return sizing;
}

std::vector<std::pair<std::string_view, double>> peak_uses(const Needs& needs, const Sizing& sizing,
                                                           bool kafka_places) {
  using queueing::Resource;
  const queueing::Load& peak = kafka_places ? sizing.peak_in_kafka : sizing.peak;
  std::vector<std::pair<std::string_view, double>> uses;
  const auto add = [&](Resource resource, double used, double limit) {
    if (limit > 0) uses.emplace_back(resource_name(resource), used / limit);
  };
  add(Resource::kNetworkIn, peak.in, needs.capacity.network);
  add(Resource::kNetworkOut, peak.out, needs.capacity.network);
  add(Resource::kDisk, peak.written, needs.capacity.disk);
  add(Resource::kProcessor, peak.processor, needs.capacity.processors);
  add(Resource::kDiskSpace, kafka_places ? sizing.disk_used_in_kafka : sizing.disk_used,
      sizing.disk_size);
  return uses;
}

}  // namespace faultline::layout
