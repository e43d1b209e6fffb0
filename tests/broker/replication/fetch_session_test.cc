// SPDX-License-Identifier: Apache-2.0
// Goal: a leader that remembers the session knows its follower's positions exactly at each fetch.
// Method: single steps, and a random walk with a leader that loses requests and sessions.
#include "broker/replication/core/fetch_session.h"

#include <optional>

#include <gtest/gtest.h>

#include "broker/base/prng.h"

namespace faultline::replication {
namespace {

using Key = FetchSession::Key;
using Keys = std::vector<Key>;

Key key(int32_t partition) { return {Uuid::from_words(0, 1), partition}; }
FetchPoint at(Offset offset) { return {.leader_epoch = 1, .offset = offset}; }

TEST(FetchSession, names_only_what_has_moved) {
  FetchSession session;
  session.fetch_from(key(0), at(5));
  session.fetch_from(key(1), at(6));
  EXPECT_EQ(session.ask(), (FetchSession::Question{0, 0, {key(0), key(1)}, {}}));
  session.answered(77);
  session.fetch_from(key(0), at(5));
  session.fetch_from(key(1), at(7));
  EXPECT_EQ(session.ask(), (FetchSession::Question{77, 1, {key(1)}, {}}));
  session.answered(77);
  session.forget(key(0));
  session.forget(key(2));
  EXPECT_EQ(session.ask(), (FetchSession::Question{77, 2, {}, {key(0)}}));
}

TEST(FetchSession, who_got_no_answer_begins_anew_and_ends_the_old_session) {
  FetchSession session;
  session.fetch_from(key(0), at(5));
  session.ask();
  session.answered(77);
  session.ask();
  EXPECT_EQ(session.ask(), (FetchSession::Question{77, 0, {key(0)}, {}}));
}

TEST(FetchSession, starts_over_after_a_response_that_was_not_used) {
  FetchSession session;
  session.fetch_from(key(0), at(5));
  session.ask();
  session.answered(77);
  session.start_over();
  EXPECT_EQ(session.ask(), (FetchSession::Question{77, 0, {key(0)}, {}}));
}

TEST(FetchSession, names_all_each_time_where_there_is_no_room_for_a_session) {
  FetchSession session;
  session.fetch_from(key(0), at(5));
  session.ask();
  session.answered(0);
  EXPECT_EQ(session.ask(), (FetchSession::Question{0, 0, {key(0)}, {}}));
}

// What a leader remembers of a session.
struct Leader {
  int32_t id = 0;
  int32_t epoch = 0;
  std::map<Key, FetchPoint> known;

  // Returns the id of the session, or none if the request is rejected.
  std::optional<int32_t> hear(const FetchSession::Question& question, const FetchSession& session) {
    if (question.session_epoch == 0) {
      known.clear();
      ++id;
      epoch = 0;
    } else if (question.session_id != id || question.session_epoch != epoch) {
      return std::nullopt;
    }
    for (const Key& named : question.named) known[named] = *session.point_of(named);
    for (const Key& forgotten : question.forgotten) known.erase(forgotten);
    ++epoch;
    return id;
  }
};

TEST(FetchSession, the_leader_knows_all_points_whatever_was_lost) {
  Draws random(3, stream_id("test"), 0);
  FetchSession session;
  std::map<Key, FetchPoint> expected;
  Leader leader;
  int named = 0;
  for (int step = 0; step < 20'000; ++step) {
    const Key moved = key(static_cast<int32_t>(random.next() % 20));
    if (random.next() % 4 == 0) {
      session.forget(moved);
      expected.erase(moved);
    } else {
      expected[moved] = at(static_cast<Offset>(random.next() % 3));
      session.fetch_from(moved, expected[moved]);
    }
    if (random.next() % 2 == 0) continue;
    const uint64_t fate = random.next() % 20;
    if (fate == 0) leader.epoch = -1;  // the leader restarted, or needed the room
    const FetchSession::Question question = session.ask();
    if (fate == 1) continue;  // the request is lost
    const std::optional<int32_t> id = leader.hear(question, session);
    if (!id) continue;
    ASSERT_EQ(leader.known, expected);
    named += question.session_epoch > 0 ? static_cast<int>(question.named.size()) : 0;
    if (fate != 2) session.answered(*id);  // otherwise the response is lost
  }
  EXPECT_GT(named, 1'000);
}

}  // namespace
}  // namespace faultline::replication
