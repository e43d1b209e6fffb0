// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/guest_program.h"

#include <algorithm>
#include <cerrno>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "broker/env/sync.h"
#include "broker/history/episodes.h"
#include "broker/history/programs.h"
#include "sim/guest/calls/caller.h"
#include "sim/guest/calls/life.h"
#include "sim/guest/calls/signals.h"
#include "sim/guest/files/small_files.h"
#include "sim/guest/spin_watch.h"
#include "sim/guest/thread_pauses.h"

namespace faultline::guest {
namespace {

using history::PolledInVain;
using history::ProgramEnded;

constexpr int kNotStarted = 127;
constexpr int kGivenUp = 125;
constexpr int kFirstSignal = 128;

// A thread that polls again and again without waiting is slowed down. Otherwise a simulated second
// would take a million calls.
constexpr int kIdleLooksFree = 10;
constexpr int kIdleLooksMax = 20;  // from then on, each poll takes a millisecond
// So does each poll of a thread that has only woken itself this often. Kafka's sender of
// transaction markers does that for as long as a leader is down.
constexpr int kOwnWakeupsFree = 20;
// Reads of the clock become slower, too, if a thread makes no other call. Kafka's brokers spin like
// that while they cannot reach a controller.
constexpr Duration kClockReadsFree = microseconds(500);
constexpr Duration kClockSlowdownStep = microseconds(25);
constexpr int64_t kClockSlowdownMax = 200;
// With Options::brakes_loops, reads beyond a burst are slow whatever other calls the thread makes.
// A JVM that loads classes reads the clock tens of thousands of times.
constexpr int64_t kReadsOfBurst = 200'000;
constexpr Duration kBrakedRead = microseconds(40);
// A thread that polls this often in a second but rarely finds anything is reported. Threads
// that wait for the next event poll less often, even if they wait only some milliseconds.
constexpr int kVainLooksMin = 500;
constexpr int kVainLooksShare = 10;
constexpr Duration kLooksCounted = seconds(1);

bool reads_clock(int64_t call) { return call == SYS_clock_gettime || call == SYS_gettimeofday; }

// Calls that only ask about paths. Their number depends on how deep a directory lies, because
// programs resolve paths part by part. They take no time and give other threads no turn, so that a
// run is the same in every directory.
bool asks_about_path(int64_t call) {
  switch (call) {
    case SYS_stat:
    case SYS_lstat:
    case SYS_newfstatat:
    case SYS_statx:
    case SYS_access:
    case SYS_faccessat:
    case SYS_faccessat2:
    case SYS_readlink:
    case SYS_readlinkat:
    case SYS_getcwd: return true;
    default: return false;
  }
}
// A thread that asks this often in a row probably waits for a file that another one creates.
constexpr int kPathQuestionsMax = 1000;

// Returns which argument is a path that the call may create or delete.
std::optional<size_t> changed_path_of(const SystemCall& call) {
  switch (call.number) {
    case SYS_open: return (call.args[1] & O_CREAT) != 0 ? std::optional<size_t>(0) : std::nullopt;
    case SYS_openat: return (call.args[2] & O_CREAT) != 0 ? std::optional<size_t>(1) : std::nullopt;
    case SYS_creat:
    case SYS_mkdir:
    case SYS_rmdir:
    case SYS_rename:
    case SYS_unlink: return 0;
    case SYS_mkdirat:
    case SYS_renameat:
    case SYS_renameat2:
    case SYS_unlinkat: return 1;
    default: return std::nullopt;
  }
}

int exit_code_of(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : kFirstSignal + WTERMSIG(status);
}

class GuestProgram final : public sim::Program {
 public:
  GuestProgram(Env& env, Options options, std::unique_ptr<GuestObserver> observer)
      : env_(env),
        processor_(static_cast<sim::Processor&>(env.executor)),
        work_(processor_, true_clock_),
        options_(std::move(options)),
        observer_(std::move(observer)),
        scope_(env.executor) {}

  Task<void> run() override {
    const std::string why_not = start();
    while (!end_ && why_not.empty()) {
      const Result<void> woken = co_await ended_.wait();
      if (!woken) co_return;
    }
    const ProgramEnded end = end_.value_or(ProgramEnded{.code = kNotStarted, .reason = why_not});
    if (system_) system_->printer.finish();
    if (system_) system_->course.tell();
    emit(env_.probe, 0, end);
    const bool starts_again = observer_ ? observer_->ended(end.code) : end.code != 0;
    if (starts_again && end.reason.empty()) co_return;
    for (;;) {
      const Result<void> woken = co_await ended_.wait();
      if (!woken) co_return;
    }
  }

