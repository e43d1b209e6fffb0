// SPDX-License-Identifier: Apache-2.0
// The memory of the process: how much it may use, and returning what it does not need.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string_view>

#include "broker/env/env.h"
#include "broker/env/task.h"

namespace faultline {

// Returns the memory of the machine, or less if a control group of this process (a container) has a
// lower limit.
int64_t usable_memory();
// Returns the lowest limit of the control groups in `membership`, which has the form of
// /proc/self/cgroup, and of the groups above them. `root` is /sys/fs/cgroup, of either version.
int64_t group_memory_limit(std::string_view membership, const std::filesystem::path& root);

// Returns the share of the memory for requests that are arriving, unless queued.max.request.bytes
// sets another: a thirty-second, but 64 MiB if these are not more than a quarter.
int64_t memory_for_requests(int64_t usable);

// Returns memory to the kernel when a peak has passed, until it is cancelled. Otherwise the broker
// would keep the largest amount that it ever needed.
Task<void> return_unused_memory(Env* env);

}  // namespace faultline
