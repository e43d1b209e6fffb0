// SPDX-License-Identifier: Apache-2.0
// Runs controllers without a server: requests are decoded, handled and answered here.
#include "tests/broker/quorum/quorum_machines.h"

#include <gtest/gtest.h>

#include "broker/wire/api.h"
#include "broker/wire/frame.h"
#include "broker/wire/messages/api_versions.h"

namespace faultline::quorum {
namespace {

constexpr const char* kCluster = "gdLWwLPKQXKRbLvtW1G2tA";

template <class Request, class Handler>
Task<Slices> answer(Handler* handler, const wire::ReceivedRequest* received) {
  const int version = received->header.api_version;
  Result<Request> request = Codec<Request>::decode(received->body, version);
  EXPECT_TRUE(request);
  const typename Request::Response response = co_await handler->handle(std::move(*request));
  co_return wire::encode_response<Request>(version, received->header.correlation_id, response);
}

Slices answer_versions(const wire::ReceivedRequest& received) {
  wire::ApiVersionsResponse response;
  const auto add = [&response](const wire::ApiInfo& api) {
    response.api_keys.push_back({static_cast<int16_t>(api.key), static_cast<int16_t>(api.min),
                                 static_cast<int16_t>(api.max_stable)});
  };
  for (const wire::ApiInfo& api : wire::kApis) add(api);
  return wire::encode_response<wire::ApiVersionsRequest>(received.header.api_version,
                                                         received.header.correlation_id, response);
}

}  // namespace

QuorumMachines::QuorumMachines(int controllers) {
  for (int id = 1; id <= controllers; ++id) voters_[id] = endpoint_of(id);
  for (int id = 1; id <= controllers; ++id) {
    auto machine = std::make_unique<Machine>();
    machine->id = id;
    machine->random = std::make_unique<SeededRandom>(static_cast<uint64_t>(id));
    machine->env = std::make_unique<Env>(
        Env{executor_, clock_, timers_, network_, machine->disk, *machine->random, cpu_, probe_});
    machines_.push_back(std::move(machine));
  }
}

Task<void> QuorumMachines::live(Machine* machine) {
  const Result<void> opened = co_await machine->logs->open();
  EXPECT_TRUE(opened) << opened.error().to_string();
  const TopicPartition id{kMetadataTopic, 0};
  log::LogConfig config;
  config.flush_messages = 1;
  const Result<log::Log*> log = co_await machine->logs->create(id, kMetadataTopicId, config);
  EXPECT_TRUE(log);
  (*log)->set_config(config);
  QuorumConfig quorum;
  quorum.node_id = machine->id;
  quorum.cluster_id = kCluster;
  quorum.voters = voters_;
  quorum.directory_id = machine->logs->meta().directory_id;
  quorum.endpoint = endpoint_of(machine->id);
  configure(quorum);
  const auto on_error = [this](const Error& error) {
    EXPECT_TRUE(may_fail || error.code == ErrorCode::kCancelled) << error.to_string();
  };
  machine->metadata =
      std::make_unique<MetadataQuorum>(*machine->env, *machine->logs, **log, quorum, on_error);
  machine->controller = std::make_unique<controller::ActiveController>(
      *machine->env, *machine->metadata, machine->deciding, controller::ControllerConfig{});
  machine->listener = *network_.listen(quorum.endpoint);
  machine->scope->spawn(accept(machine));
  const Result<void> started = co_await machine->metadata->start();
  EXPECT_TRUE(started) << started.error().to_string();
  EXPECT_TRUE(co_await machine->controller->start());
  machine->is_up = true;
}

Task<void> QuorumMachines::accept(Machine* machine) {
  while (true) {
    Result<std::unique_ptr<Stream>> stream = co_await machine->listener->accept();
    if (!stream) co_return;
    machine->scope->spawn(serve(machine, std::move(*stream)));
  }
}

Task<void> QuorumMachines::serve(Machine* machine, std::unique_ptr<Stream> stream) {
  wire::FrameAssembler frames(1 << 30);
  while (true) {
    const Result<std::optional<Slice>> frame = frames.next();
    if (!frame) co_return;
    if (!*frame) {
      Result<Slice> bytes = co_await stream->read(1 << 20);
      if (!bytes || bytes->empty()) co_return;
      frames.feed(std::move(*bytes));
      continue;
    }
    const Result<wire::ReceivedRequest> request = wire::parse_request(**frame);
    if (!request) co_return;
    Slices reply;
    const wire::ApiKey key = request->api->key;
    MetadataQuorum* metadata = machine->metadata.get();
    controller::ActiveController* controller = machine->controller.get();
    if (key == wire::ApiKey::kApiVersions) reply = answer_versions(*request);
    if (key == wire::ApiKey::kVote) ++machine->votes_asked;
    if (key == wire::ApiKey::kVote) reply = co_await answer<wire::VoteRequest>(metadata, &*request);
    if (key == wire::ApiKey::kBeginQuorumEpoch)
      reply = co_await answer<wire::BeginQuorumEpochRequest>(metadata, &*request);
    if (key == wire::ApiKey::kEndQuorumEpoch)
      reply = co_await answer<wire::EndQuorumEpochRequest>(metadata, &*request);
    if (key == wire::ApiKey::kFetch)
      reply = co_await answer<wire::FetchRequest>(metadata, &*request);
    if (key == wire::ApiKey::kFetchSnapshot)
      reply = co_await answer<wire::FetchSnapshotRequest>(metadata, &*request);
    if (key == wire::ApiKey::kAddRaftVoter)
      reply = co_await answer<wire::AddRaftVoterRequest>(metadata, &*request);
    if (key == wire::ApiKey::kRemoveRaftVoter)
      reply = co_await answer<wire::RemoveRaftVoterRequest>(metadata, &*request);
    if (key == wire::ApiKey::kUpdateRaftVoter)
      reply = co_await answer<wire::UpdateRaftVoterRequest>(metadata, &*request);
    if (key == wire::ApiKey::kBrokerHeartbeat)
      reply = co_await answer<wire::BrokerHeartbeatRequest>(controller, &*request);
    const Result<void> written = co_await stream->write(std::move(reply));
    if (!written) co_return;
  }
}

void QuorumMachines::start(int id) {
  Machine& machine = at(id);
  log::LogManagerOptions options;
  options.directory = machine.directory;
  options.cluster_id = kCluster;
  options.node_id = id;
  machine.logs = std::make_unique<log::LogManager>(log::StorageEnv::of(*machine.env),
                                                   log::LogRules{}, options);
  machine.scope = std::make_unique<Scope>(executor_);
  machine.scope->spawn(live(&machine));
  executor_.run_until_idle();
}

void QuorumMachines::kill(int id) {
  Machine& machine = at(id);
  machine.is_up = false;
  machine.scope.reset();
  machine.listener.reset();
  machine.controller.reset();
  machine.metadata.reset();
  machine.logs.reset();
  machine.disk.restart();
}

void QuorumMachines::lose_power(int id, uint64_t seed) {
  kill(id);
  at(id).disk.lose_power(seed);
}

void QuorumMachines::lose_disk(int id) {
  kill(id);
  at(id).directory += "-new";
}

void QuorumMachines::advance(Duration by) {
  const Instant until = clock_.now() + by;
  executor_.run_until_idle();
  while (timers_.next() <= until) {
    timers_.advance_to(timers_.next());
    executor_.run_until_idle();
  }
  timers_.advance_to(until);
  executor_.run_until_idle();
}

bool QuorumMachines::wait_for(const std::function<bool()>& condition) {
  for (int i = 0; i < 1200 && !condition(); ++i) advance(milliseconds(50));
  return condition();
}

int QuorumMachines::active() const {
  int active = -1;
  LeaderEpoch epoch = -1;
  for (const auto& machine : machines_) {
    if (!machine->is_up || !machine->metadata->is_active()) continue;
    if (machine->metadata->epoch() <= epoch) continue;
    epoch = machine->metadata->epoch();
    active = machine->id;
  }
  return active;
}

}  // namespace faultline::quorum
