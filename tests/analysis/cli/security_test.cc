// SPDX-License-Identifier: Apache-2.0
// Goal: the stories about logins, permissions and certificates end as described, name the cause,
// and reveal no secret. Method: the shipped scenarios, and the same with a setting that helps.
#include <fstream>
#include <sstream>

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "tests/analysis/cli/captured.h"
#include "tests/support/places.h"

namespace faultline::cli {
namespace {

using ::testing::HasSubstr;

std::string story_file(const std::string& name) {
  return places::source_dir() + "/scenarios/" + name + ".json";
}

std::string content_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

struct SecurityStory {
  const char* name;
  const char* culprit;  // as `why` describes it
  const char* symptom;
  const char* remedy;  // a setting with which the same run holds; empty: none
};

class SecurityStories : public testing::TestWithParam<SecurityStory> {};

TEST_P(SecurityStories, name_who_is_to_blame) {
  const SecurityStory& story = GetParam();
  const Captured why = faultline({"why", story_file(story.name), "--json"});
  EXPECT_EQ(why.exit, Exit::kViolated) << why.err;
  const auto told = nlohmann::json::parse(why.out);
  std::string decision;
  for (const auto& step : told["steps"])
    if (step.value("decides", false)) decision = step["what"];
  EXPECT_EQ(decision, story.culprit);
  EXPECT_THAT(told["steps"].dump(), HasSubstr(story.symptom));
  if (std::string(story.remedy).empty()) return;
  const Captured helped = faultline({"run", story_file(story.name), "--set", story.remedy});
  EXPECT_EQ(helped.exit, Exit::kHeld) << helped.out << helped.err;
}

INSTANTIATE_TEST_SUITE_P(
    , SecurityStories,
    testing::Values(
        SecurityStory{"certificate-expired", "let-certificates-expire: those of all brokers",
                      "certificate expired", "security.certificates.renewed=20s"},
        SecurityStory{"password-rotation",
                      "change-password: of user shop, whose clients have it 3600 s later",
                      "login of `shop` failed", "security.users.shop.clients_follow=5s"},
        SecurityStory{"acl-removed", "remove-rights: of user shop: write topic orders",
                      "may not WRITE TOPIC orders: no ACL allows it", ""}),
    [](const testing::TestParamInfo<SecurityStory>& info) {
      std::string name = info.param.name;
      std::replace(name.begin(), name.end(), '-', '_');
      return name;
    });

// Returns the longest time that a record waited for its ack.
double latency_max_s(const std::string& protocol) {
  const Captured run = faultline(
      {"run", story_file("reconnect-storm"), "--json", "--set", "security.protocol=" + protocol});
  EXPECT_EQ(run.exit, Exit::kHeld) << run.out << run.err;
  double max_ms = 0;
  const auto result = nlohmann::json::parse(run.out);
  for (const auto& client : result["account"])
    max_ms = std::max(max_ms, client["latency_ms"]["max"].get<double>());
  return max_ms / 1000;
}

TEST(ReconnectStorm, handshakes_keep_clients_waiting) {
  EXPECT_GT(latency_max_s("SASL_SSL"), latency_max_s("SASL_PLAINTEXT") + 1.5);
}

// With TLS, both kinds of logins, a changed password and permissions.
TEST(SecurityRuns, are_the_same_again_and_tell_no_secret) {
  const Scratch scratch;
  const std::string file = story_file("password-rotation");
  const std::string run = scratch.file("run.flrun");
  const std::string page = scratch.file("run.html");
  const std::string protocol = "security.protocol=SASL_SSL";
  const Captured first = faultline({"run", file, "--set", protocol, "--out", run});
  EXPECT_EQ(first.exit, Exit::kViolated) << first.err;
  const Captured again = faultline({"replay", run});
  EXPECT_THAT(again.out, HasSubstr("equal bit for bit")) << again.err;
  ASSERT_EQ(faultline({"report", run, "--out", page}).exit, Exit::kHeld);
  const std::string events = faultline({"events", run, "--json"}).out;
  EXPECT_THAT(events, HasSubstr("change-password"));
  for (const std::string& told : {content_of(run), content_of(page), events, first.out}) {
    EXPECT_FALSE(told.empty());
    for (const char* secret : {"secret of", "PRIVATE KEY"})
      EXPECT_EQ(told.find(secret), told.npos) << secret;
  }
}

}  // namespace
}  // namespace faultline::cli
