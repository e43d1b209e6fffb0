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

// Returns the hashes of the ids in `text`, regardless of letter case. They are, in this order:
//   - ids of simulated clients, such as web:1500000:17, if `writers` contains "web";
//   - the numbers of sample records;
//   - JSON fields named "id", and then others whose name ends like that of order_id or orderId;
//   - UUIDs.
std::vector<uint64_t> ids_in(std::string_view text, std::span<const std::string> writers);

// Emits IdsFound if the record has any. An input has only the first id of its value; a result also
// has those of its key and headers.
void note_ids(Probe& probe, uint64_t client, const wire::RecordView& record, bool is_sent,
              std::span<const std::string> writers);

}  // namespace faultline::scenarios
