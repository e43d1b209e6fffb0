// SPDX-License-Identifier: Apache-2.0
#include "broker/streams/instance.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "broker/base/hash.h"
#include "broker/client/record_identity.h"
#include "broker/history/commits.h"
#include "broker/history/compaction.h"
#include "broker/history/streams.h"

namespace faultline::streams {
namespace {

using client::ConsumedRecord;
using client::GroupPositions;
using client::ProducerRecord;
using client::TransactionOutcome;

constexpr Duration kRetryAfter = milliseconds(200);
constexpr Duration kRestoreFor = milliseconds(50);  // after that, other tasks have their turn
constexpr Duration kSaveEvery = seconds(5);
constexpr size_t kGatheredMax = 20'000;  // records that are committed together
constexpr size_t kBacklogMax = 10'000;   // of a partition that cannot be processed yet
constexpr uint64_t kKeeperNumber = 10;

Record to_process(ConsumedRecord from) {
  return {.key = std::move(from.key),
          .value = std::move(from.value),
          .time_ms = from.timestamp_ms,
          .headers = std::move(from.headers)};
}

// Returns whether brokers will never accept the record. Other errors are temporary.
bool is_final(wire::KafkaError error) {
  using wire::KafkaError;
  switch (error) {
    case KafkaError::kMessageTooLarge:
    case KafkaError::kRecordListTooLarge:
    case KafkaError::kInvalidRecord:
    case KafkaError::kInvalidTimestamp:
    case KafkaError::kInvalidTopicException:
    case KafkaError::kPolicyViolation:
    case KafkaError::kTopicAuthorizationFailed:
    case KafkaError::kUnsupportedCompressionType: return true;
    default: return false;
  }
}

std::vector<std::string> changelogs_of(const std::vector<Stage>& stages) {
  std::vector<std::string> changelogs;
  for (const Stage& stage : stages)
    if (!stage.changelog.empty()) changelogs.push_back(stage.changelog);
  return changelogs;
}

// Emits the offsets that the group will have if the transaction commits.
EventId tell_commit(Env& env, uint64_t number, const client::GroupMember& member,
                    const GroupPositions& positions) {
  history::CommitSent event{
      .group = member.group, .member = member.id, .generation = member.generation, .offsets = {}};
  for (const auto& [id, position] : positions)
    event.offsets.push_back({id.topic, id.partition, position.offset});
  return emit(env.probe, number, event);
}

}  // namespace

Instance::Instance(Env& env, Topology topology, InstanceConfig config, uint64_t number)
    : env_(env),
      topology_(std::move(topology)),
      config_(std::move(config)),
      number_(number),
      stages_(shared_stages_of(topology_)),
      producer_(env, config_.producer, number, *this),
      consumer_(env, config_.consumer, number),
      keeper_(
          env,
          {.consumer = config_.consumer,
           .directory = config_.directory,
           .rules = config_.rules,
           .copied = config_.keeps_copies ? changelogs_of(stages_) : std::vector<std::string>{}},
          number + kKeeperNumber),
      purger_(env, config_.consumer.connection),
      scope_(env.executor) {
  if (!config_.producer.transactional_id.empty())
    transactions_.emplace(env, config_.producer, producer_, /*abort_every=*/0);
  for (size_t stage = 0; stage < stages_.size(); ++stage) {
    const std::vector<std::string> inputs = inputs_of(stages_[stage]);
    for (size_t i = 0; i < inputs.size(); ++i) places_[inputs[i]] = {stage, i};
    if (stages_[stage].to != topology_.to) between_.insert(stages_[stage].to);
  }
}

Task<Result<void>> Instance::begin() {
  const Instant now = env_.clock.now();
  name_prefix_ = config_.producer.connection.client_id + ":" + std::to_string(now.ns) + ":";
  if (transactions_) CO_TRY(co_await transactions_->begin_session());
  std::vector<std::string> topics;
  for (const auto& [topic, place] : places_) topics.push_back(topic);
  consumer_.subscribe(std::move(topics));
  if (!changelogs_of(stages_).empty()) scope_.spawn(keep_saving());
  if (!between_.empty()) scope_.spawn(keep_purging());
  co_return Result<void>{};
}

Task<Result<void>> Instance::round(Duration wait) {
  if (has_gathered_all_) CO_TRY(co_await env_.timers.sleep_until(next_poll_));
  CO_TRY(co_await gather(wait));
  CO_TRY(co_await restore());
  open_tasks();
  feed_tasks();
  Round made = run_tasks();
  limit_backlog();
  if (made.positions.empty()) co_return Result<void>{};
  Result<TransactionOutcome> outcome = co_await write(&made);
  if (!outcome && outcome.error().code == ErrorCode::kFenced) outcome = co_await begin_anew();
  if (!outcome) co_return std::unexpected(outcome.error());
  settle(*outcome, std::move(made));
  if (refusal_) co_return std::unexpected(*refusal_);
  next_poll_ = env_.clock.now() + config_.commit_interval;
  co_return Result<void>{};
}

// Polls until a poll returns fewer records than it could, or until there are enough for one commit.
Task<Result<void>> Instance::gather(Duration wait) {
  const auto full = static_cast<size_t>(config_.consumer.max_poll_records);
  Duration patience = keeper_.is_restoring() ? Duration{} : wait;
  has_gathered_all_ = false;
  for (size_t count = 0; !has_gathered_all_ && count < kGatheredMax; patience = {}) {
    Result<std::vector<ConsumedRecord>> records = co_await consumer_.poll(patience);
    if (!records) {
      const ErrorCode error = records.error().code;
      if (error == ErrorCode::kCancelled || error == ErrorCode::kFenced)
        co_return std::unexpected(records.error());
      co_return co_await env_.sleep(kRetryAfter);
    }
    CO_TRY(co_await follow_group());
    count += records->size();
    has_gathered_all_ = records->size() < full;
    for (ConsumedRecord& record : *records)
      unread_[{record.topic, record.partition}].push_back(std::move(record));
  }
  co_return Result<void>{};
}

// Pauses partitions whose records cannot be processed yet because others are missing.
void Instance::limit_backlog() {
  for (const auto& [id, position] : consumer_.consumed()) {
    const InputPlace place = places_.at(id.topic);
    const auto task = tasks_.find({place.stage, id.partition});
    const auto unread = unread_.find(id);
    size_t backlog = unread == unread_.end() ? 0 : unread->second.size();
    if (task != tasks_.end()) backlog += task->second.waiting(place.number);
    if (backlog > kBacklogMax) {
      consumer_.pause(id);
      paused_.insert(id);
    } else if (paused_.erase(id) > 0) {
      consumer_.resume(id);
    }
  }
}

Task<Result<void>> Instance::close() {
  scope_.cancel();
  CO_TRY(co_await scope_.join());
  CO_TRY(co_await save_states("given up"));
  CO_TRY(co_await keeper_.give_up());
  co_return co_await consumer_.close();
}

// Partitions that are assigned start from the group's offsets. The generation does not show each
// assignment: a static member that was away for a while returns to the same one.
Task<Result<void>> Instance::follow_group() {
  std::map<TopicPartition, uint64_t> terms = consumer_.terms();
  if (terms == terms_) co_return Result<void>{};
  terms_ = std::move(terms);
  CO_TRY(co_await save_states("given up"));
  CO_TRY(co_await keeper_.give_up());
  tasks_.clear();
  changelog_ends_.clear();
  restored_.clear();
  unread_.clear();
  committed_.clear();
  co_return Result<void>{};
}

Task<Result<void>> Instance::restore() {
  const bool is_restoring = keeper_.is_restoring();
  if (!is_restoring && !keeper_.has_copies()) co_return Result<void>{};
  const Duration wait = is_restoring ? kRestoreFor : Duration{};
  CO_TRY(co_await keeper_.restore_some(wait));
  restored_.merge(keeper_.take_restored());
  co_return Result<void>{};
}

TopicPartition Instance::changelog_of(const TaskId& id) const {
  return {stages_[id.stage].changelog, id.partition};
}

// Returns nothing while the state is being restored.
std::optional<State> Instance::state_for(const TaskId& id) {
  if (stages_[id.stage].changelog.empty()) return State{};
  const TopicPartition changelog = changelog_of(id);
  const auto found = restored_.find(changelog);
  if (found == restored_.end()) {
    keeper_.begin(changelog);
    return {};
  }
  changelog_ends_[id] = {found->second.place, found->second.known_at};
  State state = restored(std::move(found->second.entries), config_.rules);
  restored_.erase(found);
  return state;
}

// Opens a task when the positions of all its inputs are known.
void Instance::open_tasks() {
  const GroupPositions here = consumer_.consumed();
  for (const auto& [id, position] : here) {
    const size_t stage = places_.at(id.topic).stage;
    if (tasks_.contains({stage, id.partition})) continue;
    std::vector<Offset> positions;
    for (std::string& topic : inputs_of(stages_[stage])) {
      const TopicPartition input{std::move(topic), id.partition};
      const auto known = here.find(input);
      if (known == here.end()) break;
      const auto given = unread_.find(input);
      positions.push_back(given == unread_.end() ? known->second.offset
                                                 : given->second.front().offset);
      committed_[input] = positions.back();
    }
    if (positions.size() < stages_[stage].tables.size() + stages_[stage].from.size()) continue;
    std::optional<State> state = state_for({stage, id.partition});
    if (!state) continue;
    tasks_.emplace(TaskId{stage, id.partition},
                   StreamTask(topology_, stages_[stage], config_.rules, std::move(*state),
                              std::move(positions)));
  }
}

void Instance::feed_tasks() {
  for (auto& [id, records] : unread_) {
    const InputPlace place = places_.at(id.topic);
    const auto task = tasks_.find({place.stage, id.partition});
    if (task == tasks_.end()) continue;
    for (ConsumedRecord& record : records) {
      const Offset offset = record.offset;
      task->second.take(place.number, offset, to_process(std::move(record)));
    }
    records.clear();
  }
  std::erase_if(unread_, [](const auto& entry) { return entry.second.empty(); });
  for (const auto& [id, position] : consumer_.consumed()) {
    const InputPlace place = places_.at(id.topic);
    const auto task = tasks_.find({place.stage, id.partition});
    const Offset end = consumer_.high_watermark(id);  // -1: not known yet
    if (task != tasks_.end())
      task->second.expect_more(place.number, end < 0 || position.offset < end);
  }
}

Instance::Round Instance::run_tasks() {
  Round round;
  for (auto& [id, task] : tasks_) {
    Output out = task.run(SIZE_MAX);
    const Stage& stage = stages_[id.stage];
    round.counts.written += static_cast<int64_t>(out.results.size());
    round.counts.late += static_cast<int64_t>(out.late.size());
    round.counts.rejected += static_cast<int64_t>(out.rejects.size());
    add_records(std::move(out.results), stage.to, round);
    add_records(std::move(out.late), topology_.late_to, round);
    std::vector<Record> rejects;
    for (Rejected& each : out.rejects) {
      round.counts.latest_flaw = each.flaw.to_string();
      rejects.push_back(std::move(each.record));
    }
    add_records(std::move(rejects), topology_.rejects_to, round);
    add_changes(id, task.state(), round);
    const std::vector<std::string> inputs = inputs_of(stage);
    const std::vector<Offset> positions = task.positions();
    for (size_t i = 0; i < inputs.size(); ++i) {
      const TopicPartition input{inputs[i], id.partition};
      if (positions[i] == committed_.at(input)) continue;
      round.positions[input] = {.offset = positions[i], .leader_epoch = -1};
    }
  }
  return round;
}

void Instance::add_records(std::vector<Record> records, const std::string& topic, Round& round) {
  if (topic.empty()) return;
  for (Record& record : records)
    round.records.push_back({.record = to_write(std::move(record), topic)});
}

void Instance::add_changes(const TaskId& id, const State& state, Round& round) {
  if (state.changes().empty()) return;
  round.changed.push_back(id);
  for (const auto& [key, value] : state.changes()) {
    ProducerRecord record{.topic = stages_[id.stage].changelog,
                          .partition = id.partition,
                          .timestamp_ms = {},
                          .key = Slice::copy_of(key),
                          .value = {},
                          .headers = {}};
    if (value) record.value = Slice::copy_of(*value);
    name(record);
    round.records.push_back({std::move(record), round.changed.size()});
  }
}

// Must be called before any other header is added.
void Instance::name(ProducerRecord& record) {
  if (!config_.names_results) return;
  record.headers.emplace_back(client::kIdentityHeader,
                              Slice::copy_of(name_prefix_ + std::to_string(++named_)));
  const auto compacted = config_.compacted.find(record.topic);
  if (compacted == config_.compacted.end() || !record.key) return;
  emit(env_.probe, number_,
       history::RecordKeyed{client::digest_of(record), hash64(record.key->view()),
                            record.value ? -1 : compacted->second});
}

ProducerRecord Instance::to_write(Record record, const std::string& topic) {
  ProducerRecord made{.topic = topic,
                      .partition = {},
                      .timestamp_ms = {},
                      .key = std::move(record.key),
                      .value = std::move(record.value),
                      .headers = {}};
  if (record.time_ms >= 0) made.timestamp_ms = record.time_ms;
  name(made);
  for (auto& [name, value] : record.headers) {
    const bool is_renamed = config_.names_results && name == client::kIdentityHeader;
    if (!is_renamed) made.headers.emplace_back(std::move(name), value.value_or(Slice{}));
  }
  return made;
}

Task<Result<TransactionOutcome>> Instance::write(Round* round) {
  if (transactions_) transactions_->begin();
  has_failed_ = false;
  round->written_at = env_.clock.wall_now();
  written_.clear();
  for (const TaskId& id : round->changed) written_.push_back(changelog_ends_.at(id).place);
  for (Outgoing& each : round->records) {
    const std::string topic = each.record.topic;
    const Result<void> sent = co_await producer_.send(std::move(each.record), each.tag);
    if (!sent && sent.error().code == ErrorCode::kCancelled)
      co_return std::unexpected(sent.error());
    if (!sent && sent.error().code == ErrorCode::kTooLarge)
      note_refusal(topic, wire::KafkaError::kMessageTooLarge);
    has_failed_ |= !sent;
  }
  CO_TRY(co_await producer_.flush());
  if (transactions_) co_return co_await write_in_transaction(round);
  co_return co_await write_plainly(round);
}

// At least once: the results are written before the offsets. If the offsets cannot be committed,
// the next round commits them, even if it has no new records.
Task<Result<TransactionOutcome>> Instance::write_plainly(Round* round) {
  if (has_failed_) co_return TransactionOutcome::kUnknown;  // a part may be in the log
  CO_TRY_ASSIGN(const bool are_kept, co_await consumer_.try_commit(round->positions));
  if (!are_kept) round->positions.clear();
  co_return TransactionOutcome::kCommitted;
}

Task<Result<TransactionOutcome>> Instance::write_in_transaction(const Round* round) {
  const client::GroupMember member = consumer_.member();
  const EventId commit = tell_commit(env_, number_, member, round->positions);
  if (!has_failed_) {
    const Result<void> added = co_await transactions_->add_offsets(member, round->positions);
    if (!added && added.error().code == ErrorCode::kCancelled)
      co_return std::unexpected(added.error());
    has_failed_ = !added && config_.rules.results_with_offsets;
  }
  Result<TransactionOutcome> outcome = co_await transactions_->end(!has_failed_);
  if (!outcome) co_return outcome;
  const bool is_kept = *outcome == TransactionOutcome::kCommitted;
  if (*outcome != TransactionOutcome::kUnknown)
    emit(env_.probe, number_,
         history::CommitAnswered{
             .group = member.group, .commit = commit, .error = is_kept ? "" : "ABORTED"});
  co_return outcome;
}

// This process was fenced by a late request of its predecessor, which is dead.
Task<Result<TransactionOutcome>> Instance::begin_anew() {
  transactions_.emplace(env_, config_.producer, producer_, /*abort_every=*/0);
  CO_TRY(co_await transactions_->begin_session());
  co_return TransactionOutcome::kUnknown;
}

// Ends the process. Otherwise it would process the same records again and again, and write their
// other results each time.
void Instance::note_refusal(const std::string& topic, wire::KafkaError error) {
  refusal_ = Error(
      ErrorCode::kInvalidArgument,
      fmt::format("topic {} rejects a record of the stream: {}", topic, wire::to_string(error)));
}

void Instance::on_send_result(uint64_t tag, const client::SendResult& result) {
  has_failed_ |= result.outcome != client::BatchOutcome::kAcked;
  const bool is_refused = result.outcome == client::BatchOutcome::kFailed;
  if (is_refused && is_final(result.code)) note_refusal(result.topic, result.code);
  if (tag == 0) return;
  Offset& end = written_.at(tag - 1);
  end = std::max(end, result.offset + 1);
}

void Instance::settle(TransactionOutcome outcome, Round round) {
  if (outcome == TransactionOutcome::kCommitted) {
    for (auto& [id, task] : tasks_) task.on_committed();
    for (size_t i = 0; i < round.changed.size(); ++i)
      changelog_ends_[round.changed[i]].place = written_[i];
    // A process that can commit still has all of its partitions, and no other process writes to
    // their states.
    if (!round.positions.empty())
      for (auto& [id, end] : changelog_ends_) end.known_at = round.written_at;
    for (const auto& [id, position] : round.positions) {
      Offset& committed = committed_.at(id);
      counts_.read += position.offset - committed;
      committed = position.offset;
    }
    counts_.written += round.counts.written;
    counts_.late += round.counts.late;
    counts_.rejected += round.counts.rejected;
    if (round.counts.late > 0)
      emit(env_.probe, number_, history::StreamDiscarded{round.counts.late, "", topology_.late_to});
    if (round.counts.rejected > 0)
      emit(env_.probe, number_,
           history::StreamDiscarded{round.counts.rejected, round.counts.latest_flaw,
                                    topology_.rejects_to});
    if (!round.counts.latest_flaw.empty())
      counts_.latest_flaw = std::move(round.counts.latest_flaw);
    return;
  }
  for (auto& [id, task] : tasks_) task.on_refused();
  if (outcome == TransactionOutcome::kUnknown) tasks_.clear();  // their state is uncertain
  unread_.clear();
  consumer_.go_back();
}

Task<Result<void>> Instance::save_states(std::string occasion) {
  std::vector<TaskId> ids;
  for (const auto& [id, end] : changelog_ends_) ids.push_back(id);
  for (const TaskId& id : ids) {
    const auto task = tasks_.find(id);
    if (task == tasks_.end()) continue;  // revoked meanwhile
    const ChangelogEnd& end = changelog_ends_.at(id);
    Snapshot snapshot{
        .place = end.place, .entries = task->second.snapshot(), .known_at = end.known_at};
    CO_TRY(co_await keeper_.save(changelog_of(id), std::move(snapshot), occasion));
  }
  co_return Result<void>{};
}

// Runs at any time, also while a transaction is open.
Task<void> Instance::keep_saving() {
  while (true) {
    const Result<void> slept = co_await env_.sleep(kSaveEvery);
    if (!slept) co_return;
    const Result<void> saved = co_await save_states("written");
    if (!saved) co_return;
  }
}

Task<void> Instance::keep_purging() {
  while (true) {
    const Result<void> slept = co_await env_.sleep(config_.purge_interval);
    if (!slept) co_return;
    std::map<TopicPartition, Offset> done = committed_;
    if (!config_.rules.purge_committed_only)
      for (const auto& [id, position] : consumer_.consumed()) done[id] = position.offset;
    std::erase_if(done, [&](const auto& entry) { return !between_.contains(entry.first.topic); });
    const Result<void> purged = co_await purger_.purge(std::move(done));
    if (!purged) co_return;
  }
}

}  // namespace faultline::streams
