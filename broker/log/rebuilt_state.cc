// SPDX-License-Identifier: Apache-2.0
#include "broker/log/rebuilt_state.h"

#include "broker/history/states.h"

namespace faultline::log {

void emit_rebuilt_state(Probe& probe, const LogState& log) {
  const producer::ProducerState& known = log.producers();
  const std::vector<epochs::EpochStart>& starts = log.leader_epochs().entries();
  const bool is_new = log.log_end_offset() == 0 && known.entries.empty() && starts.empty();
  if (is_new || !probe.wants_details()) return;
  history::LogRebuilt event{
      .topic = log.partition().topic,
      .partition = log.partition().partition,
      .start_offset = log.log_start_offset(),
      .end_offset = log.log_end_offset(),
      .last_epoch_start = starts.empty() ? -1 : starts.back().start_offset,
      .producer_expiration_ms = log.config().producer_id_expiration_ms,
      .producers = {},
      .open_transactions = {known.open_transactions.begin(), known.open_transactions.end()}};
  for (const auto& [id, entry] : known.entries)
    if (const producer::WindowBatch* const last = entry.newest())
      event.producers.push_back({id, last->last_offset, last->last_sequence});
  emit(probe, history::partition_entity(event.topic, event.partition), event);
}

}  // namespace faultline::log
