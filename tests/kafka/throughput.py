# SPDX-License-Identifier: Apache-2.0
"""Compares the capacity of a broker as `faultline layout score` predicts it and as `faultline-broker` (or Apache Kafka,
with --kafka) has it.

Usage: throughput.py BIN_DIRECTORY [--kafka JARS] [--profile NAME] [--megabytes N] [--rounds N] [--seed N] [--write]
First calibrates the broker with other loads, unless a profile is given. A figure is the rate of the producers at which the
busiest broker uses one whole processor. The measured figure is the data written divided by the CPU time of that broker, without
the compiler threads of a JVM, so it is valid on a busy machine, too. --write stores the table in analysis/layout/measured.md.
"""
import argparse
import contextlib
import datetime
import json
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

sys.path.append(str(pathlib.Path(__file__).resolve().parent.parent / "support"))
from apache_kafka import ApacheKafka, reason_to_skip
from real_broker import Broker
from real_cluster import Cluster

PAGE = pathlib.Path(__file__).resolve().parents[2] / "analysis" / "layout" / "measured.md"
BEGIN, END = "<!-- measured: tests/kafka/throughput.py{} --write -->", "<!-- end of measured -->"
RECORD_BYTES = 1024
TRAFFIC_MB = 100  # per second; the results are multiples of it
WARMING_MB = 60  # in batches of 1 KiB, so that a JVM considers the code worth compiling
WARMING_ROUNDS_MAX = 4
COMPILERS = "C1 CompilerThre", "C2 CompilerThre"  # threads of a JVM
COMPILED = 0.03  # share of the processor time that a warm JVM still spends on compiling
LARGE_BATCH_KIB = 32  # smaller batches cost so much more that less data is enough
CAUGHT_UP_SECONDS = 0.5  # time for followers to catch up after the last ack


class Load(NamedTuple):
    partitions: int
    batch_kib: int
    producers: int
    consumers: int
    acks: int = -1
    copies: int = 1

    def __str__(self) -> str:
        acks = "all" if self.acks == -1 else str(self.acks)
        return " | ".join(map(str, (self.partitions, f"{self.batch_kib} KiB", self.producers, self.consumers, self.copies, acks)))


def draw_loads(seed: int, count: int) -> list[Load]:
    """Every other load has followers. There are enough producers to keep a broker busy: if it sleeps between requests, each
    of them costs up to twice as much."""
    draw = random.Random(seed).choice
    loads = [Load(partitions=draw((1, 2, 3, 6, 12, 24, 48)), batch_kib=draw((4, 8, 16, 32, 64, 128, 256)),
                  producers=draw((16, 24, 32, 48)), consumers=draw((0, 1, 1, 2, 3)), acks=draw((-1, -1, 1)),
                  copies=3 if number % 2 else 1) for number in range(count)]
    return sorted(loads, key=lambda load: (load.copies, load))


class Used(NamedTuple):
    """Processor seconds of a process."""
    working: float
    compiling: float  # by the compiler threads of a JVM


def used_by(broker: "Broker | Kafka") -> Used:
    seconds = [0.0, 0.0]
    for thread in pathlib.Path(f"/proc/{broker.process.pid}/task").iterdir():
        with contextlib.suppress(OSError):  # the thread has just ended
            is_compiler = (thread / "comm").read_text(encoding="utf-8").strip() in COMPILERS
            seconds[is_compiler] += int((thread / "schedstat").read_text(encoding="ascii").split()[0]) / 1e9
    return Used(*seconds)


class Prediction(NamedTuple):
    """MB/s that producers write when a broker is full."""
    carried: float
    low: float
    high: float


class Measurement(NamedTuple):
    carried: float  # MB/s
    compiling: float  # share of the processor time


class Kafka(ApacheKafka):
    """The parts of a broker that a comparison needs."""

    @property
    def address(self) -> str:
        return f"127.0.0.1:{self.port}"


