# SPDX-License-Identifier: Apache-2.0
"""Reads 120 records, and then hangs. With the argument `close`, it closes its consumer first."""
import os
import sys
import time

from confluent_kafka import Consumer

consumer = Consumer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
for _ in range(120):
    consumer.poll()
if sys.argv[1] == "close":
    consumer.close()
time.sleep(1000)
