// SPDX-License-Identifier: Apache-2.0
#include "analysis/real/node_software.h"

#include <filesystem>

#include "analysis/real/kafka_release.h"
#include "scenarios/harness/programs/server_properties.h"

namespace faultline::real {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kClusterId = "gdLWwLPKQXKRbLvtW1G2tA";
constexpr int kHeapMb = 512;

Result<NodeSoftware> find_kafka_nodes() {
  TRY_ASSIGN(const KafkaRelease release, find_kafka({}));
  NodeSoftware kafka{.name = release.name(), .run = {}, .format = {}};
  kafka.format = kafka.run = java_command(release.java, kHeapMb, release.jars + "/*");
  kafka.run.emplace_back("kafka.Kafka");
  for (const std::string_view word :
       {std::string_view("kafka.tools.StorageTool"), std::string_view("format"),
        std::string_view("-t"), kClusterId, std::string_view("-c")})
    kafka.format.emplace_back(word);
  return kafka;
}

Result<NodeSoftware> find_own_broker() {
  fs::path broker = fs::path(own_folder()) / "faultline-broker";
  std::error_code error;
  if (!fs::is_regular_file(broker, error)) broker = in_path("faultline-broker");
  if (broker.empty())
    return fail(ErrorCode::kNotFound,
                "faultline-broker is neither beside this program nor in the PATH; ./dev build "
                "faultline-broker builds it");
  NodeSoftware own{.name = "faultline-broker", .run = {broker, "--config"}, .format = {}};
  own.format = {broker, "--format", "--cluster-id", std::string(kClusterId), "--config"};
  return own;
}

}  // namespace

Result<NodeSoftware> find_software(const std::string& on) {
  return on == "kafka" ? find_kafka_nodes() : find_own_broker();
}

std::string server_properties(const scenarios::Scenario& scenario, size_t index,
                              std::span<const NodePorts> ports, const std::string& folder) {
  std::vector<scenarios::NodeEndpoints> nodes;
  const auto at = [](uint16_t port) { return Endpoint{"127.0.0.1", port}; };
  for (const NodePorts& each : ports)
    nodes.push_back({.clients = at(each.clients),
                     .controllers = at(each.controllers),
                     .own_clients = at(each.own_clients),
                     .own_controllers = at(each.own_controllers)});
  return scenarios::server_properties(scenario, index, nodes, folder + "/log");
}

}  // namespace faultline::real
