// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/overlay.h"

#include <algorithm>
#include <deque>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

#include "sim/guest/calls/paths.h"

namespace faultline::guest {
namespace {

namespace fs = std::filesystem;

constexpr int kDepthMax = 2048;
constexpr int kLinksMax = 40;  // in one path, as on Linux
// A placeholder has this mode, and the index of its original as its time. Both survive a rename.
constexpr mode_t kPlaceholderMode = S_ISVTX | S_IRWXU;
constexpr const char* kNowhere = "/dev/null/nowhere";

void prepend_names(const fs::path& path, std::deque<fs::path>& names) {
  std::vector<fs::path> more;
  for (const fs::path& name : path.relative_path())
    if (!name.empty()) more.push_back(name);
  names.insert(names.begin(), more.begin(), more.end());
}

}  // namespace

Overlay::Overlay(std::string root, std::vector<std::string> kept)
    : root_(std::move(root)), kept_(std::move(kept)) {}

bool Overlay::is_of_run(const std::string& path) const { return is_within(path, root_); }

bool Overlay::is_kept(const std::string& path) const {
  return std::ranges::any_of(kept_, [&](const std::string& each) {
    const bool has_suffix = (path.starts_with(each + ".") || path.starts_with(each + "-")) &&
                            path.find('/', each.size()) == std::string::npos;
    return has_suffix || is_within(path, each);
  });
}

fs::path Overlay::view_of(const Path& folder) const {
  const auto found = shadows_.find(folder);
  return found == shadows_.end() ? folder : found->second;
}

fs::path Overlay::original_of(const Path& folder) const {
  const auto found = shadowed_.find(folder);
  return found == shadowed_.end() ? folder : found->second;
}

fs::path Overlay::parent_of(const Path& folder) const {
  return original_of((places_.contains(folder) ? places_.at(folder) : folder).parent_path());
}

bool Overlay::is_above(const std::string& upper, const std::string& lower) const {
  const Entry entry = find(Path(upper).parent_path(), Path(upper).filename());
  Path at = original_of(Path(lower).parent_path());
  std::error_code ignored;
  if (!S_ISDIR(entry.mode) || !at.is_absolute() || !fs::is_directory(at, ignored)) return false;
  for (int depth = 0; at != entry.file && at != "/" && depth < kDepthMax; ++depth)
    at = parent_of(at);
  return at == entry.file;
}

std::string Overlay::to_original(const std::string& path) const {
  if (!path.starts_with('/')) return path;
  std::string result;
  Path at = original_of(path);
  for (int depth = 0; at != "/" && depth < kDepthMax; ++depth, at = parent_of(at))
    result.insert(0, "/" + (places_.contains(at) ? places_.at(at) : at).filename().string());
  return result.empty() ? "/" : result;
}

Overlay::Entry Overlay::find(const Path& folder, const Path& name) const {
  const Path place = (is_kept(folder / name) ? folder : view_of(folder)) / name;
  struct stat status{};
  if (::lstat(place.c_str(), &status) != 0) return {place, place};
  const auto index = static_cast<size_t>(status.st_mtim.tv_sec);
  const bool is_placeholder = (status.st_mode & ALLPERMS) == kPlaceholderMode &&
                              index < originals_.size() && is_of_run(place);
  return {place, is_placeholder ? Path(originals_[index]) : place, status.st_mode};
}

std::optional<std::string> Overlay::resolve(const std::string& from, const std::string& path,
                                            PathUse use) {
  using enum PathUse::Change;
  if (path.empty() || (shadows_.empty() && use.change == kNone)) return std::nullopt;
  if (path.ends_with('/') && use.change == kNone) use.follows_link = true;
  std::deque<Path> names;
  prepend_names(path, names);
  Path at = path.starts_with('/') ? Path("/") : original_of(from);
  bool meets_shadow = false;
  // Only the kernel can follow the links in /proc.
  for (int links = 0; !names.empty() && !is_within(at.native(), "/proc") && links <= kLinksMax;) {
    meets_shadow |= shadows_.contains(at);
    const Path name = std::move(names.front());
    names.pop_front();
    if (name == "..") at = parent_of(at);
    if (name == "." || name == "..") {
      if (!names.empty()) continue;
      names.emplace_back(".");  // which no call can delete
      break;
    }
    const Entry entry = find(at, name);
    if (S_ISDIR(entry.mode) && entry.file != entry.name) places_[entry.file] = entry.name;
    if (S_ISLNK(entry.mode) && (!names.empty() || use.follows_link)) {
      std::error_code ignored;
      const Path target = fs::read_symlink(entry.name, ignored);
      prepend_names(target, names);
      if (target.is_absolute()) at = "/";
      ++links;
      continue;
    }
    const bool changes = use.change == kReplace || (use.change == kCreate && entry.mode == 0);
    const Path next = names.empty() && changes ? prepare_change(at, name) : entry.file;
    meets_shadow |= next != at / name;
    at = next;
    if (!S_ISDIR(entry.mode)) break;
  }
  if (!meets_shadow && !shadows_.contains(at)) return std::nullopt;
  if (use.change != kReplace || !names.empty()) at = view_of(at);
  for (const Path& name : names) at /= name;
  return at.string() + (path.ends_with('/') ? "/" : "");
}

// Returns the path at which the kernel may change this name.
fs::path Overlay::prepare_change(const Path& folder, const Path& name) {
  // The kernel rejects a change to a directory that is not writable.
  const bool needs_shadow = !is_of_run(folder) && !is_kept(folder / name) &&
                            !shadows_.contains(folder) && ::access(folder.c_str(), W_OK) == 0;
  if (needs_shadow && !make_shadow(folder)) return kNowhere;
  const Entry entry = find(folder, name);
  if (S_ISDIR(entry.mode) && entry.file != entry.name) {
    // The placeholder can be deleted or replaced only if the directory could.
    std::error_code ignored;
    if (fs::is_empty(view_of(entry.file), ignored))
      fs::remove(entry.name / "contents", ignored);
    else
      fs::create_directory(entry.name / "contents", ignored);
    mark_placeholder(entry.name, entry.file);
  }
  return entry.name;
}

bool Overlay::make_shadow(const Path& folder) {
  const Path shadow = root_ + "/.shadow " + std::to_string(next_shadow_++);
  std::error_code error;
  if (!fs::create_directory(shadow, error)) return false;
  fs::permissions(shadow, fs::status(folder, error).permissions() | fs::perms::owner_all, error);
  for (fs::directory_iterator each(folder, error), end; !error && each != end;
       each.increment(error)) {
    const Path placeholder = shadow / each->path().filename();
    std::error_code vanished;
    if (each->is_symlink(vanished)) {
      fs::copy_symlink(each->path(), placeholder, vanished);
      continue;
    }
    const int made = each->is_directory(vanished) ? ::mkdir(placeholder.c_str(), S_IRWXU)
                                                  : ::mknod(placeholder.c_str(), S_IFREG, 0);
    if (made != 0 || !mark_placeholder(placeholder, each->path())) return false;
  }
  if (error) return false;
  shadows_[folder] = shadow;
  shadowed_[shadow] = folder;
  return true;
}

bool Overlay::mark_placeholder(const Path& placeholder, const Path& original) {
  const timespec times[2] = {{}, {static_cast<time_t>(originals_.size()), 0}};
  originals_.push_back(original);
  return ::chmod(placeholder.c_str(), kPlaceholderMode) == 0 &&
         ::utimensat(AT_FDCWD, placeholder.c_str(), times, 0) == 0;
}

}  // namespace faultline::guest
