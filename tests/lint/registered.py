# SPDX-License-Identifier: Apache-2.0
"""Exits with 1 if a file with tests is neither compiled nor run by this build, or if tests/long.txt lists too much.

Usage: registered.py BUILD LABELS_OF_OTHER_COMMANDS"""
import json
import pathlib
import re
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cmake/choose"))

import inventory
import long_tests
from choice import Test

# These also keep a default test: each Python client, all verbs, and the files of earlier releases.
KEPT = ("clients.aiokafka", "clients.confluent-kafka", "clients.kafka-python.", "clients.kafka-python-2.0.2", "cli.help.Verbs", "released.")


def registered(build: pathlib.Path) -> set[pathlib.Path]:
    """Returns the sources that are compiled, and the files and folders that the commands of tests name."""
    paths = {pathlib.Path(entry["file"]) for entry in json.loads((build / "compile_commands.json").read_bytes())}
    paths |= {ROOT / name for unit in paths if unit.is_relative_to(build) and unit.exists()
              for name in re.findall('"(.*)"', unit.read_text("utf-8"))}
    for listing in build.glob("tests/**/CTestTestfile.cmake"):
        folder = ROOT / listing.parent.relative_to(build)
        for command in re.findall(r"(?m)^add_test.*", listing.read_text("utf-8")):
            paths |= {folder / (word + suffix) for word in re.findall('"(.+?)"', command) for suffix in ("", ".py")}
    return {path.resolve() for path in paths}


def mistakes_in_long(tests: list[Test], long: set[str], kept: list[str]) -> Iterator[str]:
    """`tests` are those of ./dev test --all. Each of `kept` must be the start of the name of a default test."""
    names = {test.name for test in tests}
    yield from (f"{name} is not a test of ./dev test --all" for name in sorted(long) if inventory.case_of(name) not in names)
    long_cases = set(map(inventory.case_of, long))
    short = [test for test in tests if test.name not in long_cases]
    lacking = sorted({test.folder for test in tests} - {test.folder for test in short})
    lacking += [start for start in kept if not any(test.name.startswith(start) for test in short)]
    yield from (f"{each} has no default test; register a short case by itself" for each in lacking)


def main(build: str, other_labels: str) -> str:
    """Returns the mistakes, one in each line."""
    inventory.BUILD = pathlib.Path(build).resolve()
    known = registered(inventory.BUILD)
    files = [path for pattern in ("*_test.cc", "*_test.py", "*.test.mjs") for path in (ROOT / "tests").rglob(pattern)]
    mistakes = [f"{path}: no CMakeLists.txt registers it" for path in files if not {path, path.parent} & known]
    tests = inventory.all_tests(inventory.listed("-LE", other_labels))
    regressions = [patch.read_text("utf-8").split()[1] for patch in ROOT.glob("tests/mutants/fixes/*.patch")]
    mistakes += [f"tests/long.txt: {each}" for each in mistakes_in_long(tests, long_tests.names(), [*KEPT, *regressions])]
    return "\n".join(mistakes)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) or 0)
