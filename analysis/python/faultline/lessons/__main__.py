# SPDX-License-Identifier: Apache-2.0
"""Hands out the lessons, opens them, and grades a class: python -m faultline.lessons [VERB]."""
import argparse
import shlex
import sys
from pathlib import Path

from faultline.lessons.notebook import IS_CHECKOUT, SOURCES, hand_out


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python -m faultline.lessons",
                                     description="Thirteen lessons on distributed logs, with exercises that check your answers.")
    verbs = parser.add_subparsers(dest="verb", metavar="VERB")
    opening = verbs.add_parser("open", help="open your own copies of the lessons in JupyterLab (the default)")
    opening.add_argument("folder", type=Path, nargs="?", default=SOURCES / "mine" if IS_CHECKOUT else Path("faultline-lessons"),
                         help="where the copies are; missing ones are added (default: %(default)s)")
    opening.add_argument("--port", type=int, default=8888)
    opening.add_argument("--no-browser", action="store_true", help="only print the address")
    new = verbs.add_parser("new", help="only write the notebooks, for an editor, Colab or a class; overwrites nothing")
    new.add_argument("folder", type=Path)
    new.add_argument("--wheel", default="", metavar="URL", help="the address from which the notebooks install Faultline")
    if IS_CHECKOUT:
        pairing = verbs.add_parser("pair", help="generate the .ipynb beside each .py, with its outputs")
        pairing.add_argument("names", nargs="*", metavar="NAME", help="run these even if their source is unchanged, such as 02_acks")
        pairing.add_argument("--check", action="store_true", help="write nothing; fail if a pair differs")
    grading = verbs.add_parser("grade", help="run and grade the notebooks of a class")
    grading.add_argument("folder", type=Path, help="contains a folder for each student, or files with the students' names")
    grading.add_argument("--csv", type=Path, help="write a table with answers and remarks, for a spreadsheet")
    grading.add_argument("--seconds", type=int, default=300, help="time limit for each notebook (default: 300)")
    return parser


def _run(arguments: argparse.Namespace) -> int:
    if arguments.verb == "new":
        written = hand_out(arguments.folder, arguments.wheel)
        print(f"wrote {len(written)} notebook{'s' * (len(written) != 1)} to {arguments.folder}. Begin with 01_the_log.ipynb, in your "
              f"editor or with: python -m faultline.lessons open {shlex.quote(str(arguments.folder))}")
        return 0
    if arguments.verb == "pair":
        from faultline.lessons.pair import pair
        return pair(arguments.names, only_check=arguments.check)
    if arguments.verb == "grade":
        from faultline.lessons.grade import grade_class
        return grade_class(arguments.folder, arguments.csv, arguments.seconds)
    from faultline.lessons.jupyter import open_lessons
    return open_lessons(arguments.folder, arguments.port, not arguments.no_browser)


def main() -> int:
    try:
        return _run(_parser().parse_args(sys.argv[1:] or ["open"]))
    except OSError as error:
        print(f"faultline.lessons: {error}", file=sys.stderr)
    except ModuleNotFoundError as error:
        print(f"faultline.lessons: {error.name} is not installed. Install the wheel again, with [lessons] after its file name.", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
