# SPDX-License-Identifier: Apache-2.0
"""Each scenario in findings/ shows its bug on Apache Kafka 4.4.0 (docs/evidence/findings.md). Usage: findings_test.py FAULTLINE"""
import pathlib
import subprocess
import sys
import tempfile
import unittest

FAULTLINE = pathlib.Path(sys.argv.pop(1)).resolve()
ROOT = pathlib.Path(__file__).resolve().parents[2]


def play(name, *words):
    """Returns the result of the run, followed by its events."""
    with tempfile.TemporaryDirectory() as folder:
        file = f"tests/kafka/{name}" if "/" in name else f"tests/kafka/findings/{name}.json"
        commands = (["run", file, "-v", "--brokers", "kafka-4.4.0", "--out", f"{folder}/run", *words], ["events", f"{folder}/run"])
        return "".join(subprocess.run([FAULTLINE, *each], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False, timeout=900).stdout for each in commands)


class Findings(unittest.TestCase):
    def shows(self, text, *signs):
        for sign in signs:
            self.assertTrue(sign in " ".join(text.split()), f"no {sign} in:\n{text[:2000]}")

    def test_skipped_marker(self):
        self.shows(play("skipped-marker"), "aborted means absent (T1)")
        self.shows(play("skipped-marker", "--set", "clients.bank.abort_every=3"), "only 0 of them were read")

    def test_removed_replica_stays_eligible(self):
        self.shows(play("removed-eligible"), "20 of 20 acknowledged records", "(I3)")

    def test_offline_partition_loses_its_eligible_leaders(self):
        self.shows(play("differences/keep_eligible_without_leader.yaml"), "until the end", "had no leader", "(L1)")

    def test_leader_commits_by_an_outdated_minimum(self):
        self.shows(play("differences/raise_epoch_with_min_isr.yaml"), "(I3)")

    def test_late_heartbeat_swallows_an_assignment_of_the_java_client(self):
        self.shows(play("differences/reject_overtaken_heartbeats.yaml", "--clients", "java"), "never processed", "(Gp7)")

    def test_a_static_leader_of_the_java_client_misses_a_new_partition(self):
        self.shows(play("findings/static-leader.yaml", "--clients", "java"), "t-1: it has no consumer", "(Gp7)")

    def test_two_members_own_a_partition(self):
        self.shows(play("differences/take_over_between_heartbeats.yaml"), "(Gp1)")

    def test_stale_marker(self):
        app = "shop=build/clients/newest/bin/python tests/applications/programs/confluent_kafka_second_try.py"
        self.shows(play("stale-marker", "--app", app), "a reader sees [b'credit']", "(T2)", "with different content")

    def test_forgotten_batches(self):
        self.shows(play("forgotten-batches"), "4 doubled")

    def test_forgotten_batches_of_the_java_client(self):
        app = ("shop=java -cp 'build/clients/kafka-tools/*' org.apache.kafka.tools.ProducerPerformance "
               "--topic orders --num-records 40 --record-size 20 --throughput 5 --bootstrap-server b1:9092")
        stop = "faults.timeline[1].at=4100ms"  # midway between the fifth unanswered batch and the next record
        self.shows(play("forgotten-batches", "--app", app, "--set", stop), "40 acked", "45 read, 0 skipped;")

    def test_late_completion(self):
        text = play("late-completion")
        self.assertRegex(text, r"^RESULT .*all writes stalled for 3\d")
        self.assertNotIn("b3 could not send", text.partition("\nLOST")[0])

    def test_marker_storm(self):
        self.assertGreater(play("marker-storm").count("NotEnoughReplicasException"), 500)

    def test_busy_broker(self):
        self.assertGreater(play("busy-broker").count("b1    app.polled_in_vain"), 5)

    def test_stop_while_starting(self):
        self.shows(play("stop-while-starting"), "no NullPointerException in DynamicBrokerConfig")

    def test_stop_while_answering(self):
        # Each episode draws two of three threads, and another JVM or processor may change the draw.
        self.assertTrue(any("no NullPointerException in ControllerServer" in play("stop-while-answering", "--seed", seed) for seed in "123"))


class Signs(unittest.TestCase):
    """A campaign recognizes each bug by its sign, and takes none of its effects for another bug."""

    def knows(self, title, scenario, program=""):
        app = ["--app", f"shop={ROOT}/build/clients/newest/bin/python {ROOT}/tests/applications/programs/{program}"] if program else []
        with tempfile.TemporaryDirectory() as folder:
            text = subprocess.run([FAULTLINE, "check", ROOT / scenario, "--brokers", "kafka-4.4.0", "--seeds", "1..1", "--set", "expect={}", *app,
                                   "--set", 'cluster.log_levels=["kafka.coordinator=INFO"]'],
                                  cwd=folder, stdout=subprocess.PIPE, text=True, check=False, timeout=900).stdout
        self.assertIn(f"a known bug: {title}", " ".join(text.split()))
        self.assertEqual(1, text.count("\nFAILED "), text)

    def test_full_disk(self):
        self.knows("a restart on a failing disk", "scenarios/disk-full.json")

    def test_skipped_marker(self):
        self.knows("the marker of a partition without a leader", "tests/kafka/findings/skipped-marker.json")

    def test_half_a_transaction(self):
        self.knows("a transaction is committed in one partition", "tests/applications/half_transaction.json", "confluent_kafka_sale.py")

    def test_restarted_coordinator(self):
        self.knows("a restarted coordinator", "tests/kafka/findings/stale-marker.json", "confluent_kafka_second_try.py")

    def test_removed_replica(self):
        self.knows("a removed replica", "tests/kafka/findings/removed-eligible.json")

    def test_forgotten_batches(self):
        self.knows("a restart makes an idempotent producer", "tests/kafka/findings/forgotten-batches.json")


if __name__ == "__main__":
    if not all((ROOT / "build/clients" / each).exists() for each in ("newest", "kafka-tools")):
        print("skipped: Kafka or the clients are missing; ./dev clients installs them")
        sys.exit(77)
    unittest.main()
