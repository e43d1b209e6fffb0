// SPDX-License-Identifier: Apache-2.0
// Goal: what is written on one side is read on the other, in pieces of any size, and a peer without
// the required certificate is rejected. Method: both sides over streams in memory.
#include "broker/tls/secure_stream.h"

#include <chrono>

#include <gtest/gtest.h>

#include "broker/env/local_executor.h"
#include "broker/tls/issuer.h"
#include "broker/tls/secure_network.h"
#include "tests/support/hand_ports.h"
#include "tests/support/memory_network.h"

namespace faultline::tls {
namespace {

constexpr Duration kDay = seconds(86'400);

WallTime now() {
  return WallTime{std::chrono::duration_cast<std::chrono::nanoseconds>(
                      std::chrono::system_clock::now().time_since_epoch())
                      .count()};
}

KeyStore store_of(const std::string& pem) { return *read_key_store(pem, {}); }

class SecureStreams : public ::testing::Test {
 protected:
  Validity today() const { return {now() + -kDay, kDay * 2}; }
  KeyStore identity(const std::string& name, const std::vector<std::string>& hosts = {}) {
    const Identity made = authority_.issue(name, hosts, today());
    return store_of(made.key + made.chain);
  }

  // Connects both sides. If `host` is empty, the client side remains the plain stream `raw_`.
  void open(const ContextConfig& server, const ContextConfig& client,
            const std::string& host = "localhost") {
    server_context_ = std::move(*Context::create(server));
    secure_.secure({"localhost", 1}, [this]() -> const Context& { return *server_context_; });
    listener_ = std::move(*secure_.listen({"localhost", 1}));
    Accept accept = listener_->accept();
    scope_.spawn(take(&accept));
    executor_.run_until_idle();
    auto connect = [](Network* network) -> Task<Result<std::unique_ptr<Stream>>> {
      const Endpoint to{"localhost", 1};
      Result<std::unique_ptr<Stream>> stream = co_await network->connect(to);
      co_return stream;
    };
    raw_ = std::move(*run_to_completion(executor_, connect(&network_)));
    executor_.run_until_idle();
    ASSERT_NE(accepted_, nullptr);
    if (host.empty()) return;
    client_context_ = std::move(*Context::create(client));
    ours_ =
        std::make_unique<SecureStream>(executor_, std::move(raw_), client_context_->connect(host));
  }

  Task<void> take(Accept* accept) {
    Result<std::unique_ptr<Stream>> stream = co_await *accept;
    if (stream) accepted_ = std::move(*stream);
  }

  Task<void> write(Stream* to, std::string text) {
    Slices slices;
    // Several slices, some of them empty.
    slices.push_back(Slice::copy_of(text.substr(0, text.size() / 2)));
    slices.push_back({});
    slices.push_back(Slice::copy_of(text.substr(text.size() / 2)));
    written_ = co_await to->write(std::move(slices));
  }
  Task<void> read(Stream* from, size_t size, std::string* into) {
    while (into->size() < size) {
      Result<Slice> bytes = co_await from->read(1 << 20);
      if (!bytes) failure_ = bytes.error();
      if (!bytes || bytes->empty()) co_return;
      *into += bytes->text();
    }
  }
  std::string pass(Stream* from, Stream* to, const std::string& text) {
    std::string arrived;
    scope_.spawn(read(to, text.size(), &arrived));
    scope_.spawn(write(from, text));
    executor_.run_until_idle();
    return arrived;
  }

  ContextConfig server_config() {
    ContextConfig config;
    config.own = identity("broker", {"localhost", "127.0.0.1"});
    config.trusted = store_of(authority_.certificate());
    return config;
  }
  ContextConfig client_config() {
    ContextConfig config;
    config.trusted = store_of(authority_.certificate());
    return config;
  }

  Issuer authority_{"authority", {now() + -kDay * 10, kDay * 20}};
  LocalExecutor executor_;
  testing::MemoryNetwork network_;
  SecureNetwork secure_{executor_, network_};
  std::unique_ptr<Listener> listener_;
  std::unique_ptr<Stream> accepted_;
  std::unique_ptr<Stream> raw_;
  std::unique_ptr<Context> client_context_;
  std::unique_ptr<Context> server_context_;
  std::unique_ptr<SecureStream> ours_;
  Result<void> written_;
  std::optional<Error> failure_;
  Scope scope_{executor_};
};

TEST_F(SecureStreams, carry_bytes_both_ways_in_any_pieces) {
  for (const size_t piece : {SIZE_MAX, size_t{1000}, size_t{7}}) {
    network_.read_bytes_max = piece;
    open(server_config(), client_config());
    EXPECT_EQ(pass(ours_.get(), accepted_.get(), "hello"), "hello");
    const std::string large(piece == 7 ? 50'000 : 900'000, 'x');
    EXPECT_EQ(pass(accepted_.get(), ours_.get(), large), large);
    EXPECT_TRUE(written_);
    EXPECT_EQ(pass(ours_.get(), accepted_.get(), large), large);
    EXPECT_EQ(owner_of_certificate(*accepted_), "");
    ours_.reset();
    accepted_.reset();
    listener_.reset();
  }
}

TEST_F(SecureStreams, tell_who_a_client_is_by_its_certificate) {
  ContextConfig server = server_config();
  server.client_auth = ClientAuth::kRequired;
  ContextConfig client = client_config();
  client.own = identity("alice");
  open(server, client);
  EXPECT_EQ(pass(ours_.get(), accepted_.get(), "hello"), "hello");
  EXPECT_EQ(owner_of_certificate(*accepted_), "User:CN=alice");
}

TEST_F(SecureStreams, let_nobody_in_without_the_certificate_that_is_required) {
  ContextConfig server = server_config();
  server.client_auth = ClientAuth::kRequired;
  open(server, client_config());
  EXPECT_EQ(pass(ours_.get(), accepted_.get(), "hello"), "");
  ASSERT_TRUE(failure_);
  EXPECT_TRUE(failure_->detail.contains("did not return a certificate")) << failure_->detail;
}

TEST_F(SecureStreams, a_client_refuses_a_broker_of_another_name_or_authority) {
  open(server_config(), client_config(), "example.org");
  EXPECT_EQ(pass(accepted_.get(), ours_.get(), "hello"), "");
  ASSERT_TRUE(failure_);
  EXPECT_TRUE(failure_->detail.contains("hostname mismatch")) << failure_->detail;
  ours_.reset();
  accepted_.reset();
  listener_.reset();
  failure_.reset();
  Issuer other("other", today());
  ContextConfig client;
  client.trusted = store_of(other.certificate());
  open(server_config(), client);
  EXPECT_EQ(pass(accepted_.get(), ours_.get(), "hello"), "");
  ASSERT_TRUE(failure_);
  EXPECT_TRUE(failure_->detail.contains("certificate verify failed")) << failure_->detail;
}

TEST_F(SecureStreams, a_write_that_waits_ends_with_the_shutdown) {
  open(server_config(), client_config());
  // The other side does not read, so there is no handshake.
  scope_.spawn(write(ours_.get(), "hello"));
  executor_.run_until_idle();
  EXPECT_TRUE(written_);
  ours_->shutdown_write();
  executor_.run_until_idle();
  ASSERT_FALSE(written_);
  EXPECT_EQ(written_.error().code, ErrorCode::kClosed);
}

TEST_F(SecureStreams, who_does_not_speak_tls_hears_nothing) {
  open(server_config(), {}, "");
  std::string heard;
  std::string arrived;
  scope_.spawn(read(accepted_.get(), 1, &arrived));
  scope_.spawn(read(raw_.get(), 1, &heard));
  scope_.spawn(write(raw_.get(), std::string("\0\0\0\x10\0\x12\0\0", 8)));
  executor_.run_until_idle();
  ASSERT_TRUE(failure_);
  EXPECT_TRUE(failure_->detail.contains("does not speak TLS"));
  EXPECT_EQ(heard, "");
  EXPECT_EQ(arrived, "");
}

TEST(Contexts, a_key_that_is_not_the_certificates_is_refused) {
  Issuer authority("authority", {now() + -kDay, kDay * 2});
  const Identity one = authority.issue("one", {}, {now(), kDay});
  const Identity other = authority.issue("other", {}, {now(), kDay});
  ContextConfig config;
  config.own = store_of(one.key + other.chain);
  const auto context = Context::create(config);
  ASSERT_FALSE(context);
  EXPECT_TRUE(context.error().detail.contains("mismatch")) << context.error().detail;
}

class NumberedRandom final : public Random {
 public:
  explicit NumberedRandom(uint64_t seed) : seed_(seed) {}
  uint64_t next(uint64_t stream) override { return mix(seed_, stream, 0, counter_++); }

 private:
  const uint64_t seed_;
  uint64_t counter_ = 0;
};

// All the bytes that two sides exchange, and the error that the client reports.
struct Talk {
  std::string bytes;
  std::string failure;
  bool operator==(const Talk&) const = default;
};

Talk talk_in_run(uint64_t seed, Duration time_passed) {
  NumberedRandom random(seed);
  testing::HandClock clock;
  Library library;
  const Surroundings surroundings{&library, &clock, &random};
  Issuer authority("authority", {clock.wall, kDay * 9}, &random);
  const Identity broker = authority.issue("broker", {"b1"}, {clock.wall, kDay});
  ContextConfig server;
  server.own = store_of(broker.key + broker.chain);
  ContextConfig client;
  client.trusted = store_of(authority.certificate());
  clock.advance(time_passed);
  const auto there = std::move(*Context::create(server, surroundings));
  const auto here = std::move(*Context::create(client, surroundings));
  const auto accepted = there->accept();
  const auto connected = here->connect("b1");
  Talk talk;
  for (int i = 0; i < 5; ++i) {
    const Result<void> shaken = connected->shake_hands();
    if (!shaken && talk.failure.empty()) talk.failure = shaken.error().detail;
    for (const auto& [from, to] : {std::pair(&connected, &accepted), {&accepted, &connected}}) {
      const Slice said = (*from)->take_output();
      talk.bytes += said.text();
      if (!said.empty()) (*to)->feed(said.view());
      if (from == &connected) (void)accepted->shake_hands();
    }
  }
  if (talk.failure.empty()) EXPECT_TRUE(connected->is_open() && accepted->is_open());
  return talk;
}

TEST(Runs, that_are_repeated_say_the_same_bytes_whatever_the_machine) {
  const Talk talk = talk_in_run(1, kDay / 2);
  EXPECT_GT(talk.bytes.size(), 1'000u);
  EXPECT_EQ(talk.failure, "");
  EXPECT_EQ(talk_in_run(1, kDay / 2), talk);
  EXPECT_NE(talk_in_run(2, kDay / 2).bytes, talk.bytes);
}

TEST(Runs, have_certificates_that_end_by_their_own_clock) {
  EXPECT_TRUE(talk_in_run(1, kDay * 2).failure.ends_with("certificate has expired"));
  // Newer versions of OpenSSL add "or the system clock is incorrect".
  EXPECT_TRUE(talk_in_run(1, -kDay).failure.contains("certificate is not yet valid"));
}

}  // namespace
}  // namespace faultline::tls
