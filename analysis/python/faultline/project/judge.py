# SPDX-License-Identifier: Apache-2.0
"""Checks the guarantees of a log, and raises Broken as soon as one is violated. It sees only what clients send, what they are told
and what they can read, not how the log works."""

from collections import Counter

Log = tuple[str, ...]


class Broken(BaseException):
    """A violated guarantee. It does not derive from Exception, so that a student's `except Exception` cannot hide it."""

    def __init__(self, promise: str, text: str, details: str = "") -> None:
        super().__init__(text)
        self.promise, self.text, self.details = promise, text, details


class Judge:
    def __init__(self) -> None:
        self._asked: Counter[str] = Counter()
        self._acked: dict[str, tuple[str, int]] = {}  # request -> its entry and offset
        self._promised: dict[int, str] = {}  # offset -> the request that was acked there
        self._log: Log = ()  # the longest log that any consumer has seen
        self._reader = 0  # the machine that showed it
        self._leaders: dict[int, int] = {}

    def asked(self, entry: str) -> None:
        self._asked[entry] += 1

    def acked(self, request: str, entry: str, offset: int) -> None:
        """Checks the offset that a client was told for its entry."""
        _, before = self._acked.setdefault(request, (entry, offset))
        if before != offset:
            raise Broken(
                "one place", f"the client was first told that {entry!r} is at offset {before}, and now at offset {offset}"
            )
        other = self._promised.setdefault(offset, request)
        if other != request:
            raise Broken(
                "one place",
                f"two clients were told that their entry is at offset {offset}: first {self._acked[other][0]!r}, now {entry!r}",
            )
        self._hold_to_acks(self._log, self._reader)

    def shown(self, machine: int, log: Log) -> None:
        """Checks the log that consumers of this machine see."""
        common = min(len(log), len(self._log))
        if log[:common] != self._log[:common]:
            offset = next(place for place in range(common) if log[place] != self._log[place])
            self._hold_to_acks(log, machine)
            raise Broken(
                "one order",
                f"consumers of n{machine} see {log[offset]!r} at offset {offset}, where consumers of n{self._reader} have seen "
                f"{self._log[offset]!r}",
            )
        if len(log) > len(self._log):
            self._hold_to_acks(log, machine)
            self._hold_to_requests(log, machine)
            self._log, self._reader = log, machine

    def leads(self, machine: int, epoch: int) -> None:
        other = self._leaders.setdefault(epoch, machine)
        if other != machine:
            raise Broken("one leader", f"epoch {epoch} has two leaders: first n{other}, and now n{machine} as well")

    def at_rest(self, logs: dict[int, Log]) -> str:
        """Describes what is still missing after the last failure. Empty if nothing is."""
        longest = max((*logs.values(), self._log), key=len)
        for machine, log in logs.items():
            if len(log) < len(longest):
                return f"consumers of n{machine} see {len(log)} of {len(longest)} entries"
        return next(
            (
                f"{entry!r} was acked at offset {offset}, but no consumer can see it"
                for entry, offset in self._acked.values()
                if offset >= len(longest)
            ),
            "",
        )

    def _hold_to_acks(self, log: Log, machine: int) -> None:
        for entry, offset in self._acked.values():
            if offset < len(log) and log[offset] != entry:
                raise Broken(
                    "acked is kept",
                    f"{entry!r} was acked at offset {offset}, but consumers of n{machine} see {log[offset]!r} there",
                )

    def _hold_to_requests(self, log: Log, machine: int) -> None:
        for entry, times in Counter(log).items():
            asked = self._asked[entry]
            if not asked:
                raise Broken("nothing invented", f"consumers of n{machine} see {entry!r}, which no client has sent")
            if times > asked:
                raise Broken(
                    "no duplicates", f"consumers of n{machine} see {entry!r} {_times(times)}, but clients asked for it {_times(asked)}"
                )


def _times(number: int) -> str:
    return {1: "once", 2: "twice"}.get(number, f"{number} times")
