#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Asks Kafka's own classes seeded questions, and checks that answers.txt is current (README.md).

Usage: ask_kafka.py JARS [--write]
"""
import difflib
import itertools
import pathlib
import random
import subprocess
import sys
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
ASSIGNORS = ("range", "roundrobin", "sticky", "cooperative-sticky", "uniform", "server-range", "simple")


def placements(draw: random.Random) -> Iterator[str]:
    for count, racks in itertools.product((4, 6, 9, 12, 20, 30), ("n", "abc", "aab", "aaabc", "abn")):
        for topics, partitions, added in ((5 * count, 1, 0), (1, 10 * count, 0), (3 * count, 2, 1)):
            fenced = draw.sample(range(1, count), draw.choice((0, 0, 1, count // 4)))
            brokers = "".join(rack.upper() if i in fenced else rack for i, rack in zip(range(count), itertools.cycle(racks)))
            yield f"place {brokers} {topics} {partitions} {added} {draw.choice((2, 3, 3))}"


def assignments(draw: random.Random) -> Iterator[str]:
    for story, has_racks, _ in itertools.product(("start", "join", "leave", "replace", "mixed"), (False, True), range(21)):
        members = "".join(sorted(draw.sample("012345678", draw.randint(3, 7))))
        steps = {"start": [members], "mixed": [members], "join": [members[:size + 1] for size in range(len(members))],
                 "leave": [members, members[1:]], "replace": [members, members[1:] + "9"]}[story]
        sizes = ",".join(str(draw.choice((12, 24, 48, draw.randint(1, 60)))) for _ in range(draw.randint(2, 8)))
        replicas = draw.choice((1, 1, 2)) if has_racks else 0
        yield from (f"assign {name} {story} {replicas} {sizes} {','.join(steps)}" for name in ASSIGNORS)


def questions() -> Iterator[str]:
    draw = random.Random(1)
    yield from placements(draw)
    yield from assignments(draw)
    for strategy, share, count in itertools.product(("sticky", "roundrobin"), (0, 0.3, 0.7, 1), (1, 3, 12)):
        yield f"keyless {strategy} " + "".join(str(int(draw.random() < share)) for _ in range(count))
    names = ["".join(draw.choices("abcdefghijklmnopqrstuvwxyzABC0123._-", k=draw.randint(1, 24))) for _ in range(198)]
    for name in ("billing", "polygenelubricants", *names):  # the hash of the second is Integer.MIN_VALUE
        yield f"name {name} {draw.choice((3, 12, 50))}"
    yield from (f"settings {owner}" for owner in ("broker", "topic", "producer", "consumer"))


def main(jars: str, *options: str) -> int:
    if not any(pathlib.Path(jars).glob("kafka-metadata-*.jar")):
        print("skipped: Apache Kafka is missing; ./dev kafka installs it")
        return 77
    done = subprocess.run(["java", "-cp", f"{jars}/*", HERE / "Answers.java"], input="\n".join(questions()), stdout=subprocess.PIPE, text=True, check=True)
    stored = HERE / "answers.txt"
    if "--write" in options:
        stored.write_text(done.stdout)
    differences = list(difflib.unified_diff(stored.read_text().splitlines(), done.stdout.splitlines(), n=0, lineterm=""))
    print("\n".join(differences[:40]))
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
