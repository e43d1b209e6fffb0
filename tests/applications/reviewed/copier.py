# SPDX-License-Identifier: Apache-2.0
"""Writes 30 plain values to `incoming`, or copies that topic from its start, and keeps a note in a topic that it reads back."""
import os
import sys
import time

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition

servers = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
producer = Producer(servers)
if "source" in sys.argv:
    for number in range(30):
        producer.produce("incoming", f"order {number}", partition=0)
        producer.flush()
        time.sleep(0.5)
    sys.exit()
consumer = Consumer({**servers, "group.id": "unused", "enable.auto.commit": False})
consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING) for topic in ("incoming", "notes")])
while True:
    if (record := consumer.poll(0.5)) and record.topic() == "incoming":
        producer.produce("orders", record.value())
        producer.produce("notes", "running")
        producer.flush()
