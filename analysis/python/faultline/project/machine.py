# SPDX-License-Identifier: Apache-2.0
"""A simulated computer that runs a student's program. It can die at any of the program's calls."""

import pickle
import random
import traceback
from bdb import BdbQuit
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from faultline.project import traces
from faultline.project.disk import Disk
from faultline.project.judge import Broken, Log
from faultline.project.node import Mistake, Node
from faultline.project.plan import Ask, Fault
from faultline.project.tape import CLIENTS, Step

if TYPE_CHECKING:
    from faultline.project.world import World

_CALLS_MAX = 10_000


class _Died(BaseException):
    """Ends a program in the middle of a step."""


class Machine:
    """One computer: its disk, and its program while that is running."""

    def __init__(self, world: "World", number: int) -> None:
        self.world, self.number = world, number
        self.disk = Disk()
        self.node: Node | None = None
        self.log: Log = ()
        self.leads: int | None = None
        self.cut = 0
        self.gone = False
        self.doom: Fault | None = None
        self._lives = 0
        self._knows = 0
        self._calls = 0
        self._calls_left = _CALLS_MAX
        self._timers: dict[str, int] = {}
        self._chance = random.Random(f"{world.plan.seed} machine {number}")
        self._asks: dict[str, Ask] = {}
        self._step = Step(0, number, "", "")

    @property
    def runs(self) -> bool:
        return self.node is not None

    # What the world does to it.

    def start(self) -> None:
        if self.node or self.gone:
            return
        self._lives += 1
        self._timers, self._asks, self.log, self.leads = {}, {}, (), None
        self._knows = self.disk.knows()
        self.node = node = self.world.program.__new__(self.world.program)
        node.me, node.others, node._computer = self.number, tuple(n for n in self.world.machines if n != self.number), self
        disk = self.disk.read()
        self._do("start", f"finds on its disk {disk}" if disk else "finds an empty disk", self._begin, node, disk)

    def _begin(self, node: Node, disk: dict[str, Any]) -> None:
        node.__init__()  # type: ignore[misc]
        node.start(disk)

    def take(self, ask: Ask, bit: int) -> None:
        assert self.node
        self._asks[ask.request] = ask
        self._knows |= bit
        self._do("append", repr(ask.entry), self.node.append, ask.request, ask.entry)

    def _receive(self, sender: int, content: bytes, knows: int) -> None:
        if self.node:
            self._knows |= knows
            message = pickle.loads(content)
            self._do("receive", f"from n{sender}: {message!r}" if self.world.tape else "", self.node.receive, sender, message)

    def _wake(self, name: str, life: int, count: int) -> None:
        if self.node and life == self._lives and self._timers.get(name) == count:
            del self._timers[name]
            self._do("wake", repr(name), self.node.wake, name)

    def fall(self, fault: Fault, when: str = "") -> None:
        """Ends the program. A power loss also loses unsynced data; a fire destroys the disk."""
        text = f"is killed{when}"
        if fault.kind == "power":
            lost = self.disk.lose_power(self._chance)
            text = f"loses power{when}{', and with it unsynced data in ' + ' and '.join(map(repr, lost)) if lost else ''}"
        elif fault.kind == "burn":
            self.gone, text = True, "is destroyed, together with its disk"
        self.node, self.doom, self.leads, self.log = None, None, None, ()
        self.world.tell(self.number, "down", text)
        self.world.later(fault.lasts, self.start)

    # One step of the program.

    def _do(self, what: str, about: str, method: Callable[..., None], *arguments: Any) -> None:
        if self.leads is not None and self.world.doom:
            self.doom, self.world.doom = self.world.doom, None
        doom = self.doom if self.doom and self.doom.during == what else None
        self._calls, self._calls_left = 0, doom.calls if doom else _CALLS_MAX
        tape = self.world.tape
        self.world.printing = self._step = tape.step(self.world.now, self.number, what, about) if tape else Step(0, 0, what, "")
        try:
            method(*arguments)
        except _Died:
            pass
        except BdbQuit:  # the student has quit the debugger
            raise KeyboardInterrupt from None
        except (Exception, SystemExit) as error:  # noqa: BLE001 - from the student's code; reported with its line
            self._complain(error, what)
        if doom:
            self.fall(doom, f" in the middle of `{what}`, after {self._calls} call{'s' * (self._calls != 1)}")
        else:
            self._look(what)

    def _look(self, what: str) -> None:
        """Checks what consumers see after the step."""
        assert self.node
        try:
            shown = self.node.committed()
            self.leads = self.node.leads()
        except Exception as error:  # noqa: BLE001 - from the student's code; reported with its line
            self._complain(error, what)
        if not isinstance(shown, list | tuple):
            raise Broken("your program", f"`committed` must return a list of entries, but it returned {shown!r}")
        if self.world.tape:
            self._step.fields = {
                name: repr(value) for name, value in vars(self.node).items() if name not in ("me", "others", "_computer")
            }
            self._step.log, self._step.leads = [str(entry) for entry in shown], self.leads
        if self.leads is not None and self.world.plan.stage >= 3:
            self.world.judge.leads(self.number, self.leads)
        log = tuple(shown)
        if log != self.log or what == "start":
            self.log = log
            self.world.judge.shown(self.number, log)

    def _complain(self, error: Exception | SystemExit, what: str) -> None:
        frames = traces.students(traceback.extract_tb(error.__traceback__))
        name = "" if isinstance(error, Mistake | NotImplementedError) else f"{type(error).__name__}: "
        raise Broken(
            "your program", f"{traces.place(frames)}{name}{error} (n{self.number}, in `{what}`)", traces.text(frames)
        ) from error

    # The five calls.

    def send(self, to: int, message: object) -> None:
        self._call(f"send to n{to}: {message!r}" if self.world.tape else "")
        if to not in self.world.machines or to == self.number:
            others = ", ".join(str(number) for number in self.world.machines if number != self.number)
            raise Mistake(f"send({to!r}, ...): there is no other machine with this number. Other machines: {others or 'none'}")
        content, knows = _plain(message, "send"), self._knows
        self.world.carry(
            self.number,
            to,
            lambda: self.world.machines[to]._receive(self.number, content, knows),
            repr(message) if self.world.tape else "",
        )

    def write(self, name: str, value: object) -> None:
        self._call(f"write {name!r}: {value!r}" if self.world.tape else "")
        self.disk.write(name, _plain(value, "write"), self._knows)

    def sync(self) -> None:
        self._call("sync")
        self.disk.sync()

    def timer(self, name: str, after: int, up_to: int) -> None:
        self._call(f"timer {name!r} in {after}{f' to {up_to}' if up_to != after else ''} ms" if self.world.tape else "")
        if not 0 < after <= up_to:
            raise Mistake(
                f"timer({name!r}, {after!r}, {up_to!r}): the time must be at least 1 ms, and `up_to` must not be less than "
                "`after`"
            )
        self._timers[name] = self.world._count
        self.world.later(self._chance.randint(int(after), int(up_to)), self._wake, name, self._lives, self.world._count)

    def answer(self, request: str, offset: int | None) -> None:
        self._call(f"answer {request}: {'not here' if offset is None else f'offset {offset}'}" if self.world.tape else "")
        ask = self._asks.get(request)
        if not ask:
            raise Mistake(f"answer({request!r}, ...): this machine has received no such request since it started")
        if offset is not None and (not isinstance(offset, int) or isinstance(offset, bool) or offset < 0):
            raise Mistake(f"answer({request!r}, {offset!r}): the offset must be a whole number (0 or more) or None")
        copies = self.world.copies(request)
        if offset is not None and 1 < len(self.world.machines) >= 2 * len(copies):
            raise Broken(
                "a majority has it",
                f"n{self.number} acks {ask.entry!r}, but "
                f"{'only n' + ' and n'.join(map(str, copies)) if copies else 'no machine'} can have it on disk by now, out of "
                f"{len(self.world.machines)} machines",
            )
        self.world.carry(
            self.number,
            CLIENTS,
            lambda: self.world.clients.hear(ask, self.number, offset),
            f"{ask.entry!r}: {'not here' if offset is None else f'offset {offset}'}",
        )

    def _call(self, text: str) -> None:
        if self._calls == self._calls_left:
            if self._calls < _CALLS_MAX:
                raise _Died
            frames = traces.students(_in_the_step(traceback.extract_stack()))
            raise Broken(
                "your program",
                f"{traces.place(frames)}one step of n{self.number} has made {_CALLS_MAX:,} calls: is there an endless loop?",
                traces.text(frames),
            )
        self._calls += 1
        if self.world.tape:
            self._step.calls.append(text)


def _in_the_step(frames: list[traceback.FrameSummary]) -> list[traceback.FrameSummary]:
    """Drops the frames before the world's call into the program."""
    return frames[max(place for place, frame in enumerate(frames) if frame.name == "_do") :]


def _plain(value: object, call: str) -> bytes:
    """Serializes a value, so that machines share no objects. Raises Mistake if it is not plain data."""
    try:
        return pickle.dumps(value)
    except Exception as error:  # noqa: BLE001 - from the student's code; reported with its line
        raise Mistake(
            f"{call}: {value!r} is not plain data ({error}). Use numbers, strings, lists, dictionaries and dataclasses"
        ) from None
