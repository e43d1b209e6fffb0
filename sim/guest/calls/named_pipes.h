// SPDX-License-Identifier: Apache-2.0
// NamedPipes: the named pipes (FIFOs) that a guest has open. The kernel keeps only their names; the
// bytes pass through the simulator, so they reach only the guest's own processes.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>

#include <sys/types.h>

#include "sim/guest/files/pipe_file.h"

namespace faultline::guest {

class NamedPipes {
 public:
  // Returns the pipe at this path of the simulator, or null if no named pipe is there. A pipe loses
  // its bytes when the last pointer to it is dropped.
  std::shared_ptr<PipeDirection> find(const std::string& path, bool follows_link);

 private:
  std::map<std::pair<dev_t, ino_t>, std::weak_ptr<PipeDirection>> pipes_;
};

}  // namespace faultline::guest
