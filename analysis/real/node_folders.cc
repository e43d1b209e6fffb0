// SPDX-License-Identifier: Apache-2.0
#include "analysis/real/node_folders.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <utility>

#include <unistd.h>

#include "broker/quorum/quorum_state_file.h"
#include "broker/runtime/system_error.h"
#include "broker/wire/record_batch.h"

namespace faultline::real {
namespace {

namespace fs = std::filesystem;

constexpr size_t kLastWords = 3000;
constexpr const char* kMetadataLog = "/log/__cluster_metadata-0/00000000000000000000.log";
constexpr const char* kQuorumState = "/log/__cluster_metadata-0/quorum-state";
// Below the range that the kernel uses for outgoing connections, so that no process takes a node's
// port while the node is down.
constexpr int kFirstPort = 20'000;
constexpr int kPortsEnd = 32'000;

std::string read_text(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::stringstream text;
  text << file.rdbuf();
  return std::move(text).str();
}

// Concurrent runs start their search at different ports.
Result<std::vector<NodePorts>> find_ports(Network& network, size_t count, bool has_proxies) {
  const size_t wanted = (has_proxies ? 4 : 2) * count;
  std::vector<uint16_t> found;
  int port = kFirstPort + ::getpid() * 16 % (kPortsEnd - kFirstPort);
  for (int tried = kFirstPort; tried < kPortsEnd && found.size() < wanted; ++tried) {
    const auto number = static_cast<uint16_t>(port);
    if (network.listen({"127.0.0.1", number})) found.push_back(number);
    port = port + 1 < kPortsEnd ? port + 1 : kFirstPort;
  }
  if (found.size() < wanted) return fail(ErrorCode::kExists, "no free ports on 127.0.0.1");
  std::vector<NodePorts> ports;
  const size_t own = has_proxies ? 2 * count : 0;
  for (size_t i = 0; i < 2 * count; i += 2)
    ports.push_back({found[i], found[i + 1], found[own + i], found[own + i + 1]});
  return ports;
}

// Reads the batches of all segments. The last batch may be incomplete if the process died while
// writing it.
LastLog read_last_log(const std::string& directory) {
  std::set<std::string> segments;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory, error))
    if (entry.path().extension() == ".log") segments.insert(entry.path());
  LastLog last;
  for (const std::string& segment : segments) {
    const std::string text = read_text(segment);
    Bytes left = as_bytes(text);
    while (const auto batch = wire::batch_at_start(left)) {
      last.epochs.assign_if_newer(batch->leader_epoch(), batch->base_offset());
      last.end = batch->next_offset();
      left = left.subspan(batch->size());
    }
  }
  return last;
}

}  // namespace

Result<NodeFolders> NodeFolders::create(const scenarios::Scenario& scenario, Network& network,
                                        bool has_proxies) {
  const size_t count = scenario.cluster.brokers.size();
  TRY_ASSIGN(std::vector<NodePorts> ports, find_ports(network, count, has_proxies));
  std::error_code error;
  TRY_ASSIGN(TemporaryFolder root, TemporaryFolder::create());
  root.delete_if_killed();
  NodeFolders folders(std::move(root), std::move(ports));
  for (size_t i = 0; i < count; ++i) {
    fs::create_directories(folders.folder(i), error);
    std::ofstream file(folders.properties(i));
    file << server_properties(scenario, i, folders.ports_, folders.folder(i));
    if (!file.flush()) return fail(ErrorCode::kIo, "write " + folders.properties(i));
  }
  return folders;
}

std::string NodeFolders::last_words(size_t index) const {
  const std::string text = read_text(output(index));
  return text.substr(text.size() - std::min(text.size(), kLastWords));
}

int32_t NodeFolders::active_controller() const {
  quorum::Persist newest;
  for (size_t i = 0; i < ports_.size(); ++i) {
    const auto stored = quorum::parse_quorum_state(read_text(folder(i) + kQuorumState));
    if (stored && stored->state.epoch > newest.epoch) newest = stored->state;
  }
  return newest.leader;
}

Result<BrokerEvidence> NodeFolders::read_word(const scenarios::Scenario& scenario) const {
  std::string longest;
  for (size_t i = 0; i < ports_.size(); ++i) {
    std::string log = read_text(folder(i) + kMetadataLog);
    if (log.size() > longest.size()) longest = std::move(log);
  }
  if (longest.empty()) return fail(ErrorCode::kNotFound, "no node wrote a metadata log");
  BrokerEvidence word;
  TRY_ASSIGN(word.metadata, read_metadata_story(Slice::copy_of(longest)));
  std::map<TopicPartition, int32_t> leaders;
  for (const Decision& decision : word.metadata.decisions)
    if (decision.partition.leader > 0)
      leaders[{decision.partition.topic, decision.partition.partition}] = decision.partition.leader;
  for (const auto& [partition, leader] : leaders) {
    const auto is_it = [&](const scenarios::Topic& topic) { return topic.name == partition.topic; };
    if (std::ranges::none_of(scenario.topics, is_it)) continue;
    word.logs[partition] =
        read_last_log(folder(static_cast<size_t>(leader - 1)) + "/log/" + partition.to_string());
  }
  return word;
}

}  // namespace faultline::real
