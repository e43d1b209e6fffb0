// SPDX-License-Identifier: Apache-2.0
// Builds the filter (seccomp) that decides which system calls stop a guest. The guest makes all
// other calls directly; they concern memory and files.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include <linux/filter.h>

namespace faultline::guest {

// Descriptors below kLowFilesEnd, and from kKernelFilesEnd up to kGuestFilesEnd, belong to the
// simulator; the others belong to the kernel, so that reading files does not stop the guest. The
// simulator needs the low ones because programs replace their standard streams by pipes, and shells
// a few more.
inline constexpr int kLowFilesEnd = 16;
inline constexpr int kKernelFilesEnd = 496;
inline constexpr int kSharedPagesFile = kKernelFilesEnd;  // open in every guest
inline constexpr int kFirstGuestFile = 512;
inline constexpr int kGuestFilesEnd = 1024;  // the limit of select()

constexpr bool is_of_kernel(int descriptor) {
  return (descriptor >= kLowFilesEnd && descriptor < kKernelFilesEnd) ||
         descriptor >= kGuestFilesEnd;
}

// The last call of Linux 6.1, the release that guests see. Later ones fail with ENOSYS, because
// they might take the number of a process.
inline constexpr unsigned kLastCall = 450;

enum class Held : uint8_t {
  kAlways,
  kByDescriptor,  // if the first argument is one of the simulator's descriptors
  kLayout,        // if the call chooses an address and address randomization cannot be turned off
  kRefused,       // never: the call fails as if it did not exist (ENOSYS)
  kForDisk,       // if a simulated disk lies below the guest's files
  // If that disk can fail, and the first argument is one of the kernel's descriptors. A call may
  // have another entry for other descriptors behind this one.
  kForFaults,
};

struct HeldCall {
  unsigned number = 0;
  Held when = Held::kAlways;
};

std::vector<sock_filter> held_filter(std::span<const HeldCall> calls, bool lays_out_memory);

}  // namespace faultline::guest
