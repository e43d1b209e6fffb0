// SPDX-License-Identifier: Apache-2.0
// Goal: three controllers keep one metadata log. They agree on the active one, whichever dies, and
// no committed write is lost. Method: the real driver with disks and a network in memory.
#include <gtest/gtest.h>

#include "broker/quorum/quorum_state_file.h"
#include "tests/broker/quorum/quorum_machines.h"

namespace faultline::quorum {
namespace {

using wire::KafkaError;

std::vector<metadata::MetadataRecord> topic(const std::string& name, uint64_t id) {
  std::vector<metadata::MetadataRecord> records;
  records.emplace_back(wire::TopicRecord{name, Uuid::from_words(7, id)});
  return records;
}

class Controllers : public ::testing::Test {
 protected:
  Controllers() {
    for (int id = 1; id <= 3; ++id) machines.start(id);
    EXPECT_TRUE(machines.wait_for([this] { return machines.active() >= 0; }));
  }
  bool all_have(const std::string& name) {
    return machines.wait_for([&] {
      for (int id = 1; id <= 3; ++id)
        if (machines.metadata(id).image().find_topic(name) == nullptr) return false;
      return true;
    });
  }

  QuorumMachines machines{3};
};

TEST_F(Controllers, what_the_active_one_writes_reaches_all) {
  const int active = machines.active();
  EXPECT_TRUE(machines.await(machines.metadata(active).write(topic("a", 1))));
  EXPECT_TRUE(all_have("a"));
  const int other = active % 3 + 1;
  const Result<void> refused = machines.await(machines.metadata(other).write(topic("b", 2)));
  EXPECT_EQ(refused.error().code, ErrorCode::kClosed);
}

TEST_F(Controllers, one_that_could_not_store_an_election_writes_nothing_more) {
  const int active = machines.active();
  const int failing = active % 3 + 1;
  ASSERT_TRUE(machines.await(machines.metadata(active).write(topic("a", 1))));
  ASSERT_TRUE(all_have("a"));
  const Offset end = machines.log(failing).log_end_offset();
  machines.may_fail = true;
  machines.disk(failing).fail_sync_in(1);
  machines.kill(active);
  machines.advance(seconds(10));
  machines.start(active);
  machines.advance(seconds(20));
  EXPECT_GT(machines.log(active).log_end_offset(), end);
  EXPECT_EQ(machines.log(failing).log_end_offset(), end);
}

TEST_F(Controllers, another_one_takes_over_with_all_that_was_written) {
  for (uint64_t round = 1; round <= 4; ++round) {
    const int active = machines.active();
    const std::string name = "t" + std::to_string(round);
    ASSERT_TRUE(machines.await(machines.metadata(active).write(topic(name, round))));
    if (round % 2 == 0)
      machines.lose_power(active, round);
    else
      machines.kill(active);
    ASSERT_TRUE(machines.wait_for([this] { return machines.active() >= 0; })) << round;
    EXPECT_NE(machines.metadata(machines.active()).image().find_topic(name), nullptr);
    machines.start(active);
    ASSERT_TRUE(all_have(name)) << round;
  }
}

TEST_F(Controllers, a_broker_is_registered_unfenced_and_given_up_when_it_falls_silent) {
  controller::ActiveController& controller = machines.controller(machines.active());
  const metadata::MetadataImage& image = machines.metadata(machines.active()).image();
  wire::BrokerRegistrationRequest registration;
  registration.broker_id = 7;
  registration.incarnation_id = Uuid::from_words(1, 1);
  const auto registered = machines.await(controller.handle(registration));
  ASSERT_EQ(registered.error_code, KafkaError::kNone);
  wire::BrokerHeartbeatRequest heartbeat;
  heartbeat.broker_id = 7;
  heartbeat.broker_epoch = registered.broker_epoch;
  heartbeat.current_metadata_offset = registered.broker_epoch - 1;
  EXPECT_TRUE(machines.await(controller.handle(heartbeat)).is_fenced)
      << "the broker has not yet read its own registration";
  heartbeat.current_metadata_offset = registered.broker_epoch;
  EXPECT_FALSE(machines.await(controller.handle(heartbeat)).is_fenced);
  EXPECT_FALSE(image.brokers.at(7).is_fenced);
  machines.advance(seconds(8));
  EXPECT_FALSE(image.brokers.at(7).is_fenced);
  machines.advance(seconds(2));
  EXPECT_TRUE(image.brokers.at(7).is_fenced);
}

TEST(LonelyController, asks_for_votes_once_when_others_are_back) {
  QuorumMachines machines{3};
  machines.start(1);
  machines.advance(seconds(120));
  machines.start(2);
  ASSERT_TRUE(machines.wait_for([&] { return machines.active() >= 0; }));
  EXPECT_LT(machines.votes_asked(2), 10)
      << "it does not ask for votes again for each election that it tried before";
}

TEST(QuorumStateFile, is_kafkas) {
  const StoredQuorum stored{{5, 2, -1}, {1, 2, 3}};
  EXPECT_EQ(format_quorum_state(stored),
            "{\"clusterId\":\"\",\"leaderId\":-1,\"leaderEpoch\":5,\"votedId\":2,"
            "\"appliedOffset\":0,\"currentVoters\":[{\"voterId\":1},{\"voterId\":2},"
            "{\"voterId\":3}],\"data_version\":0}");
  EXPECT_EQ(*parse_quorum_state(format_quorum_state(stored)), stored);
  EXPECT_FALSE(parse_quorum_state("{}"));
}

}  // namespace
}  // namespace faultline::quorum
