// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/wire_requests.h"

#include <algorithm>
#include <utility>

#include "broker/wire/error_codes.h"
#include "broker/wire/record_batch.h"
#include "broker/wire/registry.h"

namespace faultline::scenarios {
namespace {

using history::MessagePart;

// clang-format off
constexpr std::string_view kNumbers[] = {
    "acks", "base_offset", "committed_offset", "current_leader_epoch", "end_offset", "fetch_offset",
    "generation_id", "generation_id_or_member_epoch", "high_watermark", "last_stable_offset",
    "leader_epoch", "leader_id", "member_epoch", "node_id", "offset", "preferred_read_replica",
    "producer_epoch", "producer_id", "session_epoch", "throttle_time_ms", "timestamp"};
constexpr std::string_view kTexts[] = {"group_id", "member_id", "transactional_id"};
constexpr std::string_view kSkippedLists[] = {
    "aborted_transactions", "brokers", "node_endpoints", "snapshot_id"};
// clang-format on

bool has(std::span<const std::string_view> names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

// Turns any message into parts. Kafka's messages name topics and partitions in only a few ways.
class PartFinder final : public FieldVisitor {
 public:
  PartFinder(const Exchange& exchange, bool is_request, const WireNames& names)
      : FieldVisitor(exchange.version),
        api_(exchange.api),
        is_request_(is_request),
        names_(names) {}
  std::vector<MessagePart> take() && { return std::move(parts_); }

  void begin_struct() override { structs_.push_back({.parts_before = parts_.size()}); }
  void end_struct() override;
  void enter(const FieldInfo& field) override {
    fields_.emplace_back(field.name);
    skipped_ += has(kSkippedLists, field.name) ? 1 : 0;
  }
  void leave() override {
    skipped_ -= has(kSkippedLists, fields_.back()) ? 1 : 0;
    fields_.pop_back();
  }
  bool present(bool is_present, bool) override { return is_present; }
  size_t begin_array(size_t count) override { return count; }
  void end_array() override {}
  void number(const NumberInfo&, int64_t& value) override;
  void boolean(bool& value) override {
    if (fields_.back() == "committed") add("committed", value ? "true" : "false");
  }
  void real(double&) override {}
  void text(std::string& value) override;
  void bytes(Slice& value) override;
  void uuid(Uuid& value) override {
    if (fields_.back() == "topic_id") part().topic = names_.topic(part().topic, value);
  }

 private:
  struct Struct {
    MessagePart part{};
    size_t parts_before = 0;
  };

  MessagePart& part() { return structs_.back().part; }
  std::string_view list() const { return fields_.size() < 2 ? "" : fields_[fields_.size() - 2]; }
  void add(std::string_view name, std::string value) {
    if (skipped_ == 0) part().fields.push_back({std::string(name), std::move(value)});
  }

  const wire::ApiKey api_;
  const bool is_request_;
  const WireNames& names_;
  std::vector<std::string_view> fields_;  // the path to the present one
  std::vector<Struct> structs_;
  int skipped_ = 0;
  std::vector<MessagePart> parts_{1};
};

// A struct that names neither a topic nor a partition adds to the one around it.
void PartFinder::end_struct() {
  auto [own, parts_before] = std::move(structs_.back());
  structs_.pop_back();
  if (own.partition >= 0 && own.topic.empty() && !structs_.empty()) own.topic = part().topic;
  if (!own.topic.empty() && !structs_.empty()) {
    if (parts_.size() == parts_before || !own.error.empty()) parts_.push_back(std::move(own));
    return;
  }
  MessagePart& outer = structs_.empty() ? parts_.front() : part();
  if (outer.error.empty()) outer.error = std::move(own.error);
  if (fields_.empty() || fields_.back() != "members")
    std::ranges::move(own.fields, std::back_inserter(outer.fields));
}

void PartFinder::number(const NumberInfo&, int64_t& value) {
  const std::string_view name = fields_.back();
  if (name.ends_with("error_code")) {
    if (value != 0) part().error = wire::to_string(wire::KafkaError{static_cast<int16_t>(value)});
  } else if (name == "partition" || name == "partition_index" || name == "index") {
    part().partition = static_cast<int32_t>(value);
  } else if (name == "partitions" || name == "partition_indexes") {
    if (part().topic.empty()) return;
    parts_.push_back({part().topic, static_cast<int32_t>(value), {}, {}});
    if (list() == "forgotten_topics_data") parts_.back().fields.push_back({"forgotten", "true"});
  } else if (has(kNumbers, name)) {
    const bool is_meant = name == "acks" || (name == "timestamp" && is_request_) ||
                          (name == "leader_id" && api_ == wire::ApiKey::kMetadata);
    if (is_meant || value >= (name == "throttle_time_ms" ? 1 : 0)) add(name, std::to_string(value));
  }
}

void PartFinder::text(std::string& value) {
  const std::string_view name = fields_.back();
  const bool is_key = name == "key" || name == "coordinator_keys";
  if (name == "topic" || (name == "name" && (list().contains("topic") || list() == "responses")))
    part().topic = value;
  else if (is_key && api_ == wire::ApiKey::kFindCoordinator)
    add("key", value);
  else if (has(kTexts, name) && !value.empty())
    add(name, value);
}

void PartFinder::bytes(Slice& value) {
  if (fields_.back() != "records" || value.size() == 0) return;
  if (api_ != wire::ApiKey::kProduce) return add("bytes", std::to_string(value.size()));
  const auto batch = wire::parse_batch(value.view());
  if (!batch) return;
  add("records", std::to_string(batch->record_count()));
  if (!batch->has_producer()) return;
  add("producer_id", std::to_string(batch->producer_id()));
  add("producer_epoch", std::to_string(batch->producer_epoch()));
  add("base_sequence", std::to_string(batch->base_sequence()));
}

}  // namespace

history::ProgramMessage WireRequests::message_of(const Exchange& exchange, const Slice& body,
                                                 bool is_request) const {
  const auto key = static_cast<int16_t>(exchange.api);
  const wire::MessageInfo* const type = wire::find_message(
      is_request ? wire::MessageKind::kRequest : wire::MessageKind::kResponse, key);
  PartFinder finder(exchange, is_request, names_);
  const bool is_read = type == nullptr || type->visit(body, finder).has_value();
  const wire::ApiInfo* const api = wire::find_api(key);
  history::ProgramMessage message{static_cast<int64_t>(exchange.number),
                                  hosts_[static_cast<size_t>(exchange.node) - 1],
                                  std::string(api == nullptr ? "StreamsGroupHeartbeat" : api->name),
                                  exchange.version, std::move(finder).take()};
  if (!is_read) message.parts.front().fields.push_back({"unreadable", "true"});
  return message;
}

void WireRequests::on_request(const Exchange& exchange, const Slice& body) {
  history::RequestWritten request{message_of(exchange, body, /*is_request=*/true)};
  for (const history::MessageField& each : request.message.parts.front().fields)
    request.needs_response &= each.name != "acks" || each.value != "0";
  if (request.needs_response) awaited_.insert(request.message.exchange);
  emit(probe_, entity_, request);
}

void WireRequests::on_answer(const Exchange& exchange, const Slice& body) {
  awaited_.erase(static_cast<int64_t>(exchange.number));
  emit(probe_, entity_, history::ResponseRead{message_of(exchange, body, /*is_request=*/false)});
}

void WireRequests::on_disconnect(int32_t node, bool is_by_client,
                                 const std::vector<int64_t>& unanswered) {
  if (node < 1) return;
  history::ConnectionEnded ended{hosts_[static_cast<size_t>(node) - 1], is_by_client, {}};
  for (const int64_t exchange : unanswered)
    if (awaited_.erase(exchange) > 0) ended.exchanges.push_back(exchange);
  emit(probe_, entity_, ended);
}

}  // namespace faultline::scenarios
