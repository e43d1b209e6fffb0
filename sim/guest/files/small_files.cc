// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/files/small_files.h"

#include <algorithm>
#include <cstdio>
#include <cstring>

#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/signalfd.h>
#include <sys/stat.h>

namespace faultline::guest {
namespace {

int64_t give_number(uint64_t number, size_t size_max, std::string& to) {
  if (size_max < sizeof number) return -EINVAL;
  to.assign(reinterpret_cast<const char*>(&number), sizeof number);
  return sizeof number;
}

}  // namespace

uint32_t CounterFile::events() const { return EPOLLOUT | (value_ > 0 ? EPOLLIN : 0U); }
mode_t CounterFile::type() const { return S_IFREG; }

int64_t CounterFile::read(size_t size_max, std::string& to, bool) {
  if (value_ == 0) return -EAGAIN;
  const uint64_t given = is_semaphore_ ? 1 : value_;
  const int64_t size = give_number(given, size_max, to);
  if (size > 0) value_ -= given;
  return size;
}

int64_t CounterFile::write(std::string_view bytes) {
  uint64_t more = 0;
  if (bytes.size() < sizeof more) return -EINVAL;
  std::memcpy(&more, bytes.data(), sizeof more);
  value_ += more;
  ++changes_;
  return sizeof more;
}

uint32_t SignalFile::events() const { return pending_.empty() ? 0U : EPOLLIN; }
mode_t SignalFile::type() const { return S_IFREG; }

bool SignalFile::deliver(int signal) {
  if ((signals_ >> (signal - 1) & 1) == 0) return false;
  if (std::ranges::find(pending_, signal) == pending_.end()) pending_.push_back(signal);
  ++changes_;
  return true;
}

int64_t SignalFile::read(size_t size_max, std::string& to, bool) {
  if (size_max < sizeof(signalfd_siginfo)) return -EINVAL;
  if (pending_.empty()) return -EAGAIN;
  const signalfd_siginfo told{.ssi_signo = static_cast<uint32_t>(pending_.front())};
  pending_.pop_front();
  to.assign(reinterpret_cast<const char*>(&told), sizeof told);
  return sizeof told;
}

TimerFile::TimerFile(Executor& executor, Clock& clock, Timers& timers,
                     std::function<void()> on_change)
    : executor_(executor),
      clock_(clock),
      timers_(timers),
      on_change_(std::move(on_change)),
      scope_(executor_) {}

uint32_t TimerFile::events() const { return ticks_ > 0 ? EPOLLIN : 0U; }
mode_t TimerFile::type() const { return S_IFREG; }

int64_t TimerFile::read(size_t size_max, std::string& to, bool) {
  if (ticks_ == 0) return -EAGAIN;
  const int64_t size = give_number(ticks_, size_max, to);
  if (size > 0) ticks_ = 0;
  return size;
}

void TimerFile::set(Instant next, Duration every) {
  next_ = next;
  every_ = every;
  ticks_ = 0;
  ++setting_;
  if (next_ != Instant::far_future()) scope_.spawn(tick(setting_));
}

Duration TimerFile::left() const {
  if (next_ == Instant::far_future()) return {};
  return std::max(next_ - clock_.now(), nanoseconds(1));
}

Task<void> TimerFile::tick(uint64_t setting) {
  while (setting == setting_) {
    const Result<void> slept = co_await timers_.sleep_until(next_);
    if (!slept || setting != setting_) co_return;
    ++ticks_;
    ++changes_;
    next_ = every_.ns > 0 ? next_ + every_ : Instant::far_future();
    on_change_();
    if (every_.ns == 0) co_return;
  }
}

uint32_t WatchFile::events() const { return unread_.empty() ? 0U : EPOLLIN; }

int64_t WatchFile::read(size_t size_max, std::string& to, bool keep) {
  if (unread_.empty()) return -EAGAIN;
  if (size_max < sizeof(inotify_event)) return -EINVAL;
  to = unread_.take(size_max - size_max % sizeof(inotify_event), keep);
  return static_cast<int64_t>(to.size());
}

int WatchFile::add(const std::string& path) {
  int& watch = watches_[path];
  if (watch == 0) watch = ++last_watch_;
  return watch;
}

bool WatchFile::remove(int watch) {
  if (std::erase_if(watches_, [&](const auto& each) { return each.second == watch; }) == 0)
    return false;
  inotify_event event{};
  event.wd = watch;
  event.mask = IN_IGNORED;
  unread_.append({reinterpret_cast<const char*>(&event), sizeof event});
  ++changes_;
  return true;
}

uint32_t ChanceFile::events() const { return EPOLLIN; }
mode_t ChanceFile::type() const { return S_IFCHR; }

int64_t ChanceFile::read(size_t size_max, std::string& to, bool) {
  to.clear();
  while (to.size() < size_max) {
    const uint64_t word = random_();
    to.append(reinterpret_cast<const char*>(&word), std::min(sizeof word, size_max - to.size()));
  }
  return static_cast<int64_t>(to.size());
}

uint32_t TextFile::events() const { return EPOLLIN; }
mode_t TextFile::type() const { return S_IFREG; }

int64_t TextFile::read(size_t size_max, std::string& to, bool keep) {
  to = text_.substr(std::min(position_, text_.size()), size_max);
  if (!keep) position_ += to.size();
  return static_cast<int64_t>(to.size());
}

int64_t TextFile::seek(int64_t offset, int whence) {
  const int64_t from = whence == SEEK_SET   ? 0
                       : whence == SEEK_CUR ? static_cast<int64_t>(position_)
                                            : size();
  if (from + offset < 0) return -EINVAL;
  position_ = static_cast<size_t>(from + offset);
  return from + offset;
}

uint32_t OutputFile::events() const { return EPOLLOUT; }
mode_t OutputFile::type() const { return S_IFIFO; }

int64_t OutputFile::write(std::string_view bytes) {
  print_(bytes);
  return static_cast<int64_t>(bytes.size());
}

uint32_t KernelFile::events() const { return EPOLLIN | EPOLLOUT; }

uint32_t DatagramFile::events() const { return EPOLLOUT | (unread_.empty() ? 0U : EPOLLIN); }
mode_t DatagramFile::type() const { return S_IFSOCK; }

int64_t DatagramFile::read(size_t size_max, std::string& to, bool keep) {
  if (unread_.empty()) return -EAGAIN;
  to = unread_.front().substr(0, size_max);
  if (!keep) unread_.pop_front();
  return static_cast<int64_t>(to.size());
}

void DatagramFile::deliver(std::string datagram) {
  constexpr size_t kUnreadMax = 256;  // as with a full buffer, further ones are lost
  if (unread_.size() < kUnreadMax) unread_.push_back(std::move(datagram));
  ++changes_;
}

}  // namespace faultline::guest
