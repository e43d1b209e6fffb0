// SPDX-License-Identifier: Apache-2.0
#include "sim/faults/kinds.h"

#include <array>

namespace faultline::sim {
namespace {

using enum FaultKind;
using enum FaultTarget;
using enum FaultCourse;
using Harm = FaultHarm;

constexpr std::array kTable = {
    FaultTraits{kKill, "kill", kProcess, kUntilStart, Harm::kNone, kTakesRestartAfter | kTakesRack,
                "The process of a broker or client is killed; the page cache survives."},
    FaultTraits{kPowerLoss, "power_loss", kMachine, kUntilStart, Harm::kUnflushed,
                kTakesRestartAfter | kTakesKeepReorderTorn | kTakesRack,
                "The machine stops: data that was not synced may be lost, reordered or torn."},
    FaultTraits{kFsyncError, "fsync_error", kDisk, kUntilHit, Harm::kUnflushed,
                kTakesTimesAndFiles | kTakesDisk,
                "fsync fails and the kernel drops the dirty pages."},
    FaultTraits{kReadError, "read_error", kDisk, kUntilHit, Harm::kNone,
                kTakesTimesAndFiles | kTakesDisk, "Reads fail with EIO."},
    FaultTraits{kWriteError, "write_error", kDisk, kUntilHit, Harm::kNone,
                kTakesTimesAndFiles | kTakesDisk, "Writes fail with EIO."},
    FaultTraits{kLatentSectorError, "latent_sector_error", kDisk, kUntilHit, Harm::kAny,
                kTakesTimesAndFiles | kTakesDisk,
                "Sectors cannot be read until they are written again."},
    FaultTraits{kBitRot, "bit_rot", kDisk, kUntilHit, Harm::kAny, kTakesTimesAndFiles | kTakesDisk,
                "Bits on the disk flip."},
    FaultTraits{kMisdirectedWrite, "misdirected_write", kDisk, kUntilHit, Harm::kAny,
                kTakesTimesAndFiles | kTakesDisk, "A write lands in the wrong sector."},
    FaultTraits{kDiskFull, "disk_full", kDisk, kForTime, Harm::kNone,
                kTakesAfterBytes | kTakesFor | kTakesDisk,
                "Writes fail with ENOSPC, possibly after a part was written."},
    FaultTraits{kDiskStall, "disk_stall", kDisk, kForTime, Harm::kNone, kTakesFor | kTakesDisk,
                "No disk operation completes."},
    FaultTraits{kClockStep, "clock_step", kClock, kMoment, Harm::kNone, kTakesBy,
                "The wall clock jumps."},
    FaultTraits{kClockDrift, "clock_drift", kClock, kForTime, Harm::kNone, kTakesPpm | kTakesFor,
                "Both clocks run fast or slow."},
    FaultTraits{kClockFreeze, "clock_freeze", kClock, kForTime, Harm::kNone, kTakesFor,
                "Both clocks stand still."},
    FaultTraits{kConnectionReset, "connection_reset", kNetwork, kMoment, Harm::kNone, kTakesPeer,
                "Open connections are reset."},
    FaultTraits{kLinkStall, "link_stall", kNetwork, kForTime, Harm::kNone,
                kTakesPeer | kTakesDirection | kTakesFor,
                "Bytes are held back, in one direction or both."},
    FaultTraits{kLinkSlow, "link_slow", kNetwork, kForTime, Harm::kNone,
                kTakesPeer | kTakesDirection | kTakesLatency | kTakesFor,
                "Bytes take longer to arrive."},
    FaultTraits{kRefuseConnections, "refuse_connections", kNetwork, kForTime, Harm::kNone,
                kTakesPeer | kTakesHang | kTakesFor, "New connections are refused, or hang."},
    FaultTraits{kHalfOpen, "half_open", kNetwork, kMoment, Harm::kNone, kTakesPeer | kTakesFor,
                "The other end of a connection vanishes silently."},
    FaultTraits{kStop, "stop", kProcess, kUntilStart, Harm::kNone,
                kTakesRestartAfter | kTakesRack | kTakesRelease,
                "The process is asked to stop, shuts down cleanly and is started again."},
    FaultTraits{kWriteBackError, "write_back_error", kDisk, kUntilHit, Harm::kUnflushed,
                kTakesTimesAndFiles | kTakesDisk,
                "The kernel fails to write dirty pages and drops them; the next fsync reports it."},
    FaultTraits{kReadOnly, "read_only", kDisk, kUntilStart, Harm::kUnflushed, kTakesRestartAfter,
                "The file system refuses every change until the machine restarts."},
    FaultTraits{kPause, "pause", kProcess, kForTime, Harm::kNone, kTakesFor | kTakesRack,
                "The process is suspended, as if by SIGSTOP; incoming data waits for it."},
    FaultTraits{kPartition, "partition", kNetwork, kForTime, Harm::kNone,
                kTakesGroups | kTakesFor | kTakesRack,
                "Groups of nodes cannot reach each other; without groups, the node is isolated."},
    FaultTraits{
        kDiskReplaced, "disk_replaced", kMachine, kUntilStart, Harm::kAny, kTakesRestartAfter,
        "The machine stops and returns with an empty disk, formatted as an operator would do."},
    FaultTraits{kDiskSlow, "disk_slow", kDisk, kForTime, Harm::kNone,
                kTakesFactor | kTakesFor | kTakesDisk,
                "The device is slower. Writers wait for it as soon as too many pages are dirty."},
    FaultTraits{kLostWrite, "lost_write", kDisk, kUntilHit, Harm::kAny,
                kTakesTimesAndFiles | kTakesDisk,
                "A write never reaches the disk, although fsync reports success."},
    FaultTraits{
        kDiskDeath, "disk_death", kDisk, kUntilStart, Harm::kAny, kTakesRestartAfter | kTakesDisk,
        "One disk of a broker fails for good; later it is replaced by an empty one, and the "
        "broker restarts."},
    FaultTraits{
        kConnectionStall, "connection_stall", kNetwork, kForTime, Harm::kNone,
        kTakesPeer | kTakesDirection | kTakesFor,
        "Bytes of open connections are held back (of a third of them, or of all to `peer`), "
        "but new connections work. So a request may arrive after its retry."},
    FaultTraits{kThreadPause, "thread_pause", kProcess, kForTime, Harm::kNone, kTakesFor,
                "One thread of a real broker or an application is held at a system call that the "
                "seed chooses, while its other threads run."},
};

constexpr bool is_in_order() {
  for (size_t i = 0; i < kTable.size(); ++i)
    if (static_cast<size_t>(kTable[i].kind) != i) return false;
  return true;
}
static_assert(is_in_order());

}  // namespace

std::span<const FaultTraits> fault_kinds() { return kTable; }

const FaultTraits& traits(FaultKind kind) { return kTable[static_cast<size_t>(kind)]; }

}  // namespace faultline::sim
