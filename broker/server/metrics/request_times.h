// SPDX-License-Identifier: Apache-2.0
// RequestTimes: how many requests of each API this broker has answered, and how long they took from
// the arrival of the last byte until the response was written.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string_view>

#include "broker/base/indexed_map.h"
#include "broker/base/time.h"

namespace faultline::server {

// The durations of the last five minutes, as counts in buckets. A quantile is off by up to 6%.
class RecentDurations {
 public:
  void add(Instant now, Duration duration);
  // Returns the duration that a part of `share` (0 to 1) did not exceed, or -1 if there was none.
  double quantile_ms(Instant now, double share) const;

 private:
  static constexpr int64_t kMinutes = 5;
  static constexpr size_t kBuckets = 256;
  struct Minute {
    int64_t number = -1;  // since the start of the clock
    std::array<uint32_t, kBuckets> counts{};
  };

  std::array<Minute, kMinutes> minutes_;
};

class RequestTimes {
 public:
  struct OfApi {
    std::map<int16_t, int64_t> by_version;  // number of requests
    int64_t count = 0;
    RecentDurations durations;
  };

  // `api` must be a string literal.
  void add(std::string_view api, int16_t version, Instant now, Duration duration);
  const IndexedMap<std::string_view, OfApi>& by_api() const { return by_api_; }

 private:
  IndexedMap<std::string_view, OfApi> by_api_;
};

}  // namespace faultline::server
