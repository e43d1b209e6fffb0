// SPDX-License-Identifier: Apache-2.0
// TemporaryFolder: a new folder that is deleted with its contents when its owner ends.
#pragma once

#include <string>
#include <utility>

#include "broker/base/result.h"

namespace faultline {

class TemporaryFolder {
 public:
  // Creates a folder whose name begins with `prefix`, in `parent` or else in TMPDIR.
  static Result<TemporaryFolder> create(const std::string& prefix = "faultline-",
                                        std::string parent = {});

  TemporaryFolder() = default;
  TemporaryFolder(TemporaryFolder&& other) noexcept { swap(other); }
  TemporaryFolder& operator=(TemporaryFolder other) noexcept {
    swap(other);
    return *this;
  }
  ~TemporaryFolder();

  // Starts a process that deletes the folder if this one crashes or is killed. Does nothing on a
  // machine without a shell.
  void delete_if_killed();

  // Returns the canonical path; empty if there is no folder.
  const std::string& path() const { return path_; }

 private:
  void swap(TemporaryFolder& other) noexcept {
    path_.swap(other.path_);
    std::swap(cleaner_, other.cleaner_);
    std::swap(lifeline_, other.lifeline_);
  }

  std::string path_;
  int cleaner_ = 0;    // that process
  int lifeline_ = -1;  // it waits until this pipe is closed
};

}  // namespace faultline
