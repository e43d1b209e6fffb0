# SPDX-License-Identifier: Apache-2.0
"""The plan of a run, as plain data. The same plan gives the same run, and removing items from a plan gives a simpler one."""

import dataclasses
import json
from dataclasses import dataclass, field
from typing import Literal

Failure = Literal["kill", "power", "cut", "burn"]
Step = Literal["", "append", "receive"]
Fate = Literal["lost", "late", "twice"]

LEADER = 0
"""Represents the current leader if it is the node of a fault, and for the clients if it is an end of a link."""


@dataclass(frozen=True)
class Ask:
    """A client's request to append an entry."""

    at: int
    request: str
    entry: str


@dataclass(frozen=True)
class Fault:
    at: int
    kind: Failure
    """kill: the process dies. power: the machine loses power, and with it unsynced data. cut: it cannot reach the others. burn:
    the machine and its disk are lost for good."""
    node: int
    lasts: int
    during: Step = ""
    """If set, the fault strikes in the middle of the next step of this kind, instead of immediately."""
    calls: int = 0
    """The number of calls that the program still makes in that step."""


@dataclass(frozen=True)
class Accident:
    """What happens to one message: number `number` on the link from `sender` to `to`."""

    kind: Fate
    sender: int
    to: int
    number: int


@dataclass(frozen=True)
class Weather:
    """Percentages of messages that are lost, late or duplicated."""

    lost: int = 0
    late: int = 0
    twice: int = 0


@dataclass(frozen=True)
class Plan:
    stage: int
    seed: int
    machines: int
    calm_at: int
    """From this time on, no message is lost, and at most one machine is destroyed."""
    asks: tuple[Ask, ...] = ()
    faults: tuple[Fault, ...] = ()
    accidents: tuple[Accident, ...] = ()
    weather: Weather = field(default_factory=Weather)

    def to_json(self) -> str:
        return json.dumps(dataclasses.asdict(self), indent=1) + "\n"

    @classmethod
    def from_json(cls, text: str) -> "Plan":
        """Raises ValueError, KeyError or TypeError if the text is not a plan."""
        data = json.loads(text)
        return cls(
            **{
                **data,
                "asks": tuple(Ask(**ask) for ask in data["asks"]),
                "faults": tuple(Fault(**fault) for fault in data["faults"]),
                "accidents": tuple(Accident(**accident) for accident in data["accidents"]),
                "weather": Weather(**data["weather"]),
            }
        )
