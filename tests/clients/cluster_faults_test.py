# SPDX-License-Identifier: Apache-2.0
"""Stock clients on three brokers, while one broker after the other is killed, paused or restarted.

Goal: with acks=all no acked record is lost and none is duplicated; each client continues, a consumer group resumes where it
committed, and a rolling restart causes no error in a producer. Method: kcat, kafka-python and librdkafka send continuously,
each to a topic of its own with three replicas, and a group reads one of the topics. Each round hits another broker.

Two short rounds by default. `--rounds 20` runs 20 rounds with Kafka's default timeouts, in which SIGSTOP lasts 20 seconds:

    tests/clients/run.py build/bin/faultline-broker build/clients newest cluster_faults_test.py --rounds 20
"""
from __future__ import annotations

import argparse
import os
import shutil
import signal
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Callable
from typing import NamedTuple, Protocol

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Message, Producer, TopicPartition
from confluent_kafka.admin import AdminClient
from confluent_kafka.cimpl import NewTopic
from kafka import KafkaProducer
from kafka.errors import KafkaError
from real_broker import Broker
from real_cluster import IMPATIENT, Cluster

PARTITIONS = 3
WAIT_SECONDS = 60
KINDS = ("kill", "pause", "restart")
PAUSE_BETWEEN_SENDS = 0.005


def wait_until(condition: Callable[[], bool], what: Callable[[], str]) -> float:
    """Returns the seconds that it took."""
    began = time.monotonic()
    while not condition():
        assert time.monotonic() - began < WAIT_SECONDS, f"timeout after {WAIT_SECONDS} s while waiting for: {what()}"
        time.sleep(0.05)
    return time.monotonic() - began


class Place(NamedTuple):
    partition: int
    offset: int


def record_of(message: Message) -> tuple[bytes, Place]:
    value, partition, offset = message.value(), message.partition(), message.offset()
    assert value is not None and partition is not None and offset is not None
    return value, Place(partition, offset)


class Client(Protocol):
    """Sends one value at a time, and keeps track of what was acked."""
    topic: str
    errors: list[str]

    def send(self, value: bytes, partition: int) -> None: ...
    def finish(self) -> None: ...


class Librdkafka:
    topic = "librdkafka"

    def __init__(self, address: str) -> None:
        self.errors: list[str] = []
        self.places: dict[bytes, Place] = {}
        self._producer = Producer({"bootstrap.servers": address, "enable.idempotence": True, "log_level": 2})

    def _note(self, error: object, message: Message) -> None:
        if error:
            self.errors.append(str(error))
        else:
            value, place = record_of(message)
            self.places[value] = place

    def send(self, value: bytes, partition: int) -> None:
        self._producer.produce(self.topic, value, partition=partition, on_delivery=self._note)
        self._producer.poll(0)

    def finish(self) -> None:
        left = self._producer.flush(WAIT_SECONDS)
        if left:
            self.errors.append(f"{left} records were neither acked nor failed")


class KafkaPython:
    topic = "kafka-python"

    def __init__(self, address: str) -> None:
        self.errors: list[str] = []
        self._producer = KafkaProducer(bootstrap_servers=address.split(","), acks="all", enable_idempotence=True)

    def send(self, value: bytes, partition: int) -> None:
        self._producer.send(self.topic, value, partition=partition).add_errback(lambda error: self.errors.append(repr(error)))

    def finish(self) -> None:
        self._producer.flush(WAIT_SECONDS)
        self._producer.close()


class Kcat:
    """kcat does not report single records, but it exits with 0 only if all were acked."""
    topic = "kcat"

    def __init__(self, address: str) -> None:
        self.errors: list[str] = []
        # Without -E it exits when it has no connection for a moment, because it connects to leaders only.
        self._process = subprocess.Popen(["kcat", "-P", "-E", "-b", address, "-t", self.topic, "-X", "acks=all", "-X",
                                          "enable.idempotence=true"], stdin=subprocess.PIPE, stderr=subprocess.PIPE)

    def send(self, value: bytes, partition: int) -> None:
        assert self._process.stdin is not None
        self._process.stdin.write(value + b"\n")
        self._process.stdin.flush()

    def finish(self) -> None:
        _, told = self._process.communicate(timeout=WAIT_SECONDS)
        if self._process.returncode or b"Delivery failed" in told:
            self.errors.append(f"exit code {self._process.returncode}: {told.decode()[-1500:]}")


