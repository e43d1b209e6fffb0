# SPDX-License-Identifier: Apache-2.0
"""Typical mistakes of good students. Each is the right answer of its stage with one part replaced."""

from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Wrong:
    stage: int
    name: str
    right: str
    wrong: str

    def source(self) -> str:
        text = (Path(__file__).parent / f"stage_{self.stage}.py").read_text(encoding="utf-8")
        assert text.count(self.right) == 1, f"{self.name}: what it replaces is there {text.count(self.right)} times"
        return text.replace(self.right, self.wrong)


_SAVE = """        self.write("entries", self.entries)
        self.sync()
"""
_ACK = "        self.answer(request, len(self.entries) - 1)\n"
_VOTE = """        self.write("vote", (epoch, candidate))
        self.sync()
"""

WRONG = (
    Wrong(1, "acks before it is on disk", _SAVE + _ACK, _ACK + _SAVE),
    Wrong(1, "writes and never syncs", _SAVE, '        self.write("entries", self.entries)\n'),
    Wrong(1, "begins with an empty log", 'disk.get("entries", [])', "[]"),
    Wrong(2, "acks before a majority has it", "self.readable < ends[(len(ends) - 1) // 2]", "self.readable < len(self.entries)"),
    Wrong(
        2,
        "a follower confirms what it has not synced",
        """            self.entries[first:] = entries
            self.save()
""",
        """            self.entries[first:] = entries
            self.write("entries", self.entries)
""",
    ),
    Wrong(
        2,
        "takes messages in the order in which they arrive",
        """        if first <= len(self.entries) < end:  # an old message has nothing new, and a newer one may come too early
            self.entries[first:] = entries
""",
        """        if entries:
            self.entries += entries
""",
    ),
    Wrong(
        2,
        "sends entries that are not yet on its own disk",
        "        self.save()\n        self.copy()\n",
        "        self.copy()\n        self.save()\n",
    ),
    Wrong(3, "a vote is in memory only", _VOTE, '        self.write("vote", (epoch, None))\n        self.sync()\n'),
    Wrong(3, "a vote is not synced", _VOTE, '        self.write("vote", (epoch, candidate))\n'),
    Wrong(
        3,
        "votes for every candidate that asks",
        "            if self.voted_for in (None, sender):\n",
        "            if not self.leading:\n",
    ),
    Wrong(3, "all have the same patience", "PATIENCE_MS = 150, 400", "PATIENCE_MS = 200, 200"),
    Wrong(
        3,
        "half of the others are a majority",
        "2 * len(self.votes) > len(self.others) + 1",
        "2 * len(self.votes) >= len(self.others)",
    ),
    Wrong(4, "commits an entry of an old epoch by counting replicas", " and self.entries[end - 1][0] == self.epoch", ""),
    Wrong(4, "votes for a log that lacks entries", " and content[0] >= self.age()", ""),
    Wrong(
        4,
        "the longer log wins, however old",
        "return (self.entries[-1][0] if self.entries else 0), len(self.entries)",
        "return 0, len(self.entries)",
    ),
    Wrong(
        4,
        "a follower does not truncate",
        "                    self.entries[offset:] = [entry]",
        "                    self.entries[len(self.entries):] = [entry]",
    ),
    Wrong(4, "a follower confirms all that it has", '(self.epoch, "has", end)', '(self.epoch, "has", len(self.entries))'),
    Wrong(5, "takes what it gets", "            if known == request:", "            if False:"),
    Wrong(
        5,
        "recognises a repeated request only if its entry is committed",
        "enumerate(self.entries):\n            if known",
        "enumerate(self.entries[:self.readable]):\n            if known",
    ),
    Wrong(
        5,
        "acks a repeated request before its entry is committed",
        "                if offset < self.readable:",
        "                if True:",
    ),
    Wrong(
        5,
        "recognises a repeated request by the text of its entry",
        "for offset, (_, known, _) in enumerate(self.entries):\n            if known == request:",
        "for offset, (_, _, known) in enumerate(self.entries):\n            if known == entry:",
    ),
)
