// SPDX-License-Identifier: Apache-2.0
#include "model/judge/stalls/client_causes.h"

#include <algorithm>

#include <fmt/format.h>

#include "broker/history/sentences.h"

namespace faultline::check {

namespace {

// Returns whether a client looks up its coordinator again after this error.
bool starts_lookup(std::string_view error) {
  return error == "COORDINATOR_NOT_AVAILABLE" || error == "NOT_COORDINATOR" ||
         error == "REQUEST_TIMED_OUT" || error == "NETWORK_EXCEPTION";
}

}  // namespace

const ClientCauses::Member& ClientCauses::member(int32_t node) const {
  static const Member kUnknown;
  const auto found = members_.find(node);
  return found == members_.end() ? kUnknown : found->second;
}

// --- settings ---

void ClientCauses::on(const Moment& moment, const history::ClientNamed& event) {
  members_[moment.header.node].libraries.insert(library_named(event.library, event.version));
  members_[moment.header.node].is_streams |= event.client_id.contains("-StreamThread-");
}

const Library* ClientCauses::library_of(int32_t node) const {
  const ClientSetup& setup = setup_.clients.at(node);
  if (!setup.is_program) return &java_library();
  if (!setup.library.empty()) return check::library_of(setup.library);
  const std::set<const Library*>& named = member(node).libraries;
  return named.size() == 1 ? *named.begin() : nullptr;
}

// The settings of a user's program are unknown, so the defaults of its library stand for them.
int64_t ClientCauses::value_ns(int32_t node, std::string_view meaning, int64_t known_ns) const {
  const Library* const library = library_of(node);
  if (known_ns > 0 || !setup_.clients.at(node).is_program || library == nullptr) return known_ns;
  const Library::Setting* const setting = library->setting(meaning);
  return setting == nullptr ? 0 : setting->default_value * 1'000'000;
}

Cause ClientCauses::with_setting(Cause cause, int32_t node, std::string_view meaning,
                                 int64_t known_ns) const {
  const Library* const library = library_of(node);
  cause.subject = setup_.clients.at(node).name;
  cause.setting = library == nullptr ? std::string_view() : library->name_of(meaning);
  const std::string words =
      fmt::format(" for {}", cause.setting.empty() ? "a timeout of its library" : cause.setting);
  const char* const comma = cause.kind == Cause::kClientWaits ? "," : "";
  // A program may have another value than its library's default.
  Cause timed = std::move(cause).with_timer(comma + words, value_ns(node, meaning, known_ns),
                                            known_ns > 0 ? "" : " by default");
  if (known_ns <= 0) timed.timer_ns = 0;
  return timed;
}

Cause ClientCauses::client_waits(int32_t node, std::string_view what, std::string_view meaning,
                                 int64_t known_ns) const {
  return with_setting(
      {Cause::kClientWaits, fmt::format("{} waited for {}", setup_.clients.at(node).name, what)},
      node, meaning, known_ns);
}

// --- members ---

void ClientCauses::on(const Moment& moment, const history::ClientStarted&) {
  members_[moment.header.node].is_running = true;
}

// A static member keeps its place for a session after it has stopped (KIP-345).
void ClientCauses::on(const Moment& moment, const history::ClientStopped&) {
  const auto setup = setup_.clients.find(moment.header.node);
  const bool has_left = member(moment.header.node).partitions.empty() &&
                        (setup == setup_.clients.end() || !setup->second.is_static);
  on(moment, history::NodeCrashed{});
  if (has_left) members_[moment.header.node].missed_ns = 0;
}

// A member that dies while it joins is part of the next generation, and gets another session.
void ClientCauses::on(const Moment& moment, const history::NodeCrashed&) {
  Member& member = members_[moment.header.node];
  if (!member.is_running) return;
  member.missed_ns =
      now_ns_ + member.session_ns * (member.is_joining ? 2 : 1) + bounds().service.ns();
  member.ended = moment.header.id;
  member.is_running = member.is_joining = false;
  member.busy_until_ns = member.work_ns = 0;
  member.partitions.clear();
}

void ClientCauses::on(const Moment& moment, const history::GroupJoining& event) {
  Member& member = members_[moment.header.node];
  member.group = event.group;
  // With the consumer protocol, the brokers set the session, so the traffic does not show it.
  member.has_epochs = event.session_timeout_ms == 0;
  const int64_t of_brokers_ns =
      member.is_streams ? setup_.streams_session_ns : setup_.consumer_session_ns;
  member.session_ns = member.has_epochs ? of_brokers_ns : event.session_timeout_ms * 1'000'000;
  member.is_running = member.is_joining = true;
  member.joined = moment.header.id;
}

void ClientCauses::on(const Moment& moment, const history::GroupAssigned& event) {
  Member& member = members_[moment.header.node];
  member.group = event.group;
  member.is_joining = member.has_position = false;
  member.looks_up_ns = -1;
  std::erase_if(member.partitions, [&](const auto& each) { return each.first == event.group; });
  for (const auto& each : event.partitions)
    member.partitions.emplace(event.group, cluster().at(each).number);
}

void ClientCauses::on(const Moment& moment, const history::GroupRevoked& event) {
  Member& member = members_[moment.header.node];
  for (const auto& each : event.partitions)
    member.partitions.erase({event.group, cluster().at(each).number});
}

void ClientCauses::on(const Moment& moment, const history::GroupRefused& event) {
  Member& member = members_[moment.header.node];
  member.looks_up_ns = starts_lookup(event.error) ? now_ns_ : -1;
  if (event.error == "UNRELEASED_INSTANCE_ID") member.unreleased_ns = now_ns_;
  if (event.error.contains("AUTHORIZATION") || event.error.starts_with("INVALID_") ||
      event.error == "GROUP_MAX_SIZE_REACHED")
    deny(moment.header, moment.header.node,
         fmt::format("the coordinator rejected {}: {}", event.request, event.error));
}

void ClientCauses::on(const Moment& moment, const history::WorkBegan& event) {
  Member& member = members_[moment.header.node];
  member.busy_until_ns = now_ns_ + event.duration_ns;
  member.work_ns = event.duration_ns;
  member.work_records = event.records;
  member.worked = moment.header.id;
}

void ClientCauses::on(const Moment& moment, const history::ShareReceived& event) {
  const auto setup = setup_.clients.find(moment.header.node);
  if (setup == setup_.clients.end()) return;
  Member& member = members_[moment.header.node];
  // A worker asks each of its brokers before it begins.
  member.busy_until_ns = std::max(member.busy_until_ns, now_ns_ + kSecondNs) +
                         setup->second.record_ns * std::ssize(event.records);
  member.worked = moment.header.id;
}

void ClientCauses::on(const Moment& moment, const history::ReadsCommitted&) {
  members_[moment.header.node].reads_committed = true;
}

void ClientCauses::on(const Moment& moment, const history::IdentityWanted& event) {
  members_[moment.header.node].transactional_id = event.id;
}

void ClientCauses::on(const Moment& moment, const history::IdentityGiven& event) {
  members_[moment.header.node].producer = event.producer_id;
}

void ClientCauses::on(const Moment& moment, const history::FetchSent&) {
  Member& member = members_[moment.header.node];
  member.is_running = member.has_position = true;
  member.fetched = moment.header.id;
}

void ClientCauses::on(const Moment& moment, const history::CommitSent&) {
  members_[moment.header.node].looks_up_ns = -1;
}

void ClientCauses::on(const Moment& moment, const history::CommitAnswered& event) {
  members_[moment.header.node].looks_up_ns = starts_lookup(event.error) ? now_ns_ : -1;
}

void ClientCauses::deny(const EventHeader& event, int32_t client, std::string text) {
  Cause cause{Cause::kDenied, std::move(text), {}, event.id};
  for (const auto& [word, lockout] : lockouts_) {
    if (!cause.setting.empty() || !cause.text.contains(word)) continue;
    const std::string effect = std::exchange(cause, lockout).text;
    cause.text += ", so " + effect;
  }
  denials_[client] = {event.time_ns, std::move(cause)};
}

void ClientCauses::on(const Moment& moment, const history::OperationAsked& event) {
  const auto note = [&](std::initializer_list<std::string_view> words, const std::string& text,
                        std::string_view setting, std::string subject) {
    for (const std::string_view word : words)
      lockouts_[word] = {.kind = Cause::kDenied,
                         .text = text,
                         .setting = setting,
                         .proof = moment.header.id,
                         .subject = subject};
  };
  // The detail begins with "of user shop".
  const std::string user = event.detail.substr(0, event.detail.find_first_of(":,"));
  const std::string name = user.substr(user.find(' ') + 1);
  if (event.what == history::AskedFor::kLetCertificatesExpire)
    note({history::kBadCertificate}, "the certificates of the brokers had expired",
         "security.certificates.valid", "the brokers");
  else if (event.what == history::AskedFor::kRemoveRights)
    note({"AUTHORIZATION", history::kDenial}, "the permissions " + user + " had been revoked",
         "security.users.NAME.rights_end", name);
  else if (event.what == history::AskedFor::kChangePassword)
    note({"AUTHENTICATION", history::kFailedLogin}, "the password " + user + " had been changed",
         "security.users.NAME.clients_follow", name);
}

bool ClientCauses::is_named(int32_t node, const std::string& name) const {
  const ClientSetup& setup = setup_.clients.at(node);
  const Subject subject{name};
  return name == setup.name || subject.is_group(setup.group) ||
         subject.is_group(member(node).group) ||
         subject.is_transactional_id(member(node).transactional_id);
}

void ClientCauses::miss(const EventHeader& event, const std::string& topic,
                        const std::string& why) {
  missing_[topic] = {event.time_ns,
                     {Cause::kNoCoordinator,
                      fmt::format("{} could not be created: {}", topic, why),
                      {},
                      event.id}};
}

// --- causes ---

Cause ClientCauses::of_missing(std::string_view topic) const {
  const auto found = missing_.find(topic);
  const bool is_recent =
      found != missing_.end() && now_ns_ <= found->second.first + bounds().service.ns();
  return is_recent ? found->second.second : Cause{};
}

Cause ClientCauses::of_writes(const Waiting& waiting) const {
  const int32_t client = waiting.clients.front();
  const ClientSetup& setup = setup_.clients.at(client);
  if (Cause cause = causes_.of_brokers(client)) return cause;
  if (waiting.partition == nullptr && member(client).transactional_id.empty())
    if (Cause cause = causes_.of_bootstrap(client)) return cause;
  if (waiting.partition != nullptr)
    if (Cause cause = causes_.of_partition(*waiting.partition, client, waiting.needs_copies))
      return cause;
  const std::string& id = member(client).transactional_id;
  if (!id.empty())
    if (Cause cause = causes_.of_coordinator(kTransactionsTopic, id, client)) return cause;
  // A timer explains no more than its own length.
  if (waiting.partition != nullptr &&
      std::max(waiting.age_ns, now_ns_ - waiting.since_ns) <= setup.linger_ns)
    return client_waits(client, "a fuller batch", "linger.ms", setup.linger_ns);
  Cause cause = of_connections(waiting, client);
  if (!cause && !id.empty()) cause = of_missing(kTransactionsTopic);
  if (!cause && !id.empty()) cause = of_silent_coordinator(waiting, kTransactionsTopic, id, client);
  if (cause || !waiting.needs_copies) return cause;
  // Kafka's leaders wait for such a follower even after it has left the in-sync replicas.
  for (const SeenFault& each : reach_.faults())
    if (each.is(sim::FaultKind::kDiskDeath) && each.lasts() && !causes_.is_away(each.node) &&
        std::ranges::count(causes_.holders(*waiting.partition), each.node) > 0 &&
        now_ns_ - each.begun_ns <= setup_.lag_ns * 3 / 2)
      return {Cause::kDisk,
              fmt::format(
                  "a disk of {} had died, and the leader waited for replica.lag.time.max.ms ({})",
                  causes_.names({each.node}), length_text(setup_.lag_ns)),
              "replica.lag.time.max.ms",
              each.event,
              {each.node}};
  return causes_.of_catch_up(*waiting.partition, now_ns_);
}

Cause ClientCauses::of_reads(const Waiting& waiting) const {
  const auto runs = [&](int32_t node) { return member(node).is_running && !causes_.is_away(node); };
  const auto owns = [&](int32_t node) {
    const ClientSetup& setup = setup_.clients.at(node);
    const bool is_member = setup.is_opaque() ? !waiting.group.empty() : setup.is_member;
    return runs(node) && (!is_member || member(node).partitions.contains(
                                            {waiting.group, waiting.partition->number}));
  };
  // The workers of a queue share its partitions. A busy one says most about its wait.
  auto owner = std::ranges::find_if(waiting.clients, [&](int32_t node) {
    return owns(node) && now_ns_ <= member(node).busy_until_ns;
  });
  if (owner == waiting.clients.end()) owner = std::ranges::find_if(waiting.clients, owns);
  const auto reader =
      owner != waiting.clients.end() ? owner : std::ranges::find_if(waiting.clients, runs);
  if (reader == waiting.clients.end())
    return {Cause::kDeadMember,
            "no consumer was running",
            {},
            member(waiting.clients.front()).ended,
            waiting.clients};
  if (Cause cause = causes_.of_partition(*waiting.partition, *reader, waiting.needs_copies))
    return cause;
  if (waiting.served_ns <= cluster().node(*reader).since_ns && !member(*reader).has_position)
    if (Cause cause = causes_.of_bootstrap(*reader)) return cause;
  if (reader != owner || !member(*reader).has_position)
    if (Cause cause = of_coordinator(waiting)) return cause;
  if (Cause cause = of_late_polls(waiting.clients)) return cause;
  if (Cause cause = reader == owner ? of_reader(waiting, *reader) : of_group(waiting, *reader))
    return cause;
  Cause cause = of_connections(waiting, *reader);
  if (!cause && reader == owner) cause = of_blocked_polls(waiting, *reader);
  return cause || !waiting.needs_copies ? cause : causes_.of_catch_up(*waiting.partition, now_ns_);
}

Cause ClientCauses::of_blocked_polls(const Waiting& waiting, int32_t reader) const {
  const ClientSetup& setup = setup_.clients.at(reader);
  if (!setup.needs_coordinator) return {};
  const std::vector<int32_t> alone = {reader};
  const Waiting own{alone, waiting.group, waiting.partition, waiting.since_ns, true, 0, false};
  Cause cause = of_coordinator(own);
  if (cause.kind == Cause::kNoCoordinator)
    cause.text = fmt::format("{} waited for its coordinator before it read on, and {}", setup.name,
                             cause.text);
  if (!cause) cause = of_silent_coordinator(own, kOffsetsTopic, setup.group, reader);
  cause.blocks_polls = true;
  return cause;
}

Cause ClientCauses::of_commits(const Waiting& waiting) const {
  if (Cause cause = of_coordinator(waiting)) return cause;
  if (Cause cause = of_late_polls(waiting.clients)) return cause;
  const auto runs = std::ranges::find_if(waiting.clients, [&](int32_t node) {
    return member(node).is_running && !causes_.is_away(node);
  });
  if (runs == waiting.clients.end()) return of_group(waiting, waiting.clients.front());
  const std::string& group = waiting.group.empty() ? setup_.clients.at(*runs).group : waiting.group;
  if (Cause cause = of_silent_coordinator(waiting, kOffsetsTopic, group, *runs)) return cause;
  return of_group(waiting, *runs);
}

// A former coordinator has failed without closing its connections.
Cause ClientCauses::of_silent_coordinator(const Waiting& waiting, std::string_view topic,
                                          const std::string& key, int32_t client) const {
  const PartitionState* const place = causes_.place_of(topic, key);
  if (place == nullptr) return {};
  // Heartbeats use the connection before a commit is due.
  const Cause cause = of_connections(
      {waiting.clients, waiting.group, place, waiting.since_ns, true, 0, true}, client);
  return cause || topic != kOffsetsTopic ? cause : of_lookup(client);
}

// A client asks any broker for its coordinator, and prefers one with an idle connection.
Cause ClientCauses::of_lookup(int32_t client) const {
  const ClientSetup& setup = setup_.clients.at(client);
  const int64_t asked_ns = member(client).looks_up_ns;
  if (asked_ns < 0 || setup.is_program) return {};
  std::vector<int32_t> silent;
  EventId proof = 0;
  for (int32_t node = 1; node <= setup_.brokers; ++node)
    for (const SeenFault& fault : reach_.faults())
      if (fault.traits.silence != sim::FaultSilence::kNone && fault.healed_ns >= asked_ns &&
          (fault.traits.target == sim::FaultTarget::kNetwork ? fault.is_between(client, node)
                                                             : fault.node == node) &&
          std::ranges::count(silent, node) == 0) {
        silent.push_back(node);
        proof = fault.event;
      }
  if (silent.empty() ||
      now_ns_ > asked_ns + std::ssize(silent) * setup.request_timeout_ns + bounds().service.ns())
    return {};
  Cause cause = client_waits(
      client, "a response to FindCoordinator, which " + causes_.names(silent) + " could not send",
      "request.timeout.ms", setup.request_timeout_ns);
  cause.proof = proof;
  return cause;
}

Cause ClientCauses::of_coordinator(const Waiting& waiting) const {
  for (const int32_t node : waiting.clients) {
    const std::string& group =
        waiting.group.empty() ? setup_.clients.at(node).group : waiting.group;
    if (!member(node).is_running || group.empty()) continue;
    if (Cause cause = causes_.of_coordinator(kOffsetsTopic, group, node)) return cause;
    if (Cause cause = of_missing(kOffsetsTopic)) return cause;
    const auto denial = denials_.find(node);
    if (denial != denials_.end() && now_ns_ <= denial->second.first + bounds().service.ns())
      return denial->second.second;
  }
  return {};
}

Cause ClientCauses::of_late_polls(const std::vector<int32_t>& clients) const {
  std::vector<int32_t> late = clients;
  std::erase_if(late, [&](int32_t node) {
    const ClientSetup& setup = setup_.clients.at(node);
    return !setup.is_member || member(node).work_ns <= setup.poll_interval_ns ||
           now_ns_ > member(node).busy_until_ns + bounds().service.ns();
  });
  if (late.empty()) return {};
  const Member& first = member(late.front());
  return {Cause::kPollInterval,
          fmt::format("{} exceeded max.poll.interval.ms ({}): the {} records of one poll take {}",
                      causes_.names(late),
                      length_text(setup_.clients.at(late.front()).poll_interval_ns),
                      first.work_records * setup_.clients.at(late.front()).stands_for,
                      length_text(first.work_ns)),
          "max.poll.interval.ms", first.worked, late};
}

// No running member has the partition.
Cause ClientCauses::of_group(const Waiting& waiting, int32_t reader) const {
  const auto has_epochs = [&](int32_t node) {
    return setup_.clients.at(node).has_epochs || member(node).has_epochs;
  };
  const bool is_rebalancing = std::ranges::any_of(
      waiting.clients, [&](int32_t node) { return member(node).is_joining && !has_epochs(node); });
  for (const int32_t node : waiting.clients) {
    const Member& each = member(node);
    const bool is_silent = each.is_running && (causes_.is_away(node) || causes_.of_brokers(node));
    if (!is_silent && now_ns_ > each.missed_ns) continue;
    const ClientSetup& setup = setup_.clients.at(node);
    Cause cause{is_rebalancing ? Cause::kRebalance : Cause::kDeadMember,
                fmt::format("{} {}, and {}", setup.name,
                            is_silent ? causes_.absence({node}) : "had ended without leaving",
                            is_rebalancing    ? "the rebalance waited"
                            : setup.is_static ? "as a static member could keep its partitions"
                                              : "kept its partitions"),
                {},
                each.ended,
                {node}};
    if (!has_epochs(node))
      return with_setting(std::move(cause), node, "session.timeout.ms", each.session_ns);
    cause.setting =
        each.is_streams ? "group.streams.session.timeout.ms" : "group.consumer.session.timeout.ms";
    const std::string words = fmt::format(" for {}", cause.setting);
    return std::move(cause).with_timer(words, each.session_ns);
  }
  for (const int32_t node : waiting.clients)
    if (now_ns_ <= member(node).busy_until_ns)
      return {Cause::kRebalance,
              fmt::format("the rebalance waited until {} had worked off its last poll",
                          causes_.names({node})),
              "max.poll.records",
              member(node).worked,
              {node}};
  if (Cause cause = of_connections(waiting, reader)) return cause;
  if (Cause cause = of_silent_coordinator(waiting, kOffsetsTopic, waiting.group, reader))
    return cause;
  for (const int32_t node : waiting.clients)
    if (member(node).unreleased_ns >= 0 &&
        now_ns_ <= member(node).unreleased_ns + bounds().service.ns())
      return Cause{Cause::kDeadMember,
                   fmt::format("the coordinator rejected {} with UNRELEASED_INSTANCE_ID, and kept "
                               "its earlier membership",
                               causes_.names({node})),
                   "group.consumer.session.timeout.ms",
                   member(node).joined,
                   {node}}
          .with_timer(" for group.consumer.session.timeout.ms", setup_.consumer_session_ns);
  for (const int32_t node : waiting.clients)
    if (member(node).is_joining)
      return {Cause::kRebalance, "the group was rebalancing", {}, member(node).joined};
  if (waiting.partition == nullptr) return {};
  if (Cause cause =
          member(reader).transactional_id.empty() ? Cause{} : of_missing(kTransactionsTopic))
    return cause;
  return of_added_partition(waiting, reader);
}

Cause ClientCauses::of_added_partition(const Waiting& waiting, int32_t reader) const {
  const PartitionState& partition = *waiting.partition;
  const ClientSetup& setup = setup_.clients.at(reader);
  const auto created_ns = [](const PartitionState& each) {
    return each.epochs.empty() ? 0 : each.epochs.begin()->second.since_ns;
  };
  const int64_t added_ns = created_ns(partition);
  // The leader of a group must learn of it, so one member without the news is enough.
  const bool is_known = std::ranges::all_of(waiting.clients, [&](int32_t node) {
    return conversations_.described_ns(node, partition.name.topic) > added_ns + kSecondNs;
  });
  if (is_known || added_ns <= created_ns(cluster().at(partition.name.topic, 0)) + kSecondNs ||
      now_ns_ > added_ns + value_ns(reader, "metadata.max.age.ms", setup.metadata_age_ns))
    return {};
  Cause cause = client_waits(reader, "news of the added partition", "metadata.max.age.ms",
                             setup.metadata_age_ns);
  cause.proof = partition.decided_by;
  return cause;
}

Cause ClientCauses::of_transaction(const PartitionState& partition,
                                   const LoggedTransaction& open) const {
  std::string owner;
  bool may_end = false;  // its producer works, so the timeout need not end it
  for (const auto& [node, each] : members_) {
    if (each.producer != open.producer) continue;
    owner = cluster().node(node).name;
    may_end = each.is_running && !causes_.is_away(node) && !causes_.of_brokers(node);
  }
  const std::string_view setting = may_end ? "" : "transaction.timeout.ms";
  return {.kind = Cause::kOpenTransaction,
          .text = fmt::format(
              "a transaction{} was open at {}@{}, and read_committed waits for its end{}{}",
              owner.empty() ? "" : " of " + owner, partition.name.to_string(), open.first_offset,
              may_end ? "" : " or for ", setting),
          .setting = setting,
          .proof = open.begun,
          .subject = owner};
}

Cause ClientCauses::of_reader(const Waiting& waiting, int32_t reader) const {
  const ClientSetup& setup = setup_.clients.at(reader);
  const PartitionState& partition = *waiting.partition;
  if (setup.deliveries_max > 0)
    for (const std::string_view topic : {kShareStateTopic, kOffsetsTopic})
      if (Cause cause = of_missing(topic)) return cause;
  if (setup.needs_commit && waiting.position == 0)
    return {Cause::kDenied, setup.name + " had no committed offset, and auto.offset.reset is none",
            "auto.offset.reset"};
  for (const LoggedTransaction& open :
       transactions_.open_at(std::max(partition.leader().node, 1), partition.name))
    if (member(reader).reads_committed && open.first_offset <= waiting.position)
      return of_transaction(partition, open);
  if (setup.record_ns > 0 && now_ns_ <= member(reader).busy_until_ns)
    return {Cause::kSlowReader,
            fmt::format("{} was busy with earlier records, which take {} each", setup.name,
                        length_text(setup.record_ns / setup.stands_for)),
            {},
            member(reader).worked,
            {reader}};
  if (std::max(waiting.age_ns, now_ns_ - waiting.since_ns) <= setup.fetch_wait_ns) {
    Cause cause = client_waits(reader, "fetch.min.bytes", "fetch.max.wait.ms", setup.fetch_wait_ns);
    cause.proof = member(reader).fetched;
    return cause;
  }
  for (const SeenFault& each : reach_.faults())
    if (each.node == setup_.remote_store && each.lasts())
      return {Cause::kRemoteStore,
              fmt::format(
                  "the remote store was {}, and brokers keep records only for local.retention.ms",
                  each.traits.link == sim::FaultLink::kDelays ? "slow" : "unavailable"),
              "local.retention.ms", each.event};
  // A processor reads again only when its transaction has ended.
  const std::string& id = member(reader).transactional_id;
  return id.empty() ? Cause{} : causes_.of_coordinator(kTransactionsTopic, id, reader);
}

// The cluster works, so the cause is between it and the client.
Cause ClientCauses::of_connections(const Waiting& waiting, int32_t client) const {
  if (causes_.is_away(client))
    return {Cause::kClientWaits, causes_.names({client}) + " " + causes_.absence({client})};
  for (const int32_t denied : {client, ClusterCauses::kAnyClient}) {
    const auto denial = denials_.find(denied);
    if (denial != denials_.end() && denial->second.first >= waiting.since_ns &&
        now_ns_ <=
            denial->second.first + bounds().service.ns() + setup_.clients.at(client).backoff_ns)
      return denial->second.second;
  }
  for (const SeenFault& fault : std::views::reverse(reach_.faults())) {
    Cause cause = of_fault(fault, waiting, client);
    cause.proof = fault.event;
    if (cause) return cause;
  }
  // A client that has started during the outage knows no partition yet. A restarted broker listens
  // only when its old session has ended.
  if (waiting.partition != nullptr) return {};
  for (int32_t node = 1; node <= setup_.brokers; ++node) {
    const int64_t started_ns = cluster().node(node).since_ns;
    if (!causes_.is_away(node) &&
        (started_ns < kSecondNs || now_ns_ > started_ns + 2 * setup_.session_ns))
      return {};
  }
  return {Cause::kUnreachable, "no broker could be reached: all were down or restarting"};
}

// Looks at the connections to brokers that lead the partition, or have led it.
Cause ClientCauses::of_fault(const SeenFault& fault, const Waiting& waiting, int32_t client) const {
  if (waiting.partition == nullptr) return {};
  const ClientSetup& setup = setup_.clients.at(client);
  // An unknown library is assumed to be as patient as the most patient of the known ones.
  const int64_t known_ns = value_ns(client, "request.timeout.ms", setup.request_timeout_ns);
  const int64_t timeout_ns = known_ns > 0 ? known_ns : 60 * kSecondNs;
  const int64_t backoff_ns = value_ns(client, "reconnect.backoff.max.ms", setup.backoff_ns);
  for (const auto& [node, term] : waiting.partition->terms) {
    const bool is_link = fault.is_between(client, node);
    // A replaced leader that is cut off from its followers takes writes, and never acks them.
    const bool is_cut_off = fault.is(sim::FaultKind::kPartition) &&
                            fault.is_between(node, waiting.partition->decided.leader);
    const bool is_stranded = is_cut_off && waiting.is_write;
    // It also answers fetches, without records and without an error, until it learns of its
    // successor.
    if (is_cut_off && !is_link && !waiting.is_write && waiting.partition->is_replaced(node) &&
        (fault.lasts() || now_ns_ <= fault.healed_ns + bounds().echo.ns()))
      return {Cause::kReplacedLeader, fmt::format("{} still fetched from {}, which was cut off and "
                                                  "did not know that it had been replaced",
                                                  setup.name, causes_.names({node}))};
    if (!is_link && !is_stranded && fault.node != node) continue;
    if (is_link && fault.lasts() && node == waiting.partition->decided.leader)
      return {Cause::kUnreachable, fmt::format("the link from {} to {} had a fault: {}", setup.name,
                                               causes_.names({node}), fault.traits.name)};
    const bool is_on_path = is_link || fault.traits.target != sim::FaultTarget::kNetwork;
    const bool is_silent =
        (is_stranded || (is_on_path && fault.traits.silence != sim::FaultSilence::kNone)) &&
        (!setup.is_program || conversations_.open_request(client, cluster().node(node).name) != 0);
    const int64_t asked_ns = std::min(std::max(fault.begun_ns, waiting.since_ns), fault.healed_ns);
    // A leader responds as soon as its pause is over.
    const bool has_resumed = fault.is(sim::FaultKind::kPause) &&
                             node == waiting.partition->decided.leader && !fault.lasts() &&
                             now_ns_ > fault.healed_ns + bounds().service.ns();
    if (has_deeper_cause(fault, waiting, node)) continue;
    if (is_silent && !has_resumed && now_ns_ <= asked_ns + timeout_ns + bounds().service.ns())
      return client_waits(client, "a response that " + causes_.names({node}) + " could not send",
                          "request.timeout.ms", setup.request_timeout_ns);
    const int64_t most_ns = backoff_ns * (setup.is_program ? 15 : 12) / 10;  // with jitter
    if (!fault.lasts() && fault.healed_ns >= waiting.since_ns &&
        now_ns_ <= fault.healed_ns + most_ns &&
        (setup.is_program ? may_back_off(waiting, client, fault, node) : is_on_path))
      return client_waits(client, "its next attempt to connect", "reconnect.backoff.max.ms",
                          setup.backoff_ns);
  }
  return {};
}

// A slow or healed link still carries the response. After a broken connection, the retry waits for
// the same followers. In these cases, a fault between brokers explains more than the timeout.
bool ClientCauses::has_deeper_cause(const SeenFault& fault, const Waiting& waiting,
                                    int32_t broker) const {
  const sim::FaultTraits& traits = fault.traits;
  const bool is_leader = broker == waiting.partition->decided.leader;
  const bool has_healed = traits.silence == sim::FaultSilence::kWhileItLasts && !fault.lasts();
  return (traits.link == sim::FaultLink::kDelays ||
          (is_leader && (has_healed || traits.link == sim::FaultLink::kBreaksOpen))) &&
         of_broker_links(waiting);
}

bool ClientCauses::may_back_off(const Waiting& waiting, int32_t client, const SeenFault& fault,
                                int32_t broker) const {
  const PartitionState& partition = *waiting.partition;
  const NodeState& state = cluster().node(broker);
  const Activity activity = partition.name.topic.starts_with("__") ? Activity::kCommits
                            : waiting.is_write                     ? Activity::kWrites
                                                                   : Activity::kReads;
  // It has a new connection already.
  if (conversations_.asked_ns(client, state.name, activity) >
      std::max(fault.healed_ns, state.since_ns))
    return false;
  const Conversations::Latest latest =
      conversations_.latest_about(client, partition.name, activity);
  if (latest.broker.empty()) return true;
  if (broker != partition.decided.leader && latest.broker != state.name) return false;
  if (latest.has_failed || waiting.is_write) return true;
  // A reader has stopped asking if its broker had records for it, and worked for some more seconds.
  const int64_t due_ns = std::max(latest.time_ns, waiting.since_ns) + kStallMinNs / 2;
  return std::ranges::any_of(reach_.faults(), [&](const SeenFault& each) {
    const auto is_hit = [&](const auto& term) {
      return cluster().node(term.first).name == latest.broker &&
             (each.node == term.first || each.is_between(client, term.first));
    };
    return each.begun_ns <= due_ns && each.healed_ns >= latest.time_ns &&
           std::ranges::any_of(partition.terms, is_hit);
  });
}

Cause ClientCauses::of_broker_links(const Waiting& waiting) const {
  const int32_t client = waiting.clients.front();
  const std::string& id = member(client).transactional_id;
  const std::string& group =
      waiting.group.empty() ? setup_.clients.at(client).group : waiting.group;
  // A coordinator writes to its partition with acks=all.
  const PartitionState* const partition = waiting.partition != nullptr ? waiting.partition
                                          : waiting.is_write
                                              ? causes_.place_of(kTransactionsTopic, id)
                                              : causes_.place_of(kOffsetsTopic, group);
  if (partition == nullptr) return {};
  Cause cause = of_former_leader(waiting, *partition);
  if (!cause && (waiting.needs_copies || partition != waiting.partition))
    cause = causes_.of_followers(*partition, now_ns_);
  cause.only_describes = static_cast<bool>(cause);
  return cause;
}

// The client has made no progress since a leader was replaced that cannot learn of its successor.
Cause ClientCauses::of_former_leader(const Waiting& waiting,
                                     const PartitionState& partition) const {
  const Leadership successor = partition.leader();
  if (waiting.served_ns > successor.since_ns) return {};
  for (const auto& [node, term] : partition.terms) {
    if (!partition.is_replaced(node)) continue;
    const SeenFault* const fault =
        causes_.fault_between(node, cluster().controller().node, now_ns_);
    if (fault == nullptr) continue;
    return {
        Cause::kReplacedLeader,
        fmt::format("{} did not know that {} had replaced it as the leader, because its link to "
                    "the controller had a fault: {}",
                    causes_.names({node}), causes_.names({successor.node}), fault->traits.name),
        {},
        fault->event};
  }
  return {};
}

}  // namespace faultline::check
