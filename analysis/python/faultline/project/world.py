# SPDX-License-Identifier: Apache-2.0
"""Simulates machines, disks and a network in virtual time, with the failures of a plan. The same plan gives the same run."""

import heapq
import random
from collections.abc import Callable
from typing import Any

from faultline.project.clients import Clients
from faultline.project.judge import Broken, Judge
from faultline.project.machine import Machine
from faultline.project.node import Node
from faultline.project.plan import LEADER, Accident, Ask, Fate, Fault, Plan
from faultline.project.tape import CLIENTS, Flight, Step, Tape

AT_REST_MS = 10_000
"""The time within which everything must recover after the last fault. It is enough for a dozen failed elections."""
_LAST_ENTRY_EVERY_MS = 250
_EVENTS_MAX = 20_000


class World:
    def __init__(self, program: type[Node], plan: Plan, tape: Tape | None = None) -> None:
        self.program, self.plan, self.tape = program, plan, tape
        self.now = 0
        self.calm = False
        self.doom: Fault | None = None  # hits the next leader that makes such a step
        self.accidents: list[Accident] = []
        self.judge = Judge()
        self.clients = Clients(self, self.judge, plan.machines, ask_again=plan.stage >= 5)
        self.machines = {number: Machine(self, number) for number in range(1, plan.machines + 1)}
        self.printing = Step(0, 0, "", "")  # the step that receives the program's output
        self._events: list[tuple[int, int, Callable[..., None], tuple[Any, ...]]] = []
        self._count = 0
        self._links: dict[tuple[int, int], Link] = {}
        self._planned = {(one.sender, one.to, one.number): one.kind for one in plan.accidents}
        self._bits = {ask.request: 1 << place for place, ask in enumerate(plan.asks)}
        self._last = 0
        # Stage 3 tests elections alone: its clients come late enough for a leader to be elected first.
        self._settling_ms = 1_500 if plan.stage == 3 else 1

    def play(self) -> Broken | None:
        """Runs the plan. Returns the violated guarantee, or None."""
        try:
            for machine in self.machines.values():
                machine.start()
            for ask in self.plan.asks:
                self.later(ask.at, self.clients.ask, ask)
            for fault in self.plan.faults:
                self.later(fault.at, self._fail, fault)
            self.later(self.plan.calm_at, self._rest)
            while not self._finished():
                self.now, _, act, arguments = heapq.heappop(self._events)
                act(*arguments)
        except Broken as broken:
            return broken
        return None

    def later(self, after: int, act: Callable[..., None], *arguments: Any) -> None:
        self._count += 1
        heapq.heappush(self._events, (self.now + after, self._count, act, arguments))

    def tell(self, machine: int, what: str, about: str) -> None:
        if self.tape:
            self.tape.step(self.now, machine, what, about)

    # Messages.

    def request(self, machine: int, ask: Ask) -> None:
        def arrive() -> None:
            if self.machines[machine].runs:
                self.machines[machine].take(ask, self._bits.get(ask.request, 0))
            else:
                self.clients.refused(ask, machine)

        self.carry(CLIENTS, machine, arrive, f"append {ask.entry!r}")

    def carry(self, sender: int, to: int, arrive: Callable[[], None], text: str) -> None:
        link = self._links.get((sender, to)) or self._links.setdefault((sender, to), Link(self.plan.seed, sender, to))
        takes, fate = link.next(self.plan, self._planned, self.calm)
        if fate:
            self.accidents.append(Accident(fate, sender, to, link.count))
        if CLIENTS not in (sender, to) and (self.machines[sender].cut or self.machines[to].cut):
            takes = []
        for after in takes:
            self.later(after, arrive)
        if self.tape:
            self.tape.flights.append(Flight(sender, to, text, self.now, [self.now + after for after in takes], fate or ""))

    def copies(self, request: str) -> list[int]:
        """The machines that may have this entry on their disks."""
        bit = self._bits.get(request, 0)
        return (
            [number for number, machine in self.machines.items() if machine.disk.platter_knows() & bit]
            if bit
            else list(self.machines)
        )

    # Faults.

    def _fail(self, fault: Fault) -> None:
        if fault.node == LEADER and fault.during and self.plan.stage >= 3:
            self.doom = fault
            return
        if fault.node > len(self.machines):  # the shrunk run has fewer
            return
        machine = self.machines[fault.node if fault.node != LEADER else self._leader()]
        if not machine.runs:
            return
        if fault.kind == "cut":
            machine.cut += 1
            self.tell(machine.number, "cut", "is cut off from the others")
            self.later(fault.lasts, self._mend, machine)
        elif fault.during:
            machine.doom = fault
        else:
            machine.fall(fault)

    def _mend(self, machine: Machine) -> None:
        if machine.cut:
            machine.cut -= 1
            self.tell(machine.number, "whole", "reaches the others again")

    def _leader(self) -> int:
        leaders = {
            machine.leads: number for number, machine in self.machines.items() if machine.runs and machine.leads is not None
        }
        return leaders[max(leaders)] if leaders else self.clients.favourite

    # The end: failures stop, and the log must recover.

    def _rest(self) -> None:
        self.calm, self.doom = True, None
        self.tell(CLIENTS, "calm", "machines are up, and from now on no message is lost")
        for machine in self.machines.values():
            machine.doom, machine.cut = None, 0
            machine.start()
        self.later(self._settling_ms, self._ask_last)

    def _ask_last(self) -> None:
        """Appends entries until the log has recovered: a new leader may need an entry of its own before it can commit older
        ones."""
        self._last += 1
        self.clients.ask(Ask(self.now, f"last-{self._last}", f"last-{self._last}"))
        self.later(_LAST_ENTRY_EVERY_MS * self._last, self._ask_last)

    def _last_is_acked(self) -> bool:
        return any(f"last-{number}" in self.clients.acked for number in range(1, self._last + 1))

    def _finished(self) -> bool:
        if self._count > _EVENTS_MAX:
            raise Broken(
                "your program",
                f"there were {_EVENTS_MAX:,} messages and timers in {self.now} ms: do machines answer each other endlessly?",
            )
        if not self.calm or self.now == self.plan.calm_at:
            return False
        missing = self._missing()
        if missing and self.now > self.plan.calm_at + self._settling_ms + AT_REST_MS:
            up = "all machines have" if all(machine.runs for machine in self.machines.values()) else "all machines but one have"
            raise Broken(
                "in order again", f"for {AT_REST_MS // 1000} seconds {up} been up and no message was lost, but still {missing}"
            )
        return not missing

    def _missing(self) -> str:
        """Describes what has not recovered yet. Empty if everything has."""
        running = [machine for machine in self.machines.values() if not machine.gone]
        if self.plan.stage >= 3 and all(machine.leads is None for machine in running):
            return "no machine is the leader: `leads` returns None everywhere"
        if not self._last_is_acked():
            return "no entry has been acked"
        return self.judge.at_rest({machine.number: machine.log for machine in running})


class Link:
    """The link from one machine to another. What happens to a message depends only on the seed and on the message's number."""

    def __init__(self, seed: int, sender: int, to: int) -> None:
        self._name = sender, to
        self._chance = random.Random(f"{seed} link {sender} {to}")
        self.count = 0

    def next(self, plan: Plan, planned: dict[tuple[int, int, int], Fate], calm: bool) -> tuple[list[int], Fate | None]:
        """Returns the delays in milliseconds after which the next message arrives (none, one or two), and its accident, if
        any."""
        self.count += 1
        takes, drawn = 1 + int(self._chance.random() * 5), self._chance.random() * 100
        fate = None if calm else planned.get((*self._name, self.count))
        weather = plan.weather
        if not fate and not calm and (CLIENTS not in self._name or plan.stage >= 5):
            fate = (
                "lost"
                if drawn < weather.lost
                else "late"
                if drawn < weather.lost + weather.late
                else "twice"
                if drawn < weather.lost + weather.late + weather.twice
                else None
            )
        much_later = takes + 20 + self.count * 67 % 180
        return (
            [] if fate == "lost" else [much_later] if fate == "late" else [takes, much_later] if fate == "twice" else [takes]
        ), fate
