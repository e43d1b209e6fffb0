# SPDX-License-Identifier: Apache-2.0
"""Goal: ./dev docs replaces outdated figures and nothing else, and refuses if more than a figure has changed.
Method: small pages, and a script in the place of the program."""
import argparse
import pathlib
import tempfile
import unittest
from unittest import mock

import manual
import quotes

PROGRAM = "#!/bin/sh\nprintf 'LOST      7 %s\\n          more\\n  because b1\\nSTALLED   9 s\\nRUN       a\\n' \"$1\"\nexit ${2:-0}\n"


class Pages(unittest.TestCase):
    def update(self, page, check=False):
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        other = "LOST in prose\n\n    faultline a\n\n```text\nLOST      3\n```\n"
        for name, text in {"faultline": PROGRAM, "page.md": page, "other.md": other}.items():
            (root / name).write_text(text, encoding="utf-8")
        (root / "faultline").chmod(0o755)
        with mock.patch.object(manual, "ROOT", root):
            is_true = manual.update("page.md", argparse.Namespace(faultline=root / "faultline", check=check, full=False))
            return is_true, manual.read("page.md")

    def test_a_quote_is_rewritten_and_fails_the_check_until_then(self):
        for head, shown in {"    faultline a\n    faultline b\n\n```text": "LOST      7 b\n          more\n  because b1\nSTALLED   9 s",
                            "    faultline a 1  # exit code 1\n\n```text LOST, STALLED": "LOST      7 a\n          more\nSTALLED   9 s",
                            "<!-- run: faultline a -->\n\n```text because .. RUN": "  because b1\nSTALLED   9 s\nRUN       a",
                            "    faultline a\n\n<!-- from: other.md -->\n```text LOST": "LOST      3"}.items():
            old, new = (f"Before 1.\n\n{head}\n{text}\n```\n\nAfter 2.\n" for text in ("LOST      1", shown))
            self.assertEqual([(False, old), (True, new), (True, new)], [self.update(old, True), self.update(old), self.update(new, True)])

    def test_another_exit_code_or_a_missing_line_is_not_written(self):
        for head in ("    faultline a 1\n\n```text", "    faultline a\n\n```text TWICE", "    fautline a\n\n```text",
                     "<!-- run: faultline a -->\n```"):
            self.assertEqual((False, f"{head}\nold\n```\n"), self.update(f"{head}\nold\n```\n"))

    def test_a_figure_needs_its_sentence(self):
        self.assertEqual("In 3 s, it loses 5 of 9.", quotes.with_figure("In 3 s, it loses none of 1,200.", "loses {} of {}", 5, 9))
        self.assertRaises(quotes.Untrue, quotes.with_figure, "It keeps 1 of 2.", "loses {} of {}", 5, 9)


if __name__ == "__main__":
    unittest.main()
