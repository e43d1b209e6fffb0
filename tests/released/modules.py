# SPDX-License-Identifier: Apache-2.0
"""Lists the public declarations of the modules for Java, Go and Node. Reads their sources, so that it needs no toolchain."""
import pathlib
import re
from collections.abc import Iterator

ANALYSIS = pathlib.Path(__file__).resolve().parents[2] / "analysis"


def source(path: pathlib.Path) -> str:
    return re.sub(r"(?s)/\*.*?\*/|(?<!\S)//[^\n]*", "", path.read_text(encoding="utf-8"))


def java() -> Iterator[str]:
    yield "java artifact " + ":".join(re.findall(r"<(?:group|artifact)Id>(.*?)<", source(ANALYSIS / "java/pom.xml"))[:2])
    for path in (ANALYSIS / "java/src").rglob("*.java"):
        text = source(path)
        if not re.search(r"(?m)^public ", text):
            continue
        name = re.findall(r"package (.*);", text)[0] + "." + path.stem
        for declared in re.findall(r"\bpublic ([^{;=]+)", text) + re.findall(r"\S+ \w+\(\) default [^;]+", text):
            # Callers do not depend on the names of parameters, except those of a record.
            visible = declared if declared.startswith("record") else re.sub(r" \w+(?=[,)])", "", declared)
            yield f"java {name}: {' '.join(visible.split())}"


def go() -> Iterator[str]:
    yield "go " + re.findall(r"module \S+", source(ANALYSIS / "go/go.mod"))[0]
    text = "".join(map(source, (ANALYSIS / "go").glob("*.go")))
    for receiver, function in re.findall(r"(?m)^func (?:\(\w+ (\*?[A-Z]\w*)\) )?([A-Z].*?) +\{", text):
        yield f"go func {receiver}{'.' if receiver else ''}{function}"
    yield from (f"go {declared}" for declared in re.findall(r"(?m)^type [A-Z]\w* \S+", text))
    for name, body in re.findall(r"(?ms)^type ([A-Z]\w*) struct \{(.*?)^\}", text):
        yield from (f"go field {name}.{field} {kind}" for field, kind in re.findall(r"(?m)^\t([A-Z]\w*) +(\S+)", body))


def node() -> Iterator[str]:
    def function(name: str, parameters: str) -> Iterator[str]:
        yield f"node {name}()"
        yield from (f"node {name}({each})" for each in re.findall(r"(?:^|[,{] )([a-z]\w*)", parameters))

    yield "node package " + re.findall(r'"name": "(.*)"', source(ANALYSIS / "node/package.json"))[0]
    text = source(ANALYSIS / "node/faultline.js")
    exported = re.findall(r"module\.exports = \{ (.*) \}", text)[0].replace(", ", "|")
    for name, parameters in re.findall(rf"(?m)^(?:async )?function ({exported})\((.*)\)", text):
        yield from function(name, parameters)
    for name, body in re.findall(rf"(?ms)^class ({exported}) \{{(.*?)^\}}", text):
        yield from (f"node {name}.{field}" for field in re.findall(r"\bthis\.(\w+) =", body))
        for method, parameters in re.findall(r"(?m)^  (?:async )?(?!constructor)(\w+)(?: = )?\((.*?)\)", body):
            yield from function(f"{name}.{method}", parameters)
