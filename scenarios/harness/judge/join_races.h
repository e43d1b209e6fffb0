// SPDX-License-Identifier: Apache-2.0
// Races in joins. If a table row and a record arrive at about the same time, a task may process
// either of them first, because it can only wait for records that it knows about. Pure functions.
#pragma once

#include <cstdint>
#include <vector>

#include "broker/streams/core/record.h"
#include "broker/streams/core/topology.h"

namespace faultline::scenarios {

// One partition of an input, as the stream reader has read it.
struct SeenLog {
  std::vector<streams::Record> records;
  std::vector<int64_t> seen_ns;  // when each record became readable
};

// The possible results of one record.
struct JoinRace {
  // The results if record and rows are processed in the order of their timestamps.
  std::vector<streams::Record> usual;
  // The results if the record had arrived a little earlier or later.
  std::vector<std::vector<streams::Record>> others;
};

// Returns the races in one stage. `logs` are in the order that a StreamTask uses. REQUIRE: the
// stage joins and does not aggregate.
std::vector<JoinRace> join_races(const streams::Topology& topology, const streams::Stage& stage,
                                 const std::vector<SeenLog>& logs);

}  // namespace faultline::scenarios
