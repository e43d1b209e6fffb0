// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/plan/draw_workload.h"

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "broker/base/prng.h"
#include "scenarios/harness/schema/config.h"
#include "scenarios/harness/schema/json_tree.h"

namespace faultline::scenarios {
namespace {

constexpr Ratio kEvenOdds{1, 2};
constexpr Ratio kOneInThree{1, 3};
constexpr Ratio kOneInSix{1, 6};

Draws workload_draws(uint64_t seed, std::string_view what) {
  return Draws(seed, stream_id("swarm.workload"), stream_id(what));
}

template <class T>
const T& one_of(Draws& draws, std::span<const T> all) {
  return all[draws.below(all.size())];
}

// A setting and the values that can be drawn for it.
struct Choice {
  std::string_view name;
  std::span<const std::string_view> values;
};
constexpr std::string_view kPollRecords[] = {"20", "10000"};
constexpr std::string_view kCommitMs[] = {"100", "1000", "20000"};
constexpr std::string_view kMetadataAgeMs[] = {"1000", "5000"};
constexpr std::string_view kSessionMs[] = {"6000", "10000", "20000"};
constexpr std::string_view kPollIntervalMs[] = {"10000", "30000"};
constexpr std::string_view kRetryMs[] = {"10", "300"};
constexpr Choice kReading[] = {{"max.poll.records", kPollRecords},
                               {"auto.commit.interval.ms", kCommitMs},
                               {"metadata.max.age.ms", kMetadataAgeMs},
                               {"max.poll.interval.ms", kPollIntervalMs},
                               {"retry.backoff.ms", kRetryMs}};
constexpr Choice kWriting[] = {{"metadata.max.age.ms", kMetadataAgeMs},
                               {"retry.backoff.ms", kRetryMs}};

// Draws the settings of one client from a random stream of its own.
class ClientDraw {
 public:
  ClientDraw(const Scenario& scenario, const Client& client, uint64_t seed,
             std::vector<Override>& settings)
      : scenario_(scenario),
        client_(client),
        seed_(seed),
        draws_(workload_draws(seed, "client " + client.id)),
        settings_(settings) {}

  void draw() {
    draw_life();
    const bool writes = client_.type == ClientType::kProducer;
    for (const Choice& choice : writes ? std::span<const Choice>(kWriting) : kReading)
      if (draws_.chance(kOneInThree)) set(choice.name, one_of(draws_, choice.values));
    if (writes)
      draw_producer();
    else
      draw_reader();
  }

 private:
  void put(std::string_view key, std::string value) {
    settings_.push_back({fmt::format("clients[id={}].{}", client_.id, key), std::move(value)});
  }
  // Only if the file does not set it.
  void set(std::string_view name, std::string_view value) {
    if (!client_.config.contains(std::string(name)))
      put(fmt::format("config.{}", name), std::string(value));
  }

  // The client may start late, or stop early with a clean shutdown.
  void draw_life() {
    const int64_t third_ms = scenario_.time.to_ms() / 3;
    const bool is_late = draws_.chance(kOneInSix);
    const bool is_short = draws_.chance(kOneInSix);
    const int64_t by_ms = draws_.between(0, third_ms);
    if (is_late && client_.start.ns == 0) put("start", fmt::format("{}ms", by_ms));
    if (is_short && !client_.stop)
      put("stop", fmt::format("{}ms", scenario_.time.to_ms() - third_ms + by_ms));
  }

  void draw_producer() {
    // Makes some records time out while the run continues.
    if (draws_.chance(kOneInThree) && !client_.config.contains("delivery.timeout.ms")) {
      set("request.timeout.ms", "1500");
      put("config.delivery.timeout.ms", "6000");
    }
    const bool is_transactional = draws_.chance(kOneInThree);
    // Limits transactions to the records of half a timeout.
    const int64_t room =
        seconds(4).ns / std::max<int64_t>(client_.rate.per.ns, 1) * client_.rate.count;
    const int64_t size = std::min(draws_.between(1, 30), std::max<int64_t>(room, 1));
    const bool may_be =
        !client_.config.contains("acks") && !client_.config.contains("enable.idempotence") &&
        !client_.config.contains("transactional.id") && !client_.config.contains("retries");
    if (!is_transactional || !may_be) return;
    put("config.acks", "all");
    put("config.transactional.id", client_.id);
    set("transaction.timeout.ms", "8000");
    put("transaction_size", std::to_string(size));
    if (draws_.chance(kEvenOdds)) put("abort_every", "3");
  }

