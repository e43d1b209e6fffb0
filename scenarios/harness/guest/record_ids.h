// SPDX-License-Identifier: Apache-2.0
// Finds the ids in the records of programs, by which results are matched with inputs.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "broker/env/probe.h"
#include "broker/wire/record.h"

namespace faultline::scenarios {

// The ids that a run has issued so far.
struct IssuedIds {
  std::span<const std::string> writers{};  // see RunSignals
  int64_t samples = 0;
};

// Returns the numbers of samples in `bytes`: as ten digits, and the issued ones also in each of
// kIdEncodings.
std::vector<int64_t> samples_in(std::string_view bytes, int64_t issued);

// Returns the hashes of the ids in `text`, regardless of letter case. They are, in this order:
//   - ids of simulated clients, such as web:1500000:17, if the writers include "web";
//   - the numbers of samples;
//   - JSON fields named "id", and then others whose name ends like that of order_id or orderId;
//   - UUIDs.
std::vector<uint64_t> ids_in(std::string_view text, const IssuedIds& issued);

// Emits IdsFound if the record has any in its value, key or headers. An input has only one: the
// first number of a sample, or else the first id of its value or key.
void note_ids(Probe& probe, uint64_t client, const wire::RecordView& record, bool is_sent,
              const IssuedIds& issued);

}  // namespace faultline::scenarios
