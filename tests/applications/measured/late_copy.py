# SPDX-License-Identifier: Apache-2.0
"""Copies with the timestamps of the originals, as MirrorMaker does when it is three minutes behind."""
import os
import time

from kafka import KafkaProducer

producer = KafkaProducer(bootstrap_servers=os.environ["BOOTSTRAP_SERVERS"], acks="all")
for number in range(50):
    producer.send("orders", b"%d" % number, timestamp_ms=int(time.time() - 180) * 1000).get(5)
producer.close()
