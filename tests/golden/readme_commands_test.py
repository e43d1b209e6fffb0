#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Goal: the commands in the README and in the pages that it links to work as written, in order.
Method: the commands of `faultline` run in an empty folder for each page, beside the scenarios, with shortened campaigns.

    readme_commands_test.py FAULTLINE
"""
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGES = ("README.md", "docs/runs.md", "docs/pictures.md")
VERDICTS = (0, 1, 2, 3)  # held, violated, unknown, two runs differ: a page may show any of them
# A dead broker, and the smallest change that repairs the layout:
# github.com/cruise-control-for-kafka/cruise-control/issues/809
LAYOUT = "".join(f"Topic: {topic}\tPartition: {number}\tLeader: {ids[0]}\tReplicas: {ids}\tIsr: {ids}\n"
                 for topic in ("T1", "T2") for number, ids in enumerate(("1,2", "1,3", "1,4", "2,5")))


def commands(page: str) -> list[str]:
    """Returns the commands of `faultline`, except those that run Apache Kafka, which may not be installed."""
    found = re.findall(r"^    build/bin/faultline (.+?)(?:  +#.*| #.*)?$", page, re.MULTILINE)
    return [command for command in found if "--brokers" not in command]


def answer(page: str) -> list[str]:
    """Returns the output of `layout propose` that the page shows."""
    return re.findall(r"^    ((?:legal|even |     ) {6}.+)$", page, re.MULTILINE)


def shortened(command: str) -> str:
    command = re.sub(r"--seeds 1\.\.\d+", "--seeds 1..2", command).replace("--time 60s", "--time 2s")
    if command.startswith("reproduce"):
        command += " --time 5s"
    return command + " --seeds 1..2" if command.startswith("compare") and "--seeds" not in command else command


def complaint(program: Path, page: str) -> str:
    """Returns the error of the first command of the page that fails; empty if all work."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "scenarios").symlink_to(ROOT / "scenarios")
        Path(folder, "incident").symlink_to(ROOT / "tests/analysis/incident/cases/01-lost-after-leader-crash")
        Path(folder, "now.txt").write_text(LAYOUT, encoding="utf-8")
        for copy in re.findall(r"^    cp build/bin/faultline (\w+)", page, re.MULTILINE):
            Path(folder, copy).symlink_to(program)
        for command in commands(page):
            run = subprocess.run(f"'{program}' {shortened(command)}", shell=True, cwd=folder, capture_output=True,
                                 text=True, check=False)
            if run.returncode not in VERDICTS or not run.stdout:
                return f"faultline {command}\nended with {run.returncode}\n{run.stdout}{run.stderr}"
            if command.startswith("layout propose") and run.stdout.splitlines()[:len(answer(page))] != answer(page):
                return f"faultline {command}\ndoes not print what the page shows:\n{run.stdout}"
    return ""


def main() -> int:
    program = Path(sys.argv[1]).resolve()
    pages = {name: (ROOT / name).read_text(encoding="utf-8") for name in PAGES}
    assert sum(len(commands(page)) for page in pages.values()) > 20
    wrong = [f"{name}: {text}" for name, page in pages.items() if (text := complaint(program, page))]
    print("\n".join(wrong))
    return len(wrong)


if __name__ == "__main__":
    sys.exit(main())
