# SPDX-License-Identifier: Apache-2.0
"""Two groups in one process, as two sink connectors in one Connect worker. Exits with 0 if each read every offset once."""
import os
import time

from confluent_kafka import Consumer

seen = {Consumer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "group.id": name, "client.id": name,
                  "auto.offset.reset": "earliest"}): [] for name in ("search", "archive")}
for consumer in seen:
    consumer.subscribe(["orders"])
    time.sleep(2)
for _ in range(26):
    time.sleep(1)
    for consumer, offsets in seen.items():
        offsets += [each.offset() for each in consumer.consume(1000, 0)]
for consumer, offsets in seen.items():
    consumer.close()
    assert offsets and offsets == list(range(len(offsets)))
