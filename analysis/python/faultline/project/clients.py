# SPDX-License-Identifier: Apache-2.0
"""The clients that append entries to the log. They ask one machine, and try the next if it is dead or rejects it."""

from typing import TYPE_CHECKING

from faultline.project.judge import Judge
from faultline.project.plan import Ask
from faultline.project.tape import CLIENTS

if TYPE_CHECKING:
    from faultline.project.world import World

_NEXT_MS, _PATIENCE_MS, _GIVE_UP_MS = 40, 400, 2_500


class Clients:
    def __init__(self, world: "World", judge: Judge, machines: int, ask_again: bool) -> None:
        """With `ask_again`, a client that gets no answer sends the same request again. Without it, the client gives up, and the
        outcome stays unknown."""
        self._world, self._judge, self._machines, self._ask_again = world, judge, machines, ask_again
        self._open: dict[str, Ask] = {}
        self._tries: dict[str, int] = {}
        self._at: dict[str, int] = {}  # the machine that was asked last, until it rejects the entry
        self.favourite = 1
        self.acked: set[str] = set()

    def ask(self, ask: Ask) -> None:
        self._judge.asked(ask.entry)
        self._open[ask.request] = ask
        self._tries[ask.request] = 0
        self._try(ask, self.favourite)

    def _try(self, ask: Ask, machine: int) -> None:
        self._tries[ask.request] += 1
        self._at[ask.request] = machine
        self._world.request(machine, ask)
        self._world.later(_PATIENCE_MS, self._silence, ask, machine, self._tries[ask.request])

    def refused(self, ask: Ask, machine: int) -> None:
        """The machine is dead, or is not the leader."""
        if ask.request in self._open and self._at.get(ask.request) == machine:
            del self._at[ask.request]
            self._tries[ask.request] += 1  # cancels the pending timeout for that machine
            self._world.later(_NEXT_MS, self._try_next, ask, machine)

    def _try_next(self, ask: Ask, machine: int) -> None:
        if ask.request not in self._open:
            return
        if self._world.now - ask.at > _GIVE_UP_MS and not self._ask_again:
            del self._open[ask.request]
            return
        self._try(ask, machine % self._machines + 1)

    def _silence(self, ask: Ask, machine: int, tries: int) -> None:
        if ask.request not in self._open or self._tries[ask.request] != tries:
            return
        self._world.tell(
            CLIENTS, "silence", f"get no answer from n{machine} about {ask.entry!r}{', and ask again' if self._ask_again else ''}"
        )
        if self._ask_again:
            self._try_next(ask, machine)
        else:
            del self._open[ask.request]
            self.favourite = machine % self._machines + 1

    def hear(self, ask: Ask, machine: int, offset: int | None) -> None:
        """An answer arrives, possibly after the client has given up."""
        if offset is None:
            self.refused(ask, machine)
            return
        self._open.pop(ask.request, None)
        self.favourite = machine
        self.acked.add(ask.request)
        self._world.tell(CLIENTS, "told", f"learn from n{machine} that {ask.entry!r} is at offset {offset}")
        self._judge.acked(ask.request, ask.entry, offset)
