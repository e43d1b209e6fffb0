# SPDX-License-Identifier: Apache-2.0
"""Questions about running brokers. faultline-broker answers them, with the code that serves the modules for Java, Go and Node."""
import json
import subprocess
from collections.abc import Sequence
from typing import Any

from faultline.program import FaultlineError, find, need_native

WAIT_SECONDS = 30.0
_TIMED_OUT = 75  # an exit code


def wait(addresses: Sequence[str], timeout: float, *, settings: str = "", **goal: object) -> None:
    """`addresses` are in the order of the node ids. `settings` names a file with the properties of a client."""
    need_native("waiting for records or a group")
    _ask("wait", json.dumps({**goal, "timeout_ms": round(timeout * 1000)}), settings, *addresses)


def triggered(file: str) -> list[dict[str, Any]]:
    """Returns the failed requests that the brokers of a cluster have noted in this file."""
    return list(json.loads(_ask("triggered", file)))


def _ask(*arguments: str) -> str:
    done = subprocess.run([str(find("faultline-broker")), "--test-query", *arguments], capture_output=True, encoding="utf-8", check=False)
    if done.returncode:
        kind = TimeoutError if done.returncode == _TIMED_OUT else FaultlineError
        raise kind(done.stderr.removeprefix("faultline-broker: ").strip())
    return done.stdout
