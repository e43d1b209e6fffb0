# SPDX-License-Identifier: Apache-2.0
"""Prints the slowest tests of a run of ctest, and stores the time of each passed test for the quick check: durations.py JUNIT"""
import json
import os
import pathlib
import sys
from xml.etree import ElementTree

STORED = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "faultline-ci", "test-seconds.json")
SHOWN_MAX = 20
SLOW_SECONDS = 5


def remembered() -> dict[str, float]:
    """Returns the seconds that each test needed when it last passed on this machine."""
    try:
        return dict(json.loads(STORED.read_bytes()))
    except (OSError, ValueError):
        return {}


def main(junit: str) -> None:
    cases = [case.attrib for case in ElementTree.parse(junit).iter("testcase")]
    seconds = {case["name"]: float(case["time"]) for case in cases}
    slowest = sorted((name for name in seconds if seconds[name] >= SLOW_SECONDS), key=lambda name: -seconds[name])[:SHOWN_MAX]
    if slowest:
        print(f"The slowest tests took {sum(seconds[name] for name in slowest):,.0f} s of {sum(seconds.values()):,.0f} s:")
        print(*(f"{seconds[name]:6.0f} s  {name}" for name in slowest), sep="\n")
    if {"FAULTLINE_REPETITIONS", "CAMPAIGN_SEEDS"} & os.environ.keys():  # these make tests slower than in the quick check
        return
    passed = {case["name"]: seconds[case["name"]] for case in cases if case["status"] == "run"}
    try:
        STORED.parent.mkdir(parents=True, exist_ok=True)
        STORED.write_text(json.dumps(remembered() | passed), encoding="utf-8")
    except OSError as error:
        print(f"The times of the tests were not stored: {error}")


if __name__ == "__main__":
    main(sys.argv[1])