  void draw_reader() {
    if (client_.record_time.ns == 0 && draws_.chance(kOneInSix)) put("record_time", "5ms");
    if (client_.type == ClientType::kProcessor && client_.abort_every == 0 &&
        draws_.chance(kEvenOdds))
      put("abort_every", std::to_string(draws_.between(2, 6)));
    const auto group = client_.config.find("group.id");
    if (group == client_.config.end() || client_.type == ClientType::kStream) return;
    if (draws_.chance(kOneInSix)) set("group.instance.id", client_.id);
    // All members of a group need a common assignor. They may use either protocol.
    constexpr std::string_view kAssignors[] = {"range", "roundrobin", "sticky",
                                               "cooperative-sticky"};
    Draws shared = workload_draws(seed_, "group " + group->second);
    const std::string_view assignor = one_of<std::string_view>(shared, kAssignors);
    const bool may_be_new = shared.chance(kEvenOdds);
    const bool has_protocol = client_.config.contains("group.protocol") ||
                              client_.config.contains("session.timeout.ms") ||
                              client_.config.contains("partition.assignment.strategy");
    if (has_protocol) return;
    if (may_be_new && draws_.chance({2, 3})) return put("config.group.protocol", "consumer");
    put("config.partition.assignment.strategy", std::string(assignor));
    put("config.session.timeout.ms", std::string(one_of<std::string_view>(draws_, kSessionMs)));
  }

  const Scenario& scenario_;
  const Client& client_;
  const uint64_t seed_;
  Draws draws_;
  std::vector<Override>& settings_;
};

// Draws a sequence of operations. Each one takes the effects of the previous ones into account.
class OperationDraw {
 public:
  OperationDraw(const Scenario& scenario, uint64_t seed)
      : scenario_(scenario), draws_(workload_draws(seed, "operations")) {
    for (const Topic& topic : scenario.topics) partitions_[topic.name] = topic.partitions;
  }

  // Returns the operations as JSON, or an empty string if there are none.
  std::string draw() {
    constexpr int64_t kOperationsMax = 10;
    const RandomFaults& random = scenario_.faults.random;
    const int64_t count = draws_.chance(kOneInSix) ? 0 : draws_.between(1, kOperationsMax);
    std::vector<int64_t> times_ms;
    for (int64_t i = 0; i < count; ++i)
      times_ms.push_back(draws_.between(random.from.to_ms(), random.quiet_after.to_ms()));
    std::ranges::sort(times_ms);
    std::string list;
    for (const int64_t at_ms : times_ms) {
      const std::string operation = next();
      if (operation.empty() || milliseconds(at_ms) >= scenario_.time) continue;
      list += fmt::format(R"({}{{"at":"{}ms",{}}})", list.empty() ? "" : ",", at_ms, operation);
    }
    return list.empty() ? list : "[" + list + "]";
  }

 private:
  using Deed = std::string (OperationDraw::*)();

  // Returns an empty string if there is nothing to which the drawn operation could apply.
  std::string next() {
    constexpr Deed kDeeds[] = {&OperationDraw::reassign, &OperationDraw::reassign,
                               &OperationDraw::elect,    &OperationDraw::grow,
                               &OperationDraw::alter,    &OperationDraw::cut,
                               &OperationDraw::remove,   &OperationDraw::change_controllers};
    return (this->*one_of<Deed>(draws_, kDeeds))();
  }

  std::string topic() {
    const auto index = static_cast<ptrdiff_t>(draws_.below(partitions_.size()));
    return std::next(partitions_.begin(), index)->first;
  }
  std::string partition() {
    const std::string name = topic();
    return fmt::format("{}-{}", name, draws_.between(0, partitions_[name] - 1));
  }

