// SPDX-License-Identifier: Apache-2.0
// Goal: controllers can delete the start of their log without losing metadata, and the voters can
// change at runtime, starting from a single node. Method: the real driver with disks and a network
// in memory, killed at various points.
#include <gtest/gtest.h>

#include "tests/broker/quorum/quorum_machines.h"

namespace faultline::quorum {
namespace {

using wire::KafkaError;

std::vector<metadata::MetadataRecord> topic(int number) {
  std::vector<metadata::MetadataRecord> records;
  records.emplace_back(wire::TopicRecord{"t" + std::to_string(number),
                                         Uuid::from_words(7, static_cast<uint64_t>(number))});
  return records;
}

class Machines : public ::testing::Test {
 protected:
  void write(int first, int last) {
    for (int number = first; number <= last; ++number) {
      ASSERT_TRUE(machines.wait_for([this] { return machines.active() >= 0; }));
      ASSERT_TRUE(machines.await(machines.metadata(machines.active()).write(topic(number))));
    }
  }
  bool has_topics(int node, size_t count) {
    return machines.wait_for(
        [&] { return machines.metadata(node).image().topics.size() == count; });
  }
  KafkaError add(int id) { return add(id, machines.directory(id)); }
  KafkaError add(int id, Uuid directory) {
    MetadataQuorum& active = machines.metadata(machines.active());
    return machines.await(active.handle(adding(id, directory))).error_code;
  }
  static wire::AddRaftVoterRequest adding(int id, Uuid directory) {
    wire::AddRaftVoterRequest request;
    request.voter_id = id;
    request.voter_directory_id = directory;
    const Endpoint endpoint = QuorumMachines::endpoint_of(id);
    request.listeners.push_back({"CONTROLLER", endpoint.host, endpoint.port});
    return request;
  }
  KafkaError remove(int id, Uuid directory) {
    wire::RemoveRaftVoterRequest request;
    request.voter_id = id;
    request.voter_directory_id = directory;
    MetadataQuorum& active = machines.metadata(machines.active());
    return machines.await(active.handle(std::move(request))).error_code;
  }

