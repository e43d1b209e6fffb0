# SPDX-License-Identifier: Apache-2.0
"""Each top-level folder must have a short README. No text may contain a path of a single machine or name a file that does
not exist, and READMEs below tests/ may not name tests that do not exist."""
import os
import re

from source import FOLDERS, files

README_LINES = 120
_MACHINE = re.compile(r"(?<![\w./}])/(?:home|root|work|Users|mnt)/\w+")
_TEST = re.compile(r"^TEST(?:_F|_P)?\(\s*(\w+),\s*(\w+)", re.MULTILINE)
_NAMED_TEST = re.compile(r"`([A-Z]\w+\.[a-z]\w*)`")
_NAMED_FILE = re.compile(rf"(?<![\w./{{}}<*-])(?:{'|'.join(FOLDERS)})/[a-z0-9_./-]+\.(?:cc|h|md|py)\b")
_SAMPLES = "tests/lint/lint_test.py"  # contains what is banned
_TEXTS = (".cc", ".h", ".md", ".json", ".py", ".txt", ".cmake", ".sh")


def check_text(text):
    for match in _MACHINE.finditer(text):
        yield text.count("\n", 0, match.start()) + 1, f"`{match.group()}` is a path of a single machine"


def check_named_files(text, root):
    for match in _NAMED_FILE.finditer(text):
        if not os.path.exists(os.path.join(root, match.group())):
            yield text.count("\n", 0, match.start()) + 1, f"there is no {match.group()}"


def check_linked_pages(text, folder):
    for match in re.finditer(r"\]\(([\w./-]+\.md)[)#]", text):
        if not os.path.exists(os.path.join(folder, match[1])):
            yield text.count("\n", 0, match.start()) + 1, f"there is no {match[1]}"


def check_readme(text):
    lines = text.count("\n")
    if lines > README_LINES:
        yield 1, f"{lines} lines; at most {README_LINES}"
    if not text.startswith("# "):
        yield 1, "must open with a title"


def tests_in(text):
    return {f"{suite}.{name}" for suite, name in _TEST.findall(text)}


def check_named_tests(text, tests):
    """A README below tests/ may name tests of GoogleTest as `Suite.name`; each must exist."""
    for match in _NAMED_TEST.finditer(text):
        if match.group(1) not in tests:
            yield text.count("\n", 0, match.start()) + 1, f"there is no test {match.group()}"


def check_tree(root):
    """Yields (path, line, message)."""
    for folder in FOLDERS:
        path = f"{folder}/README.md"
        if os.path.isdir(os.path.join(root, folder)) and not os.path.exists(os.path.join(root, path)):
            yield path, 1, "is missing: describe what the folder contains and where to start reading"
    top = [(name, open(os.path.join(root, name), encoding="utf-8").read()) for name in sorted(os.listdir(root))
           if name.endswith(".md")]
    texts = [*top, *files(root, _TEXTS)]
    with open(os.path.join(root, "docs/README.md"), encoding="utf-8") as contents:
        for line, message in check_linked_pages(contents.read(), os.path.join(root, "docs")):
            yield "docs/README.md", line, message
    tests = set().union(*(tests_in(text) for path, text in texts if path.endswith("_test.cc")))
    for path, text in texts:
        if path != _SAMPLES:
            for line, message in [*check_text(text), *check_named_files(text, root)]:
                yield path, line, message
        if path.endswith("/README.md"):
            for line, message in check_readme(text):
                yield path, line, message
            for line, message in check_named_tests(text, tests) if path.startswith("tests/") else ():
                yield path, line, message
