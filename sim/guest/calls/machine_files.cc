// SPDX-License-Identifier: Apache-2.0
#include "sim/guest/calls/machine_files.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include <unistd.h>

#include "sim/guest/calls/system.h"
#include "sim/guest/files/small_files.h"

namespace faultline::guest {
namespace {

std::string hosts(System& system) { return system.addresses.hosts_file(); }
std::string host_name(System& system) { return system.options.name + "\n"; }
std::string nothing(System&) { return {}; }
// Every user is called "user", so that a run is the same for all.
std::string users(System&) {
  return "user:x:" + std::to_string(getuid()) + ":" + std::to_string(getgid()) +
         "::/tmp:/bin/sh\nroot:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n";
}
std::string name_services(System& system) {
  return std::string("passwd: files\ngroup: files\nhosts: files") +
         (system.options.resolves_all_names ? " dns\n" : "\n");
}
// Without the option, glibc needs sendmmsg().
std::string resolver(System& system) {
  return system.options.resolves_all_names ? "nameserver 127.0.0.53\noptions single-request\n" : "";
}
std::string processors(System&) { return "0\n"; }
std::string load(System&) { return "0.00 0.00 0.00 1/100 100\n"; }
std::string memory(System&) {
  return "MemTotal:        4194304 kB\nMemFree:         2097152 kB\nMemAvailable:    2097152 kB\n"
         "SwapTotal:             0 kB\nSwapFree:              0 kB\n";
}

std::string ipv6_addresses(System&) {
  return "00000000000000000000000000000001 01 80 10 80       lo\n";
}

// A JVM and the Java code on it read the following files. Even the number of digits in them
// matters: it decides how often a loop runs, and so when the compiler compiles that loop.
std::string processor(System&) { return "processor\t: 0\n\n"; }
std::string kernel_counters(System&) {
  return "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 1767224600\n";
}
std::string transferred_bytes(System&) {
  return "rchar: 0\nwchar: 0\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\n"
         "cancelled_write_bytes: 0\n";
}

std::string up_time(System& system) {
  const std::string seconds = std::to_string(system.clock.monotonic_ns() / 1'000'000'000);
  return seconds + ".00 " + seconds + ".00\n";
}

std::string new_uuid(System& system) {
  std::array<char, 40> text{};
  const uint64_t high = system.chance();
  const uint64_t low = system.chance();
  std::snprintf(text.data(), text.size(), "%08x-%04x-4%03x-%04x-%012llx\n",
                static_cast<unsigned>(high >> 32), static_cast<unsigned>(high >> 16 & 0xffff),
                static_cast<unsigned>(high & 0xfff),
                static_cast<unsigned>(0x8000 | (low >> 48 & 0x3fff)),
                static_cast<unsigned long long>(low & 0xffffffffffff));
  return text.data();
}

struct MachineFile {
  std::string_view path;
  std::string (*text)(System&);
};

constexpr MachineFile kMachineFiles[] = {
    {"/etc/hosts", &hosts},
    {"/etc/hostname", &host_name},
    {"/etc/nsswitch.conf", &name_services},
    {"/etc/passwd", &users},
    {"/etc/resolv.conf", &resolver},
    {"/proc/cgroups", &nothing},
    {"/proc/cpuinfo", &processor},
    {"/proc/loadavg", &load},
    {"/proc/meminfo", &memory},
    {"/proc/net/if_inet6", &ipv6_addresses},
    {"/proc/self/cgroup", &nothing},
    {"/proc/self/io", &transferred_bytes},
    {"/proc/self/mountinfo", &nothing},
    {"/proc/stat", &kernel_counters},
    {"/proc/sys/kernel/hostname", &host_name},
    {"/proc/sys/kernel/random/boot_id", &new_uuid},
    {"/proc/sys/kernel/random/uuid", &new_uuid},
    {"/proc/uptime", &up_time},
    {"/sys/devices/system/cpu/online", &processors},
    {"/sys/devices/system/cpu/possible", &processors},
};

}  // namespace

std::unique_ptr<File> open_machine_file(const std::string& path, System& system) {
  if (path == "/dev/urandom" || path == "/dev/random")
    return std::make_unique<ChanceFile>([&system] { return system.chance(); });
  if (path == "/dev/stdout" || path == "/proc/self/fd/1")
    return std::make_unique<OutputFile>([&system](std::string_view text) {
      if (!system.options.on_output || system.options.on_output(text))
        system.printer.output()(text);
    });
  if (path == "/dev/stderr" || path == "/proc/self/fd/2")
    return std::make_unique<OutputFile>(system.printer.errors());
  const auto found = std::ranges::find(kMachineFiles, path, &MachineFile::path);
  if (found == std::end(kMachineFiles)) return nullptr;
  return std::make_unique<TextFile>(found->text(system));
}

bool is_of_real_machine(const std::string& path) { return path.starts_with("/sys/"); }

}  // namespace faultline::guest
