// SPDX-License-Identifier: Apache-2.0
// OneProcessor: pins the simulator to one processor while it has guests, which inherit the setting.
// They take turns anyway, and switching between them on one processor is twice as fast as between
// two. It prefers a processor that no other simulator has claimed, because a pinned run stays for
// minutes.
#pragma once

#include <string>

#include <fcntl.h>
#include <sched.h>
#include <sys/file.h>
#include <unistd.h>

namespace faultline::guest {

class OneProcessor {
 public:
  OneProcessor() {
    Pin& pin = shared();
    if (pin.users++ > 0) return;
    const int here = sched_getcpu();
    if (here < 0 || sched_getaffinity(0, sizeof pin.before, &pin.before) != 0) return;
    int chosen = here;
    for (int step = 0; step < CPU_SETSIZE && pin.claim < 0; ++step) {
      const int each = (here + step) % CPU_SETSIZE;
      if (CPU_ISSET(each, &pin.before)) pin.claim = claim(each);
      if (pin.claim >= 0) chosen = each;
    }
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(chosen, &one);
    pin.is_set = sched_setaffinity(0, sizeof one, &one) == 0;
  }
  ~OneProcessor() {
    Pin& pin = shared();
    if (--pin.users > 0) return;
    if (pin.is_set) sched_setaffinity(0, sizeof pin.before, &pin.before);
    if (pin.claim >= 0) ::close(pin.claim);
    pin = {};
  }
  OneProcessor(const OneProcessor&) = delete;

 private:
  struct Pin {
    int users = 0;
    int claim = -1;
    cpu_set_t before{};
    bool is_set = false;
  };
  static Pin& shared() {
    static Pin pin;
    return pin;
  }

  // Returns a descriptor with an advisory lock on the processor, or -1.
  static int claim(int processor) {
    const std::string path = "/sys/devices/system/cpu/cpu" + std::to_string(processor);
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0 || ::flock(descriptor, LOCK_EX | LOCK_NB) == 0) return descriptor;
    ::close(descriptor);
    return -1;
  }
};

}  // namespace faultline::guest
