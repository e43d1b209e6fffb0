// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/read_files.h"

#include <filesystem>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "broker/base/hash.h"
#include "broker/history/programs.h"

namespace faultline::guest {
namespace {

// Returns whether the contents change all the time, so that a digest is useless.
bool is_of_machine(const std::string& path) {
  return path.starts_with("/proc/") || path.starts_with("/sys/") || path.starts_with("/dev/");
}

}  // namespace

// Returns a path at which the user finds the file, or an empty string if the run has created it. It
// does not depend on where the working directory is.
std::string ReadFiles::name_of(const std::string& path, const std::string& real) const {
  std::error_code error;
  const std::string file = std::filesystem::canonical(real, error);
  const auto is_private = [&](const std::string& each) {
    return options_.overlay != nullptr
               ? options_.overlay->is_of_run(each)
               : !options_.folder.empty() && is_within(each, options_.folder);
  };
  if (error || is_private(file)) return {};
  const std::string& name = path.starts_with('/') && !is_private(real) ? path : file;
  const std::string& from = options_.reported_from;
  return !from.empty() && name.starts_with(from + "/") ? name.substr(from.size() + 1) : name;
}

void ReadFiles::note(const std::string& path, const std::string& real) {
  if (is_of_machine(path) || !noted_.insert(path).second) return;
  const std::string name = name_of(path, real);
  if (name.empty()) return;
  const int file = ::open(real.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return;
  struct stat status{};
  if (fstat(file, &status) == 0 && S_ISREG(status.st_mode)) {
    history::FileRead opened{.path = name, .size = status.st_size, .digest = 0};
    const auto size = static_cast<size_t>(status.st_size);
    void* const bytes =
        size > 0 ? mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0) : MAP_FAILED;
    if (bytes != MAP_FAILED) {
      opened.digest = hash64({static_cast<const uint8_t*>(bytes), size});
      munmap(bytes, size);
    }
    emit(probe_, 0, opened);
  }
  ::close(file);
}

}  // namespace faultline::guest
