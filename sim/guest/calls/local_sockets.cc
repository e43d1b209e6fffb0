// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/local_sockets.h"

#include <algorithm>
#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>

namespace faultline::guest {
namespace {

constexpr size_t kPathAt = offsetof(sockaddr_un, sun_path);

// Returns the address without its family. An abstract name starts with a zero byte and has no file.
std::string local_name(const Caller& caller) {
  std::string bytes(std::min<uint64_t>(caller.arg(2), sizeof(sockaddr_un)), '\0');
  caller.memory().read(caller.arg(1), bytes.data(), bytes.size());
  std::string name = bytes.substr(std::min(kPathAt, bytes.size()));
  return name.starts_with('\0') ? name : name.c_str();
}

// Returns what identifies the socket however its path is spelled; empty if there is no such file.
std::string identity_of(const Caller& caller, const std::string& name) {
  if (name.starts_with('\0')) return name;
  struct stat status{};
  if (stat(caller.place_of(name, AT_FDCWD).c_str(), &status) != 0) return {};
  return std::to_string(status.st_dev) + ":" + std::to_string(status.st_ino);
}

int64_t make_socket_file(const Caller& caller, const std::string& name) {
  const std::string real =
      caller.real_path(name, AT_FDCWD, {.follows_link = false, .change = PathUse::Change::kCreate});
  if (real.size() >= kPageBytes) return -ENAMETOOLONG;
  std::memcpy(caller.system.tracer.room(), real.c_str(), real.size() + 1);
  const int64_t made = caller.perform(
      {.number = SYS_mknodat,
       .args = {static_cast<uint64_t>(AT_FDCWD), kRoomAddress, S_IFSOCK | ACCESSPERMS, 0}});
  return made == -EEXIST ? -EADDRINUSE : made;
}

}  // namespace

int64_t bind_local(Caller& caller, LocalSocket& socket) {
  const std::string name = local_name(caller);
  if (name.empty()) return -EINVAL;
  const bool has_file = !name.starts_with('\0');
  if (has_file)
    if (const int64_t error = make_socket_file(caller, name); error < 0) return error;
  FileNumber& bound = caller.system.local_sockets[identity_of(caller, name)];
  if (!has_file && caller.system.files.find(bound) != nullptr) return -EADDRINUSE;
  bound = caller.process().descriptors.number_of(caller.descriptor());
  socket.name = name;
  return 0;
}

int64_t connect_local(Caller& caller) {
  System& system = caller.system;
  const std::string name = local_name(caller);
  const std::string identity = identity_of(caller, name);
  if (identity.empty()) return -ENOENT;
  const auto bound = system.local_sockets.find(identity);
  if (bound == system.local_sockets.end()) {
    if (!name.starts_with('\0'))
      system.refuse("connect", name +
                                   " is a socket of the real machine: only those that the "
                                   "program itself makes are there");
    return -ECONNREFUSED;
  }
  auto* const listener = dynamic_cast<LocalSocket*>(system.files.find(bound->second));
  if (listener == nullptr || !listener->listens()) return -ECONNREFUSED;
  system.files.replace(caller.process().descriptors.number_of(caller.descriptor()),
                       listener->knock());
  system.changed();
  return 0;
}

void tell_local_address(Caller& caller, const LocalSocket& socket) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  socket.name.copy(address.sun_path, sizeof address.sun_path);
  const bool is_path = !socket.name.empty() && !socket.name.starts_with('\0');
  const size_t size = kPathAt + socket.name.size() + (is_path ? 1 : 0);
  const size_t room = caller.memory().get<uint32_t>(caller.arg(2));
  caller.memory().write(caller.arg(1), &address, std::min(room, size));
  caller.memory().put(caller.arg(2), static_cast<uint32_t>(size));
}

}  // namespace faultline::guest
