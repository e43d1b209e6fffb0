# SPDX-License-Identifier: Apache-2.0
"""Reads the project's files and separates C++ code from its comments and strings."""
import os
import re

FOLDERS = ("broker", "sim", "model", "scenarios", "analysis", "notebooks", "tests")
CPP = (".cc", ".h")

_NOT_CODE = re.compile(
    r'R"(?P<tag>[^()\s\\]*)\(.*?\)(?P=tag)"'  # raw string
    r'|//[^\n]*|/\*.*?\*/'
    r'|"(?:\\.|[^"\\\n])*"'
    r"|(?<![0-9a-fA-F])'(?:\\.|[^'\\\n])+'",  # a character literal, but not the separator of 1'000
    re.DOTALL)


def files(root, suffixes=CPP):
    """Yields (path from the root, text) of each file in the source folders, in a fixed order."""
    for folder in FOLDERS:
        for at, folders, names in os.walk(os.path.join(root, folder)):
            folders.sort()
            for name in sorted(names):
                if name.endswith(suffixes):
                    path = os.path.join(at, name)
                    with open(path, encoding="utf-8") as file:
                        yield os.path.relpath(path, root), file.read()


def linted(texts):
    """Returns these pairs of path and text. If FAULTLINE_LINT_FILES names a list of changed files, returns only those, unless
    the rules are among them."""
    if "FAULTLINE_LINT_FILES" not in os.environ:
        return texts
    with open(os.environ["FAULTLINE_LINT_FILES"], encoding="utf-8") as file:
        changed = set(file.read().splitlines())
    if any(path.startswith(("tests/lint/", ".clang-format")) for path in changed):
        return texts
    return [(path, text) for path, text in texts if path in changed]


def code_only(text):
    """Replaces comments, strings and character literals by blanks; line numbers stay the same."""
    def blank(match):
        text = match.group()
        quote = '""' if text[0] in 'R"' else "0" if text[0] == "'" else " "
        return quote + "\n" * text.count("\n")
    return _NOT_CODE.sub(blank, text)


def code_in_place(text):
    """Does the same, and keeps the position of every character."""
    return _NOT_CODE.sub(lambda match: re.sub(r"[^\n]", " ", match.group()), text)


def line_of(text, position):
    return text.count("\n", 0, position) + 1


def blocks(code):
    """Yields (head, start, end) of each {...}: the text since the last ; { or }, and the positions of both braces."""
    heads, head_from = [], 0
    for match in re.finditer(r"[;{}]", code):
        at = match.start()
        if match.group() == "{":
            heads.append((head_from, at))
        elif match.group() == "}" and heads:
            start, brace = heads.pop()
            yield code[start:brace], brace, at
        head_from = at + 1
