// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/test_wait.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "broker/client/aborted_data.h"
#include "broker/env/deadline.h"
#include "broker/rpc/connection.h"
#include "broker/runtime/broker_view.h"
#include "broker/wire/messages/list_offsets.h"
#include "broker/wire/messages/metadata.h"
#include "broker/wire/messages/offset_fetch.h"

namespace faultline {
namespace {

constexpr Duration kInspectAgain = milliseconds(50);
constexpr Duration kAnswerTime = seconds(1);           // a paused broker never answers
constexpr Duration kFirstInspectionTime = seconds(3);  // even if the timeout is shorter
constexpr int64_t kEarliestOffset = -2;
constexpr int64_t kLatestOffset = -1;

// One attempt to find the goal reached. It asks all brokers, because one that is cut off from the
// others has an old view.
class Inspection {
 public:
  Inspection(Env& env, const std::vector<Endpoint>& brokers, const rpc::ConnectionOptions& options,
             const WaitGoal& goal)
      : env_(env), goal_(goal) {
    for (const Endpoint& each : brokers)
      brokers_.push_back(std::make_unique<rpc::Connection>(env, options, each));
  }

  // Returns what is missing, or an empty string. Fails only if it is cancelled.
  Task<Result<std::string>> run() {
    Result<void> reached = co_await ask_all();
    if (reached && goal_.group.empty()) reached = co_await check_records();
    if (reached && !goal_.group.empty()) reached = co_await check_group();
    if (reached) co_return std::string();
    const Error& error = reached.error();
    if (error.code == ErrorCode::kCancelled) co_return std::unexpected(error);
    co_return error.code == ErrorCode::kNotFound ? error.detail : error.to_string();
  }

 private:
  struct Partition {
    int32_t leader = -1;
    int32_t leader_epoch = -1;
    int64_t committed = -1;  // by the group
  };
  struct Counted {
    int64_t records = 0;
    bool has_open_transaction = false;
  };

  static std::unexpected<Error> missing(std::string sentence) {
    return fail(ErrorCode::kNotFound, std::move(sentence));
  }
  std::string name(int32_t partition) const { return fmt::format("{}-{}", goal_.topic, partition); }
  std::unexpected<Error> unreadable(int32_t partition, wire::KafkaError error) const {
    return missing(fmt::format("{} cannot be read: {}", name(partition), wire::to_string(error)));
  }

  Task<Result<void>> ask_all() {
    bool has_answer = false;
    for (std::unique_ptr<rpc::Connection>& broker : brokers_) {
      Task<Result<void>> asking = ask(broker.get());
      const Instant deadline = env_.clock.now() + kAnswerTime;
      const Result<void> asked =
          co_await with_deadline(env_.executor, env_.timers, deadline, std::move(asking));
      if (!asked && asked.error().code == ErrorCode::kCancelled) co_return asked;
      if (!asked) broker.reset();
      has_answer = has_answer || asked.has_value();
    }
    if (!has_answer) co_return missing("no broker answers");
    if (partitions_.empty()) co_return missing("there is no topic " + goal_.topic);
    co_return Result<void>{};
  }

  Task<Result<void>> ask(rpc::Connection* broker) {
    CO_TRY(co_await broker->open());
    wire::MetadataRequest request;
    request.topics.emplace().emplace_back().name = goal_.topic;
    request.allow_auto_topic_creation = false;
    CO_TRY_ASSIGN(const wire::MetadataResponse metadata, co_await broker->call(request, 9));
    for (const auto& topic : metadata.topics) {
      for (const auto& each : topic.partitions) {
        Partition& known = partitions_[each.partition_index];
        if (each.leader_epoch < known.leader_epoch) continue;
        known.leader = each.leader_id;
        known.leader_epoch = each.leader_epoch;
      }
    }
    if (goal_.group.empty()) co_return Result<void>{};
    wire::OffsetFetchRequest of_group;  // only the coordinator returns offsets
    of_group.group_id = goal_.group;
    CO_TRY_ASSIGN(const wire::OffsetFetchResponse offsets, co_await broker->call(of_group, 7));
    for (const auto& topic : offsets.topics) {
      if (topic.name != goal_.topic) continue;
      for (const auto& each : topic.partitions) {
        int64_t& committed = partitions_[each.partition_index].committed;
        committed = std::max(committed, each.committed_offset);
      }
    }
    co_return Result<void>{};
  }

