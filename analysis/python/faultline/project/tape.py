# SPDX-License-Identifier: Apache-2.0
"""Records a run: each step of each machine, and the messages between them."""

from dataclasses import dataclass, field

CLIENTS = 0
"""Represents the clients where a machine's number is expected."""


@dataclass
class Flight:
    """One message."""

    sender: int
    to: int
    text: str
    sent_at: int
    arrives_at: list[int]
    """The times at which the message arrives: none if it is lost, two if it is duplicated."""
    fate: str = ""


@dataclass
class Step:
    """Something that a machine or a client did, or that happened to it."""

    at: int
    machine: int
    what: str
    """A step of the program (start, append, receive, wake) or of the world (down, cut, whole, told, silence, calm)."""
    about: str
    calls: list[str] = field(default_factory=list)
    printed: list[str] = field(default_factory=list)
    fields: dict[str, str] = field(default_factory=dict)
    """The program's variables after the step."""
    log: list[str] = field(default_factory=list)
    """What consumers see after the step."""
    leads: int | None = None


class Tape:
    def __init__(self) -> None:
        self.steps: list[Step] = []
        self.flights: list[Flight] = []

    def step(self, at: int, machine: int, what: str, about: str = "") -> Step:
        self.steps.append(Step(at, machine, what, about))
        return self.steps[-1]
