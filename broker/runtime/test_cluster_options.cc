// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/test_cluster_options.h"

#include <algorithm>
#include <charconv>

#include "broker/runtime/broker_options.h"
#include "broker/runtime/cluster_options.h"

namespace faultline {
namespace {

constexpr std::string_view kPlain = "PLAINTEXT://";
constexpr int kCopiesMax = 3;  // of each partition, by default

// Settings that make brokers form a cluster, so tests cannot choose them.
constexpr std::string_view kOfCluster[] = {"advertised.listeners",
                                           "broker.id",
                                           "cluster.id",
                                           "controller.quorum.bootstrap.servers",
                                           "controller.quorum.voters",
                                           "listener.security.protocol.map",
                                           "listeners",
                                           "log.dir",
                                           "node.id",
                                           "process.roles"};

// As Kafka's defaults, but a dead broker is noticed after two seconds instead of nine.
constexpr std::string_view kImpatient[] = {"broker.session.timeout.ms=2000",
                                           "broker.heartbeat.interval.ms=300",
                                           "replica.lag.time.max.ms=3000", "min.insync.replicas=2"};

std::unexpected<Error> reject(std::string sentence) {
  return fail(ErrorCode::kInvalidArgument, "--test-cluster: " + std::move(sentence));
}

Result<Endpoint> read_address(std::string_view text) {
  if (text.starts_with(kPlain)) text.remove_prefix(kPlain.size());
  TRY_ASSIGN(Endpoint endpoint, parse_endpoint(text));
  if (endpoint.host.empty()) endpoint.host = "127.0.0.1";
  return endpoint;
}

Result<void> read_property(const std::string& name, const std::string& value,
                           TestClusterOptions& options) {
  const bool is_address = value.starts_with(kPlain);  // of an argument, not of --set
  if (name == "log.dirs") {
    options.data = value;
  } else if (name == "listeners" && is_address) {
    TRY_ASSIGN(options.listen, read_address(value));
  } else if (name == "advertised.listeners" && is_address) {
    TRY_ASSIGN(const Endpoint advertised, read_address(value));
    options.advertised_host = advertised.host;
  } else if (name == "faultline.control.listen") {
    TRY_ASSIGN(options.control, read_address(value));
  } else if (std::ranges::find(kOfCluster, name) != std::end(kOfCluster)) {
    return reject(name + " is chosen for each broker");
  } else {
    options.settings.push_back(name + "=" + value);
  }
  return {};
}

// Returns the other arguments.
Result<std::vector<const char*>> take_security(std::span<const char* const> arguments,
                                               std::string& protocol) {
  constexpr std::string_view kChoices[] = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"};
  std::vector<const char*> others;
  for (size_t i = 0; i < arguments.size(); ++i) {
    const std::string_view each = arguments[i];
    if (each == "--security")
      protocol = ++i < arguments.size() ? arguments[i] : "";
    else if (each.starts_with("--security="))
      protocol = each.substr(each.find('=') + 1);
    else
      others.push_back(arguments[i]);
  }
  if (std::ranges::find(kChoices, protocol) == std::end(kChoices))
    return reject("security must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL, not `" + protocol +
                  "`");
  return others;
}

}  // namespace

Result<TestClusterOptions> parse_test_cluster(std::span<const char* const> arguments) {
  TestClusterOptions options;
  const std::string_view count = arguments.empty() ? "" : arguments.front();
  const auto [end, error] =
      std::from_chars(count.data(), count.data() + count.size(), options.brokers);
  const bool is_number = error == std::errc() && end == count.data() + count.size();
  if (!is_number || options.brokers < 1 || options.brokers > TestClusterOptions::kBrokersMax)
    return reject("expected a number of brokers from 1 to 9, not `" + std::string(count) + "`");
  TRY_ASSIGN(const auto others, take_security(arguments.subspan(1), options.security));
  TRY_ASSIGN(const CommandLine line, parse_command_line(others));
  if (!line.config_file.empty() || line.wants_format)
    return reject("--config and --format are for single brokers; use --set NAME=VALUE");
  options.is_verbose = line.is_verbose;
  for (const auto& [name, value] : line.properties) TRY(read_property(name, value, options));
  return options;
}

std::vector<std::string> test_broker_arguments(const TestClusterOptions& options,
                                               std::span<const TestBrokerPlaces> places, int id) {
  const TestBrokerPlaces& own = places[static_cast<size_t>(id) - 1];
  std::vector<std::string> arguments;
  if (options.is_verbose) arguments.emplace_back("--verbose");
  const auto set = [&arguments](const std::string& setting) {
    arguments.emplace_back("--set");
    arguments.push_back(setting);
  };
  const bool is_alone = places.size() == 1;
  if (!is_alone) {
    set("default.replication.factor=" +
        std::to_string(std::min(static_cast<int>(places.size()), kCopiesMax)));
    for (const std::string_view each : kImpatient) set(std::string(each));
  }
  for (const std::string& each : options.settings) set(each);
  const std::string for_clients = options.security + "://" + own.clients.to_string();
  const std::string advertised = options.security + "://" + own.advertised.to_string();
  if (!options.has_inner_listener()) {
    set("listeners=" + for_clients);
    set("advertised.listeners=" + advertised);
    return arguments;
  }
  const auto local = [](uint16_t port) { return "127.0.0.1:" + std::to_string(port); };
  set("node.id=" + std::to_string(id));
  set("listener.security.protocol.map=BROKERS:PLAINTEXT," + options.security + ":" +
      options.security + ",CONTROLLER:PLAINTEXT");
  set("listeners=BROKERS://" + local(own.brokers) + "," + for_clients +
      (is_alone ? "" : ",CONTROLLER://" + local(own.controllers)));
  set("advertised.listeners=BROKERS://" + local(is_alone ? own.brokers : own.brokers_relay) + "," +
      advertised);
  if (is_alone) return arguments;
  std::string voters;
  for (size_t i = 0; i < places.size(); ++i)
    voters +=
        (i == 0 ? "" : ",") + std::to_string(i + 1) + "@" + local(places[i].controllers_relay);
  set("controller.quorum.voters=" + voters);
  return arguments;
}

std::vector<std::string> unknown_settings(const std::vector<std::string>& arguments) {
  std::vector<const char*> texts = {"--data", "unused"};
  for (const std::string& each : arguments) texts.push_back(each.c_str());
  const Result<CommandLine> line = parse_command_line(texts);
  if (!line) return {};  // the broker does not start, and says why
  Result<BrokerOptions> options = broker_options(*line, "");
  if (!options) return {};
  std::erase_if(options->warnings,
                [](const std::string& each) { return !each.starts_with("unknown "); });
  return options->warnings;
}

}  // namespace faultline
