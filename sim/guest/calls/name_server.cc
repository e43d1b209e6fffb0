// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/name_server.h"

namespace faultline::guest {

std::string name_response(std::string_view query,
                          const std::function<uint32_t(const std::string&)>& look_up) {
  using namespace std::string_view_literals;
  constexpr size_t kHeaderBytes = 12;
  constexpr size_t kLabelMax = 63;
  constexpr auto kAddressOfInternet = "\0\1\0\1"sv;  // type A, class IN
  if (query.size() <= kHeaderBytes || (query[2] & 0xf8) != 0 || query.substr(4, 2) != "\0\1"sv)
    return {};
  std::string name;
  size_t end = kHeaderBytes;
  while (end < query.size() && query[end] != 0) {
    const auto length = static_cast<uint8_t>(query[end]);
    if (length > kLabelMax) return {};
    name.append(name.empty() ? "" : ".").append(query.substr(end + 1, length));
    end += length + 1U;
  }
  end += 1 + kAddressOfInternet.size();
  if (end > query.size()) return {};
  const uint32_t address = name.ends_with(".arpa") ? 0 : look_up(name);
  std::string response(query.substr(0, end));
  const bool has_answer = address != 0 && response.ends_with(kAddressOfInternet);
  response[2] = static_cast<char>(0x84 | (query[2] & 1));       // an authoritative response
  response[3] = static_cast<char>(address == 0 ? 0x83 : 0x80);  // 3: no such name
  response.replace(6, 6, has_answer ? "\0\1\0\0\0\0"sv : "\0\0\0\0\0\0"sv);
  if (!has_answer) return response;
  // The name of the question; valid for 60 s; four bytes.
  response.append("\xc0\x0c").append(kAddressOfInternet).append("\0\0\0\x3c\0\4"sv);
  for (const int shift : {24, 16, 8, 0}) response += static_cast<char>(address >> shift);
  return response;
}

}  // namespace faultline::guest
