# SPDX-License-Identifier: Apache-2.0
"""Plots a partition over time with matplotlib. The lines are those of the run's page; faults are shaded bands behind them."""
from collections.abc import Mapping
from dataclasses import dataclass

import matplotlib.axes
import matplotlib.pyplot
import numpy

from faultline.tables import Column, Tables

_LINES = {"end": ("log end", "tab:blue"), "durable": ("durable, according to the log", "tab:orange"),
          "platter": ("on the platter", "tab:green")}


@dataclass(frozen=True)
class Log:
    """The log to draw. `topic` and `broker` default to the first one."""

    topic: str | None
    partition: int
    broker: str | None


def plot(tables: Tables, what: str, log: Log, axes: matplotlib.axes.Axes | None) -> matplotlib.axes.Axes:
    lines = tables["lines"]
    topic = log.topic or lines["topic"][0]
    is_of_log = (lines["topic"] == topic) & (lines["partition"] == log.partition)
    if not is_of_log.any():
        raise LookupError(f"no broker has {topic}-{log.partition}; the topics are {', '.join(sorted(set(lines['topic'])))}")
    brokers = sorted(set(lines["node"][is_of_log]))
    axes = axes or matplotlib.pyplot.figure(figsize=(10, 4), layout="constrained").add_subplot()
    if what == "ends":
        broker = log.broker or brokers[0]
        for line, (label, color) in _LINES.items():
            _draw(axes, lines, is_of_log & (lines["node"] == broker) & (lines["line"] == line), label, color)
        _shade(axes, tables, {broker})
        axes.set_title(f"{topic}-{log.partition} on {broker}")
    elif what == "replicas":
        for broker in brokers:
            _draw(axes, lines, is_of_log & (lines["node"] == broker) & (lines["line"] == "end"), broker, None)
        _shade(axes, tables, set(brokers))
        axes.set_title(f"{topic}-{log.partition}")
    else:
        raise ValueError(f"there is no plot {what!r}; choose 'ends' or 'replicas'")
    axes.set_xlabel("virtual time in s")
    axes.set_ylabel("offset")
    for (width, opacity), drawn in zip(((6, 0.4), (3, 0.8), (1.2, 1)), axes.lines, strict=False):  # lines may coincide
        drawn.set(linewidth=width, alpha=opacity)
    axes.legend(loc="upper left")
    return axes


def _draw(axes: matplotlib.axes.Axes, lines: Mapping[str, Column], chosen: Column, label: str, color: str | None) -> None:
    times, offsets = lines["time_ns"][chosen], lines["offset"][chosen].astype(float)
    offsets[offsets < 0] = numpy.nan  # no broker serves the log
    if len(times):  # extend the last value to the end of the run
        times, offsets = numpy.append(times, lines["time_ns"].max()), numpy.append(offsets, offsets[-1])
    axes.step(times / 1e9, offsets, where="post", label=label, color=color)


def _shade(axes: matplotlib.axes.Axes, tables: Tables, brokers: set[str]) -> None:
    for name, color in (("faults", "tab:red"), ("outages", "tab:gray")):
        table = tables[name]
        for node, begin, end in zip(table["node"], table["from_ns"], table["to_ns"], strict=True):
            if node in brokers:
                axes.axvspan(begin / 1e9, max(end, begin + 1e7) / 1e9, color=color, alpha=0.2, linewidth=0)
