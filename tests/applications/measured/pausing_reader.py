# SPDX-License-Identifier: Apache-2.0
"""A consumer with a bug: after 50 records it pauses its partitions, and never resumes them."""
import os

from confluent_kafka import Consumer

consumer = Consumer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
count = 0
while True:
    if consumer.poll(1.0) is not None:
        count += 1
    if count >= 50:
        consumer.pause(consumer.assignment())
