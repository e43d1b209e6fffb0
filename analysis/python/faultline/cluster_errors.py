# SPDX-License-Identifier: Apache-2.0
"""The errors on demand of a cluster. They and the list of failed requests outlive the brokers' processes."""
import contextlib
import itertools
import tempfile
from typing import Any

from faultline import queries
from faultline.errors import Errors
from faultline.program import FaultlineError


class SharedCounts:
    """The file in which the brokers count errors together. Each error has a slot there."""

    def __init__(self) -> None:
        self.file = tempfile.NamedTemporaryFile(prefix="faultline-errors-")  # noqa: SIM115 - the cluster closes it
        self.slots = itertools.count()

    def triggered(self) -> list[dict[str, Any]]:
        """`number` is the slot plus 1."""
        return queries.triggered(self.file.name)


class NodeErrors(Errors):
    """The errors of one node. A process that is down or paused receives them when it is back."""

    def __init__(self, node: int, counts: SharedCounts) -> None:
        super().__init__("")
        self._node = node
        self._counts = counts
        self._errors: list[dict[str, Any]] = []
        self._process: Errors | None = None
        self._sent = 0  # how many of the errors the process has
        self._must_clear = False
        self._is_reachable = False

    def add(self, **error: Any) -> int:
        if error.get("shared") is None:
            error["shared"] = next(self._counts.slots)
        self._errors.append(error)
        self._send()
        return len(self._errors)

    def clear(self) -> None:
        self._errors, self._sent, self._must_clear = [], 0, True
        self._send()

    @property
    def all(self) -> list[dict[str, Any]]:
        numbers = [each["number"] for each in self.triggered]
        listed = self._process.all if self._process else []
        return [each | {"triggered": max(each["triggered"], numbers.count(number))} for number, each in enumerate(listed, 1)]

    @property
    def triggered(self) -> list[dict[str, Any]]:
        return self.select(self._counts.triggered())

    def select(self, requests: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Returns those of the cluster's failed requests that are this node's, with the numbers that add() returned."""
        numbers = {error["shared"] + 1: number for number, error in enumerate(self._errors, 1)}
        return [each | {"number": numbers[each["number"]]} for each in requests if each["broker"] == self._node and each["number"] in numbers]

    def attach(self, process: Errors) -> None:
        """Call it when a new process is ready."""
        self._process, self._sent = process, 0
        self.set_reachable(True)

    def set_reachable(self, is_reachable: bool) -> None:
        self._is_reachable = is_reachable
        self._send()

    def _send(self) -> None:
        if self._process is None or not self._is_reachable:
            return
        with contextlib.suppress(OSError):  # it has crashed
            if self._must_clear:
                self._process.clear()
                self._must_clear = False
            while self._sent < len(self._errors):
                try:
                    self._process.add(**self._errors[self._sent])
                except FaultlineError:
                    del self._errors[self._sent]
                    raise
                self._sent += 1
