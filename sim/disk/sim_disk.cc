// SPDX-License-Identifier: Apache-2.0
// Timing, queueing and the lifetime of operations.
#include "sim/disk/sim_disk.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "broker/base/assert.h"
#include "broker/base/hash.h"

namespace faultline::sim {

// An operation that outlasts the fault does the rest of its work at the usual speed.
static Duration slowed(Duration latency, int64_t factor, DiskFaults& faults, Instant now) {
  if (factor == 1) return latency;
  const Instant until = faults.find_active(DiskFaultKind::kSlow, "", now)->until;
  return latency + std::min(latency, (until - now) / factor) * (factor - 1);
}
namespace {

constexpr uint64_t kDiskStream = stream_id("disk");
constexpr uint64_t kLatencyStream = stream_id("disk.latency");
constexpr uint64_t kNameLatencyStream = stream_id("disk.latency.name");

}  // namespace

// A process's open file. Closing it costs no simulated time.
class SimDisk::SimFile final : public File {
 public:
  SimFile(SimDisk& disk, NodeRef node, bool is_writable)
      : disk_(disk), node_(node), is_writable_(is_writable), weight_(disk.weight_of(node)) {}
  ~SimFile() override { disk_.core_.close(node_); }

  uint64_t size() const override { return disk_.core_.size(node_); }
  std::optional<WallTime> modified_at() const override {
    if (disk_.clock_ == nullptr) return std::nullopt;
    return disk_.core_.tree().file(node_).modified_at;
  }

  void submit(ReadAt& op) override {
    Request& request = disk_.start(Kind::kRead, op, node_);
    op.accept(disk_);
    const uint64_t size = this->size();
    ByteRange range{op.offset, op.offset};
    if (op.offset < size) range.to += std::min<uint64_t>(op.length, size - op.offset);
    const uint64_t cold = disk_.core_.tree().file(node_).cold_bytes_in(range);
    range = weighted(range);
    const uint64_t missed = disk_.device_.misses(identity(), range, size * weight_, cold * weight_);
    if (missed == 0) {
      disk_.schedule(request, disk_.speed_.cached, range.size());
      return;
    }
    const Instant fetched = disk_.device_.transfer(missed, disk_.processor_.local_time());
    const Duration latency =
        slowed(disk_.latency_of(request, disk_.speed_.read), disk_.meet_slowdown(missed),
               disk_.core_.faults(), disk_.kernel_.now());
    disk_.kernel_.schedule(
        request, fetched + latency + time_for(range.size(), disk_.speed_.memory_bytes_per_second));
  }
  void submit(WriteAt& op) override {
    if (!is_writable_) return op.complete(fail_read_only("write"));
    Request& request = disk_.start(Kind::kWrite, op, node_);
    op.accept(disk_);
    request.offset = op.offset;
    request.bytes = op.bytes;
    if (disk_.recent_ != nullptr)
      for (Slice& bytes : request.bytes) disk_.recent_->share(bytes);
    const ByteRange range = weighted({op.offset, op.offset + total_size(op.bytes)});
    const Duration latency = disk_.latency_of(request, disk_.speed_.write, range.size());
    disk_.kernel_.schedule(request, disk_.end_of_write(identity(), range, latency));
  }
  void submit(Truncate& op) override {
    if (!is_writable_) return op.complete(fail_read_only("truncate"));
    Request& request = disk_.start(Kind::kTruncate, op, node_);
    op.accept(disk_);
    request.offset = op.size;
    disk_.schedule(request, disk_.speed_.write);
  }
  void submit(Sync& op) override {
    Request& request = disk_.start(Kind::kSync, op, node_);
    op.accept(disk_);
    request.point = disk_.core_.sync_point(node_);
    const uint64_t bytes = disk_.core_.tree().file(node_).pending_bytes();
    const Duration latency = disk_.latency_of(request, disk_.speed_.sync);
    disk_.kernel_.schedule(request, disk_.end_of_sync(identity(), bytes * weight_, latency));
  }

