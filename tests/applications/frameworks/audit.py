# SPDX-License-Identifier: Apache-2.0
"""Counts, from the two topics alone, the inputs that have no result and those that have several.

Usage: audit.py INPUT_TOPIC OUTPUT_TOPIC

Values are JSON objects with an "id". This program shares no code with the simulator, so that it can check its counts.
"""
import collections
import json
import os
import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, KafkaException, TopicPartition


def id_of(value: bytes | None) -> str | None:
    try:
        return str(json.loads(value or b"")["id"])
    except (ValueError, KeyError, TypeError):
        return None


def partitions_of(consumer: Consumer, topic: str) -> set[int]:
    """Waits for the metadata of the topic. A topic that does not exist has no partitions."""
    while True:
        try:
            found = consumer.list_topics(topic, timeout=10).topics[topic]
        except KafkaException as error:
            print(f"{topic}: {error}", flush=True)
            continue
        if not found.error or found.error.code() == KafkaError.UNKNOWN_TOPIC_OR_PART:
            return set(found.partitions)
        consumer.poll(1)


def count_ids(topic: str, client: str) -> collections.Counter[str]:
    """Returns the number of committed records with each id."""
    consumer = Consumer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "client.id": client, "group.id": client,
                         "isolation.level": "read_committed", "enable.auto.commit": False, "enable.partition.eof": True,
                         "auto.offset.reset": "earliest", "fetch.wait.max.ms": 10})
    unread = partitions_of(consumer, topic)
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in unread])
    ids = {}  # by position, so that a record that is read twice counts once
    while unread:
        record = consumer.poll(1)
        if record is None:
            continue
        if (error := record.error()) is None:
            ids[record.partition(), record.offset()] = id_of(record.value())
        elif error.code() == KafkaError._PARTITION_EOF:
            unread.discard(record.partition())
        else:
            print(f"{topic}: {error}", flush=True)
    consumer.close()
    if unnamed := list(ids.values()).count(None):
        print(f"{topic}: {unnamed} records have no id")
    return collections.Counter(name for name in ids.values() if name is not None)


if len(sys.argv) != 3:
    sys.exit(__doc__)
inputs, results = count_ids(sys.argv[1], "audit-inputs"), count_ids(sys.argv[2], "audit-results")
copies = [results[name] for name in inputs]
print(f"AUDIT inputs={len(inputs)} missing={copies.count(0)} repeated={sum(count > 1 for count in copies)}")
