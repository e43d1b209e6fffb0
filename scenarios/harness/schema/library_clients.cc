// SPDX-License-Identifier: Apache-2.0
#include "scenarios/harness/schema/library_clients.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <deque>

#include <fmt/format.h>

#include "scenarios/harness/schema/description.h"

namespace faultline::scenarios {
namespace {

std::string replaced(std::string_view text, char from, char to) {
  std::string result(text);
  std::ranges::replace(result, from, to);
  return result;
}

// The settings of Java's client, the same under the library's names, and any other.
struct LibraryDefs {
  LibraryDefs(ClientType type, ClientLibrary library) {
    for (const metadata::ConfigDef& def : client_config_defs(type)) {
      defs.push_back(def);
      const std::string own = library == ClientLibrary::kKafkaPython
                                  ? replaced(def.name, '.', '_')
                                  : std::string(library_of(library).name_of(def.name));
      if (!own.empty() && own != def.name) defs.emplace_back(def).name = names.emplace_back(own);
    }
    defs.push_back({.name = "*"});
  }

  std::deque<std::string> names;
  std::vector<metadata::ConfigDef> defs;
};

// Returns why a driver does not take the setting, or "".
std::string why_refused(const Client& client, std::string_view key) {
  const auto has = [&](std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts, [&](std::string_view part) { return key.contains(part); });
  };
  if (key.starts_with("application.") && key != "application.commit")
    return "only the built-in client has this setting";
  if (has({"bootstrap.servers", "broker.list", "security.", "sasl.", "ssl.", "proxy"}))
    return "drivers connect to the brokers of the scenario, with PLAINTEXT";
  if (key != "partitioner.class" && has({".class", "plugin", "provider", "reporter", "serializer",
                                         "interceptor", "_cb", "callback"}))
    return "drivers do not load other code";
  if (key.contains('=') || key.empty()) return "this is not the name of a setting";
  if (client.library == ClientLibrary::kKafkaPython && key == "group.protocol")
    return "it has only the classic protocol";
  const check::Library& library = library_of(client);
  if (client.library == ClientLibrary::kLibrdkafka && key == "fetch.max.wait.ms")
    return fmt::format("its name in librdkafka is {}", library.name_of(key));
  return {};
}

}  // namespace

const check::Library& library_of(ClientLibrary library) {
  return check::libraries()[std::max<size_t>(1, static_cast<size_t>(library)) - 1];
}

std::string library_with_folder(const Client& client) {
  return fmt::format("{}{}{}", library_of(client).id, client.library_folder.empty() ? "" : "@",
                     client.library_folder);
}

std::span<const metadata::ConfigDef> config_defs_of(const Client& client) {
  constexpr std::array kTypes{ClientType::kProducer, ClientType::kConsumer, ClientType::kProcessor};
  static const std::deque<LibraryDefs> kDefs = [&] {
    std::deque<LibraryDefs> all;
    for (const ClientLibrary library :
         {ClientLibrary::kJava, ClientLibrary::kLibrdkafka, ClientLibrary::kKafkaPython})
      for (const ClientType type : kTypes) all.emplace_back(type, library);
    return all;
  }();
  const auto type = static_cast<size_t>(std::ranges::find(kTypes, client.type) - kTypes.begin());
  if (client.library == ClientLibrary::kBuiltIn || type == kTypes.size())
    return client_config_defs(client.type);
  return kDefs[(static_cast<size_t>(client.library) - 1) * kTypes.size() + type].defs;
}

bool shows_only_wire(const Client& client) {
  return client.is_program() && std::getenv("FAULTLINE_WIRE_ONLY") != nullptr;
}

std::string config_key(const Client& client, std::string_view meaning) {
  const std::string_view own = library_of(client).name_of(meaning);
  return own.empty() ? std::string(meaning) : replaced(own, '_', '.');
}

std::string name_in_library(const Client& client, std::string_view key) {
  return client.library == ClientLibrary::kKafkaPython ? replaced(key, '.', '_') : std::string(key);
}

void resolve_library(Client& client, const std::string& path, const Places& places,
                     Report& report) {
  if (client.library == ClientLibrary::kBuiltIn && !client.library_folder.empty())
    report.error(places.find(path + ".library"), path + ".library",
                 "the built-in client has no folder");
  if (client.library == ClientLibrary::kBuiltIn) return;
  const auto refuse = [&](const std::string& key, std::string_view why) {
    const std::string at = path + "." + key;
    report.error(places.find(at), at,
                 fmt::format("{} cannot run this client: {}", library_of(client).id, why),
                 "remove it, or leave this client built-in");
  };
  if (client.type != ClientType::kProducer && client.type != ClientType::kConsumer &&
      client.type != ClientType::kProcessor) {
    client.library = ClientLibrary::kBuiltIn;
    return report.error(
        places.find(path + ".type"), path + ".type",
        fmt::format(
            "no driver runs \"{}\": real libraries run only producers, consumers and processors",
            client.id),
        "instead of --clients, give the other clients a \"library\"");
  }
  ConfigValues config;
  for (const auto& [name, value] : client.config) {
    std::string key =
        client.library == ClientLibrary::kKafkaPython ? replaced(name, '_', '.') : name;
    if (client.library == ClientLibrary::kKafkaPython && key == "group.protocol" &&
        value == "classic")
      continue;
    if (const std::string why = why_refused(client, key); !why.empty())
      refuse("config." + name, why);
    // In librdkafka, this is another name for message.timeout.ms.
    if (key == "delivery.timeout.ms") key = config_key(client, key);
    if (!config.emplace(key, value).second)
      refuse("config." + name, fmt::format("{} is set twice, under two names", key));
  }
  client.config = std::move(config);
  if (client.late.share.numerator > 0) refuse("late", "drivers do not set timestamps");
  if (!client.samples.empty()) refuse("samples", "drivers make their own values");
  if (client.keys.delete_every > 0) refuse("keys.delete_every", "drivers send no tombstones");
  constexpr int64_t kZipfKeysMax = 1'000'000;
  if (client.keys.distribution == KeyDistribution::kZipf && client.keys.count > kZipfKeysMax)
    refuse("keys.count", "drivers choose from at most 1,000,000 keys with zipf");
  if (client.library == ClientLibrary::kLibrdkafka &&
      client.config.contains("request.timeout.ms")) {
    const std::string at = path + ".config.request.timeout.ms";
    report.warning(
        places.find(at), at,
        fmt::format("with librdkafka, only the broker enforces this; the client waits for {}",
                    library_of(client).name_of("request.timeout.ms")));
  }
}

}  // namespace faultline::scenarios
