# SPDX-License-Identifier: Apache-2.0
"""Goal: `faultline why --since` names what differs from an earlier build. Method: a bug of the museum; the earlier build is a
script that switches the safety rule on again. Usage: since_test.py FAULTLINE
"""
import json
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
import unittest

FAULTLINE = os.path.abspath(sys.argv.pop(1))
BUG = pathlib.Path(__file__).resolve().parents[3] / "scenarios" / "museum" / "b01-found.json"


class Since(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def build(self, other_verbs='exec "$program" "$@"'):
        script = self.folder / "last week's $build"
        script.write_text(f'#!/bin/sh\nprogram={shlex.quote(FAULTLINE)}\n'
                          f'[ "$1" = run ] && exec "$program" "$@" --set "rules_off=[]"\n{other_verbs}\n', encoding="utf-8")
        script.chmod(0o755)
        return script.name

    def why(self, earlier, *options):
        done = subprocess.run([FAULTLINE, "why", BUG, "--compare", "0", "--since", earlier, *options], cwd=self.folder, text=True,
                              env=os.environ | {"TMPDIR": str(self.folder)}, capture_output=True, check=False)
        self.assertEqual(list(self.folder.glob("faultline-*")), [])
        return done

    def test_names_the_first_step_that_changed(self):
        done = self.why(self.build())
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn("which violates no guarantee with this seed\n  changed   at ", done.stdout)
        since = json.loads(self.why(self.build(), "--json").stdout)["since"]
        self.assertEqual((since["verdict"], since["requests"], since["changed"][0]["who"]), ("held", True, "b3"))

    def test_the_same_build_takes_the_same_steps(self):
        self.assertEqual(json.loads(self.why(FAULTLINE, "--json").stdout)["since"],
                         {"requests": True, "verdict": "violated", "changed": []})

    def test_compares_only_events_with_a_build_that_prints_no_requests(self):
        self.assertIn("requests were not compared changed at ", " ".join(self.why(self.build("exit 64")).stdout.split()))

    def test_rejects_what_is_no_build(self):
        for program in ("./missing", "true"):
            done = self.why(program)
            self.assertEqual(done.returncode, 64)
            self.assertIn(f"--since {program}: it recorded no run", done.stderr)


if __name__ == "__main__":
    unittest.main()
