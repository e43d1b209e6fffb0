# SPDX-License-Identifier: Apache-2.0
"""Which sources of runs get the credit for an error."""
import itertools
import unittest
from unittest import mock

import everywhere
import sources


def finders(*failing):
    def play(program, scenario, seeds, _limit=None):
        return {"cpu_s": 1.0, "failures": {seeds[0]: "no lost writes"} if program == "patched" and scenario in failing else {}, "courses": {}}

    original = mock.Mock(play=lambda scenario, seeds: play("original", scenario, seeds),
                         turns=lambda: itertools.cycle([("scenarios/swarm.json", range(1, 3)), ("build/1.json", range(1, 2))]))
    with mock.patch.object(everywhere, "play", play):
        return sources.finders("patched", original, 10)["finders"]


class Sources(unittest.TestCase):
    def test_shipped_scenarios_get_no_credit_for_an_error_that_the_generator_finds(self):
        self.assertEqual(finders("scenarios/swarm.json", "build/1.json"), ["generated"])

    def test_each_shipped_scenario_gets_a_try_if_the_generator_misses_the_error(self):
        self.assertEqual(finders("scenarios/swarm.json", "scenarios/late-requests.json"), ["late-requests", "swarm"])
        self.assertEqual(finders(), [])

    def test_an_error_that_two_scenarios_find_belongs_to_neither(self):
        rows = [line.split() for line in sources.table({"a": ["swarm"], "b": ["swarm", "late-requests"], "c": []}).splitlines()]
        self.assertIn(["swarm", "2", "a"], rows)
        self.assertIn(["late-requests", "1"], rows)


if __name__ == "__main__":
    unittest.main()
