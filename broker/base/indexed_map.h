// SPDX-License-Identifier: Apache-2.0
// IndexedMap: a std::map that finds a key in constant time. Iteration is in the order of the keys,
// so runs do not depend on hashes. Use it where the entries grow with the partitions or clients.
#pragma once

#include <bit>
#include <concepts>
#include <cstring>
#include <map>
#include <tuple>
#include <utility>

#include "broker/base/assert.h"
#include "broker/base/hash_index.h"
#include "broker/base/ids.h"

namespace faultline {

// Finds a TopicPartition without a copy of the name.
struct PartitionName {
  std::string_view topic;
  int32_t partition = 0;

  bool operator==(const TopicPartition& id) const {
    return partition == id.partition && topic == id.topic;
  }
};

template <class Key>
uint64_t hash_of_key(const Key& key) {
  if constexpr (std::integral<Key>) {
    return static_cast<uint64_t>(key);
  } else if constexpr (std::convertible_to<const Key&, std::string_view>) {
    return hash_of(key);
  } else if constexpr (std::same_as<Key, Uuid>) {
    const auto words = std::bit_cast<std::array<uint64_t, 2>>(key.bytes);
    return words[0] ^ words[1] ^ std::byteswap(words[1] + words[0]);
  } else if constexpr (requires { key.topic; }) {
    return hash_of(key.topic) * 1'000'003 + static_cast<uint64_t>(key.partition);
  } else {
    uint64_t hash = 0;
    std::apply([&](const auto&... parts) { ((hash = hash * 1'000'003 + hash_of_key(parts)), ...); },
               key);
    return hash;
  }
}

template <class Key, class Value>
class IndexedMap {
  using Map = std::map<Key, Value>;

 public:
  // NOLINTBEGIN(readability-identifier-naming): the names of the standard library
  using key_type = Key;
  using value_type = Map::value_type;
  using iterator = Map::iterator;
  using const_iterator = Map::const_iterator;
  // NOLINTEND(readability-identifier-naming)

  IndexedMap() = default;
  IndexedMap(const IndexedMap& other) : map_(other.map_) { index_all(); }
  IndexedMap(IndexedMap&&) noexcept = default;
  IndexedMap& operator=(IndexedMap other) noexcept {
    map_.swap(other.map_);
    std::swap(index_, other.index_);
    return *this;
  }
  ~IndexedMap() = default;
  bool operator==(const IndexedMap& other) const { return map_ == other.map_; }

  iterator begin() { return map_.begin(); }
  iterator end() { return map_.end(); }
  const_iterator begin() const { return map_.begin(); }
  const_iterator end() const { return map_.end(); }
  auto rbegin() const { return map_.crbegin(); }
  size_t size() const { return map_.size(); }
  bool empty() const { return map_.empty(); }
  const_iterator lower_bound(const Key& key) const { return map_.lower_bound(key); }
  const_iterator upper_bound(const Key& key) const { return map_.upper_bound(key); }

  // `Like` must compare equal to a key, and have the same hash.
  template <class Like = Key>
  iterator find(const Like& key) {
    return search(key);
  }
  template <class Like = Key>
  const_iterator find(const Like& key) const {
    return search(key);
  }
  template <class Like = Key>
  bool contains(const Like& key) const {
    return search(key) != map_.end();
  }
  Value& at(const Key& key) { return existing(key); }
  const Value& at(const Key& key) const { return existing(key); }
  Value& operator[](const Key& key) { return try_emplace(key).first->second; }

  template <class... Arguments>
  std::pair<iterator, bool> try_emplace(const Key& key, Arguments&&... arguments) {
    if (const iterator found = search(key); found != map_.end()) return {found, false};
    const iterator added = map_.try_emplace(map_.end(), key, std::forward<Arguments>(arguments)...);
    if (index_.empty())
      index_all();
    else
      index_.add(hash_of_key(key), std::bit_cast<uintptr_t>(added));
    return {added, true};
  }

  iterator erase(iterator at) {
    if (!index_.empty()) index_.remove(hash_of_key(at->first), std::bit_cast<uintptr_t>(at));
    return map_.erase(at);
  }
  size_t erase(const Key& key) {
    const iterator found = search(key);
    if (found == map_.end()) return 0;
    erase(found);
    return 1;
  }
  void erase_if(const auto& is_dead) {
    for (auto at = begin(); at != end();) at = is_dead(*at) ? erase(at) : std::next(at);
  }
  void clear() { *this = {}; }

 private:
  static constexpr size_t kUnindexedMax = 2;

  iterator search(const auto& key) const {
    if (index_.empty()) {
      auto at = map_.begin();
      while (at != map_.end() && !(key == at->first)) ++at;
      return at;
    }
    const uintptr_t found = index_.find(hash_of_key(key), [&](uintptr_t each) {
      return key == std::bit_cast<iterator>(each)->first;
    });
    return found == 0 ? map_.end() : std::bit_cast<iterator>(found);
  }
  Value& existing(const Key& key) const {
    const iterator found = search(key);
    ASSERT(found != map_.end());
    return found->second;
  }
  void index_all() {
    if (map_.size() <= kUnindexedMax) return;
    for (auto at = map_.begin(); at != map_.end(); ++at)
      index_.add(hash_of_key(at->first), std::bit_cast<uintptr_t>(at));
  }

  mutable Map map_;  // so that one search() serves both kinds of iterator
  HashIndex index_;  // of iterators, which are one pointer each
};

}  // namespace faultline
