// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/judge/java_exceptions.h"

#include <algorithm>
#include <utility>

namespace faultline::scenarios {

namespace {

constexpr std::string_view kExpectedTypes[] = {"java.io.",
                                               "java.net.",
                                               "java.nio.channels.",
                                               "java.nio.file.FileSystemException",
                                               "java.lang.InterruptedException",
                                               "java.util.concurrent.CancellationException",
                                               "java.util.concurrent.RejectedExecutionException",
                                               "java.util.concurrent.TimeoutException",
                                               "org.apache.kafka.common.errors.",
                                               "org.apache.kafka.raft.errors.NotLeaderException"};

// Returns the class that the line begins with, if it is that of an exception.
std::string_view exception_type(std::string_view line) {
  const std::string_view word = line.substr(0, line.find(':'));
  const bool is_class = word.contains('.') && word.find_first_of(" \t") == word.npos;
  return is_class && (word.ends_with("Exception") || word.ends_with("Error")) ? word : "";
}

// Coordinators log without a stack: "ERROR [thread] Logger Failed ... due to java.lang.Exception:
// why".
std::optional<JavaException> quoted_exception(std::string_view line) {
  constexpr std::string_view kDueTo = " due to ";
  if (!line.starts_with("ERROR [") || !line.contains("] ")) return std::nullopt;
  line.remove_prefix(line.find("] ") + 2);
  const size_t due = line.find(kDueTo);
  const std::string_view type =
      due == line.npos ? "" : exception_type(line.substr(due + kDueTo.size()));
  if (type.empty()) return std::nullopt;
  const size_t blank = line.find(' ');
  return JavaException{std::string(type), std::string(line.substr(blank + 1)),
                       std::string(line.substr(0, blank))};
}

}  // namespace

std::string JavaException::key() const {
  const std::string method = frame.substr(0, frame.find('('));
  return type.substr(type.rfind('.') + 1) + " in " +
         method.substr(method.rfind('.', method.rfind('.') - 1) + 1);
}

bool JavaException::is_expected() const {
  // Kafka logs and ignores these while it deletes a log (Utils.flushFileIfExists,
  // LazyIndex.renameTo, CheckpointFileWithFailureHandler.writeIfDirExists).
  if (type == "java.nio.file.NoSuchFileException")
    return message.contains("leader-epoch-checkpoint") || frame.contains("Utils.flush") ||
           message.ends_with("index.deleted");
  // A coordinator must be able to give up its state, whatever has failed.
  return !type.ends_with(".UnknownServerException") && !message.contains("Failed to unload") &&
         std::ranges::any_of(kExpectedTypes, [&](auto each) { return type.starts_with(each); });
}

std::optional<JavaException> ExceptionReader::read(std::string_view line) {
  constexpr std::string_view kCause = "Caused by: ";
  constexpr std::string_view kAt = "\tat ";
  if (line.starts_with('\t')) {
    has_stack_ = is_reading();
    if (!wants_frame_ || !line.starts_with(kAt)) return std::nullopt;
    line.remove_prefix(kAt.size());
    wants_frame_ = !line.starts_with("kafka.") && !line.starts_with("org.apache.kafka.");
    if (!wants_frame_ || latest_.frame.empty()) latest_.frame = line.substr(0, line.find(')') + 1);
    return std::nullopt;
  }
  const bool is_cause = line.starts_with(kCause);
  if (is_cause) line.remove_prefix(kCause.size());
  if (line.starts_with("Exception in thread \"")) line.remove_prefix(line.find("\" ") + 2);
  std::optional<JavaException> complete;
  const bool was_only_quoted = std::exchange(is_quoted_, false) && exception_type(line).empty();
  if ((std::exchange(has_stack_, false) && !is_cause) || was_only_quoted) {
    complete = std::exchange(latest_, {});
    wants_frame_ = false;
  }
  if (const std::string_view type = exception_type(line); !type.empty()) {
    latest_.type = type;
    latest_.message = line.substr(std::min(line.size(), type.size() + 2));
    wants_frame_ = true;
  }
  if (const std::optional<JavaException> quoted = quoted_exception(line)) {
    latest_ = *quoted;
    is_quoted_ = true;
  }
  return complete;
}

}  // namespace faultline::scenarios