  std::string reassign() {
    std::vector<std::string> brokers;
    for (const Broker& broker : scenario_.cluster.brokers)
      brokers.push_back(json_quoted(broker.id));
    for (size_t i = brokers.size(); i > 1; --i) std::swap(brokers[i - 1], brokers[draws_.below(i)]);
    // The largest replication of any topic, so that no reassignment reduces the number of copies.
    size_t copies = 1;
    for (const Topic& each : scenario_.topics)
      copies = std::max(copies, static_cast<size_t>(each.replication));
    brokers.resize(std::min(copies, brokers.size()));
    return fmt::format(R"("do":"reassign-partitions","partitions":[{}],"replicas":[{}])",
                       json_quoted(partition()), fmt::join(brokers, ","));
  }
  std::string elect() { return R"("do":"elect-leaders")"; }
  std::string grow() {
    const std::string name = topic();
    if (is_in_stream(name)) return {};
    partitions_[name] += draws_.between(1, 3);
    return fmt::format(R"("do":"create-partitions","topic":{},"partitions":{})", json_quoted(name),
                       partitions_[name]);
  }
  std::string alter() {
    constexpr std::string_view kConfigs[] = {
        R"({"segment.ms":1000})", R"({"retention.ms":3000,"segment.ms":1000})",
        R"({"flush.messages":1})", R"({"compression.type":"lz4"})",
        R"({"max.message.bytes":1048588})"};
    const std::string name = topic();  // compilers evaluate arguments in different orders
    return fmt::format(R"("do":"alter-configs","topic":{},"config":{})", json_quoted(name),
                       one_of<std::string_view>(draws_, kConfigs));
  }
  std::string cut() {
    const std::string name = topic();
    const auto is_it = [&](const Topic& each) { return each.name == name; };
    if (is_compacted(scenario_, *std::ranges::find_if(scenario_.topics, is_it))) return {};
    return fmt::format(R"("do":"delete-records","topic":{})", json_quoted(name));
  }
  // Deletes at most one topic, and never one that processors or streams use.
  std::string remove() {
    const std::string name = topic();
    const bool is_needed = std::ranges::any_of(scenario_.clients, [&](const Client& client) {
      const bool works = client.type != ClientType::kProducer;
      return client.to == name || (works && client.type != ClientType::kConsumer &&
                                   std::ranges::count(client.topics, name) > 0);
    });
    if (has_deleted_ || partitions_.size() < 2 || is_needed || is_in_stream(name)) return {};
    has_deleted_ = true;
    partitions_.erase(name);
    return fmt::format(R"("do":"delete-topic","topic":{})", json_quoted(name));
  }
  // Removes the third controller and adds it again, in turns.
  std::string change_controllers() {
    const Cluster& cluster = scenario_.cluster;
    const std::vector<Broker>& all =
        cluster.controllers.empty() ? cluster.brokers : cluster.controllers;
    if (all.size() < 3) return {};
    const char* const what = std::exchange(is_out_, !is_out_) ? "add" : "remove";
    return fmt::format(R"("do":"{}-controller","node":{})", what, json_quoted(all[2].id));
  }

  bool is_in_stream(const std::string& name) const {
    return std::ranges::any_of(scenario_.streams, [&](const Stream& stream) {
      return std::ranges::count(streams::topics_of(stream.topology), name) > 0;
    });
  }

  const Scenario& scenario_;
  Draws draws_;
  std::map<std::string, int64_t> partitions_;  // of each existing topic
  bool has_deleted_ = false;
  bool is_out_ = false;  // the third controller is removed
};

}  // namespace

std::vector<Override> draw_workload(const Scenario& scenario, uint64_t seed) {
  std::vector<Override> settings;
  for (const Client& client : scenario.clients) {
    const bool is_drawn = client.type == ClientType::kProducer ||
                          client.type == ClientType::kConsumer ||
                          client.type == ClientType::kProcessor;
    if (is_drawn) ClientDraw(scenario, client, seed, settings).draw();
  }
  if (!scenario.operations.empty() || scenario.topics.empty()) return settings;
  const std::string operations = OperationDraw(scenario, seed).draw();
  if (!operations.empty()) settings.push_back({"operations", operations});
  return settings;
}

}  // namespace faultline::scenarios
