// SPDX-License-Identifier: Apache-2.0
// Calls on a guest's real files, if a simulated disk lies below them. Syncs always reach that disk.
// Reads and writes reach it only if it can fail: otherwise the kernel serves them without a stop.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <system_error>

#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include "sim/guest/calls/caller.h"

namespace faultline::guest {
namespace {

using Operation = GuestDisk::Operation;

// Returns the real path of the file that is mapped at this address, or an empty string. A line
// reads "7f00-7f01 rw-s 00000000 fe:00 42      /tmp/x".
std::string mapped_file(const Caller& caller, uint64_t address) {
  std::ifstream maps("/proc/" + std::to_string(caller.thread.real) + "/maps");
  for (std::string line; std::getline(maps, line);) {
    uint64_t begin = 0;
    uint64_t end = 0;
    if (std::sscanf(line.c_str(), "%lx-%lx", &begin, &end) != 2) continue;
    if (address < begin || address >= end) continue;
    const size_t path = line.find('/');
    return path == line.npos ? std::string() : line.substr(path);
  }
  return {};
}

std::string opened_file(const Caller& caller) {
  std::error_code error;
  return std::filesystem::read_symlink(caller.place_of(int64_t{caller.descriptor()}), error);
}

std::string synced_file(const Caller& caller) {
  return caller.call().number == SYS_msync ? mapped_file(caller, caller.arg(0))
                                           : opened_file(caller);
}

Task<int64_t> sync_file(Caller& caller) {
  GuestDisk* const disk = caller.system.options.disk;
  caller.keeps_turn = disk == nullptr;  // the call was held only to be reported
  const bool is_of_all = caller.call().number == SYS_sync || caller.call().number == SYS_syncfs;
  // The disks of the real machine need not be synced as a whole.
  if (disk == nullptr) co_return is_of_all ? 0 : kKernelDoesIt;
  std::string path = is_of_all ? std::string(GuestDisk::kAllFiles) : synced_file(caller);
  co_return co_await disk->complete(Operation::kSync, std::move(path), 0, 0);
}

// A call that transfers a part of what was asked for, as any call may do. The arguments of the
// calls for several buffers have the same order, so the part is taken from the first buffer.
SystemCall shortened(const Caller& caller, bool has_buffers, int64_t size) {
  SystemCall call = caller.call();
  call.args[2] = static_cast<uint64_t>(size);
  if (!has_buffers) return call;
  const auto first = caller.memory().get<iovec>(caller.arg(1));
  call.args[1] = reinterpret_cast<uint64_t>(first.iov_base);
  call.args[2] = std::min<uint64_t>(call.args[2], first.iov_len);
  switch (caller.call().number) {
    case SYS_readv: call.number = SYS_read; break;
    case SYS_writev: call.number = SYS_write; break;
    case SYS_preadv: call.number = SYS_pread64; break;
    default: call.number = SYS_pwrite64; break;
  }
  return call;
}

int64_t size_of_buffers(const Caller& caller) {
  std::vector<iovec> buffers(std::min<uint64_t>(caller.arg(2), IOV_MAX));
  caller.memory().read(caller.arg(1), buffers.data(), buffers.size() * sizeof(iovec));
  size_t size = 0;
  for (const iovec& buffer : buffers) size += buffer.iov_len;
  return static_cast<int64_t>(size);
}

struct Write {
  int64_t offset = 0;
  bool is_synced = false;  // the file was opened with O_SYNC or O_DSYNC
};

// The file /proc/N/fdinfo/N begins with "pos: 42" and "flags: 02".
Write write_of(const Caller& caller, const std::string& path) {
  std::ifstream info("/proc/" + std::to_string(caller.thread.real) + "/fdinfo/" +
                     std::to_string(caller.descriptor()));
  std::string name;
  int64_t position = 0;
  unsigned flags = 0;
  info >> name >> position >> name >> std::oct >> flags;
  std::error_code error;
  if (caller.call().number == SYS_pwrite64 || caller.call().number == SYS_pwritev)
    position = static_cast<int64_t>(caller.arg(3));
  else if ((flags & O_APPEND) != 0)
    position = static_cast<int64_t>(std::filesystem::file_size(path, error));
  return {position, (flags & O_DSYNC) != 0};
}

template <Operation kOperation, bool kHasBuffers = false>
Task<int64_t> transfer(Caller& caller) {
  const int64_t size = kHasBuffers ? size_of_buffers(caller) : static_cast<int64_t>(caller.arg(2));
  const Instant begin = caller.system.env.clock.now();
  std::string path = opened_file(caller);
  const Write write = kOperation == Operation::kWrite ? write_of(caller, path) : Write{};
  GuestDisk& disk = *caller.system.options.disk;
  const int64_t done = co_await disk.complete(kOperation, path, write.offset, size);
  if (write.is_synced && done == size) {
    const int64_t written = caller.perform(caller.call());
    const int64_t synced = co_await disk.complete(Operation::kSync, std::move(path), 0, 0);
    co_return synced < 0 ? synced : written;
  }
  // Without a fault, the call is as if the kernel had served it without a stop.
  caller.keeps_turn = done == size && caller.system.env.clock.now() == begin;
  if (done == size) co_return kKernelDoesIt;
  co_return done <= 0 ? done : caller.perform(shortened(caller, kHasBuffers, done));
}

constexpr AnsweredCall kDiskCalls[] = {
    {SYS_fsync, "fsync", Held::kForDisk, nullptr, &sync_file},
    {SYS_fdatasync, "fdatasync", Held::kForDisk, nullptr, &sync_file},
    {SYS_sync, "sync", Held::kForDisk, nullptr, &sync_file},
    {SYS_syncfs, "syncfs", Held::kForDisk, nullptr, &sync_file},
    {SYS_msync, "msync", Held::kForDisk, nullptr, &sync_file},
    {SYS_read, "read", Held::kForFaults, nullptr, &transfer<Operation::kRead>},
    {SYS_pread64, "pread64", Held::kForFaults, nullptr, &transfer<Operation::kRead>},
    {SYS_readv, "readv", Held::kForFaults, nullptr, &transfer<Operation::kRead, true>},
    {SYS_preadv, "preadv", Held::kForFaults, nullptr, &transfer<Operation::kRead, true>},
    {SYS_write, "write", Held::kForFaults, nullptr, &transfer<Operation::kWrite>},
    {SYS_pwrite64, "pwrite64", Held::kForFaults, nullptr, &transfer<Operation::kWrite>},
    {SYS_writev, "writev", Held::kForFaults, nullptr, &transfer<Operation::kWrite, true>},
    {SYS_pwritev, "pwritev", Held::kForFaults, nullptr, &transfer<Operation::kWrite, true>},
};

}  // namespace

std::optional<FileEffect> file_effect_of(const Caller& caller) {
  using enum FileEffect::Kind;
  std::error_code error;
  const auto text = [&](size_t number) { return caller.memory().text(caller.arg(number)); };
  const auto deletion = [&](const std::string& path, int folder) {
    return std::filesystem::is_regular_file(caller.place_of(path, folder), error)
               ? std::optional(FileEffect{kDeletion, path})
               : std::nullopt;
  };
  switch (caller.call().number) {
    case SYS_rename: return FileEffect{kRename, text(1)};
    case SYS_renameat:
    case SYS_renameat2: return FileEffect{kRename, text(3)};
    case SYS_unlink: return deletion(text(0), AT_FDCWD);
    case SYS_unlinkat: return deletion(text(1), caller.descriptor());
    case SYS_fsync:
    case SYS_fdatasync:
    case SYS_msync: {
      const std::string path = synced_file(caller);
      if (!path.starts_with('/')) return std::nullopt;
      return FileEffect{std::filesystem::is_directory(path, error) ? kSyncOfFolder : kSync,
                        caller.guest_path(path)};
    }
    default: return std::nullopt;
  }
}

std::span<const AnsweredCall> disk_calls() { return kDiskCalls; }

}  // namespace faultline::guest
