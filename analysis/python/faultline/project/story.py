# SPDX-License-Identifier: Apache-2.0
"""Describes a run in words: the steps that a student needs to understand how it ended."""

from collections.abc import Iterator

from faultline.project.tape import CLIENTS, Flight, Step, Tape

_PROGRAM = ("start", "append", "receive", "wake")
_ALWAYS = ("down", "cut", "whole", "told", "silence", "calm", "append")


def told(tape: Tape) -> list[Step]:
    """Returns the steps worth showing. Steps without a visible effect, such as most heartbeats, are left out."""
    found = []
    before: dict[int, tuple[list[str], int | None]] = {}
    for step in tape.steps:
        now = step.log, step.leads
        refused = step.what == "append" and any(call.endswith("not here") for call in step.calls)
        again = step.what == "start" and step.at > 0
        changed = step.what in _PROGRAM and now != before.get(step.machine, ([], None))
        if step.printed or again or changed or (step.what in _ALWAYS and not refused):
            found.append(step)
        if step.what in _PROGRAM or step.what == "down":
            before[step.machine] = now
    return found


def name(machine: int) -> str:
    return "clients" if machine == CLIENTS else f"n{machine}"


def who(step: Step) -> str:
    return "all" if step.what == "calm" else name(step.machine)


def sentence(step: Step) -> str:
    """What happened in the step, without its time and machine."""
    what = {
        "start": f"starts, and {step.about}",
        "append": f"is asked to append {step.about}",
        "receive": f"receives {step.about}",
        "wake": f"is woken by its timer {step.about}",
    }.get(step.what, step.about)
    return what + (f"  [epoch {step.leads}, leader]" if step.leads is not None else "")


def accident(flight: Flight) -> str:
    """What happened to a message that was lost, late or duplicated."""
    times = " and ".join(f"{at} ms" for at in flight.arrives_at)
    fate = f"arrives {'twice' if flight.fate == 'twice' else 'late'}, at {times}" if times else "is lost"
    return f"message to {name(flight.to)} {fate}: {flight.text}"


def lines(tape: Tape) -> Iterator[str]:
    """Yields the lines of the story for a terminal."""
    accidents = [flight for flight in tape.flights if flight.fate]
    for step in told(tape):
        while accidents and accidents[0].sent_at < step.at:
            yield _accident_line(accidents.pop(0))
        yield from _step_lines(step)
    yield from map(_accident_line, accidents)


def _accident_line(flight: Flight) -> str:
    return f"{flight.sent_at:6} ms  {name(flight.sender):8}{_short(accident(flight))}"


def _step_lines(step: Step) -> Iterator[str]:
    yield f"{step.at:6} ms  {who(step):8}{_short(sentence(step))}"
    if step.calls and step.what == "append":
        yield f"{'':19}{_short(', '.join(_short(call, 40) for call in step.calls))}"
    if step.log and step.machine != CLIENTS:
        yield f"{'':19}consumers see {_short(' '.join(step.log))}"
    for line in "".join(step.printed).splitlines():
        yield f"{'':19}printed: {line}"


def _short(text: str, length: int = 110) -> str:
    return text if len(text) <= length else text[: length - 1] + "…"
