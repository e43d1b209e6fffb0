#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Goal: what the README and the manual say around their quoted outputs is true. `./dev docs` cannot make these tests pass.

Usage: readme_test.py FAULTLINE"""
import re
import sys
import unittest

from figures import draw
from manual import read
from scratch import ROOT

FAULTLINE = sys.argv.pop(1)


class Readme(unittest.TestCase):
    def test_the_demo_loses_records(self):
        self.assertRegex(read("README.md"), r"(?s)<!-- run: faultline demo -->\n```[^`]*\nLOST +[\d,]+ of")

    def test_apache_kafka_loses_as_many_records_as_in_the_picture(self):
        self.assertIn(f"LOST      {draw.play(FAULTLINE).result[0][1]}", re.findall(r"LOST .*", read("README.md")),
                      "./dev docs README.md runs Apache Kafka again; if its loss still differs, edit the sentence below it")

    def test_each_purpose_has_an_output_that_is_rewritten(self):
        for title in ("Plan and review a cluster", "Reproduce a failure", "Learn"):
            section, = re.findall(rf"(?ms)^## {title}$(.*?)(?=^## )", read("README.md"))
            self.assertIn("```text", section)
            self.assertNotRegex(re.sub(r"(?s)```.*?```", "", section), r"(?m)^    ([A-Z\d]|  because)")

    def test_the_manual_lists_every_page(self):
        pages = [path.name for path in ROOT.glob("docs/*.md") if path.name != "README.md"]
        self.assertEqual([], [name for name in pages if f"({name})" not in read("docs/README.md")])

    def test_the_tour_names_files_that_exist(self):
        named = re.findall(r"`((?:broker|sim|scenarios|model|analysis|tests)/[\w./]+)`", read("docs/architecture.md"))
        self.assertGreaterEqual(len(named), 10)
        self.assertEqual([], [name for name in named if not (ROOT / name).exists()])


if __name__ == "__main__":
    unittest.main()
