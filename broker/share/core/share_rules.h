// SPDX-License-Identifier: Apache-2.0
// The safety rules of share groups, one switch each. All are on, as in Kafka 4.4. A test switches
// one off and names the property that must then break (B111 to B114).
#pragma once

namespace faultline::share {

struct ShareRules {
  // Only the member that has a record may say what became of it. Otherwise a slow member ends the
  // work of the one that has the record now.
  bool check_holder = true;
  // A record that was delivered too often is archived. Otherwise a record that kills its readers
  // comes back forever.
  bool limit_deliveries = true;
  // A record is archived only after its last delivery. Otherwise it gets one attempt too few.
  bool use_all_deliveries = true;
  // A member that is silent for too long loses its records.
  bool take_back_late = true;
  // A verdict is stored before the member learns that it counts. Otherwise a record that is
  // finished comes back with the next leader.
  bool store_verdicts = true;
  // Records that keep coming back are delivered in smaller portions, and alone the last time
  // (KAFKA-17541, Kafka 4.2). Otherwise one bad record uses up the deliveries of its whole batch.
  bool isolate_failing_records = true;

  bool operator==(const ShareRules&) const = default;
};

}  // namespace faultline::share
