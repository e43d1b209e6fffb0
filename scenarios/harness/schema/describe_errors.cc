// SPDX-License-Identifier: Apache-2.0
// The keys of "errors": requests that brokers fail on demand.
#include "scenarios/harness/schema/description.h"

namespace faultline::scenarios {
namespace {

void describe_requests(Visitor& v, RequestError& error) {
  v.text({.name = "client",
          .doc = "Only requests of this client. \"shop*\" are all whose name starts with shop.",
          .default_text = "all clients"},
         error.client, Names::kAnything);
  v.text({.name = "topic", .doc = "Only requests for this topic.", .default_text = "all topics"},
         error.topic, Names::kTopic);
  v.integer({.name = "partition", .doc = "Only requests for partitions with this number; -1: all."},
            error.partition, {-1, INT32_MAX});
  v.text({.name = "group", .doc = "Only requests of this consumer group.", .default_text = "all"},
         error.group, Names::kAnything);
  v.text({.name = "transactional_id",
          .doc = "Only requests for this transactional.id.",
          .default_text = "all"},
         error.transactional_id, Names::kAnything);
}

void describe_error(Visitor& v, RequestError& error) {
  v.text({.name = "api",
          .doc = "Kafka's name of the requests that fail, such as \"EndTxn\".",
          .default_text = "all"},
         error.api, Names::kAnything);
  v.text({.name = "error",
          .doc = "What the client gets: an error of Kafka, such as \"NOT_COORDINATOR\"; or "
                 "\"disconnect\", \"lose_response\" (the request takes effect), \"delay\", "
                 "\"silence\", or \"throttle\" (the client is told to wait for \"delay\").",
          .required = true},
         error.error, Names::kAnything);
  v.duration({.name = "at", .doc = "Requests before this time succeed."}, error.at, kTime);
  v.boolean({.name = "takes_effect",
             .doc = "Whether a request is handled although its response has an error of Kafka."},
            error.takes_effect);
  v.duration(
      {.name = "delay", .doc = "How long the broker waits first, for any error but \"throttle\"."},
      error.delay, kTime);
  describe_requests(v, error);
  v.integer({.name = "skip", .doc = "How many of these requests succeed first."}, error.skip,
            {0, 1'000'000'000});
  v.integer({.name = "times", .doc = "How many of them fail; 0: all."}, error.times,
            {0, 1'000'000'000});
  v.ratio({.name = "probability", .doc = "Chance that such a request fails."}, error.probability);
  v.boolean({.name = "realistic",
             .doc = "Whether the error waits for a request that Kafka could answer like this. The "
                    "run then counts even if no such request comes."},
            error.is_realistic);
}

}  // namespace

void describe_errors(Visitor& v, Scenario& scenario) {
  v.list<RequestError>({.name = "errors", .doc = "Requests that brokers fail on demand."},
                       scenario.errors, describe_error, {.item = "error"});
}

}  // namespace faultline::scenarios
