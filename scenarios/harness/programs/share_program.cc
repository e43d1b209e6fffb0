// SPDX-License-Identifier: Apache-2.0
// The program of a member of a share group: it works on the records that it gets, one after the
// other.
#include "broker/client/share_consumer.h"
#include "scenarios/harness/programs/client_programs.h"
#include "scenarios/harness/programs/working_time.h"
#include "scenarios/harness/schema/config.h"

namespace faultline::scenarios {
namespace {

class ShareProgram final : public sim::Program {
 public:
  ShareProgram(Env& env, const Client& client, client::ConsumerConfig config, Instant begin)
      : env_(env),
        client_(client),
        release_every_(client_integer(client, "application.release.every")),
        time_(env, client, begin),
        config_(std::move(config)) {}

  Task<void> run() override {
    const Result<void> slept = co_await time_.sleep_until(time_.start());
    if (!slept) co_return;
    if (!time_.is_over()) {
      time_.note_start(kNumber, "share-consumer");
      const bool is_limited = client_text(client_, "share.acquire.mode") == "record_limit";
      consumer_.emplace(
          env_, config_,
          is_limited ? client::AcquireMode::kRecordLimit : client::AcquireMode::kBatchOptimized,
          client_.topics);
      const Result<void> worked = co_await work();
      if (!worked && worked.error().code == ErrorCode::kCancelled) co_return;
      const Result<void> left = co_await consumer_->close();
      if (!left && left.error().code == ErrorCode::kCancelled) co_return;
      time_.note_stop(kNumber, worked);
    } else {
      time_.note_stop(kNumber);  // its time ended while it was down
    }
    co_await time_.rest();
  }
  void request_stop() override { time_.request_stop(); }

 private:
  static constexpr uint64_t kNumber = 1;

  Task<Result<void>> work() {
    while (!time_.is_over()) {
      const Duration wait = std::min(kPollWait, time_.stop() - env_.clock.now());
      CO_TRY_ASSIGN(const std::vector<client::SharedRecords> all, co_await consumer_->poll(wait));
      for (const client::SharedRecords& records : all) CO_TRY(co_await work_on(&records));
    }
    co_return Result<void>{};
  }

  Task<Result<void>> work_on(const client::SharedRecords* records) {
    const bool takes_time = client_.record_time > Duration{};
    history::ShareWorked worked{records->partition.topic, records->partition.partition,
                                records->first, records->first};
    for (Offset offset = records->first; offset <= records->last && !time_.is_over(); ++offset) {
      if (takes_time) CO_TRY(co_await env_.sleep(client_.record_time));
      const client::ShareVerdict verdict = verdict_on(offset);
      // NOLINTNEXTLINE(bugprone-unchecked-optional-access): it has returned these records
      consumer_->judge(*records, offset, verdict);
      const bool is_finished = verdict != client::ShareVerdict::kRelease;
      if (is_finished) worked.end = offset + 1;
      if (is_finished && !takes_time && offset < records->last) continue;
      if (worked.end > worked.start) emit(env_.probe, kNumber, worked);
      worked.start = worked.end = offset + 1;
    }
    co_return Result<void>{};
  }

  client::ShareVerdict verdict_on(Offset offset) const {
    const auto is_due = [offset](int64_t every) { return every > 0 && (offset + 1) % every == 0; };
    if (is_due(client_.reject_every)) return client::ShareVerdict::kReject;
    return is_due(release_every_) ? client::ShareVerdict::kRelease : client::ShareVerdict::kAccept;
  }

  Env& env_;
  const Client& client_;
  const int64_t release_every_;
  WorkingTime time_;
  const client::ConsumerConfig config_;
  std::optional<client::ShareConsumer> consumer_;
};

}  // namespace

std::unique_ptr<sim::Program> make_share_program(Env& env, const Client& client,
                                                 client::ConsumerConfig config, Instant begin) {
  return std::make_unique<ShareProgram>(env, client, std::move(config), begin);
}

}  // namespace faultline::scenarios
