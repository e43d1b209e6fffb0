# SPDX-License-Identifier: Apache-2.0
"""A cluster is upgraded from an earlier release to this one, broker by broker, while stock clients use it.

Goal: brokers of both releases work together, no client notices the upgrade, and a broker can go back as long as others still
have the earlier release. Method: the load of cluster_faults_test.py on three brokers, each of which is restarted with the
other program. `./dev clients --full` builds the earlier release from its commit; without it, the test is skipped.
"""
from __future__ import annotations

import os
import sys

from cluster_faults_test import Trial
from real_cluster import Cluster

EARLIER = "30943cf2"
CLIENTS = os.path.dirname(os.path.dirname(os.environ["FAULTLINE_CLIENT_RESULTS"]))
PROGRAMS = {"earlier": os.path.join(os.path.dirname(CLIENTS), "earlier", EARLIER, "faultline-broker"), "present": os.environ["FAULTLINE_BROKER"]}
# The first broker goes back once, before the others follow.
STEPS = ((0, "present"), (0, "earlier"), (0, "present"), (1, "present"), (2, "present"))


def main() -> None:
    with Cluster(PROGRAMS["earlier"]) as cluster:
        trial = Trial(cluster, pause_seconds=0)
        trial.wait_for_work()
        for place, release in STEPS:
            cluster.brokers[place].program = PROGRAMS[release]
            print(f"broker {place + 1} has the {release} release: {trial.strike('restart', cluster.brokers[place])}", flush=True)
        trial.finish()
        for broker in cluster.brokers:
            broker.process.terminate()
        codes = [broker.wait() for broker in cluster.brokers]
        assert codes == [0, 0, 0], codes


if __name__ == "__main__":
    if not os.path.exists(PROGRAMS["earlier"]):
        print(f"skipped: the broker of {EARLIER} is missing; ./dev clients --full builds it")
        sys.exit(77)
    main()
