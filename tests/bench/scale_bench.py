# SPDX-License-Identifier: Apache-2.0
"""Measures CPU time and memory for clusters of several sizes. In each, one of three zones loses power.

Usage: scale_bench.py FAULTLINE [--against OTHER_FAULTLINE] [--print] [SIZE...]
"""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from dataclasses import dataclass

SCENARIOS = pathlib.Path(__file__).resolve().parents[2] / "scenarios"


@dataclass(frozen=True)
class Size:
    brokers: int = 6
    topics: int = 10  # each has a producer, and a group with one consumer
    partitions: int = 30  # of each topic
    rate: int = 200  # records a second, in all
    seconds: int = 30
    busy: int = 0  # when the producers stop; 0: never
    outage: int = 15


SIZES = {"base": Size(), "many-partitions": Size(partitions=900), "many-records": Size(rate=10_000),
         "long-idle": Size(seconds=7200, busy=30),
         "goal": Size(brokers=60, topics=500, partitions=100, rate=5000, seconds=600, outage=120)}
# How many times less CPU time and memory than at commit d808ce21. The last two are 40 seeds of a scenario.
AIMS = {"base": "1.5", "many-partitions": "5 and 2", "many-records": "2 and 2", "long-idle": "4 and 2",
        "cluster-3": "1.5", "swarm-everything": "1.5"}


def scenario(name: str, size: Size) -> str:
    topics = [f"shop.orders.events-{number:03}" for number in range(size.topics)]
    producer = {"type": "producer", "rate": f"{size.rate * 60 // size.topics}/m", "acks": "all",
                "keys": {"distribution": "each-partition"}, **({"stop": f"{size.busy}s"} if size.busy else {})}
    clients = [{"id": f"p{n}", "topics": [topic], **producer} for n, topic in enumerate(topics)]
    clients += [{"id": f"c{n}", "type": "consumer", "topics": [topic],
                 "config": {"group.id": f"group-{n}", "auto.offset.reset": "earliest"}} for n, topic in enumerate(topics)]
    return json.dumps({
        "version": 1, "name": name, "clients": clients,
        "cluster": {"brokers": [{"id": f"b{n + 1}", "rack": f"zone-{n % 3 + 1}"} for n in range(size.brokers)]},
        "topics": {each: {"partitions": size.partitions, "replication": 3, "config": {"min.insync.replicas": 2}}
                   for each in topics},
        "faults": {"timeline": [{"at": f"{(size.busy or size.seconds) // 3}s", "kind": "power_loss", "rack": "zone-1",
                                 "restart_after": f"{size.outage}s"}]},
        "until": {"time": f"{size.seconds}s", "settle": "30s"}, "expect": {"permitted_loss": "none"}})


def measure(program: str, name: str) -> tuple[float, float, int]:
    """Returns CPU seconds, MiB at the peak, and the exit code."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file:
        words = ["check", str(SCENARIOS / f"{name}.json"), "--seeds", "1..40", "--jobs", "1"]
        if name in SIZES:
            print(scenario(name, SIZES[name]), file=file, flush=True)
            words = ["run", file.name]
        with subprocess.Popen([program, *words], stdout=subprocess.DEVNULL) as process:
            _, status, usage = os.wait4(process.pid, 0)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, os.waitstatus_to_exitcode(status)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("faultline")
    parser.add_argument("sizes", nargs="*", help="by default, all but the goal: " + ", ".join(AIMS))
    parser.add_argument("--against", default=os.environ.get("BENCH_AGAINST"), help="a build to compare with")
    parser.add_argument("--print", action="store_true", help="print the scenario instead")
    options = parser.parse_intermixed_args()
    for name in options.sizes or AIMS:
        if name not in SIZES and (options.print or name not in AIMS):
            parser.error(f"{name} is not one of {', '.join(SIZES)}")
        if options.print:
            print(scenario(name, SIZES[name]))
            continue
        seconds, memory, code = measure(options.faultline, name)
        line = f"{name:17} {seconds:7.1f} CPU s {memory:7.0f} MiB"
        if options.against and name in AIMS:
            then, memory_then, code_then = measure(options.against, name)
            line += (f"   {then / seconds:.1f} and {memory_then / memory:.1f} times less; aim: {AIMS[name]}"
                     if code_then in (0, 1) else f"   the other build has ended with {code_then}")
        print(line, flush=True)
        if code:
            sys.exit(f"{name}: exit code {code}")


if __name__ == "__main__":
    main()
