# SPDX-License-Identifier: Apache-2.0
"""Phrases that are always wrong in comments and documents: translated word for word, or without a name for the thing."""
import os
import re
from collections.abc import Iterator

from source import files, line_of, linted

_COMMENT = re.compile(r"(?m)(?:^[ \t]*//.*\n?)+|[ \t]//.*")  # lines that belong together, or one behind code
_CODE = re.compile(r"(?s)```.*?```|`[^`\n]*`|(?m:^    .*$)")
_PHRASES = (
    (r"(?:^|[.;:]\s)\s*Who(?:ever)? [^.?!;]*(?:[.;]|$)", "name the thing: \"A broker that ...\", not \"Who ...\""),
    (r"\b(?:how|so)-manieth\b", "write \"the N-th\""),
    (r"\banew\b", "write \"again\" or \"from the start\""),
    (r"\b(?:comes?|is|are) to hold\b", "write \"must hold\""),
    (r"\bgiven out again\b", "write \"reused\""),
    (r"\bbefalls?\b", "write \"happens to\""),
)


def _prose(path: str, text: str) -> Iterator[tuple[int, str]]:
    """Yields (position, text) of each comment or, in a document, of each line that is no code."""
    if path.endswith(".md"):
        text = _CODE.sub(lambda match: re.sub(r"[^\n]", " ", match.group()), text)
        yield from ((match.start(), match.group()) for match in re.finditer(r"(?m)^.+$", text))
    else:
        yield from ((match.start(), re.sub(r"\s*//[/!]? ?", " ", match.group()).strip()) for match in _COMMENT.finditer(text))


def check(path: str, text: str) -> Iterator[tuple[int, str]]:
    for position, prose in _prose(path, text):
        for phrase, advice in _PHRASES:
            for match in re.finditer(phrase, prose):
                yield line_of(text, position), f"\"{match.group().strip()[:40]}\": {advice}"


def check_tree(root: str) -> Iterator[tuple[str, int, str]]:
    """Yields (path, line, message)."""
    texts = dict(files(root, (".cc", ".h", ".md")))
    for folder in ("", "docs"):
        for name in sorted(os.listdir(os.path.join(root, folder))):
            if name.endswith(".md"):
                with open(os.path.join(root, folder, name), encoding="utf-8") as file:
                    texts[os.path.join(folder, name)] = file.read()
    for path, text in linted(texts.items()):
        yield from ((path, line, message) for line, message in check(path, text))
