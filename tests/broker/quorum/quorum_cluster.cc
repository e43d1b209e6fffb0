// SPDX-License-Identifier: Apache-2.0
// Carries out the outputs of the cores, and checks them.
#include "tests/broker/quorum/quorum_cluster.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace faultline::quorum {
namespace {

std::string text_of(const Persist& output) {
  return fmt::format("persist epoch {} vote {} leader {}", output.epoch, output.voted_for,
                     output.leader);
}
std::string text_of(const AskVote& output) {
  return fmt::format("ask {} for {} epoch {} log {}@{}", output.to,
                     output.is_pre_vote ? "pre-vote" : "vote", output.epoch, output.log_end,
                     output.last_epoch);
}
std::string text_of(const BeginEpoch& output) {
  return fmt::format("begin epoch {} at {}", output.epoch, output.to);
}
std::string text_of(const EndEpoch& output) {
  return fmt::format("end epoch {} at {}, next {}", output.epoch, output.to,
                     fmt::join(output.successors, " "));
}
std::string text_of(const Answer& output) {
  std::string text = fmt::format("answer epoch {} leader {}", output.epoch, output.leader);
  if (output.error != wire::KafkaError::kNone)
    return text + fmt::format(" {}", wire::to_string(output.error));
  if (output.is_granted) text += " granted";
  if (output.diverging)
    text += fmt::format(" diverging {}@{}", output.diverging->end_offset, output.diverging->epoch);
  if (output.high_watermark >= 0) text += fmt::format(" watermark {}", output.high_watermark);
  return text;
}
std::string text_of(const AppendLeaderChange& output) {
  return fmt::format("append leader of {}", output.epoch);
}
std::string text_of(const AppendFetched&) { return "append fetched"; }
std::string text_of(const Truncate& output) { return fmt::format("truncate to {}", output.offset); }
std::string text_of(
    const InstallSnapshot& output) {  // not in these stories: no log is cut at its start
  return fmt::format("install snapshot of {}", output.end_offset);
}
std::string text_of(const Committed& output) {
  return fmt::format("committed {}", output.high_watermark);
}
std::string text_of(const LostCommitted& output) {
  return fmt::format("lost committed from {}", output.offset);
}
std::string text_of(const StartTimer& output) {
  constexpr const char* kNames[] = {"none", "election", "fetch", "leader", "successor"};
  return fmt::format("wait {}", kNames[static_cast<size_t>(output.timer)]);
}

}  // namespace

QuorumCluster::QuorumCluster(int voters, int observers, const QuorumRules& rules) : rules_(rules) {
  nodes_.resize(static_cast<size_t>(voters + observers));
  for (int node = 1; node <= size(); ++node) {
    QuorumState& state = node_at(node).state;
    state.id = node;
    for (int voter = 1; voter <= voters; ++voter) state.voters.push_back(voter);
    carry_out(node, start(state, rules_, view(node_at(node))), {});
  }
}

epochs::LogView QuorumCluster::view(const Node& node) {
  return {0, static_cast<Offset>(node.log.size()), static_cast<Offset>(node.flushed), node.epochs};
}

void QuorumCluster::add(Node& node, const Entry& entry) {
  node.epochs.assign_if_newer(entry.epoch, static_cast<Offset>(node.log.size()));
  node.log.push_back(entry);
}

std::string QuorumCluster::step(int node, const Input& input, const std::vector<Entry>& entries) {
  Node& target = node_at(node);
  const Outputs outputs = quorum::step(target.state, rules_, view(target), input);
  return carry_out(node, outputs, entries);
}

std::string QuorumCluster::carry_out(int id, const Outputs& outputs,
                                     const std::vector<Entry>& entries) {
  Node& node = node_at(id);
  std::string text;
  std::string later;
  for (const Output& output : outputs) {
    const auto print = [&](const auto& typed) { return text_of(typed); };
    text += fmt::format("{}: {}\n", id, std::visit(print, output));
    if (const auto* persist = std::get_if<Persist>(&output)) node.disk = *persist;
    if (const auto* vote = std::get_if<AskVote>(&output)) {
      const VoteAsked asked{0, id, vote->epoch, vote->last_epoch, vote->log_end, vote->is_pre_vote};
      ask(id, vote->to, {id, Question::Kind::kVote, vote->epoch, vote->is_pre_vote}, asked);
    }
    if (const auto* begin = std::get_if<BeginEpoch>(&output))
      ask(id, begin->to, {id, Question::Kind::kEpoch, begin->epoch},
          EpochBegun{0, id, begin->epoch});
    if (const auto* end = std::get_if<EndEpoch>(&output))
      ask(id, end->to, {id, Question::Kind::kEpoch, end->epoch},
          EpochEnded{0, id, end->epoch, end->successors});
    if (const auto* answer = std::get_if<Answer>(&output)) reply(id, *answer);
    if (const auto* change = std::get_if<AppendLeaderChange>(&output)) {
      add(node, {change->epoch, 0});
      later += moved(id);
    }
    if (std::holds_alternative<AppendFetched>(output)) {
      for (const Entry& entry : entries) add(node, entry);
      later += moved(id);
    }
    if (const auto* truncate = std::get_if<Truncate>(&output)) {
      node.log.resize(static_cast<size_t>(truncate->offset));
      node.flushed = std::min(node.flushed, node.log.size());
      node.epochs.truncate_from_end(truncate->offset);
      later += step(id, LogMoved{});
    }
    if (std::holds_alternative<LostCommitted>(output)) broken = "committed records were cut";
  }
  check(id);
  return text + later;
}

std::string QuorumCluster::moved(int node) {
  if (flushes_at_once) node_at(node).flushed = node_at(node).log.size();
  return step(node, LogMoved{});
}

