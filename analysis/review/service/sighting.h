// SPDX-License-Identifier: Apache-2.0
// Sighting: what one run has shown of a service. It is measured in a child process.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/harm/intake.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::review {

struct Service;

// The name of the second instance of a service ends with this.
inline constexpr std::string_view kSecondInstance = "-second";

struct CheckEnd {
  bool has_passed = false;
  int64_t exit = -1;  // -1: it did not end
  std::string output{};
};

// Times are those of the scenario.
struct Sighting {
  std::string error{};  // why the run shows nothing
  std::string fingerprint{};
  bool was_struck = false;  // the failure took place

  // --- habits ---
  std::set<std::string> missed{};  // topics that any program asked for in vain
  std::set<std::string> subscribed{};
  std::set<std::string> fetched{};
  std::set<std::string> written{};
  std::map<std::string, std::set<std::string>> written_by_others{};  // by program
  std::set<std::string> groups{};
  std::set<std::string> libraries{};
  bool has_transactions = false;
  bool has_epochs = false;  // group.protocol=consumer
  bool has_commits = false;
  bool has_weak_acks = false;
  int64_t session_ms = 0;
  int64_t ready_ns = 0;             // it has asked for each of its topics
  std::vector<int64_t> reads_ns{};  // when it received records; at most one in 10 ms
  std::vector<int64_t> sends_ns{};
  int64_t last_ack_ns = 0;
  int64_t end_ns = 0;
  std::string leader{};  // of the first partition to which it wrote, or from which it read
  std::map<std::string, int64_t> places{};  // the time of the middle passage of each kind

  // --- harm ---
  std::map<std::string, std::vector<check::FollowedInput>> inputs{};  // by topic
  std::vector<check::FollowedInput> own_records{};
  bool is_followed = false;
  uint64_t skipped = 0;
  uint64_t read_again = 0;
  int64_t delay_ns = 0;
  std::vector<int64_t> crashes_ns{};
  std::string crash{};        // what it printed about the last one, or else its last line
  bool has_finished = false;  // with exit code 0
  std::vector<CheckEnd> checks{};
};

// Plays the scenario in this process.
Sighting sight(const Service& service, const std::string& scenario);

std::string encoded(const Sighting& sighting);
Sighting decoded_sighting(const std::string& text);

}  // namespace faultline::review
