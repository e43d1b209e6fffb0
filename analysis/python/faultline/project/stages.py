# SPDX-License-Identifier: Apache-2.0
"""The five stages: the task of each, and the failures that test it."""

import random
import string
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from faultline.project.plan import LEADER, Ask, Failure, Fault, Plan, Weather

_DEATHS: tuple[Failure, ...] = ("kill", "power")
Draw = Callable[[random.Random, int], Plan]
Course = tuple[list[int], list[Fault]]  # the times of requests, and the faults


@dataclass(frozen=True)
class Stage:
    number: int
    title: str
    task: str
    draw: Draw

    def plan(self, seed: int) -> Plan:
        return self.draw(random.Random(f"stage {self.number} seed {seed}"), seed)


def _asks(chance: random.Random, number: int, until: int) -> tuple[Ask, ...]:
    return _named([chance.randrange(10, until) for _ in range(number)])


def _named(times: list[int], texts: int = 26) -> tuple[Ask, ...]:
    """Names the entries A, B, C ... If there are fewer texts than entries, some clients want the same entry."""
    return tuple(Ask(at, f"request-{place + 1}", string.ascii_uppercase[place % texts]) for place, at in enumerate(sorted(times)))


def _down(chance: random.Random, at: int, node: int, longest: int) -> Fault:
    kind: Failure = "power" if chance.random() < 0.6 else "kill"
    lasts = chance.randrange(5, longest)
    if chance.random() < 0.4:
        return Fault(at, kind, node, lasts)
    return Fault(at, kind, node, lasts, "append" if chance.random() < 0.6 else "receive", chance.randrange(6))


def _one_machine(chance: random.Random, seed: int) -> Plan:
    faults = tuple(_down(chance, chance.randrange(10, 500), 1, 100) for _ in range(chance.randint(1, 3)))
    return Plan(1, seed, 1, 700, _asks(chance, chance.randint(2, 8), 600), faults)


def _copies(chance: random.Random, seed: int) -> Plan:
    machines = 5 if chance.random() < 0.3 else 3
    faults = tuple(
        _down(chance, chance.randrange(10, 800), chance.randint(1, machines), 300) for _ in range(chance.randint(0, 3))
    )
    return Plan(2, seed, machines, 1_000, _asks(chance, chance.randint(2, 8), 900), faults, weather=_weather(chance))


def _elections(chance: random.Random, seed: int) -> Plan:
    """A leader fails. After the others have elected a new one, they restart as well: does each remember its vote?"""
    machines, faults, at = _machines(chance), [], chance.randrange(300, 600)
    for _ in range(chance.randint(1, 3)):
        away = chance.randrange(300, 900)
        faults.append(Fault(at, chance.choice((*_DEATHS, "cut")), LEADER, away))
        for machine in range(1, machines + 1):
            if chance.random() < 0.7:
                when, lasts = at + away - chance.randrange(50), chance.randrange(5, 60)
                in_a_step = chance.random() < 0.5
                faults.append(
                    Fault(
                        when,
                        chance.choice(_DEATHS),
                        machine,
                        lasts,
                        "receive" if in_a_step else "",
                        chance.randrange(6) if in_a_step else 0,
                    )
                )
        at += away + chance.randrange(100, 600)
    return _plan(3, seed, machines, (), faults, _weather(chance))


def _differing_logs(chance: random.Random, seed: int) -> Plan:
    """Leaders fail just as they accept entries, and come back with entries that no other machine has."""
    course = chance.choice((_one_after_the_other, _one_after_the_other, _one_alone, _one_behind, _any_time))
    times, faults = course(chance, chance.randrange(300, 700))
    return _plan(4, seed, _machines(chance), _named(times), faults, _weather(chance))


