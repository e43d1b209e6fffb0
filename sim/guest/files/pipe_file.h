// SPDX-License-Identifier: Apache-2.0
// PipeFile: one end of a pipe, or of a pair of connected sockets.
#pragma once

#include <array>
#include <memory>

#include "sim/guest/files/byte_box.h"
#include "sim/guest/files/file.h"

namespace faultline::guest {

// One direction of a pipe. Its ends own it, and the last one to leave deletes it. A named pipe
// belongs to NamedPipes instead, and can have several ends of one kind.
struct PipeDirection {
  ByteBox bytes;
  struct Ends {
    int open = 0;
    uint64_t ever = 0;  // including those that are closed
  };
  Ends readers;
  Ends writers;
  bool is_shut = false;  // the reader has shut the pipe down
  bool is_named = false;
  uint64_t changes = 0;

  bool is_unused() const { return readers.open + writers.open == 0; }
  bool is_at_end() const { return writers.open == 0 || is_shut; }  // after the buffered bytes
  bool is_heard() const { return readers.open > 0 && !is_shut; }
};

class PipeFile final : public File {
 public:
  // Return the two ends. A pipe is read at the first and written at the second; a pair is read and
  // written at both.
  static std::array<std::unique_ptr<PipeFile>, 2> make_pipe();
  static std::array<std::unique_ptr<PipeFile>, 2> make_pair();
  // Opens an end that reads from `in` and writes to `out`. Either may be null.
  PipeFile(PipeDirection* in, PipeDirection* out, bool is_socket);
  ~PipeFile() override { close(); }

  uint32_t events() const override;
  uint64_t changes() const override;
  mode_t type() const override;
  int64_t read(size_t size_max, std::string& to, bool keep) override;
  int64_t write(std::string_view bytes) override;
  void shutdown_read() override;
  void shutdown_write() override;
  void close() override;

  // Returns whether the other end has been open at any time since this one was opened.
  bool has_met_peer() const;

 private:
  PipeDirection* in_;
  PipeDirection* out_;
  const bool is_socket_;
  uint64_t peers_missed_ = 0;  // other ends that were closed before this one was opened
};

}  // namespace faultline::guest
