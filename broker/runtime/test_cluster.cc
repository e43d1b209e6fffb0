// SPDX-License-Identifier: Apache-2.0
#include "broker/runtime/test_cluster.h"

#include <algorithm>
#include <filesystem>

#include "broker/runtime/broker_view.h"

namespace faultline {
namespace {

constexpr Duration kElectionTime = seconds(30);
constexpr Duration kCreationTime = seconds(5);  // of a topic that a client has just used
constexpr Duration kAskAgain = milliseconds(20);

}  // namespace

std::string shared_errors_in(const std::string& folder) { return folder + "/errors"; }

TestCluster::TestCluster(RealEnv& real, TestClusterOptions options, std::string program,
                         std::string folder)
    : real_(real),
      options_(std::move(options)),
      program_(std::move(program)),
      folder_(std::move(folder)),
      relays_(real.env()) {
  for (int id = 1; id <= options_.brokers; ++id) ids_.push_back(id);
}

// The ports stay reserved while a broker is down, so no other process gets them. A broker can still
// listen there, because nothing else does, and both sockets have SO_REUSEADDR.
Result<void> TestCluster::choose_ports() {
  TcpNetwork& network = real_.network();
  for (const int id : ids_) {
    TestBrokerPlaces places;
    Endpoint wanted = options_.listen;
    if (wanted.port != 0) wanted.port = static_cast<uint16_t>(wanted.port + id - 1);
    TRY_ASSIGN(places.clients, network.reserve(wanted));
    places.advertised = places.clients;
    if (!options_.advertised_host.empty()) places.advertised.host = options_.advertised_host;
    if (options_.has_inner_listener()) {
      TRY_ASSIGN(const Endpoint brokers, network.reserve({"127.0.0.1", 0}));
      places.brokers = brokers.port;
    }
    if (ids_.size() > 1) {
      TRY_ASSIGN(const Endpoint controllers, network.reserve({"127.0.0.1", 0}));
      places.controllers = controllers.port;
      TRY_ASSIGN(places.brokers_relay, relays_.lead_to(id, places.brokers));
      TRY_ASSIGN(places.controllers_relay, relays_.lead_to(id, controllers.port));
    }
    places_.push_back(std::move(places));
  }
  return {};
}

Task<Result<void>> TestCluster::open() {
  CO_TRY(choose_ports());
  security_ = make_test_security(real_.env(), options_.security, places_.front().advertised.host,
                                 options_.settings);
  options_.settings = security_.settings;
  for (const int id : ids_) {
    const std::string folder = folder_ + "/" + std::to_string(id);
    std::error_code error;  // the broker then cannot write there, and reports it
    std::filesystem::create_directory(folder, error);
    std::vector<std::string> arguments = test_broker_arguments(options_, places_, id);
    arguments.insert(arguments.end(),
                     {"--set", "faultline.control.shared=" + shared_errors_in(folder_)});
    brokers_.push_back(
        std::make_unique<TestBroker>(real_.env(), program_, std::move(arguments), folder));
    if (ids_.size() > 1) CO_TRY(co_await brokers_.back()->format());
  }
  CO_TRY(co_await start(ids_));
  Result<void> known = co_await wait_until_all_are_known();
  co_return known;
}

Task<Result<void>> TestCluster::close() {
  for (const std::unique_ptr<TestBroker>& broker : brokers_) broker->kill();
  Result<void> closed = co_await relays_.stop();
  co_return closed;
}

// A client that knows only one broker is stuck if that broker dies.
Task<Result<void>> TestCluster::wait_until_all_are_known() {
  const Instant until = real_.env().clock.now() + kElectionTime;
  for (const int id : ids_) {
    while (true) {
      const Result<size_t> known = co_await count_brokers(&real_.env(), broker_place(id));
      if (known && *known >= ids_.size()) break;
      if (real_.env().clock.now() > until)
        co_return fail(ErrorCode::kTimedOut, "the brokers could not find each other");
      CO_TRY(co_await real_.env().sleep(kAskAgain));
    }
  }
  co_return Result<void>{};
}

Endpoint TestCluster::broker_place(int id) const {
  const TestBrokerPlaces& places = places_[static_cast<size_t>(id) - 1];
  if (options_.has_inner_listener()) return {"127.0.0.1", places.brokers};
  Endpoint place = places.clients;
  if (place.host == "0.0.0.0") place.host = "127.0.0.1";
  return place;
}

std::string TestCluster::address(int id) const {
  return places_[static_cast<size_t>(id) - 1].advertised.to_string();
}

std::string TestCluster::addresses() const {
  std::string all;
  for (const int id : ids_) all += (id == 1 ? "" : ",") + address(id);
  return all;
}

Task<Result<void>> TestCluster::start(Ids ids) {
  for (const int id : ids) CO_TRY(broker(id).launch());
  for (const int id : ids) CO_TRY(co_await broker(id).wait_until_ready());
  co_return Result<void>{};
}

Task<Result<void>> TestCluster::stop(Ids ids) {
  for (const int id : ids) CO_TRY(co_await broker(id).stop());
  co_return Result<void>{};
}

Task<Result<int>> TestCluster::leader(std::string topic, int32_t partition) {
  const Instant began = real_.env().clock.now();
  Result<int32_t> leader = fail(ErrorCode::kConnectionRefused, "no broker is running");
  while (true) {
    for (const int id : ids_) {
      if (!responds(id)) continue;
      leader = co_await find_leader(&real_.env(), broker_place(id), topic, partition);
      if (leader && *leader > 0 && responds(*leader)) co_return *leader;
    }
    const bool is_missing = !leader && leader.error().code == ErrorCode::kNotFound;
    if (real_.env().clock.now() - began > (is_missing ? kCreationTime : kElectionTime)) break;
    CO_TRY(co_await real_.env().sleep(kAskAgain));
  }
  if (!leader) co_return std::unexpected(leader.error());
  co_return fail(ErrorCode::kTimedOut, topic + "-" + std::to_string(partition) + " has no leader");
}

Task<Result<void>> TestCluster::wait_for(WaitGoal goal) {
  std::vector<Endpoint> places;
  for (const int id : ids_) places.push_back(broker_place(id));
  return wait_for_goal(&real_.env(), std::move(places), {}, std::move(goal));
}

std::vector<std::string> TestCluster::warnings() const {
  return unknown_settings(test_broker_arguments(options_, places_, 1));
}

}  // namespace faultline
