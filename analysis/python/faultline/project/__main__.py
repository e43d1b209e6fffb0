# SPDX-License-Identifier: Apache-2.0
"""python -m faultline.project: creates the folder of a student's log, and tests the log."""

import argparse
import os
import shlex
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path
from typing import NoReturn

from faultline.project import guard, page, story
from faultline.project.guard import Unusable
from faultline.project.judge import Broken
from faultline.project.node import Node
from faultline.project.plan import Plan
from faultline.project.search import shrink
from faultline.project.stages import STAGES, Stage
from faultline.project.tape import Tape

HELD, VIOLATED, BAD_USAGE = 0, 1, 64
_RUNS = 500
_HERE = Path(__file__).parent
_PYTHON = Path(sys.executable).name  # outside a virtual environment, Debian has no `python`


class _Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(BAD_USAGE, f"{self.format_usage()}{message}\n")


def _arguments(words: Sequence[str]) -> argparse.Namespace:
    parser = _Parser(
        prog="python -m faultline.project",
        description="Write a small replicated log, and test it while machines, disks and networks fail.",
    )
    verbs = parser.add_subparsers(dest="verb", title="commands")
    new = verbs.add_parser("new", help="start here: create a folder with the task and a first program")
    new.add_argument("folder", type=Path)
    test = verbs.add_parser(
        "test", help="run your program while machines and links fail, and show the shortest run that violates a guarantee"
    )
    test.add_argument("folder", type=Path)
    test.add_argument(
        "--stage",
        type=int,
        choices=range(1, len(STAGES) + 1),
        help="only this stage (default: all, up to the first that fails)",
    )
    test.add_argument("--runs", type=_positive, default=_RUNS, help=f"runs per stage (default: {_RUNS})")
    test.add_argument("--seed", type=_positive, help="show only the run with this seed, whether it fails or not")
    found = parser.parse_args(words)
    if not found.verb:
        parser.print_help()
        print(f"\nTo get started:\n\n    {_PYTHON} -m faultline.project new mylog")
        parser.exit(BAD_USAGE)
    if found.verb == "test" and found.seed and not found.stage:
        test.error("--seed requires --stage")
    return found


def _positive(text: str) -> int:
    if not text.isascii() or not text.isdigit() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text!r} is not a positive whole number")
    return int(text)


def _command(folder: Path, *options: object) -> str:
    return shlex.join([_PYTHON, "-m", "faultline.project", "test", str(folder), *map(str, options)])


def new(folder: Path) -> int:
    """Creates the folder with the task and the first program. Never overwrites a file."""
    for source, name in (("first_log.txt", guard.FILE), ("task.md", "README.md")):
        if (folder / name).exists():
            raise Unusable(
                f"{folder / name} already exists. Choose another folder, or continue with this one:\n\n    {_command(folder)}"
            )
        folder.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text((_HERE / source).read_text(encoding="utf-8"), encoding="utf-8")
    print(f"""{folder / guard.FILE}   is your program: a log that works as long as nothing fails
{folder / "README.md"}   is the task, stage by stage

See what a crash does to your log:

    {_command(folder)}""")
    return HELD


