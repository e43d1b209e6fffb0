# SPDX-License-Identifier: Apache-2.0
"""A source file must not define a constant that a header in its folder defines, too.

The build joins sources, so the later ones of its unit would get that value without a warning, and a run would depend on the units.
"""
import functools
import pathlib
import re
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
CONSTANT = re.compile(r"^(?:inline )?const(?:expr)? [^=({\n]*?\b(k[A-Z]\w*)(?:\[\])? ?[={]", re.MULTILINE)


def full_name(found: re.Match[str]) -> str:
    return "::".join([*re.findall(r"(?m)^namespace ([\w:]+) \{", found.string[:found.start()])[-1:], found[1]])


@functools.cache
def shared_constants(folder: pathlib.Path) -> dict[str, str]:
    return {full_name(each): header.name for header in folder.glob("*.h") for each in CONSTANT.finditer(header.read_text(encoding="utf-8"))}


def check(path: str, text: str) -> Iterator[tuple[int, str]]:
    for found in CONSTANT.finditer(text if path.endswith(".cc") else ""):
        if header := shared_constants((ROOT / path).parent).get(full_name(found)):
            yield text.count("\n", 0, found.start()) + 1, f"{found[1]} hides the constant of {header} from the sources that are joined with this one"
