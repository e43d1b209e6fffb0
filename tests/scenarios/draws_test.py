# SPDX-License-Identifier: Apache-2.0
"""Goal: a new key of the file format does not shift the drawn scenarios. Method: draw them with and without keys of each kind.

Usage: draws_test.py DRAW_SCENARIOS"""
import functools
import json
import subprocess
import sys
import unittest

PROGRAM = sys.argv.pop(1)


@functools.cache
def printed(*unknown_key):
    return subprocess.check_output([PROGRAM, "1", "6", *unknown_key], text=True).splitlines()


def drawn(*unknown_key, without=""):
    return [json.loads(line, object_pairs_hook=lambda pairs: {key: value for key, value in pairs if key != without and value != {}})
            for line in printed(*unknown_key)]


class Draws(unittest.TestCase):
    def test_a_new_key_changes_nothing_else(self):
        scenarios = drawn()
        self.assertEqual(6, len(set(map(json.dumps, scenarios))))
        for key in ("card", "metadata.max.age.ms", "errors", "within"):
            with self.subTest(key):
                rest = drawn(without=key)
                self.assertNotEqual(scenarios, rest, "no scenario has this key")
                self.assertEqual(rest, drawn(key))


if __name__ == "__main__":
    unittest.main()
