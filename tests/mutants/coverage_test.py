# SPDX-License-Identifier: Apache-2.0
"""How the export of llvm-cov is counted."""
import unittest

import coverage

PATH = "broker/log/retention.cc"
SOURCE = ["int sign(int a,", "         int b) {", "  ASSERT(a != b);", "  if (a < b) return -1;", "  TRY(step());", "  case kOne: return 1;", "}"]


def function(count, branches, name=PATH):
    regions = [[2, 17, 7, 2, count, 0, 0, 0], [3, 3, 3, 9, count, 0, 1, 1], [5, 3, 5, 6, count, 0, 2, 1]]
    return {"filenames": [name], "count": count, "regions": regions, "branches": branches}


def read(*functions):
    return coverage.read({"data": [{"functions": list(functions)}]}, {PATH: SOURCE})


class Coverage(unittest.TestCase):
    def test_a_condition_has_two_branches_and_a_case_one_but_an_assertion_none(self):
        found = read(function(5, [[40, 1, 40, 9, 0, 5, 1], [4, 7, 4, 12, 5, 0, 0], [60, 1, 60, 9, 0, 5, 2], [6, 3, 6, 12, 1, 4, 0]]))
        self.assertEqual([(key[1], has_run) for key, has_run in found.branches.items()], [(4, True), (4, False), (5, False), (5, True), (6, True)])
        self.assertRegex(coverage.table(found), r"log +5 +2 +60\.0%")

    def test_a_branch_has_run_if_one_instance_of_its_template_has_run_it(self):
        found = read(function(0, [[4, 7, 4, 12, 0, 0, 0]]), function(2, [[4, 7, 4, 12, 1, 1, 0]]))
        self.assertEqual(list(found.branches.values()), [True, True])
        self.assertEqual(found.functions, {(PATH, 2): True})

    def test_only_the_sources_of_the_folders_count(self):
        self.assertEqual(read(function(0, [[4, 7, 4, 12, 0, 0, 0]], "broker/log/retention.h")).branches, {})
        self.assertEqual([coverage.folder_of(path) for path in ("broker/groups/core/group_core.cc", "broker/server/broker.cc")], ["groups", None])

    def test_a_function_is_listed_with_the_line_of_its_name(self):
        self.assertEqual(coverage.signature_of((PATH, 2), {PATH: SOURCE}), (PATH, 1))


if __name__ == "__main__":
    unittest.main()
