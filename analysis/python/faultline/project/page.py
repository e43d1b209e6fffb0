# SPDX-License-Identifier: Apache-2.0
"""Draws a run as one HTML file: a lane for each machine, the messages between them, and the state of each machine at every
step."""

import html
import json
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path

from faultline.project import story
from faultline.project.judge import Broken
from faultline.project.plan import Plan
from faultline.project.stages import STAGES
from faultline.project.tape import CLIENTS, Flight, Step, Tape

_LEFT, _TOP, _LANE, _BELOW = 70, 34, 74, 24
_PIXELS_PER_MS, _GAP_MAX = 5, 22


def draw(plan: Plan, tape: Tape, broken: Broken | None) -> str:
    stage = STAGES[plan.stage - 1]
    told = {id(step) for step in story.told(tape)}
    steps = [
        {**asdict(step), "told": id(step) in told, "name": story.who(step), "sentence": story.sentence(step)}
        for step in tape.steps
    ]
    parts = {
        "HEADLINE": broken.text if broken else "All guarantees hold",
        "VERDICT": "broken" if broken else "held",
        "PROMISE": f"failed: {broken.promise}" if broken else "passed",
        "ABOUT": f"stage {stage.number}: {stage.title} · seed {plan.seed}",
        "DETAILS": broken.details if broken else "",
    }
    page = (Path(__file__).parent / "page.html").read_text(encoding="utf-8")
    for name, text in parts.items():
        page = page.replace(f"%{name}%", html.escape(text))
    page = page.replace("%PICTURE%", "".join(_Picture(plan, tape, broken).draw()))
    return page.replace("%STEPS%", json.dumps(steps).replace("<", "\\u003c"))


class _Picture:
    """Time runs to the right. Long gaps without events are shortened."""

    def __init__(self, plan: Plan, tape: Tape, broken: Broken | None) -> None:
        self._machines, self._tape, self._broken = plan.machines, tape, broken
        self._end = tape.steps[-1].at if tape.steps else 0
        times = sorted(
            {step.at for step in tape.steps}
            | {flight.sent_at for flight in tape.flights}
            | {at for flight in tape.flights for at in flight.arrives_at if at <= self._end}
        )
        self._places, place = {}, float(_LEFT)
        for before, at in zip([0, *times], times):
            place += min((at - before) * _PIXELS_PER_MS, _GAP_MAX)
            self._places[at] = place
        self._width, self._height = place + 60, _TOP + _LANE * (self._machines + 1)

    def draw(self) -> Iterator[str]:
        yield f'<svg id="picture" width="{self._width:.0f}" height="{self._height}" role="img" aria-label="Machines over time">'
        for machine in range(self._machines + 1):
            yield from self._lane(machine)
        yield from self._clock()
        for flight in self._tape.flights:
            yield from self._flight(flight)
        for number, step in enumerate(self._tape.steps):
            yield from self._step(number, step)
        if self._broken:
            place = self._places[self._end]
            yield f'<line class="broken" x1="{place}" x2="{place}" y1="14" y2="{self._height - 20}"/>'
            yield f'<text class="broken" x="{place}" y="11" text-anchor="end">the guarantee is violated here</text>'
        yield "</svg>"

    @staticmethod
    def _height_of(machine: int) -> int:
        return _TOP + _LANE * machine + 10

    def _lane(self, machine: int) -> Iterator[str]:
        """Draws the lane of one machine, whose style shows whether it is up, leading, cut off or down. Below it is what consumers
        see, whenever that changes."""
        height, last = self._height_of(machine), self._places.get(self._end, _LEFT)
        yield f'<text class="name" x="8" y="{height + 4}">{story.name(machine)}</text>'
        state, since, log = ("up", float(_LEFT), [""])
        for step in (one for one in self._tape.steps if one.machine == machine != CLIENTS):
            now = {"down": "down", "cut": "cut", "whole": "up"}.get(
                step.what, "leads" if step.leads is not None else "cut" if state == "cut" else "up"
            )
            if now != state:
                yield self._stretch(state, since, self._places[step.at], height)
                state, since = now, self._places[step.at]
            if step.what in ("start", "append", "receive", "wake") and step.log != log:
                log = step.log
                text = html.escape(" ".join(log)[:60]) or "∅"
                yield f'<text class="log" x="{self._places[step.at]:.0f}" y="{height + _BELOW}">{text}</text>'
        yield self._stretch(state, since, last, height)
        yield f'<text class="name" x="{last + 12:.0f}" y="{height + 4}">{story.name(machine)}</text>'

    @staticmethod
    def _stretch(state: str, start: float, end: float, height: int) -> str:
        return f'<line class="lane {state}" x1="{start:.0f}" x2="{end:.0f}" y1="{height}" y2="{height}"/>'

    def _clock(self) -> Iterator[str]:
        before = 0.0
        for at, place in self._places.items():
            if place - before > 70:
                before = place
                yield f'<text class="time" x="{place:.0f}" y="{self._height - 6}">{at} ms</text>'

    def _flight(self, flight: Flight) -> Iterator[str]:
        start, above, below = self._places[flight.sent_at], self._height_of(flight.sender), self._height_of(flight.to)
        kind = "asks" if CLIENTS in (flight.sender, flight.to) else "says"
        fate = f" ({flight.fate})" if flight.fate else ""
        text = f"{story.name(flight.sender)} to {story.name(flight.to)}: {flight.text[:300]}{fate}"
        title = f"<title>{html.escape(text)}</title>"
        for at in flight.arrives_at:
            if at in self._places:
                yield self._arrow(f"{kind} {flight.fate}", start, above, self._places[at], below, title)
        if not flight.arrives_at:
            end, middle = start + 9, above + (below - above) * 0.3
            yield self._arrow(f"{kind} lost", start, above, end, middle, title)
            yield f'<text class="lost" x="{end:.0f}" y="{middle + 4:.0f}">×{title}</text>'

    @staticmethod
    def _arrow(kind: str, start: float, above: float, end: float, below: float, title: str) -> str:
        return f'<line class="{kind}" x1="{start:.0f}" y1="{above:.0f}" x2="{end:.0f}" y2="{below:.0f}">{title}</line>'

    def _step(self, number: int, step: Step) -> Iterator[str]:
        place, height = self._places[step.at], self._height_of(step.machine)
        title = f"<title>{step.at} ms: {html.escape(story.sentence(step)[:300])}</title>"
        if step.what in ("down", "cut"):
            yield f'<text class="fault" data-step="{number}" x="{place:.0f}" y="{height + 7}">✖{title}</text>'
        else:
            yield f'<circle class="{step.what}" data-step="{number}" cx="{place:.0f}" cy="{height}" r="4">{title}</circle>'