  // A shell would die of the signal without passing it on, so its children get it instead.
  void request_stop() override {
    if (!system_ || end_) return;
    const Process& main = system_->processes.main();
    stopping_.clear();
    if (options_.is_shell && !main.has_executed && has_default_action(main, SIGTERM))
      for (const auto& each : system_->processes.all())
        if (each->parent == main.id && send_signal(*each, nullptr, SIGTERM))
          stopping_.push_back(each.get());
    if (stopping_.empty()) send(SIGTERM);
  }
  void pause_thread(const sim::ThreadPause& pause) override {
    pauses_.add(pause, processor_.local_time());
  }
  void send(int signal) {
    if (system_ && !end_) send_signal(system_->processes.main(), nullptr, signal);
  }

 private:
  // Starts the process. Returns why it failed, or an empty string.
  std::string start() {
    const auto random = [this] { return env_.random.next(stream_id("guest")); };
    const auto ticks = [this] { return static_cast<uint64_t>(system_->clock.monotonic_ns()) * 2; };
    auto started = Tracer::start(options_.command, all_held_calls(options_), {random, ticks});
    if (!started) return started.error().detail;
    tracer_ = std::move(*started);
    system_ = std::make_unique<System>(env_, options_, *tracer_, observer_.get());
    system_->on_thread = [this](Thread& thread) { scope_.spawn(live(&thread)); };
    Thread& first = system_->processes.begin(tracer_->first_thread());
    const auto open = [&](int descriptor, std::unique_ptr<File> file) {
      first.process.descriptors.set(descriptor, system_->files.add(std::move(file)), false);
    };
    open(0, std::make_unique<TextFile>(std::string()));
    open(1, std::make_unique<OutputFile>(
                [this, print = observed(system_->printer.output())](std::string_view text) {
                  if (!options_.on_output || options_.on_output(text)) print(text);
                }));
    open(2, std::make_unique<OutputFile>(observed(system_->printer.errors())));
    scope_.spawn(live(&first));
    return {};
  }

  std::function<void(std::string_view)> observed(std::function<void(std::string_view)> print) {
    return [this, print = std::move(print)](std::string_view text) {
      if (options_.on_printed) options_.on_printed(text);
      if (options_.brakes_loops) floods_.note(text, processor_.local_time());
      print(text);
    };
  }

  // Returns the result of the call, which is complete if it has changed a name.
  int64_t report_files(Caller& caller, int64_t result) const {
    const std::optional<size_t> path =
        options_.on_name_changed ? changed_path_of(caller.call()) : std::nullopt;
    if (path && result == kKernelDoesIt) result = caller.perform(caller.call());
    if (path && result >= 0) options_.on_name_changed(caller.memory().text(caller.arg(*path)));
    if (result == -EMFILE && options_.on_no_descriptor) options_.on_no_descriptor();
    return result;
  }

  void end(int code, std::string reason) {
    end_ = ProgramEnded{.code = code, .reason = std::move(reason)};
    ended_.notify_all();
  }

  void give_up(const std::string& reason) {
    if (options_.on_stuck) options_.on_stuck(reason);
    end(kGivenUp, reason);
  }

  // Lets all guests use the files that the last call has copied. If a copy has failed, stops the
  // simulation and returns false.
  bool use_copies() {
    if (options_.overlay == nullptr) return true;
    Copies& copies = options_.overlay->copies;
    copies.announce();
    const std::optional<Copies::Failure>& failure = copies.failure();
    if (failure) processor_.kernel().stop(options_.describe_copy_failure(*failure));
    return !failure;
  }

  Task<void> live(Thread* thread) {
    Duration spun;  // how long the thread has only read clocks, without the slowdown
    while (!end_ && !thread->process.end_status && !is_halted()) {
      if (const std::string why = spins_.why_stuck(); !why.empty()) co_return give_up(why);
      if (!std::exchange(thread->keeps_turn, false))
        system_->clock.show(tracer_->clocks(),
                            /*holds_reads=*/pauses_.is_waiting() && spun <= kClockReadsFree);
      const Stop stop = tracer_->run(thread->real, options_.is_interrupted);
      Duration reading = system_->clock.take_back(tracer_->clocks());
      switch (stop) {
        case Stop::kCall: {
          thread->call = tracer_->call();
          const Duration slow = slow_reads(*thread, spun);
          spun = reads_clock(thread->call.number) ? spun + std::max(reading, options_.call_time)
                                                  : Duration{};
          if (options_.brakes_loops)
            reading = reading + throttle(*thread, reading);
          else if (spun > kClockReadsFree)
            reading = slow_down(*thread, reading, spun);
          const bool goes_on = co_await serve(thread, processor_.local_time() + reading + slow);
          if (!goes_on) co_return look_for_end();
          break;
        }
        case Stop::kEnd: end_process(*system_, *thread); co_return look_for_end();
        case Stop::kStuck:
          if (options_.is_interrupted && options_.is_interrupted())
            co_return processor_.kernel().stop("interrupted");
          co_return give_up(tracer_->stuck());
      }
    }
  }

