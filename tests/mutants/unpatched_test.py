# SPDX-License-Identifier: Apache-2.0
"""How the search for false alarms divides and counts its seeds."""
import pathlib
import tempfile
import unittest

import everywhere
import unpatched


class Unpatched(unittest.TestCase):
    def test_every_scenario_gets_seeds_and_the_broad_ones_get_half(self):
        shares = unpatched.shares(5000)
        self.assertEqual(set(shares), {*everywhere.BROAD, *everywhere.SCENARIOS})
        self.assertEqual(sum(shares.values()), 5000)
        self.assertEqual(sum(shares[name] for name in everywhere.BROAD), 2500)

    def test_a_seed_that_has_not_run_is_not_counted_as_clean(self):
        with tempfile.TemporaryDirectory() as folder:
            results = pathlib.Path(folder, "results.jsonl")
            self.assertEqual(unpatched.failures_of(results, range(7, 8)), {7: "has no outcome"})
            results.write_text('{}\n{"seed": 7}\n{"seed": 9, "crash": "signal 6"}\n', encoding="utf-8")
            self.assertEqual(unpatched.failures_of(results, range(7, 10)), {8: "has no outcome", 9: "signal 6"})


if __name__ == "__main__":
    unittest.main()
