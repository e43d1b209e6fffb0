# SPDX-License-Identifier: Apache-2.0
"""Goal: the command always tells beginners what to do next, even if their program is broken. Method: run the command as a student
does."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

_BEGINNING = """from faultline.project import Node

class Log(Node):
    def start(self, disk):
        self.entries = disk.get("entries", [])

    def committed(self):
        return self.entries

    def append(self, request, entry):
"""


def call(folder: Path, *words: str) -> tuple[int, str]:
    done = subprocess.run(
        [sys.executable, "-m", "faultline.project", *words], cwd=folder, capture_output=True, text=True, check=False, timeout=120
    )
    assert "Traceback" not in done.stderr
    return done.returncode, done.stdout + done.stderr


def tried(folder: Path, text: str, *options: str) -> tuple[int, str]:
    (folder / "mine").mkdir(exist_ok=True)
    (folder / "mine/log.py").write_text(text, encoding="utf-8")
    return call(folder, "test", "mine", "--stage", "1", *options)


def test_the_first_minute(tmp_path: Path) -> None:
    code, text = call(tmp_path)
    assert code == 64 and "python -m faultline.project new mylog" in text
    assert call(tmp_path, "new", "mylog")[0] == 0
    code, text = call(tmp_path, "test", "mylog")
    assert code == 1 and "'A' was acked at offset 0, but consumers of n1 see" in text
    page = (tmp_path / "mylog/failure.html").read_text(encoding="utf-8")
    assert "acked is kept" in page and "%" not in re.sub(r"<style>.*?</style>", "", page, flags=re.DOTALL)
    code, text = call(tmp_path, "new", "mylog")
    assert code == 64 and "already exists" in text


def test_a_mended_program_is_led_to_the_next_stage(tmp_path: Path) -> None:
    assert tried(tmp_path, _BEGINNING + "        self.answer(request, 0)\n")[0] == 1
    code, text = tried(
        tmp_path,
        _BEGINNING
        + """        self.entries.append(entry)
        self.write("entries", self.entries)
        self.sync()
        self.answer(request, len(self.entries) - 1)
""",
        "--runs",
        "20",
    )
    assert code == 0 and "The run that failed last time now holds." in text
    assert "python -m faultline.project test mine --stage 2" in text


@pytest.mark.parametrize(
    ("body", "told"),
    [
        ("        print('got', entry)\n        self.entrys.append(entry)\n", ("printed: got", "log.py, line 12: AttributeError")),
        ("        while True: pass\n", ("log.py, line 11: your program does not finish",)),
        ("        while True: self.sync()\n", ("log.py, line 11: one step of n1 has made 10,000 calls",)),
        ("        self.send(2, entry)\n", ("send(2, ...): there is no other machine with this number. Other machines: none",)),
        ("        self.write('x', lambda: 1)\n", ("is not plain data",)),
        ("        self.answer(request, 'yes')\n", ("the offset must be a whole number (0 or more) or None",)),
        ("        exit()\n", ("SystemExit",)),
        ("        entry = = 1\n", ("SyntaxError", 'log.py", line 11')),
    ],
    ids=("exception", "loop", "loop of calls", "nobody there", "no data", "no offset", "exit", "syntax"),
)
def test_a_slip_is_told_with_its_line(tmp_path: Path, body: str, told: tuple[str, ...]) -> None:
    code, text = tried(tmp_path, _BEGINNING + body)
    assert code in (1, 64)
    assert [one for one in told if one not in text] == [], text


_AS_ON_WINDOWS = """
import asyncio, os, pdb, runpy, signal, subprocess, sys, tempfile
for name in ("SIGALRM", "SIGPROF", "setitimer", "pthread_kill"):
    delattr(signal, name)
sys.platform = "win32"
sys.argv = ["faultline.project", "test", "mine", "--stage", "1"]
runpy.run_module("faultline.project", run_name="__main__")
"""


def test_an_endless_loop_is_stopped_on_windows(tmp_path: Path) -> None:
    """Windows has no timers that send signals. Method: remove what Python lacks there."""
    (tmp_path / "mine").mkdir()
    (tmp_path / "mine/log.py").write_text(_BEGINNING + "        while True: pass\n", encoding="utf-8")
    done = subprocess.run([sys.executable, "-c", _AS_ON_WINDOWS], cwd=tmp_path, capture_output=True, text=True, check=False,
                          timeout=120, env={**os.environ, "PYTHONHASHSEED": "0"})
    assert done.returncode == 1 and "log.py, line 11: your program does not finish" in done.stdout, done.stderr


def test_what_all_machines_share_is_told(tmp_path: Path) -> None:
    text = (
        _BEGINNING.replace("class Log", "log = []\n\nclass Log")
        + "        log.append(entry)\n        self.answer(request, len(log) - 1)\n"
    )
    assert "`log` has changed, but all machines share it" in tried(tmp_path, text)[1]