  QuorumMachines machines{3};
};

TEST_F(Machines, reject_a_decision_while_the_records_of_a_cancelled_one_wait_for_their_commit) {
  for (int id = 1; id <= 3; ++id) machines.start(id);
  write(1, 1);
  const int leader = machines.active();
  const int follower = leader % 3 + 1;
  for (const int id : {follower, follower % 3 + 1}) machines.kill(id);
  const Offset end = machines.log(leader).log_end_offset();
  machines.cancel_when(machines.metadata(leader).write(topic(2)),
                       [&] { return machines.log(leader).log_end_offset() > end; });
  const Offset with_cancelled = machines.log(leader).log_end_offset();
  ASSERT_EQ(machines.active(), leader);
  EXPECT_FALSE(machines.await(machines.metadata(leader).write(topic(3))));
  EXPECT_EQ(machines.log(leader).log_end_offset(), with_cancelled);
  machines.start(follower);
  write(4, 4);
}

class Snapshots : public Machines {
 protected:
  Snapshots() {
    machines.configure = [](QuorumConfig& config) {
      config.snapshots.bytes_between = 500;
      config.snapshots.retention_bytes = 1000;
    };
  }
};

TEST_F(Snapshots, take_the_place_of_the_logs_start) {
  for (int id = 1; id <= 3; ++id) machines.start(id);
  write(1, 40);
  for (int id = 1; id <= 3; ++id) {
    ASSERT_TRUE(has_topics(id, 40));
    EXPECT_GT(machines.log(id).log_start_offset(), 0) << id;
  }
  for (int id = 1; id <= 3; ++id) {
    machines.lose_power(id, 1);
    machines.start(id);
  }
  write(41, 41);
  for (int id = 1; id <= 3; ++id) EXPECT_TRUE(has_topics(id, 41)) << id;
}

TEST_F(Snapshots, come_to_who_was_away_for_too_long) {
  machines.start(1);
  machines.start(2);
  write(1, 40);
  machines.start(3);
  EXPECT_TRUE(has_topics(3, 40));
  EXPECT_GT(machines.log(3).log_start_offset(), 0);
  write(41, 42);
  ASSERT_TRUE(has_topics(3, 42));
  machines.kill(machines.active());
  write(43, 43);
  EXPECT_TRUE(has_topics(3, 43));
}

// Node 1 creates the cluster, the others join it.
class Voters : public Machines {
 protected:
  Voters() {
    machines.configure = [](QuorumConfig& config) {
      config.voters.clear();
      for (int id = 1; id <= 3; ++id)
        config.bootstrap_servers.push_back(QuorumMachines::endpoint_of(id));
      config.joins_by_itself = joins_by_itself;
    };
    for (int id = 1; id <= 3; ++id) machines.start(id);
    write(1, 3);
  }
  bool all_vote(int asked) {
    return machines.wait_for([&] { return machines.metadata(asked).voters().size() == 3; });
  }
  void move(int id) {
    machines.kill(id);
    machines.configure = [before = machines.configure](QuorumConfig& config) {
      before(config);
      config.endpoint = kElsewhere;
    };
    machines.start(id);
  }
  static inline const Endpoint kElsewhere{"localhost", 9300};
  static inline bool joins_by_itself = false;
};

TEST_F(Voters, grow_from_one_to_three_that_survive_each_other) {
  EXPECT_EQ(machines.active(), 1);
  ASSERT_TRUE(has_topics(2, 3));
  ASSERT_TRUE(has_topics(3, 3));
  EXPECT_EQ(add(2), KafkaError::kNone);
  EXPECT_EQ(add(2), KafkaError::kDuplicateVoter);
  EXPECT_EQ(add(3), KafkaError::kNone);
  machines.kill(1);
  write(4, 5);
  EXPECT_NE(machines.active(), 1);
  machines.start(1);
  EXPECT_TRUE(has_topics(1, 5));
  EXPECT_EQ(machines.metadata(1).voters().size(), 3u);
}

TEST_F(Voters, two_that_are_added_at_once_do_not_replace_each_other) {
  ASSERT_TRUE(has_topics(2, 3));
  ASSERT_TRUE(has_topics(3, 3));
  std::vector<Task<wire::AddRaftVoterResponse>> both;
  for (const int id : {2, 3})
    both.push_back(machines.metadata(1).handle(adding(id, machines.directory(id))));
  machines.disk(1).hold_syncs();  // so that the second request comes before the first is done
  const auto answers =
      machines.await_all(std::move(both), [this] { machines.disk(1).release_syncs(); });
  EXPECT_EQ(answers[0].error_code, KafkaError::kNone);
  EXPECT_EQ(answers[1].error_code, KafkaError::kRequestTimedOut);
  EXPECT_EQ(machines.metadata(1).voters().size(), 2u);
}

// KIP-1186. The added voter is needed for the majority, and is dead.
TEST_F(Voters, an_addition_is_answered_before_its_commit_if_the_request_says_so) {
  ASSERT_TRUE(has_topics(2, 3));
  wire::AddRaftVoterRequest request = adding(2, machines.directory(2));
  request.ack_when_committed = false;
  machines.kill(2);
  EXPECT_EQ(machines.await(machines.metadata(1).handle(request)).error_code, KafkaError::kNone);
  EXPECT_EQ(machines.metadata(1).voters().size(), 2u);
  EXPECT_EQ(add(3), KafkaError::kRequestTimedOut) << "the first change is not committed yet";
  machines.start(2);
  write(4, 4);
  EXPECT_TRUE(has_topics(2, 4));
}

TEST_F(Voters, an_active_one_that_is_removed_hands_over) {
  ASSERT_TRUE(has_topics(2, 3));
  ASSERT_TRUE(has_topics(3, 3));
  ASSERT_EQ(add(2), KafkaError::kNone);
  ASSERT_EQ(add(3), KafkaError::kNone);
  EXPECT_EQ(remove(1, machines.directory(2)), KafkaError::kVoterNotFound);
  EXPECT_EQ(remove(1, machines.directory(1)), KafkaError::kNone);
  ASSERT_TRUE(machines.wait_for([this] { return machines.active() > 1; }));
  write(4, 4);
  EXPECT_TRUE(has_topics(1, 4)) << "it is an observer";
}

TEST_F(Voters, nobody_is_added_before_it_has_copied_the_log) {
  EXPECT_EQ(add(3, machines.directory(2)), KafkaError::kRequestTimedOut);
  const Uuid directory = machines.directory(3);
  machines.kill(3);
  machines.kill(1);
  machines.start(1);
  ASSERT_TRUE(machines.wait_for([this] { return machines.active() >= 0; }));
  EXPECT_EQ(add(3, directory), KafkaError::kRequestTimedOut);
}

TEST_F(Voters, find_a_leader_that_comes_back_at_another_address) {
  ASSERT_TRUE(has_topics(2, 3));
  ASSERT_EQ(add(2), KafkaError::kNone);
  move(1);  // no other node can be elected, and none knows its new endpoint yet
  write(4, 4);
  EXPECT_EQ(machines.active(), 1);
  EXPECT_TRUE(has_topics(2, 4));
  EXPECT_EQ(machines.metadata(2).voters().at(1).endpoint, kElsewhere);
}

TEST_F(Voters, hear_from_a_follower_that_it_has_moved) {
  ASSERT_TRUE(has_topics(2, 3));
  ASSERT_TRUE(has_topics(3, 3));
  ASSERT_EQ(add(2), KafkaError::kNone);
  ASSERT_EQ(add(3), KafkaError::kNone);
  machines.kill(1);
  write(4, 4);
  const int active = machines.active();
  move(1);
  EXPECT_TRUE(machines.wait_for(
      [&] { return machines.metadata(active).voters().at(1).endpoint == kElsewhere; }));
  EXPECT_EQ(machines.active(), active);
}

class JoiningVoters : public Voters {
 protected:
  static void SetUpTestSuite() { joins_by_itself = true; }
  static void TearDownTestSuite() { joins_by_itself = false; }
};

TEST_F(JoiningVoters, take_the_place_of_what_was_lost) {
  ASSERT_TRUE(all_vote(1));
  const Uuid before = machines.directory(1);
  machines.lose_disk(1);
  machines.start(1);  // it must not create another cluster
  write(4, 4);
  ASSERT_TRUE(has_topics(1, 4));
  EXPECT_NE(machines.directory(1), before);
  machines.advance(seconds(10));
  machines.kill(2);  // the other two are only a majority if node 1 votes again
  write(5, 5);
  EXPECT_TRUE(has_topics(1, 5));
}

TEST_F(Machines, a_second_voter_that_joins_by_itself_stops_nothing) {
  machines.configure = [](QuorumConfig& config) {
    config.voters.clear();
    config.bootstrap_servers = {QuorumMachines::endpoint_of(1)};
    config.joins_by_itself = true;
  };
  machines.start(1);
  write(1, 1);
  machines.start(2);
  ASSERT_TRUE(machines.wait_for([this] { return machines.metadata(1).voters().size() == 2; }));
  const Instant begin = machines.now();
  write(2, 2);
  EXPECT_LT(machines.now() - begin, milliseconds(500));
}

TEST(Founding, goes_on_after_a_power_loss_at_any_moment) {
  bool has_died = true;
  for (uint64_t op = 1; has_died; ++op) {
    QuorumMachines machines{2};
    machines.configure = [](QuorumConfig& config) {
      config.voters.clear();
      config.bootstrap_servers = {QuorumMachines::endpoint_of(1), QuorumMachines::endpoint_of(2)};
    };
    machines.start(2);
    machines.disk(1).die_at(op, op);
    machines.start(1);
    machines.advance(seconds(5));
    has_died = machines.disk(1).is_dead();
    machines.lose_power(1, op);
    machines.start(1);
    ASSERT_TRUE(machines.wait_for([&] { return machines.active() == 1; })) << "op " << op;
  }
}

TEST_F(Machines, a_single_configured_voter_stays_one_of_those_that_have_joined_it) {
  machines.configure = [](QuorumConfig& config) {
    config.voters.clear();
    if (config.node_id == 1) config.voters[1] = config.endpoint;
    if (config.node_id != 1) config.bootstrap_servers = {QuorumMachines::endpoint_of(1)};
    config.joins_by_itself = true;
  };
  machines.start(1);
  write(1, 1);
  ASSERT_TRUE(machines.await(machines.metadata(1).name_voters_in_log()));
  machines.start(2);
  machines.start(3);
  ASSERT_TRUE(machines.wait_for([this] { return machines.metadata(1).voters().size() == 3; }));
  machines.kill(1);
  write(2, 2);
  machines.start(1);
  EXPECT_TRUE(has_topics(1, 2));
  EXPECT_EQ(machines.metadata(1).voters().size(), 3u);
}

// A cluster with a single node, which no other node can join.
class Alone : public Machines {
 protected:
  Alone() {
    machines.configure = [](QuorumConfig& config) {
      config.voters = {{1, Endpoint()}};
      config.endpoint = Endpoint();
    };
    machines.start(1);
  }
  static inline const std::string kState = "kafka/__cluster_metadata-0/quorum-state";
  void restart_with(const std::string& state) {
    machines.kill(1);
    machines.disk(1).erase(kState);
    if (!state.empty()) machines.disk(1).put(kState, state);
    machines.start(1);
  }
  void let_others_join() {
    machines.configure = [](QuorumConfig& config) {
      config.voters.clear();
      config.bootstrap_servers = {QuorumMachines::endpoint_of(2)};
    };
  }
};

TEST_F(Alone, decides_at_once_and_remembers) {
  EXPECT_EQ(machines.active(), 1) << "no time has passed";
  write(1, 2);
  const LeaderEpoch epoch = machines.metadata(1).epoch();
  restart_with("");  // as left by older releases
  EXPECT_EQ(machines.active(), 1);
  EXPECT_TRUE(has_topics(1, 2));
  EXPECT_GT(machines.metadata(1).epoch(), epoch);
}

TEST_F(Alone, goes_on_above_what_others_had_voted) {
  write(1, 1);
  restart_with(R"({"clusterId":"","leaderId":2,"leaderEpoch":9,"votedId":-1,"appliedOffset":0,)"
               R"("currentVoters":[{"voterId":1},{"voterId":2},{"voterId":3}],"data_version":0})");
  EXPECT_EQ(machines.active(), 1);
  EXPECT_EQ(machines.metadata(1).epoch(), 10);
  write(2, 2);
  EXPECT_TRUE(has_topics(1, 2));
}

TEST_F(Alone, reads_on_from_a_snapshot_that_ends_within_a_batch) {
  std::vector<metadata::MetadataRecord> records = topic(1);
  records.push_back(topic(2).front());
  ASSERT_TRUE(machines.await(machines.metadata(1).write(std::move(records))));
  const Offset end = machines.metadata(1).next_offset();
  metadata::SnapshotFacts facts;
  facts.id = {end - 1, machines.metadata(1).epoch()};
  metadata::MetadataImage image = *metadata::apply({}, topic(1).front());
  const Slice snapshot = metadata::make_snapshot(image, facts);
  machines.disk(1).put("kafka/__cluster_metadata-0/" + metadata::snapshot_name(facts.id),
                       snapshot.view());
  restart_with(R"({"leaderId":1,"leaderEpoch":1,"votedId":1,"appliedOffset":1})");
  EXPECT_TRUE(has_topics(1, 2));
}

TEST_F(Alone, has_what_a_snapshot_says_when_the_log_has_lost_its_end) {
  machines.configure = [before = machines.configure](QuorumConfig& config) {
    before(config);
    config.snapshots.bytes_between = 1;
  };
  restart_with("");
  write(1, 3);
  const std::string log = "kafka/__cluster_metadata-0/00000000000000000000.log";
  const testing::ByteVector whole = machines.disk(1).contents(log);
  machines.kill(1);
  machines.disk(1).put(log, Bytes(whole).first(whole.size() / 2));
  machines.start(1);
  EXPECT_TRUE(has_topics(1, 3));
  write(4, 4);
}

TEST_F(Alone, goes_on_as_the_one_voter_when_others_may_join) {
  write(1, 1);
  let_others_join();
  machines.kill(1);
  machines.start(1);
  write(2, 2);
  EXPECT_EQ(machines.metadata(1).voters().size(), 1u);
}

TEST_F(Alone, is_not_who_has_copied_a_part_of_anothers_log) {
  write(1, 1);
  let_others_join();
  restart_with(R"({"leaderId":2,"leaderEpoch":5,"votedId":-1,"data_version":1})");
  machines.advance(seconds(10));
  EXPECT_EQ(machines.active(), -1);
  EXPECT_TRUE(machines.metadata(1).voters().empty());
}

}  // namespace
}  // namespace faultline::quorum
