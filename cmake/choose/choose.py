# SPDX-License-Identifier: Apache-2.0
"""Chooses what `./dev test` builds and runs.

    choose.py targets CTEST_ARGUMENT...      prints the targets that the selected tests need
    choose.py tools CTEST_ARGUMENT...        prints the tools that they need or use
    choose.py quick SLOW_LABELS <CHANGED     prints the targets for these files, and writes the plan to build/dev/plan
    choose.py repetitions OTHER_LABELS       does the same for the tests that have further seeds or inputs
    choose.py numbers                        prints the planned tests for `ctest -I`; their targets must have been built
"""
import argparse
import collections
import os
import re
import sys
import textwrap
from collections.abc import Iterable

import choice
import inventory
from choice import Test

PLAN = inventory.BUILD / "plan"
QUICK_SECONDS = 45  # for the tests that are not required; the build and the lint come on top


def targets_for(arguments: list[str]) -> set[str]:
    """ctest knows only the cases of programs that have been built, so the cases in the sources are matched here, too."""
    parser = argparse.ArgumentParser(allow_abbrev=False, add_help=False)
    parser.add_argument("-R", "--tests-regex", default="")
    parser.add_argument("-L", "--label-regex", action="append", default=[])
    parser.add_argument("-E", "--exclude-regex", default="^$")
    parser.add_argument("-LE", "--label-exclude", action="append", default=[])
    options, others = parser.parse_known_args(arguments)
    if not (options.tests_regex or options.label_regex) or {"-U", "--union", "--rerun-failed"} & set(others):
        return {"all"}
    compiled = [test for test in inventory.compiled_tests()
                if all(re.search(label, test.labels) for label in options.label_regex) and not re.search(options.exclude_regex, test.name)]
    targets = {target for test in compiled if re.search(options.tests_regex, test.name) for target in test.targets}
    labels = [word for flag, values in (("-L", options.label_regex), ("-LE", options.label_exclude)) for each in values for word in (flag, each)]
    entries = inventory.listed("-R", options.tests_regex or ".", "-E", options.exclude_regex, *labels)
    targets = targets.union(*map(inventory.targets_of, entries))
    unbuilt = [test for test in compiled if "instances" in test.labels
               and not any((inventory.BUILD / "bin" / target).exists() for target in test.targets)]
    # The name of an instance is usually a word in its source, with underscores in the place of other characters.
    texts = {file: re.sub(r"[-/]", "_", text.partition("INSTANTIATE")[2]) for file, text in inventory.sources_of(unbuilt).items()}
    targets = targets.union(*(test.targets for test in unbuilt if test.name.split(".")[0] in options.tests_regex
                              or (not targets and not entries and re.search(options.tests_regex, texts[test.files[0]]))))
    if unsearched := {target for test in unbuilt for target in test.targets} - targets:
        print(f"Not searched: the instances of parameterized tests in {len(unsearched)} programs that are not built (./dev build).", file=sys.stderr)
    return targets


def paragraph(title: str, items: Iterable[str]) -> str:
    """Returns nothing if there are no items."""
    text = ", ".join(items)
    return text and textwrap.fill(f"{title}: {text}", 120, initial_indent="  ", subsequent_indent="    ", break_on_hyphens=False) + "\n"


def names_of(tests: Iterable[Test]) -> list[str]:
    """Returns the names, with several tests of one suite folded into one entry."""
    suites = collections.defaultdict(list)
    for test in tests:
        suites[test.name.partition(".")[0] if test.name[0].isupper() else ".".join(test.name.split(".")[:2])].append(test.name)
    return [names[0] if len(names) == 1 else f"{len(names)} tests of {suite}" for suite, names in sorted(suites.items())]


def write_plan(tests: list[Test]) -> set[str]:
    """Returns the targets that the tests need."""
    PLAN.mkdir(exist_ok=True)
    (PLAN / "tests").write_text("\n".join(test.name for test in tests), encoding="utf-8")
    return {target for test in tests for target in test.targets}


def plan_quick(changed: list[str], slow_labels: str) -> set[str]:
    tests = inventory.all_tests(inventory.listed())
    sources = inventory.sources_of(tests)
    by_file = {file: choice.needed_by(file, tests, sources) for file in changed}
    needs = choice.strongest(by_file.values(), tests)
    possible = {test: need for test, need in needs.items() if not re.search(slow_labels, test.labels)}
    chosen = choice.fitting(possible, QUICK_SECONDS, len(os.sched_getaffinity(0)))
    late = possible.keys() - chosen
    (PLAN / "left-out").write_text(
        "The quick check left out:\n"
        + paragraph(f"related tests that need {sum(test.seconds for test in late):,.0f} s more (./dev test -R NAME)", names_of(late))
        + paragraph("tests that other commands run (tests/README.md)", names_of(needs.keys() - possible.keys()))
        + paragraph("changed files for which it knows no test", (file for file in changed if not by_file[file] and not file.endswith(".md")))
        + f"  {len(tests) - len(needs):,} tests of other parts of the project (./dev test --all)\n", encoding="utf-8")
    return write_plan(chosen)


def plan_repetitions(other_labels: str) -> set[str]:
    tests = inventory.all_tests(inventory.listed())
    repeating = {file for file, text in inventory.sources_of(tests).items() if re.search(r"(?m)^(#include|from) \S*repetitions\b", text)}
    return write_plan([test for test in tests
                       if ("repetitions" in test.labels or repeating.intersection(test.files)) and not re.search(other_labels, test.labels)])


def planned_numbers() -> str:
    planned = set((PLAN / "tests").read_text(encoding="utf-8").splitlines())
    names = [inventory.case_of(entry["name"]) for entry in inventory.listed()]
    return ",".join(["0,0,0", *(str(number) for number, name in enumerate(names, 1) if name in planned)])


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["targets", *words]:
            try:
                print(*sorted(targets_for(words)))
            except re.error as error:
                sys.exit(f"dev: {error.pattern!r} is not a regular expression: {error}")
        case ["tools", *words]:
            print(*sorted({tool for entry in inventory.listed(*words) for tool in inventory.tools_of(entry)}))
        case ["quick", slow]:
            print(*sorted(plan_quick(sys.stdin.read().splitlines(), slow)))
        case ["repetitions", other]:
            print(*sorted(plan_repetitions(other)))
        case ["numbers"]:
            print(planned_numbers())
        case _:
            sys.exit(__doc__)
