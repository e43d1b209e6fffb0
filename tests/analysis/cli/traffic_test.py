# SPDX-License-Identifier: Apache-2.0
"""Goal: limits of machines have their effect, the answer names the bottleneck, and a scale model agrees with the real size.
Method: small scenarios whose answers follow from arithmetic, played by the program that the first argument names."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("bench", "support")]

import traffic_bench
from repetitions import REPEATS_ALL

FAULTLINE = os.path.abspath(sys.argv.pop(1))
# 1 MB a second
SHOP = {"id": "shop", "type": "producer", "topic": "t", "rate": "20/s", "value_size": "50kB", "arrivals": "even",
        "keys": {"distribution": "each-partition"}}
READER = {"id": "c", "type": "consumer", "topic": "t", "config": {"group.id": "g", "auto.offset.reset": "earliest"}}
AWAY = {"timeline": [{"at": "1s", "kind": "stop", "node": "b2", "restart_after": "40s"}]}


def scenario(second=None, cluster=None, clients=(SHOP,), time=30, **keys):
    """b1 leads all partitions, and b2 follows."""
    return {"version": 1, "rules": "kafka-4.4", "cluster": {"brokers": ["b1", {"id": "b2", **(second or {})}], "controllers": 1, **(cluster or {})},
            "topics": {"t": {"partitions": 4, "replicas": [["b1", "b2"]] * 4}}, "clients": list(clients),
            "until": {"time": f"{time}s", "settle": "5s"}, **keys}


DISKS_FILL = scenario(cluster={"disk": {"capacity": "5MB"}}, clients=[{**SHOP, "value_size": "10kB"}], time=50)
QUICK_RETURN = scenario(cluster={"network": {"bandwidth": "2MB"}}, time=50,
                        faults={"timeline": [{"at": "3s", "kind": "stop", "node": "b2", "restart_after": "20s"}]})
MOVE = scenario(cluster={"brokers": 3, "network": {"bandwidth": "1MB"}}, time=65,
                topics={"t": {"replicas": [["b1", "b3"]]}, "archive": {"partitions": 10, "replicas": [["b1", "b2"]] * 10}},
                clients=[{**SHOP, "value_size": "1kB"}, {**SHOP, "id": "loader", "topic": "archive", "rate": "16/s", "stop": "30s"}],
                operations=[{"at": "33s", "do": "reassign-partitions", "partitions": [f"archive-{n}" for n in range(10)], "replicas": ["b1", "b3"]}])
# The cause of the longest stall, words of its reason, and the scenario.
STALLS = [
    ("bottleneck", "the network card of b2 (500 kB/s in) was full, with replication", scenario({"network": {"card": "4Mbit/s"}})),
    ("bottleneck", "the disk of b2 (throughput 500 kB/s) was full, with writes", scenario({"disk": {"throughput": "500kB"}})),
    ("bottleneck", "the disk of b2 (2 operations/s)", scenario({"disk": {"iops": 2}})),
    ("bottleneck", "the link from b1 to b3 (1 MB/s) was full, with the copy of archive to b3", MOVE),
    ("catch-up", "b2 had returned", QUICK_RETURN),
    ("round-trips", "batch.size", scenario(cluster={"network": {"latency": "100ms"}},
                                           clients=[{**SHOP, "rate": "40/s", "value_size": "2kB", "batch_size": 1000}])),
]


class Case(unittest.TestCase):
    def call(self, played, *words, verb=("run",), code=0):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "s.json").write_text(played if isinstance(played, str) else json.dumps(played))
            done = subprocess.run([FAULTLINE, *verb, "s.json", *words], cwd=folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout[:3000] + done.stderr)
        return " ".join((done.stdout if "--json" in words else done.stdout + done.stderr).split())

    def play(self, played, *sets):
        return json.loads(self.call(played, "--json", *(f"--set={each}" for each in sets)))

    def catch_up_s(self, played, *sets):
        return self.play(played, *sets)["load"]["catch_ups"][0]["ms"] / 1000

    def assert_near(self, value, expected, share=0.1):
        self.assertAlmostEqual(value, expected, delta=expected * share)

    def assert_advice_helps(self, played, run):
        trials = {sets: self.play(played, *sets) for sets in {tuple(each["try"]) for each in run["stalls"]} if sets}
        for stall in filter(lambda each: each["try"], run["stalls"]):
            after = [each["ms"] for each in trials[tuple(stall["try"])]["stalls"] if each["what"] == stall["what"]
                     and each["from_ms"] < stall["from_ms"] + stall["ms"] and stall["from_ms"] < each["from_ms"] + each["ms"]]
            self.assertLess(max(after, default=0), 0.8 * stall["ms"], stall)


class Limits(Case):
    def test_a_catch_up_gains_what_the_limit_leaves(self):
        for limit in ({"network": {"card": "3MB"}}, {"disk": {"throughput": "3MB", "page_cache": "4MB"}}):
            with self.subTest(limit):
                self.assert_near(self.catch_up_s(scenario(limit, faults=AWAY, time=70)), 40 / (3 - 1), 0.15)

    def test_leaders_do_not_wait_for_a_follower_that_was_away_for_long(self):
        for seed in range(1, 5):
            run = self.play(scenario({"network": {"card": "3MB"}}, faults=AWAY, time=70, seed=seed),
                            "faults.timeline[0].kind=kill", "faults.timeline[0].restart_after=44s", "expect.write_silence_max=15s")
            self.assertEqual([stall for stall in run["stalls"] if stall["from_ms"] > 40_000], [])

    def test_each_fetcher_has_its_own_connection(self):
        far = scenario(cluster={"network": {"latency": "50ms"}}, clients=[{**SHOP, "stop": "40s"}], faults=AWAY, time=70)
        self.assertLess(self.catch_up_s(far, "cluster.config.num.replica.fetchers=4"), 0.45 * self.catch_up_s(far))

    def test_a_throttle_sets_the_pace(self):
        self.assert_near(self.catch_up_s(MOVE, "operations[0].throttle=400kB", "cluster.config.replica.fetch.response.max.bytes=400000",
                                         "until.time=110s"), 24 / 0.4, 0.15)

    def test_only_reads_beyond_the_cache_reach_the_disk(self):
        late = scenario(cluster={"disk": {"throughput": "3MB"}}, clients=[{**SHOP, "stop": "25s"}, {**READER, "start": "27s"}], time=50)
        self.assertEqual(self.play(late, "cluster.disk.page_cache=50MB")["load"]["full"], [])
        [full] = self.play(late, "cluster.disk.page_cache=5MB")["load"]["full"]
        self.assertGreater(full["percent"]["reads that missed the page cache"], 90)
        self.assertTrue((25 - 5) / 3 - 0.5 <= full["ms"] / 1000 <= 25 / 3 + 0.5, full)

    def test_saturation_agrees_with_the_queueing_model(self):
        layout = scenario(cluster={"brokers": 4}, topics={"t": {"partitions": 12, "replication": 3}}, clients=[])
        # Each of 4 brokers receives 3/4 of the traffic, and sends 1/4 for each follower and group.
        for words, most in (("--network 30MB --consumers 0", 40), ("--disk 15MB", 20), ("--network 150MB --consumers 4", 100)):
            with self.subTest(words):
                score = json.loads(self.call(layout, "--traffic=50MB", "--check", "--json", *words.split(), verb=("layout", "score")))
                self.assert_near(score["checked"][-1]["predicted"], most / 50, 0.01)
                self.assert_near(score["checked"][-1]["simulated"], most / 50)

    def test_the_planner_reads_the_limit_of_one_broker(self):
        room = json.loads(self.call(scenario({"disk": {"throughput": "3MB"}}), "--json", verb=("layout", "score")))["headroom"]
        self.assertEqual((room["broker"], round(room["factor"])), ("2", 3))


class Answers(Case):
    def test_each_stall_has_its_cause_and_advice_that_helps(self):
        for cause, words, played in STALLS:
            with self.subTest(words):
                run = self.play(played)
                self.assertEqual(run["stalls"][0]["cause"], cause)
                self.assertIn(words, run["stalls"][0]["causes"][0]["because"])
                self.assertTrue(run["stalls"][0]["try"])
                self.assert_advice_helps(played, run)

    def test_advice_that_does_not_help_is_not_given(self):
        stall = self.play(scenario({"network": {"card": "500kB"}, "disk": {"throughput": "520kB"}}))["stalls"][0]
        self.assertEqual((stall["cause"], stall["try"]), ("bottleneck", []))

    def test_a_disk_that_filled_is_the_cause_and_its_records_are_read_back(self):
        text = self.call(DISKS_FILL)
        self.assertIn("because the disks of b1 and b2 were full (capacity 5 MB)", text)
        self.assertNotRegex(text, "session|UNCHECKED| try ")

    def test_a_blocked_producer_is_late_and_starves_no_partition(self):
        config = {"buffer.memory": 1_000_000, "max.request.size": 60_000}
        run = self.play(scenario({"network": {"card": "500kB"}}, clients=[{**SHOP, "config": config}]))
        self.assert_near(run["load"]["unsent"]["shop"] + run["account"]["shop"]["sent"], 40 * 20, 0.02)
        self.assert_near(run["stalls"][0]["ms"], 20_000, 0.2)
        self.assertEqual({stall["cause"] for stall in run["stalls"]}, {"bottleneck"})
        # Two partitions alone could fill the card.
        text = self.call(scenario({"network": {"card": "400kB"}}, clients=[{**SHOP, "config": {"max.request.size": 60_000}}], time=15))
        self.assertRegex(text, r"STALLED writes of shop in 4 partitions were late")

    def test_slow_commits_and_several_full_disks(self):
        till = {**SHOP, "config": {"transactional.id": "till"}}
        self.assertIn("UNSENT", self.call(scenario({"network": {"card": "500kB"}}, clients=[till])))
        self.assertIn("PROMISES none broken", self.call(DISKS_FILL, "--set=cluster.disk.count=2", "--set=until.time=70s"))

    def test_compare_shows_a_copy_that_does_not_finish(self):
        text = self.call(MOVE, "--versus=operations[0].throttle=100kB", "--seeds=1..1", verb=("compare",))
        self.assertRegex(text, " B .* a broker did not catch up under load.* longest catch-up")

    def test_lag_and_its_drain(self):
        paused = {"timeline": [{"at": "20s", "kind": "pause", "node": "c", "for": "20s"}]}
        reader = {**READER, "record_time": "25ms", "config": {**READER["config"], "max.poll.records": 5}}
        [lag] = self.play(scenario(clients=[{**SHOP, "value_size": 100}, reader], faults=paused, time=70))["load"]["lags"]
        self.assert_near(lag["records"], 20 * 20)
        self.assert_near(lag["drain_ms"] / 1000, 400 / (40 - 20))
        self.assertNotIn("LAG", self.call(scenario({"network": {"card": "50MB"}}, clients=[SHOP, READER], time=15)))

    def test_an_unfinished_catch_up_is_estimated_and_never_passes(self):
        slow = scenario({"network": {"card": "1500kB"}}, faults=AWAY, time=70)
        self.assert_near(self.play(slow)["load"]["catch_ups"][0]["estimate_ms"] / 1000, 40 / 0.5, 0.25)
        self.assertIn("to catch up, and your limit is 30 s", self.call(slow, "--set=expect.catch_up_max=30s", code=1))
        self.assertIn("could not be measured", self.call(slow, "--set=expect.catch_up_max=1h", code=2))


class Scale(Case):
    def test_a_model_agrees_with_the_real_size(self):
        case = traffic_bench.Case(2, 85, ("stop", 2, 35), (45, 15), brokers=3, partitions=6, linger=100, machines={"network": {"card": "6MB"}})
        real, model = (traffic_bench.play(FAULTLINE, case.scenario(), scale) for scale in (1, 20))
        self.assertEqual((model["scale"], model["verdict"]), (20, "held"))
        for key in ("catch-up", "lag", "drain"):
            self.assert_near(model[key], real[key], 0.2)

    def test_counts_and_metrics_are_scaled_back(self):
        busy = scenario(clients=[{**SHOP, "rate": "10000/s", "value_size": "1kB", "stop": "10s"}, READER], scale=100, time=15)
        self.assertRegex(self.call(busy), r"none of about 100,[01]00 acknowledged .* stands for 100, so .* estimates. It cannot tell")
        counts = re.findall(r'messagesin_total\{[^}]*topic="t"[^}]*\} (\S+)', self.call(busy, "--out=-", verb=("metrics",)))
        self.assert_near(max(map(float, counts)), 100_000, 0.01)

    def test_what_cannot_be_scaled_is_refused(self):
        for words in (["--brokers=kafka"], ["--app=shop=true"], ["--clients=java"], ["--set=clients.shop.config.compression.type=lz4"]):
            self.assertIn("a scale model is not possible", self.call(scenario(scale="auto"), *words, code=64))
        for value in (0, -1, 1.5, "much", 10**9):
            self.assertIn('expected "auto" or a whole number', self.call(scenario(scale=value), code=64))

    def test_a_run_that_would_not_fit_suggests_the_key(self):
        with subprocess.Popen([FAULTLINE, "run", "-"], stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as run:
            self.addCleanup(run.kill)
            json.dump(scenario(clients=[{**SHOP, "rate": "100000/s", "value_size": "1kB"}], time=36_000), run.stdin)
            run.stdin.close()
            warning = [run.stderr.readline() for _ in range(3)]
            run.kill()
        self.assertIn("--set scale=auto", warning[-1])


class Templates(Case):
    def test_each_try_helps_and_each_stall_has_a_cause(self):
        for name in re.findall(r"(?m)^(\S+) .*\?$", subprocess.check_output([FAULTLINE, "init", "--list"], text=True)):
            with self.subTest(name):
                played = subprocess.check_output([FAULTLINE, "init", "--template", name], text=True)
                run = self.play(played)
                self.assertNotIn("unexplained", [stall["cause"] for stall in run["stalls"]])
                if REPEATS_ALL or name == "broker-dies":  # `run` has played each try itself
                    self.assert_advice_helps(played, run)


if __name__ == "__main__":
    unittest.main()
