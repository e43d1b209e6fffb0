// SPDX-License-Identifier: Apache-2.0
// NamedPipes: the named pipes (FIFOs) that a guest has open. The kernel keeps only their names; the
// bytes pass through the simulator, so they reach only the guest's own processes.
#pragma once

#include <map>
#include <string>
#include <utility>

#include <sys/types.h>

#include "sim/guest/files/pipe_file.h"

namespace faultline::guest {

class NamedPipes {
 public:
  NamedPipes() = default;
  NamedPipes(const NamedPipes&) = delete;
  ~NamedPipes();

  // Returns the pipe at this path of the simulator, or null if no named pipe is there. It is valid
  // until the next call, and for as long as an end is open.
  PipeDirection* find(const std::string& path, bool follows_link);

 private:
  struct Pipe {
    PipeDirection way;
    int inode = -1;  // a descriptor, so that the kernel cannot reuse the number of a deleted pipe
  };
  std::map<std::pair<dev_t, ino_t>, Pipe> pipes_;
};

}  // namespace faultline::guest
