// SPDX-License-Identifier: Apache-2.0
// Asks the kernel and the allocator.
#include "broker/runtime/process_memory.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>

#include <malloc.h>
#include <unistd.h>

namespace faultline {
namespace {

// Unused memory up to this size is kept for the next requests.
constexpr int64_t kUnusedMax = 32 << 20;
constexpr Duration kLookInterval = milliseconds(500);

int64_t page_bytes() { return ::sysconf(_SC_PAGESIZE); }

// Without a limit, the file contains "max" or a huge number.
int64_t read_limit(const std::filesystem::path& name) {
  std::ifstream file(name);
  int64_t bytes = 0;
  return file >> bytes ? bytes : INT64_MAX;
}

int64_t allocated_memory() {
#if __GLIBC_PREREQ(2, 33)
  const struct mallinfo2 heap = ::mallinfo2();
  return static_cast<int64_t>(heap.uordblks + heap.hblkhd);
#else
  // These counters wrap at 4 GiB. The heap is then trimmed more often than necessary.
  const struct mallinfo heap = ::mallinfo();
  return int64_t{static_cast<uint32_t>(heap.uordblks)} + static_cast<uint32_t>(heap.hblkhd);
#endif
}

// Returns the part of resident memory that holds neither data nor files. It is negative if much
// memory has been allocated but not touched.
int64_t unused_memory() {
  std::ifstream file("/proc/self/statm");
  int64_t size = 0;
  int64_t resident = 0;
  int64_t shared = 0;
  file >> size >> resident >> shared;
  return (resident - shared) * page_bytes() - allocated_memory();
}

}  // namespace

int64_t group_memory_limit(std::string_view membership, const std::filesystem::path& root) {
  int64_t lowest = INT64_MAX;
  while (!membership.empty()) {
    const std::string_view line = membership.substr(0, membership.find('\n'));
    membership.remove_prefix(std::min(membership.size(), line.size() + 1));
    // "4:memory:/docker/1234", or "0::/docker/1234" in version 2
    const size_t first = line.find(':');
    const size_t second = line.find(":/", first + 1);
    if (first == line.npos || second == line.npos) continue;
    const std::string kinds = "," + std::string(line.substr(first + 1, second - first - 1)) + ",";
    const bool is_second_version = kinds == ",,";
    if (!is_second_version && !kinds.contains(",memory,")) continue;
    const std::filesystem::path top = is_second_version ? root : root / "memory";
    const char* name = is_second_version ? "memory.max" : "memory.limit_in_bytes";
    // Inside a container, the folders of its own group may be missing.
    const std::filesystem::path inner = std::filesystem::path(line.substr(second + 2));
    std::filesystem::path folder = top;
    lowest = std::min(lowest, read_limit(folder / name));
    for (const std::filesystem::path& part : inner) {
      folder /= part;
      lowest = std::min(lowest, read_limit(folder / name));
    }
  }
  return lowest;
}

int64_t usable_memory() {
  const int64_t machine = ::sysconf(_SC_PHYS_PAGES) * page_bytes();
  std::ifstream file("/proc/self/cgroup");
  const std::string membership(std::istreambuf_iterator<char>(file), {});
  return std::min(machine, group_memory_limit(membership, "/sys/fs/cgroup"));
}

int64_t memory_for_requests(int64_t usable) {
  constexpr int64_t kEnough = 64 << 20;
  return std::min(usable / 4, std::max(usable / 32, kEnough));
}

Task<void> return_unused_memory(Env* env) {
  int64_t before = 0;
  while (true) {
    const Result<void> slept = co_await env->sleep(kLookInterval);
    if (!slept) co_return;
    // Memory that is unused for a moment only is faster to keep.
    const int64_t unused = unused_memory();
    if (std::min(unused, before) > kUnusedMax) ::malloc_trim(0);
    before = unused;
  }
}

}  // namespace faultline
