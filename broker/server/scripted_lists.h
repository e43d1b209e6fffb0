// SPDX-License-Identifier: Apache-2.0
// Removes parts from the nested lists of a request or response, and joins two responses. The lists
// and their keys are recognized by Kafka's field names.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <type_traits>
#include <vector>

#include "broker/server/broker_context.h"
#include "broker/server/scripted_parts.h"
#include "broker/wire/messages/leave_group.h"

namespace faultline::server {

class PartLists {
 public:
  using Keep = std::function<bool(const RequestPart&)>;

  explicit PartLists(const metadata::MetadataImage& image) : image_(image) {}

  // Removes the parts that are not kept, and the entries that are left without any. Returns whether
  // a part remains.
  template <class Node>
  bool prune(Node& node, const Keep& keep, RequestPart part = {}) const {
    add_names(node, part);
    bool has_entries = false;
    bool has_rest = false;
    for_each_list<Node>([&](auto member) {
      auto* list = present(node.*member);
      if (list == nullptr || list->empty()) return;
      has_entries = true;
      std::remove_reference_t<decltype(*list)> kept;
      for (auto& entry : *list) {
        RequestPart inner = part;
        inner.is_entry = true;
        if constexpr (std::is_same_v<decltype(entry), std::string&>) add_key<Node>(entry, inner);
        if (this->prune(entry, keep, std::move(inner))) kept.push_back(std::move(entry));
      }
      has_rest |= !kept.empty();
      list->swap(kept);
    });
    return has_entries ? has_rest : keep(part);
  }

  // Moves the parts of one response to another. A topic or group that both have is listed once.
  template <class Node>
  void merge(Node& from, Node& to) const {
    for_each_list<Node>([&](auto member) {
      auto& list = to.*member;
      for (auto& entry : from.*member) {
        const RequestPart key = this->key_of(entry);
        const auto at = std::ranges::find_if(list, [&](const auto& other) {
          const RequestPart known = this->key_of(other);
          return known == key || known.partition > key.partition;
        });
        if (at != list.end() && key.partition < 0 && key != RequestPart{})
          this->merge(entry, *at);
        else
          list.insert(at, std::move(entry));
      }
    });
  }

  template <class Node>
  RequestPart key_of(const Node& node) const {
    RequestPart part;
    add_names(node, part);
    return part;
  }

 private:
  static constexpr int8_t kTopicResource = 2;
  static constexpr int8_t kGroupResource = 32;

  template <class T>
  static std::vector<T>* present(std::vector<T>& list) {
    return &list;
  }
  template <class T>
  static T* present(std::optional<T>& list) {
    return list ? &*list : nullptr;
  }

  template <class T>
  static void for_each_list([[maybe_unused]] const auto& visit) {
    if constexpr (requires { &T::topics; }) visit(&T::topics);
    if constexpr (requires { &T::topic_data; }) visit(&T::topic_data);
    if constexpr (requires { &T::topic_names; }) visit(&T::topic_names);
    if constexpr (requires { &T::topic_partitions; }) visit(&T::topic_partitions);
    if constexpr (requires { &T::topic_results; }) visit(&T::topic_results);
    if constexpr (requires { &T::v3_and_below_topics; }) visit(&T::v3_and_below_topics);
    if constexpr (requires { &T::partitions; }) visit(&T::partitions);
    if constexpr (requires { &T::partition_data; }) visit(&T::partition_data);
    if constexpr (requires { &T::partition_indexes; }) visit(&T::partition_indexes);
    if constexpr (requires { &T::partition_responses; }) visit(&T::partition_responses);
    if constexpr (requires { &T::groups; }) visit(&T::groups);
    if constexpr (requires { &T::groups_names; }) visit(&T::groups_names);
    if constexpr (requires { &T::coordinators; }) visit(&T::coordinators);
    if constexpr (requires { &T::coordinator_keys; }) visit(&T::coordinator_keys);
    if constexpr (requires { &T::transactions; }) visit(&T::transactions);
    if constexpr (requires { &T::resources; }) visit(&T::resources);
    if constexpr (requires { &T::responses; }) visit(&T::responses);
    if constexpr (requires { &T::results; }) visit(&T::results);
    if constexpr (requires { &T::results_by_partition; }) visit(&T::results_by_partition);
    if constexpr (requires { &T::results_by_transaction; }) visit(&T::results_by_transaction);
    if constexpr (requires { &T::results_by_topic_v3_and_below; })
      visit(&T::results_by_topic_v3_and_below);
    if constexpr (std::is_same_v<T, wire::LeaveGroupRequest> ||
                  std::is_same_v<T, wire::LeaveGroupResponse>)
      visit(&T::members);
  }

  // For lists of plain names. The key of a coordinator may be of either kind.
  template <class Node>
  static void add_key(const std::string& key, RequestPart& part) {
    if constexpr (requires { &Node::topic_names; })
      part.topic = key;
    else
      part.group = key;
    if constexpr (requires { &Node::key; }) part.transactional_id = key;
  }

  static void set(std::string& name, const std::optional<std::string>& value) {
    if (value && !value->empty()) name = *value;
  }

  template <class Node>
  void add_names(const Node& node, RequestPart& part) const {
    if constexpr (requires { node.name; }) set(part.topic, node.name);
    if constexpr (requires { node.topic; }) set(part.topic, node.topic);
    if constexpr (requires { node.topic_id; })
      if (const auto* topic = image_.find_topic(node.topic_id)) part.topic = topic->name;
    if constexpr (std::is_same_v<Node, int32_t>) part.partition = node;
    if constexpr (requires { node.index; }) part.partition = node.index;
    if constexpr (requires { node.partition; }) part.partition = node.partition;
    if constexpr (requires { node.partition_index; }) part.partition = node.partition_index;
    if constexpr (requires { node.group_id; }) part.group = node.group_id;
    if constexpr (requires { node.key; }) add_key<Node>(node.key, part);
    if constexpr (requires { node.transactional_id; })
      set(part.transactional_id, node.transactional_id);
    if constexpr (requires { node.v3_and_below_transactional_id; })
      part.transactional_id = node.v3_and_below_transactional_id;
    if constexpr (requires { node.resource_name; }) {
      if (node.resource_type == kTopicResource) part.topic = node.resource_name;
      if (node.resource_type == kGroupResource) part.group = node.resource_name;
    }
  }

  const metadata::MetadataImage& image_;
};

}  // namespace faultline::server
