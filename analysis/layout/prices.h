// SPDX-License-Identifier: Apache-2.0
// Derives what a byte costs a broker's processor from the prices of the individual operations, and
// how much load a broker can carry.
#pragma once

#include <span>

#include "analysis/layout/latency.h"
#include "model/queueing/traffic.h"

namespace faultline::layout {

queueing::Prices prices_of(const Machines& machines);

// The multiples of the present traffic between which a cluster becomes full.
struct HeadroomRange {
  double low = 0;
  double high = 0;
};

// Allows for the errors of predicted processor times, which measured.md lists.
HeadroomRange range_of(std::span<const queueing::Load> loads, queueing::Capacity capacity);

}  // namespace faultline::layout
