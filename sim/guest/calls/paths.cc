// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/paths.h"

#include <algorithm>
#include <utility>

namespace faultline::guest {
namespace {

constexpr std::string_view kTemporary = "/tmp";

// Returns `path` with its first part `from` replaced by `to`.
std::string moved(std::string_view path, std::string_view from, const std::string& to) {
  return to + std::string(path.substr(from.size()));
}

}  // namespace

Paths::Paths(std::string folder, std::vector<std::string> shown, std::vector<Mount> mounts)
    : folder_(std::move(folder)), shown_(std::move(shown)), mounts_(std::move(mounts)) {}

bool Paths::is_private(std::string_view path) const {
  return !folder_.empty() && is_within(path, folder_);
}

std::string Paths::to_real(std::string_view path) const {
  for (const Mount& mount : mounts_)
    if (is_within(path, mount.guest)) return moved(path, mount.guest, mount.real);
  const bool is_as_it_is =
      folder_.empty() || !is_within(path, kTemporary) || is_within(path, folder_) ||
      std::ranges::any_of(shown_, [&](const std::string& each) { return is_within(path, each); });
  if (is_as_it_is) return std::string(path);
  return moved(path, kTemporary, folder_);
}

std::string Paths::to_guest(std::string_view path) const {
  for (const Mount& mount : mounts_)
    if (is_within(path, mount.real)) return moved(path, mount.real, mount.guest);
  return is_private(path) ? moved(path, folder_, std::string(kTemporary)) : std::string(path);
}

}  // namespace faultline::guest
