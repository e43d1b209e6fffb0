// SPDX-License-Identifier: Apache-2.0
// Goal: brokers of Apache Kafka start from the archive of their classes if there is one, and
// without it otherwise. Method: a script in the place of Java, which writes what the formatting
// tool and the JVM would write.
#include "analysis/real/guest_software.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "scenarios/harness/guest/broker_output.h"
#include "tests/sim/guest/may_hold.h"

namespace faultline::real {
namespace {

namespace fs = std::filesystem;
using scenarios::BrokerSoftware;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kJava = R"(#!/bin/sh
case "$*" in
*StorageTool*)
  for properties; do :; done
  data=$(sed -n 's/^log.dirs=//p' "$properties")
  mkdir -p "$data/__cluster_metadata-0" && echo features >"$data/${FEATURES_IN:-bootstrap.checkpoint}" ;;
*ArchiveClassesAtExit=*)
  echo classes >"${1#*=}" ;;
esac
)";

class KafkaSoftware : public faultline::testing::GuestTest {
 protected:
  void SetUp() override {
    GuestTest::SetUp();
    fs::create_directories(root_ / "kafka/libs");
    fs::create_directories(root_ / "bin");
    std::ofstream(root_ / "bin/java") << kJava;
    fs::permissions(root_ / "bin/java", fs::perms::owner_all);
    ::setenv("PATH", ((root_ / "bin").string() + ":" + path_).c_str(), 1);
    ::setenv("KAFKA_HOME", (root_ / "kafka").c_str(), 1);
    ::setenv("XDG_CACHE_HOME", (root_ / "cache").c_str(), 1);
  }
  void TearDown() override {
    ::setenv("PATH", path_.c_str(), 1);
    ::unsetenv("FEATURES_IN");
    ::unsetenv("KAFKA_HOME");
    ::unsetenv("XDG_CACHE_HOME");
    fs::remove_all(root_);
  }
  // Each test needs a version of its own, since find_guest_software() repeats its results.
  void install(const std::string& version, const std::string& contents) const {
    std::ofstream(root_ / ("kafka/libs/kafka_2.13-" + version + ".jar")) << contents;
  }

  const std::string path_ = std::getenv("PATH");
  const fs::path root_ =
      fs::canonical(::testing::TempDir()) / ("kafka-software-" + std::to_string(::getpid()));
};

constexpr const char* kUsesArchive = "-XX:SharedArchiveFile=/tmp/archive/classes.jsa";

TEST_F(KafkaSoftware, uses_an_archive_of_its_classes_once_there_is_one) {
  install("9.1", "jar");
  const Result<std::string> folder = prepare_release("9.1");
  ASSERT_TRUE(folder) << folder.error().detail;
  EXPECT_TRUE(fs::exists(fs::path(*folder) / "classes.jsa"));
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.1");
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_THAT(found->name, HasSubstr("class archive"));
  EXPECT_THAT(found->words, Contains(kUsesArchive));
  EXPECT_EQ(found->bootstrap, "features\n");
}

TEST_F(KafkaSoftware, no_release_takes_the_place_of_a_build_in_kafka_home) {
  EXPECT_THAT(prepare_release("").error().detail, HasSubstr("KAFKA_HOME is"));
  install("9.9.0-SNAPSHOT-sources", "jar");
  install("9.9.0-SNAPSHOT", "jar");
  EXPECT_THAT(prepare_release("").value_or(""), HasSubstr("kafka-9.9.0-SNAPSHOT-java"));
}

TEST_F(KafkaSoftware, starts_without_an_archive) {
  install("9.2", "jar");
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.2");
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_THAT(found->words, Not(Contains(kUsesArchive)));
  EXPECT_EQ(found->bootstrap, "features\n");
}

TEST_F(KafkaSoftware, finds_the_features_in_the_first_snapshot) {
  install("9.7", "jar");
  ::setenv("FEATURES_IN", "__cluster_metadata-0/00000000000000000000-0000000000.checkpoint", 1);
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.7");
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_EQ(found->bootstrap, "features\n");
}

TEST_F(KafkaSoftware, does_not_start_without_its_features) {
  install("9.8", "jar");
  ::setenv("FEATURES_IN", "elsewhere", 1);
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.8");
  ASSERT_FALSE(found);
  EXPECT_THAT(found.error().detail, HasSubstr("features of a new cluster are unknown"));
}

TEST_F(KafkaSoftware, is_found_without_the_last_number_of_its_version) {
  install("9.50.2", "jar");
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.50");
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_THAT(found->name, HasSubstr("Apache Kafka 9.50.2"));
  const Result<BrokerSoftware> other = find_guest_software("kafka-9.5");
  ASSERT_FALSE(other);
  EXPECT_THAT(other.error().detail, HasSubstr("./dev kafka --version 9.5.0 "));
}

// Kafka 4 logs with log4j2, Kafka 3 with reload4j.
TEST_F(KafkaSoftware, prints_its_logs_in_every_release) {
  install("9.4", "jar");
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.4");
  ASSERT_TRUE(found) << found.error().detail;
  for (const std::string name : {"log4j2.properties", "log4j.properties"}) {
    EXPECT_THAT(scenarios::log_settings({})[name], HasSubstr("WARN"));
    EXPECT_THAT(found->words, Contains(::testing::EndsWith("/tmp/" + name)));
  }
}

// A JVM would load the old classes: it only compares sizes and times.
TEST_F(KafkaSoftware, ignores_the_archive_of_another_build_of_the_same_release) {
  install("9.3", "jar");
  ASSERT_TRUE(prepare_release("9.3"));
  install("9.3", "JAR");
  const Result<BrokerSoftware> found = find_guest_software("kafka-9.3");
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_THAT(found->words, Not(Contains(kUsesArchive)));
}

}  // namespace
}  // namespace faultline::real
