# SPDX-License-Identifier: Apache-2.0
"""Which patches can be played."""
import pathlib
import tempfile
import unittest

import patches

PATCH = """The log ends one record too late.
--- a/log/end.cc
+++ b/log/end.cc
@@ -1,3 +1,3 @@
 int end(int last) {
-  return last + 1;
+  return last + 2;
 }
"""


class Patches(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        (self.root / "log").mkdir()
        (self.root / "log" / "end.cc").write_text("int end(int last) {\n  return last + 1;\n}\n", encoding="utf-8")

    def test_a_patch_is_applied_to_a_copy(self) -> None:
        mutant = patches.mutant_of(PATCH, self.root)
        self.assertEqual((mutant.path, mutant.replacement), ("log/end.cc", "int end(int last) {\n  return last + 2;\n}\n"))
        self.assertIn("last + 1", (self.root / "log" / "end.cc").read_text(encoding="utf-8"))

    def test_a_patch_that_cannot_be_played_is_refused_with_the_reason(self) -> None:
        for patch, reason in ((PATCH.replace("last + 1", "last - 1"), "does not apply"), (PATCH.replace("end.cc", "end.h"), "end.h"),
                              (PATCH.replace("end.cc", "start.cc"), "start.cc does not exist"), ("no diff\n", "changes nothing")):
            with self.assertRaisesRegex(ValueError, reason):
                patches.mutant_of(patch, self.root)

    def test_the_kept_slips_still_apply(self) -> None:
        here = pathlib.Path(__file__).resolve().parent
        slips = sorted([*here.glob("slips/*/*.patch"), *here.glob("fixes/*.patch")])
        self.assertGreater(len(slips), 0)
        for slip in slips:
            with self.subTest(slip.name):
                patches.mutant_of(slip.read_text(encoding="utf-8"), here.parents[1])


if __name__ == "__main__":
    unittest.main()
