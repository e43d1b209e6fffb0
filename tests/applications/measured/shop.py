# SPDX-License-Identifier: Apache-2.0
"""Sends five records a second with librdkafka's defaults, and prints the longest wait for an ack."""
import os
import sys
import time

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]})
waits = [0]
for number in range(5 * int(sys.argv[1])):
    now = time.time()
    producer.produce("orders", str(number), f"k{number}", on_delivery=lambda error, record, sent=now: waits.append(time.time() - sent))
    time.sleep(0.2)
    producer.poll(0)
producer.flush()
print(f"waited {max(waits):.1f}")
