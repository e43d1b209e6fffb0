// SPDX-License-Identifier: Apache-2.0
// Inodes: the inode numbers that guests see. A file gets its number when a guest first looks at it,
// from the name that the guest has used. So numbers depend neither on the real file system nor on
// the directories above. They survive a rename, and are never reused.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include <sys/stat.h>

namespace faultline::guest {

class Inodes {
 public:
  // Replaces the real device and inode number. `path` is empty for a descriptor.
  void correct(struct stat& status, std::string_view path);
  void correct(struct statx& status, std::string_view path);

  bool knows(const struct stat& real) const { return files_.contains({real.st_dev, real.st_ino}); }
  // The file has lost its last name, so the kernel may give its real number to another one.
  void note_deleted(const struct stat& real);
  // A file may have been created at this real path.
  void note_opened(const std::string& real);

 private:
  using FileId = std::pair<dev_t, ino_t>;
  struct File {
    uint64_t number = 0;
    bool is_deleted = false;
  };
  uint64_t number_of(FileId id, bool has_name, std::string_view path);

  std::map<FileId, File> files_;
  std::map<uint64_t, uint64_t> namesakes_;  // by the hash of a name
};

}  // namespace faultline::guest
