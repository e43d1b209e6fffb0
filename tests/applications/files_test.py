# SPDX-License-Identifier: Apache-2.0
"""Goal: all that a program does to files is private to its run, and they behave as real ones. Method: the real kernel is the witness."""
import contextlib
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

from checkout import Checkout
from stock_programs import why_no_postgresql


class Files(Checkout):
    def test_random_calls_have_the_kernels_results_and_leave_nothing(self):
        shutil.copy(pathlib.Path(__file__).parent / "programs/file_changes.py", self.folder)
        for seed in range(20):
            shutil.rmtree(self.folder / "state", ignore_errors=True)
            for name in ("f", "a/f", "a/a/f", "a/b"):
                self.write(f"state/{name}", name)
            (self.folder / "state/b").mkdir()
            (self.folder / "state/l").symlink_to("a")
            command, before = f"{sys.executable} file_changes.py {seed}", self.snapshot()
            inside = self.printed(command)
            self.assertEqual(before, self.snapshot())
            self.assertEqual(subprocess.check_output(command, shell=True, cwd=self.folder, text=True).splitlines(), inside, seed)

    def test_a_database_in_an_existing_folder_is_new_in_each_run(self):
        self.write("state/.keep", "")
        self.write("service.py", "import sqlite3\nsqlite3.connect('state/orders.db').execute('create table orders(id)')")
        for _ in range(2):
            self.printed(f"PYTHONPATH={self.folder} {sys.executable} service.py")

    def test_machines_share_new_files_and_a_restart_keeps_them(self):
        self.write("state/.keep", "")
        before = self.snapshot()
        seen = self.printed("sleep 4; cd state; /bin/pwd; cat starts ../../outside", "--app",
                            "other=echo started >>state/starts; echo far >state/../../outside; sleep 100",
                            "--set", 'faults.timeline=[{"at":"1s","kind":"power_loss","node":"other","restart_after":"1s"}]')
        self.assertEqual([f"{self.folder}/state", "started", "started", "far"], seen)
        self.assertEqual(before, self.snapshot())

    def test_only_named_paths_get_the_output(self):
        self.write("my reports/old", "")
        self.printed(f"cd my*; echo 1 >private; echo 2 >old; echo 3 >'{self.folder}/my reports/new'; "
                     f"OUT={self.folder}/out; mkdir $OUT; echo 4 >$OUT/file")
        self.assertEqual({"old": "", "new": "3\n", "file": "4\n"}, {each.name: each.read_text() for each in self.folder.glob("*/*")})

    def test_a_renamed_folder_has_its_new_name_and_cd_keeps_nothing(self):
        self.write("state/old/file", "")
        before = self.snapshot()
        self.assertEqual([f"{self.folder}/state/new"], self.printed(f"cd {self.folder}/state; mv old new; cd new; rm file; /bin/pwd"))
        self.assertEqual(before, self.snapshot())

    def test_run_names_the_existing_files_that_were_changed(self):
        for name in ("state/written", "state/opened", "state/deleted", "replaced", "named", "swapped"):
            self.write(name, "old")
        command = ("app=echo 1 >state/written; echo 1 >state/new; : >>state/opened; rm state/deleted; sed -i s/o/n/ replaced; "
                   f"echo 1 >>{self.folder}/named; F={self.folder}/swapped; echo 1 >$F.tmp; echo 2 >>$F.tmp; mv $F.tmp $F")
        self.assertEqual({"discarded": ["replaced", "state/deleted", "state/written"], "kept": ["named", "swapped"]},
                         json.loads(self.faultline("run", "s.yaml", "--app", command, "--json").stdout)["files"])
        self.assertIn("discarded the changes to replaced, state/deleted, state/written;", self.faultline("run", "s.yaml", "--app", command).stdout)

    def test_a_file_that_is_open_on_another_machine_shows_the_change(self):
        self.write("shared", "before")
        self.write("reader.py", """import fcntl, mmap, os, time
file = os.open("shared", os.O_RDONLY)
os.read(file, 2)
mapped = mmap.mmap(file, 0, prot=mmap.PROT_READ)
fcntl.flock(file, fcntl.LOCK_EX)
fcntl.lockf(file, fcntl.LOCK_SH, 2, 3)
time.sleep(3)
print(os.read(file, 100), mapped[:], os.get_inheritable(file))
""")
        self.write("writer.py", """import fcntl, os
file = os.open("shared", os.O_RDWR)
os.write(file, b"after!")
for lock in (lambda: fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB), lambda: fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, 4)):
    try:
        lock()
        exit(1)
    except BlockingIOError:
        fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, 5)
""")
        seen = self.printed(f"{sys.executable} reader.py", "--app", f"other=sleep 1; {sys.executable} writer.py", "--exit", "other=0")
        self.assertEqual((["b'ter!' b'after!' False"], "before"), (seen, (self.folder / "shared").read_text()))

    def test_both_sites_see_one_copy(self):
        self.write("shared", "before\n")
        self.write("s.yaml", """version: 1
sites: {east: {brokers: 1}, west: {brokers: 1}}
clients: [{id: other, type: application, site: west, command: echo west >>shared}]
until: {time: 5s}""")
        self.assertEqual(["before", "west"], self.printed("sleep 2; cat shared", "--allow-commands"))

    def test_a_script_that_was_copied_sees_its_own_path(self):
        self.write("bin/start.sh", '#!/bin/sh -e\necho "$0 $2"; cat "$(dirname "$0")/beside"')
        self.write("bin/beside", "found\n")
        self.assertEqual(["bin/start.sh b", "found"], self.printed("chmod +x bin/start.sh; bin/start.sh a b"))
        self.assertFalse(os.access(self.folder / "bin/start.sh", os.X_OK))

    def test_an_existing_file_can_be_moved_to_a_named_path(self):
        self.write("state/old", "contents")
        self.printed(f"mv state/old {self.folder}/out")
        self.assertEqual(["contents"] * 2, [(self.folder / name).read_text() for name in ("state/old", "out")])

    def test_the_run_stops_before_it_changes_a_large_file(self):
        self.write("state/big", "")
        os.truncate(self.folder / "state/big", 200 << 30)
        words = ("run", "s.yaml", "--app", "app=echo 1 1<>state/big && echo written", "--exit", "app=0", "--app-output", "-")
        done = self.faultline(*words, timeout=20)
        self.assertEqual(2, done.returncode, done.stdout)
        self.assertRegex(" ".join(done.stdout.split()), "^FAULTS none RESULT .* app was stopped before it changed state/big, .* --copy-limit 256GiB raises it")
        os.truncate(self.folder / "state/big", (1 << 30) + 1)
        self.assertEqual([2, 0], [self.faultline(*words, *more).returncode for more in ([], ["--copy-limit", "2GiB"])])
        self.assertEqual(0, (self.folder / "state/big").stat().st_blocks)

    def test_a_review_keeps_nothing_and_neither_does_its_replay(self):
        self.write("old", "")
        before = self.snapshot()
        folder = self.enterContext(tempfile.TemporaryDirectory())
        done = self.faultline("review", "--app", f"echo 1 >{self.folder}/old; echo 1 >{self.folder}/new; exit 3", "-o", folder)
        self.assertIn("it crashes", done.stderr)
        self.assertIn("discarded the changes to old", self.faultline("run", f"{folder}/no-failure.json", "--allow-commands").stdout)
        self.assertEqual(before, self.snapshot())

    def assert_repeats_and_changes_nothing(self, *words):
        before = self.snapshot()
        runs = [self.faultline("run", "s.yaml", "--json", "--exit", "app=0", *words) for _ in range(2)]
        self.assertEqual([0, 0], [each.returncode for each in runs], runs[0].stdout[:3000])
        self.assertEqual(*(json.loads(each.stdout)["fingerprint"] for each in runs))
        self.assertEqual(before, self.snapshot())

    def test_an_existing_database_of_sqlite_survives_kills(self):
        self.write("writer.py", """import sqlite3, time
database = sqlite3.connect("orders.db", timeout=60)
for _ in range(150):
    with database:
        database.executemany("insert into orders values (?)", [["x" * 3000]] * 2)
    time.sleep(0.01)
""")
        self.write("reader.py", """import sqlite3, time
database = sqlite3.connect("file:orders.db?mode=ro", uri=True)
assert database.execute("select count(*) from orders").fetchall() == [(1,)]
time.sleep(20)
(count,), = database.execute("select count(*) from orders")
assert count > 300 and count % 2 == 1 and database.execute("pragma integrity_check").fetchall() == [("ok",)]
""")
        kills = [{"at": at, "kind": "kill", "node": "writer", "place": "any"} for at in ("1.5s", "3s", "4.5s")]
        for journal in ("delete", "wal"):
            with self.subTest(journal):
                (self.folder / "orders.db").unlink(missing_ok=True)
                with contextlib.closing(sqlite3.connect(self.folder / "orders.db")) as database:
                    database.executescript(f"pragma journal_mode={journal}; create table orders(id); insert into orders values ('mine')")
                self.assert_repeats_and_changes_nothing("--app", f"app={sys.executable} reader.py", "--app", f"writer=sleep 0.2; {sys.executable} writer.py",
                                                        "--set", f"faults.timeline={json.dumps(kills)}")

    @unittest.skipIf(why_no_postgresql(), why_no_postgresql())
    def test_an_existing_database_of_postgresql_survives_a_kill(self):
        start = 'for programs in /usr/lib/postgresql/*/bin; do PATH=$PATH:$programs; done; [ "$(id -u)" != 0 ] || user="unshare --user --ipc"; '
        subprocess.run(start + "$user initdb -U postgres -A trust --no-sync --locale=C data && echo 'host all all all trust' >>data/pg_hba.conf && "
                       "echo 'create table t as select 1' | $user postgres --single -D data postgres",
                       shell=True, cwd=self.folder, check=True, capture_output=True)
        sql = "psql -h db -U postgres -Atc"
        self.assert_repeats_and_changes_nothing(
            "--app", f"db={start} rm -f data/postmaster.pid; exec $user postgres -D data -k '' -c listen_addresses='*'",
            "--app", f"app=sleep 2; {sql} 'insert into t values (2)' && sleep 8 && test $({sql} 'select count(*) from t') = 2",
            "--set", 'faults.timeline=[{"at": "4s", "kind": "kill", "node": "db"}]')


if __name__ == "__main__":
    unittest.main()
