// SPDX-License-Identifier: Apache-2.0
// The harm of a run or a campaign in words. Its size is printed whether or not a cause is known.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/support/output/outcome_text.h"
#include "analysis/support/output/text.h"

namespace faultline::report {

namespace {

using check::ClientAccount;
using check::Harm;

using check::Balance;
using check::HarmKind;

std::string checkers_cause(const HarmKind& kind, const check::CheckReport& report) {
  if (const check::PropertyResult* const result = report.property(kind.property)) {
    if (result->violations > 0) return fmt::format("\"{}\" was broken", result->property.name);
    for (const check::ExemptionId reason :
         {check::ExemptionId("internal-records-lost"), check::ExemptionId("producer-expired"),
          check::ExemptionId("marker-lost"), check::ExemptionId("position-chosen"),
          check::ExemptionId("damaged-disk")})
      if (result->excused.contains(reason)) return std::string(reason.sentence);
  }
  return "unexplained";
}

// Returns the stall in which the client's reads were at the end of the run, or null.
const check::Stall* last_stall_of(const ClientAccount& client, const check::CheckReport& report) {
  for (const check::Stall& stall : report.stalls)
    if (stall.activity == check::Activity::kReads && stall.is_endless &&
        stall.members.contains(client.name))
      return &stall;
  return nullptr;
}

// Adds the parts of a client's harm, by their cause. The rest has the cause that a checker knows.
void add_causes(const HarmKind& kind, const ClientAccount& client, const check::CheckReport& report,
                std::map<std::string, uint64_t>& causes) {
  uint64_t rest = client.harm().*kind.count;
  const auto add = [&](const std::string& cause, uint64_t count) {
    if (count > 0) causes[cause] += count;
    rest -= count;
  };
  if (kind.count == &Harm::refused) {
    for (const auto& [error, count] : client.refused) add(error, count);
    add("the producer gave up or ended before it knew the result" +
            (client.doubt_error.empty() ? "" : ", after " + client.doubt_error),
        rest);
  } else if (kind.count == &Harm::doubled) {
    add("a producer without enable.idempotence repeated a request",
        client.doubled - client.doubled_idempotent);
    add("the program or its library sent the same key and value again", client.sent_again);
  } else if (kind.count == &Harm::processed_twice) {
    if (client.has_spoken)
      add("the program worked on them again, repeated a request, or has several results on purpose",
          rest);
    const check::PropertyResult* const once = report.property("St2");
    if (once != nullptr && once->violations > 0)
      add(fmt::format("\"{}\" was broken", once->property.name), rest);
    if (once != nullptr && once->permitted > 0)
      add("a stream with processing.guarantee=at_least_once read them again",
          std::min(rest, once->permitted));
  } else if (kind.count == &Harm::dropped) {
    if (client.lost > 0) add("their results were lost", std::min(rest, client.lost));
    add("the reader skipped them", std::min(rest, client.balance.skipped()));
    for (const auto& [reason, count] : client.discarded) add(reason, std::min(rest, count));
    if (client.has_spoken)
      add("the program went on without a stored result; it may also filter them on purpose", rest);
  } else if (kind.count == &Harm::never_processed) {
    const auto& unfinished = client.balance.unfinished;
    add("the reader skipped them: `faultline why --symptom skipped FILE` finds the cause",
        unfinished[Balance::kSkipped]);
    add("retention or an operation deleted them before they were read",
        unfinished[Balance::kDeleted]);
    add("they were committed before their work had ended, and the reader resumed behind them",
        unfinished[Balance::kAbandoned]);
    add("the queue gave them up after group.share.delivery.count.limit deliveries",
        unfinished[Balance::kGivenUp]);
    if (const check::Stall* const stall = last_stall_of(client, report))
      add(fmt::format("the reads were still behind at the end: {}", title_of(stall->cause().kind)),
          rest);
    else if (report.property("Sg4") == nullptr)
      add("the reader had not finished them at the end", rest);
  } else if (kind.count == &Harm::unsent) {
    add("earlier records had to wait, so the producer could not keep its rate", rest);
  } else if (kind.count == &Harm::out_of_order) {
    const check::PropertyResult* const order = report.property(kind.property);
    if (order == nullptr || order->violations == 0)
      add("a producer without enable.idempotence repeated a request after later ones", rest);
  } else if (kind.count == &Harm::not_read_back) {
    for (const check::Bottleneck& full : report.load.full)
      if (full.lasts) add(full.text() + " was still full at the end", rest);
  } else if (kind.count == &Harm::clients_ended) {
    const std::vector<std::string>& crash = client.ends.crash;
    add(crash.empty() ? client.ended_with
                      : fmt::format("{}: {}", client.ended_with, fmt::join(crash, "; ")),
        rest);
  }
  add(checkers_cause(kind, report), rest);
}

// The members of a group share their harm, except for a jump of one member's position.
std::string name_in(const HarmKind& kind, const ClientAccount& client) {
  std::string group;
  if (kind.count == &Harm::finished_again ||
      (kind.count == &Harm::never_processed && client.balance.missed() > client.balance.skipped()))
    group = client.group;
  for (const check::Intake& intake : client.intakes)
    if ((kind.count == &Harm::dropped && intake.dropped > 0) ||
        (kind.count == &Harm::processed_twice && intake.repeated > 0))
      group = intake.group;
  return group.empty() ? client.name : "group " + group;
}

// Returns whether LOST, or the lines of a failover, report all of this harm.
bool has_other_line(const HarmKind& kind, const check::CheckReport& report, uint64_t count) {
  using Mover = check::Failover::Mover;
  if (kind.count == &Harm::lost) return true;
  if (!report.failover) return false;
  if (kind.count == &Harm::finished_again)
    return std::cmp_less_equal(count, report.failover->sum_of(&Mover::read_twice));
  return kind.count == &Harm::never_processed &&
         std::cmp_equal(count, report.failover->sum_of(&Mover::skipped));
}

void add_unseen(const check::CheckReport& report, OutcomeLines& lines) {
  std::vector<std::string> clients;
  int64_t longest_ns = 0;
  bool has_own_program = false;  // a driver counts its refused records itself
  for (const ClientAccount& client : report.account) {
    if (client.unseen_ns < check::kStallMinNs) continue;
    clients.push_back(client.name);
    longest_ns = std::max(longest_ns, client.unseen_ns);
    has_own_program |= client.type == check::ClientType::kApplication;
  }
  for (const ClientAccount& client : report.account)
    if (client.unsure_reads_ns >= check::kStallMinNs)
      lines.push_back({"UNSEEN",
                       fmt::format("{} ran on for {} without fetching or without committing; it is "
                                   "unknown whether it wanted or processed those records",
                                   client.name, check::length_text(client.unsure_reads_ns)),
                       Mood::kWarning});
  if (clients.empty()) return;
  lines.push_back(
      {"UNSEEN",
       fmt::format("the waits {}of {} are lower bounds",
                   has_own_program ? "and refused records " : "", check::list_text(clients)),
       Mood::kWarning});
  lines.push_back(
      {"because", fmt::format("a partition was unavailable for {}, and the wire does not show "
                              "records that expire inside a library",
                              check::length_text(longest_ns))});
}

}  // namespace

OutcomeLines harm_lines(const check::CheckReport& report) {
  OutcomeLines lines;
  const Harm harm = report.harm();
  for (const HarmKind& kind : check::kHarmKinds) {
    if (harm.*kind.count == 0 || has_other_line(kind, report, harm.*kind.count)) continue;
    std::vector<std::string> clients;
    std::map<std::string, uint64_t> causes;
    for (const ClientAccount& client : report.account) {
      if (client.harm().*kind.count == 0) continue;
      const std::string name = name_in(kind, client);
      if (std::ranges::count(clients, name) == 0) clients.push_back(name);
      add_causes(kind, client, report, causes);
    }
    std::vector<std::string> parts;
    parts.reserve(causes.size());
    for (const auto& [cause, count] : causes)
      parts.push_back(causes.size() == 1 ? cause : fmt::format("{} ({})", cause, grouped(count)));
    lines.push_back(
        {kind.label,
         fmt::format("{}: {}", kind.text(grouped(harm.*kind.count)), check::list_text(clients)),
         Mood::kWarning});
    // Every crash of a consumer that commits after its work causes some.
    if (kind.count != &Harm::finished_again)
      lines.push_back({"because", fmt::format("{}", fmt::join(parts, "; "))});
  }
  add_unseen(report, lines);
  return lines;
}

// A producer knows of a refused record and can repeat it, so any other harm is worse.
std::string worst_harm_text(const check::CheckReport& report, bool is_mild) {
  const Harm harm = report.harm();
  std::string text;
  for (const HarmKind& kind : check::kHarmKinds) {
    if (harm.*kind.count == 0 || kind.is_mild != is_mild) continue;
    text = kind.text(grouped(harm.*kind.count));
    if (kind.count != &Harm::refused) break;
  }
  return text;
}

OutcomeLines harm_lines(const RunCounts& counts) {
  OutcomeLines lines;
  for (const HarmKind& kind : check::kHarmKinds)
    if (const uint64_t count = counts.harm.*kind.count; count > 0 && kind.count != &Harm::lost)
      lines.push_back({kind.label,
                       fmt::format("{}, in {} of {} run{}", kind.text(grouped(count)),
                                   grouped(counts.runs_with_kind.*kind.count), grouped(counts.runs),
                                   counts.runs == 1 ? "" : "s"),
                       Mood::kWarning});
  return lines;
}

}  // namespace faultline::report
