# SPDX-License-Identifier: Apache-2.0
"""What the examples share. Each of them has a bug, unless it is started with --fixed, and checks its own work at the end."""
import os
import sqlite3
import sys
from collections.abc import Iterator

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition

FIXED = "--fixed" in sys.argv
ORDERS = 50
KAFKA = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "log_level": 2}


def database() -> sqlite3.Connection:
    connection = sqlite3.connect("orders.db")
    connection.execute("PRAGMA synchronous = EXTRA")  # with the default, a power loss may undo the last commit
    connection.execute("CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, is_sent INTEGER DEFAULT 0)")
    return connection


def stored(connection: sqlite3.Connection) -> set[int]:
    return {order for (order,) in connection.execute("SELECT id FROM orders")}


def announce(producer: Producer, order: int) -> None:
    """Returns when the order is in the topic."""
    errors: list[KafkaError | None] = []
    producer.produce("orders", str(order), on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    assert errors == [None], errors


def announced(reader: str = "audit") -> list[int]:
    """Returns the contents of the topic."""
    consumer = Consumer({**KAFKA, "client.id": reader, "group.id": reader, "enable.auto.commit": False,
                         "enable.partition.eof": True})
    consumer.assign([TopicPartition("orders", 0, 0)])
    orders = []
    while not (error := (record := consumer.poll()).error()) or error.code() != KafkaError._PARTITION_EOF:
        if not error:
            orders.append(int(record.value()))
    consumer.close()
    return orders


def incoming() -> Iterator[tuple[Consumer, Message]]:
    """Yields the orders that the group has not committed yet. The offset of an order is its number."""
    consumer = Consumer({**KAFKA, "group.id": "shop", "auto.offset.reset": "earliest", "enable.auto.commit": False,
                         "session.timeout.ms": 6000, "heartbeat.interval.ms": 2000})
    consumer.subscribe(["incoming"])
    while (record := consumer.poll()).error() or record.offset() < ORDERS:
        if not record.error():
            yield consumer, record
    consumer.close()


def commit(consumer: Consumer, record: Message) -> None:
    try:
        consumer.commit(record, asynchronous=False)
    except KafkaException as error:  # the group has rebalanced
        print("not committed:", error)


def expect_none(what: str, orders: set[int]) -> None:
    if orders:
        sys.exit(f"{what}: {sorted(orders)}")
