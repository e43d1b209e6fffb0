# SPDX-License-Identifier: Apache-2.0
"""Campaigns of episodes and paused threads, from the command line. Usage: episodes_test.py FAULTLINE Quick|Kafka"""
import json
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

FAULTLINE = str(pathlib.Path(sys.argv.pop(1)).resolve())
SEARCH = str(pathlib.Path(__file__).resolve().parents[2] / "scenarios/episodes/kafka.json")
ALONE = {"cluster": {"brokers": 1, "config": {"broker.session.timeout.ms": 2000, "broker.heartbeat.interval.ms": 500}},
         "topics": {"t": {}}, "clients": [{"id": "shop", "type": "producer", "topic": "t", "rate": "20/s"}],
         "until": {"time": "3s", "settle": "1s"}}
# Two threads take turns, 50 ms apart. An update is lost only if one of them stands still between its read and its write.
RACE = """
import contextlib, sys, threading, time
count, guard = 0, threading.Lock() if sys.argv[1] == "lock" else contextlib.nullcontext()
def work(start):
    global count
    time.sleep(start)
    for _ in range(40):
        with guard:
            seen = count
            time.sleep(0.00001)
            count = seen + 1
        time.sleep(0.1)
threads = [threading.Thread(target=work, args=(start,)) for start in (0, 0.05)]
for each in threads: each.start()
for each in threads: each.join()
sys.exit(count != 80)
"""


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "alone.json").write_text(json.dumps(ALONE), encoding="utf-8")

    def faultline(self, code, *words):
        done = subprocess.run([FAULTLINE, *words], cwd=self.folder, capture_output=True, text=True, check=False, timeout=900)
        if re.search("needs Linux|SYS_PTRACE", done.stdout + done.stderr):
            self.skipTest("this machine cannot run real programs")
        self.assertEqual(code, done.returncode, done.stdout + done.stderr)
        return done.stdout


class Quick(InFolder):
    def test_shards_merge_and_resume_and_a_finding_becomes_a_short_scenario(self):
        campaign = ["check", SEARCH, "--episodes", "20", "--seeds", "1..3"]
        whole = self.faultline(1, *campaign, "--results", "whole.jsonl")
        self.assertIn("episodes  60 played", whole)
        for part in "12":
            subprocess.run([FAULTLINE, *campaign, "--shard", f"{part}/3", "--resume", part], cwd=self.folder, capture_output=True, check=False)
        self.faultline(1, "merge", "1", "2", "--results", "all.jsonl")
        self.assertEqual(whole, self.faultline(1, "check", "--resume", "all.jsonl"))
        words = shlex.split(re.search("finding   faultline (run findings/gp3.*)", whole)[1])
        self.assertIn("(Gp3)", self.faultline(1, *words))
        found = json.loads((self.folder / words[1]).read_text(encoding="utf-8"))
        self.assertLessEqual(max(each["episode"] for each in found["faults"]["timeline"]), 3)

    def test_clients_do_not_wait_for_deleted_records_or_topics(self):
        for name in ("queue-storm", "swarm-everything"):
            self.faultline(0, "run", str(pathlib.Path(SEARCH).parents[1] / f"{name}.json"), "--set", "faults.episodes=2")

    def test_late_markers_and_coordinators_break_no_promise(self):
        for name in ("marker-to-dead-broker", "late-coordinator"):
            self.faultline(0, "run", str(pathlib.Path(__file__).resolve().parent / f"episodes/{name}.json"))

    def test_a_fenced_producer_restarts_unless_it_has_a_rival(self):
        shop = {**ALONE["clients"][0], "config": {"transactional.id": "till"}}
        fence = [{"at": "1s", "api": api, "error": "PRODUCER_FENCED"} for api in ("EndTxn", "InitProducerId")]
        pause = {"timeline": [{"episode": 1, "at": "3s", "kind": "pause", "node": "b1", "for": "100ms"}]}
        for starts, clients, errors in ((2, [shop], fence), (1, [shop, {**shop, "id": "rival", "start": "500ms"}], [])):
            (self.folder / "fenced.json").write_text(json.dumps({**ALONE, "clients": clients, "errors": errors, "faults": pause}), encoding="utf-8")
            self.faultline(1 if errors else 0, "run", "fenced.json", "--out", f"run{starts}")  # without a rival, the fencing breaks T6
            self.assertEqual(starts, len(re.findall(r" shop +client\.started", self.faultline(0, "events", f"run{starts}"))))

    def test_a_paused_thread_shows_a_race_and_clears_its_fix(self):
        (self.folder / "race.py").write_text(RACE, encoding="utf-8")
        pauses = ["--set", 'faults.random.budget.thread_pause={"count": 6, "node": "app"}']
        for code, guard, faults in ((0, "none", []), (1, "none", pauses), (0, "lock", pauses)):
            self.faultline(code, "check", "alone.json", "--seeds", "1..4", "--twice", "--exit", "app=0", *faults,
                           "--app", f"app={sys.executable} -S race.py {guard}")

    def test_a_thread_that_spins_on_the_clock_is_slowed_down_and_reported(self):
        (self.folder / "spin.py").write_text("import sys, time\nend, reads = time.time() + 2.5, 0\nwhile time.time() < end: reads += 1\n"
                                             "sys.exit(reads > 500_000 or time.time() > end + 0.02)", encoding="utf-8")
        text = self.faultline(0, "run", "alone.json", "--exit", "app=0", "--app", f"app={sys.executable} -S spin.py")
        self.assertIn("busy loop", " ".join(text.split()))

    def test_an_exception_is_a_finding_unless_it_is_expected(self):
        broker = (r"printf 'java.lang.IllegalStateException: odd\n\tat kafka.Log.roll(Log.scala:1)\n'; "
                  f"exec {FAULTLINE}-broker --config /tmp/server.properties")
        run = ["run", "alone.json", "--brokers", broker]
        self.faultline(0, *run)
        self.assertIn("no IllegalStateException in Log.roll", self.faultline(1, *run, "--set", "faults.episodes=2"))
        self.faultline(0, *run, "--set", "faults.episodes=2", "--set", 'cluster.expected_exceptions=["Log.roll"]')


class Kafka(InFolder):
    def test_episodes_recover_and_repeat(self):
        text = self.faultline(0, "check", "alone.json", "--brokers", "kafka", "--episodes", "6", "--seeds", "1..1", "--twice")
        self.assertIn("episodes  6 played", text)
        self.assertRegex(text, r"thread_pause +\d+ +[1-9]")


if __name__ == "__main__":
    unittest.main()
