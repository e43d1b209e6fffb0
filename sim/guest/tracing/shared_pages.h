// SPDX-License-Identifier: Apache-2.0
// Memory that the simulator shares with a guest, at the same address in all of its processes:
// clocks that the guest reads directly, the code that reads them, and a buffer for arguments of
// calls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace faultline::guest {

// Reading a clock does not stop the guest. Its own code, which replaces the kernel's vDSO, reads
// the time here and advances it by the price of a read. After `reads_left` reads it makes the
// system call, which is held. So a loop that waits for a certain time ends, and other threads get
// their turn.
struct ClockPage {
  int64_t monotonic_ns;
  int64_t wall_ns;
  int64_t price_ns;
  int64_t reads_left;
  int64_t reads;          // since the thread's last turn
  int64_t slow_price_ns;  // what a slow read takes in addition
  int64_t slow_ns;        // the sum of these additions
};

// Programs measure the processor by doubling the length of a loop until it takes more than a
// microsecond. Computing takes no simulated time, so some reads must. Two slow reads are adjacent,
// so that one of them ends a measurement. `reads` is the number of earlier reads in a row.
inline constexpr int64_t kReadsPerRound = 16;
inline constexpr int64_t kFastReadsPerRound = 14;
[[gnu::always_inline]] constexpr bool is_slow_read(int64_t reads) {
  return reads % kReadsPerRound >= kFastReadsPerRound;
}

// Where glibc keeps the number of a thread, counted from the thread's FS register (struct pthread).
inline constexpr uint64_t kThreadNumberOffset = 0x2d0;

inline constexpr size_t kPageBytes = 4096;
inline constexpr uint64_t kClockPageAddress = 0x600000000000;
inline constexpr uint64_t kClockCodeAddress = kClockPageAddress + kPageBytes;
inline constexpr uint64_t kRoomAddress = kClockCodeAddress + kPageBytes;
inline constexpr size_t kSharedBytes = 3 * kPageBytes;

// clock_code() returns the contents of the page at kClockCodeAddress. stand_in_for() returns the
// offset in it of the replacement for a function of the vDSO, or for the start of syscall(), or -1
// if there is none.
std::string clock_code();
int64_t stand_in_for(std::string_view function);

}  // namespace faultline::guest
