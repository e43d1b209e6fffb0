// SPDX-License-Identifier: Apache-2.0
#include "analysis/cli/requests.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

namespace faultline::cli {
namespace {

bool is_named(const wire::ApiInfo& api, std::string_view name) {
  const auto lower = [](unsigned char c) { return std::tolower(c); };
  return std::ranges::equal(api.name, name, {}, lower, lower);
}

}  // namespace

bool is_written(const why::Passage& passage) {
  return passage.stage == why::Passage::kSent || passage.stage == why::Passage::kAnswered;
}

std::string message_line(const sim::EventPrinter& printer, const why::Passage& passage,
                         const why::Exchange& exchange, bool json) {
  const bool is_request = passage.stage == why::Passage::kSent;
  const std::string from = printer.node_name(is_request ? exchange.client : exchange.server);
  const std::string to = printer.node_name(is_request ? exchange.server : exchange.client);
  const std::string_view api = wire::api_info(exchange.api).name;
  const std::string_view kind = is_request ? "request" : "response";
  const PrintStyle style = json ? PrintStyle::kJson : PrintStyle::kLine;
  const std::string fields =
      is_request ? why::request_text(exchange, style) : why::response_text(exchange, style);
  if (!json)
    return fmt::format("{:>14} {:<5} -> {:<5} {} v{} {} {} {}\n", sim::time_text(passage.time_ns),
                       from, to, api, exchange.version, kind, passage.exchange, fields);
  std::string line = fmt::format(R"({{"time_ns":{},"from":)", passage.time_ns);
  append_json_string(line, from);
  line += R"(,"to":)";
  append_json_string(line, to);
  return fmt::format(R"({},"api":"{}","version":{},"exchange":{},"{}":{}}})", line, api,
                     exchange.version, passage.exchange, kind, fields) +
         "\n";
}

Exit print_requests(const sim::RunFile& run, const sim::Selection& selection, bool json,
                    const Console& console) {
  const auto is_wanted = [&](const wire::ApiInfo& api) {
    return selection.kind.empty() || is_named(api, selection.kind);
  };
  if (std::ranges::none_of(wire::kApis, is_wanted)) {
    console.complain(fmt::format(
        "faultline: there is no API named {}; try Produce, Fetch or JoinGroup\n", selection.kind));
    return Exit::kBadUsage;
  }
  const Result<why::Traffic> traffic = why::traffic_of(run);
  if (!traffic) {
    console.complain(fmt::format("faultline: cannot print requests: {}\n", traffic.error().detail));
    return Exit::kBadUsage;
  }
  const sim::EventPrinter printer(run);
  for (const why::Passage& passage : traffic->passages) {
    const why::Exchange& exchange = traffic->exchanges[passage.exchange];
    const bool is_of_node =
        !selection.node || selection.node == exchange.client || selection.node == exchange.server;
    if (is_written(passage) && is_of_node && is_wanted(wire::api_info(exchange.api)))
      console.print(message_line(printer, passage, exchange, json));
  }
  return Exit::kHeld;
}

}  // namespace faultline::cli
