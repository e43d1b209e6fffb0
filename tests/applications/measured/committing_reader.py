# SPDX-License-Identifier: Apache-2.0
"""Commits every EVERY seconds. From the offset STUCK on, it cannot store a record, and starts over with a new consumer.

usage: committing_reader.py EVERY STUCK
"""
import os
import sys
import time

from confluent_kafka import Consumer

every, stuck = map(float, sys.argv[1:])
committed = time.monotonic()
while True:
    consumer = Consumer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "group.id": "store", "auto.offset.reset": "earliest",
                         "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while (record := consumer.poll()).offset() < stuck:
        if time.monotonic() - committed >= every:
            consumer.commit(record, asynchronous=False)
            committed = time.monotonic()
    time.sleep(3)
    consumer.close()
