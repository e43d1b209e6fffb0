// SPDX-License-Identifier: Apache-2.0
// The defaults that each release of Faultline has changed. A reproduction names its release in
// `written_by`, and keeps the defaults of that release.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/harness/schema/report.h"

namespace faultline::scenarios {

// The release whose defaults this program has. If a default changes between two releases, this is
// already the next one.
std::string_view this_release();

// Returns whether 0.6.0, which had no key for that, gave a reproduction this name or these notes.
bool is_named_as_reproduction(const Scenario& scenario);

// Adds the older defaults to the tree of a reproduction, unless it has those keys. It is then a
// file of this release. `text` is that of the file. Call note_lost_defaults() once it is read.
Provenance restore_defaults(JsonValue& root, std::string_view text, Report& report);
void note_lost_defaults(Scenario& scenario);

// Returns the JSON text of a scenario with `written_by`, unless it already has that key.
std::string with_release(std::string text, std::string_view release = this_release());

// Says which older defaults apply, and how to use today's. Returns "" if none does.
std::string older_defaults_text(const Scenario& scenario);
// Says which violation was expected, and which changed defaults may have prevented it.
std::string not_reproduced_text(const Scenario& scenario);

}  // namespace faultline::scenarios
