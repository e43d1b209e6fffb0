# SPDX-License-Identifier: Apache-2.0
"""Shows four bugs of docs/findings.md without the simulator, with three nodes of Apache Kafka on ports of this machine.

Usage: findings_on_ports.py JARS (needs confluent-kafka, and about three minutes)
"""
import contextlib
import os
import pathlib
import socket
import subprocess
import sys
import tempfile
import time

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, NewTopic

STATE = "__transaction_state"


class Cluster:
    """Brokers 1 to 3, of which the last is the only controller. The long session leaves a JVM time to start on a busy machine."""

    def __init__(self, folder: pathlib.Path, stack: contextlib.ExitStack) -> None:
        self.folder, self.stack, self.nodes = folder, stack, {}
        self.java = ["java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp", f"{sys.argv[1]}/*"]
        with contextlib.ExitStack() as held:
            ports = [held.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(4)]
        for node in (3, 2, 1):
            (folder / f"{node}.properties").write_text(f"""
                node.id={node}
                process.roles=broker{",controller" * (node == 3)}
                listeners=PLAINTEXT://127.0.0.1:{ports[node]}{f",CONTROLLER://127.0.0.1:{ports[0]}" * (node == 3)}
                controller.listener.names=CONTROLLER
                controller.quorum.voters=3@127.0.0.1:{ports[0]}
                log.dirs={folder}/{node}
                broker.session.timeout.ms=30000
                transaction.state.log.num.partitions=1
                offsets.topic.num.partitions=1""", encoding="utf-8")
            subprocess.run([*self.java, "kafka.tools.StorageTool", "format", "-t", "5L6g3nShT-eMCtK--X86sw", "-c", folder / f"{node}.properties"],
                           check=True, stdout=subprocess.DEVNULL)
            self.start(node)
        self.client = {"bootstrap.servers": f"127.0.0.1:{ports[3]}", "log_level": 0}
        admin = AdminClient(self.client)
        while len(admin.list_topics(timeout=90).brokers) < 3:
            time.sleep(1)
        for name, replicas in ((STATE, [1, 2, 3]), ("payments", [2, 3, 1])):
            admin.create_topics([NewTopic(name, 1, replica_assignment=[replicas], config={"min.insync.replicas": "2"})])[name].result()

    def start(self, node: int) -> None:
        with (self.folder / f"{node}.log").open("a") as log:
            process = subprocess.Popen([*self.java, "kafka.Kafka", self.folder / f"{node}.properties"], stdout=log, stderr=log)
        self.nodes[node] = self.stack.enter_context(process)
        self.stack.callback(process.kill)

    def require(self, topic: str, in_sync: int) -> None:
        entry = ConfigEntry("min.insync.replicas", str(in_sync), incremental_operation=AlterConfigOpType.SET)
        resource = ConfigResource("topic", topic, incremental_configs=[entry])
        admin = AdminClient(self.client)  # an older one may wait for a broker that is gone
        admin.incremental_alter_configs([resource])[resource].result()
        time.sleep(1)


def begin(producer: Producer, value: bytes) -> None:
    producer.begin_transaction()
    producer.produce("payments", value)
    producer.flush()


def stale_marker(cluster: Cluster, producer: Producer) -> None:
    begin(producer, b"a mistake")
    producer.abort_transaction()
    begin(producer, b"debit")
    cluster.nodes[1].kill()
    cluster.nodes[1].wait()
    segment, end = cluster.folder / f"1/{STATE}-0/{0:020}.log", 0
    for _ in range(3):  # like a power loss, keep only the first batches
        end += 12 + int.from_bytes(segment.read_bytes()[end + 8:end + 12])
    os.truncate(segment, end)
    cluster.start(1)
    time.sleep(35)
    producer.produce("payments", b"credit")
    producer.commit_transaction()
    with contextlib.closing(Consumer({**cluster.client, "group.id": "audit", "enable.auto.commit": False})) as consumer:
        consumer.assign([TopicPartition("payments", 0, 0)])
        print("debit and credit are committed; a reader sees", [record.value() for record in consumer.consume(3, 5)])


def retries(cluster: Cluster, producer: Producer) -> None:
    cluster.nodes[1].terminate()
    cluster.nodes[1].wait()
    begin(producer, b"one")
    cluster.require("payments", 3)
    producer.commit_transaction()
    time.sleep(3)
    print("rejected markers in 3 s:", (cluster.folder / "2.log").read_text().count("NotEnoughReplicasException"))
    for topic, in_sync in ((STATE, 3), ("payments", 2), (STATE, 2)):
        cluster.require(topic, in_sync)
    healed = time.monotonic()
    begin(producer, b"two")
    producer.commit_transaction()
    print(f"the next transaction took {time.monotonic() - healed:.0f} s")


def busy_broker(cluster: Cluster) -> None:
    thread = next(each for each in pathlib.Path(f"/proc/{cluster.nodes[2].pid}/task").iterdir() if "raft-io" in (each / "comm").read_text())
    for when in ("with", "without"):
        running = 0
        for _ in range(100):
            running += "(running)" in (thread / "status").read_text()
            time.sleep(0.03)
        print(f"{when} a controller, raft-io runs in {running} of 100 samples")
        cluster.nodes[3].kill()
        time.sleep(3)


def main() -> None:
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        cluster = Cluster(pathlib.Path(folder), stack)
        producer = Producer({**cluster.client, "transactional.id": "shop", "transaction.timeout.ms": 120_000})
        producer.init_transactions()
        stale_marker(cluster, producer)
        retries(cluster, producer)
        busy_broker(cluster)


if __name__ == "__main__":
    main()
