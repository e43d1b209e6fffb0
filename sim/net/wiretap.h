// SPDX-License-Identifier: Apache-2.0
// Wiretap: sees what programs write to their connections and read from them. It emits no events, so
// a run is the same with and without it.
#pragma once

#include <cstdint>

#include "broker/base/ids.h"
#include "broker/base/time.h"
#include "broker/env/network.h"

namespace faultline::sim {

class Wiretap {
 public:
  // The end of a connection at which a program reads or writes.
  struct End {
    uint64_t connection = 0;
    NodeId node;
    NodeId peer;
    bool is_client = false;
    Instant time;
  };

  // The program begins to write these bytes. They may never arrive.
  virtual void on_write(const End& end, const Slices& bytes) = 0;
  virtual void on_read(const End& end, size_t bytes) = 0;

 protected:
  ~Wiretap() = default;
};

}  // namespace faultline::sim
