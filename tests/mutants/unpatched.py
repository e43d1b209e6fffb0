#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Looks for false alarms: runs the scenarios of --patches, in the same proportions, without any planted error. A seed that
fails shows either a real bug or a wrong checker. Exits with 1 if there is one.

Usage: unpatched.py FIRST [--seeds 5000] [--jobs N]. Choose a FIRST seed that nobody has used. Results are stored in
build/mutants as they arrive, so that an interrupted campaign continues where it was.
"""
from __future__ import annotations

import argparse
import collections
import concurrent.futures
import hashlib
import itertools
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys

import everywhere


def shares(seeds: int) -> dict[str, int]:
    """Returns the number of seeds for each scenario."""
    return dict(collections.Counter(itertools.islice(everywhere.shipped(), seeds)))


def failures_of(results: pathlib.Path, seeds: range) -> dict[int, str]:
    """Returns the seeds that failed. A seed without an outcome counts as failed."""
    lines = results.read_text(encoding="utf-8").splitlines()[1:] if results.exists() else []
    outcomes = [json.loads(line) for line in lines]
    missing = set(seeds) - {each["seed"] for each in outcomes}
    return dict.fromkeys(sorted(missing), "has no outcome") | everywhere.failures_in(outcomes)


def play_generated(program: str, first: int, count: int, jobs: int) -> int:
    """Prints the generated scenarios that fail, and returns their number."""
    files = list(itertools.islice(everywhere.generated(first), count))
    everywhere.HOME.mkdir(parents=True, exist_ok=True)
    with concurrent.futures.ProcessPoolExecutor(jobs) as pool:
        played = pool.map(everywhere.play, itertools.repeat(program), [path for path, _ in files], [range(seed, seed + 1) for _, seed in files])
        failures = {path: each["failures"].get(seed, "has no outcome") for (path, seed), each in zip(files, played, strict=True)
                    if each["failures"] or not each["courses"]}
    print(f"{'generated':26} {count:5} seeds, {len(failures)} failed", flush=True)
    for path, rule in failures.items():
        print(f"  faultline why {path}   # {rule}", flush=True)
    return len(failures)


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev mutants --unpatched", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("first", type=int, help="the first seed of each scenario")
    parser.add_argument("--seeds", type=int, default=5000, help="number of seeds of all scenarios together")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="number of processes")
    options = parser.parse_args()
    built = everywhere.BUILD / "bin" / "faultline"
    build = hashlib.sha256(built.read_bytes()).hexdigest()[:12]
    home = everywhere.HOME.with_name("unpatched") / f"{build}-{options.first}-{options.seeds}"
    home.mkdir(parents=True, exist_ok=True)
    program = shutil.copy(built, home)  # so that you can build meanwhile
    drawn = options.seeds * everywhere.GENERATED_IN_TURN // (everywhere.GENERATED_IN_TURN + everywhere.SEEDS_IN_TURN)
    failed = play_generated(program, options.first, drawn, options.jobs)
    for scenario, count in shares(options.seeds - drawn).items():
        seeds = range(options.first, options.first + count)
        results = home / f"{scenario.replace('/', '-')}.jsonl"
        subprocess.run([program, "check", f"scenarios/{scenario}.json", "--seeds", f"{seeds[0]}..{seeds[-1]}", "--jobs", str(options.jobs),
                        *everywhere.STRICT, "--resume", str(results)], cwd=everywhere.ROOT, stdout=subprocess.DEVNULL, check=False)
        failures = failures_of(results, seeds)
        failed += len(failures)
        print(f"{scenario:26} {count:5} seeds, {len(failures)} failed", flush=True)
        for seed, rule in failures.items():
            print(f"  faultline why scenarios/{scenario}.json --seed {seed} {shlex.join(everywhere.STRICT)}   # {rule}", flush=True)
    print(f"\n{failed} of {options.seeds} seeds failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
