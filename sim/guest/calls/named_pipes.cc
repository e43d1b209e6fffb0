// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/named_pipes.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace faultline::guest {

std::shared_ptr<PipeDirection> NamedPipes::find(const std::string& path, bool follows_link) {
  struct stat status{};
  if (::fstatat(AT_FDCWD, path.c_str(), &status, follows_link ? 0 : AT_SYMLINK_NOFOLLOW) != 0 ||
      !S_ISFIFO(status.st_mode))
    return nullptr;
  std::weak_ptr<PipeDirection>& known = pipes_[{status.st_dev, status.st_ino}];
  if (!known.expired()) return known.lock();
  // Keeps the kernel from reusing the inode's number if the guest deletes the name.
  const int inode = ::open(path.c_str(), O_PATH | O_CLOEXEC);
  std::shared_ptr<PipeDirection> pipe(new PipeDirection, [inode](const PipeDirection* unused) {
    ::close(inode);
    delete unused;
  });
  known = pipe;
  return pipe;
}

}  // namespace faultline::guest