def run(*command: object) -> str:
    done = subprocess.run([str(word) for word in command], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode not in (0, 2):  # 2, of `layout score`: racks are unknown
        raise RuntimeError(f"{' '.join(map(str, command))}: exit code {done.returncode}")
    return done.stdout


class Comparison:
    def __init__(self, options: argparse.Namespace, folder: str) -> None:
        self.options, self.folder = options, folder
        self.faultline = os.path.join(options.bin, "faultline")
        self.topics = 0  # created so far; a cluster may still be deleting the last one
        self.profile = options.profile or os.path.join(folder, "profile.json")

    def calibrate(self, broker: Broker | Kafka) -> None:
        if self.options.profile:
            return
        run(self.faultline, "calibrate", "--bootstrap", broker.address, "--pid", broker.process.pid,
            "--seconds", self.options.seconds, "--out", self.profile)

    def expect(self, load: Load) -> Prediction:
        brokers = ",".join(str(number + 1) for number in range(load.copies))
        layout = os.path.join(self.folder, "layout.txt")
        with open(layout, "w", encoding="utf-8") as file:
            file.writelines(f"Topic: load\tPartition: {partition}\tLeader: 1\tReplicas: {brokers}\tIsr: {brokers}\n"
                            for partition in range(load.partitions))
        sheet = json.loads(run(self.faultline, "layout", "score", layout, "--traffic", f"{TRAFFIC_MB}MB", "--consumers",
                               load.consumers, "--producers", load.producers, "--acks",
                               "all" if load.acks == -1 else load.acks, "--profile", self.profile, "--record",
                               f"{RECORD_BYTES}B", "--batch", f"{load.batch_kib}KiB", "--racks", "any", "--json"))
        room = sheet["headroom"]
        return Prediction(*(TRAFFIC_MB * factor for factor in (room["factor"], *room["range"])))

    def measure(self, load: Load, brokers: list[Broker | Kafka], megabytes: int = 0) -> Measurement:
        """Measures the busiest broker's processor while producers and consumers work at the same time."""
        self.topics += 1
        told = {"port": brokers[0].port, "topic": f"load-{self.topics}", "partitions": load.partitions, "replicas": load.copies,
                "acks": load.acks, "record-bytes": RECORD_BYTES, "batch-bytes": load.batch_kib * 1024,
                "producers": load.producers, "consumers": load.consumers,
                "bytes": megabytes * 10**6 or
                self.options.megabytes * 10**6 * min(load.batch_kib, LARGE_BATCH_KIB) // LARGE_BATCH_KIB}

        def generate(command: str) -> str:
            options = [word for name, value in told.items() for word in (f"--{name}", value)]
            return run(os.path.join(self.options.bin, "kafka_load"), command, *options)

        generate("create")
        before = [used_by(broker) for broker in brokers]
        written = json.loads(generate("produce"))["bytes"]
        if load.copies > 1:
            time.sleep(CAUGHT_UP_SECONDS)
        after = [used_by(broker) for broker in brokers]
        working = max(now.working - then.working for now, then in zip(after, before))
        compiling = max(now.compiling - then.compiling for now, then in zip(after, before))
        generate("delete")
        return Measurement(written / 1e6 / working, compiling / (working + compiling))

    def warm(self, loads: list[Load], brokers: list[Broker | Kafka]) -> None:
        """Sends many small requests, and then each load until the JVMs have compiled the code that it needs."""
        self.measure(Load(6, 1, 64, 1, acks=1, copies=len(brokers)), brokers, WARMING_MB)
        for load in (each for each in loads if each.copies == len(brokers)):
            for _ in range(WARMING_ROUNDS_MAX):
                if self.measure(load, brokers).compiling < COMPILED:
                    break

    def rows(self, loads: list[Load], clusters: dict[int, list[Broker | Kafka]]) -> list[str]:
        """Compares all loads in each round. The prices come from a broker that runs alone, and are measured again for each
        round, because they depend on what else the machine does. `clusters` has the brokers for each number of copies."""
        rounds = []
        for _ in range(self.options.rounds):
            self.calibrate(clusters[1][0])
            rounds.append([(self.expect(load), self.measure(load, clusters[load.copies]).carried) for load in loads])
        rows = []
        for load, pairs in zip(loads, zip(*rounds)):
            low, high = (statistics.median(getattr(expected, end) for expected, _ in pairs) for end in ("low", "high"))
            expected = statistics.median(expected.carried for expected, _ in pairs)
            carried = [carried for _, carried in pairs]
            measured = statistics.median(carried)
            rows.append(f"| {load} | {expected:.0f} ({low:.0f} to {high:.0f}) | {measured:.0f} ({min(carried):.0f} to "
                        f"{max(carried):.0f}) | {expected / measured:.2f} | {'yes' if low <= measured <= high else 'no'} |")
            print(rows[-1], flush=True)
        return rows


def compare_with_kafka(comparison: Comparison, loads: list[Load], folder: str) -> list[str]:
    clusters: dict[int, list[Broker | Kafka]] = {}
    with contextlib.ExitStack() as stack:
        for count in sorted({1, *comparison.options.copies}):
            nodes: list[Kafka] = []
            for number in range(count):
                nodes.append(stack.enter_context(Kafka(comparison.options.kafka, heap="512m", within=folder, node_id=number + 1,
                                                       first=nodes[0] if nodes else None)).start())
            clusters[count] = [*nodes]
            comparison.warm(loads, clusters[count])
        comparison.calibrate(clusters[1][0])  # warms up requests that only a calibration sends
        return comparison.rows(loads, clusters)


def compare_with_ours(comparison: Comparison, loads: list[Load], folder: str) -> list[str]:
    program = os.path.join(comparison.options.bin, "faultline-broker")
    with Broker(program, data=os.path.join(folder, "one")) as alone, Cluster(program, 3, settings=()) as cluster:
        return comparison.rows(loads, {1: [alone], 3: cluster.brokers})


def write(rows: list[str], options: argparse.Namespace) -> None:
    text = PAGE.read_text(encoding="utf-8")
    begin = BEGIN.format(" --kafka" if options.kafka else "")
    head, rest = text.split(begin)
    caption = (f"Measured {datetime.date.today()} on {os.cpu_count()} processors with a load average of "
               f"{os.getloadavg()[1]:.0f}; seed {options.seed}, {options.rounds} rounds of {options.megabytes} MB, medians; profile "
               f"{f'`{options.profile}`' if options.profile else 'measured in each round'}.\n")
    PAGE.write_text(head + "\n".join([begin, caption, *rows, "", END]) + rest.split(END, 1)[1], encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev bench-layout", description=__doc__.splitlines()[0])
    parser.add_argument("bin", help=argparse.SUPPRESS)
    parser.add_argument("--kafka", metavar="JARS", help="measure Apache Kafka instead; JARS is the folder with its jars")
    parser.add_argument("--megabytes", type=int, default=200, help="written by each load in each round")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--loads", type=int, default=20, help="number of loads")
    parser.add_argument("--seed", type=int, default=2, help="seed that draws the loads")
    parser.add_argument("--seconds", type=int, default=12, help="duration of each calibration")
    parser.add_argument("--profile", help="a built-in profile, or one from `faultline calibrate`")
    parser.add_argument("--copies", type=int, choices=(1, 3), nargs="+", default=(1, 3), help="measure only these loads")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    if options.kafka and (reason := reason_to_skip(options.kafka)):
        print(f"skipped: {reason}")
        return 77
    names = "partitions", "batches", "producers", "consumers", "copies", "acks", "predicted, MB/s", "measured", \
        "predicted / measured", "in range"
    rows = [f"| {' | '.join(names)} |", "|---" * len(names) + "|"]
    print("\n".join(rows), flush=True)
    loads = [load for load in draw_loads(options.seed, options.loads) if load.copies in options.copies]
    with tempfile.TemporaryDirectory(prefix="throughput-") as folder:
        compare = compare_with_kafka if options.kafka else compare_with_ours
        rows += compare(Comparison(options, folder), loads, folder)
    if options.write:
        write(rows, options)
    return 0


if __name__ == "__main__":
    sys.exit(main())
