// SPDX-License-Identifier: Apache-2.0
// SharedErrors: counts the errors on demand of a test cluster, in memory that its brokers share. A
// broker that dies leaves its counts and the list of requests that it failed.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <vector>

#include "broker/runtime/file_descriptor.h"
#include "broker/server/scripted_errors.h"

namespace faultline {

class SharedErrors final : public server::SharedErrorCounts {
 public:
  static constexpr int32_t kBrokersMax = 9;  // their node ids are 1 to 9

  struct Triggered {
    int32_t shared = 0;  // the number of the error
    int32_t broker = 0;
    std::string api;
    std::string client;
    int64_t time_ms = 0;
  };

  // Maps the file, and creates it if it does not exist. `broker` is the node id of this process.
  // Fails with errors of the operating system.
  static Result<std::unique_ptr<SharedErrors>> open(const std::string& path, int32_t broker);
  // Returns triggered() of an existing file, without changing it.
  static Result<std::vector<Triggered>> read_triggered(const std::string& path);
  SharedErrors(const SharedErrors&) = delete;
  SharedErrors& operator=(const SharedErrors&) = delete;
  ~SharedErrors();

  int64_t count_concerned(int32_t shared) override;
  bool count_triggered(int32_t shared, int64_t times,
                       const server::TriggeredError& request) override;

  int64_t triggered_count(int32_t shared) const;
  std::vector<Triggered> triggered() const;
  void clear();

  // This process is about to end because of an error.
  void report_crash();
  // Returns whether the broker has reported a crash since the last call.
  bool take_crash(int32_t broker);

 private:
  struct Memory;
  SharedErrors(Memory* memory, int32_t broker) : memory_(memory), broker_(broker) {}

  Memory* const memory_;
  const int32_t broker_;
};

}  // namespace faultline
