// SPDX-License-Identifier: Apache-2.0
// Connects the checkers and histories, and gives the verdict.
#include "model/check/suite.h"

#include <algorithm>
#include <charconv>
#include <iterator>

#include "model/check/replica_checks.h"
#include "model/harm/sent_records.h"
#include "model/stalls/stall_finder.h"
#include "model/state/excuse_finder.h"

namespace faultline::check {
namespace {

// Adds a result. If several checkers have judged the same property, one violation is enough to make
// it violated, and one check to make it held.
void add(PropertyResult result, std::vector<PropertyResult>& results) {
  const auto known = std::ranges::find(results, result.property.id,
                                       [](const PropertyResult& each) { return each.property.id; });
  if (known == results.end()) {
    results.push_back(std::move(result));
    return;
  }
  known->checks += result.checks;
  known->violations += result.violations;
  known->permitted += result.permitted;
  for (const auto& [topic, count] : result.violations_in) known->violations_in[topic] += count;
  for (const auto& [reason, count] : result.excused) known->excused[reason] += count;
  known->latest_in.merge(result.latest_in);
  known->too_short_ns = std::max(known->too_short_ns, result.too_short_ns);
  known->permissions.merge(result.permissions);
  std::ranges::move(result.findings, std::back_inserter(known->findings));
  if (known->violations > 0)
    known->verdict = Verdict::kViolated;
  else if (known->checks > 0)
    known->verdict = Verdict::kHeld;
}

}  // namespace

CheckSuite::CheckSuite(const Options& options) : options_(options), bus_(options.bounds) {
  const bool is_cluster = options.scope == Scope::kCluster;
  bus_.subscribe(transactions_);
  bus_.subscribe(reach_);
  excuse_finder_ = make_excuse_finder(
      bus_, [&setup = options_.setup](const TopicPartition& id, const std::string& key) {
        return !setup.place_of ||
               setup.place_of(key, setup.topics.at(id.topic).partitions) == id.partition;
      });
  causes_ = subscribed<ClusterCauses>(bus_, options_.setup, reach_);
  client_causes_ = subscribed<ClientCauses>(bus_, options_.setup, *causes_, reach_, transactions_);
  stalls_ = subscribed<StallFinder>(bus_, bus_, options_.setup, *client_causes_);
  make_checkers();
  std::map<int32_t, std::string> groups;
  for (const AccountedClient& client : options.clients) groups[client.node] = client.group;
  records_ = subscribed<SentRecords>(bus_, std::move(groups), options.uncompacted_topics);
  account_ = subscribed<AccountKeeper>(bus_, options.clients);
  logs_ = subscribed<LogEvents>(bus_, bus_, partitions_, is_cluster);
  acked_ = subscribed<PartitionEvents>(bus_, bus_, partitions_, replicas_,
                                       options.has_unclean_elections);
  clients_ = subscribed<ClientEvents>(bus_, bus_, partitions_, *logs_);
  bus_.subscribe(*this);
}

CheckSuite::~CheckSuite() = default;

void CheckSuite::on_event(const sim::EventView& event) {
  const Moment moment{event.header, ++place_};
  now_ns_ = event.header.time_ns;
  bus_.publish(moment, TimePassed{});
  if (!bus_.publish(moment, event)) ++counts_.malformed_events;
}

void CheckSuite::on(const Moment&, const history::SendInvoked&) {
  for (auto& [fault, is_overlapping] : active_faults_) is_overlapping = true;
}

void CheckSuite::on(const Moment&, const history::NodeCrashed&) {
  crash_overlapped_ |= is_send_under_way() || !transactions_.open_at_leaders().empty();
}

void CheckSuite::on(const Moment& moment, const history::FaultInjected& event) {
  if (event.what.starts_with("clock_"))
    bus_.publish(moment, ClockWentWrong{reach_.clock_error_ns(event.fault),
                                        options_.setup.clients.contains(moment.header.node)});
  active_faults_[event.fault] = is_send_under_way();
}

void CheckSuite::on(const Moment&, const history::FaultHealed& event) {
  const auto fault = active_faults_.find(event.fault);
  if (fault == active_faults_.end()) return;
  if (event.effects > 0) {
    ++counts_.faults;
    counts_.faults_overlapping += fault->second ? 1 : 0;
  }
  active_faults_.erase(fault);
}

void CheckSuite::on(const Moment& moment, const history::RunEnded& event) {
  is_unread_ = event.reason == history::RunEnded::kUnread;
  has_ended_ = event.reason == history::RunEnded::kDone || is_unread_;
  if (!has_ended_) return;
  for (PartitionHistory& log : partitions_.all()) logs_->note_copies(log);
  bus_.publish(moment, HistoriesClosed{});
}

// --- the verdict ---

void CheckSuite::dismiss_deleted(PropertyResult& result) const {
  // Clients and coordinators carry positions over to the next topic of that name, as in Kafka.
  constexpr std::string_view kOfLogs[] = {"I1", "I2", "I3", "I4", "I5", "I6", "S1", "S2", "H2"};
  const bool judges_next = std::ranges::count(kOfLogs, result.property.id) > 0;
  const auto is_excused = [&](const Finding& each) {
    return each.kind == Finding::Kind::kViolation &&
           bus_.excused().find(Excuse::kDeletedTopic, each.subject.partition.topic,
                               judges_next ? each.since_ns : 0, each.detected_ns) != nullptr;
  };
  for (auto& [topic, count] : result.violations_in) {
    if (bus_.excused().find(Excuse::kDeletedTopic, topic, 0) == nullptr) continue;
    if (result.latest_in.contains(topic)) result.findings.push_back(result.latest_in[topic]);
    std::erase_if(result.findings, is_excused);
    const auto left =
        static_cast<uint64_t>(std::ranges::count_if(result.findings, [&](const Finding& each) {
          return each.kind == Finding::Kind::kViolation && each.subject.partition.topic == topic;
        }));
    if (count > left) result.excused["topic-deleted"] += count - left;
    result.violations -= count - left;
    count = left;
  }
  if (result.violations > 0 || result.verdict != Verdict::kViolated) return;
  result.verdict = result.checks > 0 ? Verdict::kHeld : Verdict::kUnknown;
}

bool CheckSuite::is_undecided() const {
  bool is_undecided = false;
  bus_.publish({{.time_ns = now_ns_}, place_}, EndProposed{is_undecided});
  return is_undecided;
}

CheckReport CheckSuite::report() {
  CheckReport report = counts_;
  report.offsets_reused = logs_->offsets_reused();
  report.records_read = clients_->records_read();
  report.sends = clients().send_count();
  report.acked = clients().count(SendOutcome::kAcked);
  report.failed = clients().count(SendOutcome::kFailed);
  report.unknown = clients().count(SendOutcome::kUnknown) + clients().count(SendOutcome::kPending);
  for (const auto& checker : checkers_)
    for (PropertyResult& result : checker->results()) add(std::move(result), report.properties);
  for (PropertyResult& result : report.properties) {
    dismiss_deleted(result);
    if (result.too_short_ns > 0 && result.violations == 0) result.verdict = Verdict::kUnknown;
    for (Finding& finding : result.findings) {
      name_nodes(finding.expected);
      name_nodes(finding.observed);
    }
  }
  if (const PropertyResult* losses = report.property("H2"))
    report.records_lost_permitted = losses->permitted;
  for (const auto& [fault, is_overlapping] : active_faults_) {
    ++report.faults;
    report.faults_overlapping += is_overlapping ? 1 : 0;
  }
  report.account = account_->close(clients(), partitions_, records_->count(), now_ns_);
  std::map<std::string, uint64_t> left = stalls_->left_unread(*records_);
  std::map<std::string, Silences> silences = stalls_->silences();
  for (ClientAccount& client : report.account) {
    client.left_unread = left[client.name];
    client.longest_silence = silences[client.name].longest;
    client.partition_silences = std::move(silences[client.name].by_topic);
  }
  report.lag_max_ns = stalls_->lag_max_ns();
  report.stalls = stalls_->stalls();
  report.timeline = stalls_->timeline();
  note_doubts(report);
  decide(report);
  return report;
}

void CheckSuite::name_nodes(std::string& text) const {
  constexpr std::string_view kNode = "node ";
  for (size_t at = text.find(kNode); at != text.npos; at = text.find(kNode, at + 1)) {
    int32_t node = 0;
    const char* const begin = text.data() + at + kNode.size();
    const auto [end, error] = std::from_chars(begin, text.data() + text.size(), node);
    const std::string& name = bus_.cluster().node(node).name;
    if (error == std::errc() && !name.empty())
      text.replace(at, static_cast<size_t>(end - text.data()) - at, name);
  }
}

void CheckSuite::note_doubts(CheckReport& report) const {
  const auto is_violated = [](const PropertyResult& result) {
    return result.verdict == Verdict::kViolated;
  };
  const bool has_violated = std::ranges::any_of(report.properties, is_violated);
  // A fault that destroyed acknowledged records has met them, even between two sends.
  const bool is_overlapped =
      report.faults_overlapping > 0 || crash_overlapped_ || report.harm().lost > 0;
  if (has_ended_ && report.acked == 0)
    report.untested = "no write was acknowledged";
  else if (has_ended_ && report.records_read == 0)
    report.untested = "nothing was read back";
  else if (has_ended_ && options_.faults_expected && !is_overlapped)
    report.untested = "no fault overlapped a write";
  if (report.malformed_events > 0) report.doubts.emplace_back("some events could not be read");
  if (!has_ended_) report.doubts.emplace_back("the run did not come to its end");
  // Without a violation, a damaged disk explains it.
  if (is_unread_ && has_violated) report.doubts.emplace_back(history::RunEnded::kUnread);
}

}  // namespace faultline::check
