# SPDX-License-Identifier: Apache-2.0
"""Writes 30 equal values with different keys to `incoming`, or a result for each of them with the same key. Ignores errors."""
import sys
import time
import uuid

from confluent_kafka import Consumer, Producer

servers = {"bootstrap.servers": "localhost:9092"}
producer = Producer(servers)
if "source" in sys.argv:
    for _ in range(30):
        producer.produce("incoming", b"\0", str(uuid.uuid4()))
        producer.flush()
        time.sleep(0.5)
    sys.exit()
consumer = Consumer({**servers, "group.id": "keyed", "auto.offset.reset": "earliest"})
consumer.subscribe(["incoming"])
while True:
    if (record := consumer.poll(0.5)) and not record.error():
        producer.produce("orders", b"\1", record.key())
        producer.flush()
