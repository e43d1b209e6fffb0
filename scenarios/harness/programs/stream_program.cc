// SPDX-License-Identifier: Apache-2.0
// One process of a stream.
#include "broker/streams/instance.h"
#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/programs/working_time.h"

namespace faultline::scenarios {
namespace {

class StreamProgram final : public sim::Program {
 public:
  StreamProgram(Env& env, const Client& client, const streams::Topology& topology,
                streams::InstanceConfig config, Instant begin)
      : env_(env),
        time_(env, client, begin),
        instance_(env, topology, std::move(config), kNumber) {}

  Task<void> run() override {
    const Result<void> slept = co_await time_.sleep_until(time_.start());
    if (!slept) co_return;
    if (!time_.is_over()) {
      const Result<void> worked = co_await work();
      if (!worked && worked.error().code == ErrorCode::kCancelled) co_return;
      const Result<void> left = co_await instance_.close();
      if (!left && left.error().code == ErrorCode::kCancelled) co_return;
      time_.note_stop(kNumber, worked);
    } else {
      time_.note_stop(kNumber);  // its time ended while it was down
    }
    co_await time_.rest();
  }
  void request_stop() override { time_.request_stop(); }

 private:
  static constexpr uint64_t kNumber = 1;  // of producer and consumer in events

  Task<Result<void>> work() {
    time_.note_start(kNumber, "stream");
    CO_TRY(co_await instance_.begin());
    while (!time_.is_over()) {
      const Duration wait = std::min(kPollWait, time_.stop() - env_.clock.now());
      CO_TRY(co_await instance_.round(wait));
    }
    co_return Result<void>{};
  }

  Env& env_;
  WorkingTime time_;
  streams::Instance instance_;
};

}  // namespace

std::unique_ptr<sim::Program> make_stream_program(Env& env, const Client& client,
                                                  const streams::Topology& topology,
                                                  streams::InstanceConfig config, Instant begin) {
  return std::make_unique<StreamProgram>(env, client, topology, std::move(config), begin);
}

}  // namespace faultline::scenarios
