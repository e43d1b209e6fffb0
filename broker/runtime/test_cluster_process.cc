// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/test_cluster_process.h"

#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include <unistd.h>

#include "broker/env/silent_probe.h"
#include "broker/runtime/http_server.h"
#include "broker/runtime/stop_signals.h"
#include "broker/runtime/system_error.h"
#include "broker/runtime/temporary_folder.h"
#include "broker/runtime/test_control.h"

namespace faultline {
namespace {

namespace fs = std::filesystem;

constexpr uint64_t kMemoryBytesMin = 1 << 30;

// Returns a new folder, in memory if there is room, because an fsync then costs nothing.
Result<std::string> create_folder(const std::string& wanted, TemporaryFolder& temporary) {
  std::error_code error;
  if (!wanted.empty()) {
    fs::create_directories(wanted, error);
    if (error) return fail_errno("create " + wanted, error.value());
    if (!fs::is_empty(wanted, error))
      return fail(ErrorCode::kExists,
                  wanted + " must be new or empty: its files are deleted at the end");
    return fs::canonical(wanted, error).string();
  }
  const fs::path memory = "/dev/shm";
  const bool has_room = fs::space(memory, error).available >= kMemoryBytesMin && !error &&
                        ::access(memory.c_str(), W_OK) == 0;
  TRY_ASSIGN(temporary,
             TemporaryFolder::create("faultline-test-", has_room ? memory.string() : ""));
  return temporary.path();
}

std::string own_program() {
  std::error_code error;
  return fs::read_symlink("/proc/self/exe", error).string();
}

class TestClusterProcess {
 public:
  TestClusterProcess(RealEnv& real, const TestClusterOptions& options, std::string folder,
                     SharedErrors& errors, int out)
      : control_at_(options.control),
        out_(out),
        cluster_(real, options, own_program(), std::move(folder)),
        control_(real.env(), cluster_, errors),
        server_(real, HttpServer::SlowHandler([this](HttpRequest request) {
                  return control_.serve(std::move(request));
                })),
        opening_(real.loop()) {}

  void request_stop() {
    is_stopping_ = true;
    opening_.cancel();
    changed_.notify_all();
  }

  Task<Result<void>> run() {
    Result<void> opened = fail(ErrorCode::kCancelled);
    opening_.spawn(open(&opened));
    const Result<void> joined = co_await opening_.join();
    if (joined && opened) {
      while (!is_stopping_) {
        const Result<void> waited = co_await changed_.wait();
        if (!waited) break;
      }
    }
    const Result<void> released = co_await server_.stop();
    const Result<void> closed = co_await cluster_.close();
    (void)released;
    (void)closed;  // they fail only if cancelled
    if (is_stopping_) co_return Result<void>{};
    co_return opened;
  }

 private:
  Task<void> open(Result<void>* opened) {
    *opened = co_await cluster_.open();
    if (!*opened) co_return;
    for (const std::string& each : cluster_.warnings())  // few tests read the brokers' logs
      std::fprintf(stderr, "faultline-broker: warning: %s\n", each.c_str());
    const Result<Endpoint> control = server_.start(control_at_);
    if (!control) {
      *opened = std::unexpected(control.error());
      co_return;
    }
    const std::string lines =
        "control on " + control->to_string() + "\nlistening on " + cluster_.addresses() + "\n";
    const auto ignored = ::write(out_, lines.data(), lines.size());
    (void)ignored;  // the reader may be gone
  }

  const Endpoint control_at_;
  const int out_;
  TestCluster cluster_;
  TestControl control_;
  HttpServer server_;
  bool is_stopping_ = false;
  Notifier changed_;
  Scope opening_;
};

}  // namespace

ExitCode run_test_cluster(const TestClusterOptions& options, LineLog& log, int out) {
  const auto give_up = [&log](const Error& error) {
    log.say(LogLevel::kError, "cluster.cannot_start", error.to_string());
    return error.code == ErrorCode::kExists ? kExitTryLater : kExitCannotUse;
  };
  TemporaryFolder temporary;
  const Result<std::string> folder = create_folder(options.data, temporary);
  if (!folder) return give_up(folder.error());
  SilentProbe probe;
  const Result<std::unique_ptr<RealEnv>> real = RealEnv::create({.disk_root = *folder}, probe);
  if (!real) return give_up(real.error());
  const Result<std::unique_ptr<SharedErrors>> errors =
      SharedErrors::open(shared_errors_in(*folder), 0);
  if (!errors) return give_up(errors.error());
  Result<void> ended;
  {
    TestClusterProcess process(**real, options, *folder, **errors, out);
    const auto signals =
        StopSignals::create((*real)->loop(), [&process](int) { process.request_stop(); });
    if (!signals) return give_up(signals.error());
    ended = (*real)->loop().run(process.run());
  }
  std::error_code error;
  fs::remove_all(*folder, error);
  if (error) log.say(LogLevel::kWarn, "cluster.data_left", *folder + ": " + error.message());
  return ended ? kExitOk : give_up(ended.error());
}

}  // namespace faultline
