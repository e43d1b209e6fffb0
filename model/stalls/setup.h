// SPDX-License-Identifier: Apache-2.0
// Setup: the nodes, topics and clients of a run, with the settings that decide how long they wait.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "model/stalls/stall.h"

namespace faultline::check {

// A setting that is unknown, as for a user's program, is 0.
struct ClientSetup {
  std::string name;
  bool is_program = false;            // the user's own: it may stop to read at any time
  std::string writes{};               // the first topic of a producer
  std::vector<std::string> topics{};  // those of which it, or its group, reads all partitions
  std::vector<TopicPartition> partitions{};  // those that it reads besides
  std::string group{};                       // empty: it has no coordinator
  bool is_member = false;                    // the group assigns its partitions
  bool needs_commit = false;                 // auto.offset.reset=none
  bool is_static = false;
  bool has_epochs = false;  // group.protocol=consumer
  int64_t request_timeout_ns = 0;
  int64_t backoff_ns = 0;  // reconnect.backoff.max.ms
  int64_t linger_ns = 0;
  int64_t fetch_wait_ns = 0;  // fetch.max.wait.ms, if fetch.min.bytes is more than 1
  int64_t metadata_age_ns = 0;
  int64_t poll_interval_ns = 0;
  int64_t commit_interval_ns = 0;  // if it commits automatically
  int64_t record_ns = 0;           // the time that it works on each record
};

struct TopicSetup {
  int32_t replicas = 0;
  int32_t min_in_sync = 1;
  int32_t partitions = 0;  // only for internal topics
};

struct Setup {
  int32_t brokers = 1;            // they are the nodes from 1 on
  std::vector<int32_t> voters{};  // empty: they change during the run
  int64_t session_ns = 0;         // broker.session.timeout.ms
  int64_t lag_ns = 0;             // replica.lag.time.max.ms
  std::map<std::string, TopicSetup, std::less<>> topics{};
  std::map<int32_t, ClientSetup> clients{};  // by node
  // Returns the partition of an internal topic that stores this group or transactional.id.
  std::function<int32_t(std::string_view key, int32_t partitions)> place_of{};
  // The shortest stalls. A limit of the user may lower them.
  int64_t write_stall_ns = kStallMinNs;
  int64_t read_stall_ns = kStallMinNs;
  int64_t read_lag_ns = kStallMinNs;
};

}  // namespace faultline::check