class Test:
    """Tests one program in one or more stages."""

    def __init__(self, folder: Path, runs: int) -> None:
        self._folder, self._runs = folder, runs
        self._program = guard.load(folder)
        self._before = guard.shared(self._program)
        beside = folder if folder.is_dir() else folder.parent
        self._picture, self._last = beside / "failure.html", beside / "failure.json"

    def stages(self, stages: Sequence[Stage]) -> int:
        for stage in stages:
            print(f"Stage {stage.number}: {stage.title}", flush=True)
            if not self._holds(stage):
                self._hint(stage, alone=len(stages) == 1)
                return VIOLATED
        last = stages[-1].number
        if last < len(STAGES):
            following = STAGES[last]
            print(
                f"\nNext is stage {following.number}: {following.title}. {following.task}\nREADME.md has the details. "
                f"Then run:\n\n    {_command(self._folder, '--stage', following.number)}"
            )
        elif len(stages) == 1:
            print(f"\nThat was the last stage. Check that the earlier ones still hold:\n\n    {_command(self._folder)}")
        else:
            print("\nAll five stages hold. You have built a replicated log.")
        return HELD

    def one(self, stage: Stage, seed: int) -> int:
        """Shows the run of one seed, whether it fails or not."""
        return VIOLATED if self._show(stage.plan(seed)) else HELD

    def _holds(self, stage: Stage) -> bool:
        if failed := self._last_failure(stage):
            if guard.play(self._program, failed)[0]:
                print("  The run that failed last time still fails:")
                self._show(failed)
                return False
            print("  The run that failed last time now holds.")
            self._last.unlink()
        begun = time.monotonic()
        for seed in range(1, self._runs + 1):
            broken, _ = guard.play(self._program, stage.plan(seed))
            if broken:
                self._tell(seed, stage.plan(seed), broken)
                return False
        print(f"  holds in {self._runs} runs ({time.monotonic() - begun:.1f} s)")
        self._warn_of_shared()
        return True

    def _last_failure(self, stage: Stage) -> Plan | None:
        try:
            plan = Plan.from_json(self._last.read_text(encoding="utf-8"))
        except (OSError, ValueError, KeyError, TypeError):
            return None
        return plan if plan.stage == stage.number else None

    def _tell(self, seed: int, plan: Plan, broken: Broken) -> None:
        """Shows the shortest run that violates the same guarantee. An endless program takes seconds per run, so the first failure is
        shown as it is."""
        small: Plan | None = plan
        print(f"  Run {seed} of {self._runs} fails.", flush=True)
        if broken.promise != guard.ENDLESS:
            print("  Looking for the shortest run that fails like this ...", flush=True)
            small = shrink(self._program, plan, broken.promise)
        if not small:
            print(
                "  The same failures were repeated, but your program behaved differently. "
                "Does it read the clock of your computer?\n  Use `self.timer` instead: only time and failures of the simulated world can be repeated."
            )
        self._show(small or plan)
        self._last.write_text((small or plan).to_json(), encoding="utf-8")

    def _show(self, plan: Plan) -> Broken | None:
        tape = Tape()
        broken, _ = guard.play(self._program, plan, tape)
        print()
        for line in story.lines(tape):
            print(f"  {line}")
        if broken:
            print(f"\n  FAILED: {broken.promise}\n  {broken.text}")
            print("".join(f"  {line}\n" for line in broken.details.splitlines()), end="")
        else:
            print("\n  All guarantees hold.")
        self._picture.write_text(page.draw(plan, tape, broken), encoding="utf-8")
        print(f"\n  To see this run as a picture, open this file in your browser: {self._picture}")
        return broken

    def _hint(self, stage: Stage, alone: bool) -> None:
        self._warn_of_shared()
        if stage.number == 2 and not alone and self._program.leads is not Node.leads:
            print(
                "\n  Your program elects leaders, so their logs can differ. You will solve that in stage 4. Until then, "
                f"test it with\n\n    {_command(self._folder, '--stage', 3)}"
            )
        else:
            print(f"\n  The goal of this stage: {stage.task} README.md has the details.")
            print(f"  After you have changed {guard.FILE}, the same command tries this run first.")

    def _warn_of_shared(self) -> None:
        now = guard.shared(self._program)
        for name in (name for name in now if now[name] != self._before.get(name, now[name])):
            print(
                f"\n  Warning: `{name}` has changed, but all machines share it. Real machines share no memory. Keep such data in "
                "`self`, and set it in `start`."
            )


def main(words: Sequence[str]) -> int:
    options = _arguments(words)
    try:
        if options.verb == "new":
            return new(options.folder)
        test = Test(options.folder, options.runs)
        if options.seed:
            return test.one(STAGES[options.stage - 1], options.seed)
        return test.stages([STAGES[options.stage - 1]] if options.stage else STAGES)
    except (Unusable, OSError) as error:
        print(error, file=sys.stderr)
        return BAD_USAGE


if __name__ == "__main__":
    if os.environ.get("PYTHONHASHSEED") != "0":  # so that sets of strings have the same order in every run
        again = [sys.executable, "-m", "faultline.project", *sys.argv[1:]]
        variables = {**os.environ, "PYTHONHASHSEED": "0", "PYTHONUTF8": "1"}
        if sys.platform == "win32":  # execve() does not wait there
            sys.exit(subprocess.call(again, env=variables))
        os.execve(sys.executable, again, variables)
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
