// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/guest/broker_output.h"

#include <algorithm>

#include <fmt/format.h>

namespace faultline::scenarios {

std::map<std::string, std::string> log_settings(std::span<const std::string> levels) {
  std::map<std::string, std::string> loggers{{"", "WARN"}};
  for (const std::string& each : levels) {
    const size_t equals = each.find('=');
    loggers[equals == each.npos ? "" : each.substr(0, equals)] = each.substr(equals + 1);
  }
  std::string text = R"(appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.pattern=%p [%t] %c{1} %m%n
rootLogger.appenderRef.out.ref=out
)";
  // For Kafka 3, which logs with reload4j.
  std::string old = R"(log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%p [%t] %c{1} %m%n
)";
  int number = 0;
  for (const auto& [name, level] : loggers) {
    if (name.empty()) {
      text += fmt::format("rootLogger.level={}\n", level);
      old += fmt::format("log4j.rootLogger={}, out\n", level);
    } else {
      text += fmt::format("logger.l{0}.name={1}\nlogger.l{0}.level={2}\n", ++number, name, level);
      old += fmt::format("log4j.logger.{}={}\n", name, level);
    }
  }
  return {{"log4j2.properties", text}, {"log4j.properties", old}};
}

std::string error_in(std::string_view output) {
  std::string exception;
  std::string cause;
  std::string error;
  std::string last = "it printed nothing";
  while (!output.empty()) {
    std::string line(output.substr(0, output.find('\n')));
    output.remove_prefix(std::min(line.size() + 1, output.size()));
    if (line.empty() || line.front() == '\t') continue;  // a frame of a stack
    std::erase_if(line, [](unsigned char each) { return each < ' '; });
    const std::string word = line.substr(0, line.find_first_of(": "));
    if (line.starts_with("Caused by: ")) {
      cause = "; c" + line.substr(1);
    } else if (word.ends_with("Exception") || word.ends_with("Error")) {
      exception = line;
      cause.clear();
    } else if (word == "ERROR" || word == "FATAL") {
      error = line;
    }
    last = line;
  }
  return !exception.empty() ? exception + cause : !error.empty() ? error : last;
}

}  // namespace faultline::scenarios
