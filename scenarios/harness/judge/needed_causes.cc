// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/judge/needed_causes.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/judge/harm/receipts.h"
#include "scenarios/harness/schema/config.h"
#include "scenarios/harness/schema/description.h"

namespace faultline::scenarios {
namespace {

using check::Cause;
using check::Harm;

// What must have been injected, for a cause that the checkers have found.
enum class Need : uint8_t {
  kNothing,    // a setting demands the harm
  kRebalance,  // any injection that concerns the client, or a member that starts or stops
  kAnything,   // any injection that concerns the client
  kSetback,    // a fault, or an operation; a failed request is only retried
  kOperation,
  kDestruction  // after a loss of records or offsets, any harm can follow
};

Need need_of(const Cause& cause) {
  switch (cause.kind) {
    case Cause::kUnexplained:
    case Cause::kStuck: return Need::kDestruction;
    case Cause::kSlowReader:
    case Cause::kBottleneck:
    case Cause::kRoundTrips:
    case Cause::kDiskFull:
    case Cause::kRetention:
    case Cause::kOffsetsExpired:
    case Cause::kKeysMoved:
    case Cause::kNoAcks:
    case Cause::kBrokenPromise: return Need::kNothing;  // the last has failed the run already
    case Cause::kDenied: return cause.setting.empty() ? Need::kSetback : Need::kNothing;
    case Cause::kOperatorReset: return Need::kOperation;
    case Cause::kApplication:
    case Cause::kReset:
    case Cause::kDeleted:
    case Cause::kOffsetsLost:
    case Cause::kGivenUp: return Need::kSetback;
    default: return Need::kAnything;
  }
}

class CauseChecks {
 public:
  CauseChecks(const Scenario& scenario, const Injections& injections, check::CheckReport& report)
      : scenario_(scenario), injections_(injections), report_(report) {
    result_.property = check::property("Ep3");
    for (const Client& each : scenario.clients)
      clients_.push_back(each.type == ClientType::kStream ? as_processor(scenario, each) : each);
  }

  void judge() {
    ++result_.checks;
    for (const check::Stall& stall : report_.stalls) judge(stall);
    for (const check::HarmKind* const kind : harms_of(report_))
      for (const check::HarmCause& part : causes_of(*kind, report_)) judge(*kind, part);
    result_.verdict = result_.violations > 0 ? check::Verdict::kViolated : check::Verdict::kHeld;
    add_result(std::move(result_), report_.properties);
  }

 private:
  static constexpr int64_t kSlackNs = 5 * check::kSecondNs;  // backoffs, elections and heartbeats

  const Client* find(const std::string& name) const {
    const auto found = std::ranges::find(clients_, name, &Client::id);
    return found == clients_.end() ? nullptr : &*found;
  }
  // A run sees neither the timers nor the decisions of a real program.
  bool is_program(const std::string& name) const {
    return find(name) != nullptr && find(name)->is_program();
  }
  static bool only_writes(const Client& client) {
    return client.type == ClientType::kProducer || client.type == ClientType::kScript;
  }
  static int64_t ns_of(const Client& client, const char* name) {
    return metadata::find_config(client_config_defs(client.type), name) == nullptr
               ? 0
               : milliseconds(client_integer(client, name)).ns;
  }
  int64_t ns_of(const char* name) const { return milliseconds(broker_integer(scenario_, name)).ns; }
  static bool has_transactions(const Client& client) {
    return client.type == ClientType::kProcessor || client.config.contains("transactional.id");
  }
  static std::string group_of(const Client& client) {
    return client.config.contains("group.id") ? client.config.at("group.id") : "";
  }

  // A reader also suffers from the other members of its group, and from the writers of its topics.
  bool concerns(const Injection& injection, const Client& client) const {
    const Client* const other = find(injection.subject);
    if (other == nullptr || other == &client) return true;
    if (only_writes(client)) return false;
    if (!group_of(client).empty() && group_of(client) == group_of(*other)) return true;
    if (other->type == ClientType::kApplication) return true;  // its topics are unknown
    return only_writes(*other)
               ? std::ranges::find_first_of(client.topics, other->topics) != client.topics.end()
               : std::ranges::count(client.topics, other->to) > 0;
  }

