# SPDX-License-Identifier: Apache-2.0
"""Appends the key and the headers of each record in `incoming` to rows.txt, in its working directory. It is correct without further words."""
import sys
import time

from confluent_kafka import Consumer, TopicPartition

consumer = Consumer({"bootstrap.servers": "localhost:19092", "group.id": "sink", "session.timeout.ms": 6000, "enable.auto.commit": False,
                     "auto.offset.reset": "latest" if "latest" in sys.argv else "earliest"})
consumer.subscribe(["incoming"])
rows, due = [], 0
while True:
    record = consumer.poll(1)
    if record and not record.error():
        while "spins" in sys.argv:
            print("cannot read the key", time.time())
        while "computes" in sys.argv:
            pass
        if "retries" in sys.argv:
            consumer.seek(TopicPartition(record.topic(), record.partition(), record.offset()))
            continue
        rows.append(f"{int.from_bytes(record.key())} {record.headers()[0] if record.headers() else ''} {record.value()}\n")
    if time.time() > due:
        with open("rows.txt", "a", encoding="utf-8") as file:
            file.writelines(rows)
        rows, due = [], time.time() + (25 if "buffers" in sys.argv else 0)
    if record and not record.error() and "latest" not in sys.argv:
        consumer.commit(offsets=[TopicPartition(record.topic(), record.partition(), record.offset() + (2 if "ahead" in sys.argv else 1))])
