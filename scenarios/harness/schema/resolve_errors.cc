// SPDX-License-Identifier: Apache-2.0
// Checks errors on demand: the API, the error and the topic must exist.
#include <algorithm>

#include <fmt/format.h>

#include "broker/wire/api.h"
#include "broker/wire/error_codes.h"
#include "scenarios/harness/schema/resolve.h"
#include "scenarios/harness/schema/suggest.h"
#include "scenarios/harness/schema/units.h"

namespace faultline::scenarios {
namespace {

constexpr int16_t kApisEnd = 200;    // above Kafka's highest number of an API
constexpr int16_t kErrorsEnd = 200;  // above its highest error code

std::vector<std::string_view> api_names() {
  std::vector<std::string_view> names;
  for (int16_t key = 0; key < kApisEnd; ++key)
    if (const wire::ApiInfo* api = wire::find_api(key)) names.push_back(api->name);
  return names;
}

std::vector<std::string_view> error_names() {
  std::vector<std::string_view> names = {"disconnect", "lose_response", "delay", "silence",
                                         "throttle"};
  for (int16_t code = -1; code < kErrorsEnd; ++code)
    if (code != 0) names.push_back(wire::to_string(wire::KafkaError{code}));
  return names;
}

}  // namespace

void resolve_errors(const Scenario& scenario, const Places& places, Report& report) {
  const auto check = [&](const std::string& path, std::string_view what, const std::string& name,
                         const std::vector<std::string_view>& names, std::string hint) {
    if (name.empty() || std::ranges::find(names, name) != names.end()) return;
    report.error(places.find(path), path,
                 fmt::format("{} \"{}\" does not exist{}", what, name, did_you_mean(name, names)),
                 std::move(hint));
  };
  std::vector<std::string_view> topics;
  for (const Topic& topic : scenario.topics) topics.push_back(topic.name);
  const bool may_create_topics =
      std::ranges::count(scenario.clients, ClientType::kApplication, &Client::type) > 0;
  for (size_t i = 0; i < scenario.errors.size(); ++i) {
    const RequestError& error = scenario.errors[i];
    const std::string path = fmt::format("errors[{}]", i);
    check(path + ".api", "API", error.api, api_names(), "use Kafka's name, such as \"Produce\"");
    if (error.error == "crash")
      report.error(places.find(path + ".error"), path + ".error",
                   "a simulated broker cannot crash because of a request",
                   "use a fault: { \"kind\": \"kill\", \"role\": \"leader of orders-0\" }");
    else
      check(path + ".error", "error", error.error, error_names(),
            "use disconnect, lose_response, delay, silence, throttle, or an error of Kafka");
    if (error.error == "throttle" && error.delay <= Duration{})
      report.error(places.find(path + ".error"), path + ".error",
                   "this error needs a delay: the time for which clients are told to wait",
                   "add \"delay\": \"2s\"");
    if (error.error == "delay" && error.delay <= Duration{})
      report.error(places.find(path + ".error"), path + ".error",
                   "this error needs a delay: the time for which the response is held back",
                   "add \"delay\": \"2s\"");
    if (!may_create_topics) check(path + ".topic", "topic", error.topic, topics, "");
    if (error.at >= scenario.time)
      report.error(places.find(path + ".at"), path + ".at",
                   fmt::format("{} is too late: the workload ends at {}", format_duration(error.at),
                               format_duration(scenario.time)));
  }
  if (const std::string path = "faults.random.errors";
      scenario.faults.random.errors > 0 &&
      (!scenario.cluster.has_own_brokers() || !scenario.cluster.site.empty() ||
       !scenario.sites.empty() || scenario.faults.episodes > 0))
    report.error(places.find(path), path,
                 "random errors work only for Faultline's own broker, without sites or episodes",
                 "add --set faults.random.errors=0");
  if (!scenario.errors.empty() && !scenario.cluster.has_own_brokers())
    report.error(places.find("errors"), "errors", "only Faultline's own broker fails on demand",
                 "remove cluster.software, or use faults");
}

}  // namespace faultline::scenarios
