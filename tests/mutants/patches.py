#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures how many errors of your choice the simulator finds. Builds `faultline` with one patch at a time, and runs seeds of
the shipped scenarios until one fails that does not fail without the patch. The working tree stays unchanged.

Usage: patches.py FOLDER [--seconds 360]. Each *.patch in the folder changes one .cc file; its first line describes the error.
Results are stored in build/mutants as they arrive, so that an interrupted campaign continues where it was. After a change to
the simulator, all patches are played again.
"""
from __future__ import annotations

import argparse
import hashlib
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from typing import Any

import everywhere
import mutate
import watched

WHY_LINES = 56  # the verdict, the events, the decision and the changed steps
WHY_SECONDS = 120

type Measure = Callable[[str, everywhere.Original], dict[str, Any]]  # takes the patched program


def mutant_of(patch: str, root: pathlib.Path) -> mutate.Mutant:
    """Applies the patch to a copy of the file that it changes. Raises ValueError if that is impossible."""
    paths = re.findall(r"^\+\+\+ b/(\S+)", patch, re.MULTILINE)
    if len(paths) != 1 or not paths[0].endswith(".cc"):
        raise ValueError(f"changes {', '.join(paths) or 'nothing'}, not one .cc file")
    source = root / paths[0]
    if not source.exists():
        raise ValueError(f"{paths[0]} does not exist")
    text = source.read_text(encoding="utf-8")
    with tempfile.TemporaryDirectory() as folder:
        copy = pathlib.Path(folder, paths[0])
        copy.parent.mkdir(parents=True)
        copy.write_text(text, encoding="utf-8")
        applied = subprocess.run(["git", "apply", "-"], cwd=folder, input=patch, text=True, capture_output=True, check=False)
        patched = copy.read_text(encoding="utf-8")
    if applied.returncode != 0 or patched == text:
        raise ValueError(f"does not apply: {applied.stderr.strip()}")
    return mutate.Mutant(paths[0], 1, "patch", 0, len(text), patched, "", "")


def explain(program: str, original: str, found: str) -> list[str]:
    """Returns the first lines of what `faultline why` prints about the run that found the error. Only its lines from
    `since` on depend on the original program."""
    scenario, _, seed = found.rpartition(" ")
    told = watched.run([program, "why", scenario, "--seed", seed, *everywhere.STRICT, "--since", original, "-v"],
                       str(everywhere.ROOT), WHY_SECONDS)
    return [line for line in told.output.splitlines() if line.strip()][:WHY_LINES]


def search(program: str, original: everywhere.Original, seconds: float) -> dict[str, Any]:
    entry = everywhere.judge(program, original, seconds)
    return entry | {"why": explain(program, original.program, entry["found"]) if entry["found"] else []}


def play(patch: str, planter: everywhere.JoinedPlanter, original: everywhere.Original, measure: Measure) -> dict[str, Any]:
    """Returns the entry of a patch in the journal, without its key."""
    try:
        mutant = mutant_of(patch, everywhere.ROOT)
        if not planter.compile(mutant):
            raise ValueError("does not compile")
        program = planter.program("faultline")
    except (ValueError, RuntimeError) as bad:
        return {"bad": str(bad)}
    return measure(program, original)


def campaign(files: list[pathlib.Path], name: str, measure: Measure) -> Iterator[tuple[pathlib.Path, dict[str, Any]]]:
    """Yields each patch with its entry. Measures only those that the journal of this name lacks for the present build."""
    everywhere.HOME.mkdir(parents=True, exist_ok=True)
    original = everywhere.Original()
    build = hashlib.sha256(pathlib.Path(original.program).read_bytes()).hexdigest()
    journal = everywhere.HOME / f"{name}.jsonl"
    lines = journal.read_text(encoding="utf-8").splitlines() if journal.exists() else []
    known = {entry["key"]: entry for entry in map(json.loads, lines)}
    with tempfile.TemporaryDirectory(dir=everywhere.HOME) as home:  # several campaigns can run at once
        planter = everywhere.JoinedPlanter(home=pathlib.Path(home))
        for file in files:
            patch = file.read_text(encoding="utf-8")
            key = hashlib.sha256((build + patch).encode()).hexdigest()
            if key not in known:
                known[key] = {"key": key} | play(patch, planter, original, measure)
                with journal.open("a", encoding="utf-8") as output:
                    output.write(json.dumps(known[key]) + "\n")
            yield file, known[key]


def patches_in(folder: str) -> list[pathlib.Path]:
    files = sorted(pathlib.Path(folder).glob("*.patch"))
    if not files:
        raise argparse.ArgumentTypeError(f"{folder} contains no *.patch files")
    return files


def row(name: str, entry: dict[str, Any]) -> str:
    if "bad" in entry:
        return f"NOT PLAYED           {name}: {entry['bad']}"
    if not entry["found"]:
        return f"missed    {entry['seconds']:6.1f} s   {name}: {entry['reached']} of {entry['seeds']} seeds reached it"
    return "\n".join([f"found     {entry['seconds']:6.1f} s   {name}: {entry['found']}: {entry['rule']}",
                      *(f"{'':21}{line}" for line in entry["why"])])


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev mutants --patches", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=patches_in, help="folder with *.patch files")
    parser.add_argument("--seconds", type=float, default=360, help="CPU seconds for each patch")
    options = parser.parse_args()
    entries = []
    for file, entry in campaign(options.folder, f"patches-{options.seconds:g}", lambda *programs: search(*programs, options.seconds)):
        entries.append(entry)
        print(row(file.stem, entry), flush=True)
    played = [entry for entry in entries if "bad" not in entry]
    print(f"\n{sum(bool(entry['found']) for entry in played)} of {len(played)} errors found")
    return 0 if len(played) == len(entries) else 1


if __name__ == "__main__":
    sys.exit(main())
