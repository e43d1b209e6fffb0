# SPDX-License-Identifier: Apache-2.0
"""Runs git, kustomize, helm and docker compose for the portable program, which cannot start processes (analysis/cli/wasi/tools.cc)."""
import collections
import io
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import BinaryIO

_INHERITED = ("HOME", "USERPROFILE", "SYSTEMROOT", "PROGRAMFILES", "PROGRAMDATA")


def run_tool(request: bytes) -> bytes:
    """Returns 0 and the output, 1 and the errors, ? if there is no such tool, or T after the time limit.

    Each field of the request is a letter, its size, a line break and its bytes: seconds, the most output, words, variables, paths and texts.
    With the field h, the tool runs here and not in a new folder. The file "in" is its standard input.
    """
    fields: dict[str, list[bytes]] = collections.defaultdict(list)
    stream = io.BytesIO(request)
    while head := stream.readline():
        fields[chr(head[0])].append(stream.read(int(head[1:])))
    name, *words = map(os.fsdecode, fields["w"])
    folders = list(filter(os.path.isabs, os.get_exec_path()))
    candidates = (Path(folder, name + (".exe" if sys.platform == "win32" else "")) for folder in folders)
    program = next((each for each in candidates if os.access(each, os.X_OK)), None)
    if program is None:
        return b"?"
    variables = {key: os.environ[key] for key in _INHERITED if key in os.environ} | {"PATH": os.pathsep.join(folders)}
    variables |= dict(each.decode().split("=", 1) for each in fields["v"])
    try:
        with tempfile.TemporaryDirectory(prefix="faultline-") as folder:
            for path, text in zip(fields["p"], fields["t"], strict=True):
                file = Path(folder, os.fsdecode(path)).resolve()
                file.relative_to(Path(folder).resolve())  # on Windows, a backslash could lead out
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(text)
            with Path(folder, "in").open("a+b") as given:
                given.seek(0)
                return _run([str(program), *words], "." if fields["h"] else folder, variables, given, fields)
    except (OSError, ValueError):
        return b"1"


def _run(command: list[str], folder: str, variables: dict[str, str], given: BinaryIO, fields: dict[str, list[bytes]]) -> bytes:
    seconds, most = int(fields["s"][0]), int(fields["m"][0])
    with (tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err,
          subprocess.Popen(command, cwd=folder, env=variables, stdin=given, stdout=out, stderr=err, start_new_session=True) as tool):
        try:
            has_failed = tool.wait(seconds) != 0 or out.seek(0, os.SEEK_END) > most
        except subprocess.TimeoutExpired:
            if sys.platform != "win32":
                os.killpg(tool.pid, signal.SIGKILL)
            tool.kill()
            return b"T"
        result = err if has_failed else out
        result.seek(0)
        return (b"1" if has_failed else b"0") + result.read(most)
