// SPDX-License-Identifier: Apache-2.0
#include "broker/server/share_host.h"

#include <algorithm>

#include "broker/base/assert.h"
#include "broker/history/share_reasons.h"
#include "broker/history/shares.h"
#include "broker/metadata/group_configs.h"
#include "broker/metadata/refused_configs.h"
#include "broker/server/handlers/common.h"

namespace faultline::server {

using share::ShareKey;
using share::ShareState;

namespace {

// Returns whether the next leader would restore these states from `stored`. It does not know who
// has the acquired records.
bool reads_back(const ShareState& stored, const share::RecordStates& states) {
  const auto read = share::RecordStates::restore(stored.start, stored.batches);
  return read && std::ranges::all_of(share::changes_between(states, *read), [](const auto& change) {
           return change.before.state == share::RecordState::kAcquired &&
                  change.after.state == share::RecordState::kAvailable;
         });
}

metadata::ConfigLookup configs_of_group(const BrokerContext& broker, const std::string& group) {
  return metadata::lookup_in(
      broker.metadata.image().configs_of({metadata::ConfigResourceType::kGroup, group}));
}

}  // namespace

void ShareHost::set_broker(BrokerContext& broker) {
  broker_ = &broker;
  progress_.set_broker(broker);
  releases_.emplace(broker.env.executor);
}

Task<Result<void>> ShareHost::abort() {
  releases_->cancel();
  CO_TRY(co_await releases_->join());
  CO_TRY(co_await progress_.abort());
  co_return Result<void>{};
}

ShareHost::Opened ShareHost::open_session(const std::string& group, const std::string& member,
                                          int32_t epoch, uint64_t connection) {
  if (epoch == kFirstEpoch) {
    // An administrator may have moved the group while it had no members.
    const auto others = sessions_.lower_bound({group, ""});
    const bool is_alone = others == sessions_.end() || others->first.first != group;
    for (auto& [key, shared] : shared_)
      if (is_alone && key.group == group) shared.states.reset();
    Session& session = sessions_[{group, member}];
    session = {.connection = connection};
    return {Error::kNone, &session};
  }
  const auto known = sessions_.find({group, member});
  if (known == sessions_.end()) return {Error::kShareSessionNotFound, nullptr};
  if (epoch == kLastEpoch) return {};
  Session& session = known->second;
  if (epoch != session.epoch) return {Error::kInvalidShareSessionEpoch, nullptr};
  session.epoch = session.epoch == INT32_MAX ? 1 : session.epoch + 1;
  session.connection = connection;
  return {Error::kNone, &session};
}

const ShareHost::Session* ShareHost::find_session(const std::string& group,
                                                  const std::string& member) const {
  const auto known = sessions_.find({group, member});
  return known == sessions_.end() ? nullptr : &known->second;
}

void ShareHost::end_session(const std::string& group, const std::string& member) {
  release(group, member);
  sessions_.erase({group, member});
}

void ShareHost::disconnected(uint64_t connection) {
  for (auto session = sessions_.begin(); session != sessions_.end();) {
    if (session->second.connection != connection) {
      ++session;
      continue;
    }
    release(session->first.first, session->first.second);
    session = sessions_.erase(session);
  }
}

void ShareHost::release(const std::string& group, const std::string& member) {
  for (auto& [key, shared] : shared_) {
    if (key.group != group || !shared.states) continue;
    const share::RecordStates before = *shared.states;
    if (!shared.states->release(rules(), settings_of(group).limits, member)) continue;
    tell(key, before, *shared.states, history::kShareLeft);
    const std::string* name = topic_name_of(*broker_, key.topic);
    Partition* partition = name == nullptr ? nullptr : broker_->replicas.find(*name, key.partition);
    if (partition != nullptr) partition->notify_waiters();
    releases_->spawn(try_store(key));
  }
}

// If it fails, the next request reads the state again.
Task<void> ShareHost::try_store(ShareKey key) { (void)co_await store(std::move(key)); }

void ShareHost::tell(const ShareKey& key, const share::RecordStates& before,
                     const share::RecordStates& after, std::string_view reason) const {
  const std::string* topic = topic_name_of(*broker_, key.topic);
  if (topic == nullptr) return;
  const uint64_t entity = history::partition_entity(*topic, key.partition);
  for (const share::Change& change : share::changes_between(before, after)) {
    const Offset start = change.records.first;
    const Offset end = change.records.last + 1;
    const bool was_acquired = change.before.state == share::RecordState::kAcquired;
    if (change.after.state == share::RecordState::kAcquired) {
      emit(broker_->env.probe, entity,
           history::ShareTaken{key.group, *topic, key.partition, start, end, change.after.member,
                               change.after.deliveries});
    } else if (!is_finished(change.before.state)) {
      emit(broker_->env.probe, entity,
           history::ShareEnded{key.group, *topic, key.partition, start, end, change.before.member,
                               to_string(change.after.state),
                               std::string(was_acquired ? reason : history::kShareGone)});
    }
  }
}

const share::ShareRules& ShareHost::rules() const { return broker_->config.cluster_rules.share; }

ShareGroupSettings ShareHost::settings_of(const std::string& group) const {
  ShareGroupSettings settings{broker_->settings.share.limits,
                              broker_->settings.share.lock_duration};
  const metadata::ConfigLookup own = configs_of_group(*broker_, group);
  if (const auto count = metadata::own_group_integer(own, "share.delivery.count.limit"))
    settings.limits.deliveries_max = static_cast<int16_t>(*count);
  if (const auto count = metadata::own_group_integer(own, "share.partition.max.record.locks"))
    settings.limits.records_max = *count;
  if (const auto ms = metadata::own_group_integer(own, "share.record.lock.duration.ms"))
    settings.lock_duration = milliseconds(*ms);
  settings.is_read_committed =
      metadata::own_group_config(own, "share.isolation.level") == "read_committed";
  settings.may_renew = metadata::own_group_config(own, "share.renew.acknowledge.enable") != "false";
  return settings;
}

Task<wire::KafkaError> ShareHost::remove(std::vector<ShareKey> keys) {
  Error error = Error::kNone;
  Scope removals(broker_->env.executor);
  for (const ShareKey& key : keys) removals.spawn(remove_one(key, &error));
  (void)co_await removals.join();  // fails only if no response is sent
  co_return error;
}

Task<void> ShareHost::remove_one(ShareKey key, Error* error) {
  const Error removed = co_await progress_.remove(key);
  if (removed != Error::kNone) *error = removed;
  forget(key);
}

void ShareHost::forget(const ShareKey& key) {
  const auto known = shared_.find(key);
  if (known == shared_.end()) return;
  known->second.states.reset();
  if (const std::string* name = topic_name_of(*broker_, key.topic))
    emit(broker_->env.probe, history::partition_entity(*name, key.partition),
         history::ShareDropped{key.group, *name, key.partition});
}

share::RecordStates* ShareHost::find(const ShareKey& key) {
  const auto known = shared_.find(key);
  const std::string* const topic = topic_name_of(*broker_, key.topic);
  if (known == shared_.end() || topic == nullptr) return nullptr;
  // Other leaders may have finished records since an earlier epoch of this one.
  SharedPartition& shared = known->second;
  const Partition* const partition = broker_->replicas.find(*topic, key.partition);
  const bool is_current = partition != nullptr && partition->leads_in(shared.stored.leader_epoch);
  return is_current && shared.states ? &*shared.states : nullptr;
}

Task<wire::KafkaError> ShareHost::refresh(ShareKey key) {
  const std::string* const topic = topic_name_of(*broker_, key.topic);
  if (topic == nullptr) co_return Error::kUnknownTopicId;
  const PartitionLookup lookup = find_leader(*broker_, *topic, key.partition);
  if (lookup.partition == nullptr) co_return lookup.error;
  const PartitionPin partition(*lookup.partition);
  const Error loaded = co_await load(key, partition->log, partition->epoch());
  if (loaded != Error::kNone) co_return loaded;
  share::RecordStates* const states = find(key);
  if (states == nullptr) co_return Error::kCoordinatorNotAvailable;
  const Offset log_start = partition->log->log_start_offset();
  if (states->start() < log_start) {
    const share::RecordStates before = *states;
    states->delete_before(log_start);
    tell(key, before, *states, history::kShareGone);
  }
  const Instant now = broker_->env.clock.now();
  if (states->next_timeout().value_or(Instant::far_future()) > now) co_return Error::kNone;
  const share::RecordStates before = *states;
  if (!states->expire(rules(), settings_of(key.group).limits, now)) co_return Error::kNone;
  tell(key, before, *states, history::kShareTimeout);
  const Error stored = co_await store(std::move(key));
  co_return stored;
}

Task<wire::KafkaError> ShareHost::load(ShareKey key, log::Log* log, LeaderEpoch epoch) {
  SharedPartition& shared = shared_[key];
  const Result<Mutex::Guard> turn = co_await shared.turn.lock();
  if (!turn) co_return Error::kCoordinatorNotAvailable;
  if (shared.states && shared.stored.leader_epoch >= epoch) co_return Error::kNone;
  shared.states.reset();
  ++shared.loads;
  ShareProgress::Read read = co_await progress_.read(key, epoch);
  if (read.error != Error::kNone) co_return read.error;
  shared.stored = std::move(read.state);
  shared.stored.leader_epoch = epoch;
  const Error started = co_await start_states(std::move(key), log, &shared);
  co_return started;
}

// A group that reads the partition for the first time starts where share.auto.offset.reset says.
// That is stored at once: the next leader must not skip what has been written in the meantime.
Task<wire::KafkaError> ShareHost::start_states(ShareKey key, log::Log* log,
                                               SharedPartition* shared) {
  ShareState& stored = shared->stored;
  if (stored.start == share::kNotStarted) {
    const std::string reset =
        metadata::own_group_config(configs_of_group(*broker_, key.group), "share.auto.offset.reset")
            .value_or("latest");
    ShareState started = stored;
    started.start = reset == "earliest" ? log->log_start_offset() : log->high_watermark();
    if (const std::optional<int64_t> age_ms = metadata::reset_duration_ms(reset)) {
      const int64_t since_ms =
          std::max<int64_t>(0, broker_->env.clock.wall_now().to_ms() - *age_ms);
      const auto found = co_await log->find_timestamp(since_ms);
      if (!found) co_return to_kafka_error(*broker_, found.error());
      if (const auto first = *found) started.start = std::min(started.start, first->offset);
    }
    const Error written = co_await progress_.write(key, started);
    if (written != Error::kNone) co_return written;
    stored = std::move(started);
  }
  shared->states = share::RecordStates::restore(stored.start, stored.batches);
  const ShareGroupSettings settings = settings_of(key.group);
  if (const std::string* name = topic_name_of(*broker_, key.topic); name && shared->states)
    emit(broker_->env.probe, history::partition_entity(*name, key.partition),
         history::ShareBegan{key.group, *name, key.partition, shared->states->start(),
                             settings.limits.deliveries_max, settings.lock_duration.to_ms()});
  co_return shared->states ? Error::kNone : Error::kUnknownServerError;
}

Task<wire::KafkaError> ShareHost::store(ShareKey key) {
  SharedPartition& shared = shared_[key];
  const uint64_t loads = shared.loads;
  const Result<Mutex::Guard> turn = co_await shared.turn.lock();
  // If the state was loaded again in the meantime, the caller's change is not in it.
  if (!turn || !shared.states || shared.loads != loads) co_return Error::kCoordinatorNotAvailable;
  ShareState state = shared.stored;
  state.start = shared.states->start();
  state.batches = shared.states->to_stored();
  if (broker_->env.probe.wants_details()) ASSERT(reads_back(state, *shared.states));
  if (state == shared.stored) co_return Error::kNone;  // another request has stored it, too
  const Error written = co_await progress_.write(key, state);
  if (written == Error::kNone)
    shared.stored = std::move(state);
  else
    forget(key);
  co_return written;
}

}  // namespace faultline::server
