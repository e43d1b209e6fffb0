// SPDX-License-Identifier: Apache-2.0
// Ring: a queue that is usually empty or short. Unlike std::deque, it then needs a line or two of
// the processor's cache. Adding an element may move the others.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

namespace faultline::sim {

template <class T>
class Ring {
 public:
  size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  T& operator[](size_t index) { return slots_[(first_ + index) & mask_]; }
  const T& operator[](size_t index) const { return slots_[(first_ + index) & mask_]; }
  T& front() { return (*this)[0]; }
  const T& front() const { return (*this)[0]; }
  T& back() { return (*this)[size_ - 1]; }
  const T& back() const { return (*this)[size_ - 1]; }

  void push_back(T value) {
    add_slot();
    back() = std::move(value);
  }
  T& push_front(T value) {
    add_slot();
    --first_;
    return front() = std::move(value);
  }
  void pop_back() {
    back() = T{};
    --size_;
  }
  void pop_front() {
    front() = T{};
    first_ = --size_ == 0 ? 0 : first_ + 1;
  }
  void clear() { *this = {}; }

 private:
  void add_slot() {
    if (size_ == slots_.size()) {
      std::vector<T> larger(std::max<size_t>(2, 2 * size_));
      for (size_t i = 0; i < size_; ++i) larger[i] = std::move((*this)[i]);
      slots_ = std::move(larger);
      mask_ = slots_.size() - 1;
      first_ = 0;
    }
    ++size_;
  }

  std::vector<T> slots_;  // a power of two of them
  size_t mask_ = 0;
  size_t first_ = 0;
  size_t size_ = 0;
};

}  // namespace faultline::sim
