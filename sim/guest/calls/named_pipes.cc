// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/named_pipes.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace faultline::guest {

NamedPipes::~NamedPipes() {
  for (const auto& [identity, pipe] : pipes_) ::close(pipe.inode);
}

PipeDirection* NamedPipes::find(const std::string& path, bool follows_link) {
  struct stat status{};
  if (::fstatat(AT_FDCWD, path.c_str(), &status, follows_link ? 0 : AT_SYMLINK_NOFOLLOW) != 0 ||
      !S_ISFIFO(status.st_mode))
    return nullptr;
  std::erase_if(pipes_, [](const auto& each) {
    if (each.second.way.is_unused()) ::close(each.second.inode);
    return each.second.way.is_unused();
  });
  Pipe& pipe = pipes_[{status.st_dev, status.st_ino}];
  if (!std::exchange(pipe.way.is_named, true))
    pipe.inode = ::open(path.c_str(), O_PATH | O_CLOEXEC);
  return &pipe.way;
}

}  // namespace faultline::guest