  // Returns the time that slow reads have added to the thread's turn. If each read is a held call,
  // `spun` counts them.
  Duration slow_reads(const Thread& thread, Duration spun) const {
    const ClockPage* const page = tracer_->clocks();
    if (page != nullptr && page->reads > 0) return {page->slow_ns};
    const int64_t reads = spun.ns / std::max<int64_t>(options_.call_time.ns, 1);
    return reads_clock(thread.call.number) && is_slow_read(reads) ? options_.slow_read : Duration{};
  }

  // Returns how long these reads take for a thread that has spun on the clock for this long.
  Duration slow_down(Thread& thread, Duration reading, Duration spun) {
    thread.looks.in_vain += static_cast<int>(reading.ns / GuestClock::kReadPriceNs);
    const Duration time = reading * std::min(spun.ns / kClockSlowdownStep.ns, kClockSlowdownMax);
    count_look(thread, /*has_found=*/false, time);
    return time;
  }

  // Returns how long the thread must wait because it has read the clock too often.
  Duration throttle(Thread& thread, Duration reading) {
    const Instant now = processor_.local_time();
    const int64_t reads =
        reading.ns / GuestClock::kReadPriceNs + (reads_clock(thread.call.number) ? 1 : 0);
    thread.reads_paid_at = std::max(thread.reads_paid_at, now) + kBrakedRead * reads;
    const Duration wait = thread.reads_paid_at - now - kBrakedRead * kReadsOfBurst;
    if (wait.ns <= 0) return {};
    thread.looks.in_vain += static_cast<int>(reads);
    count_look(thread, /*has_found=*/false, wait);
    return wait;
  }

  // Checks whether the first process has ended, which ends the guest, as in a container. It also
  // ends with the last of the processes that got SIGTERM in place of a shell.
  void look_for_end() {
    std::optional<int> status = system_->processes.main().end_status;
    const auto has_ended = [](const Process* each) { return each->end_status.has_value(); };
    if (!stopping_.empty() && std::ranges::all_of(stopping_, has_ended))
      status = stopping_.back()->end_status;
    if (status && !end_) end(exit_code_of(*status), {});
  }

  // Answers the thread's call. The thread resumes no earlier than `earliest`, or at once if it
  // keeps its turn. Returns false if the thread is over.
  Task<bool> serve(Thread* thread, Instant earliest) {
    const bool is_question = asks_about_path(thread->call.number);
    thread->path_questions = is_question ? thread->path_questions + 1 : 0;
    Caller caller{.system = *system_,
                  .thread = *thread,
                  .keeps_turn = is_question && thread->path_questions < kPathQuestionsMax};
    const bool can_fail = options_.disk != nullptr && options_.disk->can_fail();
    const AnsweredCall& call =
        *find_call(thread->call, can_fail && caller.file_as<KernelFile>() != nullptr);
    const auto effect = options_.reports_effects ? file_effect_of(caller) : std::nullopt;
    if (effect) observer_->on_effect(*effect, /*is_after=*/false);
    if (is_halted()) co_return false;
    const Instant began = processor_.kernel().now();
    int64_t result = 0;
    if (call.wait != nullptr)
      result = co_await call.wait(caller);
    else if (call.answer != nullptr)
      result = call.answer(caller);
    else
      result = system_->refuse(std::string(call.name), std::string(call.advice));
    if (!use_copies()) co_return false;
    result = report_files(caller, result);
    if (system_->course.lists_calls()) list_call(*thread, call, result);
    const Duration least = spins_.note_call(caller, result, processor_.kernel().now() > began);
    thread->keeps_turn = caller.keeps_turn && least == Duration{};
    if (!thread->keeps_turn)
      system_->course.note(thread->id, thread->call.number, result, caller.digest);
    if (end_ || thread->process.end_status || result == kThreadIsOver) co_return false;
    if (effect && result == kKernelDoesIt) result = caller.perform(caller.call());
    if (effect && result == 0) observer_->on_effect(*effect, /*is_after=*/true);
    if (result == kInterrupted)
      tracer_->answer_interrupted(thread->real);
    else if (result != kKernelDoesIt)
      tracer_->answer(thread->real, result);
    if (thread->keeps_turn) co_return true;
    if (const auto pause = pauses_.pass(*thread, call.name, processor_.local_time()))
      co_await hold(*pause);
    // Yield: other ready fibers may run first, and pending input can arrive.
    const Duration time = std::max(
        options_.call_time + pause_after(*thread, result, least) + floods_.take_delay(), least);
    const Instant next = std::max(processor_.local_time() + time, earliest);
    spins_.note_turn(caller, next - processor_.local_time());
    const Result<void> yielded = co_await work_.sleep_until(next);
    co_return yielded.has_value();
  }

