// SPDX-License-Identifier: Apache-2.0
// Overlay: keeps the names that the programs of one run create, rename or delete out of the real
// machine's directories. Mounting a file system for that would need privileges.
//
// Before its first such change, a directory gets a shadow: a directory of the run with an empty
// placeholder for each entry. From then on, paths lead through the shadow, and a placeholder leads
// to its original. So the contents of existing files are neither copied nor protected.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <sys/stat.h>

namespace faultline::guest {

// What a call does with the last name of its path.
struct PathUse {
  enum class Change : uint8_t {
    kNone,
    kCreate,   // if the name does not exist
    kReplace,  // deletes the name, or renames from or to it
  };
  bool follows_link = true;
  Change change = Change::kNone;
};

class Overlay {
 public:
  // `root` is the directory that is deleted with the run. Changes reach the real machine at the
  // paths in `kept`, below them, and at these paths with a suffix such as "-journal" or ".tmp". All
  // paths must be canonical.
  Overlay(std::string root, std::vector<std::string> kept);

  // Returns where `path` leads from the canonical directory `from`, or nothing if it meets no
  // shadow. If a shadow cannot be created, the result is a path on which every call fails.
  std::optional<std::string> resolve(const std::string& from, const std::string& path, PathUse use);
  // Returns the path by which guests reach this canonical one.
  std::string to_original(const std::string& path) const;
  // Returns whether this canonical path is deleted with the run.
  bool is_of_run(const std::string& path) const;
  bool is_kept(const std::string& path) const;
  // For two results of resolve() that a rename would replace. Returns whether the first is a
  // directory above the second, which the kernel cannot see across shadows.
  bool is_above(const std::string& upper, const std::string& lower) const;

 private:
  using Path = std::filesystem::path;
  struct Entry {
    Path name;        // in the shadow of its directory, if there is one
    Path file;        // the original if `name` is a placeholder, otherwise `name`
    mode_t mode = 0;  // 0: it does not exist
  };

  Path view_of(const Path& folder) const;
  Path original_of(const Path& folder) const;
  Path parent_of(const Path& folder) const;
  Entry find(const Path& folder, const Path& name) const;
  Path prepare_change(const Path& folder, const Path& name);
  bool make_shadow(const Path& folder);
  bool mark_placeholder(const Path& placeholder, const Path& original);

  const std::string root_;
  const std::vector<std::string> kept_;
  std::map<Path, Path> shadows_;        // by original
  std::map<Path, Path> shadowed_;       // by shadow
  std::map<Path, Path> places_;         // where the placeholder of a directory was last found
  std::vector<std::string> originals_;  // by the modification time of their placeholder
  size_t next_shadow_ = 0;
};

}  // namespace faultline::guest
