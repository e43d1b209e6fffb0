// SPDX-License-Identifier: Apache-2.0
// Finds the exceptions in what a JVM prints, and tells those that faults explain from the others.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace faultline::scenarios {

// The innermost cause of an exception.
struct JavaException {
  std::string type;  // "java.lang.IllegalStateException"
  std::string message;
  std::string frame;  // the first of Kafka: "kafka.log.LogCleaner.run(LogCleaner.scala:12)"

  // Returns "IllegalStateException in LogCleaner.run", which other releases print alike.
  std::string key() const;
  // Returns whether it reports a failed network, disk or request, or a shutdown.
  bool is_expected() const;
};

class ExceptionReader {
 public:
  // Returns the exception whose stack has ended before this line. An empty line ends the input.
  std::optional<JavaException> read(std::string_view line);
  bool is_reading() const { return !latest_.type.empty(); }

 private:
  JavaException latest_;
  bool wants_frame_ = false;
  bool has_stack_ = false;  // without one, further lines belong to the message
  bool is_quoted_ = false;  // by the last line, which may be all that is printed of it
};

}  // namespace faultline::scenarios
