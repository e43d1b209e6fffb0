// SPDX-License-Identifier: Apache-2.0
// Reads and writes one partition of __consumer_offsets.
#include "broker/groups/coordinator_shard.h"

#include "broker/log/producer_input.h"
#include "broker/wire/state_log.h"

namespace faultline::groups {
namespace {

void change(consumer::Group& group, const consumer::Record& record) {
  consumer::apply(group, record);
}
void change(share::Group& group, const share::Record& record) { share::apply(group, record); }

}  // namespace

Subscriptions subscriptions_of(const Group& group) {
  return group.consumer ? Subscriptions{false, group.consumer->topics()}
                        : subscriptions_of(group.state);
}

void ShardWrite::forget(const std::string& of_group, const OffsetKey& key) {
  const bool is_first = offsets.try_emplace(key, std::nullopt).second;
  if (is_first) records.push_back(offset_record(of_group, key, std::nullopt));
}

CoordinatorShard::CoordinatorShard(Env& env, log::Log& log, LeaderEpoch epoch, Duration linger,
                                   OnWritten on_written, OnAppended on_appended)
    : clock_(env.clock),
      on_written_(std::move(on_written)),
      state_(env, log, epoch, linger, std::move(on_appended)) {}

Task<Result<void>> CoordinatorShard::load(bool committed_only) {
  const auto fold_all = [this, committed_only](const Slice& batches) {
    return fold(batches, committed_only);
  };
  const Result<void> loaded = co_await state_.load(fold_all, committed_only);
  co_return loaded;
}

const Offsets* CoordinatorShard::offsets_of(const std::string& group) const {
  if (is_ahead()) {
    const auto found = older_->offsets.find(group);
    return found == older_->offsets.end() ? nullptr : &found->second;
  }
  const auto found = groups.find(group);
  return found == groups.end() ? nullptr : &found->second.offsets;
}

Result<void> CoordinatorShard::fold(const Slice& batches, bool committed_only) {
  for (size_t position = 0; position < batches.size();) {
    const Slice rest = batches.subslice(position);
    TRY_ASSIGN(const wire::BatchView batch, wire::parse_batch(rest.view()));
    position += batch.size();
    const bool is_committed = batch.last_offset() < state_.high_watermark();
    if (!is_committed && !committed_only) keep_older(batch.last_offset() + 1);
    TRY(fold_one(rest.subslice(0, batch.size())));
  }
  return {};
}

void CoordinatorShard::keep_older(Offset end) {
  if (!older_) {
    older_ = Older{end, {}};
    for (const auto& [name, group] : groups) older_->offsets[name] = group.offsets;
  }
  older_->end = end;
}

Result<void> CoordinatorShard::fold_one(const Slice& bytes) {
  const wire::BatchView batch(bytes.view());
  const Offset written_at = batch.base_offset();
  if (batch.record_count() == 0) return {};  // compaction keeps each producer's last batch
  if (batch.is_control()) {
    TRY_ASSIGN(const producer::BatchInput input, log::producer_input_of(batch, written_at));
    if (input.marker) end_transaction(input.producer_id, input.marker->is_commit);
    return {};
  }
  return wire::fold_records(bytes, [&](const wire::StateRecord& record) -> Result<void> {
    if (!record.key) return fail(ErrorCode::kCorrupt, "a coordinator record has no key");
    TRY_ASSIGN(CoordinatorEntry entry, parse_record({*record.key, record.value}));
    auto* offset = std::get_if<OffsetEntry>(&entry);
    if (offset != nullptr && offset->offset) offset->offset->written_at = written_at;
    if (!batch.is_transactional())
      apply(entry);
    else if (offset != nullptr && offset->offset)
      staged.stage(batch.producer_id(), offset->group, offset->key, *offset->offset);
    return {};
  });
}

void CoordinatorShard::apply(const CoordinatorEntry& entry) {
  if (const auto* offset = std::get_if<OffsetEntry>(&entry)) {
    Group& group = groups[offset->group];
    group.state.id = offset->group;
    if (offset->offset) {
      group.offsets[offset->key] = *offset->offset;
    } else {
      group.offsets.erase(offset->key);
      staged.forget(offset->group, offset->key);
    }
    const bool is_gone =
        group.offsets.empty() && group.state.generation == 0 && !group.consumer && !group.share;
    if (is_gone) groups.erase(offset->group);
  } else if (const auto* stored = std::get_if<GroupEntry>(&entry)) {
    Group& group = groups[stored->group];
    if (stored->value) {
      group.state = restore(stored->group, *stored->value, clock_.now());
    } else if (group.offsets.empty() && !group.consumer && !group.share) {
      groups.erase(stored->group);
    } else {
      group.state = GroupState{};
      group.state.id = stored->group;
    }
  } else if (const auto* record = std::get_if<consumer::Record>(&entry)) {
    apply_to(&Group::consumer, *record);
  } else if (const auto* of_share = std::get_if<share::Record>(&entry)) {
    apply_to(&Group::share, *of_share);
  }
}

template <class Part, class Record>
void CoordinatorShard::apply_to(std::optional<Part> Group::* part, const Record& record) {
  const std::string& name = std::visit(
      [](const auto& entry) -> const std::string& { return entry.key.group_id; }, record);
  const bool takes_back =
      std::visit([](const auto& entry) { return !entry.value.has_value(); }, record);
  const auto known = groups.find(name);
  const bool is_known = known != groups.end() && known->second.*part;
  if (takes_back && !is_known) return;
  Group& group = groups[name];
  group.state.id = name;
  if (!(group.*part)) (group.*part).emplace().id = name;
  change(*(group.*part), record);
  // The first type is that of the group itself.
  const bool is_gone = takes_back && record.index() == 0;
  if (!is_gone) return;
  (group.*part).reset();
  if (group.offsets.empty() && group.state.generation == 0) groups.erase(name);
}

void CoordinatorShard::end_transaction(ProducerId producer, bool is_commit) {
  const StagedOffsets::OfGroups ended = staged.take(producer);
  if (!is_commit) return;
  for (const auto& [name, offsets] : ended) {
    Group& group = groups[name];
    group.state.id = name;
    for (const auto& [key, offset] : offsets) {
      const auto [present, is_new] = group.offsets.try_emplace(key, offset);
      if (!is_new && is_newer(offset, present->second)) present->second = offset;
    }
  }
}

void CoordinatorShard::for_each_offset(
    const std::function<void(const std::string&, const OffsetKey&)>& visit) const {
  for (const auto& [name, group] : groups)
    for (const auto& [key, offset] : group.offsets) visit(name, key);
  for (const auto& [name, keys] : staged.keys())
    for (const auto& [key, producers] : keys) visit(name, key);
  for (const auto& [name, key] : unwritten_offsets()) visit(name, key);
}

std::set<std::pair<std::string, OffsetKey>> CoordinatorShard::unwritten_offsets() const {
  std::set<std::pair<std::string, OffsetKey>> unwritten;
  state_.for_each_unwritten([&unwritten](const CoordinatorRecord& record) {
    const Result<CoordinatorEntry> entry = parse_record(record);
    const auto* offset = entry ? std::get_if<OffsetEntry>(&*entry) : nullptr;
    if (offset != nullptr && offset->offset) unwritten.emplace(offset->group, offset->key);
  });
  return unwritten;
}

void CoordinatorShard::write(ShardWrite write) {
  coordinator::StateWrite to_log;
  to_log.records = std::move(write.records);
  to_log.on_end = [this, write = std::move(write)](const Result<coordinator::Written>& outcome) {
    ShardWrite written = write;
    if (outcome) written.written_at = outcome->first_offset;
    on_written_(written, outcome ? Result<void>() : std::unexpected(outcome.error()));
  };
  state_.write(std::move(to_log));
}

}  // namespace faultline::groups
