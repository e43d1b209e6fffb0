// SPDX-License-Identifier: Apache-2.0
// BrokerDisks: the log directories of a real broker, one on each disk of its machine.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/harness/guest/durable_folder.h"
#include "scenarios/harness/guest/folder_faults.h"
#include "scenarios/harness/guest/folders.h"

namespace faultline::scenarios {

class BrokerDisks final : public sim::RealFiles {
 public:
  struct Directory {
    std::string path;  // the real one
    std::unique_ptr<DurableFolder> files{};
    std::unique_ptr<FolderFaults> faults{};
  };

  // `temporary` is the real directory of the node's /tmp. Model and machine must outlive this
  // object.
  BrokerDisks(const Folders& folders, const std::string& temporary, const DiskModel& model,
              sim::Machine& machine);

  // Writes what Kafka's formatting tool writes into each directory that is empty.
  void format(const Scenario& scenario, const std::string& bootstrap);
  // Returns the directory that contains this real path, otherwise the first one.
  const Directory& directory_of(const std::string& path) const;
  std::vector<std::string> paths() const;
  std::string log_dirs() const;  // as in server.properties
  void write_back();
  bool has_faults() const;  // now or earlier

  uint64_t lose_power(uint64_t fault, const sim::PowerLossRules& rules) override;
  uint64_t replace_disk() override;
  uint64_t replace_dead(const sim::SimDisk& disk) override;

 private:
  sim::Machine& machine_;
  std::vector<Directory> directories_;
  uint64_t formatted_ = 0;  // directories that this node has had
};

}  // namespace faultline::scenarios
