// SPDX-License-Identifier: Apache-2.0
// Decides which broker to ask for what. Each broker has one request at a time, and a broker that
// does not answer holds up no other.
#include <algorithm>
#include <numeric>
#include <utility>

#include "broker/client/bootstrap.h"
#include "broker/client/by_leader.h"
#include "broker/client/consumer.h"
#include "broker/history/reads.h"

namespace faultline::client {
namespace {

using wire::KafkaError;

constexpr int kFetchVersionCap = 12;   // from 13 on, topics are identified by id
constexpr size_t kNamedEachTime = 24;  // for so small an assignment, sessions are not worth it

// Pseudo broker ids for questions that come before a request to the leader.
constexpr int32_t kAnyBroker = -1;  // asks which broker leads the partition
constexpr int32_t kItsGroup = -2;   // where to start reading

void add_sorted(std::vector<int32_t>& brokers, int32_t broker) {
  const auto at = std::ranges::lower_bound(brokers, broker);
  if (at == brokers.end() || *at != broker) brokers.insert(at, broker);
}

}  // namespace

Consumer::Routes Consumer::find_routes(Instant now) const {
  Routes routes{.changes = cluster_.changes(), .until = Instant::far_future()};
  for (const auto& [id, assigned] : assigned_)
    if (!assigned.position || assigned.not_before > now ||
        (assigned.nearest >= 0 && now < assigned.nearest_until) ||
        cluster_.known_leader(id.topic, id.partition) == nullptr)
      return {};
  std::map<int32_t, std::vector<Entry>> by_leader;
  for (const auto& entry : assigned_) {
    const TopicPartition& id = entry.first;
    by_leader[cluster_.last_known_leader(id.topic, id.partition)->broker_id].push_back(&entry);
    routes.until = std::min(routes.until, cluster_.fresh_until(id.topic));
  }
  for (auto& [leader, entries] : by_leader)
    routes.by_leader.emplace_back(leader, std::move(entries));
  return routes;
}

std::vector<Consumer::Entry> Consumer::candidates(const std::vector<int32_t>& busy, Instant now) {
  if (now >= routes_.until || routes_.changes != cluster_.changes()) routes_ = find_routes(now);
  std::vector<Entry> found;
  if (routes_.by_leader.empty())
    for (const auto& entry : assigned_) found.push_back(&entry);
  auto next = busy.begin();
  for (const auto& [leader, entries] : routes_.by_leader) {
    while (next != busy.end() && *next < leader) ++next;
    if (next == busy.end() || *next != leader)
      found.insert(found.end(), entries.begin(), entries.end());
  }
  return found;
}

Instant Consumer::ask_brokers() {
  Instant next = Instant::far_future();
  if (is_held_back_) return next;
  std::vector<int32_t> not_now = asked_;
  // As in Kafka 4.1, a leader gets no request while records from it wait here: partitions that come
  // and go from request to request would end its fetch session (KAFKA-17182).
  for (const TopicPartition& id : in_line_) {
    const auto found = assigned_.find(id);
    if (found == assigned_.end() || found->second.is_paused) continue;
    if (const std::optional<Fetched>& fetched = found->second.fetched)
      add_sorted(not_now, fetched->asked.leader);
  }
  std::vector<Asked> parts;
  std::vector<TopicPartition> looked_up;  // although they have not failed
  const Instant now = env_.clock.now();
  const std::vector<Entry> entries = candidates(not_now, now);
  parts.reserve(routes_.by_leader.empty() ? 0 : entries.size());
  for (const Entry entry : entries) {
    const auto& [id, assigned] = *entry;
    if (assigned.fetched || (assigned.is_paused && assigned.position)) continue;
    if (assigned.not_before > now) {
      next = std::min(next, assigned.not_before);
      continue;
    }
    Asked part = next_question(id, assigned);
    if (part.leader == kAnyBroker && assigned.failures == 0) looked_up.push_back(id);
    if (std::ranges::binary_search(not_now, part.leader)) continue;
    part.id = id;
    parts.push_back(std::move(part));
  }
  add_to_fetches(looked_up, parts);
  order_by_leader(parts, [](const Asked& part) -> const TopicPartition& { return part.id; });
  for (std::span<Asked> rest(parts); !rest.empty();) {
    const std::span<Asked> of_one = first_leader_of(rest);
    rest = rest.subspan(of_one.size());
    add_sorted(asked_, of_one.front().leader);
    if (of_one.front().leader == kAnyBroker)
      lookup_due_ = now + config_.connection.retry_backoff_max;
    std::vector<Asked> question(std::make_move_iterator(of_one.begin()),
                                std::make_move_iterator(of_one.end()));
    if (std::ranges::any_of(question, &Asked::is_in_doubt))
      std::erase_if(question, [](const Asked& part) { return !part.is_in_doubt; });
    scope_.spawn(ask(std::move(question)));
  }
  return lookup_due_ > now ? std::min(next, lookup_due_) : next;
}

// A fetch may occupy a leader until the metadata has expired again. So a partition must not miss it
// because of a lookup.
void Consumer::add_to_fetches(const std::vector<TopicPartition>& ids,
                              std::vector<Asked>& parts) const {
  if (ids.empty()) return;
  std::set<int32_t> leaders;
  for (const Asked& part : parts) leaders.insert(part.leader);
  for (const TopicPartition& id : ids) {
    const PartitionLeader* const known = cluster_.last_known_leader(id.topic, id.partition);
    if (known == nullptr) continue;
    Asked part = question_to(*known, assigned_.at(id));
    if (part.is_in_doubt || !leaders.contains(part.leader)) continue;
    part.id = id;
    parts.push_back(std::move(part));
  }
  std::ranges::sort(parts, {}, &Asked::id);  // keep() searches them
}

// Returns what to ask about the partition. Leaves `id` empty, because most questions are not sent.
Consumer::Asked Consumer::next_question(const TopicPartition& id, const Assigned& assigned) const {
  Asked part{.id = {}, .course = assigned.course, .offset = assigned.position};
  const bool asks_group = !assigned.position && assigned.asks_group && membership_ &&
                          config_.safety.begin_where_group_is;
  const PartitionLeader* known = cluster_.known_leader(id.topic, id.partition);
  // The lookup may hang on a broker that is cut off. That must not stop partitions that work.
  // Nor must metadata that expires while the leader answers for other partitions.
  const bool may_work = assigned.failures == 0 || assigned.has_looked_up;
  if (known == nullptr && may_work && env_.clock.now() >= lookup_due_)
    known = cluster_.last_known_leader(id.topic, id.partition);
  if (asks_group || known == nullptr) {
    part.leader = asks_group ? kItsGroup : kAnyBroker;
    return part;
  }
  return question_to(*known, assigned);
}

Consumer::Asked Consumer::question_to(const PartitionLeader& leader,
                                      const Assigned& assigned) const {
  Asked part{.id = {}, .course = assigned.course, .offset = assigned.position};
  part.leader = leader.broker_id;
  part.leader_epoch = leader.leader_epoch;
  const bool has_read = assigned.position_epoch >= 0;
  part.is_in_doubt =
      !assigned.position || (has_read && assigned.validated_epoch < leader.leader_epoch);
  const bool has_nearest = assigned.nearest >= 0 && env_.clock.now() < assigned.nearest_until;
  if (has_nearest && !part.is_in_doubt) part.leader = assigned.nearest;
  return part;
}

// One of these waits for each broker. The rare steps are `noinline`, which keeps their frames out
// of its own.
Task<void> Consumer::ask(std::vector<Asked> parts) {
  const std::span<Asked> all(parts);
  const int32_t whom = all.front().leader;
  Result<void> answered;
  if (whom == kItsGroup)
    answered = co_await begin_where_the_group_is(all);
  else if (whom == kAnyBroker)
    answered = co_await find_leaders(all);
  else if (all.front().is_in_doubt)
    answered = co_await settle_positions(all);
  else
    answered = co_await fetch_from(all);
  std::erase(asked_, whom);
  if (whom == kAnyBroker) lookup_due_ = Instant::far_future();
  if (!answered && whom >= 0) {
    for (const Asked& part : parts) cluster_.invalidate(part.id.topic);
    leave_bootstrap_servers(cluster_, config_, answered.error(), asked_);
  }
  if (!answered) {
    for (const Asked& part : parts)
      if (Assigned* const assigned = still_wanted(part); assigned && assigned->nearest == whom)
        assigned->nearest = -1;
    on_failure(all, answered.error());
  }
  news_.ring();
}

void Consumer::on_failure(std::span<const Asked> parts, const Error& error) {
  const bool is_lasting = error.code == ErrorCode::kOutOfRange ||
                          error.code == ErrorCode::kUnsupported ||
                          error.code == ErrorCode::kCorrupt;
  if (is_lasting) {
    failure_ = error;
    return;
  }
  int failures = 0;
  for (const Asked& part : parts)
    if (Assigned* const assigned = still_wanted(part))
      failures = std::max(failures, ++assigned->failures);
  if (failures == 0) return;
  routes_ = {};
  const Instant until = env_.clock.now() + cluster_.backoff(failures);
  for (const Asked& part : parts)
    if (Assigned* const assigned = still_wanted(part)) {
      assigned->not_before = until;
      assigned->has_looked_up = false;
    }
}

[[gnu::noinline]] Task<Result<void>> Consumer::find_leaders(std::span<const Asked> parts) {
  std::set<std::string> topics;
  for (const Asked& part : parts) topics.insert(part.id.topic);
  for (const std::string& topic : topics) {
    cluster_.invalidate(topic);
    const Result<std::vector<PartitionLeader>> leaders = co_await cluster_.leaders_of(topic);
    if (!leaders && leaders.error().code != ErrorCode::kNotFound)
      co_return std::unexpected(leaders.error());
  }
  std::vector<Asked> without;
  for (const Asked& part : parts)
    if (cluster_.last_known_leader(part.id.topic, part.id.partition) == nullptr)
      without.push_back(part);
    else if (Assigned* const assigned = still_wanted(part))
      assigned->has_looked_up = true;
  if (!without.empty()) on_failure(without, Error(ErrorCode::kNotFound, "leader"));
  co_return Result<void>{};
}

// A slow leader may answer after another one has, or after the partition was given up and assigned
// again.
Consumer::Assigned* Consumer::still_wanted(const Asked& part) {
  const auto found = assigned_.find(part.id);
  const bool is_wanted = found != assigned_.end() && found->second.course == part.course &&
                         found->second.position == part.offset;
  return is_wanted ? &found->second : nullptr;
}

Task<Result<void>> Consumer::fetch_from(std::span<Asked> parts) {
  const int32_t broker_id = parts.front().leader;
  Result<Connection*> connection = cluster_.usable_connection_to(broker_id);
  if (*connection == nullptr) connection = co_await cluster_.connection_to(broker_id);
  if (!connection) co_return std::unexpected(connection.error());
  // If a position has moved meanwhile, the next request starts from the new one.
  const auto has_moved = [this](const Asked& part) { return still_wanted(part) == nullptr; };
  if (std::ranges::any_of(parts, has_moved)) co_return Result<void>{};
  const int version = (*connection)->version_of(wire::ApiKey::kFetch, kFetchVersionCap);
  if (version < 0) co_return fail(ErrorCode::kUnsupported, "Fetch");
  wire::FetchRequest request;
  request.max_wait_ms = static_cast<int32_t>(config_.fetch_max_wait.to_ms());
  request.min_bytes = config_.fetch_min_bytes;
  request.max_bytes = config_.fetch_max_bytes;
  request.isolation_level = static_cast<int8_t>(config_.isolation_level);
  request.rack_id = config_.rack;
  Session& session = sessions_[broker_id];  // a map: the reference stays valid
  name_partitions(parts, session, request);
  // If no answer comes, the next request names all partitions, and so ends this session.
  const int32_t epoch = std::exchange(session.epoch, 0);
  Result<wire::FetchResponse> response = co_await (*connection)->call(request, version);
  if (!response) co_return std::unexpected(response.error());
  if (response->error_code != KafkaError::kNone)
    co_return fail(ErrorCode::kIo, std::string(wire::to_string(response->error_code)));
  cluster_.learn_nodes(response->node_endpoints);
  session.id = response->session_id;
  if (session.id != 0) session.epoch = epoch == INT32_MAX ? 1 : epoch + 1;
  for (const auto& topic : response->responses)
    for (const Answer& answer : topic.partitions)
      if (session.id == 0 && answer.records && !answer.records->empty())
        session.gave[{topic.topic, answer.partition_index}] = ++session.answers;
  keep(parts, std::move(*response));
  co_return Result<void>{};
}

// A partition that the request does not name keeps the event of the latest request that named it.
// If the partitions or their courses have changed, a new session is needed, because in the old one
// a broker does not repeat what it has already sent.
void Consumer::name_partitions(std::span<Asked> parts, Session& session,
                               wire::FetchRequest& request) {
  const bool goes_on = session.epoch > 0 &&
                       std::ranges::equal(session.known, parts, [](const Asked& a, const Asked& b) {
                         return a.id == b.id && a.course == b.course;
                       });
  if (!goes_on) {
    session.epoch = 0;
    session.known.resize(parts.size());
  }
  const bool has_session = assigned_.size() > kNamedEachTime || session.id != 0;
  request.session_id = session.id;
  request.session_epoch = has_session ? session.epoch : -1;
  // Without a session, the partitions that returned records last go last, as a broker orders them
  // in a session: if answers are small, only the first partitions are sure to be in them.
  std::vector<size_t> turns(parts.size());
  std::iota(turns.begin(), turns.end(), size_t{0});
  if (!has_session && !session.gave.empty())
    std::ranges::sort(turns, {}, [&](size_t i) {
      const auto gave = session.gave.find(parts[i].id);
      return std::pair(gave == session.gave.end() ? 0 : gave->second, i);
    });
  for (const size_t i : turns) {
    Asked& part = parts[i];
    Asked& known = session.known[i];
    if (goes_on && known.offset == part.offset && known.leader_epoch == part.leader_epoch) {
      part.event = known.event;
      continue;
    }
    if (request.topics.empty() || request.topics.back().topic != part.id.topic)
      request.topics.emplace_back().topic = part.id.topic;
    auto& partition = request.topics.back().partitions.emplace_back();
    partition.partition = part.id.partition;
    partition.current_leader_epoch = part.leader_epoch;
    partition.fetch_offset = *part.offset;
    partition.partition_max_bytes = config_.partition_bytes_max;
    part.event =
        emit(env_.probe, number_,
             history::FetchSent{
                 .topic = part.id.topic, .partition = part.id.partition, .offset = *part.offset});
    known = part;
  }
}

bool Consumer::is_referral(const Asked& part, const Answer& answer, Assigned& assigned) {
  if (answer.preferred_read_replica >= 0) {
    routes_ = {};
    assigned.nearest = answer.preferred_read_replica;
    assigned.nearest_until = env_.clock.now() + config_.connection.metadata_max_age;
    return true;
  }
  // A follower may lag or have lost its leader. Only the leader's errors count.
  if (answer.error_code == KafkaError::kNone || part.leader != assigned.nearest) return false;
  assigned.nearest = -1;
  assigned.not_before = env_.clock.now() + cluster_.backoff(1);
  cluster_.invalidate(part.id.topic);
  return true;
}

// Within a session, an answer omits the partitions without news.
void Consumer::keep(std::span<const Asked> parts, wire::FetchResponse response) {
  for (auto& topic : response.responses) {
    for (Answer& answer : topic.partitions) {
      const TopicPartition id{topic.topic, answer.partition_index};
      const auto part = std::ranges::lower_bound(parts, id, {}, &Asked::id);
      if (part == parts.end() || part->id != id) continue;
      Assigned* const assigned = still_wanted(*part);
      if (assigned == nullptr || assigned->fetched) continue;
      if (is_referral(*part, answer, *assigned)) continue;
      assigned->fetched.emplace(Fetched{.asked = *part, .answer = std::move(answer)});
      in_line_.push_back(id);
    }
  }
}

}  // namespace faultline::client
