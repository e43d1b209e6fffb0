# SPDX-License-Identifier: Apache-2.0
"""Members with both group protocols share the partitions of a topic while their coordinator is killed.

Goal: whichever broker coordinates the group, no partition is assigned to two members, no record is skipped, and the group
continues. Method: librdkafka with group.protocol=consumer (KIP-848) and classic, in one group on three brokers. The
coordinator is killed twice, and members join and leave; each records its assignments.
"""
from __future__ import annotations

import os
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from real_cluster import IMPATIENT, Cluster

TOPIC, GROUP, PARTITIONS, WAIT_SECONDS = "shared", "both", 6, 90


class Member:
    """Reads until it is stopped; `owned` follows its rebalance callbacks."""

    def __init__(self, address: str, name: str, protocol: str, read: dict[bytes, list[str]]) -> None:
        self.name, self.read = name, read
        self.owned: set[int] = set()
        config = {"bootstrap.servers": address, "group.id": GROUP, "client.id": name, "group.protocol": protocol,
                  "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500, "log_level": 2}
        if protocol == "classic":
            config |= {"session.timeout.ms": 6000, "partition.assignment.strategy": "cooperative-sticky"}
        self._consumer = Consumer(config)
        self._consumer.subscribe([TOPIC], on_assign=self._on_assign, on_revoke=self._on_revoke, on_lost=self._on_revoke)
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._run)
        self._thread.start()

    def _on_assign(self, _: Consumer, partitions: list[TopicPartition]) -> None:
        self.owned |= {each.partition for each in partitions}

    def _on_revoke(self, _: Consumer, partitions: list[TopicPartition]) -> None:
        self.owned -= {each.partition for each in partitions}

    def _run(self) -> None:
        while not self._stop.is_set():
            message = self._consumer.poll(0.1)
            value = None if message is None or message.error() else message.value()
            if value is not None:
                self.read.setdefault(value, []).append(self.name)

    def stop(self) -> None:
        self._stop.set()
        self._thread.join()
        self._consumer.close()


def wait_shared(members: list[Member], what: str) -> None:
    """Waits until every partition has one consumer and every member has a partition."""
    began = time.monotonic()
    while True:
        owned = sorted(partition for member in members for partition in member.owned)
        if owned == list(range(PARTITIONS)) and all(member.owned for member in members):
            break
        assert time.monotonic() - began < WAIT_SECONDS, (what, {member.name: member.owned for member in members})
        time.sleep(0.1)
    shares = ", ".join(f"{member.name} {sorted(member.owned)}" for member in members)
    print(f"{what}: settled after {time.monotonic() - began:.1f} s: {shares}", flush=True)


def coordinator(address: str) -> int:
    """Uses a new client for each attempt, because an old one may wait for a broker that has died."""
    began = time.monotonic()
    while True:
        admin = AdminClient({"bootstrap.servers": address, "log_level": 0})
        try:
            return int(admin.describe_consumer_groups([GROUP], request_timeout=5)[GROUP].result(10).coordinator.id)
        except (KafkaException, TimeoutError):
            assert time.monotonic() - began < WAIT_SECONDS, "the group has no coordinator"


def main() -> None:
    read: dict[bytes, list[str]] = {}
    with Cluster(os.environ["FAULTLINE_BROKER"], settings=IMPATIENT) as cluster:
        admin = AdminClient({"bootstrap.servers": cluster.address, "log_level": 2})
        admin.create_topics([NewTopic(TOPIC, PARTITIONS, 3, config={"min.insync.replicas": "2"})])[TOPIC].result(30)
        producer = Producer({"bootstrap.servers": cluster.address, "log_level": 2})
        sent: list[bytes] = []

        def send(count: int) -> None:
            for _ in range(count):
                sent.append(b"%d" % len(sent))
                producer.produce(TOPIC, sent[-1], key=sent[-1])
            assert producer.flush(60) == 0

        send(1000)
        members = [Member(cluster.address, "new-1", "consumer", read), Member(cluster.address, "new-2", "consumer", read)]
        wait_shared(members, "two members of the new protocol")
        members.append(Member(cluster.address, "old", "classic", read))
        wait_shared(members, "a classic member joins")
        for _ in range(2):
            leader = coordinator(cluster.address)
            cluster.brokers[leader - 1].kill()
            send(1000)
            members.append(Member(cluster.address, f"after-{len(members)}", "consumer", read))
            wait_shared(members, f"coordinator {leader} is killed, and another member joins")
            cluster.brokers[leader - 1].start()
        for member in [each for each in members if each.name != "old"]:
            member.stop()
            members.remove(member)
        wait_shared(members, "only the classic member is left")
        send(1000)
        began = time.monotonic()
        while set(read) != set(sent):
            assert time.monotonic() - began < WAIT_SECONDS, f"{len(read)} of {len(sent)} records were read"
            time.sleep(0.1)
        members[0].stop()
        twice = sum(len(readers) > 1 for readers in read.values())
        print(f"all {len(sent)} records were read, {twice} of them again", flush=True)


if __name__ == "__main__":
    main()
