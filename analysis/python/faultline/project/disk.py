# SPDX-License-Identifier: Apache-2.0
"""A disk with a page cache. A power loss may lose what was written since the last sync, independently for each file."""

import pickle
import random
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Version:
    """The content of a file at some time. `knows` has a bit for each request that the writer could know of."""

    content: bytes | None
    knows: int


_NO_FILE = Version(None, 0)


class Disk:
    def __init__(self) -> None:
        # For each file: the version on disk, then the versions that exist only in the page cache.
        self._files: dict[str, list[Version]] = {}

    def write(self, name: str, content: bytes, knows: int) -> None:
        self._files.setdefault(name, [_NO_FILE]).append(Version(content, knows))

    def sync(self) -> None:
        for versions in self._files.values():
            del versions[:-1]

    def lose_power(self, chance: random.Random) -> list[str]:
        """Half of the time, everything unsynced is lost. Otherwise the disk has already written some of it. Returns the names of
        the files that lost data."""
        everything = chance.random() < 0.5
        lost = []
        for name, versions in self._files.items():
            kept = 0 if everything else chance.randrange(len(versions))
            if kept < len(versions) - 1:
                lost.append(name)
            versions[:] = [versions[kept]]
        return lost

    def read(self) -> dict[str, Any]:
        return {
            name: pickle.loads(versions[-1].content) for name, versions in self._files.items() if versions[-1].content is not None
        }

    def knows(self) -> int:
        """The requests that a program can know of after reading these files."""
        return self._all(-1)

    def platter_knows(self) -> int:
        return self._all(0)

    def _all(self, version: int) -> int:
        known = 0
        for versions in self._files.values():
            known |= versions[version].knows
        return known
