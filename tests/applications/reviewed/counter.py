# SPDX-License-Identifier: Apache-2.0
"""Writes numbered records to a topic, and ignores what its library gives up. Usage: counter.py TOPIC"""
import json
import os
import sys
import time

from confluent_kafka import KafkaException, Producer

producer = Producer({"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "message.timeout.ms": 30_000})
for number in range(10**6):
    try:
        producer.produce(sys.argv[1], json.dumps({"id": number}))
    except KafkaException:
        pass
    time.sleep(0.5)
    producer.poll(0)
