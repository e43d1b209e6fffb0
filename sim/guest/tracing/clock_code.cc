// SPDX-License-Identifier: Apache-2.0
// The code that guests run in place of the vDSO, and in place of the start of syscall(). The
// functions in the section guest_clock are copied into the guest, so they may refer only to their
// arguments and the shared page.
#include <errno.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>

#include "sim/guest/tracing/shared_pages.h"

extern "C" {
extern const char __start_guest_clock[];  // NOLINT: the linker's names
extern const char __stop_guest_clock[];   // NOLINT
}

#define IN_GUEST extern "C" [[gnu::section("guest_clock"), gnu::noinline, gnu::used]]
#define PART_OF_IT [[gnu::always_inline]] inline

namespace faultline::guest {
namespace {

constexpr int64_t kSecondNs = 1'000'000'000;

PART_OF_IT long ask_kernel(long number, long first, void* second) {
  long result = number;
  asm volatile("syscall" : "+a"(result) : "D"(first), "S"(second) : "rcx", "r11", "memory");
  return result;
}

PART_OF_IT volatile ClockPage* clock_page() {
  return reinterpret_cast<volatile ClockPage*>(kClockPageAddress);
}

PART_OF_IT bool take_read() {
  volatile ClockPage* page = clock_page();
  if (page->reads_left <= 0) return false;
  page->reads_left = page->reads_left - 1;
  const int64_t slow_ns = is_slow_read(page->reads) ? page->slow_price_ns : 0;
  page->reads = page->reads + 1;
  page->slow_ns = page->slow_ns + slow_ns;
  page->monotonic_ns = page->monotonic_ns + page->price_ns + slow_ns;
  page->wall_ns = page->wall_ns + page->price_ns + slow_ns;
  return true;
}

}  // namespace

IN_GUEST int guest_clock_read(int clock, timespec* to) {
  // All clocks except the CPU time of threads and processes.
  constexpr unsigned long kKnown = 0b11110011;
  constexpr unsigned long kWall = 0b00100001;
  const auto which = static_cast<unsigned>(clock);
  if (which > 7 || (kKnown >> which & 1) == 0 || !take_read())
    return static_cast<int>(ask_kernel(SYS_clock_gettime, clock, to));
  const int64_t ns = (kWall >> which & 1) != 0 ? clock_page()->wall_ns : clock_page()->monotonic_ns;
  to->tv_sec = ns / kSecondNs;
  to->tv_nsec = ns % kSecondNs;
  return 0;
}

IN_GUEST int guest_time_of_day(timeval* to, void* zone) {
  if (to == nullptr || !take_read())
    return static_cast<int>(ask_kernel(SYS_gettimeofday, reinterpret_cast<long>(to), zone));
  const int64_t ns = clock_page()->wall_ns;
  to->tv_sec = ns / kSecondNs;
  to->tv_usec = ns % kSecondNs / 1000;
  return 0;
}

IN_GUEST long guest_seconds(long* to) {
  if (!take_read()) return ask_kernel(SYS_time, reinterpret_cast<long>(to), nullptr);
  const int64_t now = clock_page()->wall_ns / kSecondNs;
  if (to != nullptr) *to = now;
  return now;
}

IN_GUEST long guest_processor(unsigned* processor, unsigned* node) {
  if (processor != nullptr) *processor = 0;
  if (node != nullptr) *node = 0;
  return 0;
}

// Replaces getrandom() of the vDSO. It fails, so callers make the system call.
IN_GUEST long guest_no_chance() { return -ENOSYS; }

static_assert(SYS_gettid == 186 && kThreadNumberOffset == 0x2d0, "as in guest_syscall()");

// Called by the first instructions of syscall(), which it replaces: see thread_number.cc. Answers
// gettid() and returns to the caller of syscall(); for all other calls, returns to syscall().
IN_GUEST [[gnu::naked]] void guest_syscall() {
  asm("cmp $186, %edi\n"
      "jne 1f\n"
      "add $8, %rsp\n"
      "mov %fs:0x2d0, %eax\n"
      "ret\n"
      "1: mov %rdi, %rax\n"
      "mov %rsi, %rdi\n"
      "mov %rdx, %rsi\n"
      "mov %rcx, %rdx\n"
      "ret\n");
}

std::string clock_code() { return {__start_guest_clock, __stop_guest_clock}; }

int64_t stand_in_for(std::string_view function) {
  const auto place = [](auto* code) {
    return reinterpret_cast<const char*>(code) - __start_guest_clock;
  };
  if (function == "__vdso_clock_gettime") return place(&guest_clock_read);
  if (function == "__vdso_gettimeofday") return place(&guest_time_of_day);
  if (function == "__vdso_time") return place(&guest_seconds);
  if (function == "__vdso_getcpu") return place(&guest_processor);
  if (function == "__vdso_getrandom") return place(&guest_no_chance);
  if (function == "syscall") return place(&guest_syscall);
  return -1;
}

}  // namespace faultline::guest
