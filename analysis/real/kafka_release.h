// SPDX-License-Identifier: Apache-2.0
// Finds releases of Apache Kafka on this machine, and the Java that runs them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "broker/base/result.h"

namespace faultline::real {

struct KafkaRelease {
  std::string version;       // "4.1.0"
  std::string jars;          // absolute path of the directory
  std::string java;          // path of the program
  std::string java_version;  // "17.0.15", or "unknown"

  std::string name() const { return "Apache Kafka " + version; }
};

// `version` may be empty (any release), lack its last number (4.1 finds 4.1.0), or be "@FOLDER".
// Fails with kNotFound and a message that says what is missing, where it was searched for, and how
// to get it.
Result<KafkaRelease> find_kafka(std::string_view version);

// Returns the directory in or at `folder` with a jar whose name is `start` and a version. Fails
// like find_kafka().
Result<KafkaRelease> find_jars(const std::string& folder, std::string_view start);
bool has_jars(const std::string& folder, std::string_view start);

// Returns the folder with the jars of Connect and MirrorMaker. Fails like find_kafka().
Result<KafkaRelease> find_connect();
// Returns the folder with the jar of LocalTieredStorage for this release. Fails likewise.
Result<std::string> find_store_jars(const KafkaRelease& release);

// Returns the path of a program in a directory of $PATH, or an empty string.
std::string in_path(const std::string& program);
// Returns the directory of this program.
std::string own_folder();

// Uses a small heap and the compiler that warms up quickly: several nodes share this machine, and a
// run examines their decisions, not their speed. `classes` is the class path.
std::vector<std::string> java_command(const std::string& java, int heap_mb,
                                      const std::string& classes);

}  // namespace faultline::real
