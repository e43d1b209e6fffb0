// SPDX-License-Identifier: Apache-2.0
#include "analysis/cli/wasi/broker.h"

#include <charconv>
#include <cstdio>
#include <string_view>

#include <unistd.h>

#include "analysis/cli/wasi/folder.h"
#include "analysis/cli/wasi/sockets.h"
#include "broker/env/local_executor.h"
#include "broker/metadata/config_defs.h"
#include "broker/runtime/broker_probe.h"
#include "broker/runtime/timer_queue.h"
#include "broker/server/broker.h"

namespace faultline::wasi {
namespace {

constexpr int kOk = 0;
constexpr int kBadUsage = 64;
constexpr int kFailed = 74;

class SystemRandom final : public Random {
 public:
  uint64_t next(uint64_t) override {
    uint64_t value = 0;
    ASSERT(::getentropy(&value, sizeof value) == 0);
    return value;
  }
};

class FreeCpu final : public Cpu {
 public:
  void charge(Work, int64_t) override {}
};

struct Options {
  server::BrokerConfig config;
  bool is_verbose = false;
};

Result<void> set_config(std::string_view text, server::BrokerConfig& config) {
  const std::string name(text.substr(0, text.find('=')));
  const metadata::ConfigDef* def = metadata::find_config(metadata::broker_config_defs(), name);
  if (def == nullptr || name.size() == text.size())
    return fail(
        ErrorCode::kInvalidArgument,
        name + " is not a setting of this broker, which runs alone and without authentication");
  TRY_ASSIGN(config.configs[name], metadata::check_config(*def, text.substr(name.size() + 1)));
  return {};
}

Result<void> listen_at(std::string_view text, server::BrokerConfig& config) {
  const size_t colon = text.rfind(':');
  uint16_t port = 0;
  if (colon != text.npos) std::from_chars(text.data() + colon + 1, text.data() + text.size(), port);
  if (port == 0) return fail(ErrorCode::kInvalidArgument, "--listen needs HOST:PORT");
  config.listeners.push_back({.listen = {std::string(text.substr(0, colon)), port}});
  return {};
}

Result<Options> read(std::span<char* const> arguments) {
  Options options;
  options.config.log_dir = "";  // the root of the disk port
  options.config.log_dir_path = "/data";
  options.config.is_temporary = true;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const std::string_view name = arguments[i];
    const std::string_view value = i + 1 < arguments.size() ? arguments[i + 1] : "";
    if (name == "--verbose") {
      options.is_verbose = true;
      continue;
    }
    if (name != "--set" && name != "--listen")
      return fail(ErrorCode::kInvalidArgument, "unknown argument " + std::string(name));
    TRY(name == "--set" ? set_config(value, options.config) : listen_at(value, options.config));
    ++i;
  }
  if (options.config.listeners.empty())
    return fail(ErrorCode::kInvalidArgument, "--listen is missing");
  return options;
}

Task<Result<void>> serve(server::Broker* broker) {
  CO_TRY(co_await broker->start());
  Sockets::tell_started();
  co_return co_await broker->run();
}

}  // namespace

int run_broker(std::span<char* const> arguments) {
  Result<Options> options = read(arguments);
  if (!options) {
    std::fprintf(stderr, "faultline-broker: %s\n", options.error().detail.c_str());
    return kBadUsage;
  }
  RealClock clock;
  LineLog log(clock, STDERR_FILENO, options->is_verbose ? LogLevel::kDebug : LogLevel::kInfo);
  BrokerProbe probe(log);
  LocalExecutor executor;
  TimerQueue timers;
  Sockets sockets;
  Folder folder("/data");
  SystemRandom random;
  FreeCpu cpu;
  Env env{executor, clock, timers, sockets, folder, random, cpu, probe};
  server::Broker broker(env, std::move(options->config));
  std::optional<Result<void>> ended;
  Scope scope(executor);
  scope.spawn(store_result(serve(&broker), &ended));
  bool is_stopping = false;
  while (true) {
    executor.run_until_idle();
    if (ended) break;
    const bool has_progress = sockets.poll();
    const bool is_due = !timers.empty() && timers.next_deadline() <= clock.now();
    if (is_due) timers.expire(clock.now());
    if (has_progress || is_due) continue;
    std::optional<Duration> timeout;
    if (!timers.empty()) timeout = timers.next_deadline() - clock.now();
    if (!Sockets::wait(timeout) && !is_stopping) {
      is_stopping = true;
      broker.request_stop();
    }
  }
  return *ended ? kOk : kFailed;
}

}  // namespace faultline::wasi
