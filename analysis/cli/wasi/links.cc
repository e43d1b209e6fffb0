// SPDX-License-Identifier: Apache-2.0
// The engine does not follow a symbolic link with an absolute target. So the linker wraps the calls
// of WASI that take paths: if one is denied, the Python module resolves the links, and it is
// repeated.
#include <climits>
#include <cstring>
#include <string>

#include <wasi/api.h>

// Writes the path without links to `to`, and returns its size; 0 if it cannot. Both paths are
// relative to `folder`.
extern "C" __attribute__((import_module("files"), import_name("resolve"))) size_t resolve_links(
    __wasi_fd_t folder, const char* path, size_t size, bool follows_last, char* to, size_t room);

namespace {

bool is_denied(__wasi_errno_t error) {
  return error == __WASI_ERRNO_PERM || error == __WASI_ERRNO_NOTCAPABLE;
}

std::string without_links(__wasi_fd_t folder, const char* path, __wasi_lookupflags_t flags = 0) {
  std::string to(PATH_MAX, '\0');
  to.resize(resolve_links(folder, path, std::strlen(path), flags != 0, to.data(), to.size()));
  return to.empty() ? path : to;
}

template <class Call, class... Rest>
__wasi_errno_t at_name(Call call, __wasi_fd_t folder, const char* path, Rest... rest) {
  const __wasi_errno_t error = call(folder, path, rest...);
  return is_denied(error) ? call(folder, without_links(folder, path).c_str(), rest...) : error;
}

template <class Call, class... Rest>
__wasi_errno_t at_file(Call call, __wasi_fd_t folder, __wasi_lookupflags_t flags, const char* path,
                       Rest... rest) {
  const __wasi_errno_t error = call(folder, flags, path, rest...);
  if (!is_denied(error)) return error;
  return call(folder, flags, without_links(folder, path, flags).c_str(), rest...);
}

}  // namespace

#define WRAP(name)                                                   \
  extern "C" decltype(__wasi_path_##name) __real___wasi_path_##name; \
  extern "C" __wasi_errno_t __wrap___wasi_path_##name

WRAP(open)(__wasi_fd_t folder, __wasi_lookupflags_t flags, const char* path, __wasi_oflags_t how,
           __wasi_rights_t rights, __wasi_rights_t inherited, __wasi_fdflags_t mode,
           __wasi_fd_t* opened) {
  return at_file(__real___wasi_path_open, folder, flags, path, how, rights, inherited, mode,
                 opened);
}

WRAP(filestat_get)(__wasi_fd_t folder, __wasi_lookupflags_t flags, const char* path,
                   __wasi_filestat_t* status) {
  return at_file(__real___wasi_path_filestat_get, folder, flags, path, status);
}

WRAP(create_directory)(__wasi_fd_t folder, const char* path) {
  return at_name(__real___wasi_path_create_directory, folder, path);
}

WRAP(remove_directory)(__wasi_fd_t folder, const char* path) {
  return at_name(__real___wasi_path_remove_directory, folder, path);
}

WRAP(unlink_file)(__wasi_fd_t folder, const char* path) {
  return at_name(__real___wasi_path_unlink_file, folder, path);
}

WRAP(rename)(__wasi_fd_t folder, const char* path, __wasi_fd_t to_folder, const char* to) {
  const __wasi_errno_t error = __real___wasi_path_rename(folder, path, to_folder, to);
  if (!is_denied(error)) return error;
  return at_name(__real___wasi_path_rename, folder, path, to_folder,
                 without_links(to_folder, to).c_str());
}

WRAP(readlink)(__wasi_fd_t folder, const char* path, uint8_t* to, __wasi_size_t room,
               __wasi_size_t* size) {
  const __wasi_errno_t error = at_name(__real___wasi_path_readlink, folder, path, to, room, size);
  if (!is_denied(error)) return error;
  const std::string target = without_links(folder, path, __WASI_LOOKUPFLAGS_SYMLINK_FOLLOW);
  if (target == path) return error;
  *size = ("/" + target).copy(reinterpret_cast<char*>(to), room);
  return __WASI_ERRNO_SUCCESS;
}