  Task<Result<void>> check_records() {
    int64_t records = 0;
    std::string reason;
    for (const auto& each : partitions_) {
      const Result<Counted> counted = co_await count(each.first, goal_.records - records);
      if (!counted && counted.error().code == ErrorCode::kCancelled)
        co_return std::unexpected(counted.error());
      if (counted) records += counted->records;
      if (records >= goal_.records) co_return Result<void>{};
      if (!counted)
        reason = "; " + counted.error().detail;
      else if (counted->has_open_transaction)
        reason = "; " + name(each.first) + " has an open transaction";
    }
    co_return missing(
        fmt::format("{} has {} of {} records{}", goal_.topic, records, goal_.records, reason));
  }

  // Comparing offsets is not enough: few clients commit past the marker that ends a transaction.
  Task<Result<void>> check_group() {
    for (const auto& each : partitions_) {
      CO_TRY_ASSIGN(const Counted unread, co_await count(each.first, 1));
      const int64_t offset = each.second.committed;
      if (unread.records > 0)
        co_return missing(
            fmt::format("group {} has not caught up with {}: {}", goal_.group, name(each.first),
                        offset < 0 ? std::string("no committed offset was found")
                                   : fmt::format("its committed offset is {}", offset)));
      if (unread.has_open_transaction)
        co_return missing(name(each.first) + " has an open transaction");
    }
    co_return Result<void>{};
  }

  // Counts the records from the group's offset on, or from the start. May stop at `enough`.
  Task<Result<Counted>> count(int32_t partition, int64_t enough) {
    const Partition& known = partitions_[partition];
    const size_t index = brokers_.size() == 1 ? 0 : static_cast<size_t>(known.leader - 1);
    rpc::Connection* leader = index < brokers_.size() ? brokers_[index].get() : nullptr;
    if (leader == nullptr || !leader->is_usable())
      co_return missing(name(partition) + " has no leader that answers");
    CO_TRY_ASSIGN(const int64_t start, co_await list_offset(leader, partition, kEarliestOffset));
    CO_TRY_ASSIGN(const int64_t end, co_await list_offset(leader, partition, kLatestOffset));
    Counted counted;
    int64_t offset = std::max(start, known.committed);
    while (offset < end && counted.records < enough) {
      CO_TRY_ASSIGN(const auto answer, co_await fetch(leader, partition, offset));
      const int64_t before = offset;
      counted.records += count_visible(answer, offset);
      if (offset > before) continue;
      if (answer.last_stable_offset >= end)
        co_return missing(name(partition) + " returned no records");
      counted.has_open_transaction = true;
      break;
    }
    co_return counted;
  }

  // Moves `offset` behind the last whole batch.
  static int64_t count_visible(const wire::FetchResponse::Topic::Partition& answer,
                               int64_t& offset) {
    client::AbortedData aborted(answer);
    const Slice bytes = answer.records.value_or(Slice());
    int64_t records = 0;
    size_t at = 0;
    while (const Result<wire::BatchView> batch = wire::parse_batch(bytes.view().subspan(at))) {
      if (!aborted.hides(*batch) && !batch->is_control())
        records += std::min<int64_t>(batch->record_count(), batch->next_offset() - offset);
      offset = batch->next_offset();
      at += batch->size();
    }
    return records;
  }

