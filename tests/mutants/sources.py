#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Shows which shipped scenarios the search needs. For each patch, it runs generated scenarios first. If they miss the error,
each shipped scenario gets a try of its own. The last table lists the errors that only one scenario has found.

Usage: sources.py FOLDER... [--seconds 60]. Results are stored in build/mutants as they arrive, so that an interrupted campaign
continues where it was.
"""
import argparse
import itertools
import sys
from collections.abc import Iterator
from typing import Any

import everywhere
import patches

GENERATOR = "generated"
SHIPPED = everywhere.BROAD + everywhere.SCENARIOS


def seeds_of(name: str) -> Iterator[tuple[str, range]]:
    return ((f"scenarios/{name}.json", range(seed, seed + 1)) for seed in itertools.count(1))


def finders(program: str, original: everywhere.Original, seconds: float) -> dict[str, Any]:
    """Returns the sources that find the error. The generator gets half of the time, and the shipped scenarios share the rest."""
    drawn = (turn for turn in original.turns() if not turn[0].startswith("scenarios/"))
    if everywhere.judge(program, original, seconds / 2, drawn)["found"]:
        return {"finders": [GENERATOR]}
    return {"finders": [name for name in SHIPPED if everywhere.judge(program, original, seconds / 2 / len(SHIPPED), seeds_of(name))["found"]]}


def table(found: dict[str, list[str]]) -> str:
    lines = [f"{'':26} {'found':>5}  only this source found"]
    for name in (GENERATOR, *SHIPPED):
        own = [patch for patch, names in found.items() if names == [name] and name != GENERATOR]
        lines.append(f"{name:26} {sum(name in names for names in found.values()):5}  {', '.join(own)}".rstrip())
    return "\n".join(lines)


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev mutants --sources", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folders", nargs="+", type=patches.patches_in, metavar="FOLDER", help="folders with *.patch files")
    parser.add_argument("--seconds", type=float, default=60, help="CPU seconds for each patch")
    options = parser.parse_args()
    files = list(itertools.chain(*options.folders))
    found = {}
    for file, entry in patches.campaign(files, f"sources-{options.seconds:g}", lambda *programs: finders(*programs, options.seconds)):
        print(f"{file.stem}: {entry.get('bad') or ', '.join(entry['finders']) or 'missed'}", flush=True)
        if "bad" not in entry:
            found[file.stem] = entry["finders"]
    print(f"\n{table(found)}")
    return 0 if len(found) == len(files) else 1


if __name__ == "__main__":
    sys.exit(main())
