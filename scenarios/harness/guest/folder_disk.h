// SPDX-License-Identifier: Apache-2.0
// FolderDisk: the disk below one process of a real program. It takes time for syncs, applies
// faults, and writes back as the kernel does.
#pragma once

#include "scenarios/harness/guest/folder_faults.h"

namespace faultline::scenarios {

class FolderDisk final : public guest::GuestDisk {
 public:
  FolderDisk(Env& env, DurableFolder& files, FolderFaults& faults, const DiskModel& model)
      : env_(env),
        files_(files),
        faults_(faults),
        sync_times_(sim::QuantileTable::latency(model.fsync.p50, model.fsync.p99)) {}
  bool can_fail() const override { return can_fail_; }

  Task<int64_t> complete(Operation operation, std::string path, int64_t offset,
                         int64_t size) override {
    if (operation == Operation::kSync) {
      const Duration usual = sync_times_.at(env_.random.next(stream_id("guest.sync")));
      const Duration time = faults_.sync_time(path, usual);
      const Result<void> slept = co_await env_.sleep(time);
      if (!slept) co_return -EINTR;
    }
    if (can_fail_) {
      const bool goes_on = co_await wait_for_stall(path, size);
      if (!goes_on) co_return -EINTR;
      size = faults_.complete(operation, path, size);
      if (operation == Operation::kWrite) files_.written(path, offset, size);
    }
    if (operation != Operation::kSync || size < 0) co_return size;
    files_.sync(path);

    co_return size;
  }

  // Looks again from time to time, because a stall can end early.
  Task<bool> wait_for_stall(std::string path, int64_t size) {
    Duration left = faults_.stall(path);
    if (left > Duration{}) faults_.count_stalled(path, size);
    for (; left > Duration{}; left = faults_.stall(path)) {
      const Result<void> slept = co_await env_.sleep(std::min(left, kStallLook));
      if (!slept) co_return false;
    }
    co_return true;
  }

  Task<void> write_back() {
    for (;;) {
      const Result<void> slept = co_await env_.sleep(DurableFolder::kCommitInterval);
      if (!slept) co_return;
      files_.write_back();
    }
  }

  static constexpr Duration kStallLook = milliseconds(100);

 private:
  Env& env_;
  DurableFolder& files_;
  FolderFaults& faults_;
  const bool can_fail_ = true;
  const sim::QuantileTable sync_times_;
};

}  // namespace faultline::scenarios
