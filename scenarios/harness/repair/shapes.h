// SPDX-License-Identifier: Apache-2.0
// The changes in the table of remedies that are more than one value. Each is a Change::Shape.
#pragma once

#include "scenarios/harness/repair/remedies.h"

namespace faultline::scenarios {

inline constexpr int64_t kLargeFetch = 8 << 20;

// Return the start of a path of --set: "topics.orders", or topics["a.b"] for a name with a dot.
std::string path_of(const Topic& topic);
std::string path_of(const Client& client);
// Returns the topics of the trouble that the file defines.
std::vector<const Topic*> topics_of(const Trouble& trouble);

bool more_replicas(const Trouble& trouble, check::Repair& repair);
bool two_copies_for_an_ack(const Trouble& trouble, check::Repair& repair);
// Makes a failover harmless for the topics: it adds a third replica to two, requires two replicas
// for an ack, and disables unclean elections. A topic with one replica has no failover.
bool safe_topics(const Trouble& trouble, check::Repair& repair);
bool fewer_copies_for_an_ack(const Trouble& trouble, check::Repair& repair);
bool three_internal_replicas(const Trouble& trouble, check::Repair& repair);
bool stamps_of_the_broker(const Trouble& trouble, check::Repair& repair);
bool more_retained_bytes(const Trouble& trouble, check::Repair& repair);
bool retention_that_fits(const Trouble& trouble, check::Repair& repair);
bool dedicated_controllers(const Trouble& trouble, check::Repair& repair);
bool larger_disks(const Trouble& trouble, check::Repair& repair);
bool throttled_moves(const Trouble& trouble, check::Repair& repair);
bool twice_the_resource(const Trouble& trouble, check::Repair& repair);
bool larger_socket_buffers(const Trouble& trouble, check::Repair& repair);
bool twice_the_members(const Trouble& trouble, check::Repair& repair);
bool four_times_the_members(const Trouble& trouble, check::Repair& repair);
bool short_consumer_session(const Trouble& trouble, check::Repair& repair);
bool longer_transactions(const Trouble& trouble, check::Repair& repair);
bool no_rebalance_delay(const Trouble& trouble, check::Repair& repair);
bool renewed_in_time(const Trouble& trouble, check::Repair& repair);

}  // namespace faultline::scenarios
