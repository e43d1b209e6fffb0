# SPDX-License-Identifier: Apache-2.0
"""Reads with librdkafka and the protocol of KIP-848, and prints each new longest delay of a record."""
import os
import time

from confluent_kafka import Consumer

consumer = Consumer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "group.id": "billing", "auto.offset.reset": "earliest",
                     "group.protocol": "consumer"})
consumer.subscribe(["orders"])
longest = 0
while True:
    record = consumer.poll(1)
    if record and not record.error() and (delay := time.time() - record.timestamp()[1] / 1000) > longest:
        longest = delay
        print(f"waited {delay:.1f}", flush=True)
