// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/temporary_folder.h"

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "broker/runtime/system_error.h"

namespace faultline {

Result<TemporaryFolder> TemporaryFolder::create(const std::string& prefix, std::string parent) {
  std::error_code error;
  if (parent.empty()) parent = std::filesystem::temp_directory_path(error);
  if (error) return fail_errno("use the folder in TMPDIR", error.value());
  std::string name = std::filesystem::canonical(parent, error) / (prefix + "XXXXXX");
  if (error) return fail_errno("create a folder in " + parent, error.value());
  if (::mkdtemp(name.data()) == nullptr) return fail_errno("create a folder in " + parent);
  TemporaryFolder folder;
  folder.path_ = std::move(name);
  return folder;
}

void TemporaryFolder::delete_if_killed() {
  int ends[2] = {-1, -1};
  if (::pipe2(ends, O_CLOEXEC) != 0) return;
  // The first attempt can fail while children that die with this process still write.
  constexpr const char* kScript = R"(trap '' HUP INT TERM; exec >/dev/null 2>&1; read -r _
rm -rf "$0" || { sleep 1; rm -rf "$0"; })";
  std::string words[] = {"/bin/sh", "-c", kScript, path_};
  char* const arguments[] = {words[0].data(), words[1].data(), words[2].data(), words[3].data(),
                             nullptr};
  char* const no_variables[] = {nullptr};
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, ends[0], STDIN_FILENO);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);  // it survives a kill of the group
  if (::posix_spawn(&cleaner_, arguments[0], &files, &attributes, arguments, no_variables) != 0)
    cleaner_ = 0;
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  ::close(ends[0]);
  lifeline_ = ends[1];
}

TemporaryFolder::~TemporaryFolder() {
  std::error_code ignored;
  if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
  if (cleaner_ > 0) ::kill(cleaner_, SIGKILL);
  while (cleaner_ > 0 && ::waitpid(cleaner_, nullptr, 0) < 0 && errno == EINTR) {
  }
  if (lifeline_ >= 0) ::close(lifeline_);
}

}  // namespace faultline