class Load:
    """Makes a client send numbers, to each partition in turn, until it is stopped."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.sent: list[bytes] = []
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def _run(self) -> None:
        while not self._stop.wait(PAUSE_BETWEEN_SENDS):
            number = len(self.sent)
            value = b"%d %s" % (number, b"x" * (number % 300))
            try:
                self.client.send(value, number % PARTITIONS)
            except (KafkaException, KafkaError, BufferError, OSError) as error:
                self.client.errors.append(repr(error))
                return
            self.sent.append(value)

    def stop(self) -> None:
        self._stop.set()
        self._thread.join()
        self.client.finish()


class GroupReader:
    """A member of a group that commits what it has read."""

    def __init__(self, address: str, topic: str) -> None:
        self.read: list[bytes] = []
        self.commits = 0
        self.committed: dict[int, int] = {}
        self.went_back: list[str] = []
        self._consumer = Consumer({"bootstrap.servers": address, "group.id": "readers", "enable.auto.commit": False,
                                   "auto.offset.reset": "earliest", "log_level": 2})
        self._consumer.subscribe([topic])
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def _run(self) -> None:
        while not self._stop.is_set():
            messages = [each for each in self._consumer.consume(1_000, timeout=0.2) if not each.error()]
            for value, place in map(record_of, messages):
                # It may repeat records that it has not committed, but no earlier ones.
                if place.offset < self.committed.get(place.partition, 0):
                    self.went_back.append(f"{place} after {self.committed}")
                self.read.append(value)
            if messages:
                self._commit()

    def _commit(self) -> None:
        try:
            done = self._consumer.commit(asynchronous=False)
        except KafkaException:
            return  # the coordinator is moving: the records are committed next time, or read again
        for each in done or ():
            if not each.error:
                self.committed[each.partition] = each.offset
        self.commits += 1

    def stop(self) -> None:
        self._stop.set()
        self._thread.join()
        self._consumer.close()


class Trial:
    def __init__(self, cluster: Cluster, pause_seconds: float) -> None:
        self.cluster, self.pause_seconds = cluster, pause_seconds
        self.admin = AdminClient({"bootstrap.servers": cluster.address, "log_level": 2})
        kinds = [Librdkafka, KafkaPython, Kcat]
        if not shutil.which("kcat"):
            kinds.remove(Kcat)
            print("skipped 'kcat is not installed; ./dev clients installs it'", flush=True)
        topics = [NewTopic(each.topic, PARTITIONS, 3, config={"min.insync.replicas": "2"}) for each in kinds]
        for future in self.admin.create_topics(topics).values():  # before a client creates its topic with the defaults
            future.result(30)
        clients: list[Client] = [each(cluster.address) for each in kinds]
        self.loads = [Load(client) for client in clients]
        self.group = GroupReader(cluster.address, clients[0].topic)

    def wait_in_sync(self) -> float:
        def are_in_sync() -> bool:
            topics = self.admin.list_topics(timeout=10).topics
            return all(len(partition.isrs) == 3 for topic in topics.values() for partition in topic.partitions.values())
        return wait_until(are_in_sync, lambda: "all replicas in sync")

    def _ends(self, topic: str) -> list[int]:
        """Returns the number of records in each partition; empty if a partition has no leader."""
        # A new consumer each time, because an old one may wait for a broker that has died.
        consumer = Consumer({"bootstrap.servers": self.cluster.address, "group.id": "none", "log_level": 0})
        try:
            return [consumer.get_watermark_offsets(TopicPartition(topic, partition), timeout=5)[1]
                    for partition in range(PARTITIONS)]
        except KafkaException:
            return []
        finally:
            consumer.close()

    def wait_for_work(self) -> float:
        """Waits until each producer has added records to its topic and the group has committed."""
        before = {load.client.topic: len(load.sent) for load in self.loads}
        commits = self.group.commits
        # Earlier records may arrive late, so require more than had been sent.
        def work_all() -> bool:
            return not self._idle(before) and self.group.commits > commits + 1
        return wait_until(work_all, lambda: f"all clients work ({self._idle(before)} do not, {self.group.commits - commits} commits)")

    def _idle(self, before: dict[str, int]) -> list[str]:
        return [topic for topic, sent in before.items() if sum(self._ends(topic)) <= sent + 30]

    def strike(self, kind: str, broker: Broker) -> str:
        self.wait_in_sync()
        process = broker.process
        if kind == "kill":
            broker.kill()
            without = self.wait_for_work()
            broker.start()
            told = f"other brokers took over after {without:.1f} s"
        elif kind == "pause":
            process.send_signal(signal.SIGSTOP)
            time.sleep(self.pause_seconds)
            process.send_signal(signal.SIGCONT)
            told = f"paused for {self.pause_seconds:g} s, all clients worked {self.wait_for_work():.1f} s later"
        else:
            began = time.monotonic()
            code = broker.stop()
            assert code == 0, f"exit code {code}:\n{''.join(broker.lines[-5:])}"
            stopped = time.monotonic()
            broker.start()
            told = f"stopped in {stopped - began:.1f} s, back after {time.monotonic() - stopped:.1f} s more"
        return f"{told}, in sync after {self.wait_in_sync():.1f} s more"

    def read_all(self, topic: str) -> list[tuple[bytes, Place]]:
        ends = self._ends(topic)
        assert ends, topic
        consumer = Consumer({"bootstrap.servers": self.cluster.address, "group.id": "none", "log_level": 2})
        consumer.assign([TopicPartition(topic, part, OFFSET_BEGINNING) for part in range(PARTITIONS)])
        got: list[tuple[bytes, Place]] = []
        while len(got) < sum(ends):
            messages = consumer.consume(20_000, timeout=30)
            assert messages, f"{topic}: {len(got)} records read of {ends}"
            got += [record_of(each) for each in messages if not each.error()]
        consumer.close()
        return got

    def finish(self) -> None:
        """Checks that all records that were sent are there, once and in order, and that the group has read its topic."""
        for load in self.loads:
            load.stop()
            topic, sent = load.client.topic, load.sent
            assert not load.client.errors, (topic, load.client.errors[:5])
            got = self.read_all(topic)
            doubled = [value for value, count in Counter(value for value, _ in got).items() if count > 1]
            missing = set(sent) - {value for value, _ in got}
            assert not doubled and not missing and len(got) == len(sent), (topic, len(sent), len(got), doubled[:5], list(missing)[:5])
            for part in range(PARTITIONS):
                numbers = [int(value.split()[0]) for value, place in got if place.partition == part]
                assert numbers == sorted(numbers), f"{topic}-{part} is out of order"
            if isinstance(load.client, Librdkafka):
                assert load.client.places == dict(got), "not at the offset in its ack"
            print(f"{topic}: {len(sent)} records, each once and in order", flush=True)
        everything = set(self.loads[0].sent)
        wait_until(lambda: len(self.group.read) >= len(everything) and set(self.group.read) == everything,
                   lambda: "the group has read all")
        self.group.stop()
        assert not self.group.went_back, self.group.went_back[:5]
        print(f"the group read {len(self.group.read)} records and committed {self.group.commits} times", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rounds", type=int, help="number of rounds, with Kafka's default timeouts")
    rounds: int | None = parser.parse_args().rounds
    settings = IMPATIENT if rounds is None else ()
    with Cluster(os.environ["FAULTLINE_BROKER"], settings=settings) as cluster:
        trial = Trial(cluster, pause_seconds=20 if rounds else 4)
        trial.wait_for_work()
        # Each kind of fault hits each broker within nine rounds.
        for number in range(2 if rounds is None else rounds):
            kind, place = KINDS[number % 3], (number + number // 3) % 3
            print(f"round {number + 1}, {kind} broker {place + 1}: {trial.strike(kind, cluster.brokers[place])}", flush=True)
        for place, broker in enumerate(cluster.brokers):
            print(f"rolling restart, broker {place + 1}: {trial.strike('restart', broker)}", flush=True)
        trial.finish()
        for broker in cluster.brokers:
            broker.process.terminate()
        codes = [broker.wait() for broker in cluster.brokers]
        assert codes == [0, 0, 0], codes


if __name__ == "__main__":
    main()
