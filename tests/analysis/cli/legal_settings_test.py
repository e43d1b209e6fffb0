#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Goal: unusual but legal settings break no promise, and their effects stay visible.
Method: the program that the first argument names plays each scenario in legal_settings/."""
import json
import os
import pathlib
import subprocess
import sys
import unittest

FAULTLINE = os.path.abspath(sys.argv.pop(1))
SEEDS = {"paused-reader": [3], "clock-skew": [5, 6], "delayed-records": [5, 6]}  # those that reach the case; otherwise 1
EFFECTS = {
    "linger": lambda account: account["shop"]["latency_ms"]["max"] > 25000,
    "producer-id-expires": lambda account: account["shop"]["doubled"] > 0,
    "long-broker-session": lambda account: account["shop"]["longest_silence_ms"] < 10000,
    "empty-roll": lambda account: account["writer"]["acked"] == account["writer"]["sent"],
    **dict.fromkeys(["late-timestamps-refused", "oversized", "transactional-id-expires"],
                    lambda account: account["shop"]["acked"] < account["shop"]["sent"]),
}
PERMITTED_BY = {"paused-reader": "delete.retention.ms", "producer-id-expires": "producer.id.expiration.ms"}
BASE = """version: 1
rules: kafka-4.4
cluster: {brokers: 3, config: {offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}}
topics: {t: {replication: 3}}
clients:
  - {id: p, type: producer, topic: t, rate: 5/s}
  - {id: c, type: consumer, topic: t}
faults: {timeline: [{at: 3s, kind: kill, role: leader of t-0}]}
until: {time: 5s, settle: 20s}
"""
# Each of these crashed, or broke a promise, in a drawn scenario: (settings, whether they are legal, a part of the output).
DRAWN = [
    ("clients.p.config.transactional.id=x clients.p.acks=1", False, "needs enable.idempotence"),
    ("clients.c.config.group.remote.assignor=uniform", False, "group.remote.assignor"),
    ('operations=[{"at":"1s","do":"move-replicas","node":"c"}]', False, 'broker "c" does not exist'),
    ("clients.c.config.application.windows.ms=1000", True, "has no effect without group.id"),
    ("clients.p.config.transactional.id=x cluster.config.transaction.state.log.replication.factor=4", True, "exceeds the number"),
    ("faults.timeline.0.kind=stop faults.timeline.0.release=4.0", True, "release 4.0 cannot start"),
    ("faults.timeline.0.kind=disk_replaced faults.timeline.0.role=controller", True, "voted with a new disk"),
    ("clients.p.config.transactional.id=x cluster.brokers=2 cluster.controllers=3 topics.t.replication=2", True, "acknowledged records"),
    ('faults.timeline=[{"at":"1s","kind":"pause","node":"c","for":"4s"}] operations=[{"at":"4s","do":"delete-records","topic":"t"}]',
     True, "DeleteRecords deleted them"),
    ("cluster.config.log.cleanup.policy=compact clients.p.keys.distribution=none", True, "INVALID_RECORD"),
    (("cluster.config.broker.session.timeout.ms=50000 clients.p.config.delivery.timeout.ms=20000"
      " clients.p.config.request.timeout.ms=9000"), True, "need --set until.settle="),
]


class LegalSettings(unittest.TestCase):
    def test_no_promise_is_broken(self):
        files = sorted(pathlib.Path(__file__).with_name("legal_settings").glob("*.json"))
        self.assertLessEqual({*SEEDS, *EFFECTS}, {file.stem for file in files})
        for file in files:
            for seed in SEEDS.get(file.stem, [1]):
                with self.subTest(file.stem, seed=seed):
                    done = subprocess.run([FAULTLINE, "run", file, "--seed", str(seed), "--json"], capture_output=True, check=False)
                    run = json.loads(done.stdout)
                    self.assertEqual((run["report"]["verdict"], run["lost"]), ("held", 0), run["outcome"])
                    if file.stem in EFFECTS:
                        self.assertTrue(EFFECTS[file.stem](run["account"]), run["account"])
                    if file.stem in PERMITTED_BY:
                        self.assertIn(PERMITTED_BY[file.stem], str([line for line in run["outcome"] if line["label"] == "PERMITTED"]))

    def test_settings_are_rejected_or_their_effect_is_named(self):
        for sets, is_legal, part in DRAWN:
            with self.subTest(sets):
                command = [FAULTLINE, "run", "-", "--json", *(f"--set={each}" for each in sets.split())]
                done = subprocess.run(command, input=BASE, capture_output=True, text=True, check=False)
                self.assertIn(done.returncode, (0, 2) if is_legal else (64,))
                self.assertIn(part, done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
