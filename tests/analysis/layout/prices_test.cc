// SPDX-License-Identifier: Apache-2.0
// Goal: the processor time of a byte follows from the number of requests that carry it, and the
// range of a prediction is as narrow as promised.
#include "analysis/layout/prices.h"

#include <vector>

#include <gtest/gtest.h>

namespace faultline::layout {
namespace {

constexpr double kMicrosecond = 1e-6;
constexpr double kBatch = 10'000;

Machines machines() {
  Machines machines{.record_bytes = 1000, .batch_bytes = kBatch, .producers = 10};
  machines.models.cpu.costs = {
      .request = 100'000'000, .log_append = 5'000'000, .log_read = 10'000'000};
  machines.models.cpu.costs.network_byte = machines.models.cpu.costs.checksum_byte = 0;
  machines.models.cpu.costs.record = 0;
  return machines;
}

TEST(Prices, a_batch_costs_a_request_and_its_appends) {
  const queueing::Prices prices = prices_of(machines());
  EXPECT_NEAR(prices.produced * kBatch, 110 * kMicrosecond, 1e-12);
  EXPECT_NEAR(prices.awaited * kBatch, 100 * kMicrosecond, 1e-12);
}

TEST(Prices, a_fetch_returns_what_all_producers_wrote_meanwhile) {
  Machines many = machines();
  many.waits_for_all = false;
  const queueing::Prices prices = prices_of(many);
  EXPECT_NEAR(prices.alone.request * kBatch, 100 * kMicrosecond / 20, 1e-12);
  EXPECT_NEAR(prices.alone.partition * kBatch, 20 * kMicrosecond / 20, 1e-12);
  EXPECT_EQ(prices.alone.partitions_max, 20);
  EXPECT_EQ(prices.replicated.request, prices.alone.request);
  EXPECT_EQ(prices.awaited, 0);
}

TEST(Prices, producers_that_wait_for_followers_leave_less_to_fetch) {
  const queueing::Prices prices = prices_of(machines());
  EXPECT_NEAR(prices.replicated.request * kBatch, 100 * kMicrosecond / 4, 1e-12);
  Machines one = machines();
  one.producers = 1;
  EXPECT_NEAR(prices_of(one).replicated.request * kBatch, 100 * kMicrosecond, 1e-12);
}

TEST(Prices, only_processors_make_a_prediction_uncertain) {
  const std::vector<queueing::Load> loads = {{.in = 1e6, .processor = 0.25}};
  const HeadroomRange range = range_of(loads, {.processors = 1});
  EXPECT_LT(range.low, 4);
  EXPECT_GT(range.high, 4);
  EXPECT_LE(range.high, 2 * range.low);
  const HeadroomRange network = range_of(loads, {.network = 2e6, .processors = 1});
  EXPECT_EQ(network.low, 2);
  EXPECT_EQ(network.high, 2);
}

}  // namespace
}  // namespace faultline::layout
