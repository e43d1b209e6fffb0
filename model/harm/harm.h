// SPDX-License-Identifier: Apache-2.0
// Harm: how many records and clients of a run were harmed, whether or not that was permitted.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace faultline::check {

struct Harm {
  uint64_t lost = 0;              // acked or committed, but not there for the last reader
  uint64_t refused = 0;           // or in doubt
  uint64_t doubled = 0;           // further copies in the log
  uint64_t processed_twice = 0;   // inputs with several committed results
  uint64_t dropped = 0;           // inputs without a result, which their reader has passed
  uint64_t aborted_but_read = 0;  // with read_committed
  uint64_t never_processed = 0;   // skipped, or still waiting for a reader that is far behind
  uint64_t clients_ended = 0;     // with an error
  uint64_t not_read_back = 0;     // acked, but the last reader could not look for them

  bool operator==(const Harm&) const = default;
};

struct HarmKind {
  uint64_t Harm::* count;
  std::string_view key;  // in JSON
};
inline constexpr std::array kHarmKinds = {
    HarmKind{&Harm::lost, "lost"},
    HarmKind{&Harm::refused, "refused"},
    HarmKind{&Harm::doubled, "doubled"},
    HarmKind{&Harm::processed_twice, "processed_twice"},
    HarmKind{&Harm::dropped, "dropped"},
    HarmKind{&Harm::aborted_but_read, "aborted_but_read"},
    HarmKind{&Harm::never_processed, "never_processed"},
    HarmKind{&Harm::clients_ended, "clients_ended"},
    HarmKind{&Harm::not_read_back, "not_read_back"},
};

std::string harm_json(const Harm& harm);

}  // namespace faultline::check
