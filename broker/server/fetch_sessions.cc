// SPDX-License-Identifier: Apache-2.0
// Kafka's rules: which request belongs to which session, which partitions have news, and which
// session is evicted when the cache is full.
#include "broker/server/fetch_sessions.h"

#include <algorithm>

#include "broker/base/assert.h"

namespace faultline::server {
namespace {

using wire::FetchRequest;
using wire::KafkaError;

constexpr int32_t kInitialEpoch = 0;
constexpr int32_t kFinalEpoch = -1;
constexpr size_t kBytesPerSession = 512;
constexpr size_t kBytesPerPartition = 320;

int32_t next_epoch(int32_t epoch) { return epoch == INT32_MAX ? 1 : epoch + 1; }

size_t bytes_of(const FetchTarget& target) { return kBytesPerPartition + 2 * target.topic.size(); }

using Mention = std::tuple<const Uuid&, const std::string&, int32_t>;

// Returns whether the partitions are in strictly ascending order, so that none is repeated. Most
// clients send them in this order.
bool is_in_order(const FetchRequest& request) {
  const FetchRequest::Topic* last_topic = nullptr;
  int32_t last = 0;
  for (const FetchRequest::Topic& topic : request.topics) {
    for (const FetchRequest::Topic::Partition& partition : topic.partitions) {
      const bool is_later =
          last_topic == nullptr || Mention(last_topic->topic_id, last_topic->topic, last) <
                                       Mention(topic.topic_id, topic.topic, partition.partition);
      if (!is_later) return false;
      last_topic = &topic;
      last = partition.partition;
    }
  }
  return true;
}

// Returns each partition once. If one is listed several times, the last entry counts, at the
// position of the first.
std::vector<FetchTarget> targets_of(const FetchRequest& request) {
  std::vector<FetchTarget> targets;
  const bool is_each_once = is_in_order(request);
  std::map<Mention, size_t> places;
  for (const FetchRequest::Topic& topic : request.topics) {
    for (const FetchRequest::Topic::Partition& partition : topic.partitions) {
      if (!is_each_once) {
        const Mention mention(topic.topic_id, topic.topic, partition.partition);
        const auto [place, is_new] = places.try_emplace(mention, targets.size());
        if (!is_new) {
          targets[place->second].partition = partition;
          continue;
        }
      }
      targets.push_back({topic.topic, topic.topic_id, partition});
    }
  }
  return targets;
}

bool has_records(const FetchSessionCache::Answer& answer) {
  return answer.records && !answer.records->empty();
}

// Returns the high watermark that the client learns from this answer, or -1. A follower whose log
// diverges must ignore it until it has truncated.
Offset watermark_told_by(const FetchSessionCache::Answer& answer) {
  const bool is_usable =
      answer.error_code == KafkaError::kNone && answer.diverging_epoch.end_offset == -1;
  return is_usable ? answer.high_watermark : -1;
}

}  // namespace

FetchSessionCache::KeyView FetchSessionCache::key_of(const FetchTarget& target) {
  return {target.topic_id, target.topic, target.partition.partition};
}

FetchSessionCache::Rank FetchSessionCache::rank_of(const Session& session) {
  return {session.is_follower, session.ranked_size, session.id};
}

FetchPlan FetchSessionCache::begin(const FetchRequest& request, bool has_ids, Instant now) {
  FetchPlan plan;
  plan.session_id = request.session_id;
  plan.session_epoch = request.session_epoch;
  plan.has_ids = has_ids;
  plan.is_follower = request.replica_id >= 0 || request.replica_state.replica_id >= 0;
  std::vector<FetchTarget> targets = targets_of(request);
  const bool is_full =
      request.session_epoch == kInitialEpoch || request.session_epoch == kFinalEpoch;
  if (is_full) {
    remove(request.session_id);  // a client that starts over has given up its old session
    const bool is_new = request.session_epoch == kInitialEpoch;
    plan.kind = is_new ? FetchPlan::Kind::kFull : FetchPlan::Kind::kSessionless;
    plan.targets = std::move(targets);
    return plan;
  }
  const auto found = sessions_.find(request.session_id);
  if (found == sessions_.end()) {
    plan.error = KafkaError::kFetchSessionIdNotFound;
    return plan;
  }
  Session& session = found->second;
  if (session.epoch != request.session_epoch) {
    plan.error = KafkaError::kInvalidFetchSessionEpoch;
    return plan;
  }
  if (session.has_ids != has_ids) {
    plan.error = KafkaError::kFetchSessionTopicIdError;
    return plan;
  }
  update(session, request, targets);
  if (session.index.empty()) {
    remove(session.id);
    plan.targets = std::move(targets);
    return plan;
  }
  if (bytes_ > limits_.bytes) {
    remove(session.id);
    plan.error = KafkaError::kFetchSessionIdNotFound;
    return plan;
  }
  const Instant old_after = session.created + limits_.stale;
  const bool has_aged = std::exchange(session.used, now) <= old_after && now > old_after;
  if (has_aged || session.ranked_size != session.index.size()) {
    unrank(session);
    rank(session, now);
  }
  session.epoch = next_epoch(session.epoch);
  plan.kind = FetchPlan::Kind::kIncremental;
  for (const Cached& cached : session.partitions) plan.targets.push_back(cached.target);
  return plan;
}

std::vector<FetchTarget> FetchSessionCache::read_by(const FetchRequest& request,
                                                    bool has_ids) const {
  std::vector<FetchTarget> targets = targets_of(request);
  if (request.session_epoch == kInitialEpoch || request.session_epoch == kFinalEpoch)
    return targets;
  const auto found = sessions_.find(request.session_id);
  if (found == sessions_.end()) return {};
  const Session& session = found->second;
  if (session.epoch != request.session_epoch || session.has_ids != has_ids) return {};
  std::set<Key> named;
  for (const FetchTarget& target : targets) named.insert(key_of(target));
  for (const FetchRequest::ForgottenTopic& topic : request.forgotten_topics_data)
    for (const int32_t partition : topic.partitions)
      named.emplace(topic.topic_id, topic.topic, partition);
  for (const auto& [key, cached] : session.index)
    if (!named.contains(key)) targets.push_back(cached->target);
  return targets;
}

void FetchSessionCache::update(Session& session, const FetchRequest& request,
                               const std::vector<FetchTarget>& targets) {
  for (const FetchTarget& target : targets) put(session, target);
  for (const FetchRequest::ForgottenTopic& topic : request.forgotten_topics_data)
    for (const int32_t partition : topic.partitions)
      forget(session, {topic.topic_id, topic.topic, partition});
}

void FetchSessionCache::put(Session& session, const FetchTarget& target) {
  const auto found = session.index.find(key_of(target));
  if (found != session.index.end()) {
    const int32_t epoch = found->second->target.partition.current_leader_epoch;
    // A client that follows another epoch has forgotten the high watermark that it was sent before.
    if (epoch != target.partition.current_leader_epoch) found->second->high_watermark = -1;
    found->second->target.partition = target.partition;
    wake(session, found->second);
    return;
  }
  session.partitions.push_back({target});
  session.index.try_emplace(key_of(target), std::prev(session.partitions.end()));
  session.bytes += bytes_of(target);
  bytes_ += bytes_of(target);
}

void FetchSessionCache::forget(Session& session, const Key& key) {
  const auto found = session.index.find(key);
  if (found == session.index.end()) return;
  wake(session, found->second);
  const size_t bytes = bytes_of(found->second->target);
  session.bytes -= bytes;
  bytes_ -= bytes;
  release(*found->second);
  session.partitions.erase(found->second);
  session.index.erase(found);
}

FetchSessionCache::Outcome FetchSessionCache::finish(const FetchPlan& plan,
                                                     const std::vector<Answer>& answers,
                                                     uint64_t chance, Instant now) {
  ASSERT_OP(answers.size(), ==, plan.targets.size());
  Outcome outcome;
  outcome.error = plan.error;
  if (plan.kind == FetchPlan::Kind::kIncremental) outcome.session_id = plan.session_id;
  if (plan.kind == FetchPlan::Kind::kFull) outcome.session_id = open(plan, answers, chance, now);
  const auto found = sessions_.find(plan.session_id);
  const bool is_filtered = plan.kind == FetchPlan::Kind::kIncremental && found != sessions_.end();
  if (is_filtered && found->second.epoch != next_epoch(plan.session_epoch)) {
    // Another request of this session arrived in the meantime: one of the two is a duplicate.
    outcome.error = KafkaError::kInvalidFetchSessionEpoch;
    return outcome;
  }
  outcome.kept.reserve(answers.size());
  for (size_t i = 0; i < answers.size(); ++i) {
    const Answer& answer = answers[i];
    if (!is_filtered) {
      outcome.kept.push_back(i);
      continue;
    }
    Session& session = found->second;
    const auto at = session.index.find(key_of(plan.targets[i]));
    if (at == session.index.end()) {
      outcome.kept.push_back(i);
      continue;
    }
    Cached& cached = *at->second;
    const bool has_error = answer.error_code != KafkaError::kNone;
    const bool is_news =
        has_records(answer) || has_error || answer.high_watermark != cached.high_watermark ||
        answer.log_start_offset != cached.log_start_offset || answer.preferred_read_replica != -1 ||
        answer.diverging_epoch.end_offset != -1;
    cached.high_watermark = watermark_told_by(answer);
    cached.log_start_offset = answer.log_start_offset;
    if (is_news) outcome.kept.push_back(i);
    if (has_records(answer))
      session.partitions.splice(session.partitions.end(), session.partitions, at->second);
  }
  const auto session = sessions_.find(outcome.session_id);
  if (session != sessions_.end()) mark_idle(session->second, plan);
  return outcome;
}

void FetchSessionCache::mark_idle(Session& session, const FetchPlan& plan) {
  for (size_t i = 0; i < plan.may_rest.size(); ++i) {
    if (!plan.may_rest[i]) continue;
    const KeyView key = key_of(plan.targets[i]);
    const auto found = session.index.find(key);
    if (found == session.index.end() || found->second->is_resting) continue;
    found->second->is_resting = true;
    session.resting.splice(session.resting.end(), session.partitions, found->second);
    std::vector<int32_t>*& ids = found->second->rests_with;
    if (ids == nullptr) {
      Resting& resting = resting_[key];
      ++resting.users;
      ids = &resting.sessions;
    }
    ids->push_back(session.id);
  }
}

void FetchSessionCache::wake(Session& session, std::list<Cached>::iterator cached) {
  if (!cached->is_resting) return;
  cached->is_resting = false;
  session.partitions.splice(session.partitions.end(), session.resting, cached);
  std::erase(*cached->rests_with, session.id);
}

void FetchSessionCache::release(const Cached& cached) {
  if (cached.rests_with == nullptr) return;
  const auto found = resting_.find(key_of(cached.target));
  if (--found->second.users == 0) resting_.erase(found);
}

void FetchSessionCache::wake_everywhere(const KeyView& key) {
  const auto found = resting_.find(key);
  if (found == resting_.end()) return;
  const std::vector<int32_t> ids = found->second.sessions;
  for (const int32_t id : ids) {
    Session& session = sessions_.at(id);
    wake(session, session.index.find(key)->second);
    if (session.waiter != nullptr) session.waiter->notify();
  }
}

void FetchSessionCache::on_change(const replication::Partition& partition) {
  if (resting_.empty()) return;
  wake_everywhere({Uuid(), partition.id.topic, partition.id.partition});
  wake_everywhere({partition.topic_id, std::string(), partition.id.partition});
}

void FetchSessionCache::add_woken(FetchPlan& plan) const {
  if (plan.kind != FetchPlan::Kind::kIncremental) return;
  const auto found = sessions_.find(plan.session_id);
  if (found == sessions_.end() || found->second.epoch != next_epoch(plan.session_epoch)) return;
  const std::list<Cached>& partitions = found->second.partitions;
  // Since begin(), no partition has left the list, and those that woke were appended to it.
  auto cached = partitions.rbegin();
  std::vector<FetchTarget> woken;
  for (size_t left = partitions.size() - plan.targets.size(); left > 0; --left)
    woken.push_back((cached++)->target);
  plan.targets.insert(plan.targets.end(), woken.rbegin(), woken.rend());
}

FetchSessionCache::Watch::Watch(FetchSessionCache& cache, const FetchPlan& plan,
                                replication::PartitionWaiter& waiter)
    : cache_(cache), session_id_(plan.session_id), waiter_(waiter) {
  const auto found = cache_.sessions_.find(session_id_);
  if (found != cache_.sessions_.end()) found->second.waiter = &waiter_;
}

FetchSessionCache::Watch::~Watch() {
  const auto found = cache_.sessions_.find(session_id_);
  if (found == cache_.sessions_.end() || found->second.waiter != &waiter_) return;
  found->second.waiter = nullptr;
}

int32_t FetchSessionCache::open(const FetchPlan& plan, const std::vector<Answer>& answers,
                                uint64_t chance, Instant now) {
  size_t bytes = kBytesPerSession;
  for (const FetchTarget& target : plan.targets) bytes += bytes_of(target);
  if (!make_room(plan, bytes, now)) return 0;
  int32_t id = static_cast<int32_t>(chance % INT32_MAX) + 1;
  while (sessions_.contains(id)) id = next_epoch(id);
  Session& session = sessions_[id];
  session.id = id;
  session.has_ids = plan.has_ids;
  session.is_follower = plan.is_follower;
  session.created = session.used = now;
  session.bytes = kBytesPerSession;
  bytes_ += kBytesPerSession;
  for (size_t i = 0; i < plan.targets.size(); ++i) {
    put(session, plan.targets[i]);
    session.partitions.back().high_watermark = watermark_told_by(answers[i]);
    session.partitions.back().log_start_offset = answers[i].log_start_offset;
  }
  rank(session, now);
  return id;
}

bool FetchSessionCache::make_room(const FetchPlan& plan, size_t bytes, Instant now) {
  if (bytes > limits_.bytes) return false;
  while (sessions_.size() >= limits_.sessions || bytes_ + bytes > limits_.bytes)
    if (!evict_one(plan.is_follower, plan.targets.size(), now)) return false;
  return true;
}

// A new session replaces one that has not been used for a long time. If there is none, it replaces
// the smallest session that is not new, provided that the new one is larger. A follower may also
// replace any consumer's session.
bool FetchSessionCache::evict_one(bool is_follower, size_t size, Instant now) {
  if (by_use_.empty()) return false;
  for (Session* oldest = &sessions_.at(by_use_.begin()->second); oldest->ranked != oldest->used;
       oldest = &sessions_.at(by_use_.begin()->second)) {
    unrank(*oldest);
    rank(*oldest, oldest->used);
  }
  const auto [used, id] = *by_use_.begin();
  if (now - used > limits_.stale) {
    remove(id);
    return true;
  }
  const std::set<Rank>& ranks = is_follower ? evictable_by_followers_ : evictable_by_all_;
  if (ranks.empty() || Rank{is_follower, size, 0} < *ranks.begin()) return false;
  remove(std::get<int32_t>(*ranks.begin()));
  return true;
}

void FetchSessionCache::rank(Session& session, Instant now) {
  session.ranked_size = session.index.size();
  session.ranked = session.used;
  by_use_.emplace(session.ranked, session.id);
  const bool is_old = now - session.created > limits_.stale;
  if (is_old || !session.is_follower) evictable_by_followers_.insert(rank_of(session));
  if (is_old) evictable_by_all_.insert(rank_of(session));
}

void FetchSessionCache::unrank(const Session& session) {
  by_use_.erase({session.ranked, session.id});
  evictable_by_followers_.erase(rank_of(session));
  evictable_by_all_.erase(rank_of(session));
}

void FetchSessionCache::remove(int32_t id) {
  const auto found = sessions_.find(id);
  if (found == sessions_.end()) return;
  Session& session = found->second;
  unrank(session);
  bytes_ -= session.bytes;
  while (!session.resting.empty()) wake(session, session.resting.begin());
  for (const Cached& cached : session.partitions) release(cached);
  sessions_.erase(found);
}

size_t FetchSessionCache::partition_count() const {
  size_t count = 0;
  for (const auto& [id, session] : sessions_) count += session.index.size();
  return count;
}

}  // namespace faultline::server
