// SPDX-License-Identifier: Apache-2.0
// Transfers bytes to and from the simulator's files: read(), write() and related calls.
#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <vector>

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include "broker/base/hash.h"
#include "sim/guest/calls/caller.h"
#include "sim/guest/calls/name_server.h"
#include "sim/guest/calls/signals.h"
#include "sim/guest/calls/socket_addresses.h"
#include "sim/guest/files/pipe_file.h"
#include "sim/guest/files/small_files.h"
#include "sim/guest/files/stream_file.h"

namespace faultline::guest {
namespace {

constexpr size_t kReadBytesMax = 1 << 20;
constexpr size_t kPieceBytes = 256 << 10;  // written in one step
constexpr size_t kPartsMax = 1024;

using Parts = std::vector<iovec>;

Parts one_part(uint64_t address, uint64_t size) {
  return {{reinterpret_cast<void*>(address), size}};
}

Parts parts_at(const Caller& caller, uint64_t address, uint64_t count) {
  Parts parts(std::min<uint64_t>(count, kPartsMax));
  caller.memory().read(address, parts.data(), parts.size() * sizeof(iovec));
  return parts;
}

size_t size_of(const Parts& parts) {
  size_t size = 0;
  for (const iovec& part : parts) size += std::min(part.iov_len, kReadBytesMax);
  return std::min(size, kReadBytesMax);
}

std::string gather(const Memory& memory, const Parts& parts) {
  std::string bytes;
  for (const iovec& part : parts) {
    const size_t at = bytes.size();
    bytes.resize(at + std::min(part.iov_len, kPieceBytes - at));
    memory.read(reinterpret_cast<uint64_t>(part.iov_base), bytes.data() + at, bytes.size() - at);
  }
  return bytes;
}

void scatter(const Memory& memory, std::string_view bytes, const Parts& parts) {
  for (const iovec& part : parts) {
    const size_t size = std::min(part.iov_len, bytes.size());
    if (size > 0) memory.write(reinterpret_cast<uint64_t>(part.iov_base), bytes.data(), size);
    bytes.remove_prefix(size);
  }
}

// Removes the first `size` bytes.
void drop(Parts& parts, size_t size) {
  for (iovec& part : parts) {
    const size_t dropped = std::min(part.iov_len, size);
    part = {static_cast<char*>(part.iov_base) + dropped, part.iov_len - dropped};
    size -= dropped;
  }
}

// Ports that the guest has chosen are unique. All accepted connections have the listener's port.
Connection connection_of(const Caller& caller, const StreamFile& stream) {
  constexpr uint64_t kAccepted = uint64_t{1} << 16;
  return {.number = stream.accepted > 0 ? kAccepted + stream.accepted : stream.local.port,
          .local_port = stream.local.port,
          .peer_port = stream.peer.port,
          .peer_host = stream.accepted > 0 ? stream.peer.host
                                           : caller.system.addresses.address_of(stream.reached()),
          .is_accepted = stream.accepted > 0,
          .meant_host = stream.meant_host};
}

bool may_wait(const File& file, uint64_t flags) {
  return !file.is_nonblocking && (flags & MSG_DONTWAIT) == 0;
}

// Returns whether the connection is broken and has nothing left to read. A call that has already
// moved some bytes returns their number; the next call returns the error.
bool has_failed(const File& file) {
  const auto* stream = dynamic_cast<const StreamFile*>(&file);
  return stream != nullptr && stream->state() == StreamFile::State::kBroken &&
         stream->unread() == 0;
}

Task<int64_t> receive(Caller& caller, Parts parts, uint64_t flags) {
  const bool keeps = (flags & MSG_PEEK) != 0;
  const bool wants_all = (flags & MSG_WAITALL) != 0 && !keeps;
  const Instant deadline = caller.deadline(&SocketTimeouts::receive);
  int64_t done = 0;
  std::string bytes;
  for (;;) {
    File* const file = caller.file();  // look it up each time: another thread may have closed it
    if (file == nullptr) co_return -EBADF;
    if (dynamic_cast<KernelFile*>(file) != nullptr) co_return kKernelDoesIt;
    if (size_of(parts) == 0 || (done > 0 && has_failed(*file))) co_return done;
    const int64_t size = file->read(size_of(parts), bytes, keeps);
    if (size > 0) {
      scatter(caller.memory(), bytes, parts);
      caller.digest = hash64(as_bytes(bytes), caller.digest);
      const auto* stream = dynamic_cast<const StreamFile*>(file);
      if (stream != nullptr && caller.system.observer != nullptr && !keeps)
        caller.system.observer->received(connection_of(caller, *stream), bytes);
      caller.system.changed();
      drop(parts, bytes.size());
      done += size;
      if (wants_all) continue;
      co_return done;
    }
    if (const auto* stream = dynamic_cast<const StreamFile*>(file);
        size != -EAGAIN && stream != nullptr && stream->on_close)
      stream->on_close(/*is_by_guest=*/false);
    const bool waits = may_wait(*file, flags) && !caller.system.clock.is_past(deadline);
    if (size != -EAGAIN || !waits) co_return done > 0 ? done : size;
    const bool goes_on = co_await caller.system.wait_for_change(&caller.thread, deadline);
    if (!goes_on) co_return done > 0 ? done : interrupted(deadline);
  }
}

bool halts_before(const Caller& caller, const File& file, std::string_view bytes) {
  GuestObserver* const observer = caller.system.observer;
  const auto* stream = dynamic_cast<const StreamFile*>(&file);
  if (observer == nullptr || stream == nullptr) return false;
  if (stream->state() == StreamFile::State::kConnected)
    observer->will_send(connection_of(caller, *stream), bytes);
  return observer->is_halted();
}

void report_sent(const Caller& caller, File& file, std::string_view bytes) {
  GuestObserver* const observer = caller.system.observer;
  auto* const stream = dynamic_cast<StreamFile*>(&file);
  if (observer == nullptr || stream == nullptr) return;
  const Connection connection = connection_of(caller, *stream);
  observer->sent(connection, bytes);
  if (!stream->on_close)
    stream->on_close = [observer, connection](bool is_by_guest) {
      observer->disconnected(connection, is_by_guest);
    };
}

void answer(System& system, DatagramFile& socket, std::string_view datagram) {
  if (socket.peer.port != kNameServerPort) {
    system.refuse("sendto", "datagrams reach nobody, except DNS queries");
    return;
  }
  std::string response = name_response(datagram, [&](const std::string& name) {
    return system.addresses.look_up(name, system.options.resolves_all_names);
  });
  if (!response.empty()) socket.deliver(std::move(response));
}

void note_destination(const Caller& caller, uint64_t address) {
  if (auto* const socket = caller.file_as<DatagramFile>(); socket != nullptr && address != 0)
    socket->peer = read_address(caller.memory(), address);
}

// The guest already knows the peer of a connection, so that gets no address.
void give_source(const Caller& caller, uint64_t to, uint64_t size_at) {
  if (const auto* const socket = caller.file_as<DatagramFile>(); socket != nullptr && to != 0)
    return give_address(caller.memory(), socket->family, socket->peer, to, size_at);
  caller.memory().put(size_at, uint32_t{0});
}

Task<int64_t> send(Caller& caller, Parts parts, uint64_t flags) {
  const Instant deadline = caller.deadline(&SocketTimeouts::send);
  int64_t done = 0;
  for (;;) {
    File* const file = caller.file();
    if (file == nullptr) co_return -EBADF;
    if (dynamic_cast<KernelFile*>(file) != nullptr) co_return kKernelDoesIt;
    if (done > 0 && has_failed(*file)) co_return done;
    const std::string bytes = gather(caller.memory(), parts);
    if (halts_before(caller, *file, bytes)) co_return kThreadIsOver;
    const int64_t size = file->write(bytes);
    if (size > 0) {
      const std::string_view sent = std::string_view(bytes).substr(0, static_cast<size_t>(size));
      caller.digest = hash64(as_bytes(sent), caller.digest);
      report_sent(caller, *file, sent);
      caller.system.changed();
      drop(parts, sent.size());
      done += size;
    }
    if (auto* const socket = dynamic_cast<DatagramFile*>(file))
      answer(caller.system, *socket, bytes);
    if (size == -EPIPE && (flags & MSG_NOSIGNAL) == 0)
      send_signal(caller.process(), &caller.thread, SIGPIPE);
    const bool waits = may_wait(*file, flags) && !caller.system.clock.is_past(deadline);
    if (size_of(parts) == 0 || !waits || (size < 0 && size != -EAGAIN))
      co_return done > 0 ? done : size;
    if (size > 0) continue;
    const bool goes_on = co_await caller.system.wait_for_change(&caller.thread, deadline);
    if (!goes_on) co_return done > 0 ? done : interrupted(deadline);
  }
}

Task<int64_t> read_one(Caller& caller) {
  return receive(caller, one_part(caller.arg(1), caller.arg(2)), 0);
}
Task<int64_t> read_many(Caller& caller) {
  return receive(caller, parts_at(caller, caller.arg(1), caller.arg(2)), 0);
}
Task<int64_t> write_one(Caller& caller) {
  return send(caller, one_part(caller.arg(1), caller.arg(2)), 0);
}
Task<int64_t> write_many(Caller& caller) {
  return send(caller, parts_at(caller, caller.arg(1), caller.arg(2)), 0);
}

Task<int64_t> receive_from(Caller& caller) {
  give_source(caller, caller.arg(4), caller.arg(5));
  return receive(caller, one_part(caller.arg(1), caller.arg(2)), caller.arg(3));
}
Task<int64_t> send_to(Caller& caller) {
  note_destination(caller, caller.arg(4));
  return send(caller, one_part(caller.arg(1), caller.arg(2)), caller.arg(3));
}

Task<int64_t> receive_message(Caller& caller) {
  auto header = caller.memory().get<msghdr>(caller.arg(1));
  Parts parts = parts_at(caller, reinterpret_cast<uint64_t>(header.msg_iov), header.msg_iovlen);
  header.msg_controllen = 0;
  header.msg_flags = 0;
  caller.memory().put(caller.arg(1), header);
  give_source(caller, reinterpret_cast<uint64_t>(header.msg_name),
              caller.arg(1) + offsetof(msghdr, msg_namelen));
  return receive(caller, std::move(parts), caller.arg(2));
}

Task<int64_t> send_message(Caller& caller) {
  const auto header = caller.memory().get<msghdr>(caller.arg(1));
  note_destination(caller, reinterpret_cast<uint64_t>(header.msg_name));
  if (header.msg_controllen > 0 && caller.file_as<PipeFile>() != nullptr)
    caller.system.refuse("sendmsg", "files cannot be handed to another process: let it open them");
  return send(caller,
              parts_at(caller, reinterpret_cast<uint64_t>(header.msg_iov), header.msg_iovlen),
              caller.arg(2));
}

// Always fails, so that programs read and write instead.
int64_t cannot_copy(Caller& caller) {
  return caller.file_as<KernelFile>() != nullptr ? kKernelDoesIt : -EINVAL;
}

constexpr AnsweredCall kTransferCalls[] = {
    {SYS_read, "read", Held::kByDescriptor, nullptr, &read_one},
    {SYS_readv, "readv", Held::kByDescriptor, nullptr, &read_many},
    {SYS_write, "write", Held::kByDescriptor, nullptr, &write_one},
    {SYS_writev, "writev", Held::kByDescriptor, nullptr, &write_many},
    {SYS_recvfrom, "recvfrom", Held::kAlways, nullptr, &receive_from},
    {SYS_recvmsg, "recvmsg", Held::kAlways, nullptr, &receive_message},
    {SYS_sendto, "sendto", Held::kAlways, nullptr, &send_to},
    {SYS_sendmsg, "sendmsg", Held::kAlways, nullptr, &send_message},
    {SYS_sendfile, "sendfile", Held::kByDescriptor, &cannot_copy},
    {SYS_splice, "splice", Held::kByDescriptor, &cannot_copy},
};

}  // namespace

std::span<const AnsweredCall> transfer_calls() { return kTransferCalls; }

}  // namespace faultline::guest
