// SPDX-License-Identifier: Apache-2.0
// Wait: a time in which a producer, group or consumer waited for writes, reads or commits and got
// none, or got them late.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace faultline::check {

inline constexpr int64_t kSecondNs = 1'000'000'000;
inline constexpr int64_t kStallMinNs = 8 * kSecondNs;  // a group takes six seconds to start

enum class Activity : uint8_t { kWrites, kReads, kCommits };

// The shortest waits that are reported. A limit of the user may lower them.
struct LeastWaits {
  int64_t write_ns = kStallMinNs;
  int64_t read_ns = kStallMinNs;
  int64_t lag_ns = kStallMinNs;
};

struct Refusals {
  uint64_t refused = 0;  // records
  uint64_t in_doubt = 0;
  int64_t first_ns = INT64_MAX;  // of either
};

struct Wait {
  int64_t to_ns() const { return from_ns + length_ns; }

  size_t line = 0;  // see Waits::Line
  int64_t from_ns = 0;
  int64_t length_ns = 0;
  bool is_endless = false;  // the clients were still waiting when they ended
  Refusals refusals{};
  // If records still arrived, but late: since when. `length_ns` is then the greatest age of one.
  int64_t backlog_ns = -1;
};

// A wait of any length.
struct Silence {
  int64_t from_ns = 0;
  int64_t length_ns = 0;

  void raise_to(const Silence& other) {
    if (other.length_ns > length_ns) *this = other;
  }
};
struct PartitionSilence {
  int32_t partition = -1;
  Silence silence;
};
// The longest waits of a client.
struct Silences {
  Silence longest;  // for anything at all, or in a backlog
  std::map<std::string, PartitionSilence> by_topic;
};

}  // namespace faultline::check