  // Returns for how long after its end an injection can still hold up the client: the sum of the
  // timeouts that may have to pass.
  int64_t reach_of(const Injection& injection, const Client& client) const {
    int64_t ns = kSlackNs;
    const bool is_of_cluster =
        injection.kind == Injection::kBrokerFault || injection.kind == Injection::kOperation;
    if (is_of_cluster)
      ns += ns_of("broker.session.timeout.ms") + ns_of("controller.quorum.fetch.timeout.ms");
    if (is_of_cluster && injection.is_silent)
      ns += ns_of("replica.lag.time.max.ms") * 3 / 2 + ns_of("request.timeout.ms");
    if (injection.is_silent) ns += 2 * ns_of(client, "request.timeout.ms");
    if (!only_writes(client)) ns += rebalance_ns(injection, client);
    if (injection.kind == Injection::kStartOrStop) return ns;
    for (const Client& each : clients_)
      if (has_transactions(each) && concerns({.subject = each.id}, client))
        return ns + ns_of(each, "transaction.timeout.ms") +
               ns_of("transaction.abort.timed.out.transaction.cleanup.interval.ms");
    return ns;
  }

  // A member that has started or left cleanly makes nobody wait for a session, unless it is static.
  int64_t rebalance_ns(const Injection& injection, const Client& client) const {
    const bool is_shared = client.type == ClientType::kShareConsumer;
    const bool is_classic = !is_shared && client_text(client, "group.protocol") == "classic";
    const int64_t heartbeat_ns = is_classic
                                     ? ns_of(client, "heartbeat.interval.ms")
                                     : ns_of(is_shared ? "group.share.heartbeat.interval.ms"
                                                       : "group.consumer.heartbeat.interval.ms");
    const int64_t ns = 2 * heartbeat_ns + ns_of("group.initial.rebalance.delay.ms");
    const Client* const other = find(injection.subject);
    if (injection.kind == Injection::kStartOrStop && !other->config.contains("group.instance.id"))
      return ns;
    if (is_shared)
      return ns + ns_of("group.share.session.timeout.ms") +
             ns_of("group.share.record.lock.duration.ms");
    if (is_classic && injection.is_silent)  // a JoinGroup waits for so long
      return ns + ns_of(client, "session.timeout.ms") + ns_of(client, "max.poll.interval.ms");
    return ns + (is_classic ? ns_of(client, "session.timeout.ms")
                            : ns_of("group.consumer.session.timeout.ms"));
  }

  // Returns until when injections, one after the other, explain the stall.
  int64_t explained_until(const check::Stall& stall) const {
    int64_t until_ns = stall.from_ns;
    for (const Injection& each : injections_.all())
      for (const std::string& name : stall.members) {
        const Client* const client = find(name);
        if (client != nullptr && concerns(each, *client) && each.from_ns <= until_ns + kSlackNs)
          until_ns = std::max(until_ns, each.to_ns + reach_of(each, *client));
      }
    return until_ns;
  }

  // Returns whether a setting rejects the records of the stall, or a member works for too long.
  bool is_demanded(const check::Stall& stall) const {
    const check::HarmCauses refusals = causes_of(check::kind_of(&Harm::refused), report_);
    if (stall.refused > 0 && std::ranges::all_of(refusals, [](const check::HarmCause& each) {
          return need_of(each.cause) == Need::kNothing;
        }))
      return true;
    return std::ranges::any_of(stall.members, [&](const std::string& name) {
      return find(name) != nullptr && is_overworked(*find(name));
    });
  }
  static bool is_overworked(const Client& client) {
    return client.record_time.ns > 0 && client.type != ClientType::kShareConsumer &&
           client.record_time.ns * client_integer(client, "max.poll.records") >
               ns_of(client, "max.poll.interval.ms");
  }

  void judge(const check::Stall& stall) {
    ++result_.cases["stall-has-cause"];
    if (std::ranges::any_of(stall.members, [&](const auto& name) { return is_program(name); })) {
      ++result_.excused["cause-unobserved"];
      return;
    }
    if (is_demanded(stall)) return;
    int64_t patience_ns = 0;
    for (const std::string& name : stall.members)
      if (const Client* const client = find(name))
        patience_ns = std::max(
            {patience_ns, ns_of(*client, "linger.ms"), ns_of(*client, "fetch.max.wait.ms")});
    int64_t open_ns = stall.length_ns - patience_ns;
    int64_t unproved_ns = -patience_ns;
    for (const Cause& cause : stall.causes) {
      if (need_of(cause) == Need::kNothing) open_ns -= cause.length_ns;
      if (need_of(cause) == Need::kDestruction) unproved_ns += cause.length_ns;
    }
    const int64_t explained_ns = explained_until(stall) - stall.from_ns;
    const bool is_unproved = unproved_ns >= check::kStallMinNs;
    const bool has_setback = std::ranges::any_of(injections_.all(), [&](const Injection& each) {
      return meets(each, Need::kSetback) && each.from_ns < stall.to_ns();
    });
    // A backlog begins with the traffic, and drains at the speed of its client.
    if (stall.is_backlog && (has_setback || std::ranges::any_of(clients_, has_transactions)))
      ++result_.excused["slow-reader"];
    else if (explained_ns + kSlackNs < open_ns && is_destroyed())
      ++result_.excused["damaged-disk"];
    else if (explained_ns + kSlackNs < open_ns && has_lost_internal_records())
      ++result_.excused["internal-records-lost"];
    else if (explained_ns + kSlackNs < open_ns)
      fail(stall, fmt::format("faults, operations and their timeouts explain only {} of it",
                              check::length_text(explained_ns)));
    else if (is_unproved && !has_setback)
      fail(stall, fmt::format("{} of it have no cause", check::length_text(unproved_ns)));
    else if (is_unproved)
      ++result_.excused["recent-fault"];
  }

