// SPDX-License-Identifier: Apache-2.0
// Goal: brokers that are programs of their own accept the configuration that a scenario gives them.
#include "scenarios/harness/programs/server_properties.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace faultline::scenarios {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

// Kafka 3 does not start if a node with both roles advertises the listener of its controller.
TEST(ServerProperties, advertise_only_addresses_that_differ) {
  Scenario scenario;
  scenario.cluster.brokers = {{.id = "b1"}};
  const Endpoint clients{"b1", 9092};
  const Endpoint controllers{"b1", 9093};
  const NodeEndpoints direct{clients, controllers, clients, controllers};
  const std::string plain = server_properties(scenario, 0, {&direct, 1}, "/tmp/data");
  EXPECT_THAT(plain, HasSubstr("process.roles=broker,controller\n"));
  EXPECT_THAT(plain, HasSubstr("listeners=PLAINTEXT://b1:9092,CONTROLLER://b1:9093\n"));
  EXPECT_THAT(plain, Not(HasSubstr("advertised")));

  const NodeEndpoints proxied{clients, controllers, {"b1", 19092}, controllers};
  EXPECT_THAT(server_properties(scenario, 0, {&proxied, 1}, "/tmp/data"),
              HasSubstr("advertised.listeners=PLAINTEXT://b1:9092,CONTROLLER://b1:9093\n"));
}

}  // namespace
}  // namespace faultline::scenarios