def _one_after_the_other(chance: random.Random, at: int) -> Course:
    """Two leaders accept one entry each, and die before the others have it. Each comes back after the next leader has failed."""
    times, faults, turn = [], [], chance.randrange(600, 1_000)
    for number in range(chance.randint(3, 4)):
        kind, away = chance.choice(_DEATHS), turn + chance.randrange(150)
        if number < 2:
            times.append(at + 2)
            faults.append(Fault(at, kind, LEADER, away, "append", chance.randint(1, 4)))
        else:
            faults.append(Fault(at, kind, LEADER, away))
        at += turn
    return times, faults


def _one_alone(chance: random.Random, at: int) -> Course:
    """A leader that is cut off keeps accepting entries, while the others elect a new one. Then the new leader dies, and the first
    is back."""
    away = chance.randrange(700, 1_200)
    times = [at + chance.randrange(5, 100) for _ in range(chance.randint(1, 4))]
    times += [at + chance.randrange(450, away) for _ in range(chance.randint(1, 2))]
    return times, [
        Fault(at, "cut", LEADER, away),
        Fault(at + away - chance.randrange(100), "kill", LEADER, chance.randrange(300, 1_200)),
    ]


def _one_behind(chance: random.Random, at: int) -> Course:
    """A machine misses entries, and comes back just as the leader fails."""
    away = chance.randrange(300, 900)
    times = [at + chance.randrange(10, away) for _ in range(chance.randint(1, 3))]
    leader_goes = Fault(at + away - chance.randrange(60), chance.choice(_DEATHS), LEADER, chance.randrange(600, 1_200))
    return times, [Fault(at, chance.choice((*_DEATHS, "cut")), chance.randint(1, 3), away), leader_goes]


def _any_time(chance: random.Random, at: int) -> Course:
    times, faults = [], []
    while at < 3_000:
        if chance.random() < 0.8:
            faults.append(
                Fault(at, "cut", LEADER, chance.randrange(300, 1_200))
                if chance.random() < 0.25
                else _down(chance, at, LEADER, 1_200)
            )
        if chance.random() < 0.7:
            times += [at + 1 + chance.randrange(30) for _ in range(chance.choice((1, 1, 1, 2, 3)))]
        at += chance.randrange(200, 800)
    return times, faults


def _asked_again(chance: random.Random, seed: int) -> Plan:
    plan = _differing_logs(chance, seed)
    asks = _named([ask.at for ask in plan.asks], texts=chance.choice((2, 26)))
    faults = [fault for fault in plan.faults if fault.kind != "burn"]
    return _plan(5, seed, plan.machines, asks, faults[::2], plan.weather)


def _plan(stage: int, seed: int, machines: int, asks: tuple[Ask, ...], faults: Sequence[Fault], weather: Weather) -> Plan:
    calm_at = 100 + max([*(ask.at for ask in asks), *(fault.at + fault.lasts for fault in faults)], default=0)
    # The last leader may be lost for good: two of three machines are enough.
    last = [Fault(calm_at + 1, "burn", LEADER, 0)] if stage == 3 or seed % 2 else []
    return Plan(stage, seed, machines, calm_at, asks, (*sorted(faults, key=lambda fault: fault.at), *last), weather=weather)


def _machines(chance: random.Random) -> int:
    return 5 if chance.random() < 0.2 else 3


def _weather(chance: random.Random) -> Weather:
    """A third of all runs have a reliable network, so that other failures are tested in isolation."""
    return Weather(*(chance.choice((0, 5, 15)) for _ in range(3))) if chance.random() < 0.66 else Weather()


STAGES = (
    Stage(1, "One machine that survives power loss", "Acked entries survive every crash.", _one_machine),
    Stage(
        2, "Replicas", "Machine 1 leads, and the others copy its log. An ack means that a majority has the entry on disk.", _copies
    ),
    Stage(3, "Elections", "Whichever machine dies, there is soon a leader again, and never two in one epoch.", _elections),
    Stage(
        4,
        "Logs that differ",
        "Leaders die in the middle of their work, but what consumers have seen never changes.",
        _differing_logs,
    ),
    Stage(
        5,
        "Clients that ask again",
        "A client that gets no answer sends its request again, but the entry is in the log only once.",
        _asked_again,
    ),
)
