# SPDX-License-Identifier: Apache-2.0
"""Goal: an interrupted run or campaign loses no outcome, and leaves no process or folder. Method: signals, and a limit on the size of files."""
import itertools
import os
import pathlib
import py_compile
import resource
import signal
import subprocess
import sys
import time
import unittest

from checkout import FAULTLINE, Checkout

WRITES = ("--set", 'topics={"t":{}}', "--set", 'clients=[{"id":"p","type":"producer","topic":"t"}]')


def children(process):
    return [int(each) for each in pathlib.Path(f"/proc/{process}/task/{process}/children").read_text().split()]


def descendants(process):
    return [each for child in children(process) for each in (child, *descendants(child))]


def is_alive(process):
    try:
        return ") Z " not in pathlib.Path(f"/proc/{process}/stat").read_text()
    except OSError:
        return False


class Interruption(Checkout):
    def wait_for(self, condition):
        end = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.005)

    def launch(self, *words):
        process = self.enterContext(subprocess.Popen(
            [FAULTLINE, *words], cwd=self.folder, env={**os.environ, "TMPDIR": str(self.top)},
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True))
        self.addCleanup(process.kill)
        return process

    def start(self, *words):
        campaign = self.launch("check", "s.yaml", "--jobs", "2", *words)
        self.wait_for(lambda: len(children(campaign.pid)) == 2)
        return campaign

    def saved(self):
        return (self.folder / "r.jsonl").read_text().count("\n") - 1

    def test_seeds_behind_a_slow_one_are_saved_at_once_and_kept(self):
        campaign = self.start(*WRITES, "--seeds", "1..100", "--resume", "r.jsonl")
        os.kill(children(campaign.pid)[0], signal.SIGSTOP)
        self.wait_for(lambda: self.saved() == 99)
        campaign.send_signal(signal.SIGINT)
        self.assertEqual((130, 99), (campaign.wait(10), self.saved()))
        self.assertEqual((0, 100), (self.faultline("check", "--resume", "r.jsonl").returncode, self.saved()))

    def check_end(self, send, number, code):
        campaign = self.start("--app", "app=: >/tmp/up; while :; do :; done")
        self.wait_for(lambda: len(list(self.top.glob("faultline-*/app/up"))) == 2)
        processes = descendants(campaign.pid)
        began = time.monotonic()
        send(campaign.pid, number)
        self.assertEqual(code, campaign.wait())
        self.wait_for(lambda: not any(map(is_alive, processes)))
        self.assertLess(time.monotonic() - began, 15)  # the simulator gives up on the program after 30 s
        self.assertEqual(["shop"], os.listdir(self.top))

    def test_workers_programs_and_folders_end_with_the_campaign(self):
        for way in ((os.killpg, signal.SIGINT, 130), (os.kill, signal.SIGTERM, 130), (os.kill, signal.SIGKILL, -9), (os.killpg, signal.SIGKILL, -9)):
            with self.subTest(way):
                self.check_end(*way)

    def test_a_run_stops_while_its_program_computes(self):
        clock = f"exec {sys.executable} -c 'import time\nwhile time.time(): sum(range(20_000))'"
        ways = itertools.product((("run",), ("check", "--jobs", "1")), ("while :; do :; done", clock), (signal.SIGINT, signal.SIGTERM))
        for verb, loop, number in ways:
            with self.subTest(verb=verb, loop=loop, signal=number):
                run = self.launch(*verb, "s.yaml", "--app", f"app=sleep 100 & : >/tmp/up; {loop}")
                self.wait_for(lambda: any(self.top.glob("faultline-*/app/up")))
                time.sleep(0.5)
                processes = descendants(run.pid)
                self.assertGreaterEqual(len(processes), 2)
                run.send_signal(number)
                self.assertEqual(130, run.wait(10))
                self.wait_for(lambda processes=processes: not any(map(is_alive, processes)))
                self.assertEqual(["shop"], os.listdir(self.top))

    def test_a_failed_write_stops_the_campaign(self):
        done = self.faultline("check", "s.yaml", *WRITES, "--seeds", "1..1000000", "--results", "r.jsonl", timeout=60,
                              preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (20_000, 20_000)))
        self.assertEqual(66, done.returncode)
        self.assertIn("stopping, because r.jsonl cannot be written: File too large", done.stderr)
        self.assertGreater(self.saved(), 1)
        self.assertEqual(0, self.faultline("merge", "r.jsonl").returncode)

    def test_resume_names_what_has_changed(self):
        self.write("main.py", "import lib.prices\nopen('lib/new', 'w').close(); open('lib/new').close()")
        self.write("lib/prices.py", "")
        py_compile.compile(self.folder / "lib/prices.py")
        command = ("check", "s.yaml", "--seeds", "1..2", "--app", f"app={sys.executable} main.py", "--exit", "app=0", "--resume", "r.jsonl")
        for _ in range(2):
            self.assertNotIn("changed", self.faultline(*command).stderr)
        self.assertIn("--app app=true has changed", self.faultline("check", "--resume", "r.jsonl", "--app", "app=true").stderr.replace("'", ""))
        for name in ("lib/prices.py", "main.py"):
            self.write(name, "# edited")
            self.assertRegex(self.faultline(*command).stderr, f"(?s)warning: the program has changed.*changed +{name}\n")


if __name__ == "__main__":
    unittest.main()
