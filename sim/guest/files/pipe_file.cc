// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/files/pipe_file.h"

#include <algorithm>
#include <utility>

#include <sys/epoll.h>
#include <sys/stat.h>

namespace faultline::guest {
namespace {

constexpr size_t kPipeBytes = 64 << 10;

// Leaves one end of a direction. Deletes the direction if all other ends have left too.
void leave(PipeDirection*& way, PipeDirection::Ends PipeDirection::* ends) {
  PipeDirection* const left = std::exchange(way, nullptr);
  if (left == nullptr) return;
  --(left->*ends).open;
  ++left->changes;
  if (left->is_unused() && !left->is_named) delete left;
}

void join(PipeDirection::Ends& ends) {
  ++ends.open;
  ++ends.ever;
}

}  // namespace

PipeFile::PipeFile(PipeDirection* in, PipeDirection* out, bool is_socket)
    : in_(in), out_(out), is_socket_(is_socket) {
  if (in_ != nullptr) join(in_->readers);
  if (out_ != nullptr) join(out_->writers);
  const PipeDirection::Ends& peers = in_ != nullptr ? in_->writers : out_->readers;
  peers_missed_ = peers.ever - static_cast<uint64_t>(peers.open);
}

std::array<std::unique_ptr<PipeFile>, 2> PipeFile::make_pipe() {
  auto* const way = new PipeDirection;
  return {std::make_unique<PipeFile>(way, nullptr, false),
          std::make_unique<PipeFile>(nullptr, way, false)};
}

std::array<std::unique_ptr<PipeFile>, 2> PipeFile::make_pair() {
  auto* const there = new PipeDirection;
  auto* const back = new PipeDirection;
  return {std::make_unique<PipeFile>(there, back, true),
          std::make_unique<PipeFile>(back, there, true)};
}

bool PipeFile::has_met_peer() const {
  return (in_ != nullptr ? in_->writers : out_->readers).ever > peers_missed_;
}

uint32_t PipeFile::events() const {
  const bool is_at_end = in_ != nullptr && in_->is_at_end() && has_met_peer();
  const bool is_heard = out_ != nullptr && out_->is_heard();
  uint32_t events = 0;
  if (is_at_end || (in_ != nullptr && !in_->bytes.empty())) events |= EPOLLIN;
  if (is_at_end && is_socket_) events |= EPOLLRDHUP;
  if (is_at_end && !(is_socket_ && is_heard)) events |= EPOLLHUP;
  if (out_ != nullptr ? out_->bytes.size() < kPipeBytes : is_socket_) events |= EPOLLOUT;
  if (out_ != nullptr && !is_heard && !is_socket_) events |= EPOLLERR;
  return events;
}

uint64_t PipeFile::changes() const {
  return (in_ != nullptr ? in_->changes : 0) + (out_ != nullptr ? out_->changes : 0);
}

mode_t PipeFile::type() const { return is_socket_ ? S_IFSOCK : S_IFIFO; }

int64_t PipeFile::read(size_t size_max, std::string& to, bool keep) {
  if (in_ == nullptr) return -EBADF;
  if (in_->bytes.empty()) return in_->is_at_end() ? 0 : -EAGAIN;
  if (in_->bytes.size() >= kPipeBytes) ++in_->changes;  // the pipe was full; writers may continue
  to = in_->bytes.take(size_max, keep);
  return static_cast<int64_t>(to.size());
}

int64_t PipeFile::write(std::string_view bytes) {
  if (out_ == nullptr) return is_socket_ ? -EPIPE : -EBADF;
  if (!out_->is_heard()) return -EPIPE;
  const size_t room = kPipeBytes - std::min(kPipeBytes, out_->bytes.size());
  if (room == 0) return -EAGAIN;
  out_->bytes.append(bytes.substr(0, room));
  ++out_->changes;
  return static_cast<int64_t>(std::min(room, bytes.size()));
}

void PipeFile::shutdown_read() {
  if (in_ == nullptr) return;
  in_->is_shut = true;
  ++in_->changes;
}

void PipeFile::shutdown_write() { leave(out_, &PipeDirection::writers); }

void PipeFile::close() {
  leave(in_, &PipeDirection::readers);
  shutdown_write();
}

}  // namespace faultline::guest
