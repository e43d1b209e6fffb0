// SPDX-License-Identifier: Apache-2.0
// Answers the DNS queries of a guest (RFC 1035), for resolvers that do not read /etc/hosts.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace faultline::guest {

inline constexpr uint16_t kNameServerPort = 53;

// Returns the response, or an empty string if the datagram is no query. `look_up` returns the IPv4
// address of a name, or 0 if it does not exist. Names have no other records.
std::string name_response(std::string_view query,
                          const std::function<uint32_t(const std::string&)>& look_up);

}  // namespace faultline::guest
