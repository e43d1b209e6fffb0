# SPDX-License-Identifier: Apache-2.0
"""Goal: a program's new files are private to its run, and behave as real ones. Method: the real kernel is the witness."""
import pathlib
import shutil
import subprocess
import sys
import unittest

from checkout import Checkout


class Files(Checkout):
    def names(self):
        return sorted(self.top.rglob("*"))

    def test_random_calls_have_the_kernels_results_and_leave_nothing(self):
        shutil.copy(pathlib.Path(__file__).parent / "programs/file_changes.py", self.folder)
        for seed in range(20):
            shutil.rmtree(self.folder / "state", ignore_errors=True)
            for name in ("f", "a/f", "a/a/f", "a/b"):
                self.write(f"state/{name}", name)
            (self.folder / "state/b").mkdir()
            (self.folder / "state/l").symlink_to("a")
            command, before = f"{sys.executable} file_changes.py {seed}", self.names()
            inside = self.printed(command)
            self.assertEqual(before, self.names())
            self.assertEqual(subprocess.check_output(command, shell=True, cwd=self.folder, text=True).splitlines(), inside, seed)

    def test_a_database_in_an_existing_folder_is_new_in_each_run(self):
        self.write("state/.keep", "")
        self.write("service.py", "import sqlite3\nsqlite3.connect('state/orders.db').execute('create table orders(id)')")
        for _ in range(2):
            self.printed(f"PYTHONPATH={self.folder} {sys.executable} service.py")

    def test_machines_share_new_files_and_a_restart_keeps_them(self):
        self.write("state/.keep", "")
        before = self.names()
        seen = self.printed("sleep 4; cd state; /bin/pwd; cat starts ../../outside", "--app",
                            "other=echo started >>state/starts; echo far >state/../../outside; sleep 100",
                            "--set", 'faults.timeline=[{"at":"1s","kind":"power_loss","node":"other","restart_after":"1s"}]')
        self.assertEqual([f"{self.folder}/state", "started", "started", "far"], seen)
        self.assertEqual(before, self.names())

    def test_named_paths_and_existing_files_get_the_output(self):
        self.write("my reports/old", "")
        self.printed(f"cd my*; echo 1 >private; echo 2 >old; echo 3 >'{self.folder}/my reports/new'; "
                     f"OUT={self.folder}/out; mkdir $OUT; echo 4 >$OUT/file")
        self.assertEqual({"old": "2\n", "new": "3\n", "file": "4\n"}, {each.name: each.read_text() for each in self.folder.glob("*/*")})

    def test_a_renamed_folder_has_its_new_name_and_cd_keeps_nothing(self):
        self.write("state/old/file", "")
        before = self.names()
        self.assertEqual([f"{self.folder}/state/new"], self.printed(f"cd {self.folder}/state; mv old new; cd new; rm file; /bin/pwd"))
        self.assertEqual(before, self.names())

    def test_the_account_names_a_write_that_outlives_the_run(self):
        self.write("state/old", "")
        for name in ("old", "new"):
            self.assertEqual(name == "old", "outlive" in self.faultline("run", "s.yaml", "--app", f"app=echo 1 >state/{name}").stdout)


if __name__ == "__main__":
    unittest.main()
