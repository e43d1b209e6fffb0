// SPDX-License-Identifier: Apache-2.0
// Addresses: maps host names to the IPv4 addresses that guests see. The n-th machine of a scenario
// is 10.7.0.n, also in /etc/hosts. The n-th other name that a guest looks up is 10.8.0.n.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace faultline::guest {

class Addresses {
 public:
  // `own` is the name of the guest's own machine.
  Addresses(std::vector<std::string> hosts, std::string own);

  // Returns the name at `address`: "localhost" for 127.x.y.z, and the address itself as text if it
  // has no name.
  std::string host_at(uint32_t address) const;
  bool is_machine(uint32_t address) const;
  // Returns the address of a name in any letter case, or 0. With `adds`, every name gets one.
  uint32_t look_up(const std::string& name, bool adds);
  // Returns the guest's own address if the name is unknown.
  uint32_t address_of(const std::string& host) const;
  uint32_t own() const { return address_of(own_); }
  std::string hosts_file() const;

 private:
  const std::vector<std::string> hosts_;
  const std::string own_;
  std::vector<std::string> others_;
};

}  // namespace faultline::guest
