# SPDX-License-Identifier: Apache-2.0
"""Shrinks a failing run to the smallest one that still violates the same guarantee."""

import dataclasses
import time
from collections.abc import Callable, Iterator

from faultline.project.guard import play
from faultline.project.node import Node
from faultline.project.plan import Accident, Ask, Fault, Plan, Weather

_SHRINK_SECONDS = 5.0
Item = Ask | Fault | Accident
Breaks = Callable[[Plan], bool]


def settled(plan: Plan, accidents: list[Accident]) -> Plan:
    """Returns the same run with its random accidents listed one by one, so that each can be removed."""
    return dataclasses.replace(plan, weather=Weather(), accidents=tuple(accidents))


def shrink(program: type[Node], plan: Plan, promise: str) -> Plan | None:
    """Removes everything that the failure does not need. Returns None if the program does not repeat the failure."""
    deadline = time.monotonic() + _SHRINK_SECONDS

    def breaks(smaller: Plan) -> bool:
        if time.monotonic() > deadline:
            return False
        broken, _ = play(program, smaller)
        return broken is not None and broken.promise == promise

    small = settled(plan, play(program, plan)[1])
    if not breaks(small):
        return None
    if small.machines > 3 and breaks(three := dataclasses.replace(small, machines=3)):
        small = three
    size = -1
    while size != (size := len(_items(small))):
        small = _without(small, breaks)
    return _simpler(small, breaks)


def _items(plan: Plan) -> list[Item]:
    return [*plan.faults, *plan.asks, *plan.accidents]


def _with(plan: Plan, items: list[Item]) -> Plan:
    return dataclasses.replace(
        plan,
        asks=tuple(one for one in items if isinstance(one, Ask)),
        faults=tuple(one for one in items if isinstance(one, Fault)),
        accidents=tuple(one for one in items if isinstance(one, Accident)),
    )


def _without(plan: Plan, breaks: Breaks) -> Plan:
    """Tries to remove halves, then quarters, and so on down to single items."""
    items = _items(plan)
    size = len(items)
    while size:
        place = 0
        while place < len(items):
            fewer = items[:place] + items[place + size :]
            if breaks(_with(plan, fewer)):
                items = fewer
            else:
                place += size
        size //= 2
    return _with(plan, items)


def _simpler(plan: Plan, breaks: Breaks) -> Plan:
    """Simplifies faults and ends the run earlier. Dying at once is simpler than dying in the middle of a step, and a process kill
    is simpler than a power loss."""
    for place in range(len(plan.faults)):
        for simpler in _simpler_faults(plan.faults[place]):
            tried = dataclasses.replace(plan, faults=(*plan.faults[:place], simpler, *plan.faults[place + 1 :]))
            if breaks(tried):
                plan = tried
                break
    last = max([*(ask.at for ask in plan.asks), *(fault.at for fault in plan.faults)], default=0)
    for calm_at in (last + 1, last + 100, last + 400):
        if calm_at < plan.calm_at and breaks(sooner := dataclasses.replace(plan, calm_at=calm_at)):
            return sooner
    return plan


def _simpler_faults(fault: Fault) -> Iterator[Fault]:
    if fault.during:
        yield dataclasses.replace(fault, during="", calls=0)
    if fault.kind == "power":
        yield dataclasses.replace(fault, kind="kill")
