// SPDX-License-Identifier: Apache-2.0
// Chooser: decides which of several ready fibers runs next. Every real choice is logged by the
// identity of the chosen fiber, not by an index, so a log stays valid when a fault is removed from
// the plan (design decision D5).
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "broker/base/prng.h"
#include "broker/env/fiber.h"

namespace faultline::sim {

class Chooser {
 public:
  virtual ~Chooser() = default;
  // Returns the index of the fiber to run. `ready` has at least two fibers, in the order in which
  // they became ready.
  virtual size_t pick(std::span<Fiber* const> ready) = 0;
  // Returns false once a replay has met a choice that does not match its log.
  virtual bool is_on_track() const { return true; }
};

// Runs fibers in the order in which they became ready.
class FifoChooser final : public Chooser {
 public:
  size_t pick(std::span<Fiber* const>) override { return 0; }
};

// Chooses uniformly at random. The n-th draw depends only on the seed and on n.
class RandomChooser final : public Chooser {
 public:
  explicit RandomChooser(uint64_t seed) : draws_(seed, stream_id("chooser"), 0) {}
  size_t pick(std::span<Fiber* const> ready) override { return draws_.below(ready.size()); }

 private:
  Draws draws_;
};

// Priority-based (PCT, Burckhardt et al., ASPLOS 2010): each fiber has a random priority, and the
// highest one runs. At a few choices, drawn in advance, the fiber that ran last drops below all
// others.
class PriorityChooser final : public Chooser {
 public:
  explicit PriorityChooser(uint64_t seed);
  size_t pick(std::span<Fiber* const> ready) override;

 private:
  static constexpr size_t kChanges = 3;

  // The fiber with the highest value runs.
  uint64_t priority_of(uint64_t fiber) const;

  const uint64_t seed_;
  std::array<uint64_t, kChanges> changes_{};  // the choices after which a fiber drops
  std::map<uint64_t, uint64_t> fallen_;  // fiber -> its new priority; the latest drop is the lowest
  uint64_t choices_ = 0;
};

// Follows a log of fiber ids. If the logged fiber is not ready, the run has diverged: the chooser
// continues in FIFO order, and is_on_track() returns false.
class ReplayChooser final : public Chooser {
 public:
  explicit ReplayChooser(std::vector<uint64_t> log) : log_(std::move(log)) {}
  size_t pick(std::span<Fiber* const> ready) override;
  bool is_on_track() const override { return is_on_track_; }

 private:
  std::vector<uint64_t> log_;
  size_t next_ = 0;
  bool is_on_track_ = true;
};

}  // namespace faultline::sim
