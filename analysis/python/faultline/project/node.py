# SPDX-License-Identifier: Apache-2.0
"""The interface between a student's log and the world: five calls into the world, and the methods that the world calls."""

from typing import Any, Protocol


class Mistake(Exception):
    """An invalid call. The message says what is allowed."""


class Computer(Protocol):
    """The machine that a node runs on."""

    def send(self, to: int, message: object) -> None: ...
    def write(self, name: str, value: object) -> None: ...
    def sync(self) -> None: ...
    def timer(self, name: str, after: int, up_to: int) -> None: ...
    def answer(self, request: str, offset: int | None) -> None: ...


class Node:
    """The program of one machine that keeps the log. It ends when the machine dies, which can happen at any of the five calls.
    After a restart, a new object begins with `start`, and has only what is on the disk."""

    me: int
    """The number of this machine: 1, 2, 3 ..."""
    others: tuple[int, ...]
    """The numbers of the other machines."""
    _computer: Computer

    # The five calls.

    def send(self, to: int, message: object) -> None:
        """Sends plain data to another machine. It may arrive late, twice, after newer messages, or never."""
        self._computer.send(to, message)

    def write(self, name: str, value: object) -> None:
        """Writes plain data to the file of this name, replacing what was there. A power loss may lose it until you call
        `sync`."""
        self._computer.write(name, value)

    def sync(self) -> None:
        """Returns when everything written so far is on disk, where it survives a power loss."""
        self._computer.sync()

    def timer(self, name: str, after: int, up_to: int | None = None) -> None:
        """Calls `wake(name)` after this many milliseconds, or after a random time from `after` to `up_to`. Using the same name
        again restarts the timer."""
        self._computer.timer(name, after, after if up_to is None else up_to)

    def answer(self, request: str, offset: int | None) -> None:
        """Tells the client the offset of its entry, which is final. None means: nothing was written here, ask another machine."""
        self._computer.answer(request, offset)

    # What you write.

    def start(self, disk: dict[str, Any]) -> None:
        """The machine has started. `disk` is a dictionary: for each file name, the data that has survived."""

    def append(self, request: str, entry: str) -> None:
        """A client wants to append this entry. Pass `request` to `answer`."""
        raise NotImplementedError("a client wants to append an entry, but your class has no method `append`")

    def receive(self, sender: int, message: Any) -> None:
        """A message from another machine has arrived."""
        raise NotImplementedError("a message has arrived, but your class has no method `receive`")

    def wake(self, timer: str) -> None:
        """The timer of this name has expired."""
        raise NotImplementedError("a timer has expired, but your class has no method `wake`")

    def committed(self) -> list[str]:
        """Returns the entries that consumers may see, from offset 0 on. Consumers look after each step."""
        raise NotImplementedError("consumers want to see the log, but your class has no method `committed`")

    def leads(self) -> int | None:
        """From stage 3 on: returns the epoch in which this machine is the leader, or None if it is not."""
        return None
