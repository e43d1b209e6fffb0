# SPDX-License-Identifier: Apache-2.0
"""Goal: the page's tour gives the latencies of a busy café correctly. cafe_test.py FAULTLINE

All its other numbers come from the runs that the page itself makes.
"""
import json
import pathlib
import re
import subprocess
import sys
import unittest

PLAYGROUND = pathlib.Path(__file__).resolve().parents[4] / "analysis" / "web" / "playground"
FAULTLINE = "faultline"


def median_ms(*settings: str) -> float:
    """How long half of the acknowledgements take at most."""
    command = [FAULTLINE, "run", str(PLAYGROUND / "cafe" / "busy.json"), "--json", *settings]
    run = subprocess.run(command, check=True, capture_output=True, text=True)
    median = json.loads(run.stdout)["account"]["waiter"]["latency_ms"]["p50"]
    assert isinstance(median, float)
    return median


class Cafe(unittest.TestCase):
    def test_the_tour_knows_what_the_disk_costs(self) -> None:
        steps = (PLAYGROUND / "src" / "tour" / "steps.ts").read_text(encoding="utf-8")
        told = re.search(r"BUSY = \{ memory_ms: (\d+), disk_ms: (\d+) \}", steps)
        assert told is not None
        self.assertEqual(int(told[1]), round(median_ms()))
        self.assertEqual(int(told[2]), round(median_ms("--set", "topics.orders.config.flush.messages=1")))


if __name__ == "__main__":
    FAULTLINE = sys.argv.pop(1)
    unittest.main()
