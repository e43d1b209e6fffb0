// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/shared_errors.h"

#include <algorithm>
#include <array>
#include <cstring>

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include "broker/runtime/system_error.h"

namespace faultline {
namespace {

// A name that is cut off if it is too long.
template <size_t kSize>
void copy_name(std::string_view name, std::array<char, kSize>& to) {
  const size_t size = std::min(name.size(), kSize - 1);
  std::memcpy(to.data(), name.data(), size);
  to[size] = '\0';
}

}  // namespace

// A new file is zero everywhere, which is a valid state.
struct SharedErrors::Memory {
  struct Counts {
    std::atomic<int64_t> concerned;
    std::atomic<int64_t> triggered;
  };
  struct Request {
    std::atomic<bool> is_complete;
    int32_t shared;
    int32_t broker;
    int64_t time_ms;
    std::array<char, 48> api;
    std::array<char, 256> client;
  };
  static_assert(std::atomic<int64_t>::is_always_lock_free, "it works between processes");

  std::array<std::atomic<bool>, kBrokersMax + 1> has_crashed;  // by broker
  std::array<Counts, server::ScriptedErrors::kErrorsMax> errors;
  std::atomic<size_t> requests_used;
  std::array<Request, server::ScriptedErrors::kTriggeredMax> requests;
};

Result<std::unique_ptr<SharedErrors>> SharedErrors::open(const std::string& path, int32_t broker) {
  const FileDescriptor file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!file.is_open() || ::ftruncate(file.number(), sizeof(Memory)) != 0)
    return fail_errno("open " + path);
  void* memory =
      ::mmap(nullptr, sizeof(Memory), PROT_READ | PROT_WRITE, MAP_SHARED, file.number(), 0);
  if (memory == MAP_FAILED) return fail_errno("map " + path);
  return std::unique_ptr<SharedErrors>(new SharedErrors(static_cast<Memory*>(memory), broker));
}

Result<std::vector<SharedErrors::Triggered>> SharedErrors::read_triggered(const std::string& path) {
  const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) return fail_errno("open " + path);
  if (::lseek(file.number(), 0, SEEK_END) != static_cast<off_t>(sizeof(Memory)))
    return fail(ErrorCode::kCorrupt, path + " is not a file of errors on demand");
  void* memory = ::mmap(nullptr, sizeof(Memory), PROT_READ, MAP_SHARED, file.number(), 0);
  if (memory == MAP_FAILED) return fail_errno("map " + path);
  return SharedErrors(static_cast<Memory*>(memory), 0).triggered();
}

SharedErrors::~SharedErrors() { ::munmap(memory_, sizeof(Memory)); }

int64_t SharedErrors::count_concerned(int32_t shared) {
  return memory_->errors.at(static_cast<size_t>(shared)).concerned++;
}

bool SharedErrors::count_triggered(int32_t shared, int64_t times,
                                   const server::TriggeredError& request) {
  std::atomic<int64_t>& count = memory_->errors.at(static_cast<size_t>(shared)).triggered;
  int64_t before = count;
  do {
    if (times > 0 && before >= times) return false;
  } while (!count.compare_exchange_weak(before, before + 1));
  const size_t index = memory_->requests_used++;
  if (index >= memory_->requests.size()) return true;  // counted, but not listed
  constexpr int64_t kNsPerMs = 1'000'000;
  Memory::Request& entry = memory_->requests[index];
  entry.shared = shared;
  entry.broker = broker_;
  entry.time_ms = request.time.ns / kNsPerMs;
  copy_name(request.api, entry.api);
  copy_name(request.client, entry.client);
  entry.is_complete = true;
  return true;
}

int64_t SharedErrors::triggered_count(int32_t shared) const {
  return memory_->errors.at(static_cast<size_t>(shared)).triggered;
}

std::vector<SharedErrors::Triggered> SharedErrors::triggered() const {
  std::vector<Triggered> list;
  const size_t used = std::min<size_t>(memory_->requests_used, memory_->requests.size());
  for (size_t i = 0; i < used; ++i) {
    const Memory::Request& entry = memory_->requests[i];
    if (entry.is_complete)
      list.push_back(
          {entry.shared, entry.broker, entry.api.data(), entry.client.data(), entry.time_ms});
  }
  return list;
}

void SharedErrors::report_crash() { memory_->has_crashed.at(static_cast<size_t>(broker_)) = true; }

bool SharedErrors::take_crash(int32_t broker) {
  return memory_->has_crashed.at(static_cast<size_t>(broker)).exchange(false);
}

void SharedErrors::clear() {
  for (Memory::Counts& each : memory_->errors) each.concerned = each.triggered = 0;
  for (Memory::Request& each : memory_->requests) each.is_complete = false;
  memory_->requests_used = 0;
}

}  // namespace faultline