 private:
  uint64_t identity() const { return disk_.core_.tree().identity(node_); }
  ByteRange weighted(ByteRange range) const { return {range.from * weight_, range.to * weight_}; }
  std::unexpected<Error> fail_read_only(const char* action) const {
    return fail(ErrorCode::kInvalidArgument,
                std::string(action) + " " + disk_.core_.tree().path_of(node_) + ": opened to read");
  }

  SimDisk& disk_;
  const NodeRef node_;
  const bool is_writable_;
  const uint64_t weight_;
};

SimDisk::SimDisk(Processor& processor, const DiskConfig& config, const DiskSpeed& speed,
                 uint64_t number)
    : kernel_(processor.kernel()),
      processor_(processor),
      node_(processor.node()),
      speed_(speed),
      device_(speed.device, config.write_back_after),
      core_(config, mix(kernel_.seed(), kDiskStream, static_cast<uint64_t>(node_), number), *this) {
  ASSERT_OP(speed.memory_bytes_per_second, >, 0);
}

SimDisk::~SimDisk() {
  kernel_.cancel(flusher_);
  for (const std::unique_ptr<Request>& request : requests_) {
    ASSERT(request->op == nullptr);  // otherwise a program's frame would outlive its disk
    kernel_.cancel(*request);
  }
}

EventId SimDisk::emit(const EventType& type, uint64_t entity, const EventPayload& payload) {
  return kernel_.emit(node_, kernel_.now().ns, type, entity, payload);
}

SimDisk::Request& SimDisk::start(Kind kind, OpBase& op, NodeRef file) {
  if (free_.empty()) {
    requests_.push_back(std::make_unique<Request>(*this));
    free_.push_back(requests_.back().get());
  }
  Request& request = *free_.back();
  free_.pop_back();
  request.kind = kind;
  request.op = &op;
  request.is_active = true;
  request.is_stalled = false;
  request.file = file;
  request.cause = kernel_.cause();
  if (file != kNoNode) {
    core_.tree().open_handle(file);
    request.latency_draw = mix(core_.seed(), kLatencyStream, core_.tree().identity(file),
                               core_.tree().file(file).counts.submitted++);
  }
  op.owner_token = std::bit_cast<uintptr_t>(&request);
  return request;
}

SimDisk::Request& SimDisk::start_named(Kind kind, OpBase& op, const std::string& path) {
  Request& request = start(kind, op, kNoNode);
  const uint64_t name = hash64(as_bytes(path));
  request.latency_draw = mix(core_.seed(), kNameLatencyStream, name, name_requests_[name]++);
  return request;
}

uint64_t SimDisk::weight_of(NodeRef file) const {
  return speed_.weight > 1 && speed_.is_heavy(core_.tree().path_of(file)) ? speed_.weight : 1;
}

Duration SimDisk::latency_of(const Request& request, const QuantileTable& table,
                             uint64_t memory_bytes) const {
  return table.at(request.latency_draw) + time_for(memory_bytes, speed_.memory_bytes_per_second);
}

void SimDisk::schedule(Request& request, const QuantileTable& table, uint64_t memory_bytes) {
  kernel_.schedule(request, processor_.local_time() + latency_of(request, table, memory_bytes));
}

void SimDisk::update_slowdown() {
  const Instant now = kernel_.now();
  const DiskFaultSpec* const slow = core_.faults().find_active(DiskFaultKind::kSlow, "", now);
  if (slow == nullptr)
    device_.slow_down(1, Instant{}, now);
  else
    device_.slow_down(static_cast<int64_t>(slow->amount), slow->until, now);
}

int64_t SimDisk::meet_slowdown(uint64_t bytes) {
  DiskFaults& faults = core_.faults();
  const DiskFaultSpec* const slow = faults.find_active(DiskFaultKind::kSlow, "", kernel_.now());
  if (slow == nullptr) return 1;
  faults.count_hits(slow->id, 1);
  faults.count_observed(slow->id, bytes);
  return device_.slowdown(kernel_.now());
}

Instant SimDisk::end_of_write(uint64_t file, ByteRange range, Duration latency) {
  const Instant now = processor_.local_time();
  if (!device_.counts_dirty(now)) return now + latency;
  meet_slowdown(range.size());  // its pages stay dirty for longer, even if the writer does not wait
  return device_.write(file, range, now) + latency;
}

Instant SimDisk::end_of_sync(uint64_t file, uint64_t pending_bytes, Duration latency) {
  const Instant written = device_.sync(file, pending_bytes, processor_.local_time());
  return written + slowed(latency, meet_slowdown(0), core_.faults(), kernel_.now());
}

void SimDisk::submit(OpenFile& op) {
  Request& request = start_named(Kind::kOpen, op, op.path);
  op.accept(*this);
  schedule(request, speed_.cached);
}

void SimDisk::submit(PathOp& op) {
  Request& request = start_named(Kind::kPath, op, op.path);
  op.accept(*this);
  if (op.kind == PathOp::Kind::kSyncDirectory)
    kernel_.schedule(request, end_of_sync(0, 0, latency_of(request, speed_.sync)));
  else
    schedule(request, speed_.cached);
}

void SimDisk::submit(ListDirectory& op) {
  Request& request = start_named(Kind::kList, op, op.path);
  op.accept(*this);
  schedule(request, speed_.cached);
}

void SimDisk::forget(OpBase& op) noexcept {
  Request& request = *std::bit_cast<Request*>(static_cast<uintptr_t>(op.owner_token));
  request.op = nullptr;
  // Writes and truncations continue without their caller. Cancelled reads, syncs and name
  // operations have no effect.
  const bool goes_on = request.kind == Kind::kWrite || request.kind == Kind::kTruncate;
  if (goes_on) return;
  kernel_.cancel(request);
  release(request);
}

void SimDisk::release(Request& request) {
  request.is_active = false;
  request.bytes.clear();
  if (request.file != kNoNode) core_.close(std::exchange(request.file, kNoNode));
  free_.push_back(&request);
}

// Returns true if a stall prevents the operation from completing.
bool SimDisk::hold_back(Request& request) {
  DiskFaults& faults = core_.faults();
  if (!faults.has(DiskFaultKind::kStall)) return false;
  const std::string path = request.file == kNoNode ? "" : core_.tree().path_of(request.file);
  const DiskFaultSpec* stall = faults.find_active(DiskFaultKind::kStall, path, kernel_.now());
  if (stall == nullptr) return false;
  if (!request.is_stalled) {
    faults.count_hits(stall->id, 1);
    faults.count_observed(stall->id, total_size(request.bytes));
  }
  request.is_stalled = true;
  if (stall->until != Instant::far_future()) kernel_.schedule(request, stall->until);
  return true;
}

void SimDisk::finish(Request& request) {
  if (hold_back(request)) return;
  kernel_.set_cause(request.cause);
  processor_.note_outside_completion();
  if (!fail_if_dead(request)) complete(request);
}

template <class OpType>
OpType& op_of(OpBase* op) {
  return static_cast<OpType&>(*op);
}

bool SimDisk::fail_if_dead(Request& request) {
  DiskFaults& faults = core_.faults();
  const DiskFaultSpec* death = faults.find_active(DiskFaultKind::kDeath, "", kernel_.now());
  if (death == nullptr) return false;
  faults.count_hits(death->id, 1);
  faults.count_observed(death->id, total_size(request.bytes));
  Probe& probe = *this;
  faultline::emit(
      probe, 0,
      DiskFailed{
          .action = "disk", .error = std::string(to_string(ErrorCode::kIo)), .fault = death->id});
  OpBase* const op = std::exchange(request.op, nullptr);
  release(request);
  if (op != nullptr) op->complete_error(Error(ErrorCode::kIo, "the disk is dead"));
  return true;
}

void SimDisk::complete(Request& request) {
  const Instant now = kernel_.now();
  OpBase* const op = std::exchange(request.op, nullptr);
  switch (request.kind) {
    case Kind::kOpen: {
      auto& open = op_of<OpenFile>(op);
      const Result<NodeRef> file = core_.open(open.path, open.mode, now);
      release(request);
      if (!file) return open.complete(std::unexpected(file.error()));
      WallTime& modified_at = core_.tree().file(*file).modified_at;
      if (clock_ != nullptr && modified_at == WallTime{}) modified_at = clock_->wall_now();  // new
      return open.complete(std::make_unique<SimFile>(*this, *file, open.mode != OpenMode::kRead));
    }
    case Kind::kPath: {
      auto& path = op_of<PathOp>(op);
      Result<void> result = core_.change_names(path.kind, path.path, path.target, now);
      release(request);
      return path.complete(std::move(result));
    }
    case Kind::kList: {
      auto& list = op_of<ListDirectory>(op);
      release(request);
      return list.complete(core_.list(list.path));
    }
    case Kind::kRead: {
      auto& read = op_of<ReadAt>(op);
      Result<Slice> result = core_.read(request.file, read.offset, read.length, now);
      release(request);
      return read.complete(std::move(result));
    }
    case Kind::kWrite:
    case Kind::kTruncate: {
      const bool is_write = request.kind == Kind::kWrite;
      Result<void> result = is_write ? core_.write(request.file, request.offset, request.bytes, now)
                                     : core_.truncate(request.file, request.offset, now);
      if (clock_ != nullptr) core_.tree().file(request.file).modified_at = clock_->wall_now();
      release(request);
      expect_write_back();
      if (op == nullptr) return;  // cancelled meanwhile
      return is_write ? op_of<WriteAt>(op).complete(std::move(result))
                      : op_of<Truncate>(op).complete(std::move(result));
    }
    case Kind::kSync: {
      Result<void> result = core_.sync(request.file, request.point, now);
      release(request);
      return op_of<Sync>(op).complete(std::move(result));
    }
  }
  UNREACHABLE();
}

void SimDisk::expect_write_back() {
  const Instant next = core_.next_write_back();
  if (next == Instant::far_future()) return;
  if (flusher_.is_scheduled() && flusher_.time() <= next) return;
  kernel_.cancel(flusher_);
  kernel_.schedule(flusher_, next);
}

// Syncs and reads queue behind the write-back.
void SimDisk::write_back() {
  const Instant now = kernel_.now();
  const DiskFaultSpec* stall = core_.faults().find_active(DiskFaultKind::kStall, "", now);
  if (stall != nullptr && stall->until != Instant::far_future())
    return kernel_.schedule(flusher_, stall->until);
  kernel_.set_cause(0);
  device_.add_write_back(core_.write_back(now) * speed_.weight, now);
  expect_write_back();
}

// Settles the requests that were in progress when their process died.
void SimDisk::settle_requests() {
  for (const std::unique_ptr<Request>& request : requests_) {
    if (!request->is_active) continue;
    // The process's frames must be destroyed before the disk learns of its death.
    ASSERT(request->op == nullptr);
    kernel_.cancel(*request);
    if (request->kind == Kind::kWrite)
      core_.write_partially(request->file, request->offset, request->bytes, kernel_.now());
    release(*request);
  }
  expect_write_back();
}

void SimDisk::process_killed() {
  settle_requests();
  core_.release_locks();
}

PowerLossReport SimDisk::power_lost(uint64_t fault, const PowerLossRules& rules) {
  process_killed();
  // What a limited device has written back early is durable.
  if (device_.limits().binds_writers)
    for (const NodeRef file : core_.tree().files()) {
      const uint64_t dirty = device_.dirty_bytes(core_.tree().identity(file), kernel_.now());
      core_.write_back_all_but(file, dirty / weight_of(file), kernel_.now());
    }
  device_.reset(kernel_.now());
  return core_.lose_power(fault, rules, kernel_.now());
}

void SimDisk::inject(DiskFaultSpec fault) {
  if (fault.kind == DiskFaultKind::kNoSpace) fault.amount /= speed_.weight;
  core_.faults().inject(std::move(fault));
  update_slowdown();
}

void SimDisk::end_fault(uint64_t fault) {
  core_.faults().end(fault);
  update_slowdown();
  core_.heal_media(fault);
  for (const std::unique_ptr<Request>& request : requests_) {
    if (!request->is_active || !request->is_stalled) continue;
    kernel_.cancel(*request);
    kernel_.schedule(*request, kernel_.now());
  }
}

}  // namespace faultline::sim
