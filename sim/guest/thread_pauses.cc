// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/thread_pauses.h"

#include <algorithm>
#include <fstream>
#include <string>

#include "broker/base/prng.h"

namespace faultline::guest {

namespace {

constexpr size_t kThreadNameMax = 15;  // Linux keeps no more
constexpr int64_t kCallsOfIdleThread = 12;

// Holding one of these would only stop the whole JVM, or nothing.
constexpr std::string_view kThreadsOfJvm[] = {"VM ",
                                              "GC ",
                                              "G1 ",
                                              "C1 ",
                                              "C2 ",
                                              "Sweeper",
                                              "Signal Dispatch",
                                              "Finalizer",
                                              "Reference Handl",
                                              "Service Thread",
                                              "Monitor Deflati",
                                              "Notification Th",
                                              "Common-Cleaner"};

bool is_wanted_thread(std::string_view name, std::string_view wanted) {
  if (!wanted.empty()) return name.contains(wanted.substr(0, kThreadNameMax));
  return std::ranges::none_of(kThreadsOfJvm, [&](auto each) { return name.starts_with(each); });
}

int64_t number_among(const Thread& thread, std::string_view wanted) {
  return std::ranges::count_if(thread.process.threads, [&](const Thread* each) {
    return each->id <= thread.id && is_wanted_thread(thread_name(*each), wanted);
  });
}

}  // namespace

std::string thread_name(const Thread& thread) {
  std::ifstream file("/proc/" + std::to_string(thread.real) + "/comm");
  std::string name;
  std::getline(file, name);
  return name;
}

std::optional<sim::ThreadPause> ThreadPauses::pass(const Thread& thread, std::string_view call,
                                                   Instant now) {
  Calls& calls = calls_[thread.id];
  const int64_t second = now.ns / seconds(1).ns;
  if (second != calls.second) calls = {second, 0, second == calls.second + 1 ? calls.in_it : 0};
  ++calls.in_it;
  std::erase_if(waiting_, [](const Waiting& each) { return each.pause.is_over(); });
  for (auto each = waiting_.begin(); each != waiting_.end(); ++each) {
    const sim::ThreadChoice& wanted = each->pause.thread;
    const Duration waited = now - each->since;
    const Duration before = std::exchange(each->passed[{thread.id, call}], waited);
    if (waited < wanted.after) continue;
    int64_t& left = each->calls_left[thread.id];
    if (left == 0) {
      Draws draws(each->pause.key, stream_id("guest.thread"), static_cast<uint64_t>(thread.id));
      left = draws.between(1, kCallsOfIdleThread + std::max(calls.before, calls.in_it));
    }
    if (wanted.call.empty() ? --left > 0 : wanted.call != call) continue;
    const std::string name = thread_name(thread);  // threads may name themselves late
    if (!is_wanted_thread(name, wanted.name) ||
        (wanted.number > 0 && wanted.number != number_among(thread, wanted.name)))
      continue;
    // Halfway between two such calls, so that a small shift of time chooses the same one.
    const sim::ThreadChoice held{name, number_among(thread, name), std::string(call),
                                 waited - (waited - before) / 2};
    sim::ThreadPause pause = std::move(each->pause);
    waiting_.erase(each);
    pause.begin(
        "thread " + std::to_string(thread.id) + " (" + name + ") after " + std::string(call), held);
    return pause;
  }
  return std::nullopt;
}

}  // namespace faultline::guest