  // Returns whether the cluster has not recovered from the loss of a disk.
  bool is_destroyed() const {
    return report_.harm().not_read_back > 0 &&
           std::ranges::any_of(scenario_.faults.timeline, [](const Fault& each) {
             return sim::traits(each.kind).harm == sim::FaultHarm::kAny;
           });
  }

  static bool is_cooperative(const Client& consumer) {
    const std::string assignors = client_text(consumer, "partition.assignment.strategy");
    return assignors.contains("ooperative") && !assignors.contains(',');
  }

  bool group_sets(const Client& client, const char* setting) const {
    return std::ranges::any_of(clients_, [&](const Client& each) {
      return group_of(each) == group_of(client) && each.config.contains(setting);
    });
  }

  // Returns whether two members of the client's group have the same group.instance.id.
  bool has_twin(const Client& client) const {
    std::set<std::string> ids;
    return std::ranges::any_of(clients_, [&](const Client& each) {
      return group_of(each) == group_of(client) && each.config.contains("group.instance.id") &&
             !ids.insert(each.config.at("group.instance.id")).second;
    });
  }

  // With share.auto.offset.reset=latest, a group skips what is written before its first fetch. Sg4
  // judges the records after that.
  bool may_begin_late(const Client& client) const {
    return client.type == ClientType::kShareConsumer &&
           std::ranges::any_of(injections_.all(), [&](const Injection& each) {
             return meets(each, Need::kAnything) && concerns(each, client) &&
                    each.from_ns < client.start.ns + check::kStartsWithinNs;
           });
  }

  bool deletes_records() const {
    return std::ranges::any_of(scenario_.topics, [&](const Topic& each) {
      return sets_topic_config(scenario_, each, "retention.ms") ||
             sets_topic_config(scenario_, each, "retention.bytes");
    });
  }

  bool has_lost_internal_records() const {
    return std::ranges::any_of(report_.properties, [](const check::PropertyResult& each) {
      return each.excused.contains("internal-records-lost") || each.excused.contains("marker-lost");
    });
  }

  void fail(const check::Stall& stall, const std::string& why) {
    add({.subject = {.name = check::list_text({stall.clients.begin(), stall.clients.end()})},
         .since_ns = stall.from_ns,
         .detected_ns = stall.to_ns(),
         .rule = check::RuleId("stall-has-cause"),
         .observed =
             fmt::format("{} stalled for {} ({}), and {}", to_string(stall.activity),
                         check::length_text(stall.length_ns), title_of(stall.cause().kind), why)});
  }

  static bool meets(const Injection& injection, Need need) {
    if (need == Need::kOperation) return injection.kind == Injection::kOperation;
    if (need == Need::kDestruction) return injection.may_destroy;
    if (need == Need::kSetback && injection.kind == Injection::kFailedRequest) return false;
    return need == Need::kRebalance || injection.kind != Injection::kStartOrStop;
  }

  // A follower whose fetch has failed for a partition, such as a new one, backs off. It asks again
  // only after its pending fetch has returned (Kafka's AbstractFetcherThread). Returns whether the
  // harm follows from a write that times out meanwhile.
  bool times_out_in_backoff(const check::HarmKind& kind, const Cause& cause,
                            const Client& client) const {
    return client.type == ClientType::kProducer &&
           ns_of(client, "request.timeout.ms") <
               ns_of("replica.fetch.backoff.ms") + ns_of("replica.fetch.wait.max.ms") &&
           (cause.kind == Cause::kRetried || cause.kind == Cause::kExpired ||
            kind.count == &Harm::key_out_of_order ||
            (kind.count == &Harm::refused && client.config.contains("retries")));
  }

