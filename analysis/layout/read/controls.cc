// SPDX-License-Identifier: Apache-2.0
#include "analysis/layout/read/controls.h"

#include <fmt/format.h>

namespace faultline::layout {
namespace {

struct ControlNames {
  std::string_view option;
  std::string_view field;  // as in analysis/web/planner/src/page.html; empty: the page has none
};

ControlNames names_of(Control control) {
  switch (control) {
    case Control::kAdd: return {"--add", "New brokers"};
    case Control::kRemove: return {"--remove", "Brokers to empty"};
    case Control::kKeep: return {"--keep", ""};
    case Control::kRacks: return {"--rack-of", "Racks or zones"};
    case Control::kRackRule: return {"--racks", ""};
    case Control::kReplication: return {"--replication", "Replication factor"};
    case Control::kMinInsync: return {"--min-insync", ""};
    case Control::kBalance: return {"--balance", ""};
    case Control::kReplicasMax: return {"--max-replicas", ""};
  }
  return {};
}

}  // namespace

std::string by(Surface surface, Control control, std::string_view value) {
  const ControlNames names = names_of(control);
  if (surface == Surface::kCommandLine) return fmt::format(" ({} {})", names.option, value);
  return names.field.empty() ? "" : fmt::format(" ({}: {})", names.field, value);
}

}  // namespace faultline::layout