std::string QuorumCluster::append(int node, int value) {
  add(node_at(node), {state(node).stored.epoch, value});
  return step(node, LogMoved{});
}

std::string QuorumCluster::flush(int node) {
  node_at(node).flushed = node_at(node).log.size();
  return step(node, LogMoved{});
}

std::string QuorumCluster::write(int node, int value) {
  const std::string text = append(node, value);
  return text + flush(node);
}

std::string QuorumCluster::fetch(int id) {
  const Node& node = node_at(id);
  const std::optional<Fetch> fetch = next_fetch(node.state, rules_, view(node));
  if (!fetch) return "";
  const int to = fetch->to >= 0 ? fetch->to : node.state.voters.front();
  ask(id, to, {id, Question::Kind::kFetch, fetch->epoch, false, fetch->offset, fetch->last_epoch},
      FetchAsked{0, fetch->replica, fetch->epoch, fetch->offset, fetch->last_epoch});
  return fmt::format("{}: fetch {}@{} of {} in epoch {}\n", id, fetch->offset, fetch->last_epoch,
                     to, fetch->epoch);
}

std::string QuorumCluster::restart(int id, size_t kept_unflushed) {
  Node& node = node_at(id);
  const size_t unflushed = node.log.size() - node.flushed;
  node.log.resize(node.flushed + std::min(unflushed, kept_unflushed));
  node.flushed = node.log.size();
  node.epochs.truncate_from_end(static_cast<Offset>(node.log.size()));
  QuorumState state;
  state.id = id;
  state.voters = node.state.voters;
  state.has_lost_votes = node.state.has_lost_votes;
  state.stored = node.disk;
  node.state = state;
  std::erase_if(questions_, [&](const auto& item) { return item.second.from == id; });
  return carry_out(id, start(node.state, rules_, view(node)), {});
}

std::string QuorumCluster::lose_disk(int id) {
  Node& node = node_at(id);
  node.log.clear();
  node.flushed = 0;
  node.disk = {};
  node.state.has_lost_votes = true;
  return restart(id);
}

void QuorumCluster::ask(int from, int to, Question question, Input input) {
  questions_[++last_request_] = question;
  const auto name = [this](auto& typed) {
    if constexpr (requires { typed.request; }) typed.request = last_request_;
  };
  std::visit(name, input);
  messages_.push_back({from, to, std::move(input), {}});
}

void QuorumCluster::reply(int id, const Answer& answer) {
  const auto found = questions_.find(answer.request);
  if (found == questions_.end()) return;  // the sender died
  const Question& question = found->second;
  const Told told{id, answer.epoch, answer.leader, answer.error};
  Message message{id, question.from, EpochAnswered{told}, {}};
  if (question.kind == Question::Kind::kVote)
    message.input = VoteAnswered{told, question.epoch, question.is_pre_vote, answer.is_granted};
  if (question.kind == Question::Kind::kFetch) {
    const std::vector<Entry>& log = node_at(id).log;
    const bool has_data = answer.error == wire::KafkaError::kNone && !answer.diverging;
    if (has_data) {
      const auto first = log.begin() + question.offset;
      const auto count = std::min(fetched_max, static_cast<size_t>(log.end() - first));
      message.entries.assign(first, first + static_cast<ptrdiff_t>(count));
    }
    message.input = FetchAnswered{told,
                                  question.offset,
                                  question.last_epoch,
                                  answer.diverging,
                                  answer.high_watermark,
                                  !message.entries.empty()};
  }
  messages_.push_back(std::move(message));
}

std::string QuorumCluster::deliver_at(size_t index) {
  const Message message = messages_[index];
  drop_at(index);
  return step(message.to, message.input, message.entries);
}

std::string QuorumCluster::deliver_all() {
  std::string text;
  while (!messages_.empty()) text += deliver();
  return text;
}

void QuorumCluster::deliver_to(const std::vector<int>& nodes) {
  const auto is_among = [&nodes](int node) {
    return std::ranges::find(nodes, node) != nodes.end();
  };
  while (!messages_.empty()) {
    if (is_among(messages_[0].from) && is_among(messages_[0].to))
      deliver();
    else
      drop_at(0);
  }
}

std::string QuorumCluster::log_of(int id) const {
  const Node& node = node_at(id);
  std::string text;
  for (size_t i = 0; i <= node.log.size(); ++i) {
    if (static_cast<Offset>(i) == node.state.high_watermark) text += "| ";
    if (i < node.log.size()) text += fmt::format("{}:{} ", node.log[i].epoch, node.log[i].value);
  }
  if (!text.empty()) text.pop_back();
  return text;
}

int QuorumCluster::leader() const {
  int leader = -1;
  for (int node = 1; node <= size(); ++node) {
    if (state(node).role != Role::kLeader) continue;
    if (leader < 0 || state(node).stored.epoch > state(leader).stored.epoch) leader = node;
  }
  return leader;
}

void QuorumCluster::check(int id) {
  const Node& node = node_at(id);
  if (node.state.role == Role::kLeader) {
    const auto [known, is_new] = leaders_.emplace(node.state.stored.epoch, id);
    if (!is_new && known->second != id) broken = "two leaders in one epoch";
  }
  const auto high_watermark = static_cast<size_t>(node.state.high_watermark);
  if (high_watermark > node.log.size()) {
    broken = "a committed record is gone";
    return;
  }
  for (size_t i = 0; i < high_watermark; ++i) {
    if (i == committed_.size()) committed_.push_back(node.log[i]);
    if (!(committed_[i] == node.log[i])) broken = "two records were committed in one place";
  }
}

}  // namespace faultline::quorum