  // Looks now and then whether the fault has been healed early.
  Task<void> hold(sim::ThreadPause pause) {
    const Instant until = processor_.local_time() + pause.length;
    while (processor_.local_time() < until && !pause.is_over()) {
      const Result<void> slept =
          co_await work_.sleep_until(std::min(until, processor_.local_time() + milliseconds(100)));
      if (!slept) co_return;
    }
  }

  bool is_halted() const { return observer_ && observer_->is_halted(); }

  void list_call(const Thread& thread, const AnsweredCall& call, int64_t result) {
    const std::string text =
        std::string(call.name) + "(" + std::to_string(thread.call.args[0]) + ")";
    system_->course.list((env_.clock.now() - Instant{}).ns, thread.id, text, result);
  }

  Duration pause_after(Thread& thread, int64_t result, Duration least) {
    const bool looks = looks_for_events(thread.call.number);
    if (looks || least > Duration{}) count_look(thread, looks && result != 0);
    const int64_t wakeups = count_own_wakeups(thread, looks && result > 0);
    if (looks && wakeups % kVainLooksMin == kVainLooksMin - 1) report_busy(thread);
    if (looks && wakeups > kOwnWakeupsFree) return milliseconds(1);
    const bool is_idle = result == -EAGAIN || (result == 0 && looks);
    thread.idle_looks = is_idle ? std::min(thread.idle_looks + 1, kIdleLooksMax) : 0;
    if (thread.idle_looks <= kIdleLooksFree) return {};
    return microseconds(int64_t{1} << (thread.idle_looks - kIdleLooksFree));
  }

  // Returns how often the thread has written to an eventfd without doing anything else in between.
  int64_t count_own_wakeups(Thread& thread, bool is_woken) {
    const int64_t call = thread.call.number;
    const Caller caller{.system = *system_, .thread = thread};
    const bool is_of_counter =
        (call == SYS_read || call == SYS_write) && caller.file_as<CounterFile>() != nullptr;
    if (is_of_counter || is_woken || reads_clock(call))
      return own_wakeups_[thread.id] += call == SYS_write ? 1 : 0;
    own_wakeups_.erase(thread.id);
    return 0;
  }

  void report_busy(const Thread& thread) {
    emit(env_.probe, 0, history::ThreadBusy{.thread = thread_name(thread)});
  }

  void count_look(Thread& thread, bool has_found, Duration time = milliseconds(1)) {
    const Instant now = env_.clock.now();
    PollCounts& looks = thread.looks;
    if (now - looks.since >= kLooksCounted) {
      if (looks.in_vain >= kVainLooksMin && looks.in_vain >= kVainLooksShare * looks.found) {
        emit(env_.probe, 0, PolledInVain{.times = looks.in_vain});
        if (looks.spent >= kLooksCounted / 2) report_busy(thread);
      }
      looks = {.since = now};
    }
    looks.spent = looks.spent + time;
    ++(has_found ? looks.found : looks.in_vain);
  }

  Env& env_;
  // Threads need the same time to run, whatever their machine's clock shows.
  const sim::NodeClock true_clock_{{}};
  sim::Processor& processor_;
  sim::SimTimers work_;
  std::map<int32_t, int64_t> own_wakeups_;  // by thread
  const Options options_;
  const std::unique_ptr<GuestObserver> observer_;
  std::unique_ptr<Tracer> tracer_;
  std::unique_ptr<System> system_;
  std::optional<ProgramEnded> end_;
  std::vector<const Process*> stopping_;
  ThreadPauses pauses_;
  FloodBrake floods_;
  SpinWatch spins_;
  Notifier ended_;
  Scope scope_;  // last member: its tasks use the others
};

}  // namespace

std::unique_ptr<sim::Program> make_guest_program(Env& env, Options options,
                                                 std::unique_ptr<GuestObserver> observer) {
  return std::make_unique<GuestProgram>(env, std::move(options), std::move(observer));
}

void signal_guest(sim::Program& program, int signal) {
  static_cast<GuestProgram&>(program).send(signal);
}

}  // namespace faultline::guest
