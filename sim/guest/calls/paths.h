// SPDX-License-Identifier: Apache-2.0
// Paths: maps a guest's /tmp to a directory of its own, except for what the guest must see in the
// real /tmp: for example the program itself, if it was written there. Other directories can be
// mounted, so that the guest finds them at the same place on every machine.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace faultline::guest {

inline bool is_within(std::string_view path, std::string_view folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

struct Mount {
  std::string guest;  // the path that the guest uses
  std::string real;
};

class Paths {
 public:
  // `folder` is the real directory that serves as /tmp; if it is empty, only `mounts` are mapped.
  // `shown` lists real directories below /tmp that stay visible.
  Paths(std::string folder, std::vector<std::string> shown, std::vector<Mount> mounts = {});

  // Both return unrelated paths unchanged.
  std::string to_real(std::string_view path) const;
  std::string to_guest(std::string_view path) const;
  // Returns whether this real path belongs to the guest's own /tmp.
  bool is_private(std::string_view path) const;

 private:
  const std::string folder_;
  const std::vector<std::string> shown_;
  const std::vector<Mount> mounts_;
};

}  // namespace faultline::guest
