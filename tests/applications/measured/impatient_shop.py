# SPDX-License-Identifier: Apache-2.0
"""Sends ten orders per second, and prints what its delivery reports say."""
import itertools
import os
import time

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "delivery.timeout.ms": 5000, "log_level": 0})
acks, failures = [], []
for number in range(800):
    producer.produce("orders", f"order {number}", on_delivery=lambda error, _: (failures if error else acks).append(time.monotonic()))
    time.sleep(0.1)
    producer.poll(0)
producer.flush()
print(f"failed {len(failures)} silence {max(b - a for a, b in itertools.pairwise(acks)):.0f}")
