// SPDX-License-Identifier: Apache-2.0
// Maps errno to error codes.
#include "broker/runtime/system_error.h"

#include <algorithm>
#include <system_error>

namespace faultline {
namespace {

struct KnownErrno {
  int number;
  ErrorCode code;
  const char* name;  // glibc before 2.32 has no function for names
};
constexpr KnownErrno kKnownErrnos[] = {
    {ENOENT, ErrorCode::kNotFound, "ENOENT"},
    {EEXIST, ErrorCode::kExists, "EEXIST"},
    {EADDRINUSE, ErrorCode::kExists, "EADDRINUSE"},
    {ENOTDIR, ErrorCode::kNotDirectory, "ENOTDIR"},
    {ENOTEMPTY, ErrorCode::kNotDirectory, "ENOTEMPTY"},
    {ENOSPC, ErrorCode::kNoSpace, "ENOSPC"},
    {EDQUOT, ErrorCode::kNoSpace, "EDQUOT"},
    {EROFS, ErrorCode::kReadOnly, "EROFS"},
    {EACCES, ErrorCode::kDenied, "EACCES"},
    {EPERM, ErrorCode::kDenied, "EPERM"},
    // A limit of the process, not of the device: the data on the disk is intact.
    {EMFILE, ErrorCode::kTooLarge, "EMFILE"},
    {ENFILE, ErrorCode::kTooLarge, "ENFILE"},
    {EFBIG, ErrorCode::kTooLarge, "EFBIG"},
    {EISDIR, ErrorCode::kInvalidArgument, "EISDIR"},
    {EINVAL, ErrorCode::kInvalidArgument, "EINVAL"},
    {EBADF, ErrorCode::kInvalidArgument, "EBADF"},
    {EBUSY, ErrorCode::kInvalidArgument, "EBUSY"},
    {EADDRNOTAVAIL, ErrorCode::kInvalidArgument, "EADDRNOTAVAIL"},
    {EAFNOSUPPORT, ErrorCode::kInvalidArgument, "EAFNOSUPPORT"},
    {ENAMETOOLONG, ErrorCode::kInvalidArgument, "ENAMETOOLONG"},
    {EAGAIN, ErrorCode::kLocked, "EAGAIN"},
    {ECONNREFUSED, ErrorCode::kConnectionRefused, "ECONNREFUSED"},
    {ECONNRESET, ErrorCode::kConnectionReset, "ECONNRESET"},
    {ECONNABORTED, ErrorCode::kConnectionReset, "ECONNABORTED"},
    {EPIPE, ErrorCode::kConnectionReset, "EPIPE"},
    {ETIMEDOUT, ErrorCode::kTimedOut, "ETIMEDOUT"},
    {EHOSTUNREACH, ErrorCode::kTimedOut, "EHOSTUNREACH"},
    {ENETUNREACH, ErrorCode::kTimedOut, "ENETUNREACH"},
    {EIO, ErrorCode::kIo, "EIO"},
};

const KnownErrno* find_errno(int error) {
  const auto* found = std::ranges::find(kKnownErrnos, error, &KnownErrno::number);
  return found == std::end(kKnownErrnos) ? nullptr : found;
}

}  // namespace

ErrorCode code_of_errno(int error) {
  const KnownErrno* known = find_errno(error);
  return known == nullptr ? ErrorCode::kIo : known->code;
}

std::unexpected<Error> fail_errno(const std::string& action) { return fail_errno(action, errno); }

std::unexpected<Error> fail_errno(const std::string& action, int error) {
  const KnownErrno* known = find_errno(error);
  const std::string name = known == nullptr ? "errno " + std::to_string(error) : known->name;
  return fail(code_of_errno(error),
              action + ": " + name + " (" + std::generic_category().message(error) + ")" +
                  (error == EMFILE ? "; raise the limit of open files (ulimit -n)" : ""));
}

}  // namespace faultline