  Task<Result<int64_t>> list_offset(rpc::Connection* leader, int32_t partition, int64_t which) {
    wire::ListOffsetsRequest request;
    request.replica_id = -1;
    request.topics.emplace_back().name = goal_.topic;
    request.topics.back().partitions.push_back({.partition_index = partition, .timestamp = which});
    CO_TRY_ASSIGN(const wire::ListOffsetsResponse response, co_await leader->call(request, 6));
    if (response.topics.empty() || response.topics.front().partitions.empty())
      co_return missing(name(partition) + " returned no offset");
    const auto& answer = response.topics.front().partitions.front();
    if (answer.error_code != wire::KafkaError::kNone)
      co_return unreadable(partition, answer.error_code);
    co_return answer.offset;
  }

  Task<Result<wire::FetchResponse::Topic::Partition>> fetch(rpc::Connection* leader,
                                                            int32_t partition, int64_t offset) {
    wire::FetchRequest request;
    request.isolation_level = 1;  // read_committed
    request.topics.emplace_back().topic = goal_.topic;
    auto& wanted = request.topics.back().partitions.emplace_back();
    wanted.partition = partition;
    wanted.fetch_offset = offset;
    wanted.partition_max_bytes = 1 << 20;
    // In later versions, the leader may refer to a follower.
    CO_TRY_ASSIGN(const wire::FetchResponse response, co_await leader->call(request, 10));
    if (response.responses.empty() || response.responses.front().partitions.empty())
      co_return missing(name(partition) + " returned no records");
    const auto& answer = response.responses.front().partitions.front();
    if (answer.error_code != wire::KafkaError::kNone)
      co_return unreadable(partition, answer.error_code);
    co_return answer;
  }

  Env& env_;
  const WaitGoal& goal_;
  std::vector<std::unique_ptr<rpc::Connection>> brokers_;  // null: it did not answer
  std::map<int32_t, Partition> partitions_;
};

}  // namespace

Result<WaitGoal> parse_wait_goal(std::string_view text) {
  const auto invalid = [](std::string sentence) {
    return fail(ErrorCode::kInvalidArgument, std::move(sentence));
  };
  const auto json = nlohmann::ordered_json::parse(text, nullptr, false);
  if (!json.is_object()) return invalid("the body must be a JSON object");
  WaitGoal goal;
  for (const auto& [key, value] : json.items()) {
    if (key == "topic" || key == "group") {
      std::string& name = key == "topic" ? goal.topic : goal.group;
      if (value.is_string()) name = value.get<std::string>();
      if (name.empty() || name.size() > INT16_MAX) return invalid("\"" + key + "\" must be a name");
    } else if (key != "records" && key != "timeout_ms") {
      return invalid("unknown key \"" + key + "\"");
    } else if (!value.is_number_integer() || value < 0 || value > 1'000'000'000) {
      return invalid("\"" + key + "\" must be an integer from 0 to 1000000000");
    } else if (key == "records") {
      goal.records = value.get<int64_t>();
    } else {
      goal.timeout = milliseconds(value.get<int64_t>());
    }
  }
  if (goal.topic.empty() || json.contains("records") == json.contains("group"))
    return invalid(R"(a wait needs "topic", and either "records" or "group")");
  return goal;
}

Task<Result<void>> wait_for_goal(Env* env, std::vector<Endpoint> brokers, rpc::Security security,
                                 WaitGoal goal) {
  const rpc::ConnectionOptions options{
      .client_id = kTestClientId, .request_timeout = seconds(3), .security = std::move(security)};
  const Instant deadline = env->clock.now() + goal.timeout;
  Instant limit = std::max(deadline, env->clock.now() + kFirstInspectionTime);
  std::string missing = "the brokers did not answer in time";
  do {
    Inspection inspection(*env, brokers, options, goal);
    Task<Result<std::string>> inspecting = inspection.run();
    const Result<std::string> found =
        co_await with_deadline(env->executor, env->timers, limit, std::move(inspecting));
    if (found) missing = *found;
    if (missing.empty()) co_return Result<void>{};
    limit = deadline;
    CO_TRY(co_await env->sleep(kInspectAgain));
  } while (env->clock.now() < deadline);
  co_return fail(ErrorCode::kTimedOut,
                 fmt::format("after {} ms, {}", goal.timeout.to_ms(), missing));
}

}  // namespace faultline
