// SPDX-License-Identifier: Apache-2.0
// Cases for processes and signals.
#include <array>
#include <cerrno>
#include <cstdlib>
#include <string>
#include <thread>

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/select.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/sim/guest/guest_cases.h"

extern char** environ;  // NOLINT: POSIX names it so

namespace faultline::guest_cases {
namespace {

std::string read_all(int file) {
  std::string text;
  std::array<char, 64> piece{};
  for (ssize_t got = 1; got > 0;) {
    got = read(file, piece.data(), piece.size());
    if (got < 0 && errno == EINTR)
      got = 1;
    else if (got > 0)
      text.append(piece.data(), static_cast<size_t>(got));
  }
  return text;
}

void children() {
  std::array<int, 2> ends{};
  (void)!pipe(ends.data());
  const pid_t child = fork();
  if (child == 0) {
    (void)!write(ends[1], "from the child", 14);
    usleep(20'000);
    _exit(getppid() > 1 ? 7 : 8);
  }
  close(ends[1]);
  say("text", static_cast<int64_t>(read_all(ends[0]).size()));
  int status = 0;
  say("waited", waitpid(child, &status, 0) == child);
  say("code", WEXITSTATUS(status));
  say("none left", waitpid(-1, &status, 0) < 0 && errno == ECHILD);
}

// Replaces the standard output by a pipe, as shells and Python's subprocess do.
void programs() {
  std::array<int, 2> ends{};
  (void)!pipe2(ends.data(), O_CLOEXEC);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  say("action", posix_spawn_file_actions_adddup2(&actions, ends[1], 1));
  std::array<char*, 4> words{const_cast<char*>("sh"), const_cast<char*>("-c"),
                             const_cast<char*>("echo one | cat; echo \"$(echo two)\"; exit 3"),
                             nullptr};
  pid_t child = 0;
  say("spawn", posix_spawnp(&child, "sh", &actions, nullptr, words.data(), environ));
  close(ends[1]);
  say("text", read_all(ends[0]) == "one\ntwo\n");
  int status = 0;
  say("waited", waitpid(child, &status, 0) == child);
  say("code", WEXITSTATUS(status));
  say("missing", posix_spawnp(&child, "there is none", nullptr, nullptr, words.data(), environ));
  const int kept = dup(1);
  const int file = open("/dev/null", O_WRONLY);
  dup2(file, 1);
  say("unseen", 1);
  dup2(kept, 1);
  say("seen", 1);
  say("system", WEXITSTATUS(std::system("exit 5")));
}

void signal_files() {
  sigset_t wanted;
  sigemptyset(&wanted);
  sigaddset(&wanted, SIGTERM);
  sigprocmask(SIG_BLOCK, &wanted, nullptr);
  const int file = signalfd(-1, &wanted, SFD_NONBLOCK | SFD_CLOEXEC);
  signalfd_siginfo told{};
  say("none", read(file, &told, sizeof told) < 0 && errno == EAGAIN);
  const pid_t child = fork();
  if (child == 0) {
    usleep(20'000);
    _exit(kill(getppid(), SIGTERM));
  }
  pollfd ready{.fd = file, .events = POLLIN, .revents = 0};
  say("ready", poll(&ready, 1, 5000));
  say("size", read(file, &told, sizeof told));
  say("signal", told.ssi_signo);
  waitpid(child, nullptr, 0);
}

volatile sig_atomic_t signals = 0;  // NOLINT: what a handler may touch

void count_signal(int) { signals = signals + 1; }

void interrupts() {
  struct sigaction action{};
  action.sa_handler = &count_signal;
  sigaction(SIGALRM, &action, nullptr);
  const itimerval soon{.it_interval = {}, .it_value = {.tv_sec = 0, .tv_usec = 30'000}};
  setitimer(ITIMER_REAL, &soon, nullptr);
  say("interrupted", usleep(500'000) < 0 && errno == EINTR);
  say("signals", signals);
  action.sa_flags = SA_RESTART;
  sigaction(SIGALRM, &action, nullptr);
  std::array<int, 2> ends{};
  (void)!pipe(ends.data());
  setitimer(ITIMER_REAL, &soon, nullptr);
  const pid_t child = fork();
  if (child == 0) {
    usleep(90'000);
    (void)!write(ends[1], "x", 1);
    pause();
  }
  char byte = 0;
  say("read goes on", read(ends[0], &byte, 1));
  say("signals", signals);
  say("kill", kill(child, SIGTERM));
  int status = 0;
  waitpid(child, &status, 0);
  say("by signal", WTERMSIG(status));
  raise(SIGALRM);
  say("signals", signals);

  sigset_t alarm;
  sigset_t before;
  sigemptyset(&alarm);
  sigaddset(&alarm, SIGALRM);
  sigprocmask(SIG_BLOCK, &alarm, &before);
  const timespec second{.tv_sec = 1, .tv_nsec = 0};
  setitimer(ITIMER_REAL, &soon, nullptr);
  say("pselect", pselect(0, nullptr, nullptr, nullptr, &second, &before) < 0 && errno == EINTR);
  raise(SIGALRM);
  say("signals", signals);
  say("ppoll", ppoll(nullptr, 0, &second, &before) < 0 && errno == EINTR);
  setitimer(ITIMER_REAL, &soon, nullptr);
  epoll_event event{};
  say("epoll_pwait", epoll_pwait(epoll_create1(0), &event, 1, 1000, &before) < 0 && errno == EINTR);
  raise(SIGALRM);
  say("blocked again", signals);
  sigaction(SIGTTIN, &action, nullptr);
  raise(SIGTTIN);
  say("with a handler, it does not stop", signals);
}

// Waits for signals as daemons do.
void awaited() {
  sigset_t wanted;
  sigemptyset(&wanted);
  sigaddset(&wanted, SIGTERM);
  sigaddset(&wanted, SIGCHLD);
  sigprocmask(SIG_BLOCK, &wanted, nullptr);
  const timespec soon{.tv_sec = 0, .tv_nsec = 20'000'000};
  say("nothing", sigtimedwait(&wanted, nullptr, &soon) < 0 && errno == EAGAIN);
  raise(SIGTERM);
  say("sent before", sigtimedwait(&wanted, nullptr, &soon));
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child == 0) {
    usleep(30'000);
    kill(parent, SIGTERM);
    usleep(30'000);
    _exit(0);
  }
  int signal = 0;
  say("wait", sigwait(&wanted, &signal));
  say("sent", signal);
  say("wait", sigwait(&wanted, &signal));
  say("the child has ended", signal);
}

// A writer to a pipe without a reader is killed silently.
void broken_pipe() {
  const int status = std::system("(while echo y; do :; done) 2>&1 | head -2");
  say("status", status);
  std::array<int, 2> ends{};
  (void)!pipe(ends.data());
  const pid_t child = fork();
  if (child == 0) {
    close(ends[0]);
    usleep(20'000);
    (void)!write(ends[1], "x", 1);
    _exit(1);
  }
  close(ends[0]);
  int ended = 0;
  waitpid(child, &ended, 0);
  say("by signal", WTERMSIG(ended));
}

// A signal that ends a process ends all its threads, whichever of them receives it.
void killed_threads() {
  for (const int signal : {SIGKILL, SIGTERM}) {
    const pid_t child = fork();
    if (child == 0) {
      std::thread waiting([] { pause(); });
      pause();
    }
    usleep(20'000);
    say("kill", kill(child, signal));
    int ended = 0;
    say("waited", waitpid(child, &ended, 0) == child);
    say("by signal", WTERMSIG(ended));
  }
}

void named_pipes() {
  // The inode gives a name that no other run has. mkdtemp() would make a varying number of calls,
  // because it derives its names from an address on the stack.
  struct stat unique{};
  fstat(open("/tmp", O_TMPFILE | O_RDWR, 0600), &unique);
  const std::string path = "/tmp/guest-pipe-" + std::to_string(unique.st_ino);
  const auto open_as = [&](int flags) { return open(path.c_str(), flags, 0600); };
  const auto events = [](int file) {
    pollfd polled{file, POLLIN, 0};
    poll(&polled, 1, 0);
    return polled.revents & (POLLHUP | POLLERR);
  };
  say("made", mkfifo(path.c_str(), 0600));
  say("exists", open_as(O_WRONLY | O_CREAT | O_EXCL) < 0 && errno == EEXIST);
  say("no reader", open_as(O_WRONLY | O_NONBLOCK) < 0 && errno == ENXIO);
  const int early = open_as(O_RDONLY | O_NONBLOCK);
  say("before a writer", events(early));
  const std::array<int, 2> writers{open_as(O_WRONLY), open_as(O_WRONLY | O_CREAT | O_TRUNC)};
  for (const int writer : writers) {
    say("written", write(writer, "lost", 4));
    close(writer);
    say("after a writer", events(early));
  }
  close(early);
  for (const int first : {O_RDONLY, O_WRONLY}) {
    const auto use = [&](int access) {
      const int end = open_as(access);
      if (access == O_RDONLY) say("read", static_cast<int64_t>(read_all(end).size()));
      if (access == O_WRONLY) (void)!write(end, "hello", 5);
      close(end);
    };
    std::thread waiting(use, first);
    usleep(20'000);
    use(first == O_RDONLY ? O_WRONLY : O_RDONLY);
    waiting.join();
  }
  struct sigaction action{};
  action.sa_handler = [](int) {};
  sigaction(SIGALRM, &action, nullptr);
  ualarm(50'000, 0);
  say("interrupted", open_as(O_RDONLY) < 0 && errno == EINTR);
  say("no reader is left", open_as(O_WRONLY | O_NONBLOCK) < 0 && errno == ENXIO);
  const int both = open_as(O_RDWR);
  say("to itself", write(both, "old", 3));
  unlink(path.c_str());
  mkfifo(path.c_str(), 0600);
  say("another pipe", open_as(O_WRONLY | O_NONBLOCK) < 0 && errno == ENXIO);
  unlink(path.c_str());
}

void watches() {
  const int file = inotify_init1(IN_NONBLOCK);
  const int watch = inotify_add_watch(file, "/usr", IN_DELETE_SELF);
  say("watch", watch);
  say("the same", inotify_add_watch(file, "/usr/bin/..", IN_DELETE_SELF));
  say("another", inotify_add_watch(file, "/usr/bin", IN_DELETE_SELF));
  say("missing", inotify_add_watch(file, "/there/is/none", IN_MODIFY) < 0 && errno == ENOENT);
  inotify_event event{};
  say("silent", read(file, &event, sizeof event) < 0 && errno == EAGAIN);
  fcntl(file, F_SETFL, 0);
  std::thread reading([file, to = &event] { (void)!read(file, to, sizeof *to); });
  usleep(20'000);
  say("removed", inotify_rm_watch(file, watch));
  reading.join();
  say("woken", event.wd == watch && event.mask == IN_IGNORED);
  say("not twice", inotify_rm_watch(file, watch) < 0 && errno == EINVAL);
}

constexpr Case kCases[] = {{"named_pipes", &named_pipes},
                           {"watches", &watches},
                           {"children", &children},
                           {"programs", &programs},
                           {"signal_files", &signal_files},
                           {"interrupts", &interrupts},
                           {"awaited", &awaited},
                           {"broken_pipe", &broken_pipe},
                           {"killed_threads", &killed_threads}};

}  // namespace

std::span<const Case> process_cases() { return kCases; }

}  // namespace faultline::guest_cases
