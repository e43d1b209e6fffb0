// SPDX-License-Identifier: Apache-2.0
// The searches of find_culprit(). They are not checkers: they only explain a failure that a checker
// has found. Most compare a request or response with what the cluster really contains.
#pragma once

#include <optional>

#include "analysis/why/culprit/culprit.h"

namespace faultline::why {

using Search = std::optional<Decision>(const RunEvents& events, const Failure& failure);

// Each of these returns the first wrong step of its kind.
Search suspect_of_votes;            // of controllers
Search suspect_of_metadata;         // records are applied differently from what they say
Search suspect_of_controllers;      // states of partitions and brokers that do not fit together
Search suspect_of_in_sync_sets;     // as proposed and as accepted
Search suspect_of_fetches;          // of followers and consumers, and lookups of offsets
Search suspect_of_writes;           // what leaders append, acknowledge and reject
Search suspect_of_producers;        // what they send and report
Search suspect_of_consumers;        // what they deliver, skip and commit
Search suspect_of_coordinators;     // they confirm what is not committed
Search suspect_of_transactions;     // what their coordinators load, decide and answer
Search suspect_of_offsets;          // that groups have committed
Search suspect_of_classic_groups;   // JoinGroup, SyncGroup and Heartbeat
Search suspect_of_consumer_groups;  // ConsumerGroupHeartbeat
Search suspect_of_share_groups;

// Each of these returns a step that is overdue when the failure shows.
Search awaited_by_controllers;
Search awaited_by_partitions;
Search awaited_by_coordinators;
Search awaited_by_classic_groups;
Search awaited_by_consumer_groups;
Search awaited_by_clients;

}  // namespace faultline::why