  Need need_for(const check::HarmKind& kind, const Cause& cause, const Client& client) const {
    const ConfigValues& brokers = scenario_.cluster.config;
    if (has_twin(client) || (cause.kind == Cause::kPollInterval && is_overworked(client)))
      return Need::kNothing;
    if (kind.count == &Harm::refused && has_transactions(client) &&
        brokers.contains("transactional.id.expiration.ms"))
      return Need::kNothing;
    if (kind.count == &Harm::refused && client.config.contains("retries")) return Need::kAnything;
    if (kind.count == &Harm::doubled && brokers.contains("producer.id.expiration.ms"))
      return Need::kAnything;
    if ((kind.count == &Harm::finished_again && group_sets(client, "application.retry.every")) ||
        ((kind.count == &Harm::finished_again || cause.kind == Cause::kGivenUp) &&
         group_sets(client, "application.release.every")))
      return Need::kNothing;
    // A cooperative member reads on while it joins, and does not commit again before it revokes.
    if (cause.kind == Cause::kUncommitted && std::ranges::any_of(clients_, [&](const Client& each) {
          return each.type == ClientType::kConsumer && group_of(each) == group_of(client) &&
                 is_cooperative(each);
        }))
      return Need::kRebalance;
    // A transactional producer sends nothing while it commits.
    if (kind.count == &Harm::unsent)
      return has_transactions(client) || client.config.contains("buffer.memory") ? Need::kNothing
                                                                                 : Need::kAnything;
    if (kind.count == &Harm::key_out_of_order &&
        !cause)  // it follows from a move of a consumer, whose own harm is judged
      return Need::kNothing;
    return need_of(cause);
  }

  void judge(const check::HarmKind& kind, const check::HarmCause& part) {
    ++result_.cases["harm-has-cause"];
    // The proof of other harm is an earlier step, such as the write of a record that is lost later.
    const bool is_timed = kind.count == &Harm::finished_again || kind.count == &Harm::refused ||
                          kind.count == &Harm::clients_ended;
    const std::optional<int64_t> at_ns =
        is_timed ? injections_.time_of(part.cause.proof) : std::nullopt;
    for (const std::string& name : part.clients) {
      if (is_program(name)) {
        ++result_.excused["cause-unobserved"];
        continue;
      }
      const Client* const client = find(name);
      const Need need = client == nullptr ? Need::kNothing : need_for(kind, part.cause, *client);
      // A wrong order of keys is counted for the producer, also if a consumer has caused it.
      const auto explains = [&](const Injection& each) {
        return meets(each, need) &&
               (kind.count == &Harm::key_out_of_order || concerns(each, *client)) &&
               (!at_ns ||
                (each.from_ns <= *at_ns + kSlackNs &&
                 (each.may_destroy || *at_ns <= each.to_ns + reach_of(each, *client) +
                                                    ns_of(*client, "delivery.timeout.ms"))));
      };
      if (need == Need::kNothing) continue;
      if ((kind.count == &Harm::dropped || part.cause.kind == Cause::kReset) && deletes_records()) {
        ++result_.excused["records-deleted"];
        continue;
      }
      if (kind.count == &Harm::never_processed && may_begin_late(*client)) {
        ++result_.excused["recent-fault"];
        continue;
      }
      if (std::ranges::any_of(injections_.all(), explains)) {
        if (need == Need::kDestruction) ++result_.excused["recent-fault"];
        continue;
      }
      if (times_out_in_backoff(kind, part.cause, *client)) {
        ++result_.excused["impatient-producer"];
        continue;
      }
      // Work counts as repeated from its first time on, also if its commit is lost much later.
      if (kind.count == &Harm::finished_again && has_lost_internal_records()) {
        ++result_.excused["internal-records-lost"];
        continue;
      }
      return add({.subject = {.name = name},
                  .since_ns = at_ns.value_or(scenario_.time.ns),
                  .detected_ns = at_ns.value_or(scenario_.time.ns),
                  .rule = check::RuleId("harm-has-cause"),
                  .observed = fmt::format("{}, because {}; nothing that the run did explains that",
                                          kind.text(std::to_string(part.count)), part.cause.text)});
    }
  }

  void add(check::Finding finding) {
    if (++result_.violations <= check::PropertyResult::kFindingsMax)
      result_.findings.push_back(std::move(finding));
  }

  const Scenario& scenario_;
  const Injections& injections_;
  check::CheckReport& report_;
  check::PropertyResult result_;
  std::vector<Client> clients_;  // the processes of streams as processors
};

}  // namespace

void judge_causes(const Scenario& scenario, const Injections& injections,
                  check::CheckReport& report) {
  CauseChecks(scenario, injections, report).judge();
}

}  // namespace faultline::scenarios
