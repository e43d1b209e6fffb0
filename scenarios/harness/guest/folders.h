// SPDX-License-Identifier: Apache-2.0
// Folders: the directories that the applications of one run have to themselves on the real machine:
// a /tmp for each, and in it a work directory that shows the files of the directory where the
// simulator was started. All are deleted with the run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "broker/base/result.h"
#include "broker/base/time.h"
#include "broker/runtime/temporary_folder.h"
#include "scenarios/harness/run/simulation.h"
#include "sim/guest/calls/overlay.h"

namespace faultline::scenarios {

class Folders {
 public:
  // `first` has the folders of the first site, if this is the second. Both sites see the same
  // changes to the user's files.
  Folders(const Scenario& whole, Folders* first);
  ~Folders();
  Folders(const Folders&) = delete;

  struct Own {
    std::string temporary;  // serves as the application's /tmp
    std::string work;       // the application's working directory
  };
  // Creates the directories on the first call for a client. A restarted client finds what it wrote.
  Result<Own> of(const std::string& client);
  // Empties the directories of `client`, and copies into them what the `others` have created in
  // theirs. If several have one name, the first counts.
  void copy_into(const std::string& client, const std::vector<std::string>& others);
  // Creates a further directory of that name beside those of the clients. Returns its real path.
  std::string beside(const std::string& name) const;
  // In real time. Everything in these directories, and whatever else the run changes, is newer.
  WallTime made_at() const { return first_.made_at_; }
  // Returns null until of() has succeeded.
  guest::Overlay* overlay() { return first_.overlay_ ? &*first_.overlay_ : nullptr; }
  ChangedFiles changed_files() const;

 private:
  Result<void> create_root();
  std::string path_of(const std::string& name) const;

  Folders& first_;                          // or this object; only its other members are used
  const std::vector<std::string> outputs_;  // changes at these paths outlive the run
  const int64_t copy_limit_;
  std::optional<guest::Overlay> overlay_;
  TemporaryFolder root_;  // empty: not created yet, or creation failed
  WallTime made_at_ = WallTime{INT64_MAX};
};

// Returns why the run stops if a file cannot be copied for the program `client`.
std::string copy_failure_text(const std::string& client, const guest::Copies::Failure& failure,
                              int64_t copy_limit);

// Returns the directories of the real /tmp that an application must see: those that contain the
// application, its interpreter and the simulator's own working directory.
std::vector<std::string> shown_in_tmp(const std::string& command, const std::string& path);

}  // namespace faultline::scenarios
