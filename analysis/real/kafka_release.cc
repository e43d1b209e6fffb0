// SPDX-License-Identifier: Apache-2.0
#include "analysis/real/kafka_release.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <system_error>

#include <fmt/format.h>

namespace faultline::real {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kKafkaJar = "kafka_2.13-";
constexpr std::string_view kInstalled = "build/clients/";  // by ./dev kafka

// Returns e.g. "4.1.0" if the directory contains the jars of Apache Kafka, otherwise an empty
// string.
std::string kafka_version_in(const fs::path& folder, std::string_view jar = kKafkaJar) {
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    const std::string name = entry.path().stem();
    // Builds have versions such as 4.5.0-SNAPSHOT or 8.1.0-ccs.
    const bool is_attachment =
        name.ends_with("-test") || name.ends_with("-sources") || name.ends_with("doc");
    if (name.starts_with(jar) && entry.path().extension() == ".jar" && !is_attachment)
      return name.substr(jar.size());
  }
  return {};
}

// The order decides which release `kafka` means.
std::vector<fs::path> kafka_folders() {
  std::vector<fs::path> folders;
  if (const char* home = std::getenv("KAFKA_HOME")) folders.push_back(fs::path(home) / "libs");
  for (const fs::path& installed :
       {fs::path(kInstalled), own_folder() / fs::path("../../clients")}) {
    folders.push_back(installed / "kafka-tools");
    std::set<fs::path> others;
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(installed, error))
      if (entry.path().filename().string().starts_with("kafka-")) others.insert(entry.path());
    folders.insert(folders.end(), others.rbegin(), others.rend());
  }
  return folders;
}

// Java's directory has a file `release` with a line such as JAVA_VERSION="17.0.15".
std::string version_of_java(const std::string& java) {
  std::error_code error;
  std::ifstream release(fs::canonical(java, error).parent_path().parent_path() / "release");
  constexpr std::string_view kKey = "JAVA_VERSION=\"";
  for (std::string line; std::getline(release, line);)
    if (line.starts_with(kKey) && line.ends_with('"'))
      return line.substr(kKey.size(), line.size() - kKey.size() - 1);
  return "unknown";
}

}  // namespace

std::string own_folder() {
  std::error_code error;
  return fs::read_symlink("/proc/self/exe", error).parent_path();
}

std::string in_path(const std::string& program) {
  const char* path = std::getenv("PATH");
  std::string_view left = path == nullptr ? "" : path;
  while (!left.empty()) {
    const size_t end = std::min(left.find(':'), left.size());
    const fs::path file = fs::path(left.substr(0, end)) / program;
    std::error_code error;
    if (fs::is_regular_file(file, error)) return file;
    left.remove_prefix(std::min(end + 1, left.size()));
  }
  return {};
}

std::vector<std::string> java_command(const std::string& java, int heap_mb,
                                      const std::string& classes) {
  return {java,
          fmt::format("-Xms{}m", heap_mb / 2),
          fmt::format("-Xmx{}m", heap_mb),
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Djava.net.preferIPv4Stack=true",
          "-cp",
          classes};
}

static Result<std::string> find_jvm() {
  const std::string java = in_path("java");
  if (java.empty())
    return fail(ErrorCode::kNotFound,
                "there is no `java` in the PATH; Apache Kafka needs Java 17 or later "
                "(Debian: apt install default-jre-headless)");
  // Another spelling of the path would give another run. The shim of a version manager needs its
  // name.
  std::error_code error;
  const fs::path resolved = fs::canonical(java, error);
  return resolved.filename() == "java" ? resolved.string() : java;
}

Result<KafkaRelease> find_connect() {
  TRY_ASSIGN(const std::string java, find_jvm());
  for (const fs::path& kafka : kafka_folders())
    for (const fs::path& folder : {kafka, kafka.parent_path() / "connect"})
      if (const std::string found = kafka_version_in(folder, "connect-mirror-client-");
          !found.empty())
        return KafkaRelease{found, fs::absolute(folder).lexically_normal(), java,
                            version_of_java(java)};
  return fail(ErrorCode::kNotFound,
              "the jars of Connect and MirrorMaker were not found; ./dev kafka downloads them, or "
              "set KAFKA_HOME to an unpacked release");
}

Result<std::string> find_store_jars(const KafkaRelease& release) {
  const fs::path folder = fs::path(release.jars).parent_path() / ("store-" + release.version);
  std::error_code error;
  if (fs::is_directory(folder, error) && !fs::is_empty(folder, error)) return folder.string();
  return fail(
      ErrorCode::kNotFound,
      fmt::format("cluster.remote_storage needs Kafka's LocalTieredStorage, which releases do not "
                  "contain. ./dev kafka downloads it, or put org.apache.kafka:kafka-storage:{} "
                  "with the classifier test-fixtures (before 4.4: test) into {}",
                  release.version, folder.string()));
}

bool has_jars(const std::string& folder, std::string_view start) {
  return !kafka_version_in(fs::path(folder) / "libs", start).empty() ||
         !kafka_version_in(folder, start).empty();
}

Result<KafkaRelease> find_jars(const std::string& folder, std::string_view start) {
  TRY_ASSIGN(const std::string java, find_jvm());
  for (const fs::path& jars : {fs::path(folder) / "libs", fs::path(folder)})
    if (const std::string found = kafka_version_in(jars, start); !found.empty()) {
      std::error_code error;
      return KafkaRelease{found, fs::canonical(jars, error), java, version_of_java(java)};
    }
  return fail(ErrorCode::kNotFound,
              fmt::format("neither {0} nor {0}/libs has a file {1}VERSION.jar", folder, start));
}

Result<KafkaRelease> find_kafka(std::string_view version) {
  if (version.starts_with('@')) return find_jars(std::string(version.substr(1)), kKafkaJar);
  TRY_ASSIGN(const std::string java, find_jvm());
  const char* const home = std::getenv("KAFKA_HOME");
  if (version.empty() && home != nullptr && *home != '\0' &&
      kafka_version_in(fs::path(home) / "libs").empty())
    return fail(ErrorCode::kNotFound,
                fmt::format("KAFKA_HOME is {}, but it has no libs/{}VERSION.jar; it must name an "
                            "unpacked release or build",
                            home, kKafkaJar));
  std::string looked;
  std::set<fs::path> seen;
  for (const fs::path& named : kafka_folders()) {
    const fs::path folder = fs::absolute(named).lexically_normal();
    if (!seen.insert(folder).second) continue;
    const std::string found = kafka_version_in(folder);
    if (!found.empty() &&
        (version.empty() || (found + ".").starts_with(std::string(version) + ".")))
      return KafkaRelease{
          .version = found, .jars = folder, .java = java, .java_version = version_of_java(java)};
    looked += "\n  " + folder.string();
    if (!found.empty()) looked += " (" + found + ")";
  }
  const char* const patch = std::ranges::count(version, '.') == 1 ? ".0" : "";
  return fail(
      ErrorCode::kNotFound,
      fmt::format("Apache Kafka{0}{1} was not found; ./dev kafka{2}{1}{4} downloads it from "
                  "Maven Central, or set KAFKA_HOME to an unpacked release. Searched in{3}",
                  version.empty() ? "" : " ", version, version.empty() ? "" : " --version ", looked,
                  patch));
}

}  // namespace faultline::real
