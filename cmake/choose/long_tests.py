# SPDX-License-Identifier: Apache-2.0
"""Prints how many long tests a run of ctest left out, and which others have become slow: long_tests.py JUNIT"""
import pathlib
import sys
from collections.abc import Iterator, Mapping
from xml.etree import ElementTree

LISTING = pathlib.Path(__file__).resolve().parents[2] / "tests" / "long.txt"
SHARE_MAX = 0.02


def names() -> set[str]:
    return {line for line in LISTING.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")}


def remarks(seconds: Mapping[str, float], long: set[str]) -> Iterator[str]:
    """`seconds` has the time of each test that ran. A slow test is no failure, because machines differ."""
    short = {name: time for name, time in seconds.items() if name not in long}
    total = sum(short.values())
    for name, time in sorted(short.items()):
        if time > SHARE_MAX * total and not name.startswith("lint.") and not name.endswith(".short"):  # those must stay
            yield f"{name} took {time / total:.1%} of the time of the default tests; if it needs over 1.5 CPU seconds, add it to tests/long.txt."
    if left_out := long - seconds.keys():
        yield f"{len(left_out)} long tests were left out; ./dev test --all runs them too."


if __name__ == "__main__":
    cases = ElementTree.parse(sys.argv[1]).iter("testcase")
    for remark in remarks({case.attrib["name"]: float(case.attrib["time"]) for case in cases}, names()):
        print(remark)
