# SPDX-License-Identifier: Apache-2.0
"""Goal: the questions of the playground match their runs. questions_test.py FAULTLINE

Each question lists conditions for the accounts that `faultline run --json` prints, and for facts that are counted here from the
run's events. Its reason may use only numbers that the accounts contain.
"""
import itertools
import json
import operator
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[4]
FOLDER = ROOT / "scenarios" / "stories"
QUESTIONS = json.loads((FOLDER / "stories.json").read_text(encoding="utf-8"))
COMPARISONS = {"==": operator.eq, ">": operator.gt, "<": operator.lt}
FAULTLINE = "faultline"
# The addresses #question=1 to #question=10 of release 0.6.0.
NUMBERED = ["power-cut", "power-cut-fsync", "dead-process", "dead-leader", "two-of-three", "frozen-follower", "lonely-leader",
            "lonely-leader-acks-all", "failed-fsync", "one-power-line"]


def value_at(account: object, path: str) -> object:
    """Returns what the page puts in the place of {p1.latency_ms.p50}."""
    for key in path.split("."):
        account = account[key]  # type: ignore[index]
    return account


def facts_of(events: list[dict[str, Any]], seconds: int) -> dict[str, Any]:
    """Returns what happened in the part of the run that the page shows."""
    begin_ns = next(event["time_ns"] for event in events if event["kind"] == "client.started" and event["node_name"] == "p1")

    def shown(kind: str, topic: str = "orders") -> list[dict[str, Any]]:
        return [{"node": event["node_name"], "ms": (event["time_ns"] - begin_ns) // 10**6, **event["payload"]} for event in events if event["kind"] == kind
                and event["time_ns"] <= begin_ns + seconds * 10**9 and event["payload"].get("topic", topic) == topic]

    sends = shown("client.send_invoked")
    places = {key: list(dict.fromkeys(send["partition"] for send in sends if send["key"] == key))
              for key in {send["key"] for send in sends} - {""}}
    stored: Counter[str] = Counter()
    for each in shown("log.appended"):
        stored[each["node"]] += each["batch"]["last_offset"] - each["batch"]["base_offset"] + 1
    return {"committed": {each["group"]: [place["offset"] for place in each["offsets"]] for each in shown("group.commit_sent")},
            "log": {"starts": [each["start_offset"] for each in shown("log.start_moved")],
                    "streaks": [len(list(streak)) for _, streak in itertools.groupby(send["partition"] for send in sends)],
                    "partitions_written": len({send["partition"] for send in sends}),
                    "moved_keys": {key: partitions for key, partitions in places.items() if len(partitions) > 1},
                    "stored": stored.total(), "stored_max": max(stored.values()),
                    "left": [each["client_id"] for each in shown("broker.request") if each["api"] == "LeaveGroup"],
                    "compacted": [[batch["base_offset"] for batch in each["left"]] for each in shown("log.compacted")],
                    "read": [record["offset"] for each in shown("client.polled") for record in each["records"]],
                    "first_write_ms": {each["node"]: each["ms"] for each in reversed(shown("log.appended"))},
                    "writers": sorted({send["node"] for send in sends}),
                    "controllers": len(shown("broker.leader_began", "__cluster_metadata"))}}


def simulate(file: pathlib.Path) -> tuple[dict[str, Any], dict[str, Any]]:
    """Returns the accounts and the facts of a question's run. Raises an error if the run is not as its scenario expects."""
    def output(*words: object) -> str:
        return subprocess.run([FAULTLINE, *map(str, words), "--json"], check=True, capture_output=True, text=True).stdout

    with tempfile.TemporaryDirectory() as folder:
        account = json.loads(output("run", file, "--no-try", "--out", f"{folder}/run.flrun"))["account"]
        events = [json.loads(line) for line in output("events", f"{folder}/run.flrun").splitlines()]
    seconds, = re.findall(r'"time": "(\d+)s"', file.read_text(encoding="utf-8"))
    return account, facts_of(events, int(seconds))


class Questions(unittest.TestCase):
    def test_begin_with_the_basics_keep_their_numbers_and_use_every_file(self) -> None:
        self.assertEqual([question["chapter"] for question in QUESTIONS], ["basics"] * 11 + ["failures"] * 11)
        self.assertEqual([question["file"] for question in QUESTIONS[11:21]], [f"{name}.json" for name in NUMBERED])
        files = {path.name for path in FOLDER.glob("*.json")} - {"stories.json"}
        self.assertEqual({question["file"] for question in QUESTIONS}, files)

    def test_are_true_of_their_runs(self) -> None:
        for question in QUESTIONS:
            with self.subTest(question["file"]):
                account, facts = simulate(FOLDER / question["file"])
                for claim in question["holds"]:
                    path, comparison, wanted = claim.split(" ", 2)
                    found = value_at(account | facts, path)
                    self.assertTrue(COMPARISONS[comparison](found, json.loads(wanted)), f"{claim}: it is {found}")
                for path in re.findall(r"\{([^}]+)\}", question["reason"]):
                    self.assertIsInstance(value_at(account, path), (int, float), path)

    def test_say_so_if_they_have_separate_controllers(self) -> None:
        apart = [question for question in QUESTIONS if '"controllers"' in (FOLDER / question["file"]).read_text(encoding="utf-8")]
        self.assertTrue(apart)
        for question in apart:
            self.assertIn("controller", question["question"], question["file"])

    def test_bring_steps_of_one_sentence_if_their_run_has_no_fault(self) -> None:
        for question in QUESTIONS:
            with self.subTest(question["file"]):
                self.assertTrue("steps" in question or '"faults"' in (FOLDER / question["file"]).read_text(encoding="utf-8"))
                times = [step["at"] for step in question.get("steps", ())]
                self.assertEqual(times, sorted(set(times)))
                for step in question.get("steps", ()):
                    self.assertRegex(step["text"], r"^[^.]+\.$")

    def test_have_one_right_answer_of_several(self) -> None:
        for question in QUESTIONS:
            self.assertIn(question["right"], range(len(question["answers"])), question["file"])
            self.assertGreater(len(question["answers"]), 1)

    def test_are_named_and_opened_by_the_lessons_that_they_name(self) -> None:
        lessons = {int(path.name[:2]): path.read_text(encoding="utf-8") for path in (ROOT / "notebooks").glob("[0-9][0-9]_*.py")}
        self.assertLessEqual({question["lesson"] for question in QUESTIONS}, lessons.keys())
        for number, text in lessons.items():
            titles = [question["title"] for question in QUESTIONS if question["lesson"] == number]
            section = text.partition("# ## Watch it happen\n")[2].partition("# %%")[0]
            self.assertEqual(re.findall(r"^# - (.+)", section, re.MULTILINE), titles, f"lesson {number}")
            self.assertEqual(f"questions(lesson={number})" in text, bool(titles), f"lesson {number}")


if __name__ == "__main__":
    FAULTLINE = sys.argv.pop(1)
    unittest.main()
