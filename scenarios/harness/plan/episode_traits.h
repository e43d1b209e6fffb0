// SPDX-License-Identifier: Apache-2.0
// The traits of a search (draw_search.h) that add faults and operations to its episodes. They take
// a scenario whose timeline holds the drawn episodes, and aim at the roles that those aim at.
#pragma once

#include "broker/base/prng.h"
#include "scenarios/harness/schema/scenario.h"

namespace faultline::scenarios {

// These add no fault if faults.random.budget names the kinds.
void add_upgrades(Scenario& scenario, Draws& draws);
void add_disk_faults(Scenario& scenario, Draws& draws);
void add_clock_faults(Scenario& scenario, Draws& draws);
void add_member_changes(Scenario& scenario, Draws& draws);

// These leave the operations unsorted.
void add_reassignments(Scenario& scenario, Draws& draws);
void add_quorum_changes(Scenario& scenario, Draws& draws);
void add_disk_moves(Scenario& scenario, Draws& draws);
void add_topic_changes(Scenario& scenario, Draws& draws);

// The swarms with extremes use these, too.
void add_second_disk(Scenario& scenario, Draws& draws);
bool is_subscriber(const Client& client);
// Adds a topic with one partition and the highest replication of the others.
Topic& add_drawn_topic(Scenario& scenario, const std::string& name);

}  // namespace faultline::scenarios
