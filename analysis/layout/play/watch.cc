// SPDX-License-Identifier: Apache-2.0
#include "analysis/layout/play/watch.h"

#include <algorithm>

#include "broker/history/machines.h"
#include "broker/history/replicas.h"
#include "broker/history/sends.h"
#include "scenarios/harness/plan/derive_plan.h"

namespace faultline::layout {

Watch::Watch(const Stage& stage)
    : writing_(scenarios::number_nodes(stage.scenario).at("before").value),
      asking_(scenarios::number_nodes(stage.scenario).at("after").value),
      has_acked_(stage.partitions.size()),
      acked_end_(stage.partitions.size()),
      committed_(stage.partitions.size()) {
  for (uint32_t i = 0; i < stage.partitions.size(); ++i) numbers_.emplace(stage.partitions[i], i);
  const auto nodes = scenarios::number_nodes(stage.scenario);
  if (nodes.contains("probe")) probing_ = nodes.at("probe").value;
}

uint32_t Watch::number_of(const std::string& topic, int32_t partition) const {
  const auto found = numbers_.find({topic, partition});
  return found == numbers_.end() ? kNobody : found->second;  // the controllers' own log
}

void Watch::on_event(const sim::EventView& event) {
  using namespace history;
  const EventHeader& header = event.header;
  if (is_over_) return;
  cluster_.read(event);
  if (header.kind == TailStarted::kType.id) {
    is_over_ = true;
    if (on_healing_) on_healing_();
  } else if (header.kind == LeaderBegan::kType.id) {
    with_payload<LeaderBegan>(event.contents(), [&](const LeaderBegan& began) {
      const uint32_t partition = number_of(began.topic, began.partition);
      suspects_loss_ |= partition != kNobody && began.end_offset < acked_end_[partition];
    });
  } else if (header.kind == WatermarkMoved::kType.id) {
    with_payload<WatermarkMoved>(event.contents(), [&](const WatermarkMoved& moved) {
      const uint32_t partition = number_of(moved.topic, moved.partition);
      if (partition != kNobody)
        committed_[partition] = std::max(committed_[partition], moved.offset);
    });
  } else if (header.node != writing_ && header.node != asking_ && header.node != probing_) {
    return;
  } else if (header.kind == SendInvoked::kType.id) {
    with_payload<SendInvoked>(event.contents(), [&](const SendInvoked& sent) {
      sent_[{header.node, sent.send_id}] = number_of(sent.topic, sent.partition);
    });
  } else if (header.kind == SendAcked::kType.id) {
    with_payload<SendAcked>(event.contents(), [&](const SendAcked& acked) {
      const auto sent = sent_.find({header.node, acked.send_id});
      if (sent == sent_.end()) return;
      if (header.node == probing_) {
        probed_[sent->second] = acked.offset;
        return;
      }
      acked_end_[sent->second] = std::max(acked_end_[sent->second], acked.offset + 1);
      if (header.node == asking_) has_acked_[sent->second] = true;
    });
  }
}

Aftermath Watch::aftermath(std::span<const uint32_t> down, bool is_frozen) const {
  Aftermath aftermath{.fates = {}, .leaders = std::vector(has_acked_.size(), kNobody)};
  for (const auto& [name, number] : numbers_)
    if (const int32_t node = cluster_.at(name).leader().node; node >= 0)
      aftermath.leaders[number] = static_cast<uint32_t>(node - kFirstBroker);
  for (size_t partition = 0; partition < has_acked_.size(); ++partition) {
    uint32_t& leader = aftermath.leaders[partition];
    if (std::ranges::find(down, leader) != down.end()) leader = kNobody;
    aftermath.fates.push_back(leader == kNobody       ? Fate::kOffline
                              : has_acked_[partition] ? Fate::kServed
                                                      : Fate::kRefusing);
  }
  for (const auto& [number, offset] : probed_)
    if (is_frozen && aftermath.fates[number] == Fate::kRefusing && committed_[number] > offset)
      aftermath.fates[number] = Fate::kServed;
  return aftermath;
}

}  // namespace faultline::layout
